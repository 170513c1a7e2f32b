"""Convert QIF bank exports, which have one field per line, to table rows."""

from __future__ import annotations

import io
from collections.abc import Iterator

from secretariat.formats.table_types import Row

_FIELDS = {"D": 0, "T": 1, "P": 2, "M": 3, "N": 4}  # the position in ``_HEADERS`` of each letter that starts a line
_HEADERS = ("Date", "Amount", "Description", "Memo", "Reference")


def parse_qif_rows(text: str) -> Iterator[Row]:
    """Yield a header row, then one row per QIF record."""
    yield Row(1, _HEADERS)

    cells = [""] * len(_HEADERS)
    first_line = 1
    for line_number, line in enumerate(io.StringIO(text), start=1):
        line = line.strip()
        if line[:1] in _FIELDS:
            cells[_FIELDS[line[0]]] = line[1:].strip()
        elif line[:1] in ("^", "!"):
            if any(cells):
                yield Row(first_line, tuple(cells))
            cells = [""] * len(_HEADERS)
            first_line = line_number + 1

    if any(cells):
        yield Row(first_line, tuple(cells))

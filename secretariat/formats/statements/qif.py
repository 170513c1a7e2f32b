"""Convert QIF bank exports, which have one field per line, to table rows."""

from __future__ import annotations

import io
from collections.abc import Iterator

from secretariat.core.i18n import N_
from secretariat.formats.table_types import Row, UnreadableFileError

_FIELDS = {"D": 0, "T": 1, "P": 2, "M": 3, "N": 4}  # the position in ``_HEADERS`` of each letter that starts a line
_HEADERS = ("Date", "Amount", "Description", "Memo", "Reference")


def parse_qif_rows(text: str) -> Iterator[Row]:
    """Yield a header row, then one row per QIF record. Raises ``UnreadableFileError`` at a second account."""
    yield Row(1, _HEADERS)

    accounts = set()
    account = ""
    for heading, row in _iter_records(text):
        if heading.startswith("!account"):  # it names the account of the records that follow
            account = row.cells[_FIELDS["N"]]
            continue
        if row.cells[_FIELDS["D"]] and row.cells[_FIELDS["T"]]:
            accounts.add((account, heading))
        if len(accounts) > 1:
            raise UnreadableFileError(
                N_("This QIF file holds several accounts. Download one file for each account, or an OFX file.")
            )
        yield row


def _iter_records(text: str) -> Iterator[tuple[str, Row]]:
    """Yield each record with the last heading above it, such as « !type:bank »."""
    heading = ""
    cells = [""] * len(_HEADERS)
    first_line = 1
    for line_number, line in enumerate(io.StringIO(text), start=1):
        line = line.strip()
        if line[:1] in _FIELDS:
            cells[_FIELDS[line[0]]] = line[1:].strip()
        elif line[:1] in ("^", "!"):
            if any(cells):
                yield heading, Row(first_line, tuple(cells))
            if line.startswith("!"):
                heading = line.lower()
            cells = [""] * len(_HEADERS)
            first_line = line_number + 1

    if any(cells):
        yield heading, Row(first_line, tuple(cells))

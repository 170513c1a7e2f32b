"""Read the dates of a statement that only their column's header shows to be dates: « 46270 », « 5 sept. »."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from datetime import date
from itertools import islice

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.formats.cell_readers import read_date
from secretariat.formats.header_detection import MAX_PREAMBLE_ROWS
from secretariat.formats.statements.bank_keywords import is_date_header
from secretariat.formats.statements.cell_parsing import get_cell, is_date_cell
from secretariat.formats.table_types import Row


def spell_out_dates(rows: Iterable[Row], today: date) -> Iterator[Row]:
    """Yield the rows with such dates written in full, so that they cannot be taken for amounts."""
    rows = iter(rows)
    positions: list[int] = []
    for row in islice(rows, MAX_PREAMBLE_ROWS + 1):
        # Headers fill several cells, unlike a title, and hold no figures.
        if sum(map(bool, row.cells)) > 1 and not any(cell.lstrip("+-")[:1].isdecimal() for cell in row.cells):
            positions = [position for position, cell in enumerate(row.cells) if is_date_header(cell)] or positions
        yield _spell_out_row(row, positions, today)

    for row in rows:
        yield _spell_out_row(row, positions, today)


def _spell_out_row(row: Row, positions: Iterable[int], today: date) -> Row:
    for position in positions:
        cell = get_cell(row.cells, position)
        if cell and not is_date_cell(cell):
            with suppress(UserError):
                if day := read_date(cell, today, DateTense.EITHER):
                    row = Row(row.line, (*row.cells[:position], day.isoformat(), *row.cells[position + 1 :]))
    return row

"""Limit the length of an imported list and of its names, before its rows are analysed."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.field_validation import MAX_NAME_LENGTH
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_number
from secretariat.formats.header_detection import MAX_PREAMBLE_ROWS
from secretariat.formats.table_types import ParsedTable, UnreadableFileError, get_column_title

MAX_LIST_ROWS = 100_000
MAX_FILE_ROWS = MAX_LIST_ROWS + MAX_PREAMBLE_ROWS + 2
"""The most filled rows that a file within the limit can have, with its title and two rows of headers."""


def check_row_count(count: int, most: int = MAX_FILE_ROWS) -> None:
    """Raise ``UnreadableFileError``, which names the limit, if ``count`` exceeds ``most``."""
    if count > most:
        raise UnreadableFileError(
            N_("This list has more than {limit} rows. Delete the rows below the table, or split the list."),
            limit=format_number(MAX_LIST_ROWS),
        )


def check_name_lengths(table: ParsedTable, positions: Iterable[int]) -> None:
    """Raise ``UnreadableFileError``, which names the limit, if a cell of these columns is too long for a name."""
    for position in positions:
        if row := next((row for row in table.rows if len(row.cells[position]) > MAX_NAME_LENGTH), None):
            raise UnreadableFileError(
                N_("Line {line}: the name in the column “{column}” has more than {most} characters. Shorten it."),
                line=row.line,
                column=get_column_title(table, position),
                most=MAX_NAME_LENGTH,
            )

"""Limit the length of an imported list, before its rows are analysed."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_number
from secretariat.formats.header_detection import MAX_PREAMBLE_ROWS
from secretariat.formats.table_types import UnreadableFileError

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

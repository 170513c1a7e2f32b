"""Guess which event a ticket file is for, from the title or date that it mentions."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.text_normalization import split_words
from secretariat.features.events.rules.participant_import.column_detection import (
    ParticipantColumn,
    normalize_list_header,
)
from secretariat.formats.table_types import ParsedTable

_MIN_WORD_LENGTH = 3
_DATE_SCORE = 2  # a matching date counts as this many title words


def extract_event_hints(file_name: str, table: ParsedTable, roles: Sequence[ParticipantColumn]) -> str:
    """Return the words that may identify a file's event: file name, table title and event columns."""
    event_columns = [
        index
        for index, role in enumerate(roles)
        if role is ParticipantColumn.EVENT or normalize_list_header(table.headers[index]) == "event start date"
    ]
    cells = [table.first_filled[index].cells[index] for index in event_columns if index in table.first_filled]
    return " ".join(split_words(" ".join((file_name, table.title, *cells))))


def score_event_match(hints: str, title: str, day: date) -> int:
    """Count the significant words of an event's title found in ``hints``, plus two for its date."""
    shared = _get_significant_words(title) & set(hints.split())
    return len(shared) + _DATE_SCORE * any(
        day.strftime(date_format) in hints for date_format in ("%Y %m %d", "%d %m %Y", "%Y%m%d")
    )


def mentions_event_title(hints: str, title: str) -> bool:
    """Return whether ``hints`` contains more than half of the title's significant words.

    A date alone is not enough, because it may be the export date.
    """
    title_words = _get_significant_words(title)
    return 2 * len(title_words & set(hints.split())) > len(title_words)


def _get_significant_words(title: str) -> set[str]:
    return {word for word in split_words(title) if len(word) >= _MIN_WORD_LENGTH}

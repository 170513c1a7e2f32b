"""Find the event that a participant file is for."""

from __future__ import annotations

import re
from datetime import date

from secretariat.core.text_normalization import split_words
from secretariat.features.events.rules.participant_import.columns import detect_participant_columns
from secretariat.features.events.rules.participant_import.fields import ParticipantColumn
from secretariat.formats.table_types import ParsedTable

_MIN_WORD_LENGTH = 3
_DATE_SCORE = 2  # a matching date counts as this many title words


def extract_event_hints(file_name: str, table: ParsedTable) -> str:
    """Return the words that may identify a file's event: file name, table title and event columns."""
    roles = detect_participant_columns(table).roles
    event_roles = (ParticipantColumn.EVENT, ParticipantColumn.EVENT_DAY)
    event_columns = [index for index, role in enumerate(roles) if role in event_roles]
    cells = [table.first_filled[index].cells[index] for index in event_columns if index in table.first_filled]
    return " ".join(split_words(" ".join((file_name, table.title, *cells))))


def score_event_match(hints: str, title: str, day: date) -> int:
    """Count the significant words of an event's title found in ``hints``, plus two for its date."""
    score = len(_get_significant_words(title) & set(hints.split()))

    date_patterns = (
        f"{day:%Y ?%m ?%d}",
        # A day without a year, as in « atelier 16.12 », but not the end of « 2026-12-11 ».
        rf"(?<!\d\d )\b{day:%d %m}\b(?! (?!{day.year})\d{{4}})",
        f"{day:%d %m %Y}",
    )
    if any(re.search(pattern, hints) for pattern in date_patterns):
        score += _DATE_SCORE
    return score


def mentions_event_title(hints: str, title: str) -> bool:
    """Return whether ``hints`` contains more than half of the title's significant words.

    A date alone is not enough, because it may be the export date.
    """
    title_words = _get_significant_words(title)
    return 2 * len(title_words & set(hints.split())) > len(title_words)


def _get_significant_words(title: str) -> set[str]:
    return {word for word in split_words(title) if len(word) >= _MIN_WORD_LENGTH}

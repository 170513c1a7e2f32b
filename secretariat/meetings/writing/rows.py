"""What the page of the minutes shows beside their text."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.meetings.sitting.rows import SittingSheet
from secretariat.meetings.writing.rules.checker import Known
from secretariat.meetings.writing.rules.entries import Entry
from secretariat.meetings.writing.rules.facts import MeetingFacts
from secretariat.meetings.writing.rules.speakers import Speakers


@dataclass(frozen=True, slots=True, kw_only=True)
class MinutesPage:
    """The facts of a meeting in their sentences, who may have spoken, and the sitting, for who corrects it."""

    facts: MeetingFacts
    entries: tuple[Entry, ...]
    known: Known
    speakers: Speakers
    sitting: SittingSheet

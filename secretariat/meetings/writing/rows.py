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


def opening_of(facts: MeetingFacts, sheet: SittingSheet) -> dict[str, object]:
    """Officers, place and hours, as they are offered to be corrected."""
    officers = sheet.officers[0]
    return {
        "chaired_by": officers.chaired_by or (facts.chair.text if facts.chair else ""),
        "secretary": officers.secretary or (facts.secretary.text if facts.secretary else ""),
        "tellers": sheet.tellers,
        "room": sheet.meeting.room,
        "opened_at": facts.opened_at,
        "closed_at": facts.closed_at,
    }

"""What is typed into the minutes: kept at each pause, and joined with what another seat typed meanwhile."""

from __future__ import annotations

from secretariat.base.i18n import N_
from secretariat.meetings import reads as meeting_reads
from secretariat.meetings.records import Meeting, Minutes
from secretariat.meetings.rules import MinutesState
from secretariat.meetings.service.base import MeetingsPart
from secretariat.meetings.service.sealing import refuse_signed
from secretariat.meetings.sitting.service.base import locked
from secretariat.meetings.writing import reads
from secretariat.meetings.writing.rules.entries import has_references, taken_over
from secretariat.meetings.writing.rules.joining import Joined, joined
from secretariat.meetings.writing.rules.minutes import minutes_entries
from secretariat.store.units import WriteUnit


class TextActions(MeetingsPart):
    """Actions on the text; each raises ``MinutesLocked`` once it is signed."""

    def keep_text(self, meeting_id: int, before: str, text: str) -> Joined:
        """Keep what became of the text ``before``; what is kept now, with all that another seat wrote since."""
        with self._store.write("") as unit:
            meeting = draft_of(unit, meeting_id)
            unit.label(N_("Minutes of “{title}” saved"), title=meeting.title)
            minutes = minutes_of(unit, meeting)
            both = joined(before, text, minutes.body)
            if both.text != minutes.body:
                minutes.body, minutes.saved_at = both.text, unit.now
            unit.go_on_typing()
            return both

    def begin_minutes(self, meeting_id: int) -> None:
        """Let the text follow what is recorded: of an older draft, what does not repeat a fact stays."""
        with self._store.write("") as unit:
            meeting = draft_of(unit, meeting_id)
            unit.label(N_("Minutes of “{title}” written from what is recorded"), title=meeting.title)
            minutes = minutes_of(unit, meeting)
            if not has_references(minutes.body):
                facts = reads.meeting_facts(unit.session, meeting, now=unit.now, today=self._today(unit))
                minutes.body, minutes.saved_at = taken_over(minutes.body, minutes_entries(facts)), unit.now


def draft_of(unit: WriteUnit, meeting_id: int) -> Meeting:
    """A meeting whose minutes are not signed, held against other seats until the action is kept."""
    meeting = locked(unit, meeting_id)
    refuse_signed(meeting)
    return meeting


def minutes_of(unit: WriteUnit, meeting: Meeting) -> Minutes:
    """The record of the minutes, made if nothing was kept so far."""
    if meeting.minutes_state is MinutesState.NONE:
        meeting.minutes_state = MinutesState.DRAFT
    found = meeting_reads.minutes_record(unit.session, meeting.id)
    return found or unit.add(Minutes(meeting_id=meeting.id, body="", chaired_by="", secretary="", saved_at=unit.now))

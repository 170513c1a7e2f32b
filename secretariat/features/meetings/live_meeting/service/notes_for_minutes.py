"""Save the notes taken for the minutes during a meeting."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.features.meetings.live_meeting.commands import TakeNote
from secretariat.features.meetings.live_meeting.models import LiveMeetingNote
from secretariat.features.meetings.live_meeting.service.service_base import LiveMeetingServiceBase
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.service.base_and_state_checks import check_meeting_editable


class NoteActions(LiveMeetingServiceBase):
    """Save and delete the notes of a meeting in progress."""

    def take_note(self, command: TakeNote) -> int:
        """Add or change a note for the minutes and return its id."""
        with self._store.write("") as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            check_meeting_editable(meeting)
            unit.label(N_("Note taken in “{title}”"), title=meeting.title)
            timestamp = {"at": unit.now} if command.note_id is None else {}
            return unit.save(LiveMeetingNote, command.note_id, command, **timestamp).id

    def remove_note(self, note_id: int, version: int | None = None) -> None:
        """Delete a note taken during a meeting."""
        with self._store.write(N_("Note removed")) as unit:
            note = unit.load(LiveMeetingNote, note_id, version)
            check_meeting_editable(unit.get(Meeting, note.meeting_id))
            unit.delete(note)

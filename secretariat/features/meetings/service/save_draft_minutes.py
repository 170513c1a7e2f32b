"""Save the draft minutes of a meeting until they are signed (AG-34, AG-36)."""

from __future__ import annotations

from secretariat.core.errors import StaleRecordError
from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.i18n import N_
from secretariat.features.association.base_service import query_method
from secretariat.features.meetings import queries
from secretariat.features.meetings.commands import SaveMinutes
from secretariat.features.meetings.models import Meeting, MeetingMinutes
from secretariat.features.meetings.queries.minutes_data import load_minutes_draft
from secretariat.features.meetings.rows import MinutesDraft
from secretariat.features.meetings.rules import MinutesState
from secretariat.features.meetings.service.base_and_state_checks import MeetingsServiceBase
from secretariat.features.meetings.service.minutes_lock import check_minutes_not_signed


class DraftMinutesActions(MeetingsServiceBase):
    """Load and save the draft minutes of a meeting."""

    minutes = query_method(queries.load_minutes_row)

    def save_minutes(self, command: SaveMinutes) -> int:
        """Save the minutes and return the version to pass next time. Unchanged text is not journaled."""
        with self._store.write("") as unit:
            meeting = unit.get(Meeting, command.meeting_id)
            unit.label(N_("Minutes of “{title}” saved"), title=meeting.title)
            check_minutes_not_signed(meeting)
            minutes = queries.load_minutes_record(unit.session, command.meeting_id)
            if minutes is None:
                minutes = copy_fields(MeetingMinutes, command, meeting_id=meeting.id, saved_at=unit.now)
            else:
                if command.version is None:
                    raise StaleRecordError  # Another user started the minutes in the meantime.
                unit.edit(MeetingMinutes, minutes.id, command.version)
                values = (command.body, command.chaired_by, command.secretary)
                if values == (minutes.body, minutes.chaired_by, minutes.secretary):
                    return minutes.version
                minutes.body, minutes.chaired_by, minutes.secretary = values
                minutes.saved_at = unit.now
            if meeting.minutes_state is MinutesState.NONE:
                meeting.minutes_state = MinutesState.DRAFT
            return unit.add(minutes).version

    def minutes_draft(self, meeting_id: int) -> MinutesDraft:
        """Return the data needed to build the PDF of the minutes."""
        with self._store.read() as unit:
            return load_minutes_draft(unit.session, unit.get(Meeting, meeting_id), self._today(unit))

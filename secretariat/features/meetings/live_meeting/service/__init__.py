"""Open, suspend and close a meeting, and name its officers."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.live_meeting import queries
from secretariat.features.meetings.live_meeting.commands import OpenLiveMeeting
from secretariat.features.meetings.live_meeting.models import LiveMeetingPause
from secretariat.features.meetings.live_meeting.rows import LiveMeetingDetail
from secretariat.features.meetings.live_meeting.rules import PresenceSnapshot
from secretariat.features.meetings.live_meeting.service.attendance_and_roll_corrections import MeetingCheckInActions
from secretariat.features.meetings.live_meeting.service.attendance_list_at_closing import save_final_attendance
from secretariat.features.meetings.live_meeting.service.chair_and_secretary import change_officers, set_opening_officers
from secretariat.features.meetings.live_meeting.service.notes_for_minutes import NoteActions
from secretariat.features.meetings.live_meeting.service.service_base import lock_meeting
from secretariat.features.meetings.models import Meeting
from secretariat.features.meetings.rules import MeetingState
from secretariat.features.meetings.service.base_and_state_checks import check_meeting_editable
from secretariat.features.meetings.service.minutes_lock import check_minutes_not_signed
from secretariat.features.meetings.voting.vote_times import load_voting_progress


class LiveMeetingStateError(UserError):
    """The meeting is not in the state that the action requires."""


class LiveMeetingService(MeetingCheckInActions, NoteActions):
    """Run a meeting in progress. Every action is committed before it returns."""

    def detail(self, meeting_id: int) -> LiveMeetingDetail:
        """Return the current roll, check-ins, proxies, officers and notes of a meeting."""
        with self._store.read() as unit:
            return self._load_live_detail(unit, unit.get(Meeting, meeting_id))

    def snapshot(self, meeting_id: int, at: datetime | None = None) -> PresenceSnapshot:
        """Return the attendees, valid proxies and quorum of a meeting at a given time (default now)."""
        with self._store.read() as unit:
            return self._load_live_detail(unit, unit.get(Meeting, meeting_id)).snapshot(at)

    def open_meeting(self, command: OpenLiveMeeting) -> None:
        """Open a meeting and freeze its roll. A missing quorum does not prevent the opening."""
        with self._store.write("") as unit:
            meeting = lock_meeting(unit, command.meeting_id)
            unit.label(N_("Sitting of “{title}” opened"), title=meeting.title)
            check_meeting_editable(meeting)
            live_meeting = self._ensure_live_meeting(unit, meeting)
            if live_meeting.opened_at is not None:
                raise LiveMeetingStateError(N_("The sitting of “{title}” is open already."), title=meeting.title)
            live_meeting.opened_at = self._resolve_time(unit, meeting, command.at)
            # Blank proxies stay with the chair of the opening, even after a handover.
            live_meeting.president_id = command.chair_id or live_meeting.president_id
            set_opening_officers(live_meeting, command)
            meeting.state = MeetingState.OPEN

    def change_officers(self, command: OpenLiveMeeting) -> None:
        """Set the chair, secretary and tellers at any time before the closing.

        Until a vote is opened or the chair leaves, this corrects the names. After that it records a handover, and empty
        fields keep their value. Raises ``InvalidMeetingTimeError``.
        """
        with self._store.write("") as unit:
            meeting = lock_meeting(unit, command.meeting_id)
            unit.label(N_("Officers of the sitting of “{title}” recorded"), title=meeting.title)
            check_meeting_editable(meeting)
            live_meeting = self._ensure_live_meeting(unit, meeting)
            if live_meeting.opened_at is None:
                live_meeting.president_id = command.chair_id or live_meeting.president_id
                set_opening_officers(live_meeting, command)
                return
            since = queries.load_meeting_officers(unit.session, live_meeting)[-1].since
            at = self._resolve_time(unit, meeting, command.at, since)
            voted_at = load_voting_progress(unit.session, meeting.id).opened_at
            if change_officers(unit, live_meeting, command, at=at, voted_at=voted_at):
                self._check_after_last_vote(unit, meeting, at)

    def pause(self, meeting_id: int, at: datetime | None = None) -> None:
        """Suspend the meeting."""
        with self._store.write("") as unit:
            meeting = self._lock_open_meeting(unit, meeting_id)
            unit.label(N_("Sitting of “{title}” suspended"), title=meeting.title)
            if _find_running_pause(unit, meeting_id) is not None:
                raise LiveMeetingStateError(N_("The sitting is suspended already."))
            live_meeting = self._ensure_live_meeting(unit, meeting)
            from_at = self._resolve_time(unit, meeting, at, live_meeting.opened_at)
            self._check_after_last_vote(unit, meeting, from_at)
            unit.add(LiveMeetingPause(meeting_id=meeting_id, from_at=from_at))

    def resume(self, meeting_id: int, at: datetime | None = None) -> None:
        """Resume a suspended meeting."""
        with self._store.write("") as unit:
            meeting = self._lock_open_meeting(unit, meeting_id)
            unit.label(N_("Sitting of “{title}” resumed"), title=meeting.title)
            pause = _find_running_pause(unit, meeting_id)
            if pause is None:
                raise LiveMeetingStateError(N_("The sitting is not suspended."))
            pause.to_at = self._resolve_time(unit, meeting, at, pause.from_at)

    def close_meeting(self, meeting_id: int, at: datetime | None = None, *, without_quorum: bool = False) -> None:
        """Close a meeting as held or without a quorum, and derive its attendance list from the check-ins.

        Voted elections are closed too and their winners get mandates. Raises ``UserError`` if this fails or a vote is
        still open.
        """
        from secretariat.features.meetings.planning.service.agenda_suggestions import apply_vote_results

        with self._store.write("") as unit:
            meeting = self._lock_open_meeting(unit, meeting_id)
            unit.label(N_("Sitting of “{title}” closed"), title=meeting.title)
            live_meeting = self._ensure_live_meeting(unit, meeting)
            if load_voting_progress(unit.session, meeting_id).is_open:
                raise LiveMeetingStateError(
                    N_("A vote is open: proclaim its result, or record why it was not put to the vote.")
                )
            last = queries.find_last_movement_time(unit.session, meeting_id)
            opened_at = live_meeting.opened_at
            closed_at = self._resolve_time(unit, meeting, at, max(filter(None, (last, opened_at)), default=None))
            self._check_after_last_vote(unit, meeting, closed_at)
            pause = _find_running_pause(unit, meeting_id)
            if pause is not None:
                pause.to_at = closed_at
            assert live_meeting.opened_at is not None
            detail = self._load_live_detail(unit, meeting, reads_codes=False)
            save_final_attendance(unit, meeting, detail, opened_at=live_meeting.opened_at, closed_at=closed_at)
            if not without_quorum:
                apply_vote_results(unit, meeting)
            live_meeting.closed_at = closed_at
            meeting.state = MeetingState.QUORUM_FAILED if without_quorum else MeetingState.CLOSED

    def _lock_open_meeting(self, unit: WriteUnit, meeting_id: int) -> Meeting:
        meeting = lock_meeting(unit, meeting_id)
        if meeting.state is not MeetingState.OPEN:
            raise LiveMeetingStateError(N_("The sitting of “{title}” is not open."), title=meeting.title)
        check_minutes_not_signed(meeting)
        return meeting


def _find_running_pause(unit: WriteUnit, meeting_id: int) -> LiveMeetingPause | None:
    query = select(LiveMeetingPause).where(LiveMeetingPause.meeting_id == meeting_id, LiveMeetingPause.to_at.is_(None))
    return unit.session.scalar(query)

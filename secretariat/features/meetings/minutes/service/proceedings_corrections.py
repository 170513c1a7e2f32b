"""Correct a closed meeting's arrivals, departures, suspensions and notes until its minutes are finished."""

from __future__ import annotations

from datetime import datetime

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.live_meeting.commands import TakeNote
from secretariat.features.meetings.live_meeting.service.check_in import NotOnRollError, RemoteAttendanceForbiddenError
from secretariat.features.meetings.live_meeting.service.correction_effects import propagate_correction
from secretariat.features.meetings.live_meeting.service.service_base import (
    InvalidMeetingTimeError,
    format_meeting_local_time,
)
from secretariat.features.meetings.minutes.commands import CorrectMovement, CorrectPause
from secretariat.features.meetings.minutes.mutations import lock_unsigned_meeting
from secretariat.features.meetings.minutes.service.service_base import MinutesServiceBase
from secretariat.features.meetings.models.live_meeting import (
    AttendeeMovement,
    LiveMeeting,
    LiveMeetingNote,
    LiveMeetingPause,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.presence import Elector, MovementKind, ParticipationMode
from secretariat.features.meetings.voting.vote_times import load_vote_decision_times


class NoClosedLiveMeetingError(UserError):
    """Raised when the meeting is still in session or was not run live."""


class ProceedingsCorrectionActions(MinutesServiceBase):
    """Correct the proceedings.

    Methods raise ``MinutesLockedError`` for finished minutes and ``InvalidMeetingTimeError`` for an impossible time.
    Those on movements and suspensions raise ``NoClosedLiveMeetingError`` unless the meeting was run live and closed.
    """

    def correct_movement(self, command: CorrectMovement) -> int:
        """Add or correct an arrival or departure after the meeting and return its id.

        The voters and quorum of later votes are recomputed. Raises ``NotOnRollError`` for somebody who is not on the
        roll, and ``RemoteAttendanceForbiddenError`` for an arrival by video that the statutes do not allow.
        """
        with self._store.write() as unit:
            meeting, live_meeting = self._lock_closed_meeting(unit, command.meeting_id)
            before = self._load_live_detail(unit, meeting)
            elector = next((other for other in before.electors if other.party_id == command.party_id), None)
            if elector is None:
                raise NotOnRollError(N_("This person is not on the meeting’s roll. Add them as an observer."))

            is_arrival = command.kind is MovementKind.ARRIVED
            label = N_("Arrival of {name} recorded") if is_arrival else N_("Departure of {name} recorded")
            unit.label(label, name=elector.name)

            may_connect = before.statutes.allows_remote
            if is_arrival and command.mode is ParticipationMode.REMOTE and not may_connect:
                raise RemoteAttendanceForbiddenError(
                    N_("The statutes do not allow attending by video. {name} must be in the room or give a proxy."),
                    name=elector.name,
                )
            _check_within_meeting(meeting, live_meeting, command.at, is_check_in=True)

            movement, since = self._store_movement(unit, meeting, command, elector, before)

            _check_movement_order(unit, meeting, elector.party_id, elector.name)
            propagate_correction(unit, meeting, before, since)
            self._touch_minutes(unit, meeting, build_entry_key(MinutesEntryKind.MOVEMENT, movement.id), command.spot)
            return movement.id

    def _store_movement(
        self, unit: WriteUnit, meeting: Meeting, command: CorrectMovement, elector: Elector, detail: LiveMeetingDetail
    ) -> tuple[AttendeeMovement, datetime]:
        """Store an arrival or departure, and return it with the instant from which the attendance changes."""
        party_movements = _load_movements(unit, meeting.id, command.party_id)
        movement = next((other for other in party_movements if other.id == command.movement_id), None)

        since = command.at
        if command.movement_id is not None:
            former = unit.get(AttendeeMovement, command.movement_id)
            since = min(since, former.at)
            # A movement that changes its party or its kind is replaced by a new one.
            if movement is None or former.kind is not command.kind:
                self._delete_movement(unit, meeting, former, detail)
                movement = None

        if movement is None:
            person = next((other.person for other in reversed(party_movements) if other.person), elector.representative)
            rank = max((other.rank for other in party_movements), default=0) + 1
            movement = AttendeeMovement(meeting_id=meeting.id, party_id=elector.party_id, rank=rank, person=person)
        elif (proxy := _find_departure_proxy(unit, movement)) is not None:
            proxy.received_at = command.at

        movement.kind = command.kind
        movement.mode = command.mode
        movement.at = command.at
        unit.add(movement)
        return movement, since

    def remove_movement(self, movement_id: int) -> None:
        """Delete a wrongly recorded arrival or departure, with any proxy given on leaving."""
        with self._store.write() as unit:
            movement = unit.get(AttendeeMovement, movement_id)
            meeting, _live_meeting = self._lock_closed_meeting(unit, movement.meeting_id)
            before = self._load_live_detail(unit, meeting)
            name = self._delete_movement(unit, meeting, movement, before)
            unit.label(N_("Arrival or departure of {name} removed"), name=name)
            propagate_correction(unit, meeting, before, movement.at)
            self._touch_minutes(unit, meeting)

    def correct_pause(self, command: CorrectPause) -> int:
        """Add or correct a suspension after the meeting and return its id."""
        with self._store.write() as unit:
            meeting, live_meeting = self._lock_closed_meeting(unit, command.meeting_id)
            unit.label(N_("Suspension of “{title}” recorded"), title=meeting.title)
            for at in (command.from_at, command.to_at):
                _check_within_meeting(meeting, live_meeting, at)

            vote_times = load_vote_decision_times(unit.session, meeting.id)
            conflicts = [at for at in vote_times if command.from_at < at < command.to_at]
            for other in self._load_live_detail(unit, meeting).pauses:
                overlaps = other.from_at < command.to_at and command.from_at < (other.to_at or unit.now)
                if overlaps and other.id != command.pause_id:
                    conflicts.append(other.from_at)
            if conflicts:
                raise InvalidMeetingTimeError(
                    N_("A vote or another suspension is recorded at {time}. Check both times."),
                    time=format_meeting_local_time(min(conflicts), meeting),
                )

            if command.pause_id:
                pause = unit.get(LiveMeetingPause, command.pause_id)
            else:
                pause = LiveMeetingPause(meeting_id=meeting.id)
            pause.from_at = command.from_at
            pause.to_at = command.to_at
            unit.add(pause)
            self._touch_minutes(unit, meeting, build_entry_key(MinutesEntryKind.PAUSE, pause.id), command.spot)
            return pause.id

    def remove_pause(self, pause_id: int) -> None:
        """Delete a wrongly recorded suspension of a meeting."""
        with self._store.write(N_("Suspension removed")) as unit:
            pause = unit.get(LiveMeetingPause, pause_id)
            meeting, _live_meeting = self._lock_closed_meeting(unit, pause.meeting_id)
            unit.delete(pause)
            self._touch_minutes(unit, meeting)

    def correct_note(self, command: TakeNote) -> None:
        """Change the text of a meeting note, keeping its time and agenda item."""
        assert command.note_id is not None
        with self._store.write(N_("Note corrected")) as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            note = unit.edit(LiveMeetingNote, command.note_id, command.version)
            note.text = command.text.strip()
            self._touch_minutes(unit, meeting)

    def delete_note(self, note_id: int) -> None:
        """Delete a meeting note from the minutes."""
        with self._store.write(N_("Note removed")) as unit:
            note = unit.get(LiveMeetingNote, note_id)
            meeting = lock_unsigned_meeting(unit, note.meeting_id)
            unit.delete(note)
            self._touch_minutes(unit, meeting)

    def _lock_closed_meeting(self, unit: WriteUnit, meeting_id: int) -> tuple[Meeting, LiveMeeting]:
        meeting = lock_unsigned_meeting(unit, meeting_id)
        live_meeting = live_meeting_queries.load_live_meeting_record(unit.session, meeting_id)
        if live_meeting is None or live_meeting.closed_at is None:
            raise NoClosedLiveMeetingError(
                N_(
                    "The meeting “{title}” was not closed in this program. Record this during the meeting, or "
                    "write it in the text."
                ),
                title=meeting.title,
            )
        return meeting, live_meeting

    def _delete_movement(
        self, unit: WriteUnit, meeting: Meeting, movement: AttendeeMovement, detail: LiveMeetingDetail
    ) -> str:
        """Delete a movement with any proxy given on leaving, and return the name of its party."""
        name = next(row.name for row in detail.movements if row.id == movement.id)
        if (proxy := _find_departure_proxy(unit, movement)) is not None:
            unit.delete(proxy)
        unit.delete(movement)
        _check_movement_order(unit, meeting, movement.party_id, name)
        return name


def _load_movements(unit: WriteUnit, meeting_id: int, party_id: int) -> list[AttendeeMovement]:
    query = select(AttendeeMovement).where(
        AttendeeMovement.meeting_id == meeting_id, AttendeeMovement.party_id == party_id
    )
    return list(unit.session.scalars(query.order_by(AttendeeMovement.at, AttendeeMovement.rank)))


def _find_departure_proxy(unit: WriteUnit, movement: AttendeeMovement) -> Proxy | None:
    query = select(Proxy).where(
        Proxy.meeting_id == movement.meeting_id,
        Proxy.giver_id == movement.party_id,
        Proxy.is_given_in_session,
        Proxy.received_at == movement.at,
    )
    return unit.session.scalar(query) if movement.kind is MovementKind.LEFT else None


def _check_within_meeting(
    meeting: Meeting, live_meeting: LiveMeeting, at: datetime, *, is_check_in: bool = False
) -> None:
    """Reject a time outside the meeting; only check-ins may precede the opening."""
    assert live_meeting.opened_at is not None
    assert live_meeting.closed_at is not None
    if at > live_meeting.closed_at or (at < live_meeting.opened_at and not is_check_in):
        raise build_outside_meeting_error(meeting, live_meeting.opened_at, live_meeting.closed_at)


def build_outside_meeting_error(meeting: Meeting, opened_at: datetime, closed_at: datetime) -> InvalidMeetingTimeError:
    """Build the error for a time that is not between a meeting's opening and closing."""
    return InvalidMeetingTimeError(
        N_("The meeting lasted from {start} to {end}. Enter a time in between."),
        start=format_meeting_local_time(opened_at, meeting),
        end=format_meeting_local_time(closed_at, meeting),
    )


def _check_movement_order(unit: WriteUnit, meeting: Meeting, party_id: int, name: str) -> None:
    """Reject a departure of an absent party, or an arrival of one already present in the same mode."""
    mode: ParticipationMode | None = None
    for movement in _load_movements(unit, meeting.id, party_id):
        values = {"name": name, "time": format_meeting_local_time(movement.at, meeting)}
        if movement.kind is MovementKind.LEFT and mode is None:
            raise InvalidMeetingTimeError(
                N_(
                    "{name} cannot leave at {time} without being present. Correct their arrival or other "
                    "departure first."
                ),
                **values,
            )

        if movement.kind is MovementKind.ARRIVED and mode is movement.mode:
            raise InvalidMeetingTimeError(
                N_(
                    "{name} cannot arrive at {time} while already present. Correct their other arrival or "
                    "departure first."
                ),
                **values,
            )
        mode = movement.mode if movement.kind is MovementKind.ARRIVED else None

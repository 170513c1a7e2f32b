"""Correct a closed meeting's attendance, suspensions, notes and times until its minutes are signed."""

from __future__ import annotations

from datetime import date, datetime

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.meetings.live_meeting.commands import TakeNote
from secretariat.features.meetings.live_meeting.service.check_in import NotOnRollError, RemoteAttendanceForbiddenError
from secretariat.features.meetings.live_meeting.service.correction_effects import propagate_correction
from secretariat.features.meetings.live_meeting.service.service_base import (
    InvalidMeetingTimeError,
    format_meeting_local_time,
)
from secretariat.features.meetings.minutes.commands import CorrectMovement, CorrectOpening, CorrectPause
from secretariat.features.meetings.minutes.mutations import get_or_create_minutes, lock_unsigned_meeting
from secretariat.features.meetings.minutes.queries.minutes import load_meeting_facts
from secretariat.features.meetings.minutes.rows import TITLE_AND_PLACE_FIELDS, can_correct_date, get_opening_values
from secretariat.features.meetings.minutes.service.drafting import MinutesTextActions
from secretariat.features.meetings.models.live_meeting import (
    AttendeeMovement,
    LiveMeeting,
    LiveMeetingNote,
    LiveMeetingPause,
)
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.proxies.mutations import changing_attendance
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.rows import LiveMeetingDetail
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.presence import Elector, MovementKind, ParticipationMode
from secretariat.features.meetings.service.date_correction import changing_date
from secretariat.features.meetings.text.meeting_phrases import format_default_meeting_title
from secretariat.features.meetings.voting.vote_times import load_vote_decision_times


class NoClosedLiveMeetingError(UserError):
    """Raised when the meeting is still in session or was not run live."""


class ProceedingsCorrectionActions(MinutesTextActions):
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

    def correct_opening(self, command: CorrectOpening) -> None:
        """Correct a meeting's chair, secretary, tellers, date, title, place, and opening and closing times.

        Raises ``StaleRecordError`` if a colleague changed the values in ``command.over``, and ``ValidationError`` if
        the date may not change or is in the future.
        """
        with self._store.write() as unit:
            meeting = lock_unsigned_meeting(unit, command.meeting_id)
            unit.label(N_("Officers of meeting “{title}” recorded"), title=meeting.title)
            if command.over is not None:
                facts = load_meeting_facts(unit.session, meeting, now=unit.now, today=self._today(unit))
                check_value_unchanged(command.over, get_opening_values(facts, self._load_live_detail(unit, meeting)))

            live_meeting = self._correct_officers(unit, meeting, command)

            for name in TITLE_AND_PLACE_FIELDS:
                if (value := getattr(command, name)) is not None:
                    setattr(meeting, name, collapse_spaces(value))
            meeting.title = meeting.title or format_default_meeting_title(meeting.kind, meeting.held_on)

            if live_meeting is not None and live_meeting.opened_at is not None and live_meeting.closed_at is not None:
                self._correct_times(
                    unit,
                    meeting,
                    live_meeting,
                    command.opened_at or live_meeting.opened_at,
                    command.closed_at or live_meeting.closed_at,
                )
            elif command.hours is not None:
                meeting.starts, meeting.ends = command.hours

            # The times above were given on the former date, so they move with it.
            if command.held_on is not None and command.held_on != meeting.held_on:
                self._correct_date(unit, meeting, command.held_on)
            self._touch_minutes(unit, meeting)

    def _correct_officers(self, unit: WriteUnit, meeting: Meeting, command: CorrectOpening) -> LiveMeeting | None:
        """Store the chair, secretary and tellers, and return the meeting's live record, which tellers need."""
        chair = collapse_spaces(command.chaired_by)
        secretary = collapse_spaces(command.secretary)
        live_meeting = live_meeting_queries.load_live_meeting_record(unit.session, meeting.id)
        minutes = get_or_create_minutes(unit, meeting)

        # After a handover, the successors sign the minutes.
        if live_meeting is None or not live_meeting_queries.load_officer_handovers(unit.session, meeting.id):
            minutes.secretary = secretary
            if meeting.quorum_counts_list_only:
                minutes.chaired_by = chair
            else:
                with changing_attendance(unit, meeting, self._today(unit)):  # The chair may hold blank proxies.
                    minutes.chaired_by = chair

        if live_meeting is None and command.tellers.strip():
            live_meeting = unit.add(LiveMeeting(meeting_id=meeting.id))
        if live_meeting is not None:
            live_meeting.chaired_by = chair
            live_meeting.secretary = secretary
            live_meeting.tellers = collapse_spaces(command.tellers)
        return live_meeting

    def _correct_date(self, unit: WriteUnit, meeting: Meeting, held_on: date) -> None:
        today = self._today(unit)
        if not can_correct_date(self._load_detail(unit, meeting.id)):
            message = N_("To change the date, choose “Edit the meeting” on the meeting’s page.")
            raise ValidationError({"held_on": UserError(message)})
        if held_on > today:
            message = N_("This date is in the future. Enter the day on which the meeting took place.")
            raise ValidationError({"held_on": UserError(message)})

        with changing_date(unit, meeting, today, is_correction=True):
            meeting.held_on = held_on
        unit.label(N_("Date of “{title}” corrected"), title=meeting.title)

    def _correct_times(
        self, unit: WriteUnit, meeting: Meeting, live_meeting: LiveMeeting, opened_at: datetime, closed_at: datetime
    ) -> None:
        if (opened_at, closed_at) == (live_meeting.opened_at, live_meeting.closed_at):
            return

        before = self._load_live_detail(unit, meeting)
        votes = load_vote_decision_times(unit.session, meeting.id)
        event_times = [at for at in votes if at <= (live_meeting.closed_at or at)]
        if late := [at for at in votes if at not in event_times and at <= closed_at]:
            raise InvalidMeetingTimeError(
                N_("A vote was recorded after the meeting, at {time}. Enter an earlier closing time."),
                time=format_meeting_local_time(min(late), meeting),
            )

        event_times += [at for pause in before.pauses for at in (pause.from_at, pause.to_at) if at is not None]
        outside = [at for at in event_times if not opened_at <= at <= closed_at]
        outside += [movement.at for movement in before.movements if movement.at > closed_at]
        if closed_at <= opened_at:
            raise InvalidMeetingTimeError(N_("The closing time must be after the opening time."))
        if outside:
            raise InvalidMeetingTimeError(
                N_("An event recorded at {time} would fall outside the meeting. Check the opening and closing times."),
                time=format_meeting_local_time(outside[0], meeting),
            )

        live_meeting.opened_at = opened_at
        live_meeting.closed_at = closed_at
        propagate_correction(unit, meeting, before, opened_at)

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

    def _load_live_detail(self, unit: WriteUnit, meeting: Meeting) -> LiveMeetingDetail:
        return live_meeting_queries.load_live_meeting_detail(
            unit.session, meeting, now=unit.now, today=self._today(unit)
        )

    def _delete_movement(
        self, unit: WriteUnit, meeting: Meeting, movement: AttendeeMovement, detail: LiveMeetingDetail
    ) -> str:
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

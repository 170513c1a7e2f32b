"""Correct what the opening of the minutes states: the officers, date, title, place and hours of a meeting."""

from __future__ import annotations

from datetime import date, datetime

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.meetings.live_meeting.service.correction_effects import propagate_correction
from secretariat.features.meetings.live_meeting.service.service_base import (
    InvalidMeetingTimeError,
    format_meeting_local_time,
)
from secretariat.features.meetings.minutes.commands import CorrectOpening
from secretariat.features.meetings.minutes.mutations import get_or_create_minutes, lock_unsigned_meeting
from secretariat.features.meetings.minutes.queries.minutes import load_meeting_facts
from secretariat.features.meetings.minutes.rows import TITLE_AND_PLACE_FIELDS, can_correct_date, get_opening_values
from secretariat.features.meetings.minutes.service.service_base import MinutesServiceBase
from secretariat.features.meetings.models.live_meeting import LiveMeeting
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.proxies.mutations import changing_attendance
from secretariat.features.meetings.queries import live_meeting as live_meeting_queries
from secretariat.features.meetings.service.date_correction import changing_date
from secretariat.features.meetings.text.meeting_phrases import format_default_meeting_title
from secretariat.features.meetings.voting.vote_times import load_vote_decision_times


class OpeningCorrectionActions(MinutesServiceBase):
    """Correct the opening. Raises ``MinutesLockedError`` once the minutes are finished."""

    def correct_opening(self, command: CorrectOpening) -> None:
        """Correct a meeting's chair, secretary, tellers, date, title, place, and opening and closing times.

        Raises ``StaleRecordError`` if a colleague changed the values in ``command.over``, ``ValidationError`` if the
        date may not change or is in the future, and ``InvalidMeetingTimeError`` for impossible hours.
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
        """Store the opening and closing times. Raises ``InvalidMeetingTimeError`` if an event no longer fits them."""
        if (opened_at, closed_at) == (live_meeting.opened_at, live_meeting.closed_at):
            return

        before = self._load_live_detail(unit, meeting)
        votes = load_vote_decision_times(unit.session, meeting.id)
        former_closing = live_meeting.closed_at
        event_times = [at for at in votes if former_closing is None or at <= former_closing]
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

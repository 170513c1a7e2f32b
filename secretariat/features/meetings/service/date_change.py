"""Update the records that depend on the date of a meeting, after that date changed."""

from __future__ import annotations

from datetime import UTC, date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date
from secretariat.db.column_types import UtcDateTime
from secretariat.db.model_base import Record
from secretariat.db.statement_cache import find_record_by, load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.committees.models import Declaration
from secretariat.features.meetings.decisions.models import MeetingDecision
from secretariat.features.meetings.decisions.mutations import take_decision_reference
from secretariat.features.meetings.decisions.rules import format_decision_series
from secretariat.features.meetings.models.live_meeting import (
    AttendeeMovement,
    LiveMeeting,
    LiveMeetingNote,
    LiveMeetingPause,
    OfficerHandover,
)
from secretariat.features.meetings.models.meetings import Meeting, Roll, RollLine
from secretariat.features.meetings.models.proxies import Proxy, ProxyAssignment
from secretariat.features.meetings.models.voting import Candidate, Election, ElectionRound, OnlineVote, Resolution
from secretariat.features.meetings.rules.states import SERIES, MinutesState, format_meeting_reference


def propagate_date_change(unit: WriteUnit, meeting: Meeting, former_on: date) -> None:
    """Move the decisions, recorded times, terms of office and declaration of a meeting to its new date.

    The mandates themselves follow at the commit. Raises ``ValidationError`` if they would end before they start.
    """
    if meeting.held_on == former_on:
        return

    _renumber_decisions(unit, meeting)
    _move_timestamps(unit, meeting, former_on)
    for election in load_records_by(unit.session, Election.meeting_id, meeting.id):
        _move_end_of_term(election, meeting.held_on, former_on)

    # A declaration names the day of the change, which another meeting may share.
    has_results = meeting.minutes_state is not MinutesState.NONE
    if has_results and not load_records_by(unit.session, Meeting.held_on, former_on):
        for declaration in load_records_by(unit.session, Declaration.changed_on, former_on):
            declaration.changed_on = meeting.held_on


def update_reference(unit: WriteUnit, meeting: Meeting) -> None:
    """Give a meeting the next reference of its kind and calendar year, unless it already has one of that series."""
    series = f"{meeting.held_on.year}-{SERIES[meeting.kind]}"
    if not meeting.reference.startswith(series):
        number = unit.take_number(f"meeting-{series}")
        meeting.reference = format_meeting_reference(meeting.kind, meeting.held_on.year, number)


def _renumber_decisions(unit: WriteUnit, meeting: Meeting) -> None:
    series = format_decision_series(meeting.kind, meeting.held_on)
    for decision in load_records_by(unit.session, MeetingDecision.meeting_id, meeting.id):
        if not decision.reference.startswith(series):
            decision.reference = take_decision_reference(unit, meeting)


def _move_timestamps(unit: WriteUnit, meeting: Meeting, former_on: date) -> None:
    """Move the times of the votes and, if the meeting was run live, all those that they are compared with."""
    session = unit.session
    zone = ZoneInfo(meeting.time_zone)
    records: list[Record] = load_records_by(session, Resolution.meeting_id, meeting.id)

    recorded_on = former_on
    sitting = find_record_by(session, LiveMeeting.meeting_id, meeting.id)
    if sitting is not None and sitting.opened_at is not None:
        # These times come from the computer's clock, which may have been right all along.
        recorded_on = sitting.opened_at.astimezone(zone).date()
        if sitting.closed_at is None:
            return
        records += [sitting, *_load_live_records(session, meeting.id)]

    for record in records:
        _shift_record(record, meeting.held_on - recorded_on, zone)


def _load_live_records(session: Session, meeting_id: int) -> list[Record]:
    records: list[Record] = []
    for model in (AttendeeMovement, LiveMeetingNote, LiveMeetingPause, OfficerHandover, OnlineVote):
        records += load_records_by(session, model.meeting_id, meeting_id)
    for proxy in load_records_by(session, Proxy.meeting_id, meeting_id):
        records += [proxy, *load_records_by(session, ProxyAssignment.proxy_id, proxy.id)]
    for roll in load_records_by(session, Roll.meeting_id, meeting_id):
        records += [roll, *load_records_by(session, RollLine.roll_id, roll.id)]
    for election in load_records_by(session, Election.meeting_id, meeting_id):
        records += load_records_by(session, ElectionRound.election_id, election.id)
        records += load_records_by(session, Candidate.election_id, election.id)
    return records


def _shift_record(record: Record, days: timedelta, zone: ZoneInfo) -> None:
    """Move every instant of a record by whole days, keeping its local time across a change of summer time."""

    def shift(instant: datetime) -> datetime:
        return (instant.astimezone(zone) + days).astimezone(UTC)

    def shift_json(values: dict[str, Any]) -> dict[str, Any]:
        names = [name for name in ("at", "opened_at") if values.get(name)]
        return values | {name: shift(datetime.fromisoformat(values[name])).isoformat() for name in names}

    for column in record.__table__.columns:
        if isinstance(column.type, UtcDateTime) and (instant := getattr(record, column.name)):
            setattr(record, column.name, shift(instant))

    if isinstance(record, Resolution | ElectionRound) and record.figures:
        record.figures = shift_json(record.figures)
    if isinstance(record, RollLine) and record.history:
        record.history = [shift_json(change) for change in record.history]


def _move_end_of_term(election: Election, held_on: date, former_on: date) -> None:
    """Keep the length of a term that was a whole number of months. Any other end was voted as a date."""
    ends_on = election.mandate_ends_on
    if ends_on is None:
        return

    months = (ends_on.year - former_on.year) * 12 + ends_on.month - former_on.month
    if add_months(former_on, months) == ends_on:
        election.mandate_ends_on = add_months(held_on, months)
    elif ends_on <= held_on:
        message = N_("The mandates end on {date}. Correct the election first.")
        raise ValidationError({"held_on": UserError(message, date=format_date(ends_on))})

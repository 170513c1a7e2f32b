"""Load the half-day sessions of an event and their attendance."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.events.models import Event, HalfDay, HalfDayAttendance
from secretariat.features.events.queries.events import load_event_row
from secretariat.features.events.queries.registrations import load_registration_rows
from secretariat.features.events.rows.events import EventRow, HalfDaysDetail
from secretariat.features.events.rules.events import OCCUPYING_STATES, EventKind, RegistrationState
from secretariat.features.events.rules.half_days import HalfDayHours, guess_half_days


def load_half_days(session: Session, event_id: int) -> dict[HalfDayHours, HalfDay]:
    """Load the saved half-days of an event, keyed by their hours, in chronological order."""
    query = select(HalfDay).where(HalfDay.event_id == event_id).order_by(HalfDay.days_after, HalfDay.starts)
    return {HalfDayHours(row.days_after, row.starts, row.ends): row for row in session.scalars(query)}


def load_half_day_attendances(session: Session, event_id: int) -> list[HalfDayAttendance]:
    """Load all attendance records for the half-days of an event."""
    query = (
        select(HalfDayAttendance)
        .join(HalfDay, HalfDay.id == HalfDayAttendance.half_day_id)
        .where(HalfDay.event_id == event_id)
    )
    return list(session.scalars(query.order_by(HalfDayAttendance.id)))


def load_half_days_to_sign(session: Session, event: EventRow) -> tuple[HalfDayHours, ...]:
    """Return the half-days that need signatures: the saved ones, else defaults for a training, else none."""
    if saved := load_half_days(session, event.id):
        return tuple(saved)
    if event.kind is EventKind.TRAINING:
        return guess_half_days(event.starts_at, event.ends_at)
    return ()


def find_checkin_half_day(session: Session, event: Event, at: datetime) -> HalfDayHours | None:
    """Return the half-day that a check-in at the time ``at`` counts for: the next to end that day.

    Returns None if there is none, or if the event does not have several half-days.
    """
    zone = ZoneInfo(event.time_zone)
    starts_at = event.starts_at.astimezone(zone)
    half_days = tuple(load_half_days(session, event.id))
    if not half_days and event.kind is EventKind.TRAINING:
        half_days = guess_half_days(starts_at, event.ends_at.astimezone(zone))
    if len(half_days) <= 1:
        return None

    arrival = at.astimezone(zone)
    for half_day in half_days:
        if half_day.compute_date(starts_at.date()) == arrival.date() and arrival.time() < half_day.ends:
            return half_day
    return None


def load_half_days_detail(session: Session, event_id: int, *, now: datetime) -> HalfDaysDetail:
    """Load an event's half-days with each participant's attendance.

    Only participants marked present have attendance. With a single half-day, being checked in counts as attending it.
    Raises ``NotFoundError`` if the event does not exist.
    """
    event = load_event_row(session, event_id, now=now)
    saved_half_days = load_half_days(session, event_id)
    half_days = tuple(saved_half_days) or guess_half_days(event.starts_at, event.ends_at)
    attendances = {
        (attendance.registration_id, attendance.half_day_id)
        for attendance in load_half_day_attendances(session, event_id)
    }
    listed_states = OCCUPYING_STATES | {RegistrationState.ABSENT}
    people = tuple(row for row in load_registration_rows(session, event_id) if row.state in listed_states)

    def get_attended(registration_id: int) -> tuple[HalfDayHours, ...]:
        if len(half_days) == 1:
            return half_days
        return tuple(hours for hours, row in saved_half_days.items() if (registration_id, row.id) in attendances)

    return HalfDaysDetail(
        event=event,
        half_days=half_days,
        begun=tuple(half_day for half_day in half_days if half_day.has_begun(event.starts_at, now)),
        is_recorded=bool(saved_half_days),
        people=people,
        attended={row.id: get_attended(row.id) if row.state is RegistrationState.PRESENT else () for row in people},
    )

"""Reads the half-days of an event, and who attended them."""

from __future__ import annotations

from datetime import datetime
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.events import reads
from secretariat.events.records import Event, HalfDay, Presence
from secretariat.events.rows import EventRow
from secretariat.events.rows.half_days import HalfDaysSheet
from secretariat.events.rules import TAKES_A_PLACE, EventKind, RegistrationState
from secretariat.events.rules.half_days import Hours, likely


def recorded(session: Session, event_id: int) -> dict[Hours, HalfDay]:
    """The half-days that were recorded for an event, in order, by their hours."""
    query = select(HalfDay).where(HalfDay.event_id == event_id).order_by(HalfDay.days_after, HalfDay.starts)
    return {Hours(row.days_after, row.starts, row.ends): row for row in session.scalars(query)}


def presences(session: Session, event_id: int) -> list[Presence]:
    """All that was noted of who attended the half-days of an event."""
    query = select(Presence).join(HalfDay, HalfDay.id == Presence.half_day_id).where(HalfDay.event_id == event_id)
    return list(session.scalars(query.order_by(Presence.id)))


def to_sign(session: Session, event: EventRow) -> tuple[Hours, ...]:
    """The half-days that people sign for: those recorded; else those that a training is likely to have; else none."""
    found = tuple(recorded(session, event.id))
    return found or (likely(event.starts_at, event.ends_at) if event.kind is EventKind.TRAINING else ())


def at_the_door(session: Session, event: Event, at: datetime) -> Hours | None:
    """The half-day that somebody comes for at an instant, where people sign for several: that day's next to end."""
    zone = ZoneInfo(event.time_zone)
    starts_at, ends_at, at = (each.astimezone(zone) for each in (event.starts_at, event.ends_at, at))
    usual = likely(starts_at, ends_at) if event.kind is EventKind.TRAINING else ()
    signed = tuple(recorded(session, event.id)) or usual
    to_end = (each for each in signed if each.on(starts_at.date()) == at.date() and at.time() < each.ends)
    return next(to_end, None) if len(signed) > 1 else None


def awaited_again(session: Session, event_id: int, *, now: datetime) -> frozenset[int]:
    """The registrations of those who are present, and not ticked for the half-day :func:`at_the_door`."""
    event = session.get(Event, event_id)
    if event is None or (hours := at_the_door(session, event, now)) is None:
        return frozenset()
    sheet = half_days_sheet(session, event_id, now=now)
    present = (row.id for row in sheet.people if row.state is RegistrationState.PRESENT)
    return frozenset(id_ for id_ in present if hours not in sheet.attended[id_])


def half_days_sheet(session: Session, event_id: int, *, now: datetime) -> HalfDaysSheet:
    """The half-days of an event and its people. Raises ``NotFound``.

    Only who is present attended anything; where there is one half-day, being checked in is having attended it.
    """
    event, rows = reads.event_row(session, event_id, now=now), recorded(session, event_id)
    half_days = tuple(rows) or likely(event.starts_at, event.ends_at)
    noted = {(each.registration_id, each.half_day_id) for each in presences(session, event_id)}
    had_a_place = TAKES_A_PLACE | {RegistrationState.ABSENT}
    people = tuple(row for row in reads.registration_rows(session, event_id) if row.state in had_a_place)

    def attended(registration_id: int) -> tuple[Hours, ...]:
        if len(half_days) == 1:
            return half_days
        return tuple(hours for hours, row in rows.items() if (registration_id, row.id) in noted)

    return HalfDaysSheet(
        event=event,
        half_days=half_days,
        begun=tuple(each for each in half_days if each.has_begun(event.starts_at, now)),
        is_recorded=bool(rows),
        people=people,
        attended={row.id: attended(row.id) if row.state is RegistrationState.PRESENT else () for row in people},
    )

"""The events and meetings that the weekly letter announces, and those that left it by themselves."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from datetime import date, datetime, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.rules import ASSEMBLIES
from secretariat.events.reads import event_rows
from secretariat.events.records import Event, Registration
from secretariat.events.rules import TAKES_A_PLACE, EventState, EventStatus, RegistrationState
from secretariat.meetings.reads.convened import convened_ids
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState
from secretariat.newsletter.rows import DateLine
from secretariat.newsletter.rules import AHEAD
from secretariat.store.journal import history

_OPEN = frozenset({EventStatus.OPEN, EventStatus.FULL})
_TO_COME = (MeetingState.DRAFT, MeetingState.CONVENED)
_OFF = (EventState.CANCELLED, EventState.POSTPONED)
_YEAR = timedelta(days=365)


def dates(
    session: Session, first: date, now: datetime, left_out: Collection[str], ahead: timedelta = AHEAD
) -> tuple[DateLine, ...]:
    """What there is from a day on, the earliest first; ``left_out`` are the keys of what nobody ticks."""
    last = first + ahead
    coming = select(Meeting).where(Meeting.held_on.between(first, last), Meeting.state.in_(_TO_COME))
    found = [
        DateLine(
            key=f"event:{event.id}",
            on=event.starts_on,
            at=event.starts_at.time(),
            title=event.title,
            is_chosen=f"event:{event.id}" not in left_out,
        )
        for event in event_rows(session, first, last, now=now)
        if event.status in _OPEN and event.starts_on >= first
    ] + [
        DateLine(
            key=f"meeting:{meeting.id}",
            on=meeting.held_on,
            at=meeting.starts,
            title=meeting.title,
            is_chosen=f"meeting:{meeting.id}" not in left_out,
            is_for_all=meeting.kind in ASSEMBLIES,
        )
        for meeting in session.scalars(coming)
    ]
    return tuple(sorted(found, key=lambda each: (each.on, each.at, each.title)))


def next_date(session: Session, after: date, now: datetime) -> date | None:
    """The first day beyond the programme on which there is something for all."""
    return next((each.on for each in dates(session, after, now, (), _YEAR) if each.is_for_all), None)


def called_off(session: Session, first: date, since: datetime) -> Iterator[str]:
    """What was to come and was given up since an instant, by title."""
    last = first + AHEAD
    events = select(Event.title, Event.starts_at).where(Event.state.in_(_OFF), Event.changed_at >= since)
    yield from (title for title, at in session.execute(events.order_by(Event.starts_at)) if first <= at.date() <= last)
    off = select(Meeting).where(Meeting.state == MeetingState.CANCELLED, Meeting.held_on.between(first, last))
    for meeting in session.scalars(off.order_by(Meeting.held_on)).all():
        changes = history(session, table=Meeting.__tablename__, row_id=meeting.id)
        if any(each.at >= since and Meeting.state.key in each.changed for each in changes):
            yield meeting.title


def convened(session: Session, lines: Collection[DateLine]) -> Mapping[str, frozenset[int]]:
    """Whom each meeting among these convenes, by its key."""
    ids = [int(each.key.partition(":")[2]) for each in lines if each.key.startswith("meeting:")]
    meetings = session.scalars(select(Meeting).where(Meeting.id.in_(ids))).all()
    return {f"meeting:{each.id}": convened_ids(session, each) for each in meetings}


def registered(session: Session, lines: Collection[DateLine]) -> Mapping[int, Mapping[str, Mapping[str, bool]]]:
    """Who is registered for these events, by member and key: the names, and whether each has a place or waits."""
    ids = [int(each.key.partition(":")[2]) for each in lines if each.key.startswith("event:")]
    states = TAKES_A_PLACE | {RegistrationState.WAITING}
    rows = select(Registration).where(Registration.event_id.in_(ids), Registration.state.in_(states))
    found: dict[int, dict[str, dict[str, bool]]] = defaultdict(lambda: defaultdict(dict))
    for row in session.scalars(rows.order_by(Registration.id)):
        for party_id in filter(None, (row.organisation_id, row.person_id)):
            found[party_id][f"event:{row.event_id}"][row.name] = row.state is not RegistrationState.WAITING
    return found

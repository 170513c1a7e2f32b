"""Time that presences tell of and that nobody noted yet (NET-53)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.dates import next_hour
from secretariat.bodies.records import Body, HoursGiven, Mandate
from secretariat.bodies.rows import Occasion
from secretariat.bodies.rules import BodyKind, Function, sits
from secretariat.bodies.rules.worth import in_steps
from secretariat.events.records import Event, Registration
from secretariat.events.rules import NOT_COUNTED, RegistrationState
from secretariat.meetings.records import Attendance, Meeting
from secretariat.meetings.rules import MeetingState, Presence
from secretariat.members.records import PartyMerge

_LONGEST = timedelta(hours=12)


def occasions(session: Session, year: int, now: datetime, lasted: Mapping[int, timedelta]) -> tuple[Occasion, ...]:
    """The sittings of a calendar year whose time is still to note, the earliest first.

    Time is given by who attends a meeting of a body, assemblies apart, or an event of a commission or a committee, and
    by who leads a club at its events. Guests give none. Who has a line for it already is left out; an occasion that
    was noted from its presences is not offered again, whoever was removed since. A meeting ``lasted`` what its
    minutes say, by its id; else what was planned.
    """
    given = select(HoursGiven).where(HoursGiven.given_on.between(date(year, 1, 1), date(year, 12, 31)))
    lines = defaultdict(list)
    for line in session.scalars(given):
        lines[line.event_id or (line.body_id, line.given_on)].append(line)
    mandates = defaultdict(list)
    for mandate in session.scalars(select(Mandate)):
        mandates[mandate.body_id, mandate.person_id].append(mandate)
    found = []
    for each in (*_meetings(session, year, mandates, lasted), *_events(session, year, now, mandates)):
        noted = lines[each.event_id or (each.body_id, each.on)]
        people = tuple(one for one in each.people if all(line.person_id != one[0] for line in noted))
        if people and not any(line.is_from_presence for line in noted):
            found.append(replace(each, people=people))
    return tuple(sorted(found, key=lambda each: (each.on, each.key)))


def _held(mandates: list[Mandate], on: date) -> list[Mandate]:
    return [each for each in mandates if sits(on, each.starts_on, each.planned_end_on, each.ended_on)]


def _minutes(length: timedelta) -> int:
    """Nothing for what lasts days: its nights were not given."""
    return in_steps(length // timedelta(minutes=1)) if timedelta() < length <= _LONGEST else 0


def _meetings(
    session: Session, year: int, mandates: dict[tuple[int, int], list[Mandate]], lasted: Mapping[int, timedelta]
) -> Iterator[Occasion]:
    kept = {each.absorbed_id: each.kept_id for each in session.scalars(select(PartyMerge))}
    came: dict[Meeting, list[int]] = defaultdict(list)
    for meeting, person_id in session.execute(
        select(Meeting, Attendance.party_id)
        .join(Attendance, Attendance.meeting_id == Meeting.id)
        .where(
            Meeting.held_on.between(date(year, 1, 1), date(year, 12, 31)),
            Meeting.kind.not_in(ASSEMBLIES),
            Meeting.state == MeetingState.CLOSED,
            Attendance.party_id.is_not(None),
            Attendance.presence.in_((Presence.PRESENT, Presence.REMOTE)),
        )
        .order_by(Attendance.id)
    ):
        assert person_id is not None
        while person_id in kept:
            person_id = kept[person_id]
        came[meeting].append(person_id)
    for meeting, people in came.items():
        on, starts = meeting.held_on, datetime.combine(meeting.held_on, meeting.starts)
        planned = next_hour(on, meeting.starts, meeting.ends) - starts if meeting.ends else timedelta()
        firms = {each: _held(mandates[meeting.body_id, each], on) for each in people}
        yield Occasion(
            key=f"meeting:{meeting.id}",
            title=meeting.title,
            on=on,
            body_id=meeting.body_id,
            event_id=None,
            minutes=_minutes(lasted.get(meeting.id, planned)),
            people=tuple((each, held[0].organisation_id if held else None) for each, held in firms.items()),
        )


def _events(
    session: Session, year: int, now: datetime, mandates: dict[tuple[int, int], list[Mandate]]
) -> Iterator[Occasion]:
    zone = ZoneInfo(time_zone(session))
    first, after = (datetime.combine(date(each, 1, 1), time(), zone) for each in (year, year + 1))
    came: dict[Event, dict[int, int | None]] = defaultdict(dict)
    for event, kind, person_id, organisation_id in session.execute(
        select(Event, Body.kind, Registration.person_id, Registration.organisation_id)
        .join(Body, Body.id == Event.body_id)
        .join(Registration, Registration.event_id == Event.id)
        .where(
            Event.starts_at >= first,
            Event.starts_at < after,
            Event.ends_at <= now,
            Event.state.not_in(NOT_COUNTED),
            Registration.state == RegistrationState.PRESENT,
            Registration.person_id.is_not(None),
        )
        .order_by(Registration.id)
    ):
        assert event.body_id is not None
        assert person_id is not None
        held = _held(mandates[event.body_id, person_id], event.starts_at.astimezone(zone).date())
        if kind is not BodyKind.CLUB or any(each.function is Function.LEADER for each in held):
            came[event][person_id] = organisation_id
    for event, people in came.items():
        yield Occasion(
            key=f"event:{event.id}",
            title=event.title,
            on=event.starts_at.astimezone(zone).date(),
            body_id=event.body_id,
            event_id=event.id,
            minutes=_minutes(event.ends_at - event.starts_at),
            people=tuple(people.items()),
        )

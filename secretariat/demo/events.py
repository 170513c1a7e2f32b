"""The fictional events of the year, with their registrations: held ones attended, coming ones filling up."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from random import Random
from typing import Any
from zoneinfo import ZoneInfo

from secretariat.base.fields import made_from
from secretariat.bodies.rules import BodyKind
from secretariat.demo import words
from secretariat.demo.figures import Profile
from secretariat.events.commands import BulkEvent, BulkRegistration, EventDetails
from secretariat.events.rules import CHARGED, EventKind, EventMode, EventState, RegistrationState
from secretariat.seasons.rules import Rank

_AHEAD = (28, 33, 35, 40)
_SECOND_THURSDAY, _NEAR = Rank(2, 3), timedelta(days=14)

_TREATS = {"breakfast": 15, "afterwork": 10, "workshop": 45}
"""What guests paid, in euros, where the dues include the place of a member."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Guest:
    """A person of the directory who may be registered."""

    person_id: int
    organisation_id: int
    name: str
    organisation_name: str
    email: str


def make_events(random: Random, profile: Profile, today: date, guests: Sequence[Guest], city: str) -> list[BulkEvent]:
    """``profile.events`` events of this year on working days, none in August."""
    days = [*_days(random, today.year, profile.events, today), *_next_year(today)]
    events = [_event(random, profile, index, day, today, guests, city) for index, day in enumerate(days)]
    return list(_with_a_habit(events, today))


def _with_a_habit(events: Sequence[BulkEvent], today: date) -> Iterator[BulkEvent]:
    """The first breakfast of a month is on its second Thursday, where that changes nothing of the weeks at hand."""
    taken: set[date] = set()
    for event in events:
        day = event.details.starts_on
        usual = _SECOND_THURSDAY.in_month(day)
        is_far = max(day, usual) < today - _NEAR or min(day, usual) > today + _NEAR
        if event.details.kind is not EventKind.BREAKFAST or usual in taken or not is_far:
            yield event
            continue
        taken.add(usual)
        by = usual - day
        people = tuple(
            replace(each, arrived_at=each.arrived_at + by, registered_at=each.registered_at + by) if each.arrived_at
            else replace(each, registered_at=each.registered_at + min(by, timedelta()))
            for each in event.registrations
        )  # fmt: skip
        yield replace(event, details=replace(event.details, starts_on=usual, ends_on=usual), registrations=people)


def give_to_groups(services: Any, bodies: Mapping[BodyKind, int], today: date) -> None:
    """The club and the commission have their events."""
    rows = services.events.rows(date(today.year, 1, 1), date(today.year + 1, 12, 31))
    for kind, body in ((EventKind.CLUB, BodyKind.CLUB), (EventKind.COMMISSION, BodyKind.COMMISSION)):
        if ids := [row.id for row in rows if row.kind is kind]:
            services.events.give_events(ids, bodies[body])


def sign_last_training(services: Any, today: date) -> None:
    """Who came to the last training of the year attended all of it, but one who left at noon."""
    held = [row for row in services.events.year_rows(today.year) if row.starts_on < today and row.counts.present > 1]
    for event in [row for row in held if row.kind is EventKind.TRAINING][-1:]:
        sheet = services.attendance.sheet(event.id)
        came = [row.id for row in sheet.people if row.state is RegistrationState.PRESENT]
        for rank, hours in enumerate(sheet.begun):
            services.attendance.note_presence(event.id, came[bool(rank) :], [hours], is_present=True)


def _next_year(today: date) -> list[date]:
    """In December the programme goes on behind the end of the year."""
    coming = (today + timedelta(days=ahead) for ahead in _AHEAD)
    return [day - timedelta(days=max(0, day.weekday() - 4)) for day in coming if day.year > today.year]


def working_days(year: int) -> list[date]:
    """Those on which there may be an event."""
    first = date(year, 1, 7)
    return [
        day
        for day in (first + timedelta(days=offset) for offset in range(344))
        if day.weekday() < 5 and day.month != 8 and (day.month, day.day) not in ((5, 1), (5, 8), (7, 14), (11, 11))
    ]


def _days(random: Random, year: int, count: int, today: date) -> list[date]:
    chosen = sorted(random.choices(working_days(year), k=count - 1))
    # One event today, so that the door and the home page have something to show.
    return sorted([*chosen, today])


def _event(
    random: Random, profile: Profile, index: int, day: date, today: date, guests: Sequence[Guest], city: str
) -> BulkEvent:
    kind, title, (hour, minute), minutes, capacity = words.EVENTS[0] if day == today else random.choice(words.EVENTS)
    start = datetime.combine(day, time(hour, minute))
    end = start + timedelta(minutes=minutes)
    mode = (
        EventMode.REMOTE
        if kind == "webinar"
        else random.choice((EventMode.ON_SITE, EventMode.ON_SITE, EventMode.HYBRID))
    )
    is_free = kind not in ("training", "conference")
    treat = _TREATS.get(kind, 0) if day < today else 0
    euro = profile.currency == "EUR"
    details = EventDetails(
        title=title.format(theme=words.THEMES[index % len(words.THEMES)]),
        kind=EventKind(kind),
        starts_on=day,
        starts=start.time(),
        ends_on=end.date(),
        ends=end.time(),
        mode=mode,
        place="" if mode is EventMode.REMOTE else random.choice(words.ROOMS),
        city="" if mode is EventMode.REMOTE else city,
        link="https://visio.example/rencontre" if mode is not EventMode.ON_SITE else "",
        capacity=capacity,
        member_price=Decimal(0) if is_free else Decimal(25 if euro else 3_000),
        guest_price=Decimal(treat if euro else 120 * treat) if is_free else Decimal(60 if euro else 7_000),
    )
    is_past = day < today
    return BulkEvent(
        details=details,
        state=EventState.HELD if is_past else EventState.OPEN,
        registrations=_registrations(random, profile, details, day, today, guests),
        uid=f"demonstration-{day.year}-{index:03d}@secretariat.example",
    )


def _registrations(
    random: Random, profile: Profile, details: EventDetails, day: date, today: date, guests: Sequence[Guest]
) -> tuple[BulkRegistration, ...]:
    zone = ZoneInfo(profile.time_zone)
    wanted = min(details.capacity or 120, len(guests))
    nearness = 1.0 if day <= today else max(0.1, 1 - (day - today).days / 120)
    count = max(2, int(wanted * nearness * random.uniform(0.45, 0.95)))
    chosen = random.sample(list(guests), k=min(count, len(guests)))
    registered = datetime.combine(min(day, today) - timedelta(days=random.randint(3, 30)), time(10), zone)
    rows = []
    for position, guest in enumerate(chosen):
        state, arrived = RegistrationState.REGISTERED, None
        chance = random.random()
        if day < today:
            state = (
                RegistrationState.PRESENT
                if chance < 0.84
                else RegistrationState.EXCUSED
                if chance < 0.91
                else RegistrationState.ABSENT
            )
        elif chance < 0.05:
            state = RegistrationState.EXCUSED
        is_fed = details.kind is EventKind.TRAINING and position % 5 == 2
        if state is RegistrationState.PRESENT:
            arrived = datetime.combine(day, details.starts, zone) - timedelta(minutes=random.randint(0, 20))
        rows.append(
            made_from(
                BulkRegistration,
                guest,
                state=state,
                registered_at=(registered + timedelta(minutes=7 * position)).astimezone(UTC),
                arrived_at=arrived.astimezone(UTC) if arrived else None,
                paid_on=registered.date() if state in CHARGED and (day < today or position % 4) else None,
                options={"Repas": "sans gluten" if position % 3 else "végétarien"} if is_fed else None,
            )
        )
    return tuple(rows)

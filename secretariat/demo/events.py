"""The fictional events of the year, with their registrations: held ones attended, coming ones filling up."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from random import Random
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from secretariat.base.fields import made_from
from secretariat.bodies.rules import BodyKind
from secretariat.demo.figures import METROPOLE, Profile
from secretariat.demo.programme import SERIES, Series, programme
from secretariat.events.commands import BulkEvent, BulkRegistration, EventDetails
from secretariat.events.rules import CHARGED, EventKind, EventMode, EventState, RegistrationState

_AHEAD = timedelta(days=50)
_TREATS = {"breakfast": 15, "afterwork": 10, "workshop": 45}
"""What guests paid, in euros, where the dues include the place of a member."""


class Guest(NamedTuple):
    """A person of the directory who may be registered."""

    person_id: int
    organisation_id: int
    name: str
    organisation_name: str
    email: str


def make_events(
    random: Random, profile: Profile, today: date, guests: Sequence[Guest], city: str, *, has_one_today: bool
) -> list[BulkEvent]:
    """``profile.events`` events of this year, and at its end the first ones of the next."""
    dates = programme(profile, today.year, profile.events)
    if has_one_today:  # so that the door and the home page have something to show
        dates.remove(min((each for each in dates if each[1] is SERIES[0]), key=lambda each: abs(each[0] - today)))
        dates = sorted([(today, SERIES[0]), *dates], key=lambda each: each[0])
    dates += (each for each in programme(profile, today.year + 1, profile.events) if each[0] <= today + _AHEAD)
    return [_event(random, profile, index, *each, today, guests, city) for index, each in enumerate(dates)]


def give_to_groups(services: Any, bodies: Mapping[BodyKind, int], today: date) -> None:
    """The club and the commission have their events."""
    rows = services.events.rows(date(today.year - 2, 1, 1), date(today.year + 1, 12, 31))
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


def free_event(profile: Profile, series: Series, day: date, city: str) -> EventDetails:
    """One of a series, without its prices."""
    is_filmed = series.kind in (EventKind.BREAKFAST, EventKind.CLUB, EventKind.CONFERENCE)
    mode = EventMode.HYBRID if is_filmed else EventMode.ON_SITE if series.room else EventMode.REMOTE
    return EventDetails(
        title=series.title(day),
        kind=series.kind,
        starts_on=day,
        starts=series.starts,
        ends_on=day,
        ends=(datetime.combine(day, series.starts) + timedelta(minutes=series.minutes)).time(),
        mode=mode,
        place=profile.local(series.room),
        city=city if series.room else "",
        link="https://visio.example/rencontre" if mode is not EventMode.ON_SITE else "",
        capacity=series.capacity,
    )


def audience(profile: Profile, details: EventDetails) -> int:
    """The most who would come: a smaller network fills the small rooms, not the large ones."""
    places = details.capacity or 200
    return min(places, max(20, min(places, 160) * profile.members // METROPOLE.members))


def _event(
    random: Random,
    profile: Profile,
    index: int,
    day: date,
    series: Series,
    today: date,
    guests: Sequence[Guest],
    city: str,
) -> BulkEvent:
    is_free = series.kind not in (EventKind.TRAINING, EventKind.CONFERENCE)
    treat = _TREATS.get(series.kind, 0) if day < today else 0
    euro = profile.currency == "EUR"
    details = replace(
        free_event(profile, series, day, city),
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
    wanted = min(audience(profile, details), len(guests))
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

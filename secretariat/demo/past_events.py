"""What a report needs of the fictional events: habits in who comes, and two years before to be compared with."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from random import Random
from zoneinfo import ZoneInfo

from secretariat.base.fields import made_from
from secretariat.demo.events import Guest, audience, free_event
from secretariat.demo.figures import Profile
from secretariat.demo.programme import programme, year_heard
from secretariat.events.commands import BulkEvent, BulkRegistration, EventDetails
from secretariat.events.rules import EventKind, EventState, RegistrationState
from secretariat.members.commands import NewMember

_SEED = 39
_SHARES = (1, 0.945, 0.86)
"""Of the events of the year that the coming assembly hears, the share that there was so many years before it."""
_NEVER, _SELDOM, _FAITHFUL, _EXCUSED = 0.12, 0.3, 0.75, 0.17
_IN_SIGHT, _POOL = 60, 600


def with_habits(events: Sequence[BulkEvent], guests: Sequence[Guest]) -> list[BulkEvent]:
    """Some firms never came, some seldom: the faithful ones had their places. Those of the board are not among them."""
    random, luck = Random(_SEED), _luck(guests)
    faithful = [guest for guest in guests[:_POOL] if luck[guest.organisation_id] > _FAITHFUL]
    others = [guest for guest in guests[:_POOL] if luck[guest.organisation_id] > _SELDOM]

    def people(event: BulkEvent) -> Iterator[BulkRegistration]:
        there = {each.person_id for each in event.registrations}
        for each in event.registrations:
            chance = luck[each.organisation_id or 0]
            if chance < _NEVER or (chance < _SELDOM and random.random() < 0.8):
                free = [guest for guest in faithful if guest.person_id not in there]
                if free := free or [guest for guest in others if guest.person_id not in there]:
                    guest = random.choice(free)
                    there.add(guest.person_id)
                    yield replace(each, **guest._asdict())
                    continue
            yield each

    return [
        replace(each, registrations=tuple(people(each))) if each.state is EventState.HELD else each for each in events
    ]


def behind_closed_doors(event: BulkEvent, commission: Sequence[Guest]) -> BulkEvent:
    """Only who sits in the commission comes to its events."""
    if event.details.kind is not EventKind.COMMISSION:
        return event
    places = zip(event.registrations, commission, strict=False)
    return replace(event, registrations=tuple(replace(each, **guest._asdict()) for each, guest in places))


def make_past_events(
    profile: Profile, today: date, city: str, guests: Sequence[Guest], members: Sequence[NewMember]
) -> list[BulkEvent]:
    """Much like those of this year, all held, and free; who joined later came now and then."""
    random, luck = Random(_SEED), _luck(guests)
    joined = {each.name: each.joined_on or date.max for each in members}
    found: list[BulkEvent] = []
    for back in (1, 2):
        year = today.year - back
        pool: list[Guest] = []
        for guest in guests[:_POOL]:
            has_joined = joined.get(guest.organisation_name, date.max) < date(year, 5, 1)
            pool += [guest] * _keenness(luck[guest.organisation_id] - 0.04 * back, has_joined=has_joined)
        dates = programme(profile, year, round(profile.events * _SHARES[year_heard(today) - year]))
        found += (
            _event(random, profile, free_event(profile, series, day, city), rank, pool)
            for rank, (day, series) in enumerate(dates)
        )
    return found


def _luck(guests: Sequence[Guest]) -> dict[int, float]:
    """How much each firm likes to come, from 0 to 1; the people whom the demonstration shows elsewhere do come."""
    random, shown = Random(_SEED), {each.organisation_id for each in (*guests[:_IN_SIGHT], *guests[-3:])}
    firms = sorted({each.organisation_id for each in guests})
    return {firm: random.uniform(_SELDOM, 1) if firm in shown else random.random() ** 1.3 for firm in firms}


def _keenness(luck: float, *, has_joined: bool) -> int:
    if not has_joined:
        return int(luck > _SELDOM)
    return 0 if luck < _NEVER else 1 if luck < _SELDOM else 9 if luck > _FAITHFUL - 0.08 else 5


def _event(random: Random, profile: Profile, details: EventDetails, rank: int, pool: Sequence[Guest]) -> BulkEvent:
    day, wanted = details.starts_on, round(audience(profile, details) * random.uniform(0.55, 0.82))
    came = list(dict.fromkeys(random.choices(pool, k=3 * wanted) if pool else ()))[:wanted]
    begins = datetime.combine(day, details.starts, ZoneInfo(profile.time_zone)).astimezone(UTC)
    return BulkEvent(
        details=details,
        state=EventState.HELD,
        registrations=tuple(_registrations(random, came, begins)),
        uid=f"demonstration-{day.year}-{rank:03d}@secretariat.example",
    )


def _registrations(random: Random, guests: Sequence[Guest], begins: datetime) -> Iterator[BulkRegistration]:
    registered = begins - timedelta(days=random.randint(3, 20))
    for guest in guests:
        is_there = random.random() > _EXCUSED
        yield made_from(
            BulkRegistration,
            guest,
            state=RegistrationState.PRESENT if is_there else RegistrationState.EXCUSED,
            registered_at=registered,
            arrived_at=begins if is_there else None,
        )

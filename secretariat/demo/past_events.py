"""The fictional events of the two years before, that a report has something to be compared with."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from random import Random
from zoneinfo import ZoneInfo

from secretariat.base.fields import made_from
from secretariat.demo import words
from secretariat.demo.events import Guest, working_days
from secretariat.demo.figures import Profile
from secretariat.events.commands import BulkEvent, BulkRegistration, EventDetails
from secretariat.events.rules import EventKind, EventMode, EventState, RegistrationState
from secretariat.members.commands import NewMember

_SEED = 39
_YEARS = ((1, 0.945, 0.97), (2, 0.86, 0.9))
"""So many years ago there was this share of today's events, each with this share of today's people."""
_GUESTS_PAY = {"breakfast": 15, "afterwork": 10, "training": 60, "conference": 30}
_NEVER, _FAITHFUL, _EXCUSED = 0.11, 0.1, 0.14


def make_past_events(
    profile: Profile, today: date, guests: Sequence[Guest], members: Sequence[NewMember], city: str
) -> list[BulkEvent]:
    """All were held; members paid nothing for them. Some firms came to many, some to none, and who joined later came now and then."""
    random, joined = Random(_SEED), {each.name: each.joined_on or date.max for each in members}
    found: list[BulkEvent] = []
    for back, events, people in _YEARS:
        year = today.year - back
        keen = {name: _keenness(random) * (1 if day.year <= year else 0.3) for name, day in joined.items()}
        pool = [guest for guest in guests[:600] for _time in range(round(4 * keen.get(guest.organisation_name, 0)))]
        days = sorted(random.choices(working_days(year), k=round(profile.events * events)))
        found += (_event(random, profile, rank, day, pool, people, city) for rank, day in enumerate(days))
    return found


def _keenness(random: Random) -> float:
    chance = random.random()
    return 0 if chance < _NEVER else 3 if chance > 1 - _FAITHFUL else random.uniform(0.15, 1.4)


def _event(
    random: Random, profile: Profile, rank: int, day: date, pool: Sequence[Guest], share: float, city: str
) -> BulkEvent:
    kind, title, (hour, minute), minutes, capacity = words.EVENTS[(rank + random.choice((0, 0, 1))) % len(words.EVENTS)]
    start, is_remote = datetime.combine(day, time(hour, minute)), kind == "webinar"
    end = start + timedelta(minutes=minutes)
    details = EventDetails(
        title=title.format(theme=random.choice(words.THEMES)), kind=EventKind(kind), starts_on=day, starts=start.time(),
        ends_on=end.date(), ends=end.time(), mode=EventMode.REMOTE if is_remote else EventMode.ON_SITE,
        place="" if is_remote else random.choice(words.ROOMS), city="" if is_remote else city,
        link="https://visio.example/rencontre" if is_remote else "", capacity=capacity,
        guest_price=Decimal(_GUESTS_PAY.get(kind, 0) * (1 if profile.currency == "EUR" else 120)),
    )  # fmt: skip
    wanted = int((capacity or 120) * share * random.uniform(0.5, 0.95))
    came = dict.fromkeys(random.choices(pool, k=wanted)) if pool else {}
    begins = start.replace(tzinfo=ZoneInfo(profile.time_zone)).astimezone(UTC)
    return BulkEvent(
        details=details, state=EventState.HELD, registrations=tuple(_registrations(random, list(came), begins)),
        uid=f"demonstration-{day.year}-{rank:03d}@secretariat.example",
    )  # fmt: skip


def _registrations(random: Random, guests: Sequence[Guest], begins: datetime) -> Iterator[BulkRegistration]:
    registered = begins - timedelta(days=random.randint(3, 20))
    for guest in guests:
        is_there = random.random() > _EXCUSED
        yield made_from(
            BulkRegistration, guest, state=RegistrationState.PRESENT if is_there else RegistrationState.EXCUSED,
            registered_at=registered, arrived_at=begins if is_there else None,
            paid_on=registered.date() if is_there else None,
        )  # fmt: skip

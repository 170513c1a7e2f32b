"""Define when and where a class takes place in a season, and who takes it."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, time, timedelta

from secretariat.core.date_arithmetic import add_months
from secretariat.core.structs import Struct
from secretariat.features.association.rules import MembershipPeriod

_WEEK = timedelta(weeks=1)


class Slot(Struct, frozen=True, kw_only=True):
    """A weekly lesson. ``weekday`` is 0 for Monday."""

    weekday: int
    starts: time | None = None
    ends: time | None = None
    place: str = ""


def sort_slots(slots: Iterable[Slot]) -> tuple[Slot, ...]:
    """Return lessons in the order of the week."""
    return tuple(sorted(slots, key=lambda slot: (slot.weekday, slot.starts or time.min)))


class Schedule(Struct, frozen=True, kw_only=True):
    """A class's lessons, teacher and number of places in one season. Each is optional."""

    slots: tuple[Slot, ...] = ()
    starts_on: date | None = None
    ends_on: date | None = None
    teacher: str = ""
    capacity: int | None = None


def move_schedule(schedule: Schedule, former: MembershipPeriod, season: MembershipPeriod) -> Schedule:
    """Return the schedule of a former season with each of its dates on the nearest same weekday of another."""
    starts_on = _move_day(schedule.starts_on, former, season) if schedule.starts_on else None
    ends_on = _move_day(schedule.ends_on, former, season) if schedule.ends_on else None
    if starts_on and ends_on and ends_on < starts_on:
        # A class of a few days at the edge of its season, of which only one date was pushed back inside.
        if starts_on - _WEEK < season.starts_on:
            ends_on += _WEEK
        else:
            starts_on -= _WEEK
    return replace(schedule, starts_on=starts_on, ends_on=ends_on)


def _move_day(day: date, former: MembershipPeriod, season: MembershipPeriod) -> date:
    anniversary = add_months(day, 12 * (season.year - former.year))
    moved = day + round((anniversary - day) / _WEEK) * _WEEK
    if moved < season.starts_on and day >= former.starts_on:
        return moved + _WEEK
    if moved > season.ends_on and day <= former.ends_on:
        return moved - _WEEK
    return moved


class Pupils(Struct, frozen=True, kw_only=True):
    """The party ids of a class's pupils, and of its former pupils who have yet to renew and so hold no place."""

    enrolled_ids: frozenset[int] = frozenset()
    to_renew_ids: frozenset[int] = frozenset()


NO_SCHEDULE = Schedule()
NO_PUPILS = Pupils()

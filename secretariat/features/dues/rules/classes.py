"""Define when and where a class takes place in a season, and who takes it."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, time

from secretariat.core.structs import Struct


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


class Pupils(Struct, frozen=True, kw_only=True):
    """The party ids of a class's pupils, and of its former pupils who have yet to renew and so hold no place."""

    enrolled_ids: frozenset[int] = frozenset()
    to_renew_ids: frozenset[int] = frozenset()


NO_SCHEDULE = Schedule()
NO_PUPILS = Pupils()

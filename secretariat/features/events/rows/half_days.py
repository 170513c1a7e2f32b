"""Hold the half-days of an event and their attendance, for screens and documents."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from secretariat.features.events.rows import EventRow, RegistrationRow
from secretariat.features.events.rules.half_days import HalfDayHours


@dataclass(frozen=True, slots=True, kw_only=True)
class HalfDaysDetail:
    """Hold the half-days of an event, in order, and the attendance at each.

    The half-days are only a guess until ``is_recorded``. ``people`` are the registrations that have or had a place;
    ``attended`` maps their ids to the half-days attended, in order.
    """

    event: EventRow
    half_days: tuple[HalfDayHours, ...]
    begun: tuple[HalfDayHours, ...]
    is_recorded: bool
    people: tuple[RegistrationRow, ...]
    attended: Mapping[int, tuple[HalfDayHours, ...]]

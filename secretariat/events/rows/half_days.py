"""What screens and papers receive of the half-days of an event."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from secretariat.events.rows import EventRow, RegistrationRow
from secretariat.events.rules.half_days import Hours


@dataclass(frozen=True, slots=True, kw_only=True)
class HalfDaysSheet:
    """The half-days of an event in order, and who was there for which.

    They are only those that it is likely to have until it ``is_recorded``; ``begun`` are those that have begun.
    ``people`` have or had a place; ``attended`` gives, by the id of each of them, the half-days attended, in order.
    """

    event: EventRow
    half_days: tuple[Hours, ...]
    begun: tuple[Hours, ...]
    is_recorded: bool
    people: tuple[RegistrationRow, ...]
    attended: Mapping[int, tuple[Hours, ...]]

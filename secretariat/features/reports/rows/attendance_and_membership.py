"""Define the event, participation and membership rows shared by reports and member summaries."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldEvent:
    """Hold an event that took place, with its kind's key and the association's name for that kind.

    ``expected`` counts registrations, present or not, except cancelled and wait-listed ones.
    """

    id: int
    title: str
    held_on: date
    kind: str
    kind_name: str
    expected: int


class EventParticipation(NamedTuple):
    """Hold one person's presence at an event; ``member_id`` is None for a guest.

    ``who`` identifies the person: a party id, or the normalised name if there is no record.
    """

    event: HeldEvent
    who: int | str
    person_id: int | None
    name: str
    organisation_id: int | None
    organisation_name: str
    member_id: int | None
    price: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class MembershipSpan:
    """Hold a membership period from ``joined_on`` (unbounded if None) to the day before ``left_on``.

    ``pauses`` are suspensions as (first day, exclusive end). ``first_state_on`` is the date of the first state: the
    date of data entry for a member without a joining date.
    """

    party_id: int
    category_id: int
    joined_on: date | None
    left_on: date | None
    pauses: tuple[tuple[date, date], ...] = ()
    first_state_on: date = date.min

    def covers(self, day: date) -> bool:
        """Return whether the membership had begun and not ended on a date."""
        return (self.joined_on or date.min) <= day < (self.left_on or date.max)

    def is_active_on(self, day: date) -> bool:
        """Return whether the membership covers a date and is not suspended then."""
        return self.covers(day) and not any(first <= day < end for first, end in self.pauses)

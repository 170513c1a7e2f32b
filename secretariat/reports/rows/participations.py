"""What was held, who came, and who was a member: what the report and the page of each member count alike."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldEvent:
    """An event that took place; ``kind`` is its ``kind_key``, ``kind_name`` the association's word for it.

    ``expected`` counts who had a place, came or not: those who cancelled or only waited had none.
    """

    id: int
    title: str
    held_on: date
    kind: str
    kind_name: str
    expected: int


class Participation(NamedTuple):
    """One person at one event. ``member_id`` is the party that was a member that day, nothing for a guest.

    ``who`` tells people apart: the id of a record, or the folded name of somebody who has none.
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
class Stay:
    """A period as a member, from ``joined_on`` (always, where unknown) to the eve of ``left_on``.

    ``pauses`` are its suspensions: a first day, and the day on which it was over. ``first_state_on`` is the
    date of its first state: the day of entry, for a member without a joining date.
    """

    party_id: int
    category_id: int
    joined_on: date | None
    left_on: date | None
    pauses: tuple[tuple[date, date], ...] = ()
    first_state_on: date = date.min

    def covers(self, day: date) -> bool:
        """Whether it had begun and not ended."""
        return (self.joined_on or date.min) <= day < (self.left_on or date.max)

    def counts_on(self, day: date) -> bool:
        """The same, and not suspended."""
        return self.covers(day) and not any(first <= day < over for first, over in self.pauses)

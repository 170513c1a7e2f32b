"""A pile of payments that is typed: what each is expected to be, and what the adding machine says of the whole."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal

from secretariat.dues.rules import ZERO, Charge
from secretariat.dues.rules.instalments import Part, next_term, overdue


class Tally(enum.Enum):
    """How what was typed compares with the total of the adding machine."""

    UNDER_WAY = enum.auto()
    RIGHT_NEXT = enum.auto()  # with the payment that is being typed
    RIGHT = enum.auto()
    TWICE = enum.auto()  # too much by the amount of a line
    SWAPPED = enum.auto()  # two figures that change places always make a multiple of nine
    GAP = enum.auto()


def expected(dues: Sequence[Charge], plans: Mapping[int, Sequence[Part]], on: date) -> dict[int, Decimal]:
    """What a member most likely pays on a day, by due: all that is late or due then, else what falls due next."""
    owed = [(due, plans.get(due.id, ())) for due in dues if due.balance > 0]
    first = min((next_term(parts, due.balance, due.due_on) for due, parts in owed), default=on)
    after = max(first, on) + timedelta(days=1)
    return {due.id: part for due, parts in owed if (part := overdue(parts, due.balance, due.due_on, after))}


def tally(total: Decimal, typed: Sequence[Decimal], typing: Decimal | None = None) -> Tally:
    """Compare the amounts that were ``typed`` with their ``total``; what is missing is a gap once it is less than any
    of them, and nothing is being typed."""
    left = total - sum(typed, ZERO)
    if not left:
        return Tally.RIGHT
    if left == typing:
        return Tally.RIGHT_NEXT
    if left > 0 and (typing is not None or left >= min(typed, default=ZERO)):
        return Tally.UNDER_WAY
    if -left in typed:
        return Tally.TWICE
    return Tally.GAP if left * 100 % 9 else Tally.SWAPPED

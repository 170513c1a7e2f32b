"""What is left of a due, paid in parts on days of their own."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import ROUND_DOWN, Decimal

from secretariat.base.dates import add_months
from secretariat.base.money import Currency
from secretariat.dues.rules import ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class Part:
    """What is to be paid by a day."""

    due_on: date
    amount: Decimal


def monthly(balance: Decimal, count: int, first: date, currency: Currency) -> tuple[Part, ...]:
    """So many equal parts, a month apart; the first one takes what does not divide."""
    each = (balance / count).quantize(Decimal(1).scaleb(-currency.decimals), ROUND_DOWN)
    amounts = (balance - each * (count - 1), *[each] * (count - 1))
    return tuple(Part(due_on=add_months(first, rank), amount=amount) for rank, amount in enumerate(amounts) if amount)


def next_term(parts: Sequence[Part], balance: Decimal, due_on: date) -> date:
    """By when the next payment is expected while so much is left; the day of the due itself without ``parts``."""
    later = sum((part.amount for part in parts), ZERO)
    for part in parts:
        later -= part.amount
        if balance > later:
            return part.due_on
    return parts[-1].due_on if parts else due_on


def overdue(parts: Sequence[Part], balance: Decimal, due_on: date, on: date) -> Decimal:
    """What should have been paid before a day."""
    if next_term(parts, balance, due_on) >= on:
        return ZERO
    return balance - sum((part.amount for part in parts if part.due_on >= on), ZERO)

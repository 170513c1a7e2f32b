"""Compute the instalments, next due date and overdue amount of a due."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import ROUND_DOWN, Decimal

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.money import Currency
from secretariat.features.dues.rules import ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class ScheduledInstalment:
    """Hold an amount to be paid by a date."""

    due_on: date
    amount: Decimal


def build_monthly_instalments(
    balance: Decimal, count: int, first: date, currency: Currency
) -> tuple[ScheduledInstalment, ...]:
    """Split a balance into equal monthly instalments; the first one takes the rounding remainder."""
    share = (balance / count).quantize(Decimal(1).scaleb(-currency.decimals), ROUND_DOWN)
    amounts = (balance - share * (count - 1), *[share] * (count - 1))
    return tuple(
        ScheduledInstalment(due_on=add_months(first, index), amount=amount)
        for index, amount in enumerate(amounts)
        if amount
    )


def find_next_due_date(parts: Sequence[ScheduledInstalment], balance: Decimal, due_on: date) -> date:
    """Return the date of the first unpaid instalment given the balance; ``due_on`` without instalments."""
    later = sum((part.amount for part in parts), ZERO)
    for part in parts:
        later -= part.amount
        if balance > later:
            return part.due_on
    return parts[-1].due_on if parts else due_on


def compute_overdue_amount(parts: Sequence[ScheduledInstalment], balance: Decimal, due_on: date, on: date) -> Decimal:
    """Return the part of the balance that should have been paid before the date ``on``."""
    if find_next_due_date(parts, balance, due_on) >= on:
        return ZERO
    return balance - sum((part.amount for part in parts if part.due_on >= on), ZERO)

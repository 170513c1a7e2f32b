"""Work out the payments to expect: instalments, the day on which they are late, and the likely amount."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import ROUND_DOWN, Decimal

from secretariat.core.date_arithmetic import add_months
from secretariat.core.money import Currency
from secretariat.features.dues.rules.settlement import Charge, DuesOrigin
from secretariat.features.ledger.rules.kinds import ZERO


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
    first_amount = balance - share * (count - 1)
    amounts = [first_amount] + [share] * (count - 1)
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


def compute_expected_amounts(
    dues: Sequence[Charge], plans: Mapping[int, Sequence[ScheduledInstalment]], on: date
) -> dict[int, Decimal]:
    """Return a member's likely payment by due id: all that is payable by the date, else the next due.

    Places and sales are expected only from somebody who owes no dues.
    """
    open_debts = [(due, plans.get(due.id, ())) for due in dues if due.balance > 0]
    open_dues = [(due, parts) for due, parts in open_debts if due.is_due]
    owed = open_dues or open_debts

    first_due_on = min((find_next_due_date(parts, due.balance, due.due_on) for due, parts in owed), default=on)
    # An amount is overdue only from the day after its date.
    cutoff = max(first_due_on, on) + timedelta(days=1)

    expected = {}
    for due, parts in owed:
        if amount := compute_overdue_amount(parts, due.balance, due.due_on, cutoff):
            expected[due.id] = amount
    return expected


def get_last_day_to_pay(due_on: date, origin: DuesOrigin) -> date:
    """Return the last date on which an unpaid due is not late. Automatic dues are late as soon as they are owed."""
    return due_on - timedelta(days=1) if origin is DuesOrigin.AUTOMATIC else due_on

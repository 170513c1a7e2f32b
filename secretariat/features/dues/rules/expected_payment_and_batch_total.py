"""Compute the expected amount of a payment, and check a payment batch against its control total."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from decimal import Decimal

from secretariat.features.dues.rules import ZERO, Charge
from secretariat.features.dues.rules.instalments import ScheduledInstalment, compute_overdue_amount, find_next_due_date


class ControlTotalStatus(enum.Enum):
    """Result of comparing the entered payments with the control total."""

    UNDER_WAY = enum.auto()
    RIGHT_NEXT = enum.auto()  # with the payment that is being typed
    RIGHT = enum.auto()
    TWICE = enum.auto()  # over by exactly the amount of one line
    SWAPPED = enum.auto()  # transposed digits always give a difference that is a multiple of nine
    GAP = enum.auto()


def compute_expected_amounts(
    dues: Sequence[Charge], plans: Mapping[int, Sequence[ScheduledInstalment]], on: date
) -> dict[int, Decimal]:
    """Return a member's likely payment by due id: all that is payable by the date, else the next due."""
    owed = [(due, plans.get(due.id, ())) for due in dues if due.balance > 0]
    first = min((find_next_due_date(parts, due.balance, due.due_on) for due, parts in owed), default=on)
    cutoff = max(first, on) + timedelta(days=1)
    return {
        due.id: part for due, parts in owed if (part := compute_overdue_amount(parts, due.balance, due.due_on, cutoff))
    }


def compare_control_total(
    total: Decimal, entered: Sequence[Decimal], pending: Decimal | None = None
) -> ControlTotalStatus:
    """Compare the entered amounts with the control total of a payment batch.

    ``pending`` is the amount being typed. A shortfall is a discrepancy only if it is smaller than every entered amount
    and nothing is pending.
    """
    remaining = total - sum(entered, ZERO)
    if not remaining:
        return ControlTotalStatus.RIGHT
    if remaining == pending:
        return ControlTotalStatus.RIGHT_NEXT
    if remaining > 0 and (pending is not None or remaining >= min(entered, default=ZERO)):
        return ControlTotalStatus.UNDER_WAY
    if -remaining in entered:
        return ControlTotalStatus.TWICE
    return ControlTotalStatus.GAP if remaining * 100 % 9 else ControlTotalStatus.SWAPPED

"""Compare the payments of a batch with its control total."""

from __future__ import annotations

import enum
from collections.abc import Sequence
from decimal import Decimal

from secretariat.features.ledger.rules.kinds import ZERO


class ControlTotalStatus(enum.Enum):
    """Result of comparing the entered payments with the control total."""

    UNDER_WAY = enum.auto()
    RIGHT_NEXT = enum.auto()  # with the payment that is being typed
    RIGHT = enum.auto()
    TWICE = enum.auto()  # over by exactly the amount of one line
    SWAPPED = enum.auto()  # transposed digits always give a difference that is a multiple of nine
    GAP = enum.auto()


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

    is_multiple_of_nine = remaining * 100 % 9 == 0
    return ControlTotalStatus.SWAPPED if is_multiple_of_nine else ControlTotalStatus.GAP

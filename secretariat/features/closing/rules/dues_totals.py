"""Sum up the dues of a period."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from secretariat.features.closing.rows import (
    DuesBalanceTerm,
    DuesBalanceTotal,
    PeriodDueRow,
    PeriodPaymentRow,
)
from secretariat.features.ledger.rules.kinds import ZERO


def compute_dues_totals(
    dues: Sequence[PeriodDueRow], payments: Sequence[PeriodPaymentRow]
) -> tuple[DuesBalanceTotal, ...]:
    """Compute the five terms of the dues balance; money kept as credit counts as received in advance."""
    # Only a due has a season, and only credit has no reference.
    for_dues = [row for row in payments if row.year or not row.reference]
    received: Decimal = sum((row.amount for row in for_dues), ZERO)
    settled = sum((row.settled for row in dues), ZERO)

    return (
        DuesBalanceTotal(
            term=DuesBalanceTerm.OWED_BEFORE,
            amount=sum((row.owed_before for row in dues), ZERO),
            count=len({row.party_id for row in dues if row.owed_before}),
        ),
        DuesBalanceTotal(
            term=DuesBalanceTerm.CALLED,
            amount=sum((row.called for row in dues), ZERO),
            count=len([row for row in dues if row.called > 0]),
        ),
        DuesBalanceTotal(
            term=DuesBalanceTerm.RECEIVED,
            amount=received,
            count=len({row.payment for row in for_dues if row.amount > 0}),
        ),
        DuesBalanceTotal(term=DuesBalanceTerm.ADVANCES, amount=received - settled, count=0),
        DuesBalanceTotal(
            term=DuesBalanceTerm.OWED_AFTER,
            amount=sum((row.owed for row in dues), ZERO),
            count=len({row.party_id for row in dues if row.owed}),
        ),
    )

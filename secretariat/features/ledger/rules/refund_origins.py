"""Tell what a refund gives back.

The book refunds a debt in two steps: a reallocation turns what was paid on it into credit, and the refund pays that
credit out. Lists and papers show the two as one line, under the debt.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from secretariat.core.structs import Struct
from secretariat.features.ledger.rules.kinds import ZERO, ReceivableKind, TransactionKind

_REFUNDED_KINDS = (ReceivableKind.DUE, ReceivableKind.TICKET)


class PaymentSplitFact(NamedTuple):
    """Hold a split of a payment, or of a reallocation or a refund that follows it."""

    payment_id: int
    transaction_id: int
    kind: TransactionKind
    on: date
    id: int
    receivable_id: int | None
    receivable_kind: ReceivableKind | None
    amount: Decimal


class RefundOrigin(NamedTuple):
    """Hold a positive part of a refund, with the reallocation's split that took this money off a due or a place."""

    refund_id: int
    refunded_on: date
    amount: Decimal
    freed_by: PaymentSplitFact


class _CreditPart(Struct):
    """Hold what is left of a part of a credit; ``freed_by`` is None for money that never paid a due or a place."""

    amount: Decimal
    freed_by: PaymentSplitFact | None


def trace_refunds(splits: Iterable[PaymentSplitFact]) -> list[RefundOrigin]:
    """List the origins of the refunds among all the splits of some payments. A refund of a plain excess has none."""
    origins = []
    for _payment_id, of_payment in groupby(sorted(splits, key=_get_sort_key), key=attrgetter("payment_id")):
        credit: list[_CreditPart] = []
        for _id, group in groupby(of_payment, key=attrgetter("transaction_id")):
            origins += _apply_transaction(credit, list(group))
    return origins


def _get_sort_key(split: PaymentSplitFact) -> tuple[int, date, bool, int, int]:
    # An automatic reallocation may be written again, and so have a later id than the refund of its day.
    return split.payment_id, split.on, split.kind is TransactionKind.REFUND, split.transaction_id, split.id


def _apply_transaction(credit: list[_CreditPart], splits: Sequence[PaymentSplitFact]) -> list[RefundOrigin]:
    """Update the parts of a payment's credit, oldest first, and return the origins if the transaction is a refund."""
    first = splits[0]
    change = sum((split.amount for split in splits if split.receivable_kind is ReceivableKind.CREDIT), ZERO)
    if change > 0:
        for split in splits:
            if split.amount < 0 and split.receivable_kind in _REFUNDED_KINDS:
                credit.append(_CreditPart(min(change, -split.amount), split))
                change -= credit[-1].amount
        credit.append(_CreditPart(change, None))
        return []

    # A refund follows the decrease that calls for it, whereas other debts use up the oldest credit.
    is_refund = first.kind is TransactionKind.REFUND
    origins = []
    for part in reversed(credit) if is_refund else credit:
        taken = min(part.amount, -change)
        part.amount -= taken
        change += taken
        if taken and is_refund and part.freed_by is not None:
            origins.append(RefundOrigin(first.transaction_id, first.on, taken, part.freed_by))
    return origins

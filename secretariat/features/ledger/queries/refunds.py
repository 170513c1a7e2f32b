"""Load the links between refunds and what they give back, which the book does not store."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import Select, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.ledger.models import Payment, Receivable, Refund, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_booked, is_of_payments, original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod, ReceivableKind, TransactionKind
from secretariat.features.ledger.rules.refund_origins import PaymentSplitFact, RefundOrigin, trace_refunds


class DirectRefund(NamedTuple):
    """Hold a positive sum that a payment put on a debt, and that a transaction of its own took off and paid back."""

    id: int
    payment_id: int
    receivable_id: int
    refunded_on: date
    amount: Decimal
    method: PaymentMethod


def load_refund_origins(session: Session, payment_ids: Collection[int] | None = None) -> list[RefundOrigin]:
    """Load the dues and places that the refunds of some payments, or of all, give back."""
    # SQLite answers a range from the index, and would otherwise read every transaction.
    refunded = select(Refund.payment_id).where(Refund.payment_id > 0).correlate(None)
    if payment_ids is not None:
        refunded = refunded.where(Refund.payment_id.in_(payment_ids))

    query = (
        select_splits(original_payment_id(), Transaction.id, Transaction.kind, Transaction.booked_on)
        .add_columns(Split.id, Split.receivable_id, Receivable.kind, Split.amount)
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .where(is_of_payments(refunded), is_booked())
    )
    return trace_refunds(map(PaymentSplitFact._make, session.execute(query)))


def load_direct_refunds(session: Session, payment_ids: Collection[int] | None = None) -> list[DirectRefund]:
    """Load, oldest first, the refunds that name a debt and no payment, as those of places do.

    Each goes to the latest payments of its debt. What a numbered payment did not bring in is left out.
    """
    refund_ids = select(Transaction.id).where(Transaction.amount < 0, Transaction.kind == TransactionKind.OTHER)
    refunded = (
        select(Split.receivable_id)
        .join(Receivable, Receivable.id == Split.receivable_id)
        .where(Split.transaction_id.in_(refund_ids.correlate(None)), Receivable.amount >= 0)
        .where(Receivable.kind.in_((ReceivableKind.DUE, ReceivableKind.TICKET, ReceivableKind.OTHER)))
    )
    if payment_ids is not None:
        paid_ids = select_splits(Split.receivable_id).where(is_of_payments(payment_ids))
        refunded = refunded.where(Split.receivable_id.in_(paid_ids.correlate(None)))

    refunds = []
    paid: defaultdict[int, dict[int, Decimal]] = defaultdict(dict)  # by receivable id, then by payment id
    for row in session.execute(_select_debt_splits(refunded.correlate(None))):
        payments = paid[row.receivable_id]
        if row.payment_id is not None:
            payments[row.payment_id] = payments.get(row.payment_id, ZERO) + row.amount
            continue

        rest = -row.amount
        for payment_id in reversed(payments):
            if (part := min(rest, payments[payment_id])) > 0:
                payments[payment_id] -= part
                rest -= part
                refunds.append(DirectRefund(row.id, payment_id, row.receivable_id, row.booked_on, part, row.method))
    return [refund for refund in refunds if payment_ids is None or refund.payment_id in payment_ids]


def _select_debt_splits(receivable_ids: Select[Any]) -> Select[Any]:
    """Select the splits of some debts by date, money received first, each with its numbered payment if it has one."""
    payment = alias(Payment, "original")
    return (
        select_splits(Transaction.id, Transaction.booked_on, Transaction.method, Split.receivable_id, Split.amount)
        .add_columns(payment.id.label("payment_id"))
        .outerjoin(payment, payment.id == original_payment_id())
        .where(Split.receivable_id.in_(receivable_ids), is_booked())
        .order_by(Transaction.booked_on, Split.amount < 0, Transaction.id)
    )

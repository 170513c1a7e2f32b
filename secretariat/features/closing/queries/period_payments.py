"""List a period's payments for the accountant."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.features.closing.queries.booked_parties import BookedParties, build_booked_party_column
from secretariat.features.closing.rows import (
    PeriodPaymentRow,
)
from secretariat.features.dues.models import Campaign
from secretariat.features.ledger.models import (
    FinanceCategory,
    Payment,
    Receivable,
    Split,
    Transaction,
)
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.queries.booked_party import get_booked_party_id
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.queries.refunds import load_direct_refunds
from secretariat.features.ledger.rules.kinds import ZERO, ReceivableKind
from secretariat.features.ledger.rules.periods import AccountingPeriod


def list_period_payments(
    session: Session, parties: BookedParties, span: AccountingPeriod
) -> tuple[PeriodPaymentRow, ...]:
    """List the net amounts of a period's numbered payments, one row per destination, then the cancelled ones.

    The refund of a place has a negative row under the number of the payment that it gives back.
    """
    rows = _list_net_payments(session, parties, span)
    listed_numbers = {row.payment for row in rows}
    rows += _list_direct_refunds(session, parties, span)
    rows.sort(key=lambda row: row.on)
    return (*rows, *_list_cancelled_payments(session, parties, span, listed_numbers))


def _list_direct_refunds(session: Session, parties: BookedParties, span: AccountingPeriod) -> list[PeriodPaymentRow]:
    rows = []
    for refund in load_direct_refunds(session):
        if not span.contains(refund.refunded_on):
            continue
        payment = session.get_one(Payment, refund.payment_id)
        party_id = get_booked_party_id(payment)
        name = parties[party_id].name if party_id else payment.payer
        rows.append(
            PeriodPaymentRow(
                on=refund.refunded_on,
                payment=payment.number,
                party_id=party_id,
                name=name,
                payer=payment.payer_name or name,
                method=refund.method,
                payment_reference="",
                reference=session.get_one(Receivable, refund.receivable_id).reference,
                year="",
                amount=-refund.amount,
            )
        )
    return rows


def _select_net_payments(span: AccountingPeriod) -> Select[Any]:
    """Select what each numbered payment gave to each receivable or category in a period."""
    payment = alias(Payment, "numbered")
    targets = (Split.receivable_id, Split.category_id)
    net = (
        select_splits(original_payment_id().label("payment_id"), *targets)
        .add_columns(func.min(Transaction.booked_on).label("on"), func.sum(Split.amount, type_=Cents).label("amount"))
        .where(Transaction.booked_on.between(*span))
        .group_by(original_payment_id(), *targets)
        .subquery()
    )

    receivable = Receivable.__table__.c
    query: Select[Any] = (
        select(payment.number, payment.method, payment.payer, payment.cheque_number, payment.reference)
        .add_columns(build_booked_party_column(payment).label("payer_id"), net.c.on, net.c.amount, net.c.category_id)
        .add_columns(build_booked_party_column(receivable).label("debtor_id"), receivable.reference.label("paid"))
        .add_columns(receivable.kind, Campaign.label, Campaign.year, build_means_name(payment).label("means_name"))
        .add_columns(payment.payer_name)
        .join_from(net, payment, payment.id == net.c.payment_id)
        .outerjoin(Receivable.__table__, receivable.id == net.c.receivable_id)
        .outerjoin(Campaign, Campaign.id == receivable.campaign_id)
        .where(net.c.amount != 0)
        .order_by(net.c.on, payment.id, receivable.id, net.c.category_id)
    )
    return query


def _list_net_payments(session: Session, parties: BookedParties, span: AccountingPeriod) -> list[PeriodPaymentRow]:
    categories = {category.id: category.display_name for category in session.scalars(select(FinanceCategory))}

    rows = []
    for row in session.execute(_select_net_payments(span)):
        name = parties[row.payer_id].name if row.payer_id else row.payer
        reference = row.paid or categories.get(row.category_id, "")
        rows.append(
            PeriodPaymentRow(
                on=row.on,
                payment=row.number,
                party_id=row.debtor_id or row.payer_id,
                name=parties[row.debtor_id].name if row.debtor_id else name,
                payer=row.payer_name or name,
                method=row.method,
                means_name=row.means_name,
                payment_reference=row.cheque_number or row.reference,
                reference="" if row.kind is ReceivableKind.CREDIT else reference,
                year=row.label or str(row.year or ""),
                amount=row.amount,
            )
        )
    return rows


def _list_cancelled_payments(
    session: Session, parties: BookedParties, span: AccountingPeriod, listed_numbers: Collection[str]
) -> list[PeriodPaymentRow]:
    """List a period's cancelled payments, apart from those whose numbers are listed already."""
    cancelled = select(Payment).where(Payment.paid_on.between(*span), Payment.cancelled_on.is_not(None))
    counted_or_early = Payment.booked_on.between(*span) | (Payment.cancelled_on <= span.last_on)

    rows = []
    for payment in session.scalars(cancelled.where(counted_or_early).order_by(Payment.paid_on, Payment.id)):
        if payment.number in listed_numbers:
            continue
        party_id = get_booked_party_id(payment)
        name = parties[party_id].name if party_id else payment.payer
        rows.append(
            PeriodPaymentRow(
                on=payment.paid_on,
                payment=payment.number,
                party_id=party_id,
                name=name,
                payer=payment.payer_name or name,
                method=payment.method,
                payment_reference=payment.cheque_number or payment.reference,
                reference="",
                year="",
                amount=ZERO,
                cancelled=payment.amount,
            )
        )
    return rows

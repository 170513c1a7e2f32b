"""Load a batch of payments with what each one pays, for the entry screen and for deposit slips."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency
from secretariat.features.dues.queries.deposits import (
    format_deposit_slip_number,
    format_deposit_slip_prefix,
    is_undeposited,
    load_deposit_slip_rows,
    load_open_balances,
    load_undeposited_cheques,
)
from secretariat.features.dues.queries.payments import build_payment_part, join_part_names
from secretariat.features.dues.rows.deposits import (
    PaymentBatchDetail,
    PaymentBatchLine,
    PaymentShare,
)
from secretariat.features.ledger.models import (
    DepositSlip,
    Payment,
    Receivable,
    Split,
)
from secretariat.features.ledger.queries.allocations import load_allocations, load_held_amounts
from secretariat.features.ledger.queries.conditions import is_of_payments, select_splits
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod
from secretariat.features.members.models import Party

_LATEST_DEPOSIT_SLIPS = 3


def _load_payment_shares(session: Session, *conditions: ColumnElement[bool]) -> dict[int, list[PaymentShare]]:
    """Load by payment id what the payments matching SQL conditions pay, without their credit."""
    of_payments = is_of_payments(select(Payment.id).where(*conditions).correlate(None))
    debtor = func.coalesce(Party.name, Receivable.counterparty, "")
    splits = select_splits(Split.receivable_id, Split.category_id, Receivable.party_id, debtor).where(of_payments)
    splits = join_part_names(splits)
    targets = {
        (receivable_id, category_id): details for receivable_id, category_id, *details in session.execute(splits)
    }
    debt_ids = {receivable_id for receivable_id, _category_id in targets if receivable_id}
    held = load_held_amounts(session, Split.receivable_id.in_(debt_ids))
    uncovered: dict[int | None, Decimal] = {
        id_: max(balance - held.get(id_, ZERO), ZERO) for id_, balance in load_open_balances(session, debt_ids).items()
    }

    shares: dict[int, list[PaymentShare]] = {}
    for allocation in load_allocations(session, of_payments):
        if allocation.is_credit:
            continue
        party_id, name, *names = targets[allocation.receivable_id, allocation.category_id]
        share = PaymentShare(
            part=build_payment_part(allocation.amount, names),
            party_id=party_id,
            name=name,
            left=uncovered.get(allocation.receivable_id, ZERO),
            receivable_id=allocation.receivable_id,
            category_id=allocation.category_id,
            event_id=allocation.event_id,
            activity_id=allocation.activity_id,
        )
        shares.setdefault(allocation.payment_id, []).append(share)
    return shares


def load_batch_lines(session: Session, on: date, *conditions: ColumnElement[bool]) -> tuple[PaymentBatchLine, ...]:
    """Load the payments matching SQL conditions with their allocations, in order of entry."""
    shares = _load_payment_shares(session, *conditions)

    query = select(Payment, Party.name).outerjoin(Party, Party.id == Payment.party_id).where(*conditions)
    return tuple(
        PaymentBatchLine(
            id=payment.id,
            version=payment.version,
            party_id=payment.party_id,
            name=name or payment.payer,
            paid_on=payment.paid_on,
            amount=payment.amount,
            method=payment.method,
            cheque_number=payment.cheque_number,
            bank=payment.bank,
            reference=payment.reference,
            shares=tuple(shares.get(payment.id, ())),
            account_id=payment.account_id,
            deposit_from=payment.deposit_from,
            description=payment.description,
            payer_name=payment.payer_name,
            guardian_id=payment.guardian_id,
            kept_until=payment.deposit_from if payment.deposit_from and payment.deposit_from > on else None,
        )
        for payment, name in session.execute(query.order_by(Payment.id))
    )


def load_slip_lines(session: Session, on: date, slip_id: int) -> tuple[PaymentBatchLine, ...]:
    """Load the cheques of a deposit slip under the names that they bear."""
    lines = load_batch_lines(session, on, Payment.slip_id == slip_id)
    return tuple(replace(line, name=line.payer_name or line.name) for line in lines)


def load_payment_batch_detail(session: Session, on: date, ids: Collection[int]) -> PaymentBatchDetail:
    """Load the batch entry screen: the given payments not yet deposited, other cheques, recent slips."""
    is_of_this_year = DepositSlip.number.startswith(f"{format_deposit_slip_prefix(on)}-")
    year_count = session.scalar(select(func.count(DepositSlip.id)).where(is_of_this_year)) or 0
    next_rank = year_count + 1

    # A cheque without ``deposit_from`` was deposited without a slip.
    is_in_batch = Payment.deposit_from.is_not(None) | (Payment.method != PaymentMethod.CHEQUE)
    return PaymentBatchDetail(
        lines=load_batch_lines(session, on, Payment.id.in_(ids), is_undeposited(), is_in_batch),
        waiting=load_undeposited_cheques(session, on, ids),
        deposit_slips=load_deposit_slip_rows(session, DepositSlip.cancelled_on.is_(None), limit=_LATEST_DEPOSIT_SLIPS),
        number=format_deposit_slip_number(on, next_rank),
        currency=load_currency(session).code,
        on=on,
    )

"""Load deposit slips, payment batches and undeposited cheques."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, Subquery, exists, func, select, union_all
from sqlalchemy.orm import Session

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.features.dues.hookspecs import BANK_MATCHES
from secretariat.features.dues.models import Allocation, Campaign, DepositSlip, Due, Payment
from secretariat.features.dues.queries.balance_sql import LATEST, DuesBalanceSql, is_allocation_held
from secretariat.features.dues.queries.payments_and_credits import load_bank_names, load_open_charges
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.dues.rows.deposit_slips_and_batches import (
    DepositSlipRow,
    HeldCheque,
    PaymentBatchDetail,
    PaymentBatchLine,
    PaymentShare,
    UndepositedCheques,
)
from secretariat.features.dues.rules import ZERO, PaymentMethod
from secretariat.features.members.models import Party

_LATEST_DEPOSIT_SLIPS = 3


def format_deposit_slip_prefix(on: date) -> str:
    """Return the yearly prefix of deposit slip numbers, such as « REM-2027 »."""
    return f"REM-{on.year}"


def format_deposit_slip_number(on: date, rank: int) -> str:
    """Format the number of a deposit slip, such as « REM-2027-012 »."""
    return f"{format_deposit_slip_prefix(on)}-{rank:03d}"


def select_bank_matches() -> Subquery:
    """Select the ``slip_id``, ``payment_id`` and ``refund_id`` of what the bank has confirmed."""
    return union_all(*(select_ids() for select_ids in BANK_MATCHES.all())).subquery()


def is_undeposited() -> ColumnElement[bool]:
    """Build the SQL condition that a payment is not cancelled, on a deposit slip or bank-matched."""
    is_matched = exists().where(select_bank_matches().c.payment_id == Payment.id)
    return Payment.cancelled_on.is_(None) & Payment.slip_id.is_(None) & ~is_matched


def is_awaiting_deposit(on: date) -> ColumnElement[bool]:
    """Build the SQL condition that a payment is a cheque that can be deposited on a date."""
    return (Payment.deposit_from <= on) & is_undeposited()


def load_deposit_slip_rows(
    session: Session, *conditions: ColumnElement[bool], limit: int | None = None
) -> tuple[DepositSlipRow, ...]:
    """Load the deposit slips matching SQL conditions, latest first."""
    query = (
        select(DepositSlip, exists().where(select_bank_matches().c.slip_id == DepositSlip.id))
        .where(*conditions)
        .order_by(DepositSlip.id.desc())
    )
    return tuple(
        copy_fields(DepositSlipRow, deposit_slip, is_matched=bool(is_matched))
        for deposit_slip, is_matched in session.execute(query.limit(limit))
    )


def load_undeposited_cheques(session: Session, on: date, excluded_ids: Collection[int] = ()) -> UndepositedCheques:
    """Load the cheques that can be deposited on a date, and the held cheques."""
    query = select(Payment.id, Payment.amount, Payment.deposit_from).order_by(Payment.id)
    cheques = session.execute(query.where(is_awaiting_deposit(on), Payment.id.not_in(excluded_ids))).all()
    return UndepositedCheques(
        ids=tuple(cheque.id for cheque in cheques),
        total=sum((cheque.amount for cheque in cheques), ZERO),
        since=min((cheque.deposit_from for cheque in cheques), default=None),
        currency=load_currency(session).code,
        kept=tuple(cheque for cheque in load_held_cheques(session) if cheque.id not in excluded_ids),
    )


def load_held_cheques(session: Session) -> tuple[HeldCheque, ...]:
    """Load the cheques held for a later deposit, earliest deposit date first.

    Runs two SQL statements, or one if there is no such cheque.
    """
    query = (
        select(Payment, func.coalesce(Party.name, Payment.payer), Allocation.due_id, Allocation.amount, Due.party_id)
        .join(Allocation, Allocation.payment_id == Payment.id)
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(Due, Due.id == Allocation.due_id)
        .where(is_allocation_held())
        .order_by(Payment.deposit_from, Payment.id)
    )
    if not (parts := session.execute(query).all()):
        return ()
    charges = load_open_charges(session, (), {part.due_id for part in parts if part.due_id})
    balances: dict[int | None, Decimal] = {
        charge.id: charge.balance for party_charges in charges.values() for charge in party_charges
    }
    cheques: dict[int, HeldCheque] = {}
    for payment, name, due_id, amount, party_id in parts:
        previous, balance = cheques.get(payment.id), balances.get(due_id, ZERO)
        balances[due_id] = max(balance - amount, ZERO)
        cheques[payment.id] = copy_fields(
            HeldCheque,
            payment,
            name=name,
            until=payment.deposit_from,
            party_ids=frozenset(filter(None, (payment.party_id, party_id, *(previous.party_ids if previous else ())))),
            spare=(previous.spare if previous else ZERO) + (max(amount - balance, ZERO) if due_id else ZERO),
        )
    return tuple(cheques.values())


def load_batch_lines(session: Session, on: date, *conditions: ColumnElement[bool]) -> tuple[PaymentBatchLine, ...]:
    """Load the payments matching SQL conditions with their allocations, in order of entry."""
    allocation_filter = (Allocation.payment_id.in_(select(Payment.id).where(*conditions)), Allocation.ends_on.is_(None))
    ledger = DuesBalanceSql(LATEST, Due.id.in_(select(Allocation.due_id).where(*allocation_filter).correlate(None)))
    parts = (
        ledger.select_dues(
            Allocation.payment_id,
            Due.party_id,
            Party.name,
            Campaign.label,
            Campaign.year,
            Due.reference,
            Allocation.amount,
            ledger.amount.label("called"),
            ledger.paid.label("paid"),
            Allocation.begins_on,
        )
        .join(Allocation, Allocation.due_id == Due.id)
        .join(Party, Party.id == Due.party_id)
        .where(*allocation_filter)
        .order_by(Allocation.id)
    )
    shares: dict[int, list[PaymentShare]] = {}
    for payment_id, party_id, name, label, year, reference, amount, called, paid, since in session.execute(parts):
        shares.setdefault(payment_id, []).append(
            PaymentShare(
                party_id=party_id,
                name=name,
                label=label or str(year),
                reference=reference,
                amount=amount,
                left=called - paid if since else max(called - paid - amount, ZERO),
            )  # for a held cheque, the balance after its deposit
        )
    query = select(Payment, Party.name).outerjoin(Party, Party.id == Payment.party_id).where(*conditions)
    return tuple(
        copy_fields(
            PaymentBatchLine,
            payment,
            name=name or payment.payer,
            shares=tuple(shares.get(payment.id, ())),
            kept_until=payment.deposit_from if (payment.deposit_from or on) > on else None,
        )
        for payment, name in session.execute(query.order_by(Payment.id))
    )


def load_payment_batch_detail(session: Session, on: date, ids: Collection[int]) -> PaymentBatchDetail:
    """Load the batch entry screen: the given payments not yet deposited, other cheques, recent slips."""
    # A cheque without ``deposit_from`` was deposited without a slip.
    is_in_batch = Payment.deposit_from.is_not(None) | (Payment.method != PaymentMethod.CHEQUE)
    year_count = (
        session.scalar(
            select(func.count(DepositSlip.id)).where(
                DepositSlip.number.startswith(f"{format_deposit_slip_prefix(on)}-")
            )
        )
        or 0
    )
    return PaymentBatchDetail(
        lines=load_batch_lines(session, on, Payment.id.in_(ids), is_undeposited(), is_in_batch),
        waiting=load_undeposited_cheques(session, on, ids),
        deposit_slips=load_deposit_slip_rows(session, DepositSlip.cancelled_on.is_(None), limit=_LATEST_DEPOSIT_SLIPS),
        number=format_deposit_slip_number(on, year_count + 1),
        banks=load_bank_names(session),
        currency=load_currency(session).code,
        on=on,
    )

"""Load deposit slips, and the cheques that are still to be deposited or are held."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency, load_enabled_features
from secretariat.features.dues.hookspecs import UNMATCHED_DEPOSITS
from secretariat.features.dues.queries.other_debts import is_other_debt
from secretariat.features.dues.rows.deposits import (
    DepositSlipRow,
    HeldCheque,
    UndepositedCheques,
)
from secretariat.features.ledger.models import (
    DepositSlip,
    Payment,
    Receivable,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, PaymentMethod, ReceivableKind, TransactionKind
from secretariat.features.members.models import Party


def format_deposit_slip_prefix(on: date) -> str:
    """Return the yearly prefix of deposit slip numbers, such as « REM-2027 »."""
    return f"REM-{on.year}"


def format_deposit_slip_number(on: date, rank: int) -> str:
    """Format the number of a deposit slip, such as « REM-2027-012 »."""
    return f"{format_deposit_slip_prefix(on)}-{rank:03d}"


def is_undeposited() -> ColumnElement[bool]:
    """Build the SQL condition that a payment is not cancelled, on a deposit slip or seen on a statement."""
    return Payment.cancelled_on.is_(None) & Payment.slip_id.is_(None) & ~Payment.is_cleared


def is_awaiting_deposit(on: date) -> ColumnElement[bool]:
    """Build the SQL condition that a payment is a cheque that can be deposited on a date."""
    return (Payment.deposit_from <= on) & is_undeposited()


def has_cheques_since(session: Session, day: date) -> bool:
    """Return whether a cheque was received on a day or later."""
    query = select(Payment.id).where(Payment.method == PaymentMethod.CHEQUE, Payment.paid_on >= day)
    return session.scalar(query.limit(1)) is not None


def load_deposit_slip_rows(
    session: Session, *conditions: ColumnElement[bool], limit: int | None = None
) -> tuple[DepositSlipRow, ...]:
    """Load the deposit slips matching SQL conditions, latest first."""
    query = select(DepositSlip).where(*conditions).order_by(DepositSlip.id.desc())
    return tuple(
        DepositSlipRow(
            id=slip.id,
            number=slip.number,
            deposited_on=slip.paid_on,
            account=slip.reference,
            cheque_count=slip.cheque_count,
            total=slip.amount,
            cancelled_on=slip.cancelled_on,
            is_matched=slip.is_cleared,
        )
        for slip in session.scalars(query.limit(limit))
    )


def load_slip_corrections(session: Session, slip: DepositSlip) -> list[Transaction]:
    """Load the transfers that correct a slip whose total could no longer change."""
    query = select(Transaction).filter_by(kind=TransactionKind.OTHER, reference=slip.number)
    transfer_ids = select(Split.transaction_id).where(Split.account_id.is_not(None))
    return list(session.scalars(query.where(Transaction.id.in_(transfer_ids))))


def find_unmatched_deposit_date(session: Session, since: date | None) -> date | None:
    """Return the date of the first unmatched bank deposit that may hold cheques which have waited since a date."""
    if since is None:
        return None
    sources = UNMATCHED_DEPOSITS.enabled(load_enabled_features(session))
    return min((day for load_dates in sources for day in load_dates(session, since)), default=None)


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


def is_collected() -> ColumnElement[bool]:
    """Build the SQL condition that a receivable is a due, a place or a sale."""
    return (Receivable.kind == ReceivableKind.DUE) | is_other_debt()


def load_open_balances(session: Session, receivable_ids: Collection[int]) -> dict[int, Decimal]:
    """Load by id what is left to pay on the given receivables; zero for one that is cancelled."""
    ledger = BalanceSql(Receivable, LATEST, Receivable.id.in_(receivable_ids))
    return {id_: max(balance, ZERO) for id_, balance in session.execute(ledger.select(Receivable.id, ledger.balance))}


def load_held_cheques(session: Session) -> tuple[HeldCheque, ...]:
    """Load the cheques held for a later deposit, earliest deposit date first.

    Runs two SQL statements, or one if there is no such cheque.
    """
    query = (
        select(Payment, func.coalesce(Party.name, Payment.payer), Receivable.id, Split.amount, Receivable.party_id)
        .join(Split, Split.transaction_id == Payment.id)
        .outerjoin(Party, Party.id == Payment.party_id)
        .outerjoin(Receivable, (Receivable.id == Split.receivable_id) & is_collected())
        .where(Payment.booked_on.is_(None), Payment.cancelled_on.is_(None))
        .order_by(Payment.deposit_from, Payment.id)
    )
    parts = session.execute(query).all()
    if not parts:
        return ()
    balances = load_open_balances(session, {due_id for _payment, _name, due_id, _amount, _debtor_id in parts if due_id})

    cheques: dict[int, HeldCheque] = {}
    for payment, name, due_id, amount, debtor_id in parts:
        # Earlier cheques use up the balance first. What a cheque pays beyond it is spare.
        balance = balances.get(due_id, ZERO)
        balances[due_id] = max(balance - amount, ZERO)
        spare = max(amount - balance, ZERO) if due_id else ZERO

        party_ids = frozenset(filter(None, (payment.party_id, debtor_id)))
        if earlier_parts := cheques.get(payment.id):
            party_ids |= earlier_parts.party_ids
            spare += earlier_parts.spare

        cheques[payment.id] = HeldCheque(
            id=payment.id,
            number=payment.number,
            name=name,
            amount=payment.amount,
            paid_on=payment.paid_on,
            until=payment.deposit_from or payment.paid_on,
            party_ids=party_ids,
            spare=spare,
        )
    return tuple(cheques.values())

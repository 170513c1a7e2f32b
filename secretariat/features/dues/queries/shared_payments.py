"""Load the debts among which a payment is shared, and the advances that wait beside them."""

from collections.abc import Collection
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import build_charge, load_other_debts
from secretariat.features.dues.rows.payment_shares import StrandedAdvance
from secretariat.features.dues.rules.payment_shares import fill_debts
from secretariat.features.dues.rules.settlement import Charge, apply_allocations
from secretariat.features.ledger.models import Credit, Payment, Receivable, Split, Transaction
from secretariat.features.ledger.queries.allocations import load_allocations, load_held_amounts
from secretariat.features.ledger.queries.conditions import is_booked, is_held, is_of_payments, select_splits
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, PaymentSharing, ReceivableKind, TransactionKind
from secretariat.features.members.models import Party


def load_named_debt_ids(session: Session, payment: Transaction) -> list[int]:
    """Load in order the debts that a payment paid on its day, with those of the cheques handed in with it."""
    is_joint = Transaction.id == payment.id
    if payment.party_id is not None:
        is_same_day = (Transaction.party_id == payment.party_id) & (Transaction.paid_on == payment.paid_on)
        is_joint |= is_same_day & Transaction.sharing.is_not_distinct_from(payment.sharing)

    query = select_splits(Split.receivable_id).join(Receivable, Receivable.id == Split.receivable_id)
    query = query.where(is_joint, is_booked() | is_held(), Split.amount > 0, Receivable.kind != ReceivableKind.CREDIT)
    return list(dict.fromkeys(session.scalars(query.order_by(Transaction.id, Split.id))))


def load_shares_entered_first(session: Session, payment: Transaction, due_ids: Collection[int]) -> dict[int, Decimal]:
    """Load by due id what its holder paid after a payment's day, but before that payment was recorded."""
    query = select_splits(Split.receivable_id, func.sum(Split.amount)).where(
        Split.receivable_id.in_(due_ids),
        Transaction.kind == TransactionKind.PAYMENT,
        Transaction.party_id == select(Receivable.party_id).filter_by(id=Split.receivable_id).scalar_subquery(),
        Transaction.id < payment.id,
        Transaction.paid_on > payment.paid_on,
        Transaction.cancelled_on.is_(None),
    )
    return dict(session.execute(query.group_by(Split.receivable_id)).all())


def has_shared_payment(session: Session, due_ids: Collection[int], since: date) -> bool:
    """Return whether the program has shared a payment, made on a day or later, between one of some dues and others."""
    query = select_splits(Split.id).where(Transaction.sharing == PaymentSharing.PROPOSED, Transaction.paid_on >= since)
    conditions = iter_id_filters(Split.receivable_id, due_ids)
    return any(session.scalar(query.where(condition).limit(1)) for condition in conditions)


def load_unpaid_debts(session: Session, debt_ids: Collection[int]) -> list[Charge]:
    """Load in the same order those of some debts that have a balance left, once held cheques count as paid."""
    dues = [due for charges in load_open_charges(session, (), debt_ids).values() for due in charges]
    dues = list(apply_allocations(dues, load_held_amounts(session, Split.receivable_id.in_(debt_ids))))
    others = [build_charge(debt) for debt in load_other_debts(session, LATEST, Receivable.id.in_(debt_ids))]

    by_id = {debt.id: debt for debt in (*dues, *others) if debt.balance > debt.held}
    return [by_id[debt_id] for debt_id in dict.fromkeys(debt_ids) if debt_id in by_id]


def load_debts_to_complete(session: Session, payment: Transaction) -> list[Charge]:
    """Load the unpaid debts that take first the money which a lowered due gives back to a payment."""
    if payment.sharing is PaymentSharing.TYPED or payment.reserved_on is not None:
        return []

    # Nobody named the places and sales of a payment that finds its debts by itself.
    debts = load_unpaid_debts(session, load_named_debt_ids(session, payment))
    return [debt for debt in debts if debt.is_due or not payment.is_split_automatic]


def load_stranded_advances(session: Session, *conditions: ColumnElement[bool]) -> list[StrandedAdvance]:
    """Load the payments that have an advance although they left part of a relative's due unpaid.

    Nobody knows whether the user chose this: they were imported, or recorded before version 2.1.
    """
    due = alias(Due, "paid_due")
    for_others = select(Split.id).join(due, due.id == Split.receivable_id)
    for_others = for_others.where(Split.transaction_id == Payment.id, due.party_id != Payment.party_id)
    query = select(Payment).where(
        Payment.id.in_(select(Credit.payment_id).where(Credit.payment_id > 0)),
        Payment.sharing.is_(None),
        Payment.reserved_on.is_(None),
        Payment.cancelled_on.is_(None),
        Payment.booked_on.is_not(None),
        for_others.exists(),
        *conditions,
    )
    payments = session.scalars(query.order_by(Payment.paid_on, Payment.id)).all()
    if not payments:
        return []

    paid_ids = select(Split.receivable_id).where(Split.transaction_id.in_([payment.id for payment in payments]))
    unpaid_ids = {debt.id for debt in load_unpaid_debts(session, set(filter(None, session.scalars(paid_ids))))}
    paying_ids = set(session.scalars(select(Split.transaction_id).where(Split.receivable_id.in_(unpaid_ids))))
    advances = (_load_stranded_advance(session, payment) for payment in payments if payment.id in paying_ids)
    return [advance for advance in advances if advance.parts]


def _load_stranded_advance(session: Session, payment: Payment) -> StrandedAdvance:
    own_ids = set(session.scalars(select(Due.id).where(is_due_of([payment.party_id]))))
    named_ids = load_named_debt_ids(session, payment)
    dues = [debt for debt in load_unpaid_debts(session, named_ids) if debt.is_due and debt.id not in own_ids]
    parts = fill_debts(_load_spare_amount(session, payment, named_ids), dues, {})

    names = select(Party.name).where(Party.id.in_(select(Due.party_id).where(Due.id.in_(parts))))
    return StrandedAdvance(
        payment_id=payment.id,
        number=payment.number,
        name=session.get_one(Party, payment.party_id).name,
        debtors=tuple(session.scalars(names.order_by(Party.sort_key))),
        parts=parts,
        currency=load_currency(session).code,
    )


def _load_spare_amount(session: Session, payment: Payment, named_ids: Collection[int]) -> Decimal:
    """Load a payment's advance, with what it has since paid by itself on other dues, such as a renewal."""
    of_payment = is_of_payments([payment.id])
    credit = [part for part in load_allocations(session, of_payment) if part.is_credit]
    automatic = load_allocations(session, of_payment, Transaction.is_automatic.is_(True))
    spent = [part for part in automatic if not part.is_credit and part.receivable_id not in named_ids]
    return sum((part.amount for part in (*credit, *spent)), ZERO)

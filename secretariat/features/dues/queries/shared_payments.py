"""Load the debts among which a payment is shared, and the advances that wait beside them."""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal
from typing import Any, TypeVar

from sqlalchemy import ColumnElement, Row, select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.statement_cache import alias, load_record_groups
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.other_debts import build_charge, load_other_debts
from secretariat.features.dues.rows.payment_shares import StrandedAdvance
from secretariat.features.dues.rules.payment_shares import fill_debts
from secretariat.features.dues.rules.settlement import Charge, apply_allocations
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Credit, Payment, Receivable, Split, Transaction
from secretariat.features.ledger.queries.allocations import load_allocations, load_held_amounts
from secretariat.features.ledger.queries.conditions import is_booked, is_held, is_of_payments, select_splits
from secretariat.features.ledger.rules.kinds import LATEST, ZERO, PaymentSharing, ReceivableKind, TransactionKind
from secretariat.features.members.models import Party

T = TypeVar("T", bound=Transaction)


def load_original_split_groups(session: Session, payment_ids: Collection[int]) -> dict[int, list[SplitDraft]]:
    """Load by payment id what it paid on its day, leaving out its credit."""
    credits = load_record_groups(session, Credit.payment_id, payment_ids)
    credit_ids = {credit.id for rows in credits.values() for credit in rows}
    return {
        payment_id: [SplitDraft.from_split(split) for split in splits if split.receivable_id not in credit_ids]
        for payment_id, splits in load_record_groups(session, Split.transaction_id, payment_ids).items()
    }


def load_named_debt_ids(session: Session, payment: Transaction) -> list[int]:
    """Load in order the debts that a payment paid on its day, with those of the cheques handed in with it."""
    return load_named_debt_groups(session, [payment])[payment]


def load_named_debt_groups(session: Session, payments: Collection[T]) -> dict[T, list[int]]:
    """Load by payment the :func:`load_named_debt_ids` of several."""
    query = select_splits(
        Split.receivable_id, Transaction.id, Transaction.party_id, Transaction.paid_on, Transaction.sharing
    ).join(Receivable, Receivable.id == Split.receivable_id)
    query = query.where(is_booked() | is_held(), Split.amount > 0, Receivable.kind != ReceivableKind.CREDIT)
    query = query.where(Transaction.paid_on.in_({payment.paid_on for payment in payments}))

    debt_ids = defaultdict[object, list[int]](list)
    for condition in (
        *iter_id_filters(Transaction.party_id, {payment.party_id for payment in payments} - {None}),
        *iter_id_filters(Transaction.id, [payment.id for payment in payments if payment.party_id is None]),
    ):
        for row in session.execute(query.where(condition).order_by(Transaction.id, Split.id)):
            debt_ids[_get_joint_key(row)].append(row.receivable_id)
    return {payment: list(dict.fromkeys(debt_ids[_get_joint_key(payment)])) for payment in payments}


def _get_joint_key(payment: Transaction | Row[Any]) -> object:
    """Return a key that the payments handed in together share."""
    return payment.id if payment.party_id is None else (payment.party_id, payment.paid_on, payment.sharing)


def load_shares_entered_first(
    session: Session, due_ids: Mapping[Payment, Collection[int]]
) -> dict[Payment, dict[int, Decimal]]:
    """Load by payment and due id what the due's holder paid after that payment's day, but before it was recorded."""
    query = select_splits(Split.receivable_id, Split.amount, Transaction.id, Transaction.paid_on).where(
        Transaction.kind == TransactionKind.PAYMENT,
        Transaction.party_id == select(Receivable.party_id).filter_by(id=Split.receivable_id).scalar_subquery(),
        Transaction.cancelled_on.is_(None),
    )
    shares = defaultdict[int, list[Row[Any]]](list)
    for condition in iter_id_filters(Split.receivable_id, set[int]().union(*due_ids.values())):
        for share in session.execute(query.where(condition)):
            shares[share.receivable_id].append(share)

    def sum_entered_first(payment: Payment, due_id: int) -> Decimal:
        earlier = (share for share in shares[due_id] if share.id < payment.id and share.paid_on > payment.paid_on)
        return sum((share.amount for share in earlier), ZERO)

    return {payment: {id_: sum_entered_first(payment, id_) for id_ in ids} for payment, ids in due_ids.items()}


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

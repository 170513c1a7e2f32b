"""Load the dues that are marked as settled before the import, and the money that was put on them."""

from collections import defaultdict
from collections.abc import Collection, Container
from decimal import Decimal

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import chunk_ids, iter_id_filters
from secretariat.db.statement_cache import alias
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql
from secretariat.features.dues.rules.mark_replacement import MarkedDuePayment
from secretariat.features.ledger.models import ReceivableAdjustment, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_booked, is_held, original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import LATEST, AdjustmentKind, TransactionKind


def load_marks(session: Session, *conditions: ColumnElement[bool]) -> dict[int, Decimal]:
    """Load by due id what payments can still replace of the marks of some dues. Dues without any are left out."""
    ledger = DuesBalanceSql(LATEST, *conditions)
    return dict(session.execute(ledger.select(Due.id, ledger.mark).where(ledger.mark > 0)).all())


def load_marked_due_ids(session: Session, due_ids: Collection[int], transaction_ids: Collection[int]) -> set[int]:
    """Load the dues that were ever marked, among some dues and those that some transactions pay or have paid."""
    line = ReceivableAdjustment
    conditions = list(iter_id_filters(line.receivable_id, due_ids))
    for ids in chunk_ids(transaction_ids):
        paid_ids = select(Split.receivable_id).where(Split.transaction_id.in_(ids))
        conditions.append(line.receivable_id.in_(paid_ids) | line.payment_id.in_(ids))

    marked = select(line.receivable_id).where(line.kind == AdjustmentKind.SETTLED)
    return {due_id for condition in conditions for due_id in session.scalars(marked.where(condition))}


def load_marked_due_payments(
    session: Session, due_ids: Collection[int], new_split_ids: Container[int]
) -> defaultdict[int, dict[int, MarkedDuePayment]]:
    """Load by due id, then by payment id, what payments have on some dues. Those that were mistakes have nothing."""
    original = alias(Transaction, "original")
    counts = is_booked() | is_held()
    query = (
        select_splits(Split, Transaction, original.id, original.ending, counts)
        .join(original, original.id == original_payment_id())
        .where(Split.receivable_id.in_(due_ids), counts | original.ending.is_not(None))
    )

    payments = defaultdict[int, dict[int, MarkedDuePayment]](dict)
    for split, transaction, payment_id, ending, is_counted in session.execute(query):
        payment = payments[split.receivable_id].setdefault(payment_id, MarkedDuePayment())
        if is_counted:
            payment.amount += split.amount

        went_back = ending is not None and transaction.kind is TransactionKind.REVERSAL
        if not (transaction.is_automatic or went_back):
            payment.assigned += split.amount

        if split.amount > 0:
            payment.paid_on = min(payment.paid_on, transaction.paid_on)
            payment.is_new = payment.is_new or split.id in new_split_ids
    return payments

"""Load the dues that are marked as settled before the import, and the money that was put on them."""

from collections import defaultdict
from collections.abc import Collection, Container
from decimal import Decimal
from itertools import zip_longest

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.db.id_chunks import chunk_ids
from secretariat.db.statement_cache import Query, alias, bind_ids, cache_statement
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
    marked_ids = set[int]()
    for some_dues, some_transactions in zip_longest(chunk_ids(due_ids), chunk_ids(transaction_ids), fillvalue=()):
        parameters = {"due_ids": some_dues, "transaction_ids": some_transactions}
        marked_ids.update(session.scalars(_select_marked_due_ids(), parameters))
    return marked_ids


@cache_statement
def _select_marked_due_ids() -> Query:
    line = ReceivableAdjustment
    transaction_ids = bind_ids("transaction_ids")
    paid_ids = select(Split.receivable_id).where(Split.transaction_id.in_(transaction_ids))
    return select(line.receivable_id).where(
        line.kind == AdjustmentKind.SETTLED,
        line.receivable_id.in_(bind_ids("due_ids"))
        | line.receivable_id.in_(paid_ids)
        | line.payment_id.in_(transaction_ids),
    )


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

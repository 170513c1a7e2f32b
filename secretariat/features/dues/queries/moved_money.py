"""Work out how much recorded money an action moves in each financial year."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import select

from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.ledger.rules.kinds import ZERO, TransactionKind

_Destination = tuple[int | None, int | None]  # the ids of a receivable and of a category, one of which is None


def load_moved_money(unit: WriteUnit) -> dict[FinancialYear, Decimal]:
    """Load by financial year how much of the payments recorded earlier an action has moved, added or removed."""
    new_ids = _list_new_ids(unit, Transaction.__tablename__)
    deleted_splits = [change.before for change in unit.find_deleted_rows(Split)]
    days_before, days_after = _load_booking_dates(unit, new_ids)

    years = load_financial_years(unit.session)
    changes = defaultdict[FinancialYear, defaultdict[_Destination, Decimal]](lambda: defaultdict(Decimal))

    def count(day: date | None, destination: _Destination, amount: Decimal) -> None:
        if day is not None:
            changes[years.find(day)][destination] += amount

    new_split_ids = _list_new_ids(unit, Split.__tablename__)
    for split in _iter_splits(unit, days_after):
        count(days_after[split.transaction_id], (split.receivable_id, split.category_id), split.amount)
        if split.id not in new_split_ids:
            count(days_before.get(split.transaction_id), (split.receivable_id, split.category_id), -split.amount)
    for row in deleted_splits:
        if row["id"] not in new_split_ids:
            destination = (row["receivable_id"], row["category_id"])
            count(days_before.get(row["transaction_id"]), destination, -Decimal(row["amount"]))

    moved = {}
    for year, amounts in changes.items():
        gained = sum((amount for amount in amounts.values() if amount > 0), ZERO)
        lost = gained - sum(amounts.values(), ZERO)
        if gained or lost:
            moved[year] = max(gained, lost)
    return moved


def _list_new_ids(unit: WriteUnit, table: str) -> set[int]:
    ids = set[int]()
    for change in unit.row_changes:
        if change.table == table and change.operation in ("insert", "block"):
            ids.update(range(change.first_id, change.last_id + 1))
    return ids


def _load_booking_dates(
    unit: WriteUnit, new_ids: Collection[int]
) -> tuple[dict[int, date | None], dict[int, date | None]]:
    """Load by id the dates of the changed payments and reallocations, before and after the action.

    A new payment is left out, since the user has just typed its date, and so is the first deposit of a held cheque.
    """
    ids = unit.list_changed_ids(Transaction)
    ids.update(change.before["transaction_id"] for change in unit.find_deleted_rows(Split))
    query = select(Transaction.id, Transaction.kind, Transaction.payment_id, Transaction.booked_on)

    after = {}
    for condition in iter_id_filters(Transaction.id, ids):
        for row in unit.session.execute(query.where(condition)):
            if _is_payment(row.kind) and (row.payment_id or row.id) not in new_ids:
                after[row.id] = row.booked_on

    before = {id_: day for id_, day in after.items() if id_ not in new_ids}
    for change in unit.find_deleted_rows(Transaction):
        if _is_payment(change.before["kind"]):
            before[change.first_id] = _read_booking_date(change.before)
    for id_, (former, _values) in unit.find_changed_rows(Transaction, "booked_on").items():
        if id_ in before and id_ not in new_ids:
            before[id_] = _read_booking_date(former)
            if before[id_] is None:
                after.pop(id_, None)
    return before, after


def _is_payment(kind: str) -> bool:
    return kind in (TransactionKind.PAYMENT, TransactionKind.REALLOCATION)


def _read_booking_date(values: Mapping[str, Any]) -> date | None:
    return date.fromisoformat(values["booked_on"]) if values["booked_on"] else None


def _iter_splits(unit: WriteUnit, transaction_ids: Collection[int]) -> Iterator[Split]:
    for condition in iter_id_filters(Split.transaction_id, transaction_ids):
        yield from unit.session.scalars(select(Split).where(condition))

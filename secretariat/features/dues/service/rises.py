"""Give every rise of a due its own due date, whichever action raised it (docs/design/money.md#due-dates)."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import select

from secretariat.db.change_journal import from_journal_value
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Due, DueRise, Enrolment
from secretariat.features.dues.queries.balance_sql import load_agreed_instalments
from secretariat.features.dues.rules.settlement import MIN_PAYMENT_TERM
from secretariat.features.ledger.models import ReceivableAdjustment
from secretariat.features.ledger.rules.kinds import AdjustmentKind


class _Change(NamedTuple):
    receivable_id: int
    noted_on: date
    amount: Decimal


def record_rises(unit: WriteUnit) -> None:
    """Store how an action raised dues, or lowered some that had been raised."""
    session = unit.session
    today = load_today(unit)
    changes = _sum_changes(unit)

    # To delete a lowering is to say that it was a mistake: the member had been asked for that sum.
    deleted_lines = (change.before for change in unit.find_deleted_rows(ReceivableAdjustment))
    restored_ids = {line["receivable_id"] for line in deleted_lines if line["kind"] == AdjustmentKind.REDUCTION}

    rows = []
    for is_changed in iter_id_filters(Due.id, changes):
        plans = load_agreed_instalments(session, today, is_changed)
        has_risen = select(DueRise.id).where(DueRise.due_id == Due.id).exists()

        for due_id, was_raised in session.execute(select(Due.id, has_risen).where(is_changed).order_by(Due.id)):
            if not was_raised and (due_id in restored_ids or max(changes[due_id].values()) <= 0):
                continue

            due_on = max([today + MIN_PAYMENT_TERM, *(part.due_on for part in plans.get(due_id, ()))])
            rows += [
                {"due_id": due_id, "amount": amount, "noted_on": noted_on, "due_on": due_on}
                for noted_on, amount in changes[due_id].items()
                if amount
            ]
    unit.insert_rows(DueRise, rows)


def _sum_changes(unit: WriteUnit) -> dict[int, dict[date, Decimal]]:
    """Sum by receivable id, then by the day from which it counts, what an action added or took off.

    The amount with which a member is enrolled is left out. A new due for somebody who was enrolled already, as when a
    household splits, counts in full.
    """
    new_ids = _list_inserted_ids(unit, Due)
    added_ids = new_ids & _list_dues_given_to_enrolled(unit)
    first_ids = new_ids - added_ids

    totals: dict[int, dict[date, Decimal]] = defaultdict(lambda: defaultdict(Decimal))
    for change in (*_iter_amount_changes(unit, added_ids), *_iter_line_changes(unit)):
        if change.receivable_id not in first_ids:
            totals[change.receivable_id][change.noted_on] += change.amount
    return totals


def _list_dues_given_to_enrolled(unit: WriteUnit) -> set[int]:
    """List the ids of the dues that an action gave to enrolments which existed before it."""
    new_ids = _list_inserted_ids(unit, Enrolment)
    moved = unit.find_changed_rows(Enrolment, "due_id")
    return {after["due_id"] for id_, (_before, after) in moved.items() if id_ not in new_ids}


def _iter_amount_changes(unit: WriteUnit, added_ids: Collection[int]) -> Iterator[_Change]:
    """Yield the changes that an action made to the first amounts of dues, and the amounts of the added dues."""
    former_amounts = {
        due_id: from_journal_value(Due.amount.expression, before["amount"])
        for due_id, (before, _after) in unit.find_changed_rows(Due, "amount").items()
        if before and due_id not in added_ids
    }
    for is_changed in iter_id_filters(Due.id, {*former_amounts, *added_ids}):
        for due_id, amount in unit.session.execute(select(Due.id, Due.amount).where(is_changed)):
            yield _Change(due_id, date.min, amount - former_amounts.get(due_id, 0))


def _iter_line_changes(unit: WriteUnit) -> Iterator[_Change]:
    """Yield the adjustments that an action added and, with the opposite sign, those that it deleted.

    Marking a due as settled before the import changes no price, and neither does taking that mark back.
    """
    new_ids = _list_inserted_ids(unit, ReceivableAdjustment)
    for is_new in iter_id_filters(ReceivableAdjustment.id, new_ids):
        for line in unit.session.scalars(select(ReceivableAdjustment).where(is_new)):
            if line.kind is not AdjustmentKind.SETTLED:
                yield _Change(line.receivable_id, line.noted_on, line.amount)

    for change in unit.find_deleted_rows(ReceivableAdjustment):
        deleted = change.before
        if change.first_id not in new_ids and deleted["kind"] != AdjustmentKind.SETTLED:
            amount = from_journal_value(ReceivableAdjustment.amount.expression, deleted["amount"])
            yield _Change(deleted["receivable_id"], date.fromisoformat(deleted["noted_on"]), -amount)


def _list_inserted_ids(unit: WriteUnit, kind: type[Record]) -> set[int]:
    ids = set[int]()
    for change in unit.row_changes:
        if change.table == kind.__tablename__ and change.operation in ("insert", "block"):
            ids.update(range(change.first_id, change.last_id + 1))
    return ids

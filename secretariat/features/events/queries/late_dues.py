"""Find the places whose price depends on dues payments that an action entered or corrected."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import InstrumentedAttribute, Session

from secretariat.db.change_journal import from_journal_value
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.household_dues import load_covered_members
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import EventState, get_registration_day
from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.ledger.rules.kinds import ZERO, PaymentMethod

_Rows = dict[int, dict[str, Any]]  # column values by row id

_SPLIT_COLUMNS = (Split.transaction_id, Split.receivable_id, Split.amount)
_TRANSACTION_COLUMNS = (Transaction.paid_on, Transaction.booked_on, Transaction.cancelled_on, Transaction.method)


class AffectedPlace(NamedTuple):
    """Hold a place, and how an action changed what its member had paid of her dues on the day of registration."""

    place: Registration
    has_paid_more: bool
    has_paid_less: bool  # both are true if money went from one of her dues to another


class _Movement(NamedTuple):
    receivable_id: int
    counts_from: date
    amount: Decimal


def find_places_affected_by_payments(unit: WriteUnit) -> list[AffectedPlace]:
    """Return the places for whose day of registration an action changed what their member had paid of her dues.

    Ticking a payment, depositing a cheque or changing a note affects none.
    """
    session = unit.session
    changes = _load_paid_changes(unit)
    due_ids_by_member = _load_due_ids_by_member(session, changes.keys())

    affected = []
    for place, registered_on in _load_places(session, due_ids_by_member.keys()):
        party_ids = [id_ for id_ in (place.organisation_id, place.person_id) if id_ is not None]
        differences = []
        for party_id in party_ids:
            for due_id in due_ids_by_member.get(party_id, ()):
                amounts = (amount for day, amount in changes[due_id].items() if day <= registered_on)
                differences.append(sum(amounts, ZERO))

        if any(differences):
            affected.append(
                AffectedPlace(place=place, has_paid_more=max(differences) > 0, has_paid_less=min(differences) < 0)
            )
    return affected


def _load_paid_changes(unit: WriteUnit) -> dict[int, dict[date, Decimal]]:
    """Load by receivable id, then by day, the money that an action added or, if negative, took away."""
    session = unit.session
    splits = _load_rows(session, Split.id, _SPLIT_COLUMNS, Split.id, unit.list_changed_ids(Split))
    splits |= _load_rows(session, Split.id, _SPLIT_COLUMNS, Split.transaction_id, unit.list_changed_ids(Transaction))
    former_splits = _rewind(unit, Split, _SPLIT_COLUMNS, splits)

    transaction_ids = {split["transaction_id"] for split in (*splits.values(), *former_splits.values())}
    transactions = _load_rows(session, Transaction.id, _TRANSACTION_COLUMNS, Transaction.id, transaction_ids)
    former_transactions = _rewind(unit, Transaction, _TRANSACTION_COLUMNS, transactions)

    totals: dict[tuple[int, date], Decimal] = defaultdict(Decimal)
    for movement in _iter_movements(splits, transactions):
        totals[movement.receivable_id, movement.counts_from] += movement.amount
    for movement in _iter_movements(former_splits, former_transactions):
        totals[movement.receivable_id, movement.counts_from] -= movement.amount

    changes: dict[int, dict[date, Decimal]] = {}
    for (receivable_id, day), amount in totals.items():
        if amount:
            changes.setdefault(receivable_id, {})[day] = amount
    return changes


def _load_rows(
    session: Session,
    id_column: InstrumentedAttribute[int],
    columns: Sequence[InstrumentedAttribute[Any]],
    filter_column: InstrumentedAttribute[int],
    ids: Collection[int],
) -> _Rows:
    """Load some columns of the rows whose ``filter_column`` is among ``ids``."""
    rows: _Rows = {}
    for is_listed in iter_id_filters(filter_column, ids):
        for row in session.execute(select(id_column, *columns).where(is_listed)):
            rows[row.id] = row._asdict()
    return rows


def _rewind(
    unit: WriteUnit, kind: type[Split | Transaction], columns: Sequence[InstrumentedAttribute[Any]], rows: _Rows
) -> _Rows:
    """Return rows as they were before an action: without those that it added, and with those that it deleted."""
    former = {id_: dict(values) for id_, values in rows.items()}
    for change in reversed(unit.row_changes):
        if change.table != kind.__tablename__:
            continue

        if change.operation in ("insert", "block"):
            for id_ in range(change.first_id, change.last_id + 1):
                former.pop(id_, None)
        elif change.operation == "delete" or change.first_id in former:
            values = former.setdefault(change.first_id, {})
            for column in columns:
                if column.key in change.before:
                    values[column.key] = from_journal_value(column.expression, change.before[column.key])
    return former


def _iter_movements(splits: _Rows, transactions: _Rows) -> Iterator[_Movement]:
    for split in splits.values():
        transaction = transactions.get(split["transaction_id"])
        if transaction is None or split["receivable_id"] is None:
            continue

        if counts_from := _find_first_counted_day(transaction):
            yield _Movement(receivable_id=split["receivable_id"], counts_from=counts_from, amount=split["amount"])


def _find_first_counted_day(transaction: Mapping[str, Any]) -> date | None:
    """Return the day from which a transaction counts for a dues status; None if it was cancelled as a mistake."""
    booked_on: date | None = transaction["booked_on"]
    paid_on: date = transaction["paid_on"]
    is_mistake = booked_on is None and transaction["cancelled_on"] is not None

    # Whoever has handed in a cheque is not late, even before its deposit (docs/design/money.md#cheques).
    if transaction["method"] == PaymentMethod.CHEQUE and not is_mistake:
        return min(paid_on, booked_on or paid_on)
    return booked_on


def _load_due_ids_by_member(session: Session, receivable_ids: Collection[int]) -> dict[int, set[int]]:
    """Load the ids of the dues among some receivables, by the id of each member whom they cover."""
    due_ids: dict[int, set[int]] = defaultdict(set)
    for is_listed in iter_id_filters(Due.id, receivable_ids):
        for due_id, party_id in session.execute(select(Due.id, Due.party_id).where(is_listed)):
            due_ids[party_id].add(due_id)
        for due_id, members in load_covered_members(session, is_listed).items():
            for member in members:
                due_ids[member.party_id].add(due_id)
    return due_ids


def _load_places(session: Session, member_ids: Collection[int]) -> list[tuple[Registration, date]]:
    """Load the places of members, with their days of registration, at the events where guests pay more."""
    query = select(Registration, Event).join(Event, Event.id == Registration.event_id)
    query = query.where(Event.member_price < Event.guest_price, Event.state != EventState.CANCELLED)
    query = query.execution_options(populate_existing=True)  # an undo rewrites rows behind the ORM

    places = {}
    for column in (Registration.organisation_id, Registration.person_id):
        for is_theirs in iter_id_filters(column, member_ids):
            for place, event in session.execute(query.where(is_theirs)):
                places[place.id] = (place, get_registration_day(place.registered_at, event.first_day, event.time_zone))
    return [places[id_] for id_ in sorted(places)]

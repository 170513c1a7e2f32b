"""Refuse the actions that would make a matched transaction disagree with its bank line."""

from __future__ import annotations

from decimal import Decimal

from sqlalchemy import ColumnElement, func, select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import (
    add_switch_hint,
)
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Split, Transaction
from secretariat.features.ledger.rules.kinds import ZERO

_MOVING_COLUMNS = frozenset(
    column.key for column in (Transaction.amount, Transaction.account_id, Transaction.booked_on)
)


class BankMatchConflictError(UserError):
    """Raised when a change would make a transaction disagree with its bank line."""


def check_not_after_lines(unit: WriteUnit) -> None:
    """Raise ``BankMatchConflictError`` if an action moves a matched transaction to a date after its line."""
    if unit.kind != "do":
        return
    postponed_ids = [
        id_
        for id_, (before, after) in unit.find_changed_rows(Transaction, "booked_on").items()
        if before.get("booked_on") and after["booked_on"] and before["booked_on"] < after["booked_on"]
    ]

    for condition in iter_id_filters(Transaction.id, postponed_ids):
        query = select(BankLine.booked_on).join(BankMatch).join(Transaction)
        if day := unit.session.scalar(query.where(condition, Transaction.booked_on > BankLine.booked_on).limit(1)):
            message = N_("The bank shows this transaction on {day}. Enter that date at the latest.")
            raise BankMatchConflictError(message, day=format_short_date(day))


def check_matches_add_up(unit: WriteUnit) -> None:
    """Raise ``BankMatchConflictError`` unless each matched line's transactions move its account by its amount."""
    match_ids, transaction_ids = _find_changed_ids(unit)
    changed = (*iter_id_filters(BankMatch.id, match_ids), *iter_id_filters(BankMatch.transaction_id, transaction_ids))
    for condition in changed:
        for line, amount in _sum_matched_amounts(unit, condition).items():
            if amount != line.amount:
                message = N_("This transaction is matched with the bank line of {day}. Unmatch that line first.")
                error = BankMatchConflictError(message, day=format_short_date(line.booked_on))
                raise add_switch_hint(unit.session, "bank", error)


def _find_changed_ids(unit: WriteUnit) -> tuple[set[int], set[int]]:
    """Return the ids of the matches that an action changed, and of the transactions whose money it moved."""
    match_ids = set[int]()
    transaction_ids = set[int]()
    for change in unit.row_changes:
        if change.table == BankMatch.__tablename__:
            match_ids.update(range(change.first_id, change.last_id + 1))
        elif change.table == Transaction.__tablename__ and change.operation == "update":
            if not _MOVING_COLUMNS.isdisjoint(change.after):
                transaction_ids.add(change.first_id)
        elif change.table == Split.__tablename__:
            values = change.before or change.after or {}
            if values.get("account_id") and "transaction_id" in values:
                transaction_ids.add(values["transaction_id"])
    return match_ids, transaction_ids


def _sum_matched_amounts(unit: WriteUnit, match_condition: ColumnElement[bool]) -> dict[BankLine, Decimal]:
    """Return, for each line with a match that meets a condition, by how much all its transactions move its account."""
    is_affected = BankLine.id.in_(select(BankMatch.line_id).where(match_condition).correlate(None))
    transferred = select(func.sum(Split.amount)).where(
        Split.transaction_id == Transaction.id, Split.account_id == BankLine.account_id
    )
    query = select(BankLine, Transaction, transferred.scalar_subquery()).select_from(BankLine).join(BankMatch)
    query = query.join(Transaction, Transaction.id == BankMatch.transaction_id).where(is_affected)

    totals: dict[BankLine, Decimal] = {}
    for line, transaction, transferred_out in unit.session.execute(query):
        totals.setdefault(line, ZERO)
        if transaction.booked_on:
            entered = transaction.amount if transaction.account_id == line.account_id else ZERO
            totals[line] += entered - (transferred_out or ZERO)
    return totals

"""Refuse any action, undo or redo that would change a figure of a locked period (docs/design/money.md#locks).

Ticks, labels, notes, receipts, an expense's grant and account numbers are no figures, and stay free.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping
from datetime import date
from functools import cached_property
from types import SimpleNamespace
from typing import Any, NamedTuple

from sqlalchemy import Table, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_date
from secretariat.db.change_journal import RowChange, from_journal_value
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.models import Association, PeriodLock
from secretariat.features.association.queries import hold_active_locks, load_enabled_features
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.closing.rules.closing_dates import moves_locked_year
from secretariat.features.closing.rules.errors import LockedDateError, PeriodLockedError
from secretariat.features.dues.models import Campaign, Instalment
from secretariat.features.ledger.locked_dates import build_locked_date_error
from secretariat.features.ledger.models import (
    Account,
    FinanceCategory,
    Invoice,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.booked_party import get_booked_party_id
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.ledger.rules.kinds import AccountKind, ReceivableKind, TransactionKind

_RowValues = SimpleNamespace
"""The columns of a row as attributes, before or after a change; the earlier state has no ORM object."""

_DATE_FIELDS = {TransactionKind.REVERSAL: "ended_on", TransactionKind.REFUND: "refunded_on"}


class _Fact(NamedTuple):
    """Hold a value effective from a date; ``field`` is the command field in which that date is entered."""

    on: date | None
    value: object
    field: str = ""


class _FactExtractor:
    """Extract the dated facts of each kind of row, for comparison up to the last locked date."""

    def __init__(self, session: Session, until: date) -> None:
        self._session = session
        self._until = until
        self._booking_dates: dict[int, date | None] = {}

    def iter_account_facts(self, row: _RowValues) -> Iterator[_Fact]:
        if row.opened_on is not None:  # earlier balances are computed backwards from it, whatever its date
            yield _Fact(row.opening_counts_from or date.min, (row.id, row.opening_balance, row.opened_on))

    def iter_category_facts(self, row: _RowValues) -> Iterator[_Fact]:
        receivables = select(Receivable.id).where(Receivable.finance_category_id == row.id)
        is_in_category = (Split.category_id == row.id) | Split.receivable_id.in_(receivables)
        first_dates = (
            select_splits(func.min(Transaction.booked_on)).where(is_in_category),
            receivables.with_only_columns(func.min(Receivable.called_on)),
        )
        for query in first_dates:
            yield _Fact(self._session.scalar(query), (row.id, row.kind))

    def iter_campaign_facts(self, row: _RowValues) -> Iterator[_Fact]:
        yield _Fact(row.called_on, (row.year, row.starts_on), "called_on")

    def iter_receivable_facts(self, row: _RowValues) -> Iterator[_Fact]:
        if row.kind in (ReceivableKind.CREDIT, ReceivableKind.VAT):  # these have no amount of their own
            return
        party_id = row.booked_to or row.party_id
        subject = (row.id, party_id, row.finance_category_id, row.event_id, row.activity_id, row.taxation)
        yield _Fact(row.called_on, (subject, row.reference, row.amount), "called_on")
        yield _Fact(max(row.called_on, row.starts_on), row.id)
        yield _Fact(row.cancelled_on, (row.id, row.is_withdrawn, row.is_corrected))

        if row.kind == ReceivableKind.DUE:  # being late on a past date decided who could vote
            yield _Fact(row.called_on, (row.id, row.due_on))
        if row.called_on > self._until:
            yield _Fact(self._prepayment_dates.get(row.id), subject)
            if row.kind == ReceivableKind.DUE and row.id in self._prepayment_dates:  # its advance ends on that day
                yield _Fact(row.starts_on, row.id)

    def iter_adjustment_facts(self, row: _RowValues) -> Iterator[_Fact]:
        yield _Fact(row.noted_on, (row.receivable_id, row.kind, row.amount, row.is_automatic, row.is_waiver))

    def iter_instalment_facts(self, row: _RowValues) -> Iterator[_Fact]:
        yield _Fact(row.agreed_on, (row.due_id, row.due_on, row.amount))
        yield _Fact(row.ended_on, row.id)

    def iter_invoice_facts(self, row: _RowValues) -> Iterator[_Fact]:
        yield _Fact(row.issued_on, (row.number, row.cancels_id, row.lowers_id, row.net, row.tax))

    def iter_invoice_item_facts(self, row: _RowValues) -> Iterator[_Fact]:
        issued_on = self._session.scalar(select(Invoice.issued_on).where(Invoice.id == row.invoice_id))
        yield _Fact(issued_on, (row.invoice_id, row.receivable_id, row.net, row.tax))

    def iter_transaction_facts(self, row: _RowValues) -> Iterator[_Fact]:
        value = (row.id, row.kind, row.number, row.account_id, get_booked_party_id(row), row.amount)
        yield _Fact(row.booked_on, value, _DATE_FIELDS.get(row.kind, "paid_on"))

    def iter_split_facts(self, row: _RowValues) -> Iterator[_Fact]:
        """Yield a fact without the split's id, since saving a transaction again replaces its splits."""
        if row.transaction_id not in self._booking_dates:
            query = select(Transaction.booked_on).where(Transaction.id == row.transaction_id)
            self._booking_dates[row.transaction_id] = self._session.scalar(query)
        destination = (row.receivable_id, row.category_id, row.account_id, row.event_id, row.activity_id)
        value = (row.transaction_id, destination, row.amount)
        yield _Fact(self._booking_dates[row.transaction_id], value)

    @cached_property
    def _prepayment_dates(self) -> dict[int, date | None]:
        """Load the first locked date on which each receivable called after the lock was paid, by receivable id."""
        later = select(Receivable.id).where(Receivable.called_on > self._until)
        query = select_splits(Split.receivable_id, func.min(Transaction.booked_on))
        query = query.where(is_booked(self._until), Split.receivable_id.in_(later)).group_by(Split.receivable_id)
        return dict(self._session.execute(query).all())


LOCKED_TABLES: Mapping[type[Record], Callable[[_FactExtractor, _RowValues], Iterator[_Fact]]] = {
    Transaction: _FactExtractor.iter_transaction_facts,
    Campaign: _FactExtractor.iter_campaign_facts,
    Receivable: _FactExtractor.iter_receivable_facts,
    ReceivableAdjustment: _FactExtractor.iter_adjustment_facts,
    Instalment: _FactExtractor.iter_instalment_facts,
    Invoice: _FactExtractor.iter_invoice_facts,
    InvoiceItem: _FactExtractor.iter_invoice_item_facts,
    Split: _FactExtractor.iter_split_facts,
    Account: _FactExtractor.iter_account_facts,
    FinanceCategory: _FactExtractor.iter_category_facts,
}
"""Fact extractor for each table protected by locks. Tables with user-entered dates precede dependent ones."""


def check_period_unlocked(unit: WriteUnit) -> None:
    """Raise ``PeriodLockedError`` if a unit of work changes financial data of a locked date."""
    written = {change.table for change in unit.row_changes}
    kinds = [kind for kind in LOCKED_TABLES if kind.__tablename__ in written]
    if not kinds or PeriodLock.__tablename__ in written:  # locking and unlocking restate opening balances
        return
    if not (locks := hold_active_locks(unit.session, is_exclusive=False)):
        return

    until = locks[-1].until
    extractor = _FactExtractor(unit.session, until)
    for kind in kinds:
        _check_table_unchanged(unit, kind, extractor, until)


def _check_table_unchanged(unit: WriteUnit, kind: type[Record], extractor: _FactExtractor, until: date) -> None:
    """Raise ``PeriodLockedError`` if the changed rows of a table gain or lose a fact dated up to ``until``."""
    differences = Counter[_Fact]()
    rows = dict[_Fact, _RowValues]()
    for before, after in _iter_changed_rows(unit, kind):
        for row, sign in ((before, -1), (after, 1)):
            if not row:
                continue
            for fact in LOCKED_TABLES[kind](extractor, row):
                if fact.on and fact.on <= until:
                    differences[fact] += sign
                    rows[fact] = row

    removed = [fact for fact, difference in differences.items() if difference < 0]
    added = [fact for fact, difference in differences.items() if difference > 0]
    if not removed and not added:
        return

    # Report the earliest fact, preferring one whose date has a field, so that the error can be shown beside it.
    fact = min(removed or added, key=lambda candidate: (not candidate.field, candidate.on))
    if fact.field and unit.kind == "do" and not removed:
        raise LockedDateError({fact.field: build_locked_date_error(unit.session, PeriodLockedError)})
    raise _add_unlocking_advice(unit, _build_lock_error(kind, rows[fact], fact.on or until))


def check_locked_years_unmoved(unit: WriteUnit) -> None:
    """Raise ``PeriodLockedError`` if a unit of work changes the dates of a locked financial year."""
    if not any(change.table == Association.__tablename__ for change in unit.row_changes):
        return
    if not (locks := hold_active_locks(unit.session, is_exclusive=False)):
        return

    for former_row, new_row in _iter_changed_rows(unit, Association):
        # An association that has locks is neither being created nor deleted.
        assert former_row is not None
        assert new_row is not None
        before = _build_financial_years(former_row)
        after = _build_financial_years(new_row)
        if before != after and moves_locked_year(before, after, locks[-1].until):
            error = PeriodLockedError(N_("The dates of a locked financial year cannot change. Unlock it first."))
            raise _add_unlocking_advice(unit, error)


def _build_financial_years(association: _RowValues) -> FinancialYears:
    year_kind = MembershipYearKind(association.year_kind)
    return FinancialYears.from_settings(year_kind, association.year_start_month, association.financial_year_starts)


def _add_unlocking_advice(unit: WriteUnit, error: PeriodLockedError) -> PeriodLockedError:
    """Say how to reach « Déverrouiller » while the tab that offers it is switched off."""
    if "accounts_tab" in load_enabled_features(unit.session):
        return error
    advised_error = PeriodLockedError(
        N_("{refusal} To unlock the period, first switch on the feature “Accounts” in the settings."),
        refusal=str(error),
    )
    advised_error.payment_id = error.payment_id
    return advised_error


def _build_lock_error(kind: type[Record], row: _RowValues, on: date) -> PeriodLockedError:
    if kind is Account:
        return PeriodLockedError(
            N_(
                "The opening balance of “{name}” is in a locked period. Record the difference as income or an "
                "expense, or unlock the accounts."
            ),
            name=row.name or _(AccountKind(row.kind).label),
        )
    if kind is FinanceCategory:
        return PeriodLockedError(N_("This category is used in a locked period. Add a new category instead."))

    payment_id = None
    if kind is Transaction:
        payment_id = row.id if row.kind == TransactionKind.PAYMENT else row.payment_id

    # Only a payment has actions that correct it on an open day.
    if payment_id is not None:
        message = N_("This transaction of {date} is in a locked period. Record a correction with today’s date.")
    else:
        message = N_(
            "This transaction of {date} is in a locked period. Record the difference as a new transaction, or unlock "
            "the accounts."
        )
    error = PeriodLockedError(message, date=format_date(on))
    error.payment_id = payment_id
    return error


def _iter_changed_rows(unit: WriteUnit, kind: type[Record]) -> Iterator[tuple[_RowValues | None, _RowValues | None]]:
    """Yield ``(before, after)`` for each row of a table that a unit changed; None for an absent row."""
    table: Table = kind.__table__  # type: ignore[assignment]
    # A row that was merely touched has an empty ``after``.
    changes = [change for change in unit.row_changes if change.table == table.name and change.after != {}]
    spans = [range(change.first_id, change.last_id + 1) for change in changes]
    ids = sorted({id_ for span in spans for id_ in span})

    new_values: dict[int, dict[str, Any]] = {}
    for chunk in chunk_ids(ids):
        rows = unit.session.execute(select(table).where(table.c.id.in_(chunk)))
        new_values |= {row.id: dict(row._mapping) for row in rows}

    # Undo the changes on a copy, the last one first.
    old_values = dict(new_values)
    for change, span in zip(reversed(changes), reversed(spans), strict=True):
        before = _get_previous_values(table, change)
        for id_ in span:
            if id_ in before:
                old_values[id_] = old_values.get(id_, {}) | before[id_]
            else:
                old_values.pop(id_, None)

    for id_ in ids:
        yield _as_namespace(old_values.get(id_)), _as_namespace(new_values.get(id_))


def _get_previous_values(table: Table, change: RowChange) -> dict[int, dict[str, Any]]:
    """Return the column values that a change replaced or deleted, by row id."""
    if change.before is None:
        return {}
    rows = {change.first_id: change.before}
    if change.operation == "block":
        named = (dict(zip(change.before["columns"], row, strict=True)) for row in change.before["rows"])
        rows = {row["id"]: row for row in named}

    previous = {}
    for id_, row in rows.items():
        known = {name: value for name, value in row.items() if name in table.c}
        previous[id_] = {name: from_journal_value(table.c[name], value) for name, value in known.items()}
    return previous


def _as_namespace(values: dict[str, Any] | None) -> _RowValues | None:
    return None if values is None else SimpleNamespace(**values)

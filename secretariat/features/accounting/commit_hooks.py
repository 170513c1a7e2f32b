"""Refuse changes to locked periods, and keep bank matches consistent with payments and locks."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date, timedelta
from types import SimpleNamespace
from typing import Any, NamedTuple

from sqlalchemy import Table, select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.db.change_journal import RowChange, from_journal_value
from secretariat.db.model_base import Record
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.models import BankLine
from secretariat.features.accounting.rules import LockedDateError, PeriodLockedError
from secretariat.features.association.models import PeriodLock
from secretariat.features.association.queries import load_and_hold_active_locks
from secretariat.features.dues.models import Campaign, Instalment
from secretariat.features.finance.models import (
    Invoice,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.finance.rules import ReceivableKind, TransactionKind

_CHUNK = 500


class _Fact(NamedTuple):
    """Hold a value effective from a date; ``field`` is the command field in which that date is entered."""

    on: date | None
    value: object
    field: str = ""


class _FactExtractor:
    """Extract the dated facts of each kind of row, for comparison up to the last locked date."""

    def __init__(self, session: Session, locks: Sequence[PeriodLock]) -> None:
        self._session, self._locks, self.until = session, locks, locks[-1].until

    def iter_campaign_facts(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.called_on, (row.year, row.starts_on), "called_on")

    def iter_receivable_facts(self, row: Any) -> Iterator[_Fact]:
        if row.kind not in (ReceivableKind.CREDIT, ReceivableKind.VAT):  # these have no amount of their own
            value = (row.reference, row.booked_to or row.party_id, row.finance_category_id, row.amount, row.due_on)
            yield _Fact(row.called_on, value, "called_on")
            yield _Fact(row.cancelled_on, None)

    def iter_adjustment_facts(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.noted_on, (row.receivable_id, row.kind, row.amount))

    def iter_instalment_facts(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.agreed_on, (row.due_id, row.due_on, row.amount))
        yield _Fact(row.ended_on, None)

    def iter_invoice_facts(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.issued_on, (row.number, row.receivable_id, row.cancels_id, row.net, row.tax))

    def iter_transaction_facts(self, row: Any) -> Iterator[_Fact]:
        value = (row.number, row.account_id, row.booked_to or row.party_id, row.payer, row.amount, row.method)
        field = "ended_on" if row.kind == TransactionKind.REVERSAL else "paid_on"
        yield _Fact(row.booked_on, value, "refunded_on" if row.kind == TransactionKind.REFUND else field)

    def iter_split_facts(self, row: Any) -> Iterator[_Fact]:
        value = (row.transaction_id, row.receivable_id, row.category_id, row.account_id, row.event_id, row.amount)
        yield _Fact(self._load_date(Transaction.booked_on, row.transaction_id), value)

    def iter_external_payment_facts(self, row: Any) -> Iterator[_Fact]:
        yield _Fact(row.paid_on, (row.amount, row.method), "paid_on")

    def _load_date(self, column: Any, row_id: int | None) -> date | None:
        return None if row_id is None else self._session.scalar(select(column).where(column.class_.id == row_id))


_Tables = Mapping[type[Record], Callable[[_FactExtractor, Any], Iterator[_Fact]]]
LOCKED_TABLES: _Tables = {
    Transaction: _FactExtractor.iter_transaction_facts,
    Campaign: _FactExtractor.iter_campaign_facts,
    Receivable: _FactExtractor.iter_receivable_facts,
    ReceivableAdjustment: _FactExtractor.iter_adjustment_facts,
    Instalment: _FactExtractor.iter_instalment_facts,
    Invoice: _FactExtractor.iter_invoice_facts,
    Split: _FactExtractor.iter_split_facts,
}
"""Fact extractor for each table protected by locks. Tables with user-entered dates precede dependent ones."""


def check_external_payments_unlocked(unit: WriteUnit, kind: type[Record]) -> None:
    """Enforce the period lock on a payment table of a higher-level feature.

    Such payments create no accounting entry, but appear in the accountant's export.
    """
    check_period_unlocked(unit, {kind: _FactExtractor.iter_external_payment_facts})


def check_period_unlocked(unit: WriteUnit, extractors: _Tables = LOCKED_TABLES) -> None:
    """Raise ``PeriodLockedError`` if a unit of work changes financial data of a locked date."""
    written = {change.table for change in unit.row_changes}
    kinds = [kind for kind in extractors if kind.__tablename__ in written]
    if not kinds:
        return
    session = unit.session
    if not (locks := load_and_hold_active_locks(session, is_exclusive=False)):
        return
    extractor, last_line_id = _FactExtractor(session, locks), max(lock.last_line_id for lock in locks)
    for kind in kinds:
        for before, after in _iter_changed_rows(unit, kind, last_line_id if kind is BankLine else None):
            old_facts, new_facts = (
                {
                    fact
                    for fact in (extractors[kind](extractor, row) if row else ())
                    if fact.on and fact.on <= extractor.until
                }
                for row in (before, after)
            )
            if old_facts != new_facts:
                fact = min(
                    old_facts - new_facts or new_facts - old_facts,
                    key=lambda candidate: (candidate.on, not candidate.field),
                )
                raise _build_lock_error(
                    fact,
                    extractor.until,
                    is_user_input=unit.kind == "do" and old_facts <= new_facts,
                    row=after or before,
                )


def _build_lock_error(fact: _Fact, until: date, *, is_user_input: bool, row: Any) -> PeriodLockedError:
    assert fact.on is not None
    if is_user_input and fact.field:
        message = N_("The accounts are locked until {until}: type a day from {first} on.")
        first = format_short_date(until + timedelta(days=1))
        return LockedDateError({fact.field: UserError(message, until=format_short_date(until), first=first)})
    error = PeriodLockedError(
        N_("This operation is of {date}, in a locked period. Note a correction with today’s date."),
        date=format_date(fact.on),
    )
    error.payment_id = getattr(row, "payment_id", None)
    return error


def _iter_changed_rows(unit: WriteUnit, kind: type[Record], last_id: int | None) -> Iterator[tuple[Any, Any]]:
    """Yield ``(before, after)`` for each row of a table that a unit changed; None for an absent row.

    Rows with an id above ``last_id`` are skipped, since a statement may add a million.
    """
    table: Table = kind.__table__  # type: ignore[assignment]
    changes = [
        change for change in unit.row_changes if change.table == table.name and change.after != {}
    ]  # not merely touched
    spans = [
        range(change.first_id, 1 + (change.last_id if last_id is None else min(change.last_id, last_id)))
        for change in changes
    ]
    ids = sorted({id_ for span in spans for id_ in span})
    new_values: dict[int, dict[str, Any]] = {}
    for start in range(0, len(ids), _CHUNK):
        rows = unit.session.execute(select(table).where(table.c.id.in_(ids[start : start + _CHUNK])))
        new_values |= {row.id: dict(row._mapping) for row in rows}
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
    return {
        id_: {name: from_journal_value(table.c[name], value) for name, value in row.items() if name in table.c}
        for id_, row in rows.items()
    }


def _as_namespace(values: dict[str, Any] | None) -> SimpleNamespace | None:
    return None if values is None else SimpleNamespace(**values)

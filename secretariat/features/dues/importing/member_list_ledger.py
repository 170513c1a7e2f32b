"""Load the recorded dues and payments with which an imported member list is compared."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import from_journal_value
from secretariat.db.column_types import Cents
from secretariat.db.journal_reading import iter_former_values
from secretariat.db.model_base import Base
from secretariat.db.statement_cache import alias
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.understanding.listed_ledger import ListedLedger, TypedCredit
from secretariat.features.dues.importing.understanding.recorded_payments import (
    CorrectedPayment,
    RecordedGift,
    RecordedPayment,
)
from secretariat.features.dues.models import DATED_OPERATION_SUFFIX, GIFT_OPERATION_MARK, LIST_OPERATION_PREFIX
from secretariat.features.dues.queries.household_dues import select_covered
from secretariat.features.dues.queries.open_charges import CalledDueTotals, load_called_dues
from secretariat.features.ledger.models import (
    FinanceCategory,
    Payment,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import load_credits
from secretariat.features.ledger.queries.conditions import original_payment_id, select_splits
from secretariat.features.ledger.rules.kinds import ZERO, AdjustmentKind, CategoryKey, TransactionKind

_DailyAmounts = dict[tuple[int, date], dict[int, Decimal]]
"""Amounts by (party id, day), then by year."""


_IDENTIFYING_COLUMNS = frozenset(
    column.key
    for column in (
        Payment.party_id,
        Payment.amount,
        Payment.method,
        Payment.cheque_number,
        Payment.paid_on,
        Payment.reference,
    )
)


class _ImportedPayment(NamedTuple):
    payment: RecordedPayment
    party_id: int | None
    year: int
    operation: str


class _DuePart(NamedTuple):
    """Hold what one typed payment gave to a due."""

    due: CalledDueTotals
    payment_id: int
    amount: Decimal


def load_listed_ledger(session: Session, years: Mapping[int, MembershipPeriod]) -> ListedLedger:
    """Load the dues of some seasons, given by starting year, with all the payments and gifts."""
    typed_credits, imported_credits = _load_remaining_credits(session)
    ledger = ListedLedger(
        years=years,
        dues=_load_dues(session, years),
        typed_by_due=_load_typed_totals(session),
        typed_credits=typed_credits,
        imported_credits=imported_credits,
        lowered_by_due=_load_lowered_totals(session),
    )
    dues_by_id = {due.id: due for due in ledger.dues.values()}

    payments = _note_payments(ledger, session, _note_gifts(ledger, session))
    ledger.paid_by_day = _merge_daily_amounts(ledger.imported_payments, _load_typed_by_day(session, dues_by_id))
    _note_typed_parts(ledger, _load_typed_parts(session, dues_by_id), payments)
    return ledger


def _note_gifts(ledger: ListedLedger, session: Session) -> dict[int, Decimal]:
    """Fill ``gifts``, and return by payment id those that a list gave as such, which were never dues."""
    query = (
        select(Transaction.id, Transaction.party_id, Transaction.paid_on, Transaction.operation, Split.amount)
        .join(Split, Split.transaction_id == Transaction.id)
        .join(FinanceCategory, FinanceCategory.id == Split.category_id)
        .where(FinanceCategory.key == CategoryKey.GIFTS, Split.amount > ZERO)
    )

    listed: dict[int, Decimal] = defaultdict(Decimal)
    for payment_id, party_id, paid_on, operation, amount in session.execute(query):
        year = _parse_imported_year(operation) if GIFT_OPERATION_MARK in (operation or "") else None
        if party_id is not None:
            ledger.gifts[party_id].append(RecordedGift(amount, paid_on, year))
        if year is not None:
            listed[payment_id] += amount
    return listed


def _note_payments(
    ledger: ListedLedger, session: Session, listed_gifts: Mapping[int, Decimal]
) -> dict[int, RecordedPayment]:
    """Return all payments by id, after noting the dates of members' payments and those that were imported."""
    columns = (Payment.id, Payment.amount, Payment.method, Payment.cheque_number, Payment.paid_on)
    origin = (Payment.party_id, Payment.operation, Payment.payer_name, Payment.guardian_id, Payment.reference)

    payments = {}
    imported = {}
    for row in session.execute(select(*columns, *origin).add_columns(Payment.deposit_from).order_by(Payment.id)):
        payment_id = row.id
        party_id = row.party_id
        day = row.paid_on
        year = _parse_imported_year(row.operation)
        is_default_payer = row.guardian_id is not None and year is None  # a form names the guardian unasked
        payer = "" if is_default_payer else row.payer_name
        amount = row.amount - listed_gifts.get(payment_id, ZERO)
        payments[payment_id] = RecordedPayment(
            payment_id, amount, row.method, row.cheque_number, day, payer, row.reference, row.deposit_from
        )
        if year is not None:
            imported[payment_id] = _ImportedPayment(payments[payment_id], party_id, year, row.operation)
        if party_id is None or not amount:
            continue

        ledger.payment_dates |= {(party_id, day), (party_id, row.deposit_from or day)}
        if year is not None:
            ledger.payment_years[payment_id] = year
            ledger.imported_payments[party_id, year].append(payments[payment_id])
    _note_corrections(ledger, session, imported, listed_gifts)
    return payments


def _note_corrections(
    ledger: ListedLedger,
    session: Session,
    imported: Mapping[int, _ImportedPayment],
    listed_gifts: Mapping[int, Decimal],
) -> None:
    """Fill ``corrections`` with the ``imported`` payments, given by id, whose first values the journal has kept."""
    table = Base.metadata.tables[Transaction.__tablename__]
    first_values: dict[int, dict[str, Any]] = defaultdict(dict)
    for payment_id, former, _at in iter_former_values(session, table, imported):
        for name in _IDENTIFYING_COLUMNS.intersection(former):
            first_values[payment_id].setdefault(name, from_journal_value(table.c[name], former[name]))

    for payment_id, values in first_values.items():
        current, party_id, year, operation = imported[payment_id]
        party_ids = {party_id, values.pop("party_id", party_id)}
        if "amount" in values:
            values["amount"] -= listed_gifts.get(payment_id, ZERO)
        listed = current._replace(**values)
        if listed != current or len(party_ids) > 1:
            is_dated = operation.endswith(DATED_OPERATION_SUFFIX)
            correction = CorrectedPayment(listed, current, is_dated, GIFT_OPERATION_MARK in operation)
            for id_ in filter(None, party_ids):
                ledger.corrections.setdefault((id_, year), []).append(correction)


def _note_typed_parts(ledger: ListedLedger, parts: Iterable[_DuePart], payments: Mapping[int, RecordedPayment]) -> None:
    """Count each typed payment for the earliest season that it pays, and what it gives later ones as an excess."""
    for part in sorted(parts, key=lambda part: part.due.year):
        if part.due.year == ledger.payment_years.setdefault(part.payment_id, part.due.year):
            ledger.typed_payments[part.due.id].append(payments[part.payment_id]._replace(amount=part.amount))
            ledger.whole_amounts[part.payment_id] = payments[part.payment_id].amount
        else:
            ledger.excess_by_due[part.due.id] += part.amount


def _load_dues(session: Session, years: Collection[int]) -> dict[tuple[int, int], CalledDueTotals]:
    """Load by (party id, year) the due that each member holds or, failing that, shares with her household."""
    dues = load_called_dues(session, years)
    dues_by_id = {due.id: due for due in dues.values()}
    for due_id, party_id in session.execute(select_covered()):
        if due_id in dues_by_id:
            due = dues_by_id[due_id]
            dues.setdefault((party_id, due.year), due)
    return dues


def _load_typed_totals(session: Session) -> dict[int | None, Decimal]:
    """Load by receivable id what the typed payments gave in all."""
    query = _select_typed_amounts().group_by(Split.receivable_id)
    return dict(session.execute(query).all())


def _load_lowered_totals(session: Session) -> dict[int, Decimal]:
    """Load by receivable id what was taken off it in all, as a positive amount."""
    line = ReceivableAdjustment
    query = select(line.receivable_id, func.sum(line.amount, type_=Cents)).group_by(line.receivable_id)
    query = query.where(line.amount < ZERO, line.kind != AdjustmentKind.SETTLED)
    return {receivable_id: -amount for receivable_id, amount in session.execute(query)}


def _load_typed_by_day(session: Session, dues_by_id: Mapping[int, CalledDueTotals]) -> _DailyAmounts:
    """Load what the typed payments of each day gave to each due, under the party id of its holder."""
    paid_on = _get_original_payment().paid_on
    query = _select_typed_amounts().add_columns(paid_on).group_by(Split.receivable_id, paid_on)

    amounts: _DailyAmounts = defaultdict(dict)
    for due_id, amount, day in session.execute(query):
        if amount and due_id in dues_by_id:
            due = dues_by_id[due_id]
            amounts[due.party_id, day][due.year] = amount
    return amounts


def _load_typed_parts(session: Session, dues_by_id: Mapping[int, CalledDueTotals]) -> list[_DuePart]:
    """Load what each typed payment gave to each of some dues."""
    original_id = _get_original_payment().id
    query = _select_typed_amounts().add_columns(original_id).group_by(Split.receivable_id, original_id)
    return [
        _DuePart(dues_by_id[due_id], payment_id, amount)
        for due_id, amount, payment_id in session.execute(query)
        if amount and due_id in dues_by_id
    ]


def _load_remaining_credits(session: Session) -> tuple[dict[int, list[TypedCredit]], dict[int, Decimal]]:
    """Load the credits that typed payments left, by party id, and those that imported ones left, by payment id."""
    imported_ids = set(session.scalars(_select_imported_ids()))
    typed: dict[int, list[TypedCredit]] = defaultdict(list)
    imported: dict[int, Decimal] = defaultdict(Decimal)
    for party_id, credits in load_credits(session, with_held=True).items():
        for credit in credits:
            payment_id = credit.allocation.payment_id
            if payment_id in imported_ids:
                imported[payment_id] += credit.amount
            else:
                typed[party_id].append(TypedCredit(payment_id, credit.paid_on, credit.amount))
    return typed, imported


def _merge_daily_amounts(
    imported: Mapping[tuple[int, int], Iterable[RecordedPayment]], typed: _DailyAmounts
) -> _DailyAmounts:
    """Add up by day the ``imported`` payments of each (party id, year); ``typed`` fills the years that have none."""
    amounts: _DailyAmounts = defaultdict(dict)
    for (party_id, year), payments in imported.items():
        for payment in payments:
            by_year = amounts[party_id, payment.paid_on]
            by_year[year] = by_year.get(year, ZERO) + payment.amount

    for party_and_day, typed_by_year in typed.items():
        amounts[party_and_day] = typed_by_year | amounts[party_and_day]
    return amounts


def _get_original_payment() -> type[Payment]:
    return alias(Payment, "original")


def _select_typed_amounts() -> Select[int | None, Decimal]:
    """Select each receivable's id with the sum that typed payments gave it, ignoring reversals. It needs a grouping."""
    payment = _get_original_payment()
    return (
        select_splits(Split.receivable_id, func.sum(Split.amount, type_=Cents))
        .join(payment, payment.id == original_payment_id())
        .where(Transaction.kind != TransactionKind.REVERSAL, payment.id.not_in(_select_imported_ids().correlate(None)))
    )


def _select_imported_ids() -> Select[int]:
    return select(Payment.id).where(Payment.operation.startswith(LIST_OPERATION_PREFIX))


def _parse_imported_year(operation: str | None) -> int | None:
    """Return the season in the stored key of an imported payment, such as ``list:2026:…``; None for any other."""
    if not operation or not operation.startswith(LIST_OPERATION_PREFIX):
        return None
    year, _separator, _rest = operation.removeprefix(LIST_OPERATION_PREFIX).partition(":")
    return int(year) if year.isdecimal() else None

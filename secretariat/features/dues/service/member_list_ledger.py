"""Load the recorded dues and payments with which an imported member list is compared."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import Select, func, select
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.features.association.rules import MembershipPeriod
from secretariat.features.dues.importing.recorded_payments import RecordedPayment
from secretariat.features.dues.models import LIST_OPERATION_PREFIX
from secretariat.features.dues.queries.household_dues import select_covered
from secretariat.features.dues.queries.payments import load_called_dues
from secretariat.features.ledger.models import (
    Payment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.allocations import (
    load_credits,
    original_payment_id,
    select_splits,
)
from secretariat.features.ledger.rules.kinds import ZERO, TransactionKind


class ListedLedger:
    """Hold what members owe for a season, and how much of it has ever been recorded.

    Every ``year`` is the starting year of a season. A payment is either imported from a list, or typed.

    Attributes:
        dues: The rows of ``load_called_dues`` by (party id, year), also for those who share a household's due.
        payment_dates: The (party id, day) of every payment, and of the planned deposit of every cheque.
        by_day: What was paid for each year, by (party id, day).
    """

    def __init__(self, session: Session, years: Mapping[int, MembershipPeriod]) -> None:
        self._session = session
        self._years = years
        self.payment_dates: set[tuple[int, date]] = set()
        self.by_day: dict[tuple[int, date], dict[int, Decimal]] = defaultdict(dict)
        self._imported_payments: dict[tuple[int, int], list[RecordedPayment]] = defaultdict(list)
        self._typed_payments: dict[int, list[RecordedPayment]] = defaultdict(list)  # by due id
        self._typed_by_due: dict[int, Decimal] = defaultdict(Decimal)
        self._excess_by_due: dict[int, Decimal] = defaultdict(Decimal)
        self._typed_credits: dict[int, list[tuple[date, Decimal]]] = defaultdict(list)  # by party id

        self.dues: dict[tuple[int, int], Any] = load_called_dues(session, years)
        self._dues_by_id = {due.id: due for due in self.dues.values()}
        for due_id, party_id in session.execute(select_covered()):
            if due_id in self._dues_by_id:
                due = self._dues_by_id[due_id]
                self.dues.setdefault((party_id, due.year), due)

        payments = self._load_payments()
        self._load_typed_splits(payments)
        self._load_typed_credits()

    def _load_payments(self) -> dict[int, RecordedPayment]:
        """Return all payments by id, after noting their dates and those that were imported."""
        query = select(Payment.id, Payment.party_id, Payment.paid_on, Payment.amount, Payment.operation)
        detailed = query.add_columns(Payment.method, Payment.cheque_number, Payment.deposit_from).order_by(Payment.id)

        payments = {}
        for row in self._session.execute(detailed):
            payment_id, party_id, day, amount, operation, method, cheque_number, deposit_from = row
            payer_id = party_id or 0
            payments[payment_id] = RecordedPayment(amount, method, cheque_number, day)
            self.payment_dates |= {(payer_id, day), (payer_id, deposit_from or day)}

            year = _parse_imported_year(operation)
            if year is not None:
                self._imported_payments[payer_id, year].append(payments[payment_id])
                paid = self.by_day[payer_id, day]
                paid[year] = paid.get(year, ZERO) + amount
        return payments

    def _load_typed_splits(self, payments: Mapping[int, RecordedPayment]) -> None:
        """Note what the typed payments gave to each due: in all, by day and by payment."""
        session = self._session
        dues = self._dues_by_id
        payment = alias(Payment, "original")
        imported_ids = _select_imported_ids().correlate(None)
        typed = (
            select_splits(Split.receivable_id, func.sum(Split.amount, type_=Cents))
            .join(payment, payment.id == original_payment_id())
            .where(Transaction.kind != TransactionKind.REVERSAL, payment.id.not_in(imported_ids))
        )
        self._typed_by_due |= dict(session.execute(typed.group_by(Split.receivable_id)).all())

        by_due_and_day = typed.add_columns(payment.paid_on).group_by(Split.receivable_id, payment.paid_on)
        for due_id, amount, day in session.execute(by_due_and_day):
            if amount and due_id in dues:
                self.by_day[dues[due_id].party_id, day].setdefault(dues[due_id].year, amount)

        # A payment is for the earliest season that it pays. What it gives to later ones is an excess.
        by_payment = typed.add_columns(payment.id).group_by(Split.receivable_id, payment.id)
        parts = [part for part in session.execute(by_payment) if part.receivable_id in dues]
        parts.sort(key=lambda part: dues[part.receivable_id].year)
        first_years: dict[int, int] = {}
        for due_id, amount, payment_id in parts:
            if not amount:
                continue
            if first_years.setdefault(payment_id, dues[due_id].year) < dues[due_id].year:
                self._excess_by_due[due_id] += amount
            else:
                self._typed_payments[due_id].append(payments[payment_id]._replace(amount=amount))

    def _load_typed_credits(self) -> None:
        imported_ids = set(self._session.scalars(_select_imported_ids()))
        for payer_id, credits in load_credits(self._session).items():
            typed = [credit for credit in credits if credit.allocation.payment_id not in imported_ids]
            self._typed_credits[payer_id] = [(credit.paid_on, credit.amount) for credit in typed]

    def list_dues(self, party_ids: Iterable[int], year: int) -> list[Any]:
        dues = (self.dues.get((party_id, year)) for party_id in party_ids)
        return list({due.id: due for due in dues if due is not None}.values())

    def sum_imported(self, party_ids: Iterable[int], year: int) -> Decimal:
        return sum((payment.amount for payment in self._list_imported(party_ids, year)), ZERO)

    def _list_imported(self, party_ids: Iterable[int], year: int) -> list[RecordedPayment]:
        return [payment for party_id in sorted(party_ids) for payment in self._imported_payments[party_id, year]]

    def list_payments(self, party_ids: Collection[int], year: int) -> list[RecordedPayment]:
        """Return the payments that were imported or typed for a year's dues."""
        typed = [payment for due in self.list_dues(party_ids, year) for payment in self._typed_payments[due.id]]
        return self._list_imported(party_ids, year) + typed

    def sum_earlier_excess(self, party_ids: Iterable[int], year: int) -> Decimal:
        """Return what a year's dues got from payments that were typed for an earlier year."""
        return sum((self._excess_by_due[due.id] for due in self.list_dues(party_ids, year)), ZERO)

    def sum_recorded(self, party_ids: Collection[int], year: int) -> Decimal:
        """Return the money recorded for a year's dues, with its excess. Cancelled payments count as recorded."""
        period = self._years[year]
        typed = [self._typed_by_due.get(due.id, ZERO) for due in self.list_dues(party_ids, year)]
        for party_id in party_ids:
            credits = self._typed_credits.get(party_id, ())
            typed += [amount for day, amount in credits if period.starts_on <= day <= period.ends_on]
        return sum(typed, self.sum_imported(party_ids, year))


def _select_imported_ids() -> Select[int]:
    return select(Payment.id).where(Payment.operation.startswith(LIST_OPERATION_PREFIX))


def _parse_imported_year(operation: str | None) -> int | None:
    """Return the season in the stored key of an imported payment, such as ``list:2026:…``; None for any other."""
    if not operation or not operation.startswith(LIST_OPERATION_PREFIX):
        return None
    year, _separator, _rest = operation.removeprefix(LIST_OPERATION_PREFIX).partition(":")
    return int(year) if year.isdecimal() else None

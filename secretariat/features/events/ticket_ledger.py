"""Keep the book in step with registrations: what each place owes, and the money received for many at once."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from decimal import Decimal
from types import SimpleNamespace
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, exists, func, or_, select

from secretariat.core.i18n import _
from secretariat.db.column_types import Cents
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_first_unlocked_date, load_today
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules.events import CHARGED_STATES, EventKind, EventState
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.invoicing import check_not_invoiced, credit_active_invoice
from secretariat.features.ledger.models import (
    Invoice,
    InvoiceItem,
    ReceivableAdjustment,
    Split,
    TicketReceivable,
    Transaction,
)
from secretariat.features.ledger.queries.accounts import (
    load_category_id,
)
from secretariat.features.ledger.queries.allocations import select_splits
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.receiving import IncomingMoney, get_online_account_id, receive_money_in_bulk
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    AdjustmentKind,
    CategoryKey,
    PaymentMethod,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.ledger.rules.numbering import format_serial_number

_SERIES = "BIL"


class TicketMoney(NamedTuple):
    """Hold money received for a registration, or refunded if negative; ``reference`` is that of the online order."""

    registration_id: int
    amount: Decimal
    paid_on: date
    method: PaymentMethod
    is_online: bool = False
    ticket: str = ""
    reference: str = ""


class TicketLedger:
    """Write the receivables and transactions of registrations within one unit of work."""

    def __init__(self, unit: WriteUnit) -> None:
        self._unit = unit
        self._session = unit.session
        self._today = load_today(unit)
        self.open_on = load_first_unlocked_date(unit.session)
        self._category_ids: dict[CategoryKey, int] = {}
        self._events: dict[int, Event] = {}

    def insert_registrations(self, rows: Sequence[dict[str, Any]]) -> list[int]:
        """Bulk-insert registrations, given as column values, with the receivables of those that have a price."""
        for row in rows:
            row["receivable_id"] = None
        priced = [row for row in rows if row["price"]]
        for row, id_ in zip(priced, self._insert_receivables([SimpleNamespace(**row) for row in priced]), strict=True):
            row["receivable_id"] = id_
        return self._unit.insert_rows(Registration, rows)

    def create_receivables(self, rows: Iterable[Registration]) -> None:
        """Give a receivable to each registration that has none, even if it owes nothing."""
        missing = [row for row in rows if row.receivable_id is None]
        for row, id_ in zip(missing, self._insert_receivables(missing), strict=True):
            row.receivable_id = id_
        self._session.flush()

    def sync(self, condition: ColumnElement[bool]) -> None:
        """Make the receivables of the matching registrations say what is owed, by whom and when.

        Raises ``InvoiceImmutableError`` if that changes the price or the debtor of an invoiced place.
        """
        changes = select(func.coalesce(func.sum(ReceivableAdjustment.amount), 0, type_=Cents)).where(
            ReceivableAdjustment.receivable_id == TicketReceivable.id, ReceivableAdjustment.is_automatic
        )
        has_history = or_(
            *(exists().where(kind.receivable_id == TicketReceivable.id) for kind in (InvoiceItem, ReceivableAdjustment))
        )
        query = (
            select(Registration, TicketReceivable, changes.scalar_subquery(), has_history)
            .outerjoin(TicketReceivable, TicketReceivable.id == Registration.receivable_id)
            .where(condition, (Registration.price > ZERO) | Registration.receivable_id.is_not(None))
            .order_by(Registration.id)
            .execution_options(populate_existing=True)  # an undo rewrites rows behind the ORM
        )
        records = self._session.execute(query).all()
        self.create_receivables(row for row, *_others in records if self._compute_owed(row))
        for row, receivable, change, is_invoiced_or_adjusted in records:
            if receivable is None:
                continue
            self._update_labels(row, receivable)
            if is_invoiced_or_adjusted or receivable.called_on < self.open_on:
                self._adjust_to_price(row, receivable, receivable.amount + change)
            else:
                receivable.amount = self._compute_owed(row)
        self._session.flush()

    def limit_kept_amounts(self, receivable_ids: Collection[int]) -> None:
        """Lower the overpayments that were kept to what is still overpaid, after a refund or a cancelled payment."""
        for receivable_id in receivable_ids:
            kept = self._sum_manual_adjustments(receivable_id)
            amount, paid = load_amount_and_paid(self._session, receivable_id)
            if (excess := min(kept, amount - paid)) > 0:
                self.adjust(self._unit.get(TicketReceivable, receivable_id), -excess)

    def adjust(
        self, receivable: TicketReceivable, amount: Decimal, reason: str = "", *, is_automatic: bool = False
    ) -> None:
        """Change what a place owes from today on."""
        self._unit.add(
            ReceivableAdjustment(
                receivable_id=receivable.id,
                kind=AdjustmentKind.COMPLEMENT if amount > 0 else AdjustmentKind.REDUCTION,
                amount=amount,
                reason=reason,
                noted_on=max(self._today, self.open_on),
                is_automatic=is_automatic,
            )
        )
        self._unit.touch(receivable)

    def insert_money(self, entries: Sequence[TicketMoney], *, is_numbered: bool = True) -> None:
        """Bulk-insert payments and refunds. One dated in the locked period counts from the first open date."""
        if not entries:
            return
        ids = {entry.registration_id for entry in entries}
        span = Registration.id.between(min(ids), max(ids))
        unbooked = self._session.scalars(select(Registration).where(span, Registration.receivable_id.is_(None)))
        self.create_receivables([row for row in unbooked if row.id in ids])
        columns = TicketReceivable.id, TicketReceivable.party_id, TicketReceivable.counterparty
        query = select(Registration.id, *columns, TicketReceivable.description).where(span)
        debts = {row[0]: row[1:] for row in self._session.execute(query.join_from(Registration, TicketReceivable))}
        # The file may come from any ticket site, so a new account gets no name.
        online_id = get_online_account_id(self._unit, "") if any(entry.is_online for entry in entries) else None
        incoming = []
        for entry in entries:
            receivable_id, party_id, counterparty, description = debts[entry.registration_id]
            values = {
                "kind": TransactionKind.PAYMENT if is_numbered and entry.amount > 0 else TransactionKind.OTHER,
                "account_id": online_id if entry.is_online else None,
                "paid_on": entry.paid_on,
                "booked_on": max(entry.paid_on, self.open_on),
                "deposit_from": entry.paid_on if entry.method is PaymentMethod.CHEQUE else None,
                "amount": entry.amount,
                "method": entry.method,
                "description": description,
                "party_id": party_id,
                "payer": counterparty,
                "reference": entry.reference,
                "ticket": entry.ticket,
            }
            incoming.append(IncomingMoney(values, [SplitDraft(entry.amount, receivable_id)]))
        receive_money_in_bulk(self._unit, incoming)

    def _take_references(self, count: int) -> list[str]:
        if not count:
            return []
        series = f"{_SERIES}-{self._today.year}"
        first = self._unit.take_number(series)
        self._unit.reserve_numbers(series, first + count - 1)
        return [format_serial_number(series, number) for number in range(first, first + count)]

    def _insert_receivables(self, rows: Sequence[Any]) -> list[int]:
        values = []
        for row, reference in zip(rows, self._take_references(len(rows)), strict=True):
            event = self._get_event(row)
            day = event.first_day
            zone = ZoneInfo(event.time_zone)
            called_on = max(self.open_on, min(day, row.registered_at.astimezone(zone).date()))
            values.append(
                {
                    "kind": ReceivableKind.TICKET,
                    "reference": reference,
                    "party_id": row.organisation_id or row.person_id,
                    "counterparty": _get_counterparty(row),
                    "description": _describe(event, row),
                    "finance_category_id": self._get_category_id(event),
                    "event_id": event.id,
                    "amount": self._compute_owed(row),
                    "called_on": called_on,
                    "starts_on": day,
                    "ends_on": _get_last_day(event),
                    "due_on": max(day, called_on),
                }
            )
        return self._unit.insert_rows(TicketReceivable, values)

    def _update_labels(self, row: Registration, receivable: TicketReceivable) -> None:
        """Update a receivable's text, debtor, dates and category, as far as the lock allows."""
        event = self._get_event(row)
        party_id = row.organisation_id or row.person_id
        day = event.first_day
        is_open = receivable.called_on >= self.open_on
        receivable.description = _describe(event, row)
        if party_id != receivable.party_id:
            invoiced_party = (
                select(Invoice.party_id).join(InvoiceItem).where(InvoiceItem.receivable_id == receivable.id)
            )
            if self._session.scalar(invoiced_party.order_by(Invoice.id.desc()).limit(1)) != party_id:
                check_not_invoiced(self._unit, receivable)
            if self._is_unlocked(receivable):
                receivable.party_id = party_id
            elif receivable.party_id is not None:
                receivable.booked_to = receivable.booked_to or receivable.party_id
                receivable.party_id = party_id
        if receivable.party_id == party_id:
            receivable.counterparty = _get_counterparty(row)
        if is_open:
            receivable.called_on = max(self.open_on, min(day, receivable.called_on))
        if is_open or min(day, receivable.starts_on) >= self.open_on:
            receivable.starts_on = day
            receivable.ends_on = _get_last_day(event)
            receivable.due_on = max(day, receivable.called_on)
        if receivable.finance_category_id != self._get_category_id(event) and self._is_unlocked(receivable):
            receivable.finance_category_id = self._get_category_id(event)

    def _adjust_to_price(self, row: Registration, receivable: TicketReceivable, former: Decimal) -> None:
        """Follow a new price or state. That ends a waiver, and a kept amount stays only as far as it is overpaid."""
        if (owed := self._compute_owed(row)) == former:
            return
        if owed:
            check_not_invoiced(self._unit, receivable)
        else:
            credit_active_invoice(self._unit, receivable, _("Place cancelled"))
        self.adjust(receivable, owed - former, "" if owed else _("Place cancelled"), is_automatic=True)
        if (manual := self._sum_manual_adjustments(receivable.id)) < 0:
            self.adjust(receivable, -manual)
        elif manual:
            self.limit_kept_amounts([receivable.id])

    def _sum_manual_adjustments(self, receivable_id: int) -> Decimal:
        query = select(func.sum(ReceivableAdjustment.amount, type_=Cents))
        return self._session.scalar(query.filter_by(receivable_id=receivable_id, is_automatic=False)) or ZERO

    def _is_unlocked(self, receivable: TicketReceivable) -> bool:
        """Return whether neither a receivable nor any of its payments is in the locked period."""
        locked = select_splits(Split.id).where(
            Split.receivable_id == receivable.id, Transaction.booked_on < self.open_on
        )
        return receivable.called_on >= self.open_on and self._session.scalar(locked.limit(1)) is None

    def _compute_owed(self, row: Any) -> Decimal:
        is_charged = row.state in CHARGED_STATES and self._get_event(row).state is not EventState.CANCELLED
        return Decimal(row.price) if is_charged else ZERO

    def _get_event(self, row: Any) -> Event:
        if row.event_id not in self._events:
            self._events[row.event_id] = self._session.get_one(Event, row.event_id, populate_existing=True)
        return self._events[row.event_id]

    def _get_category_id(self, event: Event) -> int:
        key = CategoryKey.SERVICES if event.kind is EventKind.TRAINING else CategoryKey.EVENTS
        if key not in self._category_ids:
            self._category_ids[key] = load_category_id(self._session, key)
        return self._category_ids[key]


def _get_last_day(event: Event) -> date:
    return event.ends_at.astimezone(ZoneInfo(event.time_zone)).date()


def _get_counterparty(row: Any) -> str:
    return "" if row.organisation_id or row.person_id else str(row.organisation_name or row.name)


def _describe(event: Event, row: Any) -> str:
    return f"{event.title} – {row.name}"

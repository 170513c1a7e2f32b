"""Keep the book in step with registrations: what each place owes, and the money received for many at once."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from decimal import Decimal
from functools import cached_property
from itertools import zip_longest
from types import SimpleNamespace
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, exists, func, or_, select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.db.column_types import Cents
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_financial_years, load_first_unlocked_date, load_today
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.tickets import IS_MANUAL_ADJUSTMENT
from secretariat.features.events.rules.events import (
    CHARGED_STATES,
    EventKind,
    EventState,
    RegistrationState,
    get_registration_day,
)
from secretariat.features.events.rules.participant_import.match_types import ParticipantCandidate
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.corrections import announce_correction_date, ask_if_new_fact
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
from secretariat.features.ledger.queries.conditions import select_splits
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.receiving import IncomingMoney, get_or_create_online_account_id, receive_money_in_bulk
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    AdjustmentKind,
    CategoryKey,
    PaymentMethod,
    ReceivableKind,
    TransactionKind,
)
from secretariat.features.ledger.rules.numbering import format_serial_number

ANY_TICKET_SITE = ""
"""The name given to a new online account: none, because a list may come from any ticket site."""

_SERIES = "BIL"

_Place = Registration | SimpleNamespace
"""A registration, or the column values of one that is about to be inserted in bulk."""


class TicketMoney(NamedTuple):
    """Hold money received for a registration, or refunded if negative; ``reference`` is that of the online order.

    ``other_shares`` are the (registration id, amount) that the same payment also pays. ``payer`` is by default the
    debtor of the registration.
    """

    registration_id: int
    amount: Decimal
    paid_on: date
    method: PaymentMethod
    is_online: bool = False
    ticket: str = ""
    reference: str = ""
    other_shares: Sequence[tuple[int, Decimal]] = ()
    payer: ParticipantCandidate | None = None

    @property
    def shares(self) -> list[tuple[int, Decimal]]:
        return [(self.registration_id, self.amount), *self.other_shares]


class TicketLedger:
    """Write the receivables and transactions of registrations within one unit of work."""

    def __init__(self, unit: WriteUnit) -> None:
        self._unit = unit
        self._session = unit.session
        self._today = load_today(unit)
        self.open_on = load_first_unlocked_date(unit.session)
        self._category_ids: dict[CategoryKey, int] = {}
        self._events: dict[int, Event] = {}
        self._is_new_fact_by_year: dict[date, bool] = {}  # by the first day of the financial year

    def insert_registrations(self, rows: Sequence[dict[str, Any]], paid_days: Sequence[date | None] = ()) -> list[int]:
        """Bulk-insert registrations, given as column values, with the receivables of those that have a price.

        ``paid_days`` gives for each row the date of the first payment that is about to be recorded, if any.
        """
        for row in rows:
            row["receivable_id"] = None

        priced = [row for row in rows if row["price"]]
        days = [day for row, day in zip(rows, paid_days, strict=False) if row["price"]]
        receivable_ids = self._insert_receivables([SimpleNamespace(**row) for row in priced], days)
        for row, id_ in zip(priced, receivable_ids, strict=True):
            row["receivable_id"] = id_

        return self._unit.insert_rows(Registration, rows)

    def create_receivables(self, rows: Iterable[Registration]) -> None:
        """Give a receivable to each registration that has none, even if it owes nothing."""
        missing = [row for row in rows if row.receivable_id is None]
        for row, id_ in zip(missing, self._insert_receivables(missing), strict=True):
            row.receivable_id = id_
        self._session.flush()

    def record_change(self, condition: ColumnElement[bool], changed_on: date | None = None) -> None:
        """Book the user's change to the matching registrations, as having happened on ``changed_on``.

        Without a date the change corrects a mistake, and the user is asked if the financial year would differ. Raises
        ``ValidationError`` for a future date.
        """
        check_past_date("changed_on", changed_on, self._today)
        self._session.flush()
        self.sync(condition, changed_on, may_ask=True)

    def sync(self, condition: ColumnElement[bool], changed_on: date | None = None, *, may_ask: bool = False) -> None:
        """Make the receivables of the matching registrations say what is owed, by whom and when.

        Raises ``InvoiceImmutableError`` if that raises the price or changes the debtor of an invoiced place.
        """
        adjustments = select(func.coalesce(func.sum(ReceivableAdjustment.amount), 0, type_=Cents)).where(
            ReceivableAdjustment.receivable_id == TicketReceivable.id, ReceivableAdjustment.is_automatic
        )
        query = (
            select(Registration, TicketReceivable, adjustments.scalar_subquery(), _has_history())
            .outerjoin(TicketReceivable, TicketReceivable.id == Registration.receivable_id)
            .where(condition, (Registration.price > ZERO) | Registration.receivable_id.is_not(None))
            .order_by(Registration.id)
            .execution_options(populate_existing=True)  # an undo rewrites rows behind the ORM
        )
        records = self._session.execute(query).all()
        self.create_receivables(row for row, *_others in records if self._compute_owed(row))

        for row, receivable, adjusted_amount, has_history in records:
            if receivable is None:  # it was just created, or nothing is owed
                continue
            self._update_labels(row, receivable)
            former = receivable.amount + adjusted_amount
            owed = self._compute_owed(row, former)
            if owed == former:
                continue

            on = receivable.called_on
            if has_history:
                self._lower_invoice(row, receivable, former, owed)
                on = self._load_last_change_date(receivable)
            if changed_on is not None:
                on = changed_on
            elif may_ask:
                on = self._choose_date(on)

            # The amount is rewritten only for an unlocked place without history, corrected from its first day.
            if has_history or on != receivable.called_on or on < self.open_on:
                self._adjust_to_price(receivable, former, owed, on)
            else:
                receivable.amount = owed
        self._session.flush()

    def was_owed_at_closing(self, place: Registration) -> bool:
        """Return whether a place was still owed at the end of a financial year, and cancelled in a later one.

        False if the place is locked, was invoiced, or has any other adjustment than that cancellation.
        """
        adjustments = self._load_adjustments(place)
        if len(adjustments) != 1 or adjustments[0].amount != -place.price:
            return False

        (cancellation,) = adjustments
        receivable = self._unit.get(TicketReceivable, cancellation.receivable_id)
        spans_years = receivable.called_on < self._financial_years.find(cancellation.noted_on).starts_on
        invoiced = select(InvoiceItem.id).filter_by(receivable_id=receivable.id).limit(1)
        return spans_years and self._is_unlocked(receivable) and self._session.scalar(invoiced) is None

    def has_had_money(self, place: Registration) -> bool:
        """Return whether any payment or refund was ever allocated to a place."""
        return self._session.scalar(select(Split.id).filter_by(receivable_id=place.receivable_id).limit(1)) is not None

    def correct_cancelled_price(self, place: Registration, price: Decimal) -> None:
        """Correct the debt of a place for which :meth:`was_owed_at_closing` holds, unless the price is a new fact."""
        (cancellation,) = self._load_adjustments(place)
        receivable = self._unit.get(TicketReceivable, cancellation.receivable_id)
        if self._choose_date(receivable.called_on) != receivable.called_on:
            return

        receivable.amount = price
        if price:
            cancellation.amount = -price
        else:
            self._unit.delete(cancellation)

    def _load_adjustments(self, place: Registration) -> Sequence[ReceivableAdjustment]:
        return self._session.scalars(select(ReceivableAdjustment).filter_by(receivable_id=place.receivable_id)).all()

    def date_debts(self, receivable_ids: Collection[int]) -> None:
        """Date the debts of places from their registration or, if it is earlier, from their first payment."""
        first_paid = select_splits(func.min(Transaction.paid_on)).where(
            Split.receivable_id == TicketReceivable.id, Transaction.booked_on.is_not(None)
        )
        query = (
            select(Registration.event_id, Registration.registered_at, TicketReceivable.id, TicketReceivable.called_on)
            .add_columns(first_paid.scalar_subquery().label("paid_on"), _has_history().label("has_history"))
            .join_from(Registration, TicketReceivable)
            .where(TicketReceivable.id.between(min(receivable_ids), max(receivable_ids)))
            .where(TicketReceivable.called_on >= self.open_on)
        )

        for row in self._session.execute(query).all():
            if row.id not in receivable_ids:
                continue
            event = self._load_event(row.event_id)
            registered_on = get_registration_day(row.registered_at, event.first_day, event.time_zone)
            day = max(self.open_on, min(registered_on, row.paid_on or date.max))
            if day < row.called_on or (day > row.called_on and not row.has_history):
                self._unit.get(TicketReceivable, row.id).called_on = day
        self._session.flush()

    def keep_overpayment(self, receivable: TicketReceivable, amount: Decimal, kept_on: date | None) -> None:
        """Keep money that was to be refunded, by default from the day of the event, and never before it came.

        Raises ``ValidationError`` for a future date.
        """
        check_past_date("changed_on", kept_on, self._today)
        day = kept_on or min(self._today, receivable.starts_on)
        self.adjust(receivable, amount, max(day, self._load_last_money_date(receivable)), _("Kept by the association"))

    def limit_kept_amounts(self, receivable_ids: Collection[int]) -> None:
        """Lower the overpayments that were kept to what is still overpaid, after a refund or a cancelled payment."""
        for receivable_id in receivable_ids:
            kept = self._sum_manual_adjustments(receivable_id)
            amount, paid = load_amount_and_paid(self._session, receivable_id)
            excess = min(kept, amount - paid)
            if excess > 0:
                receivable = self._unit.get(TicketReceivable, receivable_id)
                self.adjust(receivable, -excess, self._load_last_money_date(receivable))

    def adjust(
        self, receivable: TicketReceivable, amount: Decimal, on: date, reason: str = "", *, is_automatic: bool = False
    ) -> None:
        """Change what a place owes from a date on, but not before its last change, invoice or credit note."""
        self._unit.add(
            ReceivableAdjustment(
                receivable_id=receivable.id,
                kind=AdjustmentKind.COMPLEMENT if amount > 0 else AdjustmentKind.REDUCTION,
                amount=amount,
                reason=reason,
                noted_on=self._announce_open_date(max(on, self._load_last_change_date(receivable))),
                is_automatic=is_automatic,
            )
        )
        self._unit.touch(receivable)

    def insert_money(self, entries: Sequence[TicketMoney], *, is_numbered: bool = True) -> list[int]:
        """Bulk-insert payments and refunds, and return their ids. A locked one counts from the first open date."""
        if not entries:
            return []

        ids = {id_ for entry in entries for id_, _amount in entry.shares}
        span = Registration.id.between(min(ids), max(ids))
        unbooked = self._session.scalars(select(Registration).where(span, Registration.receivable_id.is_(None)))
        self.create_receivables([row for row in unbooked if row.id in ids])

        query = (
            select(
                Registration.id.label("registration_id"),
                TicketReceivable.id,
                TicketReceivable.party_id,
                TicketReceivable.counterparty,
                TicketReceivable.description,
            )
            .join_from(Registration, TicketReceivable)
            .where(span)
        )
        debts = {row.registration_id: row for row in self._session.execute(query)}

        has_online_money = any(entry.is_online for entry in entries)
        online_id = get_or_create_online_account_id(self._unit, ANY_TICKET_SITE) if has_online_money else None

        incoming = []
        for entry in entries:
            debt = debts[entry.registration_id]
            splits = [SplitDraft(amount, debts[id_].id) for id_, amount in entry.shares]
            values = {
                "kind": TransactionKind.PAYMENT if is_numbered and entry.amount > 0 else TransactionKind.OTHER,
                "account_id": online_id if entry.is_online else None,
                "paid_on": entry.paid_on,
                "booked_on": max(entry.paid_on, self.open_on),
                "amount": sum(split.amount for split in splits),
                "method": entry.method,
                "description": debt.description,
                "party_id": debt.party_id,
                "payer": debt.counterparty,
                "reference": entry.reference,
                "ticket": entry.ticket,
            }
            if entry.payer is not None:
                values |= {"party_id": _get_debtor_id(entry.payer), "payer": _get_counterparty(entry.payer)}
            incoming.append(IncomingMoney(values, splits))
        return receive_money_in_bulk(self._unit, incoming)

    def _take_references(self, count: int) -> list[str]:
        if not count:
            return []
        series = f"{_SERIES}-{self._today.year}"
        first = self._unit.take_number(series)
        self._unit.reserve_numbers(series, first + count - 1)
        return [format_serial_number(series, number) for number in range(first, first + count)]

    def _insert_receivables(self, rows: Sequence[_Place], paid_days: Sequence[date | None] = ()) -> list[int]:
        values = []
        for row, reference, paid_on in zip_longest(rows, self._take_references(len(rows)), paid_days):
            event = self._load_event(row.event_id)
            day = event.first_day
            called_on = self._announce_open_date(get_registration_day(row.registered_at, day, event.time_zone))
            if paid_on is not None:
                called_on = max(self.open_on, min(called_on, paid_on))

            values.append(
                {
                    "kind": ReceivableKind.TICKET,
                    "reference": reference,
                    "party_id": _get_debtor_id(row),
                    "counterparty": _get_counterparty(row),
                    "description": _describe(event, row),
                    "finance_category_id": self._load_category_id(event),
                    "event_id": event.id,
                    "taxation": event.taxation,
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
        event = self._load_event(row.event_id)
        receivable.description = _describe(event, row)
        if receivable.taxation is not event.taxation and self._is_unlocked(receivable):
            receivable.taxation = event.taxation

        party_id = _get_debtor_id(row)
        if party_id != receivable.party_id:
            self._change_debtor(receivable, party_id)
        if receivable.party_id == party_id:
            receivable.counterparty = _get_counterparty(row)

        day = event.first_day
        is_open = receivable.called_on >= self.open_on
        if is_open:
            receivable.called_on = max(self.open_on, min(day, receivable.called_on))
        if is_open or min(day, receivable.starts_on) >= self.open_on:
            receivable.starts_on = day
            receivable.ends_on = _get_last_day(event)
            receivable.due_on = max(day, receivable.called_on)

        category_id = self._load_category_id(event)
        if receivable.finance_category_id != category_id and self._is_unlocked(receivable):
            receivable.finance_category_id = category_id

    def _change_debtor(self, receivable: TicketReceivable, party_id: int | None) -> None:
        """Charge a place to another party. A locked one stays booked to its first, and unchanged if it had none."""
        invoiced_party = select(Invoice.party_id).join(InvoiceItem).where(InvoiceItem.receivable_id == receivable.id)
        if self._session.scalar(invoiced_party.order_by(Invoice.id.desc()).limit(1)) != party_id:
            check_not_invoiced(self._unit, receivable)

        if self._is_unlocked(receivable):
            receivable.party_id = party_id
        elif receivable.party_id is not None:
            receivable.booked_to = receivable.booked_to or receivable.party_id
            receivable.party_id = party_id

    def _lower_invoice(self, row: Registration, receivable: TicketReceivable, former: Decimal, owed: Decimal) -> None:
        """Credit on its invoice what a place no longer owes, and refuse to raise an invoiced one."""
        # What an earlier credit note took off is a manual adjustment, which the new price replaces.
        invoiced = former + min(self._sum_manual_adjustments(receivable.id), ZERO)
        if owed > invoiced:
            check_not_invoiced(self._unit, receivable)
        elif owed < invoiced:
            reason = _("Price changed") if owed == row.price else _("Place cancelled")
            credit_active_invoice(self._unit, receivable, reason, decrease=invoiced - owed)

    def _adjust_to_price(self, receivable: TicketReceivable, former: Decimal, owed: Decimal, on: date) -> None:
        """Follow a new price or state. That ends a waiver, and a kept amount stays only as far as it is overpaid."""
        # A place typed after its event may have been given up before it.
        receivable.called_on = min(receivable.called_on, max(on, self.open_on))
        self.adjust(receivable, owed - former, on, "" if owed else _("Place cancelled"), is_automatic=True)

        manual_total = self._sum_manual_adjustments(receivable.id)
        if manual_total < 0:
            self.adjust(receivable, -manual_total, on)
        elif manual_total > 0:
            self.limit_kept_amounts([receivable.id])

    def _choose_date(self, fact_on: date) -> date:
        """Return ``fact_on`` for a mistake, or today. The answer serves all the places of a financial year."""
        year_start = self._financial_years.find(max(fact_on, self.open_on)).starts_on
        if year_start not in self._is_new_fact_by_year:
            self._is_new_fact_by_year[year_start] = ask_if_new_fact(self._unit, fact_on)
        return self._today if self._is_new_fact_by_year[year_start] else fact_on

    @cached_property
    def _financial_years(self) -> FinancialYears:
        return load_financial_years(self._session)

    def _announce_open_date(self, day: date) -> date:
        return day if day >= self.open_on else announce_correction_date(self._unit, day)

    def _load_last_change_date(self, receivable: TicketReceivable) -> date:
        adjusted = select(ReceivableAdjustment.noted_on).filter_by(receivable_id=receivable.id)
        invoiced = select(Invoice.issued_on).join(InvoiceItem).where(InvoiceItem.receivable_id == receivable.id)
        days: list[date] = [receivable.called_on, *self._session.scalars(adjusted.union_all(invoiced))]
        return max(days)

    def _load_last_money_date(self, receivable: TicketReceivable) -> date:
        query = select_splits(func.max(Transaction.booked_on)).where(Split.receivable_id == receivable.id)
        last_on: date | None = self._session.scalar(query)
        return last_on or receivable.called_on

    def _sum_manual_adjustments(self, receivable_id: int) -> Decimal:
        query = select(func.sum(ReceivableAdjustment.amount, type_=Cents))
        return self._session.scalar(query.filter_by(receivable_id=receivable_id).where(IS_MANUAL_ADJUSTMENT)) or ZERO

    def _is_unlocked(self, receivable: TicketReceivable) -> bool:
        """Return whether neither a receivable nor any of its payments is in the locked period."""
        locked = select_splits(Split.id).where(
            Split.receivable_id == receivable.id, Transaction.booked_on < self.open_on
        )
        return receivable.called_on >= self.open_on and self._session.scalar(locked.limit(1)) is None

    def _compute_owed(self, row: _Place, former: Decimal = ZERO) -> Decimal:
        """Return what a place owes, given what it owed so far."""
        event = self._load_event(row.event_id)
        if event.state is EventState.CANCELLED:
            return ZERO

        is_charged = row.state in CHARGED_STATES
        if row.state is RegistrationState.EXCUSED and former:
            # An excuse frees a seat at a dinner, but does not end an order for a training or an invoiced place.
            is_invoiced = exists().where(InvoiceItem.receivable_id == row.receivable_id)
            is_charged = event.kind is EventKind.TRAINING or bool(self._session.scalar(select(is_invoiced)))
        return Decimal(row.price) if is_charged else ZERO

    def _load_event(self, event_id: int) -> Event:
        if event_id not in self._events:
            self._events[event_id] = self._session.get_one(Event, event_id, populate_existing=True)
        return self._events[event_id]

    def _load_category_id(self, event: Event) -> int:
        key = CategoryKey.SERVICES if event.kind is EventKind.TRAINING else CategoryKey.EVENTS
        if key not in self._category_ids:
            self._category_ids[key] = load_category_id(self._session, key)
        return self._category_ids[key]


def check_past_date(field: str, day: date | None, today: date) -> None:
    """Raise ``ValidationError`` on a field whose date is in the future."""
    if day is not None and day > today:
        raise ValidationError(
            {field: UserError(N_("This date is in the future. Enter today’s date or an earlier one."))}
        )


def _has_history() -> ColumnElement[bool]:
    """Build the condition that a place was invoiced or adjusted, so that its first amount must stay."""
    kinds = (InvoiceItem, ReceivableAdjustment)
    return or_(*(exists().where(kind.receivable_id == TicketReceivable.id) for kind in kinds))


def _get_last_day(event: Event) -> date:
    return event.ends_at.astimezone(ZoneInfo(event.time_zone)).date()


def _get_debtor_id(row: _Place | ParticipantCandidate) -> int | None:
    """Return the party that is charged for a place: the organisation, else the person; None for a guest."""
    party_id: int | None = row.organisation_id or row.person_id
    return party_id


def _get_counterparty(row: _Place | ParticipantCandidate) -> str:
    """Return the name under which a guest is charged; empty for a party of the directory."""
    if _get_debtor_id(row) is not None:
        return ""
    return row.organisation_name or row.name


def _describe(event: Event, row: _Place) -> str:
    return f"{event.title} – {row.name}"

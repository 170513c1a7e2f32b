"""Record the money of an imported participant list. Tickets paid online are items of their order.

See docs/design/imports.md#online-orders.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.importing.online_orders import OrderRecorder
from secretariat.features.dues.importing.order_lists import RefundDates, save_order_list
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.online_orders import load_paid_references
from secretariat.features.events.models import Registration
from secretariat.features.events.rules.participant_import.participant_line import TicketOrderState
from secretariat.features.events.rules.participant_import.plan_types import (
    ParticipantImportContext,
    ParticipantImportStep,
    RegistrationKey,
)
from secretariat.features.events.ticket_ledger import ANY_TICKET_SITE, TicketLedger, TicketMoney
from secretariat.features.ledger.bank_matches import acquire_bank_lock
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.receiving import get_or_create_online_account_id


class TicketListRecorder:
    """Record the payments and refunds of a list whose registrations are saved; ``ids`` gives these by key."""

    def __init__(
        self, unit: WriteUnit, event_id: int, context: ParticipantImportContext, ids: Mapping[RegistrationKey, int]
    ) -> None:
        self._unit = unit
        self._event_id = event_id
        self._context = context
        self._ids = ids
        self._ledger = TicketLedger(unit)
        self._refund_dates = RefundDates(unit)
        self._payment_ids: dict[str, int] = {}  # by step id

    def record(self, steps: Sequence[ParticipantImportStep]) -> None:
        """Record the money of the steps as payments, refunds and order items."""
        sold = [step for step in steps if step.sold_for and step.line.is_online and step.line.reference]
        paid_references: set[str] = set()
        if sold:
            acquire_bank_lock(self._unit)
            paid_references = load_paid_references(self._unit.session)
        paid_step_ids = {step.id for step in sold if step.line.reference in paid_references}

        # Until the list of payments names an order, its tickets count as paid on its day.
        entries = {}
        refunded_item_ids = set()
        for step in steps:
            if step.replaced_payment is not None:
                self._adopt_typed_payment(step)
            elif item_id := self._find_refunded_item_id(step):
                refunded_item_ids.add(item_id)
            elif step.money and step.id not in paid_step_ids:
                entries[step.id] = self._build_money(step)
        self._payment_ids.update(zip(entries, self._ledger.insert_money(list(entries.values())), strict=True))

        item_ids = self._insert_items(sold)
        if paid_step_ids or refunded_item_ids:
            recorder = OrderRecorder(self._unit)
            recorder.record_tickets_list({item_ids[step_id] for step_id in paid_step_ids}, refunded_item_ids)
            self._unit.notices.extend(recorder.notes + recorder.advice)

        if sold or refunded_item_ids:
            lines = (match.line for match in self._context.lines)
            save_order_list(self._unit, (line.reference for line in lines if line.order is TicketOrderState.STANDS))

        # A list may be imported long after its orders, and no commit step sees payments that are inserted in bulk.
        if any(step.sold_for for step in steps):
            places = self._unit.session.scalars(select(Registration.receivable_id).filter_by(event_id=self._event_id))
            self._ledger.date_debts(set(filter(None, places)))

    def _get_registration_id(self, step: ParticipantImportStep) -> int:
        assert step.registration is not None
        return self._ids[step.registration.key]

    def _build_money(self, step: ParticipantImportStep) -> TicketMoney:
        assert step.registration is not None
        line = step.line
        day = self._context.get_order_date(line)
        if step.money < 0 and not step.registration.get_refund_day(line):
            paid_on = step.registration.first_paid_on or line.ordered_on or day
            day = self._refund_dates.ask(line.reference, step.name, -step.money, paid_on)

        return TicketMoney(
            registration_id=self._get_registration_id(step),
            amount=step.money,
            paid_on=min(day, self._context.today),
            method=line.method,
            is_online=line.is_online,
            ticket=line.ticket,
            reference=line.reference,
        )

    def _adopt_typed_payment(self, step: ParticipantImportStep) -> None:
        """Link a payment that was typed by hand to the step's ticket, and move it to the online account if possible."""
        assert step.replaced_payment is not None
        payment = self._unit.get(Transaction, step.replaced_payment.id)
        payment.ticket = step.line.ticket
        payment.reference = payment.reference or step.line.reference
        self._payment_ids[step.id] = payment.id

        is_open = payment.paid_on >= self._ledger.open_on
        if step.line.is_online and step.replaced_payment.is_editable and payment.account_id and is_open:
            payment.account_id = get_or_create_online_account_id(self._unit, ANY_TICKET_SITE)

    def _find_refunded_item_id(self, step: ParticipantImportStep) -> int | None:
        """Return the item that a step refunds whole. A negative line has its own date and amount, so it has none."""
        if step.money >= 0 or step.line.is_given_back or step.registration is None or step.registration.refunds:
            return None
        place = self._unit.get(Registration, self._get_registration_id(step))
        query = select(OrderItem.id).filter_by(receivable_id=place.receivable_id, ticket=step.line.ticket)
        return self._unit.session.scalar(query.where(~OrderItem.is_refunded))

    def _insert_items(self, steps: Sequence[ParticipantImportStep]) -> dict[str, int]:
        """Store the tickets that steps sell, and return the ids of the items by step id."""
        if not steps:
            return {}

        session = self._unit.session
        sold_ids = set(map(self._get_registration_id, steps))
        without_debt = session.scalars(select(Registration).filter_by(event_id=self._event_id, receivable_id=None))
        self._ledger.create_receivables([place for place in without_debt if place.id in sold_ids])
        places = select(Registration.id, Registration.receivable_id).filter_by(event_id=self._event_id)
        receivable_ids = dict(session.execute(places).all())

        rows: dict[str, dict[str, Any]] = {}
        for step in steps:
            rows[step.id] = {
                "reference": step.line.reference,
                "ticket": step.line.ticket,
                "ordered_on": self._context.get_order_date(step.line),
                "method": step.line.method,
                "amount": step.sold_for,
                "receivable_id": receivable_ids[self._get_registration_id(step)],
                "payment_id": self._payment_ids.get(step.id),
            }
        return dict(zip(rows, self._unit.insert_rows(OrderItem, list(rows.values())), strict=True))

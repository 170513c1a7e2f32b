"""Record the money of an imported participant list. Tickets paid online are items of their order.

See docs/design/imports.md#online-orders.
"""

from collections.abc import Iterable, Mapping, Sequence

from sqlalchemy import select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues.importing.online_orders import OrderRecorder
from secretariat.features.dues.importing.order_lists import RefundDates, save_order_list
from secretariat.features.dues.models import OrderItem
from secretariat.features.dues.queries.online_orders import load_paid_references
from secretariat.features.dues.service.payment_checks import validate_money
from secretariat.features.events.models import Registration
from secretariat.features.events.rules.participant_import.plain_lines import ListedTicketPayment
from secretariat.features.events.rules.participant_import.plan_types import RegistrationKey
from secretariat.features.events.rules.tickets import TicketPaymentEntry
from secretariat.features.events.ticket_ledger import ANY_TICKET_SITE, TicketLedger, TicketMoney
from secretariat.features.ledger.bank_matches import acquire_bank_lock
from secretariat.features.ledger.models import Transaction
from secretariat.features.ledger.receiving import get_or_create_online_account_id


class TicketListRecorder:
    """Record the payments and refunds of a list whose registrations are saved; ``ids`` gives these by key."""

    def __init__(self, unit: WriteUnit, event_id: int, ids: Mapping[RegistrationKey, int]) -> None:
        self._unit = unit
        self._event_id = event_id
        self._ids = ids
        self._ledger = TicketLedger(unit)
        self._refund_dates = RefundDates(unit)
        self._payment_ids: dict[int, int] = {}  # by the rank of the line

    def record(self, lines: Sequence[ListedTicketPayment], valid_references: Iterable[str]) -> None:
        """Record the lines as payments, refunds and order items."""
        sold = {rank: line for rank, line in enumerate(lines) if line.sold_for and line.is_online and line.reference}
        paid_references: set[str] = set()
        if sold:
            acquire_bank_lock(self._unit)
            paid_references = load_paid_references(self._unit.session)
        paid_ranks = {rank for rank, line in sold.items() if line.reference in paid_references}

        # Until the list of payments names an order, its tickets count as paid on its day.
        entries = {}
        refunded_item_ids = set()
        for rank, line in enumerate(lines):
            if line.typed_payment is not None:
                self._adopt_typed_payment(line, line.typed_payment)
                self._payment_ids[rank] = line.typed_payment.id
            elif item_id := self._find_refunded_item_id(line):
                refunded_item_ids.add(item_id)
            elif line.amount and rank not in paid_ranks:
                entries[rank] = self._build_money(line)

        currency = load_currency(self._unit.session)
        today = load_today(self._unit)
        for money in entries.values():
            if money.amount > 0:
                validate_money(money.amount, money.paid_on, currency, today)
        self._payment_ids.update(zip(entries, self._ledger.insert_money(list(entries.values())), strict=True))

        item_ids = self._insert_items(sold)
        if paid_ranks or refunded_item_ids:
            recorder = OrderRecorder(self._unit)
            recorder.record_tickets_list({item_ids[rank] for rank in paid_ranks}, refunded_item_ids)
            self._unit.notices.extend(recorder.notes + recorder.advice)

        if sold or refunded_item_ids:
            save_order_list(self._unit, valid_references)

        # A list may be imported long after its orders, and no commit step sees payments that are inserted in bulk.
        if any(line.sold_for for line in lines):
            places = self._unit.session.scalars(select(Registration.receivable_id).filter_by(event_id=self._event_id))
            self._ledger.date_debts(set(filter(None, places)))

    def _build_money(self, line: ListedTicketPayment) -> TicketMoney:
        day = line.paid_on
        if not line.is_dated:
            day = self._refund_dates.ask(line.reference, line.name, -line.amount, day)

        return TicketMoney(
            registration_id=self._ids[line.place_key],
            amount=line.amount,
            paid_on=day,
            method=line.method,
            is_online=line.is_online,
            ticket=line.ticket,
            reference=line.reference,
            other_shares=[(self._ids[key], amount) for key, amount in line.other_shares],
            payer=line.payer,
        )

    def _adopt_typed_payment(self, line: ListedTicketPayment, typed: TicketPaymentEntry) -> None:
        """Link a payment that was typed by hand to the line's ticket, and move it to the online account if possible."""
        payment = self._unit.get(Transaction, typed.id)
        payment.ticket = line.ticket
        payment.reference = payment.reference or line.reference

        is_open = payment.paid_on >= self._ledger.open_on
        if line.is_online and typed.is_editable and payment.account_id and is_open:
            payment.account_id = get_or_create_online_account_id(self._unit, ANY_TICKET_SITE)

    def _find_refunded_item_id(self, line: ListedTicketPayment) -> int | None:
        """Return the item that a line refunds whole. A negative line has its own date and amount, so it has none."""
        if not line.ends_ticket:
            return None
        place = self._unit.get(Registration, self._ids[line.place_key])
        query = select(OrderItem.id).filter_by(receivable_id=place.receivable_id, ticket=line.ticket)
        return self._unit.session.scalar(query.where(~OrderItem.is_refunded))

    def _insert_items(self, sold: Mapping[int, ListedTicketPayment]) -> dict[int, int]:
        """Store the tickets that lines sell, and return the ids of the items. Both are by the rank of the line."""
        if not sold:
            return {}

        session = self._unit.session
        sold_ids = {self._ids[line.place_key] for line in sold.values()}
        without_debt = session.scalars(select(Registration).filter_by(event_id=self._event_id, receivable_id=None))
        self._ledger.create_receivables([place for place in without_debt if place.id in sold_ids])
        places = select(Registration.id, Registration.receivable_id).filter_by(event_id=self._event_id)
        receivable_ids = dict(session.execute(places).all())

        rows = [
            {
                "reference": line.reference,
                "ticket": line.ticket,
                "ordered_on": line.paid_on,
                "method": line.method,
                "amount": line.sold_for,
                "receivable_id": receivable_ids[self._ids[line.place_key]],
                "payment_id": self._payment_ids.get(rank),
            }
            for rank, line in sold.items()
        ]
        return dict(zip(sold, self._unit.insert_rows(OrderItem, rows), strict=True))

"""Make the book agree with what HelloAsso's lists say of an order, whichever came first.

See docs/design/imports.md#online-orders.
"""

from collections.abc import Collection, Iterable, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.dues.importing.listed_card_payments import ListedCardPayments
from secretariat.features.dues.importing.order_book import OrderBook, OrderPayment
from secretariat.features.dues.importing.order_instalments import OrderInstalments
from secretariat.features.dues.importing.order_lists import load_has_instalments
from secretariat.features.dues.importing.order_money import (
    is_imported_payment,
    is_of_campaign,
    sum_row_amounts,
    take_parts,
)
from secretariat.features.dues.models import Enrolment, OrderItem, OrderRefund
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
    load_orders,
)
from secretariat.features.ledger.bank_matches import acquire_bank_lock
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Account, Payment, Transaction
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.queries.conditions import is_of_payments
from secretariat.features.ledger.reallocations import allocate_anew
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.importing.payment_questions import get_payment_inquiry

_MEMBERSHIP_CAMPAIGN = "adhesion"  # HelloAsso's type of campaign, normalised

_UnpaidItems = tuple[OnlineOrder, Sequence[OrderItem]]


class OrderRecorder:
    """Record the money of online orders within one action. ``notes`` tell the user what she did not ask for."""

    def __init__(self, unit: WriteUnit) -> None:
        acquire_bank_lock(unit)
        self._unit = unit
        self._session = unit.session
        self._book = OrderBook(unit)
        self._orders = load_orders(unit.session)
        self._instalments = OrderInstalments(unit, self._book)
        self._listed_payments = ListedCardPayments(unit, self._book, self._orders)

    @property
    def notes(self) -> list[str]:
        return self._book.notes

    @property
    def advice(self) -> list[str]:
        """Return what is said about the whole list, whereas each note is about one change."""
        return self._book.advice

    @property
    def payment_count(self) -> int:
        return self._book.payment_count

    def record_members_list(self, listed: Sequence[OnlineOrder], refunded_item_ids: Collection[int], year: int) -> None:
        """Record the unsaved items of some orders, whose members are enrolled already, and refund known items.

        ``year`` is the list's season. Raises ``UserError`` if another import has just recorded one of these items.
        """
        orders = [self._orders.setdefault(new.reference, OnlineOrder(new.reference)) for new in listed]
        for order, new in zip(orders, listed, strict=True):
            if {item.party_id for item in order.items} & {item.party_id for item in new.items}:
                raise UserError(N_("Somebody has just imported these orders. Import the file again."))

        recorded_ids = {item.payment_id for new in listed for item in new.items if item.payment_id}
        self._listed_payments.move_online(listed)
        self._refund_listed_items(refunded_item_ids)

        for order, new in zip(orders, listed, strict=True):
            order.payer = new.payer or order.payer
            order.items += new.items
        new_items = [item for new in listed for item in new.items]
        self._book.confirm_enrolments(new_items)

        # A payment that was matched by its payer's name may be on the due that another order pays.
        released = self._release_for_new_items(orders)
        awaited = self._find_awaited_references(listed, year)
        unpaid: list[_UnpaidItems] = []
        for order, new, payments in zip(orders, listed, released, strict=True):
            items = [item for item in new.items if item.payment_id is None]
            is_awaited = order.reference in awaited
            if len(items) == len(new.items) and not (order.lines or order.refunds or order.payments):
                if is_awaited:
                    self._instalments.await_instalments(order, is_unlisted=True)
                else:
                    unpaid.append((order, items))
                continue

            self._assume_paid(unpaid)  # the earlier orders pay first
            unpaid.clear()
            if payments:
                self._listed_payments.cancel_duplicates(new, recorded_ids)
            for payment in payments:
                splits = self._give_to_items(order, payment)
                self._book.refile(order, payment, splits)
            for item in new.items:
                if item.payment_id and all(payment.id != item.payment_id for payment in order.payments):
                    order.payments.append(self._unit.get(Payment, item.payment_id))
            self._instalments.follow_payments_list(order)
            if not is_awaited:
                self._assume_paid([(order, items)])
            self._instalments.await_instalments(order, is_unlisted=is_awaited)
        self._assume_paid(unpaid)

        # Saved last, the items already name their payments. What an item leaves unset takes its column's default.
        rows = (OrderItem.column_values(item).items() for item in new_items)
        self._unit.insert_rows(OrderItem, [{name: value for name, value in row if value is not None} for row in rows])

    def _find_awaited_references(self, listed: Sequence[OnlineOrder], year: int) -> set[str]:
        """Return the new orders whose money is left to the list of payments, since their campaign has instalments."""
        unproven = set()
        for new in listed:
            order = self._orders[new.reference]
            amount = sum_row_amounts(item for item in new.items if item.payment_id is None)
            if order.is_online and amount > 0 and not _has_first_payment(order):
                unproven.add(order.reference)

        inquiry = get_payment_inquiry(self._book.today)
        remembered = load_has_instalments(self._session, year)
        inquiry.asks_instalments = bool(unproven) and remembered is None
        if not inquiry.answers.expects_instalments(remembered):
            return set()
        inquiry.awaited_count = len(unproven)
        return unproven

    def record_tickets_list(self, new_item_ids: Collection[int], refunded_item_ids: Collection[int]) -> None:
        """Pay some saved tickets with the money of their orders, and refund others."""
        orders = [part for order in self._orders.values() for part in order.split_by_ticket()]
        orders = [order for order in orders if any(item.id in new_item_ids for item in order.items)]
        released = self._release_for_new_items(orders)

        for order, payments in zip(orders, released, strict=True):
            for payment in payments:
                self._give_to_items(order, payment)
            self._instalments.follow_payments_list(order)
            items = [item for item in order.items if item.id in new_item_ids and not item.payment_id]
            self._assume_paid([(order, items)])

        self._refund_listed_items(refunded_item_ids)

    def follow_season(self, references: Collection[str]) -> None:
        """Give the payments of some orders to the dues of the season to which their items were moved."""
        orders = [self._orders[reference] for reference in references]
        self._book.confirm_enrolments([item for order in orders for item in order.items])
        self._reallocate_payments(orders)

    def _release_for_new_items(self, orders: Sequence[OnlineOrder]) -> list[list[Payment]]:
        """Return the released payments of each order, after reallocating the other orders that they had displaced."""
        displaced = self._list_displaced(orders)
        released = [self._release_payments(order) for order in orders]
        self._reallocate_payments(displaced)
        return released

    def _refund_listed_items(self, item_ids: Collection[int]) -> None:
        for order in self._orders.values():
            if items := [item for item in order.items if item.id in item_ids]:
                self._refund_items(order, items)

    def _reallocate_payments(self, orders: Sequence[OnlineOrder]) -> None:
        payments = [(order, paid) for order in orders for paid in order.payments if paid.cancelled_on is None]
        for _order, payment in payments:
            self._release(payment)
        for order, payment in payments:
            self._give_to_items(order, payment)

    def record_payments_list(self, refunded: Iterable[tuple[str, date, Decimal]]) -> None:
        """Record the stored lines of the orders whose members or tickets are known.

        Args:
            refunded: The (order reference, date, amount) of the payments that the file marks as refunded.
        """
        for reference, paid_on, amount in refunded:
            order = self._orders.setdefault(reference, OnlineOrder(reference))
            if reference and (paid_on, amount) not in [(known.paid_on, known.amount) for known in order.refunds]:
                order.refunds.append(self._unit.add(OrderRefund(reference=reference, paid_on=paid_on, amount=amount)))

        for order in self._orders.values():
            if order.items and (order.waiting_lines or order.refunds):
                for part in order.split_by_ticket():
                    self._instalments.follow_payments_list(part)
                self._instalments.await_instalments(order)
            elif not order.items:
                self._instalments.refund_unlisted_tickets(order)

    def date_refund_line(self, paid: BankLine) -> date:
        """Return the date of the refund of a stored line: that of the refund in the book, or else the user's."""
        order = self._orders.get(paid.reference) or OnlineOrder(paid.reference)
        paid_ids = {match.transaction_id for match in order.matches if match.line_id == paid.id}
        payments = [payment for payment in order.payments if not paid_ids or payment.id in paid_ids]
        if self._book.sum_unrefunded(order, payments) <= 0:
            noted = [
                self._unit.get(Transaction, split.transaction_id) for split in self._book.load_place_refunds(order)
            ]
            if repayments := [*self._book.load_repayments(payments), *noted]:
                return max(paid.booked_on, *(repayment.paid_on for repayment in repayments))
        return self._book.refund_dates.ask(paid.reference, paid.payer, paid.amount, paid.booked_on)

    def note_unknown_members(self) -> None:
        """Advise those who use the list of members to import it, if memberships are waiting for it.

        Without « Banque », nothing else shows the lines that wait, so all are counted.
        """
        orders = self._orders.values()
        if "bank" not in load_enabled_features(self._session):
            self._note_waiting_lines()
            return

        has_members_list = any(order.items and not order.place_ids for order in orders)
        lines = (line for order in orders if not order.items for line in order.waiting_lines)
        if has_members_list and any(line.amount > 0 and is_of_campaign(line, _MEMBERSHIP_CAMPAIGN) for line in lines):
            self._book.advice.append(_("Import HelloAsso’s list of members too: it says whom the new orders are for."))

    def _note_waiting_lines(self) -> None:
        query = select(BankLine).join(Account).outerjoin(BankMatch)
        lines = self._session.scalars(query.where(Account.kind == AccountKind.ONLINE, BankMatch.id.is_(None))).all()
        if total := sum_row_amounts(lines):
            note = _(
                "Payments of {amount} are not in the accounts yet. Import the list of their members or tickets, or "
                "switch on “Bank statements” to record them.",
                amount=format_money(total, self._book.currency),
            )
            self._book.advice.append(note)

    def _assume_paid(self, unpaid: Sequence[_UnpaidItems]) -> None:
        """Record new items as paid on the day of their order, unless the list of payments covers that day."""
        book = self._book
        rooms = book.load_rooms(item for _order, items in unpaid for item in items)
        planned: list[tuple[OrderPayment, list[OrderItem]]] = []
        for order, items in unpaid:
            if order.is_online and _has_first_payment(order):
                continue

            memberships = [item for item in items if not item.is_gift]
            amount = sum_row_amounts(memberships)
            if order.is_online:
                amount -= sum_row_amounts(line for line in order.lines if line.amount > 0)
            if amount > 0:
                payment = book.build_dues_payment(order, order.ordered_on, amount, memberships, rooms)
                planned.append((payment, memberships))

            item = next((item for item in items if item.is_gift), None)
            if item is not None and not book.has_gift(order):
                gift = book.build_gift_payment(order, order.ordered_on, item.amount)
                if typed := book.claim_typed_gift(gift):
                    item.payment_id = typed.id
                else:
                    planned.append((gift, [item]))

        saved = book.receive([payment for payment, _items in planned]) if planned else []
        for (_payment, items), row in zip(planned, saved, strict=True):
            for item in items:
                item.payment_id = row.id

    def _list_displaced(self, listed: Sequence[OnlineOrder]) -> list[OnlineOrder]:
        """List the known orders of several members that found a due paid by the money of those now listed."""
        payment_ids = [payment.id for order in listed if order.matches for payment in order.payments]
        if not payment_ids:
            return []

        paid_ids = {paid.receivable_id for paid in load_allocations(self._session, is_of_payments(payment_ids))}
        enrolled = select(Enrolment.party_id, Enrolment.year).where(Enrolment.due_id.in_(paid_ids))
        paid_for = {(party_id, year) for party_id, year in self._session.execute(enrolled)}
        references = {order.reference for order in listed}

        displaced = []
        for order in self._orders.values():
            members = {(item.party_id, item.year) for item in order.items if not item.is_gift}
            if order.reference in references or len(members) < 2 or members.isdisjoint(paid_for):
                continue
            is_imported = all(payment.reference == order.reference for payment in order.payments)
            if is_imported and not self._book.load_repayments(order.payments):
                displaced.append(order)
        return displaced

    def _release_payments(self, order: OnlineOrder) -> list[Payment]:
        """Turn into credit, gifts apart, the payments that an order's lines made before its items were known."""
        # Money that came and went back is left as the user recorded it.
        waiting = order.waiting_lines
        refunded_ids = {line.refunded_line_id for line in order.lines if line.amount < 0 and line not in waiting}
        matches = [match for match in order.matches if match.line_id not in refunded_ids]
        for match in matches:
            if match.is_recorded:
                self._book.replace_other_income(order, match)

        matched_ids = {match.transaction_id for match in matches}
        released = []
        for payment in order.payments:
            is_imported = payment.id in matched_ids and payment.reference == order.reference and not payment.ticket
            if (
                is_imported
                and self._book.sum_gifts(payment) < payment.amount
                and not self._book.load_repayments([payment])
            ):
                self._release(payment)
                released.append(payment)
        return released

    def _release(self, payment: Payment) -> None:
        gift = self._book.sum_gifts(payment)
        splits = [SplitDraft(gift, category_id=self._book.gifts_id), SplitDraft(payment.amount - gift)]
        allocate_anew(self._unit, payment, splits, self._book.open_on)

    def _give_to_items(self, order: OnlineOrder, payment: Payment) -> list[SplitDraft]:
        """Make a payment pay an order's items, and return its new splits apart from its gift."""
        # The season that was guessed in Banque must not take the money back at the next correction.
        payment.season_year = None
        payment.is_split_automatic = False

        gift = self._book.sum_gifts(payment)
        splits = self._book.split_among_dues(
            order, payment.amount - gift, order.items, self._book.load_rooms(order.items)
        )
        allocate_anew(
            self._unit, payment, [*splits, SplitDraft(gift, category_id=self._book.gifts_id)], self._book.open_on
        )
        return splits

    def _refund_items(self, order: OnlineOrder, items: Sequence[OrderItem]) -> None:
        for item in items:
            item.is_refunded = True

        payments = [payment for payment in order.payments if payment.cancelled_on is None]
        if all(item.is_refunded for item in order.items) and all(is_imported_payment(order, paid) for paid in payments):
            day = self._book.ask_refund_date(order, self._book.sum_unrefunded(order, payments))
            self._book.reverse(order, payments, day)
            return

        for item in items:
            target = (None, self._book.gifts_id) if item.is_gift else (self._book.find_due_id(item), None)
            rest = item.amount
            day = self._book.today
            for payment in reversed(payments):
                allocations = self._book.load_allocations(payment)
                parts = take_parts(
                    [paid for paid in allocations if (paid.receivable_id, paid.category_id) == target], rest
                )
                if parts:
                    day = self._book.ask_refund_date(order, sum_row_amounts(parts))
                    rest += self._book.refund(payment, parts, day).amount
            self._book.note_refund(order, item.amount - rest, day)


def _has_first_payment(order: OnlineOrder) -> bool:
    """Return whether a list of payments covers the day of an order."""
    days = [*(line.booked_on for line in order.lines), *(refund.paid_on for refund in order.refunds)]
    return min(days, default=date.max) <= order.ordered_on

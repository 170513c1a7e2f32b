"""Make the book agree with what HelloAsso's lists say of an order, whichever came first (decision 080)."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from functools import cached_property

from sqlalchemy import select

from secretariat.core.date_parsing import add_months
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import name_key, normalize
from secretariat.db.statement_cache import find_record_by, load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date, load_today
from secretariat.features.dues.models import LIST_OPERATION_PREFIX, Enrolment, OrderItem, OrderRefund
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
    UnlinkedPayment,
    load_orders,
    load_unlinked_payments,
)
from secretariat.features.ledger.bank_matches import acquire_bank_lock, move_to_account
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Account, Payment, Receivable, Refund, Reversal, Split, Transaction
from secretariat.features.ledger.mutations import (
    add_transaction,
    allocate_anew,
    delete_transaction,
    move_amounts,
    refund_credit,
    replace_splits,
    reverse_payment,
)
from secretariat.features.ledger.queries.accounts import load_account_balances, load_category_id
from secretariat.features.ledger.queries.allocations import Allocation, is_of_payments, load_allocations, select_splits
from secretariat.features.ledger.queries.receivable_balances import load_amount_and_paid
from secretariat.features.ledger.receiving import IncomingMoney, receive_money_in_bulk
from secretariat.features.ledger.rules.kinds import (
    ZERO,
    AccountKind,
    CategoryKey,
    PaymentMethod,
    PaymentReversal,
    TransactionKind,
)
from secretariat.features.members.models import Erasure, Membership, Party
from secretariat.features.members.queries.members import select_absorbed_ids
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.formats.statements.bank_keywords import parse_campaign_type, parse_ticket_number

_CORRECTION_PREFIX = "order-correction:"
"""Start of the key of a refund that moved no real money: it takes back instalments that were counted too early."""
_FORMER_REFERENCE_FIELD = "Référence commande"
_MAX_MONTHS_BETWEEN_INSTALMENTS = 4
"""A term, and a month to import it. No list gives the dates to come, and a card may have expired."""

# HelloAsso's types of campaign, normalised.
_MEMBERSHIP_CAMPAIGN = "adhesion"
_TICKET_CAMPAIGN = "billetterie"


class OrderRecorder:
    """Record the money of online orders within one action. ``notes`` tell the user what she did not ask for."""

    def __init__(self, unit: WriteUnit) -> None:
        acquire_bank_lock(unit)
        self._unit = unit
        self._session = unit.session
        self._today = load_today(unit)
        self._open_on = load_first_unlocked_date(unit.session)
        self._currency = load_currency(unit.session)
        self._gifts_id = load_category_id(unit.session, CategoryKey.GIFTS)
        self._orders = load_orders(unit.session)
        self.notes: list[str] = []
        self.advice: list[str] = []  # about the whole list, whereas each note is about one change
        self.payment_count = 0

    def record_members_list(self, listed: Sequence[OnlineOrder], refunded_item_ids: Collection[int]) -> None:
        """Record the unsaved items of some orders, whose members are enrolled already, and refund known items.

        Raises ``UserError`` if another import has just recorded one of these items.
        """
        orders = [self._orders.setdefault(new.reference, OnlineOrder(new.reference)) for new in listed]
        for order, new in zip(orders, listed, strict=True):
            if {item.party_id for item in order.items} & {item.party_id for item in new.items}:
                raise UserError(N_("Somebody has just imported these orders. Import the file again."))

        recorded_ids = {item.payment_id for new in listed for item in new.items if item.payment_id}
        self._cover_former_payouts(recorded_ids)
        self._refund_listed_items(refunded_item_ids)

        for order, new in zip(orders, listed, strict=True):
            order.payer = new.payer or order.payer
            order.items += [self._add_item(item) for item in new.items]

        # A payment that was matched by its payer's name may be on the due that another order pays.
        released = self._release_for_new_items(orders)
        for order, new, payments in zip(orders, listed, released, strict=True):
            if payments:
                self._cancel_former_duplicates(new, recorded_ids)
            for payment in payments:
                self._give_to_items(order, payment)
            for item in new.items:
                if item.payment_id and all(payment.id != item.payment_id for payment in order.payments):
                    order.payments.append(self._unit.get(Payment, item.payment_id))
            self._follow_payments_list(order)
            self._assume_paid(order, [item for item in new.items if item.payment_id is None])
            self._await_instalments(order)

    def record_tickets_list(self, new_item_ids: Collection[int], refunded_item_ids: Collection[int]) -> None:
        """Pay some saved tickets with the money of their orders, and refund others."""
        orders = [part for order in self._orders.values() for part in order.split_by_ticket()]
        orders = [order for order in orders if any(item.id in new_item_ids for item in order.items)]
        released = self._release_for_new_items(orders)

        for order, payments in zip(orders, released, strict=True):
            for payment in payments:
                self._give_to_items(order, payment)
            self._follow_payments_list(order)
            self._assume_paid(order, [item for item in order.items if item.id in new_item_ids and not item.payment_id])

        self._refund_listed_items(refunded_item_ids)

    def follow_season(self, references: Collection[str]) -> None:
        """Give the payments of some orders to the dues of the season to which their items were moved."""
        orders = [self._orders[reference] for reference in references]
        for order in orders:
            for item in order.items:
                self._add_item(item)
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

        self._recognise_former_imports()
        for order in self._orders.values():
            if order.place_ids:
                self._remove_former_ticket_duplicates(order)
            if order.items and (order.waiting_lines or order.refunds):
                for part in order.split_by_ticket():
                    self._follow_payments_list(part)
                self._await_instalments(order)
            elif not order.items:
                self._refund_unlisted_tickets(order)

    def note_refund_date(self) -> None:
        """Say once how refunds are dated."""
        note = _("The list does not date refunds: they get the day of their payment.")
        if note not in self.advice:
            self.advice.append(note)

    def note_unknown_members(self) -> None:
        """Advise those who use the list of members to import it, if memberships are waiting for it."""
        orders = self._orders.values()
        has_members_list = any(order.items and not order.place_ids for order in orders)
        lines = (line for order in orders if not order.items for line in order.waiting_lines)
        if has_members_list and any(line.amount > 0 and _is_of_campaign(line, _MEMBERSHIP_CAMPAIGN) for line in lines):
            self.advice.append(_("Import HelloAsso’s list of members too: it says whom the new orders are for."))

    def _recognise_former_imports(self) -> None:
        """Create the items of the orders that version 1.0.0 imported, which kept their reference in a custom field."""
        unknown = {key: order for key, order in self._orders.items() if order.waiting_lines and not order.items}
        if not unknown:
            return

        for party_id, extra in self._session.execute(select(Party.id, Party.extra).order_by(Party.id)).all():
            order = unknown.get(str(extra.get(_FORMER_REFERENCE_FIELD, "")))
            if order is None:
                continue
            for payment, year, amount in self._unlinked.get(party_id, ()):
                if year and payment.paid_on == order.lines[0].booked_on and payment not in order.payments:
                    item = OrderItem(
                        reference=order.reference,
                        ordered_on=payment.paid_on,
                        method=PaymentMethod.CARD,
                        party_id=party_id,
                        year=year,
                        amount=amount,
                        payment_id=payment.id,
                    )
                    order.items.append(self._add_item(item))
                    order.payments.append(payment)

    @cached_property
    def _unlinked(self) -> dict[int, list[UnlinkedPayment]]:
        return load_unlinked_payments(self._session, self._orders.values())

    def _cover_former_payouts(self, payment_ids: Collection[int]) -> None:
        """Take out of the bank account the orders that version 1.0.0 put there, if their payout is there too."""
        payments = [self._unit.get(Payment, payment_id) for payment_id in sorted(payment_ids)]
        payments = [payment for payment in payments if _is_former_import(payment) and self._is_untouched(payment)]
        online = find_record_by(self._session, Account.kind, AccountKind.ONLINE) if payments else None
        if online is None or load_account_balances(self._session)[online.id] >= 0:
            return

        first_on = online.opened_on or date.min
        moved = [payment for payment in payments if payment.account_id != online.id and payment.paid_on >= first_on]
        for payment in moved:
            payment.account_id = online.id
        if moved:
            note = _(
                "Online payments of {amount} were moved from the bank to the account “{name}”, so that their payout "
                "does not count them again.",
                amount=format_money(_sum_amounts(moved), self._currency),
                name=online.display_name,
            )
            self.notes.append(note)

    def _cancel_former_duplicates(self, order: OnlineOrder, recorded_ids: Collection[int]) -> None:
        """Cancel what version 1.0.0 took from the list of members for an order that the list of payments paid again."""
        for item in order.items:
            for payment, _year, _amount in self._unlinked.get(item.party_id or 0, ()):
                is_same = (payment.paid_on, payment.amount) == (item.ordered_on, item.amount)
                if not (is_same and _is_former_import(payment)) or payment.id in recorded_ids:
                    continue
                if self._is_untouched(payment):
                    reverse_payment(self._unit, payment, _("Counted twice"), self._today)
                    note = _("Order {order} was counted twice. Payment {number} was cancelled.")
                else:
                    note = _("Order {order} seems to be counted twice. Check payment {number}.")
                self.notes.append(note.format(order=order.reference, number=payment.number))
                break

    def _is_untouched(self, payment: Payment) -> bool:
        """Return whether no lock, statement or later transaction depends on a payment."""
        if payment.paid_on < self._open_on or payment.is_cleared:
            return False
        links = (Transaction.payment_id, BankMatch.transaction_id)
        return not any(find_record_by(self._session, link, payment.id) for link in links)

    def _add_item(self, item: OrderItem) -> OrderItem:
        # The order enrols the member, even while the first instalments pay only for her brother.
        if enrolment := self._find_enrolment(item):
            enrolment.is_from_payment = False
        return self._unit.add(item)

    # The list of members or of tickets

    def _assume_paid(self, order: OnlineOrder, items: Sequence[OrderItem]) -> None:
        """Record new items as paid on the day of the order, unless the list of payments covers that day."""
        days = [*(line.booked_on for line in order.lines), *(refund.paid_on for refund in order.refunds)]
        if order.is_online and min(days, default=date.max) <= order.ordered_on:
            return

        memberships = [item for item in items if not item.is_gift]
        amount = _sum_amounts(memberships)
        if order.is_online:
            amount -= _sum_amounts(line for line in order.lines if line.amount > 0)
        if amount > 0:
            payment = self._receive_dues(order, order.ordered_on, amount, memberships)
            for item in memberships:
                item.payment_id = payment.id

        for item in items:
            if item.is_gift and not self._has_gift(order):
                item.payment_id = self._receive_gift(order, order.ordered_on, item.amount).id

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
            if is_imported and not self._load_repayments(order.payments):
                displaced.append(order)
        return displaced

    def _release_payments(self, order: OnlineOrder) -> list[Payment]:
        """Turn into credit, gifts apart, the payments that an order's lines made before its items were known."""
        # Money that came and went back is left as the user recorded it.
        waiting = order.waiting_lines
        refunded_ids = {_get_refunded_line_id(line) for line in order.lines if line.amount < 0 and line not in waiting}
        matches = [match for match in order.matches if match.line_id not in refunded_ids]
        for match in matches:
            if match.is_recorded:
                self._replace_other_income(order, match)

        matched_ids = {match.transaction_id for match in matches}
        released = []
        for payment in order.payments:
            is_imported = payment.id in matched_ids and payment.reference == order.reference and not payment.ticket
            if is_imported and self._sum_gifts(payment) < payment.amount and not self._load_repayments([payment]):
                self._release(payment)
                released.append(payment)
        return released

    def _release(self, payment: Payment) -> None:
        gift = self._sum_gifts(payment)
        splits = [SplitDraft(gift, category_id=self._gifts_id), SplitDraft(payment.amount - gift)]
        allocate_anew(self._unit, payment, splits, self._open_on)

    def _replace_other_income(self, order: OnlineOrder, match: BankMatch) -> None:
        """Replace by a payment the anonymous income that the user recorded for a line, if she did."""
        income = self._unit.get(Transaction, match.transaction_id)
        if income.kind is not TransactionKind.OTHER or income.amount <= 0 or income.account_id is None:
            return
        if not (drafts := self._load_plain_splits(income)):
            return

        payment = self._receive(order, income.paid_on, self._find_debtor_id(order), drafts)
        payment.account_id = income.account_id
        payment.is_cleared = True
        match.transaction_id = payment.id
        self._session.flush()

        self._take_back(income, drafts, _("Replaced by payment {number}", number=payment.number))

    def _remove_former_ticket_duplicates(self, order: OnlineOrder) -> None:
        """Match with the tickets' own money the lines that version 1.1.0 recorded again as income or expense."""
        for match in [match for match in order.matches if match.is_recorded]:
            duplicate = self._unit.get(Transaction, match.transaction_id)
            if duplicate.kind is not TransactionKind.OTHER or not (drafts := self._load_plain_splits(duplicate)):
                continue

            originals: list[Transaction]
            if duplicate.amount > 0:
                originals = [paid for paid in order.payments if paid.ticket and paid.booked_on and not paid.is_cleared]
            else:
                refunds = self._load_place_refunds(order)
                originals = [self._unit.get(Transaction, split.transaction_id) for split in refunds]
            originals = [money for money in originals if money.account_id == duplicate.account_id]
            if _sum_amounts(originals) != duplicate.amount:
                continue

            note = _("Order {order} was counted twice. A transaction of {amount} was removed.")
            self.notes.append(note.format(order=order.reference, amount=format_money(duplicate.amount, self._currency)))
            self._replace_match(order, match, originals)
            self._take_back(duplicate, drafts, _("Counted twice"))

    def _replace_match(self, order: OnlineOrder, match: BankMatch, transactions: Sequence[Transaction]) -> None:
        last_rank = max(other.rank for other in order.matches)
        for rank, transaction in enumerate(transactions, last_rank + 1):
            transaction.is_cleared = True
            link = BankMatch(line_id=match.line_id, transaction_id=transaction.id, rank=rank, matched_on=self._today)
            link.matched_by = self._unit.actor
            order.matches.append(self._unit.add(link))

        order.matches.remove(match)
        self._unit.delete(match)
        self._session.flush()

    def _load_plain_splits(self, transaction: Transaction) -> list[SplitDraft]:
        """Load a transaction's splits if they all go to categories and nothing was refunded; else none."""
        splits = load_records_by(self._session, Split.transaction_id, transaction.id)
        is_refunded = find_record_by(self._session, Transaction.payment_id, transaction.id) is not None
        if is_refunded or not all(split.category_id for split in splits):
            return []
        return [SplitDraft(split.amount, category_id=split.category_id, event_id=split.event_id) for split in splits]

    def _take_back(self, transaction: Transaction, splits: Sequence[SplitDraft], description: str) -> None:
        """Delete a transaction or, if it is locked, offset it on the first open day."""
        if transaction.paid_on >= self._open_on:
            delete_transaction(self._unit, transaction)
            return

        offset = Transaction(account_id=transaction.account_id, paid_on=self._open_on, amount=-transaction.amount)
        offset.description = description
        offset.is_cleared = True
        add_transaction(self._unit, offset, _negate(splits))

    def _give_to_items(self, order: OnlineOrder, payment: Payment) -> None:
        # The season that was guessed in Banque must not take the money back at the next correction.
        payment.season_year = None
        payment.is_split_automatic = False

        gift = self._sum_gifts(payment)
        splits = self._split_among_dues(order, payment.amount - gift, order.items)
        allocate_anew(self._unit, payment, [*splits, SplitDraft(gift, category_id=self._gifts_id)], self._open_on)

    def _refund_items(self, order: OnlineOrder, items: Sequence[OrderItem]) -> None:
        for item in items:
            item.is_refunded = True

        # No list dates a refund. The ledger moves this day up to that of each payment.
        day = self._get_date(order.ordered_on)
        payments = [payment for payment in order.payments if payment.cancelled_on is None]
        if all(item.is_refunded for item in order.items) and all(is_imported_payment(order, paid) for paid in payments):
            self._reverse(order, payments, day)
            return

        for item in items:
            target = (None, self._gifts_id) if item.is_gift else (self._find_due_id(item), None)
            rest = item.amount
            for payment in reversed(payments):
                allocations = self._load_allocations(payment)
                parts = _take_parts(
                    [paid for paid in allocations if (paid.receivable_id, paid.category_id) == target], rest
                )
                if parts:
                    rest += self._refund(payment, parts, day).amount
            self._note_refund(order, item.amount - rest, day)

    # The list of payments

    def _follow_payments_list(self, order: OnlineOrder) -> None:
        """Give each instalment its payments, and each refund its reversal. A line that fits nothing keeps waiting."""
        is_cancelled_by_user = bool(order.payments) and all(payment.booked_on is None for payment in order.payments)
        if not order.is_online or (is_cancelled_by_user and any(item.payment_id for item in order.items)):
            return
        if not (order.waiting_lines or order.refunds):
            return

        before = self._sum_received(order.payments)
        for line in order.waiting_lines:
            if line.amount > 0 and not self._is_ticket_paid_again(order):
                _campaign_type, gift = parse_campaign_type(line.text)
                payments = self._record_instalment(order, line.booked_on, line.amount, gift)
                self._confirm(order, line, [*payments, *self._load_corrections(payments)])

        # A payment that was refunded before it was ever imported has no line.
        for refund in order.refunds:
            if not refund.is_recorded and all(line.booked_on != refund.paid_on for line in order.lines):
                payments = self._record_instalment(order, refund.paid_on, refund.amount, ZERO)
                self._reverse(order, payments, refund.paid_on)
            refund.is_recorded = True

        for line in order.waiting_lines:
            if line.amount < 0:
                self._record_refund_line(order, line)

        after = self._sum_received(order.payments)
        if after < before:
            note = _(
                "HelloAsso has received {received} for order {order}, not {assumed}. Its payment was corrected.",
                order=f"{order.reference} ({order.payer})" if order.payer else order.reference,
                received=format_money(after, self._currency),
                assumed=format_money(before, self._currency),
            )
            self.notes.append(note)

    def _is_ticket_paid_again(self, order: OnlineOrder) -> bool:
        """Return whether a statement by ticket has a second line for one, on which the user must decide."""
        return bool(order.matches and parse_ticket_number(order.lines[0].text))

    def _await_instalments(self, order: OnlineOrder) -> None:
        """Note until when the rest of an order is left to HelloAsso to collect, so that nobody is reminded of it."""
        if not (order.is_online and order.lines):
            return

        memberships = [item for item in order.items if not (item.is_gift or item.is_refunded)]
        received = self._sum_received(order.payments) - sum(self._sum_gifts(payment) for payment in order.payments)
        until = None
        if received < _sum_amounts(memberships) and not order.refunds:
            until = add_months(order.lines[-1].booked_on, _MAX_MONTHS_BETWEEN_INSTALMENTS)
        for item in memberships:
            item.awaited_until = until

    def _record_instalment(self, order: OnlineOrder, day: date, amount: Decimal, gift: Decimal) -> list[Payment]:
        """Return the payments of one instalment, correcting or adding what is needed; none if the user must decide."""
        confirmed_ids = {match.transaction_id for match in order.matches}
        waiting = [payment for payment in order.payments if payment.booked_on and payment.id not in confirmed_ids]
        assumed = [payment for payment in waiting if any(item.payment_id == payment.id for item in order.items)]
        is_first = day <= order.ordered_on
        same_day = [payment for payment in waiting if payment.paid_on == day]
        if self._sum_received(same_day) == amount:
            return same_day
        if self._sum_received(assumed) == amount and (is_first or amount >= _sum_amounts(order.items)):
            return assumed

        gifts = [payment for payment in assumed if self._sum_gifts(payment) == payment.amount]
        dues = [payment for payment in assumed if payment not in gifts]
        if not is_first:
            # The list of members counted this instalment with the first.
            dues = [payment for payment in dues if payment.cancelled_on is None]
            if not self._reduce(order, dues, min(amount, self._sum_received(dues))):
                return []
            return [self._receive_dues(order, day, amount, order.items)]

        new_gift = ZERO
        if not self._has_gift(order):
            new_gift = min(gift or _sum_amounts(item for item in order.items if item.is_gift), amount)

        missing = amount - new_gift - self._sum_received(assumed)
        if missing < 0 and not self._reduce(order, dues, -missing):
            return []
        if missing > 0:
            dues.append(self._receive_dues(order, day, missing, order.items))
        if new_gift:
            gifts.append(self._receive_gift(order, day, new_gift))
        return [payment for payment in (*dues, *gifts) if payment.booked_on]

    def _reduce(self, order: OnlineOrder, payments: Sequence[Payment], excess: Decimal) -> bool:
        """Take an amount off payments that the list of members assumed, and return whether that was possible."""
        are_assumed = all(is_imported_payment(order, payment) and not payment.is_cleared for payment in payments)
        if not are_assumed or excess > _sum_amounts([*payments, *self._load_repayments(payments)]):
            return False

        # Instalments pay the members in the order's own sequence, so the last one gives way first.
        due_ids = [self._find_due_id(item) for item in order.items]
        distinct_ids = dict.fromkeys(due_id for due_id in due_ids if due_id)
        ranks = {due_id: rank for rank, due_id in enumerate(distinct_ids)}

        for payment in reversed(payments):
            allocations = self._load_allocations(payment)
            allocations.sort(key=lambda allocation: ranks.get(allocation.receivable_id or 0, len(ranks)))
            parts = _take_parts(allocations[::-1], excess)
            taken = _sum_amounts(parts)
            if not taken:
                continue
            excess -= taken
            # A payment cannot be rewritten once it is locked or a later transaction refers to it (decision 080).
            if payment.paid_on < self._open_on or find_record_by(self._session, Transaction.payment_id, payment.id):
                correction = self._refund(payment, parts, max(payment.paid_on, self._open_on))
                correction.operation = f"{_CORRECTION_PREFIX}{correction.id}"
                correction.description = _("Instalments not received yet")
            elif taken == payment.amount:
                reverse_payment(self._unit, payment, _("Instalments not received yet"), self._today)
            else:
                payment.amount -= taken
                splits = [SplitDraft.from_allocation(paid, paid.amount) for paid in allocations]
                replace_splits(self._unit, payment, [*splits, *_negate(parts)])
        return True

    def _record_refund_line(self, order: OnlineOrder, line: BankLine) -> None:
        paid_ids = {match.transaction_id for match in order.matches if match.line_id == _get_refunded_line_id(line)}
        payments = [payment for payment in order.payments if payment.id in paid_ids]
        noted = self._load_place_refunds(order)
        self._reverse(order, payments, line.booked_on)

        corrections = self._load_corrections(payments)
        repayments = [back for back in self._load_repayments(payments) if back not in corrections]
        self._confirm(order, line, [*repayments, *(self._unit.get(Transaction, back.transaction_id) for back in noted)])

    def _refund_unlisted_tickets(self, order: OnlineOrder) -> None:
        """Take back what the user accepted for an order that was refunded before its tickets were imported."""
        sold_ids = {line.id for line in order.lines if _is_of_campaign(line, _TICKET_CAMPAIGN)}
        for line in order.waiting_lines:
            if line.amount >= 0 or _get_refunded_line_id(line) not in sold_ids:
                continue
            for match in order.matches:
                if match.line_id == _get_refunded_line_id(line) and match.is_recorded:
                    self._replace_other_income(order, match)
            self._record_refund_line(order, line)

    def _load_place_refunds(self, order: OnlineOrder) -> Sequence[Split]:
        """Load the card refunds noted on an order's places, which name no payment and which no line confirms."""
        if not order.place_ids:
            return []
        query = select_splits(Split).where(
            Split.receivable_id.in_(order.place_ids),
            Split.amount < ZERO,
            Transaction.kind == TransactionKind.OTHER,
            Transaction.method == PaymentMethod.CARD,
            Transaction.reference.in_(("", order.reference)),
            ~Transaction.is_cleared,
        )
        return self._session.scalars(query).all()

    def _confirm(self, order: OnlineOrder, line: BankLine, transactions: Sequence[Transaction]) -> None:
        """Match a line with transactions, unless they differ from it or another line has one of them."""
        is_taken = any(find_record_by(self._session, BankMatch.transaction_id, money.id) for money in transactions)
        if is_taken or _sum_amounts(transactions) != line.amount:
            return

        links = []
        for transaction in transactions:
            transaction.is_cleared = True
            links.append(BankMatch(transaction_id=transaction.id, is_recorded=False))
            if transfer := move_to_account(self._unit, transaction, line.account_id, self._get_date(line.booked_on)):
                links.append(BankMatch(transaction_id=transfer.id, is_recorded=True))

        for rank, match in enumerate(links):
            match.line_id = line.id
            match.rank = rank
            match.matched_by = self._unit.actor
            match.matched_on = self._today
            order.matches.append(self._unit.add(match))

    # The book

    def _get_date(self, day: date) -> date:
        return max(min(day, self._today), self._open_on)

    def _receive_dues(self, order: OnlineOrder, day: date, amount: Decimal, items: Sequence[OrderItem]) -> Payment:
        member_ids = [item.party_id for item in items if item.party_id]
        party_id = self._find_debtor_id(order) if order.place_ids else self._find_payer_id(order)
        splits = self._split_among_dues(order, amount, items)
        if member_ids and party_id not in member_ids:
            # A credit belongs to the payment's party, so that must be a member: one of the order if credit is left now.
            has_credit = any(split.receivable_id is None for split in splits)
            if has_credit or not self._is_active_member(party_id):
                party_id = member_ids[0]
        return self._receive(order, day, party_id, splits)

    def _find_debtor_id(self, order: OnlineOrder) -> int | None:
        """Return who owes an order's first place or membership; None for a guest without a record."""
        if order.place_ids:
            return self._unit.get(Receivable, order.place_ids[0]).party_id
        return order.items[0].party_id if order.items else None

    def _is_active_member(self, party_id: int | None) -> bool:
        memberships = load_records_by(self._session, Membership.party_id, party_id) if party_id else []
        return any(membership.state is State.ACTIVE for membership in memberships)

    def _receive_gift(self, order: OnlineOrder, day: date, amount: Decimal) -> Payment:
        """Record a gift apart from the dues, since its tax receipt is for the payer, who may not be a member."""
        party_id = self._find_payer_id(order)
        same = select(Payment).filter_by(paid_on=day, amount=amount, party_id=party_id, reference="")
        for typed in self._session.scalars(same).all():
            if self._sum_gifts(typed) == amount and (party_id or name_key(typed.payer) == name_key(order.payer)):
                order.payments.append(typed)
                return typed
        return self._receive(order, day, party_id, [SplitDraft(amount, category_id=self._gifts_id)])

    def _receive(self, order: OnlineOrder, day: date, party_id: int | None, splits: Sequence[SplitDraft]) -> Payment:
        if day < self._open_on:
            note = _("Payments dated in a locked period are recorded on {day}.", day=format_short_date(self._open_on))
            if note not in self.notes:
                self.notes.append(note)

        # An organisation pays in its own name, whoever places its order.
        is_for_person = party_id is not None and self._unit.get(Party, party_id).kind is PartyKind.PERSON
        names_payer = is_for_person and not (order.place_ids or self._has_erased_member(order))
        values = {
            "party_id": party_id,
            "payer_name": order.payer if names_payer else "",
            "payer": "" if party_id else order.payer or "?",
            "paid_on": self._get_date(day),
            "amount": _sum_amounts(splits),
            "method": order.method,
            "reference": order.reference,
        }

        # Unlike a typed payment's, these numbers are released if the import is undone.
        (payment_id,) = receive_money_in_bulk(self._unit, [IncomingMoney(values, splits, order.is_online)])
        self.payment_count += 1
        order.payments.append(self._unit.get(Payment, payment_id))
        return order.payments[-1]

    def _has_erased_member(self, order: OnlineOrder) -> bool:
        return any(item.party_id in self._erased_ids for item in order.items)

    @cached_property
    def _erased_ids(self) -> set[int]:
        return {party_id for party_id in self._session.scalars(select(Erasure.party_id)) if party_id}

    def _split_among_dues(self, order: OnlineOrder, amount: Decimal, items: Sequence[OrderItem]) -> list[SplitDraft]:
        """Pay the items' dues in turn, each up to what was ordered for it. The rest is kept as credit."""
        ordered: dict[int, Decimal] = {}
        for item in items:
            if not item.is_refunded and (due_id := self._find_due_id(item)):
                ordered[due_id] = ordered.get(due_id, ZERO) + item.amount
        if order.place_ids:
            return self._split_among_places(order, amount, ordered)

        # An instalment goes on to the next member, even if the first has other debts.
        if len(ordered) > 1 and len(items) == len(order.items):
            for payment in order.payments:
                for given in self._load_allocations(payment):
                    if given.receivable_id in ordered:
                        ordered[given.receivable_id] -= given.amount

        splits = []
        for due_id, limit in ordered.items():
            owed, paid = load_amount_and_paid(self._session, due_id)
            if (part := min(amount, limit, owed - paid)) > 0:
                splits.append(SplitDraft(part, due_id))
                amount -= part
        if amount:
            splits.append(SplitDraft(amount))
            note = _("Order {order} pays {amount} more than is due. That is kept as a credit.")
            self.notes.append(note.format(order=order.reference, amount=format_money(amount, self._currency)))
        return splits

    def _split_among_places(
        self, order: OnlineOrder, amount: Decimal, ordered: Mapping[int, Decimal]
    ) -> list[SplitDraft]:
        """Give each place what was ordered for it, even if it is not owed. The rest is an income of the event."""
        allocations = [
            paid for payment in order.payments if payment.booked_on for paid in self._load_allocations(payment)
        ]
        splits = []
        for place_id, limit in ordered.items():
            received = sum(paid.amount for paid in allocations if paid.receivable_id == place_id)
            if (part := min(amount, limit - received)) > 0:
                splits.append(SplitDraft(part, place_id))
                amount -= part

        if amount:
            place = self._unit.get(Receivable, order.place_ids[0])
            splits.append(SplitDraft(amount, category_id=place.finance_category_id, event_id=place.event_id))
            note = _("Order {order} pays {amount} more than its imported tickets. That counts as income of the event.")
            self.notes.append(note.format(order=order.reference, amount=format_money(amount, self._currency)))
        return splits

    def _reverse(self, order: OnlineOrder, payments: Sequence[Payment], day: date) -> None:
        day = self._get_date(day)
        if noted := self._load_place_refunds(order):
            self._refund_rest(order, payments, noted, day)
            return

        total = ZERO
        for payment in payments:
            if payment.cancelled_on is not None:
                continue
            if rest := _sum_amounts([payment, *self._load_repayments([payment])]):
                reverse_payment(self._unit, payment, _("Refunded"), self._today, day, PaymentReversal.REFUNDED)
                total += rest
        self._note_refund(order, total, day)

    def _refund_rest(self, order: OnlineOrder, payments: Sequence[Payment], noted: Sequence[Split], day: date) -> None:
        """Refund what payments brought beyond the refunds that were noted on their places."""
        refunded: dict[int | None, Decimal] = defaultdict(Decimal)
        for split in noted:
            refunded[split.receivable_id] -= split.amount

        total = ZERO
        for payment in payments:
            parts = []
            for paid in self._load_allocations(payment):
                covered = min(paid.amount, refunded[paid.receivable_id])
                refunded[paid.receivable_id] -= covered
                parts += _take_parts([paid], paid.amount - covered)
            if parts:
                total -= self._refund(payment, parts, day).amount
        self._note_refund(order, total, day)

    def _refund(self, payment: Payment, parts: Sequence[SplitDraft], day: date) -> Refund:
        amount = _sum_amounts(parts)
        move_amounts(self._unit, payment.id, [*_negate(parts), SplitDraft(amount)], day)
        account_id = payment.account_id if payment.method is PaymentMethod.CARD else None
        return refund_credit(self._unit, payment.id, amount, day, payment.method, account_id)

    def _note_refund(self, order: OnlineOrder, amount: Decimal, day: date) -> None:
        if not amount:
            return

        if order.place_ids or not order.items:
            note = _("A refund of {amount} is recorded on {day} for order {order}. Check the list of participants.")
        else:
            note = _(
                "A refund of {amount} is recorded on {day} for order {order}. If a member has left, record the "
                "departure."
            )
        amount_text = format_money(amount, self._currency)
        self.notes.append(note.format(amount=amount_text, day=format_short_date(day), order=order.reference))
        self.note_refund_date()

    def _find_enrolment(self, item: OrderItem) -> Enrolment | None:
        enrolments = load_records_by(self._session, Enrolment.party_id, item.party_id)
        return next((enrolment for enrolment in enrolments if enrolment.year == item.year), None)

    def _find_due_id(self, item: OrderItem) -> int | None:
        enrolment = self._find_enrolment(item)
        return enrolment.due_id if enrolment else item.receivable_id

    def _find_payer_id(self, order: OnlineOrder) -> int | None:
        """Return the party who paid: the organisation that joins, or else the only one who has the payer's name."""
        member_ids = [item.party_id for item in order.items if item.party_id]
        if member_ids and (not order.payer or self._unit.get(Party, member_ids[0]).kind is PartyKind.ORGANISATION):
            return member_ids[0]
        namesakes = self._ids_by_name.get(name_key(order.payer), [])
        namesakes = [party_id for party_id in namesakes if party_id in member_ids] or namesakes
        return namesakes[0] if len(namesakes) == 1 else None

    @cached_property
    def _ids_by_name(self) -> dict[str, list[int]]:
        ids: dict[str, list[int]] = {}
        query = select(Party.id, Party.name).where(Party.id.not_in(select_absorbed_ids()))
        for party_id, name in self._session.execute(query):
            ids.setdefault(name_key(name), []).append(party_id)
        return ids

    def _load_allocations(self, payment: Payment) -> list[Allocation]:
        return load_allocations(self._session, is_of_payments([payment.id]))

    def _sum_gifts(self, payment: Payment) -> Decimal:
        """Return the gift that a payment brought, even if it was refunded since; zero if it was a mistake."""
        splits = load_records_by(self._session, Split.transaction_id, payment.id) if payment.booked_on else []
        return _sum_amounts(split for split in splits if split.category_id == self._gifts_id)

    def _has_gift(self, order: OnlineOrder) -> bool:
        return any(self._sum_gifts(payment) for payment in order.payments)

    def _load_repayments(self, payments: Sequence[Payment]) -> list[Transaction]:
        repayments: list[Transaction] = []
        for payment in payments:
            later = load_records_by(self._session, Transaction.payment_id, payment.id)
            repayments += [transaction for transaction in later if isinstance(transaction, Refund | Reversal)]
        return repayments

    def _load_corrections(self, payments: Sequence[Payment]) -> list[Transaction]:
        repayments = self._load_repayments(payments)
        return [later for later in repayments if (later.operation or "").startswith(_CORRECTION_PREFIX)]

    def _sum_received(self, payments: Sequence[Payment]) -> Decimal:
        """Return what payments brought in, before any real refund."""
        booked = [payment for payment in payments if payment.booked_on]
        return _sum_amounts([*booked, *self._load_corrections(booked)])


def is_imported_payment(order: OnlineOrder, payment: Payment) -> bool:
    """Return whether an import made a payment. One that the user typed is never changed."""
    if payment.id in order.erased_payment_ids:
        return True
    return payment.reference == order.reference or (payment.operation or "").startswith(LIST_OPERATION_PREFIX)


def _is_of_campaign(line: BankLine, wanted_type: str) -> bool:
    campaign_type, _gift = parse_campaign_type(line.text)
    return normalize(campaign_type) == wanted_type


def _get_refunded_line_id(refund_line: BankLine) -> int:
    """Return the id of the line that a refund takes back, whose opposite is stored as the refund's fingerprint."""
    return -refund_line.fingerprint


def _is_former_import(payment: Payment) -> bool:
    """Return whether a card payment that still counts came from a list that was read without its orders."""
    is_listed = (payment.operation or "").startswith(LIST_OPERATION_PREFIX)
    return is_listed and payment.method is PaymentMethod.CARD and payment.cancelled_on is None


def _sum_amounts(rows: Iterable[OrderItem | BankLine | Transaction | Split | SplitDraft]) -> Decimal:
    return sum((row.amount for row in rows), ZERO)


def _negate(splits: Sequence[SplitDraft]) -> list[SplitDraft]:
    return [split._replace(amount=-split.amount) for split in splits]


def _take_parts(allocations: Sequence[Allocation], amount: Decimal) -> list[SplitDraft]:
    """Return the first parts of some allocations that add up to an amount, or all of them if they fall short."""
    parts = []
    for allocation in allocations:
        if (part := min(allocation.amount, amount)) > 0:
            parts.append(SplitDraft.from_allocation(allocation, part))
            amount -= part
    return parts

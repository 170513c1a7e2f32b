"""Make the payments of an order agree with its lines in HelloAsso's list of payments.

See docs/design/imports.md#online-orders.
"""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.statement_cache import find_record_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.importing.order_book import CORRECTION_PREFIX, OrderBook
from secretariat.features.dues.importing.order_money import (
    is_imported_payment,
    is_of_campaign,
    negate_splits,
    sum_row_amounts,
    take_parts,
)
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
)
from secretariat.features.dues.rules.due_schedules import compute_awaited_until
from secretariat.features.ledger.bank_matches import move_to_account
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.models import Payment, Transaction
from secretariat.features.ledger.mutations import replace_splits
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rules.kinds import (
    ZERO,
)
from secretariat.formats.statements.order_texts import parse_campaign_type, parse_ticket_number

_TICKET_CAMPAIGN = "billetterie"  # HelloAsso's type of campaign, normalised


class OrderInstalments:
    """Record the instalments and the refunds of orders, and match them with their lines."""

    def __init__(self, unit: WriteUnit, book: OrderBook) -> None:
        self._unit = unit
        self._session = unit.session
        self._book = book

    def follow_payments_list(self, order: OnlineOrder) -> None:
        """Give each instalment its payments, and each refund its reversal. A line that fits nothing keeps waiting."""
        is_cancelled_by_user = bool(order.payments) and all(payment.booked_on is None for payment in order.payments)
        if not order.is_online or (is_cancelled_by_user and any(item.payment_id for item in order.items)):
            return
        if not (order.waiting_lines or order.refunds):
            return

        before = self._book.sum_received(order.payments)
        for line in order.waiting_lines:
            if line.amount > 0 and not self._is_ticket_paid_again(order):
                _campaign_type, gift = parse_campaign_type(line.text)
                payments = self._record_instalment(order, line.booked_on, line.amount, gift)
                self._confirm(order, line, [*payments, *self._book.load_corrections(payments)])

        # A payment that was refunded before it was ever imported has no line.
        for refund in order.refunds:
            if not refund.is_recorded and all(line.booked_on != refund.paid_on for line in order.lines):
                payments = self._record_instalment(order, refund.paid_on, refund.amount, ZERO)
                day = self._book.ask_refund_date(order, self._book.sum_unrefunded(order, payments))
                self._book.reverse(order, payments, day)
            refund.is_recorded = True

        for line in order.waiting_lines:
            if line.amount < 0:
                self._record_refund_line(order, line)

        after = self._book.sum_received(order.payments)
        if after < before:
            note = _(
                "HelloAsso has received {received} for order {order}, not {assumed}. Its payment was corrected.",
                order=f"{order.reference} ({order.payer})" if order.payer else order.reference,
                received=format_money(after, self._book.currency),
                assumed=format_money(before, self._book.currency),
            )
            self._book.notes.append(note)

    def _is_ticket_paid_again(self, order: OnlineOrder) -> bool:
        """Return whether a statement by ticket has a second line for one, on which the user must decide."""
        return bool(order.matches and parse_ticket_number(order.lines[0].text))

    def await_instalments(self, order: OnlineOrder, *, is_unlisted: bool = False) -> None:
        """Note until when the rest of an order is left to HelloAsso to collect, so that nobody is late for it.

        With ``is_unlisted``, even its first instalment is awaited from the list of payments.
        """
        if not (order.is_online and (order.lines or is_unlisted)):
            return

        memberships = [item for item in order.items if not (item.is_gift or item.is_refunded)]
        received = self._book.sum_received(order.payments) - sum(
            self._book.sum_gifts(payment) for payment in order.payments
        )
        until = None
        if received < sum_row_amounts(memberships) and not order.refunds:
            until = compute_awaited_until(order.lines[-1].booked_on if order.lines else order.ordered_on)
        elif len(order.lines) > 1 and not order.refunds:
            until = order.lines[-1].booked_on  # she was not late on the days before either
        for item in memberships:
            item.awaited_until = until

    def _record_instalment(self, order: OnlineOrder, day: date, amount: Decimal, gift: Decimal) -> list[Payment]:
        """Return the payments of one instalment, correcting or adding what is needed; none if the user must decide."""
        confirmed_ids = {match.transaction_id for match in order.matches}
        waiting = [payment for payment in order.payments if payment.booked_on and payment.id not in confirmed_ids]
        assumed = [payment for payment in waiting if any(item.payment_id == payment.id for item in order.items)]
        is_first = day <= order.ordered_on
        same_day = [payment for payment in waiting if payment.paid_on == day]
        if self._book.sum_received(same_day) == amount:
            return same_day
        if self._book.sum_received(assumed) == amount and (is_first or amount >= sum_row_amounts(order.items)):
            return assumed

        gifts = [payment for payment in assumed if self._book.sum_gifts(payment) == payment.amount]
        dues = [payment for payment in assumed if payment not in gifts]
        if not is_first:
            # The list of members counted this instalment with the first.
            dues = [payment for payment in dues if payment.cancelled_on is None]
            excess = min(amount, self._book.sum_received(dues))
            if not self._can_reduce(order, dues, excess):
                return []
            self._reduce(order, dues, excess)
            return [self._book.receive_dues(order, day, amount, order.items)]

        new_gift = ZERO
        if not self._book.has_gift(order):
            new_gift = min(gift or sum_row_amounts(item for item in order.items if item.is_gift), amount)

        missing = amount - new_gift - self._book.sum_received(assumed)
        if missing < 0:
            if not self._can_reduce(order, dues, -missing):
                return []
            self._reduce(order, dues, -missing)
        if missing > 0:
            dues.append(self._book.receive_dues(order, day, missing, order.items))
        if new_gift:
            gifts.append(self._book.receive_gift(order, day, new_gift))
        return [payment for payment in (*dues, *gifts) if payment.booked_on]

    def _can_reduce(self, order: OnlineOrder, payments: Sequence[Payment], excess: Decimal) -> bool:
        """Return whether payments were all assumed by the list of members, and still hold an amount."""
        are_assumed = all(is_imported_payment(order, payment) and not payment.is_cleared for payment in payments)
        return are_assumed and excess <= sum_row_amounts([*payments, *self._book.load_repayments(payments)])

    def _reduce(self, order: OnlineOrder, payments: Sequence[Payment], excess: Decimal) -> None:
        """Take an amount off payments that the list of members assumed."""
        # Instalments pay the members in the order's own sequence, so the last one gives way first.
        due_ids = [self._book.find_due_id(item) for item in order.items]
        ranks: dict[int | None, int] = {}
        for due_id in due_ids:
            if due_id is not None and due_id not in ranks:
                ranks[due_id] = len(ranks)

        for payment in reversed(payments):
            allocations = self._book.load_allocations(payment)
            allocations.sort(key=lambda allocation: ranks.get(allocation.receivable_id, len(ranks)))
            parts = take_parts(allocations[::-1], excess)
            taken = sum_row_amounts(parts)
            if not taken:
                continue
            excess -= taken
            # A payment cannot be rewritten once it is locked or a later transaction refers to it.
            # See docs/design/imports.md#online-orders.
            if payment.paid_on < self._book.open_on or find_record_by(
                self._session, Transaction.payment_id, payment.id
            ):
                correction = self._book.refund(payment, parts, max(payment.paid_on, self._book.open_on))
                correction.operation = f"{CORRECTION_PREFIX}{correction.id}"
                correction.description = _("Instalments not received yet")
            elif taken == payment.amount:
                reverse_payment(self._unit, payment, _("Instalments not received yet"), self._book.today)
            else:
                payment.amount -= taken
                splits = [SplitDraft.from_allocation(paid, paid.amount) for paid in allocations]
                replace_splits(self._unit, payment, [*splits, *negate_splits(parts)])

    def _record_refund_line(self, order: OnlineOrder, line: BankLine) -> None:
        paid_ids = {match.transaction_id for match in order.matches if match.line_id == line.refunded_line_id}
        payments = [payment for payment in order.payments if payment.id in paid_ids]
        noted = self._book.load_place_refunds(order)
        self._book.reverse(order, payments, line.booked_on)

        corrections = self._book.load_corrections(payments)
        repayments = [back for back in self._book.load_repayments(payments) if back not in corrections]
        self._confirm(order, line, [*repayments, *(self._unit.get(Transaction, back.transaction_id) for back in noted)])

    def refund_unlisted_tickets(self, order: OnlineOrder) -> None:
        """Take back what the user accepted for an order that was refunded before its tickets were imported."""
        sold_ids = {line.id for line in order.lines if is_of_campaign(line, _TICKET_CAMPAIGN)}
        for line in order.waiting_lines:
            if line.amount >= 0 or line.refunded_line_id not in sold_ids:
                continue
            for match in order.matches:
                if match.line_id == line.refunded_line_id and match.is_recorded:
                    self._book.replace_other_income(order, match)
            self._record_refund_line(order, line)

    def _confirm(self, order: OnlineOrder, line: BankLine, transactions: Sequence[Transaction]) -> None:
        """Match a line with transactions, unless they differ from it or another line has one of them."""
        is_taken = any(find_record_by(self._session, BankMatch.transaction_id, money.id) for money in transactions)
        if is_taken or sum_row_amounts(transactions) != line.amount:
            return

        links = []
        for transaction in transactions:
            transaction.is_cleared = True
            links.append(BankMatch(transaction_id=transaction.id, is_recorded=False))
            if transfer := move_to_account(
                self._unit, transaction, line.account_id, self._book.find_open_date(line.booked_on)
            ):
                links.append(BankMatch(transaction_id=transfer.id, is_recorded=True))

        for rank, match in enumerate(links):
            match.line_id = line.id
            match.rank = rank
            match.matched_by = self._unit.actor
            match.matched_on = self._book.today
            order.matches.append(self._unit.add(match))

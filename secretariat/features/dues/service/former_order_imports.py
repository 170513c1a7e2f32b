"""Repair what versions 1.0.0 and 1.1.0 recorded for online orders, so that their money counts once."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from functools import cached_property

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.db.statement_cache import find_record_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import LIST_OPERATION_PREFIX, OrderItem
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
    UnlinkedPayment,
    load_unlinked_payments,
)
from secretariat.features.dues.service.order_book import OrderBook
from secretariat.features.dues.service.order_money import (
    sum_row_amounts,
)
from secretariat.features.ledger.bank_models import BankMatch
from secretariat.features.ledger.models import Account, Payment, Transaction
from secretariat.features.ledger.queries.accounts import load_account_balances
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rules.kinds import (
    AccountKind,
    PaymentMethod,
    TransactionKind,
)
from secretariat.features.members.models import Party

_FORMER_REFERENCE_FIELD = "Référence commande"


class FormerOrderImports:
    """Recognise and correct the payments of earlier imports. ``orders`` are all the known ones, by reference."""

    def __init__(self, unit: WriteUnit, book: OrderBook, orders: Mapping[str, OnlineOrder]) -> None:
        self._unit = unit
        self._session = unit.session
        self._book = book
        self._orders = orders

    def recognise_orders(self) -> None:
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
                    order.items.append(self._book.add_item(item))
                    order.payments.append(payment)

    @cached_property
    def _unlinked(self) -> dict[int, list[UnlinkedPayment]]:
        return load_unlinked_payments(self._session, self._orders.values())

    def cover_payouts(self, payment_ids: Collection[int]) -> None:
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
                amount=format_money(sum_row_amounts(moved), self._book.currency),
                name=online.display_name,
            )
            self._book.notes.append(note)

    def cancel_duplicates(self, order: OnlineOrder, recorded_ids: Collection[int]) -> None:
        """Cancel what version 1.0.0 took from the list of members for an order that the list of payments paid again."""
        unlinked = self._unlinked
        for item in order.items:
            if item.party_id is None:  # a gift
                continue
            for payment, _year, _amount in unlinked.get(item.party_id, ()):
                is_same = (payment.paid_on, payment.amount) == (item.ordered_on, item.amount)
                if not (is_same and _is_former_import(payment)) or payment.id in recorded_ids:
                    continue
                if self._is_untouched(payment):
                    reverse_payment(self._unit, payment, _("Counted twice"), self._book.today)
                    note = _("Order {order} was counted twice. Payment {number} was cancelled.")
                else:
                    note = _("Order {order} seems to be counted twice. Check payment {number}.")
                self._book.notes.append(note.format(order=order.reference, number=payment.number))
                break

    def _is_untouched(self, payment: Payment) -> bool:
        """Return whether no lock, statement or later transaction depends on a payment."""
        if payment.paid_on < self._book.open_on or payment.is_cleared:
            return False
        links = (Transaction.payment_id, BankMatch.transaction_id)
        return not any(find_record_by(self._session, link, payment.id) for link in links)

    def remove_ticket_duplicates(self, order: OnlineOrder) -> None:
        """Match with the tickets' own money the lines that version 1.1.0 recorded again as income or expense."""
        for match in [match for match in order.matches if match.is_recorded]:
            duplicate = self._unit.get(Transaction, match.transaction_id)
            if duplicate.kind is not TransactionKind.OTHER or not (drafts := self._book.load_plain_splits(duplicate)):
                continue

            originals: list[Transaction]
            if duplicate.amount > 0:
                originals = [paid for paid in order.payments if paid.ticket and paid.booked_on and not paid.is_cleared]
            else:
                refunds = self._book.load_place_refunds(order)
                originals = [self._unit.get(Transaction, split.transaction_id) for split in refunds]
            originals = [money for money in originals if money.account_id == duplicate.account_id]
            if sum_row_amounts(originals) != duplicate.amount:
                continue

            note = _("Order {order} was counted twice. A transaction of {amount} was removed.")
            self._book.notes.append(
                note.format(order=order.reference, amount=format_money(duplicate.amount, self._book.currency))
            )
            self._replace_match(order, match, originals)
            self._book.take_back(duplicate, drafts, _("Counted twice"))

    def _replace_match(self, order: OnlineOrder, match: BankMatch, transactions: Sequence[Transaction]) -> None:
        last_rank = max(other.rank for other in order.matches)
        for rank, transaction in enumerate(transactions, last_rank + 1):
            transaction.is_cleared = True
            link = BankMatch(
                line_id=match.line_id, transaction_id=transaction.id, rank=rank, matched_on=self._book.today
            )
            link.matched_by = self._unit.actor
            order.matches.append(self._unit.add(link))

        order.matches.remove(match)
        self._unit.delete(match)
        self._session.flush()


def _is_former_import(payment: Payment) -> bool:
    """Return whether a card payment that still counts came from a list that was read without its orders."""
    is_listed = (payment.operation or "").startswith(LIST_OPERATION_PREFIX)
    return is_listed and payment.method is PaymentMethod.CARD and payment.cancelled_on is None

"""Make an online order count once when an ordinary list of members, without references, recorded it first."""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from functools import cached_property

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money
from secretariat.db.statement_cache import find_record_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.importing.order_book import OrderBook
from secretariat.features.dues.importing.order_money import (
    sum_row_amounts,
)
from secretariat.features.dues.models import DATED_OPERATION_SUFFIX, LIST_OPERATION_PREFIX
from secretariat.features.dues.queries.online_orders import (
    OnlineOrder,
    UnlinkedPayment,
    load_unlinked_payments,
)
from secretariat.features.ledger.bank_dates import redate_transaction
from secretariat.features.ledger.bank_models import BankMatch
from secretariat.features.ledger.models import Account, Payment, Transaction
from secretariat.features.ledger.receiving import get_or_create_online_account_id
from secretariat.features.ledger.reversals import reverse_payment
from secretariat.features.ledger.rules.kinds import (
    AccountKind,
    PaymentMethod,
)


class ListedCardPayments:
    """The card payments recorded without their order. ``orders`` are all the known ones, by reference."""

    def __init__(self, unit: WriteUnit, book: OrderBook, orders: Mapping[str, OnlineOrder]) -> None:
        self._unit = unit
        self._session = unit.session
        self._book = book
        self._orders = orders

    @cached_property
    def _unlinked(self) -> dict[int, list[UnlinkedPayment]]:
        return load_unlinked_payments(self._session, self._orders.values())

    def move_online(self, orders: Iterable[OnlineOrder]) -> None:
        """Move to the online account the payments that card orders recognised, and date those that a list did not.

        Left in the bank account, they would count there again with their payout.
        """
        days = {
            item.payment_id: item.ordered_on
            for order in orders
            for item in order.items
            if item.payment_id and item.method is PaymentMethod.CARD
        }
        moved = []
        for payment_id, ordered_on in days.items():
            payment = self._unit.get(Payment, payment_id)
            if payment.cancelled_on is not None or not self._is_untouched(payment):
                continue

            payment.method = PaymentMethod.CARD
            if _is_undated(payment) and redate_transaction(self._unit, payment, min(ordered_on, self._book.today)):
                payment.operation = f"{payment.operation}{DATED_OPERATION_SUFFIX}"

            account = self._unit.get(Account, payment.account_id)
            if account.kind is AccountKind.ONLINE or _is_in_opening_balance(payment, account):
                continue
            online = self._unit.get(Account, get_or_create_online_account_id(self._unit))
            if not _is_in_opening_balance(payment, online):
                payment.account_id = online.id
                moved.append(payment)

        if moved:
            note = _(
                "Online payments of {amount} were moved from the bank to the account “{name}”, so that their payout "
                "does not count them again.",
                amount=format_money(sum_row_amounts(moved), self._book.currency),
                name=online.display_name,
            )
            self._book.notes.append(note)

    def cancel_duplicates(self, order: OnlineOrder, recorded_ids: Collection[int]) -> None:
        """Cancel what an ordinary list recorded for an order that the list of payments paid again.

        Raises ``UserError`` if a lock, a statement or a later transaction holds such a payment.
        """
        unlinked = self._unlinked
        held_numbers = []
        for item in order.items:
            if item.party_id is None:  # a gift
                continue
            for payment, _year, _amount in unlinked.get(item.party_id, ()):
                is_same = (payment.paid_on, payment.amount) == (item.ordered_on, item.amount)
                if not (is_same and _is_from_ordinary_list(payment)) or payment.id in recorded_ids:
                    continue
                if self._is_untouched(payment):
                    reverse_payment(self._unit, payment, _("Counted twice"), self._book.today)
                    note = _("Order {order} was counted twice. Payment {number} was cancelled.")
                    self._book.notes.append(note.format(order=order.reference, number=payment.number))
                else:
                    held_numbers.append(str(payment.number))
                break

        if held_numbers:
            message = N_(
                "Order {order} is counted twice. Cancel these payments as entry mistakes, then import the list again: "
                "{numbers}."
            )
            raise UserError(message, order=order.reference, numbers=", ".join(held_numbers))

    def _is_untouched(self, payment: Payment) -> bool:
        """Return whether no lock, statement or later transaction depends on a payment."""
        if payment.paid_on < self._book.open_on or payment.is_cleared:
            return False
        links = (Transaction.payment_id, BankMatch.transaction_id)
        return not any(find_record_by(self._session, link, payment.id) for link in links)


def _is_from_ordinary_list(payment: Payment) -> bool:
    """Return whether a card payment that still counts came from a list that was read without its orders."""
    is_listed = (payment.operation or "").startswith(LIST_OPERATION_PREFIX)
    return is_listed and payment.method is PaymentMethod.CARD and payment.cancelled_on is None


def _is_undated(payment: Payment) -> bool:
    """Return whether a card payment came from a list that gave it no date."""
    return _is_from_ordinary_list(payment) and not (payment.operation or "").endswith(DATED_OPERATION_SUFFIX)


def _is_in_opening_balance(payment: Payment, account: Account) -> bool:
    return payment.paid_on < (account.opened_on or date.min)

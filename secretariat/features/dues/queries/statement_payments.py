"""Load the lines of a statement of account that say what was paid and refunded."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_date, join_details
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.queries.payments import load_replaced_payments
from secretariat.features.dues.queries.statement_debts import StatementDebt
from secretariat.features.dues.rows.account_statements import AccountStatementLine
from secretariat.features.dues.text.payment_phrases import format_payment_method, format_refund_label
from secretariat.features.ledger.models import Credit, Split, Transaction
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.queries.conditions import (
    is_booked,
    is_of_payments,
    original_payment_id,
    select_splits,
    was_held,
)
from secretariat.features.ledger.queries.refunds import load_refund_origins
from secretariat.features.ledger.rules.kinds import ZERO, PaymentReversal, TransactionKind


class _LineKey(NamedTuple):
    """Identify what one transaction gives to the season that starts in ``year`` or, without one, to the credit."""

    year: int | None
    transaction_id: int


class StatementPayments:
    """Say what the money of a statement pays as of a date: one line for each transaction and season.

    A reallocation has no line, since it only changes what its payment pays.

    Args:
        debts: Those of the statement.
        party_ids: Those whose credit the statement shows.
        family_ids: Those whose payments may be described. Of anybody else's, only the part and the date are shown.
    """

    def __init__(
        self,
        session: Session,
        debts: Collection[StatementDebt],
        party_ids: Collection[int],
        family_ids: Collection[int],
        on: date,
    ) -> None:
        self._on = on
        self._family_ids = family_ids
        self._currency = load_currency(session)

        credits = select(Credit.id).join(Transaction, Transaction.id == Credit.payment_id)
        credit_ids = session.scalars(credits.where(Transaction.party_id.in_(party_ids)))
        self._years: dict[int | None, int | None] = dict.fromkeys(credit_ids)
        self._years.update((debt.id, debt.year) for debt in debts)

        paying = select_splits(original_payment_id()).where(Split.receivable_id.in_(self._years))
        payment_ids = set(session.scalars(paying))
        query = select_splits(Transaction, build_means_name(Transaction), Split.receivable_id, Split.amount)
        query = query.where(is_of_payments(payment_ids), is_booked(on) | was_held(on)).order_by(Transaction.id)

        self._transactions: dict[int, Transaction] = {}
        self._means_names: dict[int, str] = {}
        self._amounts: defaultdict[_LineKey, Decimal] = defaultdict(lambda: ZERO)
        held: defaultdict[int, dict[int, Decimal]] = defaultdict(dict)  # by receivable id, then by line id
        for transaction, means_name, receivable_id, amount in session.execute(query):
            self._transactions[transaction.id] = transaction
            self._means_names[transaction.id] = means_name
            if receivable_id in self._years:
                line_id = self._get_line_id(transaction)
                self._amounts[_LineKey(self._years[receivable_id], line_id)] += amount
                if self._is_held(transaction):
                    held[receivable_id][line_id] = held[receivable_id].get(line_id, ZERO) + amount

        self._replaced = load_replaced_payments(session)
        self._move_refunds_under_debts(session, payment_ids)
        for debt in debts:
            self._move_excess_to_credit(debt, held[debt.id])

    def _is_held(self, transaction: Transaction) -> bool:
        return transaction.booked_on is None or transaction.booked_on > self._on

    def _move_excess_to_credit(self, debt: StatementDebt, cheques: Mapping[int, Decimal]) -> None:
        """Take off a debt what its held cheques, given by id, no longer cover because other money paid it since."""
        excess = sum(cheques.values(), ZERO) - debt.held
        for id_, amount in reversed(list(cheques.items())):
            if (part := min(excess, amount)) > 0:
                self._amounts[_LineKey(debt.year, id_)] -= part
                self._amounts[_LineKey(None, id_)] += part
                excess -= part

    def _get_line_id(self, transaction: Transaction) -> int:
        """Return the id of the transaction in whose line another counts. A mistake and its reversal cancel out."""
        if transaction.payment_id is None:
            return transaction.id
        is_mistake = transaction.kind is TransactionKind.REVERSAL and self._get_payment(transaction).ending is None
        if is_mistake or transaction.kind is TransactionKind.REALLOCATION:
            return transaction.payment_id
        return transaction.id

    def _get_payment(self, transaction: Transaction) -> Transaction:
        return self._transactions[transaction.payment_id or transaction.id]

    def _move_refunds_under_debts(self, session: Session, payment_ids: Collection[int]) -> None:
        """Show money that was paid on a debt and then refunded in the season of that debt, and not as a credit."""
        for origin in load_refund_origins(session, payment_ids):
            year = self._years.get(origin.freed_by.receivable_id)
            if year is None or _LineKey(None, origin.refund_id) not in self._amounts:
                continue
            for id_, amount in ((origin.freed_by.payment_id, origin.amount), (origin.refund_id, -origin.amount)):
                self._amounts[_LineKey(None, id_)] -= amount
                self._amounts[_LineKey(year, id_)] += amount

    @property
    def payer_ids(self) -> set[int | None]:
        """Return the ids of the parties under whom the payments are recorded."""
        return {self._transactions[key.transaction_id].party_id for key, amount in self._amounts.items() if amount}

    def list_lines(self, year: int | None) -> list[AccountStatementLine]:
        """List the lines of the season that starts in ``year`` or, without one, those of the credit."""
        return [
            self._build_line(self._transactions[key.transaction_id], amount, is_credit=year is None)
            for key, amount in self._amounts.items()
            if amount and key.year == year
        ]

    def _build_line(self, transaction: Transaction, amount: Decimal, *, is_credit: bool) -> AccountStatementLine:
        payment = self._get_payment(transaction)
        day = self._replaced.get(transaction.id, transaction).paid_on
        if transaction.kind is TransactionKind.REVERSAL and payment.ending is PaymentReversal.BOUNCED:
            label = _("Returned unpaid: {payment}", payment=self._describe_payment(payment))
            return AccountStatementLine(on=day, label=label, paid=amount)

        if transaction.amount < 0:
            how = format_payment_method(transaction.method, "", self._means_names[transaction.id])
            return AccountStatementLine(on=day, label=format_refund_label(how), refunded=-amount)

        label = self._describe_payment(payment)
        if amount != payment.amount and payment.party_id in self._family_ids:
            label = _("{how} (out of {amount})", how=label, amount=format_money(payment.amount, self._currency))
        if not self._is_held(transaction):
            return AccountStatementLine(on=day, label=label, paid=amount)

        banked_from = format_short_date(transaction.deposit_from or transaction.booked_on or day)
        label = _("{how}, to be banked from {day}", how=label, day=banked_from)
        if is_credit:  # no screen shows a credit before its cheque is deposited
            return AccountStatementLine(on=day, label=join_details(label, format_money(amount, self._currency)))
        return AccountStatementLine(on=day, label=label, paid=amount)

    def _describe_payment(self, payment: Transaction) -> str:
        if payment.party_id not in self._family_ids:
            return _("Payment by somebody else")
        how = format_payment_method(payment.method, payment.cheque_number, self._means_names[payment.id])
        # A guardian's name is only the form's default, so it is not stated.
        is_named = payment.payer_name and payment.guardian_id is None
        return _join_words(_("Payment from {name}", name=payment.payer_name) if is_named else _("Payment"), how)


def _join_words(noun: str, how: str) -> str:
    return f"{noun} {how}" if how else noun

"""Load what the book and HelloAsso's lists of members and of payments say about each order.

See docs/design/imports.md#online-orders.
"""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import NamedTuple

import msgspec
from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.features.dues.models import Enrolment, OrderItem, OrderRefund
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Account, Payment, Receivable, Split
from secretariat.features.ledger.rules.kinds import AccountKind, PaymentMethod, ReceivableKind
from secretariat.features.members.models import Erasure
from secretariat.features.members.rules.members import format_pseudonym
from secretariat.formats.statements.order_texts import parse_ticket_number


class OnlineOrder(Struct):
    """Hold one order: ``items`` come from its members or tickets, ``lines`` and ``refunds`` from its payments."""

    reference: str
    items: list[OrderItem] = msgspec.field(default_factory=list)
    lines: list[BankLine] = msgspec.field(default_factory=list)
    refunds: list[OrderRefund] = msgspec.field(default_factory=list)
    payments: list[Payment] = msgspec.field(default_factory=list)
    matches: list[BankMatch] = msgspec.field(default_factory=list)
    payer: str = ""
    erased_payment_ids: set[int] = msgspec.field(default_factory=set)  # paid online; an erasure took their reference

    @property
    def ordered_on(self) -> date:
        return self.items[0].ordered_on

    @property
    def method(self) -> PaymentMethod:
        return self.items[0].method if self.items else PaymentMethod.CARD

    @property
    def is_online(self) -> bool:
        return self.method is PaymentMethod.CARD

    @property
    def waiting_lines(self) -> list[BankLine]:
        return [line for line in self.lines if all(match.line_id != line.id for match in self.matches)]

    @property
    def place_ids(self) -> list[int]:
        """Return the ids of the receivables of its tickets."""
        return [item.receivable_id for item in self.items if item.receivable_id]

    def split_by_ticket(self) -> list["OnlineOrder"]:
        """Return one order per ticket if the site's statement has a line for each, else the order itself."""
        if not (self.place_ids and any(parse_ticket_number(line.text) for line in self.lines)):
            return [self]

        parts = []
        for item in self.items:
            lines = [line for line in self.lines if parse_ticket_number(line.text) == item.ticket]
            line_ids = {line.id for line in lines}
            matches = [match for match in self.matches if match.line_id in line_ids]
            payment_ids = {item.payment_id, *(match.transaction_id for match in matches)}
            payments = [payment for payment in self.payments if payment.id in payment_ids]
            parts.append(replace(self, items=[item], lines=lines, matches=matches, payments=payments, refunds=[]))
        return parts


def load_paid_references(session: Session) -> set[str]:
    """Load the references of the orders that a list of payments has named."""
    lines = select(BankLine.reference).join(Account).where(Account.kind == AccountKind.ONLINE)
    return set(session.scalars(lines.union(select(OrderRefund.reference)))) - {""}


def load_orders(session: Session) -> dict[str, OnlineOrder]:
    """Load by reference the orders that either list has named. Lines that the user ignored are left out."""
    orders: dict[str, OnlineOrder] = {}
    for item in session.scalars(select(OrderItem).where(OrderItem.reference != "").order_by(OrderItem.id)):
        _get_or_add_order(orders, item.reference).items.append(item)
    for refund in session.scalars(select(OrderRefund).order_by(OrderRefund.id)):
        _get_or_add_order(orders, refund.reference).refunds.append(refund)

    erased_references = _load_erased_references(session) if orders else {}
    for payment_id, reference in erased_references.items():
        _get_or_add_order(orders, reference).erased_payment_ids.add(payment_id)

    _add_statement_lines(session, orders, erased_references)
    _add_payments(session, orders)
    return orders


def _get_or_add_order(orders: dict[str, OnlineOrder], reference: str) -> OnlineOrder:
    return orders.setdefault(reference, OnlineOrder(reference))


def _add_statement_lines(session: Session, orders: dict[str, OnlineOrder], erased_references: dict[int, str]) -> None:
    """Give the orders their lines of the online account, with their matches. A line may name a new order."""
    has_order = (BankLine.reference != "") | BankMatch.transaction_id.in_(erased_references)
    query = (
        select(BankLine, BankMatch)
        .select_from(BankLine)
        .join(Account)
        .outerjoin(BankMatch)
        .where(Account.kind == AccountKind.ONLINE, has_order)
        .where(BankMatch.id.is_(None) | BankMatch.transaction_id.is_not(None))
        .order_by(BankLine.booked_on, BankLine.id)
    )

    for line, match in session.execute(query):
        reference = line.reference
        if not reference:
            assert match.transaction_id is not None  # the line was selected for its match
            reference = erased_references[match.transaction_id]

        order = _get_or_add_order(orders, reference)
        order.payer = order.payer or line.payer
        if line not in order.lines:
            order.lines.append(line)
        if match is not None:
            order.matches.append(match)


def _add_payments(session: Session, orders: dict[str, OnlineOrder]) -> None:
    """Give the orders the payments that their items or matches name, and the card payments with their reference."""
    references: dict[int | None, set[str]] = defaultdict(set)  # by payment id
    for order in orders.values():
        for item in order.items:
            references[item.payment_id].add(order.reference)
        for match in order.matches:
            references[match.transaction_id].add(order.reference)

    for payment in session.scalars(select(Payment).order_by(Payment.paid_on, Payment.id)):
        if payment.method is PaymentMethod.CARD and payment.reference in orders and not payment.ticket:
            references[payment.id].add(payment.reference)
        for reference in references[payment.id]:
            orders[reference].payments.append(payment)


def _load_erased_references(session: Session) -> dict[int, str]:
    """Load by payment id the order of the online payments whose own reference went with an erased person."""
    erasure_ids = session.scalars(select(Erasure.id)).all()
    if not erasure_ids:
        return {}

    pseudonyms = list(map(format_pseudonym, erasure_ids))
    is_erased = or_(
        Payment.party_id.in_(select(Erasure.party_id)),
        Payment.payer.in_(pseudonyms),
        Payment.payer_name.in_(pseudonyms),
    )
    query = (
        select(Payment.id, OrderItem.reference)
        .join(OrderItem, OrderItem.payment_id == Payment.id)
        .join(Account, Account.id == Payment.account_id)
        .where(is_erased, Account.kind == AccountKind.ONLINE, Payment.reference == "", OrderItem.reference != "")
    )
    return {row.id: row.reference for row in session.execute(query)}


class UnlinkedPayment(NamedTuple):
    """Hold what a payment of no known order gave to the due of the season starting in ``year``; None for credit."""

    payment: Payment
    year: int | None
    amount: Decimal


def load_unlinked_payments(session: Session, orders: Collection[OnlineOrder]) -> dict[int, list[UnlinkedPayment]]:
    """Load by member's party id the dues payments that belong to none of the orders, cancelled ones included."""
    linked_ids = {payment.id for order in orders for payment in order.payments}
    member_id = func.coalesce(Enrolment.party_id, Receivable.party_id, Payment.party_id)
    query = (
        select(member_id, Payment, Enrolment.year, Split.amount)
        .select_from(Payment)
        .join(Split, Split.transaction_id == Payment.id)
        .join(Receivable, Receivable.id == Split.receivable_id)
        .outerjoin(Enrolment, Enrolment.due_id == Receivable.id)
        .where(Receivable.kind.in_((ReceivableKind.DUE, ReceivableKind.CREDIT)))
        .order_by(Payment.cancelled_on.is_not(None), Split.id)
    )

    by_member: dict[int, list[UnlinkedPayment]] = defaultdict(list)
    for party_id, payment, year, amount in session.execute(query):
        if payment.id not in linked_ids:
            by_member[party_id].append(UnlinkedPayment(payment, year, amount))
    return by_member

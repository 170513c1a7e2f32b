"""Load what each payment pays now: the sum of its own splits and of its refunds, reallocations and reversal."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.db.column_types import Cents
from secretariat.db.id_chunks import MAX_IDS_IN_QUERY
from secretariat.db.statement_cache import Query, alias, bind_ids, cache_statement
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.models import Credit, Payment, Refund, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_booked, is_held, original_payment_id, select_splits
from secretariat.features.ledger.rules.errors import PartlyRefundedError

UNKNOWN_PAYER_ID = 0
"""Stands for a party id where credits are grouped by payer and the payer is not in the directory."""


class Allocation(NamedTuple):
    """Hold the part of a payment that goes to one receivable or category; a held cheque's does not count yet."""

    payment_id: int
    receivable_id: int | None
    category_id: int | None
    event_id: int | None
    activity_id: int | None
    amount: Decimal
    is_held: bool
    is_credit: bool


class PaymentCredit(NamedTuple):
    """Hold the part of a payment that is kept for its payer, with the payment's date and whole amount."""

    allocation: Allocation
    paid_on: date
    payment_amount: Decimal
    is_reserved: bool = False
    reserved_year: int | None = None

    @property
    def amount(self) -> Decimal:
        return self.allocation.amount

    def may_pay(self, year: int) -> bool:
        """Return whether the credit pays, unasked, the dues of the season that starts in ``year``.

        It does unless it is kept for a later season or is to be refunded.
        """
        return not self.is_reserved or (self.reserved_year is not None and self.reserved_year <= year)


def load_allocations(session: Session, *conditions: ColumnElement[bool]) -> list[Allocation]:
    """Load the non-zero allocations, held cheques included, oldest first.

    ``conditions`` filter splits and transactions, and must keep or drop a payment together with what follows it.
    """
    total = func.sum(Split.amount, type_=Cents)
    credit = alias(Credit, "credit")
    targets = (original_payment_id(), Split.receivable_id, Split.category_id, Split.event_id, Split.activity_id)
    query = (
        select_splits(*targets, total, func.count(Transaction.booked_on) == 0, func.count(credit.id) > 0)
        .outerjoin(credit, credit.id == Split.receivable_id)
        .where(is_booked() | is_held(), Split.account_id.is_(None), *conditions)
        .group_by(*targets)
        .having(total != 0)
        .order_by(func.min(Split.id))
    )
    return [Allocation(*row) for row in session.execute(query)]


def load_credits(
    session: Session, party_ids: Collection[int] | None = None, *, with_held: bool = False
) -> dict[int, list[PaymentCredit]]:
    """Load the money received and kept for its payers, by party id, or ``UNKNOWN_PAYER_ID``, oldest first.

    ``with_held`` adds the surplus of held cheques, which cannot be spent or refunded yet but must not be asked for.
    """
    if party_ids is not None and len(party_ids) > MAX_IDS_IN_QUERY:
        everybody = load_credits(session, with_held=with_held)
        return {party_id: everybody[party_id] for party_id in everybody.keys() & party_ids}

    with_unknown = party_ids is not None and UNKNOWN_PAYER_ID in party_ids
    query = _select_credits(is_narrowed=party_ids is not None, with_unknown=with_unknown, with_held=with_held)
    by_party: dict[int, list[PaymentCredit]] = {}
    for row in session.execute(query, {"party_ids": list(party_ids or ())}):
        party_id, payment_id, credit_id, paid_on, payment_amount, reserved_on, year, amount, is_unbooked = row
        allocation = Allocation(payment_id, credit_id, None, None, None, amount, is_held=is_unbooked, is_credit=True)
        credit = PaymentCredit(allocation, paid_on, payment_amount, reserved_on is not None, year)
        by_party.setdefault(party_id or UNKNOWN_PAYER_ID, []).append(credit)
    return by_party


@cache_statement
def _select_credits(*, is_narrowed: bool, with_unknown: bool, with_held: bool) -> Query:
    is_counted = (is_booked() | is_held()) if with_held else is_booked()
    payment = alias(Transaction, "original")
    total = func.sum(Split.amount, type_=Cents)
    reservation = (payment.reserved_on, payment.reserved_year)
    columns = (payment.party_id, payment.id, Credit.id, payment.paid_on, payment.amount, *reservation)
    query = (
        select_splits(*columns, total, func.count(Transaction.booked_on) == 0)
        .join(Credit, Credit.id == Split.receivable_id)
        .join(payment, payment.id == Credit.payment_id)
        # SQLite answers a range from the index, whereas IS NOT NULL reads every receivable.
        .where(is_counted, Credit.payment_id > 0)
        .group_by(*columns)
        .having(total > 0)
        .order_by(payment.paid_on, payment.id)
    )
    if is_narrowed:
        is_wanted: ColumnElement[bool] = payment.party_id.in_(bind_ids("party_ids"))
        if with_unknown:
            is_wanted |= payment.party_id.is_(None)
        query = query.where(is_wanted)
    return query


def list_usable_credits(
    credits: Mapping[int, Sequence[PaymentCredit]], party_ids: Iterable[int], year: int
) -> list[PaymentCredit]:
    """List, among credits by party id, those of some members that pay the dues of the season starting in ``year``."""
    usable: list[PaymentCredit] = []
    for party_id in party_ids:
        usable.extend(credit for credit in credits.get(party_id, ()) if credit.may_pay(year))
    return usable


def load_credit_date(session: Session, payment_id: int) -> date | None:
    """Load the last day on which a payment's credit grew, or None if it never had any."""
    query = select_splits(func.max(Transaction.booked_on)).join(Credit, Credit.id == Split.receivable_id)
    day: date | None = session.scalar(query.where(Credit.payment_id == payment_id, Split.amount > 0))
    return day


def load_unspent_credit_date(session: Session, payment_id: int) -> date | None:
    """Load the day since which a payment has had its remaining credit. Moves that offset each other do not count."""
    query = select_splits(Transaction.booked_on).join(Credit, Credit.id == Split.receivable_id)
    query = query.where(Credit.payment_id == payment_id).group_by(Transaction.booked_on)
    days: list[date | None] = list(session.scalars(query.having(func.sum(Split.amount) > 0)))
    return max(filter(None, days), default=None)


def load_held_amounts(session: Session, *conditions: ColumnElement[bool]) -> dict[int, Decimal]:
    """Load the amounts that held cheques will pay, by receivable id; ``conditions`` filter splits and transactions."""
    query = select_splits(Split.receivable_id, func.sum(Split.amount, type_=Cents))
    query = query.where(is_held(), Split.receivable_id.is_not(None), *conditions).group_by(Split.receivable_id)
    return dict(session.execute(query).all())


def check_not_refunded(session: Session, payment_ids: Collection[int]) -> None:
    """Raise ``PartlyRefundedError`` if one of the payments has a refund."""
    payment = alias(Payment, "refunded")
    query = select(Refund.amount, Refund.paid_on, payment.number).join(payment, payment.id == Refund.payment_id)
    refund = session.execute(query.where(payment.id.in_(payment_ids)).limit(1)).first()
    if refund is not None:
        raise PartlyRefundedError(
            N_("{amount} of payment {number} was refunded on {date}. Remove that refund first."),
            amount=format_money(-refund.amount, load_currency(session)),
            number=refund.number,
            date=format_short_date(refund.paid_on),
        )

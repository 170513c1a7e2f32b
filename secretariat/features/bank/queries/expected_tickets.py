"""List the ticket payments not yet seen on a bank line."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.locale_formatting import format_list
from secretariat.features.bank.rules.matching_types import ExpectedTicketPayment
from secretariat.features.events.models import Event, Registration, RegistrationPayment
from secretariat.features.events.queries.tickets import load_registration_payments
from secretariat.features.events.rules import RegistrationState
from secretariat.features.events.rules.tickets import (
    CHECKIN_PAYMENT_METHODS,
    ZERO,
    TicketPaymentEntry,
    compute_ticket_balance,
    find_unbanked_payments,
    sum_ticket_payments,
)
from secretariat.features.finance.rules import PaymentMethod
from secretariat.features.members.models import Party

_AmountsByRegistration = dict[int, Decimal]
_TRANSFER_METHODS = (PaymentMethod.TRANSFER, PaymentMethod.UNKNOWN)


def load_expected_ticket_payments(session: Session, since: date) -> list[ExpectedTicketPayment]:
    """Load the ticket amounts that bank lines may match, for the events from a date on.

    Includes ticket site orders, each registration's balance, refund or reported transfer, the total for one
    organisation's people, and possible cash or cheque deposits.
    """
    coming = Registration.event_id.in_(select(Event.id).where(Event.starts_at >= datetime.combine(since, time(), UTC)))
    paid = load_registration_payments(session, coming)
    orders: defaultdict[tuple[str, str, str], _AmountsByRegistration] = defaultdict(dict)
    online = select(RegistrationPayment, Event.title, Registration.name).select_from(RegistrationPayment)
    online = online.join(Registration).join(Event).where(coming, RegistrationPayment.is_online)
    expected: list[ExpectedTicketPayment] = []
    for row, title, name in session.execute(online.order_by(Registration.id)):
        expected += (
            _build_ticket("", title, {row.registration_id: amount}, (name,))._replace(
                sold_as=(row.reference, row.ticket)
            )
            for amount in _iter_online_amounts(row, paid[row.registration_id])
        )
        if row.amount > 0 and not any(
            payment.is_at_bank and payment.is_online for payment in paid[row.registration_id]
        ):
            amounts = orders[row.payer_email, row.reference, title]
            amounts[row.registration_id] = amounts.get(row.registration_id, ZERO) + row.amount
    expected += [_build_ticket(email, title, amounts) for (email, _order, title), amounts in orders.items() if email]
    firms: defaultdict[tuple[str, int, str], _AmountsByRegistration] = defaultdict(dict)
    query = select(Registration, Party.email, Event.title, Event.state).select_from(Registration).join(Event)
    query = query.outerjoin(Party, Party.id == Registration.person_id).order_by(Registration.id)
    has_payment = Registration.id.in_(select(RegistrationPayment.registration_id))
    in_person: list[ExpectedTicketPayment] = []
    for registration, person_email, title, state in session.execute(
        query.where(coming, (Registration.price > ZERO) | has_payment)
    ):
        names, payments = (registration.name, registration.organisation_name), paid[registration.id]
        confirmed = [
            payment
            for payment in payments
            if payment.is_at_bank or payment.is_online or payment.method not in _TRANSFER_METHODS
        ]
        if (
            left := registration.price - sum_ticket_payments(confirmed)
        ) > 0 and registration.state is not RegistrationState.CANCELLED:
            expected.append(
                _build_ticket(registration.email or person_email or "", title, {registration.id: left}, names)
            )
            firms[registration.organisation_name, registration.event_id, title][registration.id] = left
        transfers = {
            payment.amount
            for payment in find_unbanked_payments(payments)
            if payment.method in _TRANSFER_METHODS and not payment.is_online
        }
        transfers.add(
            min(
                ZERO,
                compute_ticket_balance(
                    registration.price, sum_ticket_payments(payments), registration.kept, registration.state, state
                ),
            )
        )
        expected += (
            _build_ticket("", title, {registration.id: amount}, names) for amount in sorted(transfers) if amount
        )
        in_person += (
            _build_ticket("", title, {registration.id: payment.amount}, names)._replace(
                means=payment.method, since=payment.on, is_unpaid=payment.is_at_bank
            )
            for payment in _iter_in_person_payments(payments)
        )
    expected += (*in_person, *_iter_possible_deposits(in_person))
    group_totals = (
        (name, title, amounts) for (name, _id, title), amounts in firms.items() if name and len(amounts) > 1
    )
    return expected + [_build_ticket("", title, amounts, (name,)) for name, title, amounts in group_totals]


def _iter_online_amounts(row: RegistrationPayment, payments: Sequence[TicketPaymentEntry]) -> Iterator[Decimal]:
    """Yield an online ticket's amount until bank lines show it, then its negative as a possible refund."""
    if row.ticket and row.amount > 0:
        if any(payment.is_online and payment.amount > 0 for payment in find_unbanked_payments(payments)):
            yield row.amount
        if sum(payment.amount for payment in payments if payment.is_online and payment.is_at_bank) > 0:
            yield -row.amount


def _iter_in_person_payments(payments: Sequence[TicketPaymentEntry]) -> Iterator[TicketPaymentEntry]:
    """Yield a registration's unbanked total per method, then its banked cheques as possible bounces."""
    waiting = [payment for payment in find_unbanked_payments(payments) if not payment.is_online]
    for method in CHECKIN_PAYMENT_METHODS:
        same = [payment for payment in waiting if payment.method is method]
        if total := sum((payment.amount for payment in same), ZERO):
            yield same[-1]._replace(amount=total)
    for payment in payments:
        if (
            payment.is_at_bank
            and payment.method is PaymentMethod.CHEQUE
            and 0 < payment.amount <= sum_ticket_payments(payments)
        ):
            yield payment._replace(amount=-payment.amount)


def _iter_possible_deposits(in_person: Sequence[ExpectedTicketPayment]) -> Iterator[ExpectedTicketPayment]:
    """Yield possible deposits: everything received by one method up to a date, per event and overall."""
    batches: defaultdict[object, list[ExpectedTicketPayment]] = defaultdict(list)
    for ticket in sorted((ticket for ticket in in_person if ticket.price > 0), key=lambda ticket: ticket.since):
        for key in (ticket.means, (ticket.means, ticket.title)):
            batches[key].append(ticket)
    for batch in batches.values():
        for last in filter(None, {ticket.since: index for index, ticket in enumerate(batch)}.values()):
            deposited = batch[: last + 1]
            title = format_list(list(dict.fromkeys(ticket.title for ticket in deposited)))
            deposit = _build_ticket("", title, dict(ticket.registrations[0] for ticket in deposited))
            yield deposit._replace(means=batch[last].means, since=batch[last].since)


def _build_ticket(
    email: str, title: str, amounts: _AmountsByRegistration, names: tuple[str, ...] = ()
) -> ExpectedTicketPayment:
    return ExpectedTicketPayment(
        email, sum(amounts.values(), ZERO), title, tuple(amounts.items()), tuple(filter(None, names))
    )

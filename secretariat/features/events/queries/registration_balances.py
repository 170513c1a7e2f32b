"""Load registrations with their payments and balances, for use outside their event (decision 055)."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, or_, select, union_all
from sqlalchemy.orm import Session

from secretariat.features.accounting.models import BankMatch
from secretariat.features.accounting.rows import PeriodTicketRow
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.dues.rows.deposit_slips_and_batches import UnpaidTicket
from secretariat.features.dues.rules import PaymentMethod
from secretariat.features.events.models import Event, Registration, RegistrationPayment
from secretariat.features.events.queries.ticket_prices_and_payments import load_registration_payments
from secretariat.features.events.rows.registration_balances import RegistrationBalanceRow, format_ticket_balance
from secretariat.features.events.rules import CHARGED_STATES, EventState
from secretariat.features.events.rules.ticket_prices_and_balances import (
    ZERO,
    compute_ticket_balance,
    deduplicate_payments,
    find_unbanked_payments,
    sum_ticket_payments,
)


def load_registration_balances(
    session: Session, *conditions: ColumnElement[bool], last_on: date | None = None
) -> list[RegistrationBalanceRow]:
    """Load the matching registrations that have a price or a payment, latest event first."""
    has_money = (Registration.id.in_(select(model.registration_id)) for model in (RegistrationPayment, BankMatch))
    query = (
        select(
            Registration.id,
            Registration.name,
            Registration.person_id,
            Registration.organisation_id,
            Registration.price,
            Registration.organisation_name,
            Registration.kept,
            Registration.state,
            Registration.event_id,
            Event.title,
            Event.starts_at,
            Event.time_zone,
            Event.state.label("event_state"),
        )
        .join(Event)
        .where(or_(Registration.price > ZERO, *has_money), *conditions)
    )
    if not (rows := session.execute(query.order_by(Event.starts_at.desc(), Event.id, Registration.id)).all()):
        return []
    paid, code = load_registration_payments(session, *conditions, last_on=last_on), load_currency(session).code
    return [
        RegistrationBalanceRow(
            id=row.id,
            name=row.name,
            organisation_name=row.organisation_name,
            event_id=row.event_id,
            title=row.title,
            party_ids=tuple(filter(None, (row.organisation_id, row.person_id))),
            currency=code,
            held_on=row.starts_at.astimezone(ZoneInfo(row.time_zone)).date(),
            payments=deduplicate_payments(paid[row.id]),
            left=compute_ticket_balance(
                row.price, sum_ticket_payments(paid[row.id]), row.kept, row.state, row.event_state
            ),
        )
        for row in rows
    ]


def load_party_registration_balances(session: Session, party_id: int) -> list[RegistrationBalanceRow]:
    """Load the priced or paid registrations of a person, or of an organisation's people."""
    return load_registration_balances(
        session, (Registration.organisation_id == party_id) | (Registration.person_id == party_id)
    )


def load_registrations_to_refund(session: Session) -> tuple[RegistrationBalanceRow, ...]:
    """Load the registrations with money to refund; only likely candidates are read in full."""
    receipts = union_all(
        *(
            select(model.registration_id, model.amount).where(model.amount > ZERO)
            for model in (RegistrationPayment, BankMatch)
        )
    ).subquery()
    candidates = select(Registration.id).join(Event).join(receipts, receipts.c.registration_id == Registration.id)
    candidates = candidates.group_by(Registration.id, Event.state).having(
        or_(
            func.sum(receipts.c.amount) > Registration.price,
            Registration.state.not_in(CHARGED_STATES),
            Event.state == EventState.CANCELLED,
        )
    )
    return tuple(
        row
        for row in load_registration_balances(session, Registration.id.in_(candidates.correlate(None)))
        if row.left < 0
    )


def load_unpaid_tickets(session: Session) -> dict[int, list[UnpaidTicket]]:
    """Load the registrations with an amount left to pay, by person and by organisation id."""
    unpaid: dict[int, list[UnpaidTicket]] = {}
    for registration in load_registration_balances(
        session, Registration.price > ZERO, Registration.state.in_(CHARGED_STATES)
    ):
        for party_id in registration.party_ids if registration.left > 0 else ():
            unpaid.setdefault(party_id, []).append(
                UnpaidTicket(
                    event_id=registration.event_id,
                    left=registration.left,
                    description=format_ticket_balance(registration),
                )
            )
    return unpaid


def load_unbanked_ticket_cheques(session: Session) -> list[Decimal]:
    """Load the amounts of the ticket cheques that no bank line shows yet."""
    registration_ids = (
        select(RegistrationPayment.registration_id).filter_by(method=PaymentMethod.CHEQUE).correlate(None)
    )
    paid = (
        payment
        for payments in load_registration_payments(session, Registration.id.in_(registration_ids)).values()
        for payment in find_unbanked_payments(payments)
    )
    return [payment.amount for payment in paid if payment.method is PaymentMethod.CHEQUE and payment.amount > 0]


def load_period_ticket_payments(session: Session, first_on: date, last_on: date) -> tuple[PeriodTicketRow, ...]:
    """Load the ticket payments and refunds between two dates inclusive, by event date.

    Each is named after the participant's organisation if there is one.
    """
    return tuple(
        PeriodTicketRow(
            on=payment.on,
            title=registration.title,
            held_on=registration.held_on,
            name=registration.organisation_name or registration.name,
            method=payment.method,
            amount=payment.amount,
            is_at_bank=payment.is_at_bank,
        )
        for registration in sorted(
            load_registration_balances(session, last_on=last_on), key=lambda registration: registration.held_on
        )
        for payment in registration.payments
        if first_on <= payment.on <= last_on
    )

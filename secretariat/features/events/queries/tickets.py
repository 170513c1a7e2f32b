"""Load an event's prices, and the payments and balances of registrations."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from decimal import Decimal
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, or_, select, true, union_all
from sqlalchemy.orm import Session

from secretariat.features.accounting.models import BankLine, BankMatch
from secretariat.features.accounting.rows import ClosingIssue, ClosingIssueKind, PeriodTicketRow
from secretariat.features.accounting.rules.bank_lines import BankCategory, detect_payment_method
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_active_locks, load_currency
from secretariat.features.dues.rows.deposit_slips_and_batches import UnpaidTicket
from secretariat.features.events.models import Event, EventOption, Registration, RegistrationPayment
from secretariat.features.events.rows import RegistrationBalanceRow, format_ticket_balance
from secretariat.features.events.rules import CHARGED_STATES, EventState
from secretariat.features.events.rules.tickets import (
    ZERO,
    EventPrices,
    ParticipantPriceCategory,
    TicketPaymentEntry,
    TicketType,
    compute_ticket_balance,
    deduplicate_payments,
    find_unbanked_payments,
    sum_ticket_payments,
)
from secretariat.features.finance.models import Account
from secretariat.features.finance.rules import AccountKind, PaymentMethod
from secretariat.features.members.models import Membership
from secretariat.features.members.rules import State

_CHUNK = 500
_CASH_BOX_METHODS = (PaymentMethod.CASH, PaymentMethod.CHEQUE)


def load_event_prices(session: Session, event: Event) -> EventPrices:
    """Load an event's member and guest prices, with its tariffs and options in order of entry."""
    query = select(EventOption.name, EventOption.price, EventOption.is_tariff).filter_by(event_id=event.id)
    ticket_types = tuple(TicketType(*row) for row in session.execute(query.order_by(EventOption.id)))
    return EventPrices(event.member_price, event.guest_price, ticket_types)


def late_pay_as_guests(session: Session) -> bool:
    """Return whether members with overdue dues pay the guest price at events."""
    return bool(session.scalar(select(Association.late_pay_as_guests).limit(1)))


def load_price_categories(
    session: Session, party_ids: Collection[int | None], on: date, prices: EventPrices
) -> dict[int, ParticipantPriceCategory]:
    """Return by party id whether each active member is in good standing or late on a date.

    Non-members are omitted. Dues are checked only if guests pay more: being late must never lower the price.
    """
    ids, categories = sorted(filter(None, party_ids)), dict[int, ParticipantPriceCategory]()
    checks_dues = prices.member < prices.guest and late_pay_as_guests(session)
    for start in range(0, len(ids), _CHUNK):
        active = (Membership.party_id.in_(ids[start : start + _CHUNK]), Membership.state == State.ACTIVE)
        members = list(session.scalars(select(Membership.party_id).where(*active)))
        categories |= dict.fromkeys(members, ParticipantPriceCategory.MEMBER)
        if checks_dues and members:
            from secretariat.features.dues.queries.dues_status import load_dues_statuses  # few events need it

            statuses = load_dues_statuses(session, on, members)
            categories |= {
                id_: ParticipantPriceCategory.LATE
                for id_, result in statuses.items()
                if not result.standing.is_up_to_date
            }
    return categories


def load_registration_price_category(
    session: Session, row: Registration, event: Event, prices: EventPrices
) -> ParticipantPriceCategory:
    """Return the best price category (member, late or guest) of a participant or their organisation.

    Dues are checked as of the registration date.
    """
    on = row.registered_at.astimezone(ZoneInfo(event.time_zone)).date()
    return max(
        load_price_categories(session, (row.organisation_id, row.person_id), on, prices).values(),
        default=ParticipantPriceCategory.GUEST,
    )


def _build_match_filter(session: Session, last_on: date | None) -> ColumnElement[bool]:
    """Build the condition for the bank matches of a period, excluding those made after its lock."""
    locks = [candidate for candidate in load_active_locks(session) if candidate.until >= last_on] if last_on else []
    if not locks:
        return true()
    lock = locks[0]
    in_time = BankMatch.counts_on.is_(None) | (BankMatch.counts_on <= lock.until)
    return in_time & (BankLine.id <= lock.last_line_id) & (BankMatch.matched_on <= lock.locked_on)


def load_registration_payments(
    session: Session, *conditions: ColumnElement[bool], last_on: date | None = None
) -> defaultdict[int, list[TicketPaymentEntry]]:
    """Load the payments of matching registrations by id: recorded ones, then matched bank lines."""
    payments: defaultdict[int, list[TicketPaymentEntry]] = defaultdict(list)
    recorded = select(RegistrationPayment).join(Registration).where(*conditions).order_by(RegistrationPayment.id)
    for row in session.scalars(recorded):
        payments[row.registration_id].append(
            TicketPaymentEntry(row.amount, row.paid_on, row.method, row.is_online, row.id, row.ticket)
        )
    lines = (
        select(
            Registration.id,
            BankMatch.amount,
            BankLine.booked_on,
            BankLine.text,
            (Account.kind == AccountKind.ONLINE).label("is_online"),
        )
        .join(BankMatch, BankMatch.registration_id == Registration.id)
        .join(BankLine, BankLine.id == BankMatch.line_id)
        .join(Account, Account.id == BankLine.account_id)
        .where(_build_match_filter(session, last_on))
    )
    for id_, amount, on, text, is_online in session.execute(lines.where(*conditions).order_by(BankMatch.id)):
        payments[id_].append(
            TicketPaymentEntry(amount, on, PaymentMethod.CARD if is_online else detect_payment_method(text), is_online)
        )
    return payments


def find_ticket_issues(session: Session, first_on: date, last_on: date) -> list[ClosingIssue]:
    """Return a closing issue for ticket money that is in no account, if there is any (decision 055)."""
    missing = compute_unbanked_ticket_total(session, first_on, last_on)
    return [ClosingIssue(lack=ClosingIssueKind.PLACES, amount=missing)] if missing else []


def compute_unbanked_ticket_total(session: Session, first_on: date, last_on: date) -> Decimal:
    """Total the ticket payments recorded between two dates that no bank line accounts for.

    Bank lines of the period manually classified under events are deducted; a transfer never offsets cash or cheques.
    """
    registration_ids = select(RegistrationPayment.registration_id).where(
        RegistrationPayment.paid_on.between(first_on, last_on)
    )
    cash_box = transfers = ZERO
    for payments in load_registration_payments(
        session, Registration.id.in_(registration_ids.correlate(None)), last_on=last_on
    ).values():
        waiting = [payment for payment in find_unbanked_payments(payments) if first_on <= payment.on <= last_on]
        cash_box += sum(payment.amount for payment in waiting if payment.method in _CASH_BOX_METHODS)
        transfers += max(
            ZERO, sum((payment.amount for payment in waiting if payment.method not in _CASH_BOX_METHODS), ZERO)
        )
    manual = (
        select(BankMatch.amount, BankLine.text, (Account.kind == AccountKind.ONLINE).label("is_online"))
        .select_from(BankMatch)
        .join(BankLine)
    )
    manual = manual.join(Account, Account.id == BankLine.account_id).where(
        BankMatch.heading == BankCategory.EVENT,
        BankMatch.registration_id.is_(None),
        BankMatch.amount > ZERO,
        BankLine.booked_on.between(first_on, last_on),
        _build_match_filter(session, last_on),
    )
    for amount, text, is_online in session.execute(manual):
        if is_online or detect_payment_method(text) is PaymentMethod.TRANSFER:
            transfers -= amount
        else:
            cash_box -= amount
    return max(ZERO, cash_box + max(ZERO, transfers))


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

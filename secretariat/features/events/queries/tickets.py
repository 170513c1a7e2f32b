"""Load an event's prices, and the payments and balances of registrations."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import UTC, date, datetime, time
from decimal import Decimal
from typing import NamedTuple

from sqlalchemy import ColumnElement, SQLColumnExpression, exists, func, select
from sqlalchemy.orm import Session

from secretariat.db.column_types import Cents
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.statement_cache import alias
from secretariat.features.association.models import Association
from secretariat.features.association.queries import load_currency
from secretariat.features.events.models import Event, EventOption, Registration
from secretariat.features.events.queries.event_members import load_event_members
from secretariat.features.events.rows.events import EventMoney, RegistrationBalanceRow
from secretariat.features.events.rules.events import EventState, RegistrationState, get_registration_day
from secretariat.features.events.rules.tickets import (
    ZERO,
    EventPrices,
    ParticipantPriceCategory,
    TicketChoice,
    TicketPaymentEntry,
    choose_price_category,
)
from secretariat.features.ledger.models import (
    Account,
    FinanceCategory,
    InvoiceItem,
    Receivable,
    ReceivableAdjustment,
    Split,
    TicketReceivable,
    Transaction,
)
from secretariat.features.ledger.queries.conditions import is_booked, original_payment_id, select_splits
from secretariat.features.ledger.queries.entries import load_taxes_by_event
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.rules.kinds import LATEST, AccountingBasis, AccountKind, AdjustmentKind, CategoryKind

_IS_SETTLEMENT = ReceivableAdjustment.kind == AdjustmentKind.SETTLED
IS_MANUAL_ADJUSTMENT = ~ReceivableAdjustment.is_automatic & ~_IS_SETTLEMENT
"""The condition that a user gave up a debt or kept an overpayment. What is already settled counts as paid."""


class AmountLeft(NamedTuple):
    """Hold the balance of a place, and the part of it that cheques kept for later will pay."""

    balance: Decimal = ZERO
    held: Decimal = ZERO


def load_event_prices(session: Session, event: Event) -> EventPrices:
    """Load an event's member and guest prices, with its ticket types and options."""
    return EventPrices(event.member_price, event.guest_price, load_ticket_choices(session, event.id).get(event.id, ()))


def load_ticket_choices(session: Session, event_id: int | None) -> dict[int, tuple[TicketChoice, ...]]:
    """Load by event id the ticket types and options of one event, or of all, in order of entry."""
    query = select(EventOption.event_id, EventOption.name, EventOption.price, EventOption.is_ticket_type)
    query = query.where(match_event(EventOption.event_id, event_id)).order_by(EventOption.id)

    choices: dict[int, tuple[TicketChoice, ...]] = {}
    for id_, name, price, is_ticket_type in session.execute(query):
        choices[id_] = (*choices.get(id_, ()), TicketChoice(name, price, is_ticket_type))
    return choices


def late_pay_as_guests(session: Session) -> bool:
    """Return whether members with overdue dues pay the guest price at events."""
    return bool(session.scalar(select(Association.late_pay_as_guests).limit(1)))


def load_price_categories(
    session: Session, event: Event, party_ids: Collection[int | None], on: date, prices: EventPrices
) -> dict[int, ParticipantPriceCategory]:
    """Return by party id whether each member of the event's day is in good standing or late on the date ``on``.

    Non-members are omitted. Dues are checked only if guests pay more: being late must never lower the price.
    """
    member_ids = sorted(load_event_members(session, event.first_day, party_ids))
    categories = dict.fromkeys(member_ids, ParticipantPriceCategory.MEMBER)
    if prices.member >= prices.guest or not late_pay_as_guests(session):
        return categories

    from secretariat.features.dues.queries.dues_status import load_dues_statuses  # few events need it

    for chunk in chunk_ids(member_ids):
        for party_id, status in load_dues_statuses(session, on, chunk).items():
            if not status.is_up_to_date:
                categories[party_id] = ParticipantPriceCategory.LATE
    return categories


def load_registration_price_category(
    session: Session, row: Registration, event: Event, prices: EventPrices
) -> ParticipantPriceCategory:
    """Return the best price category (member, late or guest) of a participant or their organisation."""
    (category,) = load_place_price_categories(session, [row], event, prices)
    return category


def load_place_price_categories(
    session: Session, places: Sequence[Registration], event: Event, prices: EventPrices
) -> list[ParticipantPriceCategory]:
    """Return the best price category of each place, in order. Dues are checked as of its registration date."""
    days = [get_registration_day(place.registered_at, event.first_day, event.time_zone) for place in places]
    if len(set(days)) > 1 and not late_pay_as_guests(session):
        days = [event.first_day] * len(places)  # no due is checked, so one reading serves all

    party_ids: dict[date, set[int | None]] = defaultdict(set)
    for place, day in zip(places, days, strict=True):
        party_ids[day] |= {place.organisation_id, place.person_id}
    by_day = {day: load_price_categories(session, event, ids, day, prices) for day, ids in party_ids.items()}

    return [
        choose_price_category(by_day[day].get(id_) for id_ in (place.organisation_id, place.person_id) if id_)
        for place, day in zip(places, days, strict=True)
    ]


def load_registration_payments(
    session: Session, *conditions: ColumnElement[bool]
) -> defaultdict[int, list[TicketPaymentEntry]]:
    """Load the payments and refunds of the matching registrations by id, oldest first; cancelled ones are left out."""
    original = alias(Transaction, "original")
    total = func.sum(Split.amount, type_=Cents)
    query = (
        select_splits(Registration.id, total, original, Account.kind)
        .join(Registration, Registration.receivable_id == Split.receivable_id)
        .join(original, original.id == original_payment_id())
        .outerjoin(Account, Account.id == original.account_id)
        .where(is_booked(), *conditions)
        .group_by(Registration.id, original.id, Account.kind)
        .having(total != ZERO)
        .order_by(original.id)
    )

    payments: defaultdict[int, list[TicketPaymentEntry]] = defaultdict(list)
    for registration_id, amount, transaction, account_kind in session.execute(query):
        is_editable = amount == transaction.amount and not (transaction.is_cleared or transaction.slip_id)
        payments[registration_id].append(
            TicketPaymentEntry(
                id=transaction.id,
                amount=amount,
                on=transaction.paid_on,
                method=transaction.method,
                is_online=account_kind is AccountKind.ONLINE,
                ticket=transaction.ticket,
                number=transaction.number,
                is_editable=is_editable,
            )
        )
    return payments


def load_settled_amounts(session: Session, event_id: int | None) -> dict[int | None, dict[int, Decimal]]:
    """Load by event id, then by receivable id, what was paid outside the accounts for one event or for all."""
    query = select(Receivable.event_id, Receivable.id, func.sum(ReceivableAdjustment.amount, type_=Cents))
    query = query.join_from(ReceivableAdjustment, Receivable).where(match_event(Receivable.event_id, event_id))

    amounts: dict[int | None, dict[int, Decimal]] = defaultdict(dict)
    for own_event_id, receivable_id, amount in session.execute(query.where(_IS_SETTLEMENT).group_by(Receivable.id)):
        amounts[own_event_id][receivable_id] = -amount
    return amounts


def match_event(column: SQLColumnExpression[int | None], event_id: int | None) -> ColumnElement[bool]:
    """Build the condition that a column names an event; any event if ``event_id`` is None."""
    return column.is_not(None) if event_id is None else column == event_id


def load_amounts_left(
    session: Session, *conditions: ColumnElement[bool], now: datetime | None = None
) -> dict[int, AmountLeft]:
    """Load what the matching registrations have left to pay, or to be refunded if negative, by id.

    Those with nothing left are omitted. So is the waiting list, until its event is cancelled or has ended by ``now``.
    """
    is_over: ColumnElement[bool] = Event.state.in_((EventState.CANCELLED, EventState.HELD))
    if now is not None:
        is_over |= (Event.ends_at <= now) & (Event.state != EventState.POSTPONED)

    receivable_conditions = []
    if conditions:
        receivable_ids = select(Registration.receivable_id).where(*conditions).correlate(None)
        receivable_conditions.append(TicketReceivable.id.in_(receivable_ids))

    balances = BalanceSql(TicketReceivable, LATEST, *receivable_conditions)
    query = (
        balances.select(Registration.id, balances.balance, balances.held)
        .join(Registration, Registration.receivable_id == TicketReceivable.id)
        .join(Event, Event.id == Registration.event_id)
        .where(balances.balance != ZERO)
        .where((Registration.state != RegistrationState.WAITING) | is_over)
    )
    return {id_: AmountLeft(balance, held) for id_, balance, held in session.execute(query)}


def load_event_money(session: Session, event_id: int | None) -> dict[int, EventMoney]:
    """Total by event id the book's transactions and receivables that name one event, or any. Others give zeros."""
    category_id = func.coalesce(Split.category_id, Receivable.finance_category_id)
    of_event = match_event(Receivable.event_id, event_id)
    receivable_ids = select(Receivable.id).where(of_event).correlate(None)
    groups = (Split.event_id, Receivable.event_id, FinanceCategory.kind)
    query = (
        select_splits(*groups, func.sum(Split.amount, type_=Cents))
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .join(FinanceCategory, FinanceCategory.id == category_id)
        .where(is_booked(), match_event(Split.event_id, event_id) | Split.receivable_id.in_(receivable_ids))
    )
    totals: dict[tuple[int, CategoryKind], Decimal] = defaultdict(lambda: ZERO)
    for *event_ids, kind, amount in session.execute(query.group_by(*groups)):
        for id_ in set(event_ids) - {None} if event_id is None else {event_id}:
            totals[id_, kind] += amount

    balances = BalanceSql(Receivable, LATEST, of_event)
    invoiced_with_tax = exists().where(InvoiceItem.receivable_id == Receivable.id, InvoiceItem.tax != ZERO)
    is_taxed = Receivable.taxation.is_not(None) | invoiced_with_tax
    debts = balances.select(Receivable.event_id, balances.balance, is_taxed)
    left: dict[int, list[Decimal]] = defaultdict(list)
    has_tax = False
    for id_, balance, taxed in session.execute(debts.where((balances.balance != ZERO) | is_taxed)):
        left[id_].append(balance)
        has_tax = has_tax or bool(taxed)

    received_taxes = load_taxes_by_event(session, AccountingBasis.CASH, of_event) if has_tax else {}
    expected_taxes = load_taxes_by_event(session, AccountingBasis.ACCRUAL, of_event) if has_tax else {}

    settled = load_settled_amounts(session, event_id)
    money: dict[int, EventMoney] = defaultdict(EventMoney)
    for id_ in {*(id_ for id_, _kind in totals), *left, *filter(None, settled)}:
        money[id_] = EventMoney(
            received=sum(settled[id_].values(), totals[id_, CategoryKind.INCOME]),
            owed=sum((amount for amount in left[id_] if amount > 0), ZERO),
            spent=-totals[id_, CategoryKind.EXPENSE],
            payable=-sum((amount for amount in left[id_] if amount < 0), ZERO),
            received_tax=received_taxes.get(id_, ZERO),
            expected_tax=expected_taxes.get(id_, ZERO),
        )
    return money


def load_party_registration_balances(session: Session, party_id: int, today: date) -> list[RegistrationBalanceRow]:
    """Load the unsettled registrations of a person, or of an organisation's people, latest event first."""
    of_party = (Registration.organisation_id == party_id) | (Registration.person_id == party_id)
    return _build_balance_rows(session, load_amounts_left(session, of_party, now=datetime.combine(today, time(), UTC)))


def load_registrations_to_refund(session: Session, now: datetime) -> tuple[RegistrationBalanceRow, ...]:
    """Load the registrations with money to refund, latest event first."""
    overpaid = {id_: left for id_, left in load_amounts_left(session, now=now).items() if left.balance < 0}
    return tuple(_build_balance_rows(session, overpaid))


def _build_balance_rows(session: Session, left: Mapping[int, AmountLeft]) -> list[RegistrationBalanceRow]:
    if not left:
        return []
    query = select(Registration, Event).join(Event, Event.id == Registration.event_id).where(Registration.id.in_(left))
    code = load_currency(session).code
    return [
        RegistrationBalanceRow(
            id=row.id,
            name=row.name,
            event_id=event.id,
            title=event.title,
            party_ids=tuple(filter(None, (row.organisation_id, row.person_id))),
            currency=code,
            held_on=event.first_day,
            left=left[row.id].balance,
        )
        for row, event in session.execute(query.order_by(Event.starts_at.desc(), Event.id, Registration.id))
    ]

"""Places with their money, for all that speaks of it outside of their event (decision 055)."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, func, or_, select, union_all
from sqlalchemy.orm import Session

from secretariat.bank.records import BankMatch
from secretariat.books.rows import PaidPlace
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.rules import PaymentMethod
from secretariat.events.reads.tickets import moneys
from secretariat.events.records import Event, Registration, RegistrationPayment
from secretariat.events.rows.places import PlaceRow
from secretariat.events.rules import CHARGED, EventState
from secretariat.events.rules.tickets import ZERO, counted, left_of, paid_of, unbanked


def place_rows(session: Session, *which: ColumnElement[bool], last_on: date | None = None) -> list[PlaceRow]:
    """Of the registrations that ``which`` keeps, those that cost or received something; the latest event first."""
    has_money = (Registration.id.in_(select(each.registration_id)) for each in (RegistrationPayment, BankMatch))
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
        .where(or_(Registration.price > ZERO, *has_money), *which)
    )
    if not (rows := session.execute(query.order_by(Event.starts_at.desc(), Event.id, Registration.id)).all()):
        return []
    paid, code = moneys(session, *which, last_on=last_on), currency_of(session).code
    return [
        PlaceRow(
            id=row.id,
            name=row.name,
            organisation_name=row.organisation_name,
            event_id=row.event_id,
            title=row.title,
            party_ids=tuple(filter(None, (row.organisation_id, row.person_id))),
            currency=code,
            held_on=row.starts_at.astimezone(ZoneInfo(row.time_zone)).date(),
            moneys=counted(paid[row.id]),
            left=left_of(row.price, paid_of(paid[row.id]), row.kept, row.state, row.event_state),
        )
        for row in rows
    ]


def places_of(session: Session, party_id: int) -> list[PlaceRow]:
    """Those of a person, or of the people of an organisation."""
    return place_rows(session, (Registration.organisation_id == party_id) | (Registration.person_id == party_id))


def to_give_back(session: Session) -> tuple[PlaceRow, ...]:
    """The places that hold money which is not the association's. Only those that may are read."""
    came = union_all(
        *(
            select(each.registration_id, each.amount).where(each.amount > ZERO)
            for each in (RegistrationPayment, BankMatch)
        )
    ).subquery()
    may = select(Registration.id).join(Event).join(came, came.c.registration_id == Registration.id)
    may = may.group_by(Registration.id, Event.state).having(
        or_(
            func.sum(came.c.amount) > Registration.price,
            Registration.state.not_in(CHARGED),
            Event.state == EventState.CANCELLED,
        )
    )
    return tuple(each for each in place_rows(session, Registration.id.in_(may.correlate(None))) if each.left < 0)


def owed_places(session: Session) -> dict[int, list[PlaceRow]]:
    """By person and by organisation, the places that are still to be paid."""
    found: dict[int, list[PlaceRow]] = {}
    for place in place_rows(session, Registration.price > ZERO, Registration.state.in_(CHARGED)):
        for party_id in place.party_ids if place.left > 0 else ():
            found.setdefault(party_id, []).append(place)
    return found


def cheques_unseen(session: Session) -> list[Decimal]:
    """The cheques that were noted for places, and that no line of the bank shows."""
    noted = select(RegistrationPayment.registration_id).filter_by(method=PaymentMethod.CHEQUE).correlate(None)
    paid = (each for its in moneys(session, Registration.id.in_(noted)).values() for each in unbanked(its))
    return [each.amount for each in paid if each.method is PaymentMethod.CHEQUE and each.amount > 0]


def paid_places(session: Session, first_on: date, last_on: date) -> tuple[PaidPlace, ...]:
    """What came or went for places from one day to another, event by event; a firm stands for its people."""
    return tuple(
        PaidPlace(
            on=each.on,
            title=place.title,
            held_on=place.held_on,
            name=place.organisation_name or place.name,
            method=each.method,
            amount=each.amount,
            is_at_bank=each.is_at_bank,
        )
        for place in sorted(place_rows(session, last_on=last_on), key=lambda place: place.held_on)
        for each in place.moneys
        if first_on <= each.on <= last_on
    )

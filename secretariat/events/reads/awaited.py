"""The money for places that no line of the bank shows yet, for the bank, which stands below events."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import UTC, date, datetime, time
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.bank.rules.known import Ticket
from secretariat.base.formats import enumeration
from secretariat.dues.rules import PaymentMethod
from secretariat.events.reads.tickets import moneys
from secretariat.events.records import Event, Registration, RegistrationPayment
from secretariat.events.rules import RegistrationState
from secretariat.events.rules.tickets import HANDED, ZERO, Money, left_of, paid_of, unbanked
from secretariat.members.records import Party

_Places = dict[int, Decimal]
_SENT = (PaymentMethod.TRANSFER, PaymentMethod.UNKNOWN)


def tickets(session: Session, since: date) -> list[Ticket]:
    """For the events from a day on: each order of a ticket site, what is left to pay or to give back or was noted
    as transferred for each place, the sum to pay for the people of one organisation, and what may be deposited."""
    coming = Registration.event_id.in_(select(Event.id).where(Event.starts_at >= datetime.combine(since, time(), UTC)))
    paid = moneys(session, coming)
    orders: defaultdict[tuple[str, str, str], _Places] = defaultdict(dict)
    online = select(RegistrationPayment, Event.title, Registration.name).select_from(RegistrationPayment)
    online = online.join(Registration).join(Event).where(coming, RegistrationPayment.is_online)
    found: list[Ticket] = []
    for row, title, name in session.execute(online.order_by(Registration.id)):
        found += (
            _ticket("", title, {row.registration_id: amount}, (name,))._replace(sold_as=(row.reference, row.ticket))
            for amount in _sold(row, paid[row.registration_id])
        )
        if row.amount > 0 and not any(each.is_at_bank and each.is_online for each in paid[row.registration_id]):
            places = orders[row.payer_email, row.reference, title]
            places[row.registration_id] = places.get(row.registration_id, ZERO) + row.amount
    found += [_ticket(email, title, places) for (email, _order, title), places in orders.items() if email]
    firms: defaultdict[tuple[str, int, str], _Places] = defaultdict(dict)
    query = select(Registration, Party.email, Event.title, Event.state).select_from(Registration).join(Event)
    query = query.outerjoin(Party, Party.id == Registration.person_id).order_by(Registration.id)
    is_noted = Registration.id.in_(select(RegistrationPayment.registration_id))
    handed: list[Ticket] = []
    for place, own, title, state in session.execute(query.where(coming, (Registration.price > ZERO) | is_noted)):
        names, its = (place.name, place.organisation_name), paid[place.id]
        sure = [each for each in its if each.is_at_bank or each.is_online or each.method not in _SENT]
        if (left := place.price - paid_of(sure)) > 0 and place.state is not RegistrationState.CANCELLED:
            found.append(_ticket(place.email or own or "", title, {place.id: left}, names))
            firms[place.organisation_name, place.event_id, title][place.id] = left
        sent = {each.amount for each in unbanked(its) if each.method in _SENT and not each.is_online}
        sent.add(min(ZERO, left_of(place.price, paid_of(its), place.kept, place.state, state)))
        found += (_ticket("", title, {place.id: amount}, names) for amount in sorted(sent) if amount)
        handed += (
            _ticket("", title, {place.id: each.amount}, names)._replace(
                means=each.method, since=each.on, is_unpaid=each.is_at_bank
            )
            for each in _handed(its)
        )
    found += (*handed, *_deposits(handed))
    together = ((name, title, places) for (name, _id, title), places in firms.items() if name and len(places) > 1)
    return found + [_ticket("", title, places, (name,)) for name, title, places in together]


def _sold(row: RegistrationPayment, its: Sequence[Money]) -> Iterator[Decimal]:
    """What a ticket brought, until lines show it; then the same as the site would refund it."""
    if row.ticket and row.amount > 0:
        if any(each.is_online and each.amount > 0 for each in unbanked(its)):
            yield row.amount
        if sum(each.amount for each in its if each.is_online and each.is_at_bank) > 0:
            yield -row.amount


def _handed(its: Sequence[Money]) -> Iterator[Money]:
    """By means, what a place gave or got back and no line shows; then its cheques, as they would come back unpaid."""
    waiting = [each for each in unbanked(its) if not each.is_online]
    for means in HANDED:
        same = [each for each in waiting if each.method is means]
        if total := sum((each.amount for each in same), ZERO):
            yield same[-1]._replace(amount=total)
    for each in its:
        if each.is_at_bank and each.method is PaymentMethod.CHEQUE and 0 < each.amount <= paid_of(its):
            yield each._replace(amount=-each.amount)


def _deposits(handed: Sequence[Ticket]) -> Iterator[Ticket]:
    """What may be brought to the bank at once: all that came by one means until a day, for one event or for all."""
    piles: defaultdict[object, list[Ticket]] = defaultdict(list)
    for each in sorted((each for each in handed if each.price > 0), key=lambda each: each.since):
        for key in (each.means, (each.means, each.title)):
            piles[key].append(each)
    for pile in piles.values():
        for last in filter(None, {each.since: at for at, each in enumerate(pile)}.values()):
            brought = pile[: last + 1]
            title = enumeration(list(dict.fromkeys(each.title for each in brought)))
            together = _ticket("", title, dict(each.places[0] for each in brought))
            yield together._replace(means=pile[last].means, since=pile[last].since)


def _ticket(email: str, title: str, places: _Places, names: tuple[str, ...] = ()) -> Ticket:
    return Ticket(email, sum(places.values(), ZERO), title, tuple(places.items()), tuple(filter(None, names)))

"""The money for places that no line of the bank shows yet, for the bank, which stands below events."""

from __future__ import annotations

from collections import defaultdict
from datetime import UTC, date, datetime, time
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.bank.rules.known import Ticket
from secretariat.dues.rules import PaymentMethod
from secretariat.events.reads.tickets import moneys
from secretariat.events.records import Event, Registration, RegistrationPayment
from secretariat.events.rules import RegistrationState
from secretariat.events.rules.tickets import ZERO, paid_of
from secretariat.members.records import Party

_Places = dict[int, Decimal]


def tickets(session: Session, since: date) -> list[Ticket]:
    """For the events from a day on: each order of a ticket site, what is left to pay or was noted as transferred for
    each place, and the sum of that for the people of one organisation."""
    coming = Registration.event_id.in_(select(Event.id).where(Event.starts_at >= datetime.combine(since, time(), UTC)))
    paid = moneys(session, coming)
    orders: defaultdict[tuple[str, str, str], _Places] = defaultdict(dict)
    online = select(RegistrationPayment, Event.title).select_from(RegistrationPayment).join(Registration).join(Event)
    for row, title in session.execute(online.where(coming, RegistrationPayment.is_online).order_by(Registration.id)):
        if row.amount > 0 and not any(each.is_at_bank and each.is_online for each in paid[row.registration_id]):
            places = orders[row.payer_email, row.reference, title]
            places[row.registration_id] = places.get(row.registration_id, ZERO) + row.amount
    found = [_ticket(email, title, places) for (email, _order, title), places in orders.items() if email]
    firms: defaultdict[tuple[str, int, str], _Places] = defaultdict(dict)
    query = select(Registration, Party.email, Event.title).select_from(Registration).join(Event)
    query = query.outerjoin(Party, Party.id == Registration.person_id).order_by(Registration.id)
    paying = (Registration.price > ZERO, Registration.state != RegistrationState.CANCELLED)
    for place, own, title in session.execute(query.where(coming, *paying)):
        unseen = (PaymentMethod.TRANSFER, PaymentMethod.UNKNOWN)
        sure = [each for each in paid[place.id] if each.is_at_bank or each.is_online or each.method not in unseen]
        if (left := place.price - paid_of(sure)) > 0:
            names = (place.name, place.organisation_name)
            found.append(_ticket(place.email or own or "", title, {place.id: left}, names))
            firms[place.organisation_name, place.event_id, title][place.id] = left
    together = ((name, title, places) for (name, _id, title), places in firms.items() if name and len(places) > 1)
    return found + [_ticket("", title, places, (name,)) for name, title, places in together]


def _ticket(email: str, title: str, places: _Places, names: tuple[str, ...] = ()) -> Ticket:
    return Ticket(email, sum(places.values(), ZERO), title, tuple(places.items()), tuple(filter(None, names)))

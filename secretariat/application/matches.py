"""What the bank knows of slips and payments, for dues, which stand below it."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from sqlalchemy import Subquery, select
from sqlalchemy.orm import Session

from secretariat.bank.records import BankMatch
from secretariat.bank.rules.known import Ticket
from secretariat.events.records import Event, Registration
from secretariat.events.rules import RegistrationState
from secretariat.members.records import Party


def matches() -> Subquery:
    """A row for each thing that a line of the bank was found to be."""
    return select(BankMatch.slip_id, BankMatch.payment_id).subquery()


def tickets(session: Session, since: date) -> list[Ticket]:
    """What those who are registered pay for the events from a day on."""
    query = select(Registration.email, Party.email, Registration.price, Event.title, Event.starts_at).join(Event)
    query = query.outerjoin(Party, Party.id == Registration.person_id)
    paying = (Registration.price > Decimal(0), Registration.state != RegistrationState.CANCELLED)
    return [
        Ticket(email or own, price, title)
        for email, own, price, title, starts_at in session.execute(query.where(*paying))
        if (email or own) and starts_at.date() >= since
    ]

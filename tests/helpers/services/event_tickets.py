"""Provide shared test setup: event tickets."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.events.commands.tickets import ImportParticipants, RecordTicketPayment
from secretariat.features.events.rows import RegistrationRow
from secretariat.features.ledger.rules import PaymentMethod
from tests.helpers.services.tickets_sample import (
    prepare_workshop,
)

TODAY = date(2027, 6, 1)


def listed(app: Application, text: str) -> tuple[int, RegistrationRow]:
    event_id = prepare_workshop(app)
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text=text))
    return event_id, app.events.registrations(event_id)[0]


def again(app: Application, row: RegistrationRow) -> RegistrationRow:
    return next(registration for registration in app.events.registrations(row.event_id) if registration.id == row.id)


def pay(app: Application, row: RegistrationRow, amount: int, method: str = "cash", **more: Any) -> RegistrationRow:
    values = {"paid_on": TODAY, "method": PaymentMethod(method)} | more
    app.tickets.record_payment(RecordTicketPayment(registration_id=row.id, amount=Decimal(amount), **values))
    return again(app, row)

"""Import, pay and refund places at an event."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.events.commands.tickets import ImportParticipants, RefundTicket
from secretariat.features.events.rows.events import RegistrationRow
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rules.kinds import PaymentMethod
from tests.helpers.services.tickets_sample import (
    prepare_workshop,
)

TODAY = date(2027, 6, 1)


def listed(app: Application, text: str) -> tuple[int, RegistrationRow]:
    """Import a list of participants into a new workshop; return the event's id and its first registration."""
    event_id = prepare_workshop(app)
    app.tickets.import_participants(ImportParticipants(event_id=event_id, text=text))
    return event_id, app.events.registrations(event_id)[0]


def again(app: Application, row: RegistrationRow) -> RegistrationRow:
    """Reload a registration."""
    return next(registration for registration in app.events.registrations(row.event_id) if registration.id == row.id)


def pay(
    app: Application, row: RegistrationRow, amount: int | Decimal, method: str = "cash", **more: Any
) -> RegistrationRow:
    """Pay a place as the payment form does; an excess is kept as credit."""
    (debt,) = app.ledger.receivables(ReceivableFilter(ids=(row.receivable_id or 0,), is_open=False))
    values = {"paid_on": app.today, "method": PaymentMethod(method)} | more
    command = RecordPayment(
        party_id=debt.party_id,
        payer="" if debt.party_id else debt.name,
        amount=Decimal(amount),
        allocation={debt.id: min(Decimal(amount), debt.balance)} if debt.balance else {},
        keep_credit=True,
        **values,
    )
    app.dues.record_payment(command)
    return again(app, row)


def refund(app: Application, row: RegistrationRow, amount: int, method: str = "cash", **more: Any) -> RegistrationRow:
    values = {"paid_on": app.today, "method": PaymentMethod(method)} | more
    app.tickets.refund(RefundTicket(registration_id=row.id, amount=Decimal(amount), **values))
    return again(app, row)

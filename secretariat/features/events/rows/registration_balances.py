"""Describe the payments of a registration for use outside the events feature."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money
from secretariat.features.events.rules.ticket_prices_and_balances import ZERO, TicketPaymentEntry


@dataclass(frozen=True, slots=True, kw_only=True)
class RegistrationBalanceRow:
    """Hold a registration with its event, payments and balance.

    ``payments`` counts each amount once. ``left`` is the amount still to pay, or to refund if negative.
    """

    id: int
    name: str
    organisation_name: str
    party_ids: tuple[int, ...]
    event_id: int
    title: str
    held_on: date
    payments: tuple[TicketPaymentEntry, ...]
    left: Decimal
    currency: str


def group_ticket_payments(
    registrations: Iterable[RegistrationBalanceRow],
) -> list[tuple[TicketPaymentEntry, list[RegistrationBalanceRow]]]:
    """Sum ticket payments by event, payer, date and method, as the payer would remember them.

    Refunds are summed separately. Returns (total payment, registrations covered) pairs.
    """
    groups: defaultdict[object, list[tuple[TicketPaymentEntry, RegistrationBalanceRow]]] = defaultdict(list)
    for registration in registrations:
        payer = registration.organisation_name or registration.id
        for payment in registration.payments:
            groups[registration.event_id, payer, payment.on, payment.method, payment.amount > 0].append(
                (payment, registration)
            )
    return [
        (
            parts[0][0]._replace(amount=sum((payment.amount for payment, _registration in parts), ZERO)),
            list({registration.id: registration for _payment, registration in parts}.values()),
        )
        for parts in groups.values()
    ]


def format_ticket_balance(registration: RegistrationBalanceRow) -> str:
    """Format the amount owed or to refund on a registration, naming the person and the event."""
    values = {
        "amount": format_money(abs(registration.left), registration.currency),
        "name": registration.name,
        "title": registration.title,
    }
    if registration.left > 0:
        return _("{name} owes {amount} for “{title}”", **values)
    return _("{amount} to give back to {name} for “{title}”", **values)

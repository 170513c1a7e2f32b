"""Compute a member's dues status from dated payments, independently of the database."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_money
from secretariat.features.dues.rules.settlement import Charge, DuesStatusResult, Reason, compute_dues_status
from secretariat.features.ledger.rules.kinds import ZERO


@dataclass(frozen=True, kw_only=True)
class Receipt:
    """Hold the part of a payment allocated to one due."""

    due_id: int
    paid_on: date
    amount: Decimal


def compute_status_on(
    dues: Iterable[Charge], payments: Iterable[Receipt], on: date, *, is_exempt: bool = False
) -> DuesStatusResult:
    """Compute a member's dues status on a date, counting payments up to that date."""
    received: dict[int, Decimal] = {}
    for payment in payments:
        if payment.paid_on <= on:
            received[payment.due_id] = received.get(payment.due_id, ZERO) + payment.amount
    return compute_dues_status([replace(due, paid=received.get(due.id, ZERO)) for due in dues], on, is_exempt=is_exempt)


def reason_text(reason: Reason) -> str:
    """Format a reason with its amounts and dates."""
    message, values = reason
    return _(message, **{name: _format_value(value) for name, value in values.items()})


def _format_value(value: object) -> object:
    if isinstance(value, Decimal):
        return format_money(value, "EUR")
    if isinstance(value, date):
        return format_date(value)
    return value

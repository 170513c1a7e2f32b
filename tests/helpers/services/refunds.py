"""Overpay a due, refund the excess and read the resulting entries."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.application import Application
from secretariat.features.dues.commands import RefundCredit
from tests.helpers.services.accounting_sample import YEAR, pay
from tests.helpers.services.dues_sample import prepare_with_dues

MARCH = date(2027, 3, 1)
APRIL = date(2027, 4, 1)
MAY = date(2027, 5, 1)
BANK = "512"
CASH = "530"
CHEQUES = "5112"


def prepare_overpayment(app: Application, currency: str = "EUR", **more: Any) -> dict[str, int]:
    """Create the dues sample in which Caillou owes 300 and paid 580 in March; return the party ids by name."""
    members = prepare_with_dues(app, currency=currency)
    pay(app, members["Caillou"], 580, MARCH, keep_credit=True, **more)
    return members


def refund(app: Application, amount: object, on: date = APRIL, **more: Any) -> RefundCredit:
    """Build the command that refunds part of the first payment in the list."""
    row = app.dues.payments()[0]
    return RefundCredit(id=row.id, version=row.version, amount=Decimal(str(amount)), refunded_on=on, **more)


def moves(app: Application, account: str) -> list[tuple[date, Decimal]]:
    """Return ``(date, net amount)`` for each accounting entry of 2027 that moves an account."""
    accounts = app.closing.accounts(YEAR)
    return [(entry.on, amount) for entry in accounts.entries if (amount := entry.net_amount(account))]

"""Build charges for the tests of dues allocation."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from secretariat.features.dues.rules.settlement import Charge


def charge(id_: int, amount: int, paid: int = 0, due_on: date = date(2027, 2, 28)) -> Charge:
    """Build a 2027 charge from amounts in cents."""
    return Charge(
        id=id_,
        year=2027,
        amount=Decimal(amount).scaleb(-2),
        paid=Decimal(paid).scaleb(-2),
        called_on=date(2027, 1, 4),
        due_on=due_on,
        starts_on=date(2027, 1, 1),
        ends_on=date(2027, 12, 31),
    )

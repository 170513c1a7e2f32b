"""Test that amounts which SQL computes are read in the currency, not in cents."""

from decimal import Decimal

import pytest
from sqlalchemy import literal, select

from secretariat.application import Application
from secretariat.db.column_types import Cents


@pytest.mark.both_databases
def test_sums_and_differences_of_amounts_are_amounts(app: Application) -> None:
    price = literal(Decimal("12.50"), Cents)
    paid = literal(Decimal(2), Cents)

    with app.store.read() as unit:
        computed = unit.session.execute(select(price + paid, price - (paid + paid))).one()
    assert tuple(computed) == (Decimal("14.50"), Decimal("8.50"))

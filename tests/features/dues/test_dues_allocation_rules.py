"""Test how a payment is split among dues, and that its parts never exceed it."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal
from itertools import pairwise

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from secretariat.features.dues.rules.settlement import Charge, OverAllocationError, split_payment
from tests.helpers.rules.dues_allocation import charge

pytestmark = pytest.mark.quick


def build_charges(rows: list[tuple[int, int, int]]) -> list[Charge]:
    """Build one charge from each (cents called, cents paid, days from the usual due date)."""
    return [
        charge(index, amount, min(paid, amount), date(2027, 2, 28) + timedelta(days=days))
        for index, (amount, paid, days) in enumerate(rows)
    ]


charge_rows = st.tuples(st.integers(0, 200_000), st.integers(0, 200_000), st.integers(-900, 900))
charges = st.lists(charge_rows, max_size=6).map(build_charges)


@given(amount=st.integers(1, 500_000), dues=charges)
def test_no_part_exceeds_its_due_and_the_parts_add_up_to_the_payment(amount: int, dues: list[Charge]) -> None:
    received = Decimal(amount).scaleb(-2)
    allocation = split_payment(received, dues)
    owed = {due.id: due.balance for due in dues}
    assert all(0 < part <= owed[due] for due, part in allocation.parts.items())
    assert sum(allocation.parts.values(), Decimal(0)) + allocation.rest == received
    assert allocation.rest == max(received - sum(owed.values(), Decimal(0)), 0)


@given(amount=st.integers(1, 500_000), dues=charges)
def test_a_later_due_receives_nothing_before_the_older_ones_are_settled(amount: int, dues: list[Charge]) -> None:
    assume(all(due.balance * 100 != amount for due in dues))
    allocation = split_payment(Decimal(amount).scaleb(-2), dues)
    open_dues = sorted((due for due in dues if due.balance > 0), key=lambda due: (due.due_on, due.id))

    for older, later in pairwise(open_dues):
        is_older_settled = allocation.parts.get(older.id, Decimal(0)) == older.balance
        assert is_older_settled or later.id not in allocation.parts


def test_a_due_of_exactly_the_amount_is_paid_before_an_older_one() -> None:
    dues = [charge(1, 120_000, due_on=date(2024, 2, 28)), charge(2, 130_000), charge(3, 130_000)]
    assert split_payment(Decimal(1300), dues).parts == {2: 1300}


@given(amount=st.integers(1, 300_000), dues=charges, data=st.data())
def test_a_chosen_allocation_is_applied_exactly_or_refused(
    amount: int, dues: list[Charge], data: st.DataObject
) -> None:
    received = Decimal(amount).scaleb(-2)
    chosen = {due.id: Decimal(data.draw(st.integers(0, 250_000))).scaleb(-2) for due in dues}
    fits = all(chosen[due.id] <= due.balance for due in dues if chosen[due.id] > 0)

    if fits and sum(chosen.values(), Decimal(0)) <= received:
        allocation = split_payment(received, dues, chosen)
        assert allocation.parts == {due: part for due, part in chosen.items() if part > 0}
        assert allocation.rest == received - sum(chosen.values(), Decimal(0))
    else:
        with pytest.raises(OverAllocationError):
            split_payment(received, dues, chosen)

"""Sharing a payment among dues never invents money."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import assume, given
from hypothesis import strategies as st

from secretariat.features.dues.rules.settlement import Charge, OverAllocationError, split_payment
from tests.helpers.rules.dues_allocation import charge

pytestmark = pytest.mark.quick

charges = st.lists(st.tuples(st.integers(0, 200_000), st.integers(0, 200_000), st.integers(-900, 900)), max_size=6).map(
    lambda rows: [
        charge(index, amount, min(paid, amount), date(2027, 2, 28) + timedelta(days=days))
        for index, (amount, paid, days) in enumerate(rows)
    ]
)


@given(amount=st.integers(1, 500_000), dues=charges)
def test_no_part_exceeds_its_due_nor_the_sum_the_payment(amount: int, dues: list[Charge]) -> None:
    received = Decimal(amount).scaleb(-2)
    shared = split_payment(received, dues)
    owed = {due.id: due.balance for due in dues}
    assert all(0 < part <= owed[due] for due, part in shared.parts.items())
    assert sum(shared.parts.values(), Decimal(0)) + shared.rest == received
    assert shared.rest == max(received - sum(owed.values(), Decimal(0)), 0)


@given(amount=st.integers(1, 500_000), dues=charges)
def test_a_younger_due_receives_nothing_before_the_older_ones_are_settled(amount: int, dues: list[Charge]) -> None:
    assume(all(due.balance * 100 != amount for due in dues))
    shared = split_payment(Decimal(amount).scaleb(-2), dues)
    open_dues = sorted((due for due in dues if due.balance > 0), key=lambda due: (due.due_on, due.id))
    settled = [shared.parts.get(due.id, Decimal(0)) == due.balance for due in open_dues]
    for older, younger in zip(range(len(open_dues)), range(1, len(open_dues)), strict=False):
        assert settled[older] or open_dues[younger].id not in shared.parts


def test_a_due_of_exactly_the_amount_is_paid_before_an_older_one() -> None:
    """1 300 € went to 1 200 € of 2024, and 100 € of the 1 300 € of 2027."""
    dues = [charge(1, 120_000, due_on=date(2024, 2, 28)), charge(2, 130_000), charge(3, 130_000)]
    assert split_payment(Decimal(1300), dues).parts == {2: 1300}


@given(amount=st.integers(1, 300_000), dues=charges, data=st.data())
def test_a_choice_is_kept_or_refused_and_never_bent(amount: int, dues: list[Charge], data: st.DataObject) -> None:
    received = Decimal(amount).scaleb(-2)
    chosen = {due.id: Decimal(data.draw(st.integers(0, 250_000))).scaleb(-2) for due in dues}
    fits = all(part <= due.balance for due in dues for part in [chosen[due.id]] if part > 0)
    if fits and sum(chosen.values(), Decimal(0)) <= received:
        shared = split_payment(received, dues, chosen)
        assert shared.parts == {due: part for due, part in chosen.items() if part > 0}
        assert shared.rest == received - sum(chosen.values(), Decimal(0))
    else:
        with pytest.raises(OverAllocationError):
            split_payment(received, dues, chosen)

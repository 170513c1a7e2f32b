"""The arithmetic of « À encaisser »."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.money import EUR, XPF, Currency, check_amount
from secretariat.features.dues.rows.debts import CollectionStatus, DebtRow, DebtsDetail
from secretariat.features.dues.rules.expected_payments import build_monthly_instalments
from secretariat.features.dues.rules.reminder_schedule import ReminderHold, ReminderHoldReason, ReminderLevel

pytestmark = pytest.mark.quick

DAY = date(2027, 1, 31)


@given(st.integers(1, 10**7), st.integers(2, 99), st.sampled_from([EUR, XPF]))
def test_instalments_add_up_can_be_paid_and_follow_each_other(units: int, count: int, currency: Currency) -> None:
    balance = Decimal(units).scaleb(-currency.decimals)
    parts = build_monthly_instalments(balance, count, DAY, currency)
    assert sum(part.amount for part in parts) == balance
    assert all(check_amount(part.amount, currency) > 0 for part in parts)
    assert [part.due_on for part in parts] == sorted({DAY, *(part.due_on for part in parts)})


@given(st.lists(st.tuples(st.integers(0, 5_000), st.integers(1, 5_000), st.booleans())))
def test_the_three_figures_add_up_to_all_that_is_owed_and_all_who_owe(debts: list[tuple[int, int, bool]]) -> None:
    rows = tuple(
        DebtRow(
            id=at,
            number="",
            name="",
            sort_key="",
            search_key="",
            person="",
            email="",
            dues=(),
            since=DAY,
            owed=Decimal(late + coming),
            late=Decimal(late),
            level=ReminderLevel.FIRST,
            reminded=(),
            held=ReminderHold(ReminderHoldReason.DISPUTED) if is_held else None,
        )
        for at, (late, coming, is_held) in enumerate(debts)
    )
    figures = list(map(DebtsDetail(rows=rows, label="", currency="EUR", on=DAY).compute_total, CollectionStatus))
    assert sum(figure.amount for figure in figures) == sum(row.owed for row in rows)
    assert sum(figure.count for figure in figures) == len(rows)

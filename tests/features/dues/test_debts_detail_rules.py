"""Test the arithmetic of « À encaisser »: instalments and totals."""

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
def test_instalments_add_up_to_the_balance_are_valid_amounts_and_have_increasing_dates(
    units: int, count: int, currency: Currency
) -> None:
    balance = Decimal(units).scaleb(-currency.decimals)
    parts = build_monthly_instalments(balance, count, DAY, currency)
    assert sum(part.amount for part in parts) == balance
    assert all(check_amount(part.amount, currency) > 0 for part in parts)
    assert [part.due_on for part in parts] == sorted({DAY, *(part.due_on for part in parts)})


@given(st.lists(st.tuples(st.integers(0, 5_000), st.integers(1, 5_000), st.booleans())))
def test_the_collection_totals_add_up_to_the_amount_owed_and_the_number_of_debtors(
    debts: list[tuple[int, int, bool]],
) -> None:
    rows = tuple(
        DebtRow(
            id=index,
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
        for index, (late, coming, is_held) in enumerate(debts)
    )

    detail = DebtsDetail(rows=rows, label="", currency="EUR", on=DAY)
    figures = [detail.compute_total(status) for status in CollectionStatus]
    assert sum(figure.amount for figure in figures) == sum(row.owed for row in rows)
    assert sum(figure.count for figure in figures) == len(rows)

"""The arithmetic of « À encaisser »."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

from hypothesis import given
from hypothesis import strategies as st

from secretariat.base.money import EUR, XPF, Currency, check_amount
from secretariat.dues.rows.debts import Course, DebtRow, DebtsSheet
from secretariat.dues.rules.instalments import monthly
from secretariat.dues.rules.reminders import Held, Hold, Level

DAY = date(2027, 1, 31)


@given(st.integers(1, 10**7), st.integers(2, 99), st.sampled_from([EUR, XPF]))
def test_instalments_add_up_can_be_paid_and_follow_each_other(units: int, count: int, currency: Currency) -> None:
    balance = Decimal(units).scaleb(-currency.decimals)
    parts = monthly(balance, count, DAY, currency)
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
            level=Level.FIRST,
            reminded=(),
            held=Held(Hold.DISPUTED) if is_held else None,
        )
        for at, (late, coming, is_held) in enumerate(debts)
    )
    figures = list(map(DebtsSheet(rows=rows, label="", currency="EUR", on=DAY).figure, Course))
    assert sum(each.amount for each in figures) == sum(row.owed for row in rows)
    assert sum(each.count for each in figures) == len(rows)

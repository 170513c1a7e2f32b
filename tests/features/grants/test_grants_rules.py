"""Test the deadlines and the arithmetic of grants."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.money import EUR, XPF, Currency
from secretariat.features.grants import rules as shares_and_funding_limits
from secretariat.features.grants.rules import (
    compute_assembly_delay,
    compute_grant_payment_due_date,
    compute_report_due_date,
)

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("closed_on", "due_on"),
    [
        ("2026-12-31", "2027-06-30"),
        ("2026-08-31", "2027-02-28"),
        ("2027-08-31", "2028-02-29"),
        ("2026-06-30", "2026-12-30"),
    ],
)
def test_the_report_is_due_six_months_after_the_financial_year(closed_on: str, due_on: str) -> None:
    assert compute_report_due_date(date.fromisoformat(closed_on)).isoformat() == due_on


def test_a_grant_is_paid_within_sixty_days() -> None:
    assert compute_grant_payment_due_date(date(2027, 3, 15)) == date(2027, 5, 14)


def test_an_assembly_less_than_five_days_before_the_deadline_is_late() -> None:
    assert [compute_assembly_delay(date(2027, 6, day), date(2027, 6, 30)) for day in (17, 25, 26, 29)] == [0, 0, 1, 4]


def test_a_list_of_posts_adds_up_to_a_full_time_equivalent() -> None:
    assert shares_and_funding_limits.parse_full_time_equivalent("100 % + 80 % + 80 % 6 mois") == Decimal("2.2")


def test_contributions_in_kind_raise_the_funding_ceiling_up_to_the_cost() -> None:
    assert [
        shares_and_funding_limits.compute_funding_ceiling(Decimal(3000), Decimal(free), 60, EUR)
        for free in (0, 1000, 9000)
    ] == [1800, 2400, 3000]


@pytest.mark.parametrize("typed", ["", "2,2", "trois", "120 %", "80 % 14 mois"])
def test_an_invalid_list_of_posts_has_no_full_time_equivalent(typed: str) -> None:
    assert shares_and_funding_limits.parse_full_time_equivalent(typed) is None


def test_thresholds_are_in_francs_at_the_fixed_parity() -> None:
    assert shares_and_funding_limits.convert_threshold(153_000, EUR) == 153_000
    assert shares_and_funding_limits.convert_threshold(480, XPF) == 57_279


@given(st.integers(0, 10**10), st.lists(st.integers(1, 100), min_size=1, max_size=6), st.sampled_from((EUR, XPF)))
def test_shares_neither_make_nor_lose_a_cent(units: int, percents: list[int], currency: Currency) -> None:
    smallest_unit = Decimal(1).scaleb(-currency.decimals)
    paid = units * smallest_unit
    parts = shares_and_funding_limits.split_expense(paid, percents, currency)

    assert all(
        abs(part - paid * percent / 100) <= smallest_unit and not part % smallest_unit
        for part, percent in zip(parts, percents, strict=True)
    )
    if sum(percents) <= 100:
        assert not shares_and_funding_limits.compute_overclaimed_amount(paid, percents, currency)
    if sum(percents) < 100:
        assert sum(shares_and_funding_limits.split_expense(paid, [*percents, 100 - sum(percents)], currency)) == paid

"""Test the prorated dues of members who join during the year, against worked examples."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.money import EUR, XPF, Currency
from secretariat.features.dues.rules.pricing import Enrollee, LateJoining, PriceFormula
from secretariat.features.dues.rules.settlement import Prorata

pytestmark = pytest.mark.quick

START = date(2027, 1, 1)
END = date(2027, 12, 31)
# For each month of joining: 480 €, 250 € and 50 000 francs prorated by month, then 480 € by quarter.
EXPECTED_BY_MONTH = {
    1: ("480.00", "250.00", "50000", "480.00"),
    2: ("440.00", "229.17", "45833", "480.00"),
    3: ("400.00", "208.33", "41667", "480.00"),
    5: ("320.00", "166.67", "33333", "360.00"),
    7: ("240.00", "125.00", "25000", "240.00"),
    9: ("160.00", "83.33", "16667", "240.00"),
    12: ("40.00", "20.83", "4167", "120.00"),
}


def prorate_dues(
    amount: Decimal, method: Prorata, joined_on: date | None, starts_on: date, ends_on: date, currency: Currency
) -> Decimal:
    formula = PriceFormula(late_joining=LateJoining(method), starts_on=starts_on, ends_on=ends_on, currency=currency)
    return formula.compute(amount, [Enrollee(party_id=1, membership_id=1, category_id=1, joined_on=joined_on)])


@pytest.mark.parametrize("month", EXPECTED_BY_MONTH)
def test_months_and_quarters_follow_the_reference_table(month: int) -> None:
    joined = date(2027, month, 15)
    by_month, small, francs, by_quarter = (Decimal(text) for text in EXPECTED_BY_MONTH[month])
    assert prorate_dues(Decimal(480), Prorata.MONTH, joined, START, END, EUR) == by_month
    assert prorate_dues(Decimal(250), Prorata.MONTH, joined, START, END, EUR) == small
    assert prorate_dues(Decimal(50000), Prorata.MONTH, joined, START, END, XPF) == francs
    assert prorate_dues(Decimal(480), Prorata.QUARTER, joined, START, END, EUR) == by_quarter


@pytest.mark.parametrize(
    ("joined", "expected"),
    [
        pytest.param(date(2027, 9, 15), "142.03", id="108 days of 365"),
        pytest.param(date(2028, 2, 29), "402.62", id="307 days of 366"),
        pytest.param(date(2027, 12, 31), "1.32", id="1 day of 365"),
    ],
)
def test_prorata_by_day_counts_the_first_and_the_last_day(joined: date, expected: str) -> None:
    start = date(joined.year, 1, 1)
    end = date(joined.year, 12, 31)
    assert prorate_dues(Decimal(480), Prorata.DAY, joined, start, end, EUR) == Decimal(expected)


def test_months_are_counted_from_the_start_of_the_period_and_not_of_the_calendar() -> None:
    september = date(2026, 9, 1)
    august = date(2027, 8, 31)
    assert prorate_dues(Decimal(480), Prorata.MONTH, date(2027, 1, 10), september, august, EUR) == Decimal("320.00")
    assert prorate_dues(Decimal(480), Prorata.QUARTER, date(2027, 1, 10), september, august, EUR) == Decimal("360.00")


@pytest.mark.parametrize(
    ("method", "joined_on"),
    [
        pytest.param(Prorata.NONE, date(2027, 12, 31), id="no prorata"),
        pytest.param(Prorata.MONTH, date(2019, 6, 1), id="joined in an earlier year"),
        pytest.param(Prorata.DAY, None, id="unknown joining date"),
    ],
)
def test_the_amount_is_whole_when_nothing_is_to_prorate(method: Prorata, joined_on: date | None) -> None:
    assert prorate_dues(Decimal(480), method, joined_on, START, END, EUR) == 480


@given(
    cents=st.integers(0, 10_000_000),
    method=st.sampled_from(Prorata),
    first=st.integers(0, 364),
    later=st.integers(0, 364),
)
def test_joining_later_never_costs_more_and_never_more_than_the_full_year(
    cents: int, method: Prorata, first: int, later: int
) -> None:
    amount = Decimal(cents).scaleb(-2)
    days = sorted((START + timedelta(days=first), START + timedelta(days=later)))
    early, late = (prorate_dues(amount, method, day, START, END, EUR) for day in days)
    assert 0 <= late <= early <= amount
    assert late == late.quantize(Decimal("0.01"))


@given(francs=st.integers(0, 10_000_000), offset=st.integers(0, 364), method=st.sampled_from(Prorata))
def test_prorated_francs_stay_whole(francs: int, offset: int, method: Prorata) -> None:
    due = prorate_dues(Decimal(francs), method, START + timedelta(days=offset), START, END, XPF)
    assert due == due.to_integral_value()

"""Test the readers of amounts, counts and dates that all imports share."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.core.date_parsing import DateTense, InvalidDateError
from secretariat.core.money import InvalidAmountError
from secretariat.formats.cell_readers import InvalidCountError, detect_decimal_mark, read_amount, read_count, read_date

pytestmark = pytest.mark.quick

TODAY = date(2026, 12, 31)
AMOUNTS = {
    "60": "60.00", "60,5": "60.50", "60.50": "60.50", "-0": "0.00", ",5": "0.50", "1 250": "1250.00",
    "1\u00a0250,50\u202f€": "1250.50", "1.250": "1250.00", "1.250,50": "1250.50", "1,250.50": "1250.50",
    "1'250.50 CHF": "1250.50", "60€50": "60.50", "60 euros 50": "60.50", "€60.50": "60.50", "12,-": "12.00",
    "12 500 F CFP": "12500.00", "− 84,35": "-84.35", "84,35-": "-84.35", "(84.35)": "-84.35", "84.35 DR": "-84.35",
    "+120,00 EUR": "120.00", "33,3333333333333": "33.33", "0,125": "0.13", "60.5000": "60.50",
}  # fmt: skip


@pytest.mark.parametrize(("cell", "amount"), AMOUNTS.items())
def test_amount_is_read_however_it_is_written(cell, amount):
    assert str(read_amount(cell)) == amount


@pytest.mark.parametrize("cell", ["", " ", "-", "—", "- €"])
def test_empty_cell_or_dash_holds_nothing(cell):
    assert (read_amount(cell), read_count(cell), read_date(cell, TODAY)) == (None, None, None)


@pytest.mark.parametrize(
    "cell",
    ["#REF!", "1/2", "6.050E+01", "60 60", "40 ANCV", "10%", "?", "(60", "1,2,3", "12.09.2026", "2026-09-12", "9" * 40],
)
def test_other_text_is_named_as_an_unreadable_amount(cell):
    with pytest.raises(InvalidAmountError) as raised:
        read_amount(cell)

    assert cell in str(raised.value)


def test_comma_before_three_digits_is_settled_by_the_column():
    assert read_amount("1,250", detect_decimal_mark(["1,250", "60.50"])) == Decimal(1250)
    assert read_amount("1,250", detect_decimal_mark(["1,250", "60,50"])) == Decimal("1.25")
    with pytest.raises(InvalidAmountError):
        read_amount("1,250", detect_decimal_mark(["1,250", "60"]))


@pytest.mark.parametrize(
    ("cell", "count"), [("0", 0), ("1\u00a0250", 1250), ("1.250", 1250), ("8.0", 8), ("8,00", 8), ("+2 Personnes", 2)]
)
def test_count_is_read_however_it_is_written(cell, count):
    assert read_count(cell) == count


@pytest.mark.parametrize("cell", ["#N/A", "1/2", "2,5", "1,125", "-3", "2 3", "10 à 19", "2 €"])
def test_other_text_is_an_unreadable_count(cell):
    with pytest.raises(InvalidCountError):
        read_count(cell)


@pytest.mark.parametrize(
    "cell",
    [
        "05/09/2026", "5.9.26", "2026-09-05", "2026-09-05T10:30:00+02:00", "20260905", "20260905103000", "46270",
        "46270,5", "5 sept.", "05-sept", "5/9", "samedi 5 septembre 2026", "5-SEP-26", "Sep 5, 2026 3:04 PM",
        "05/09/2026 à 10h30",
    ],
)  # fmt: skip
def test_date_is_read_however_it_is_written(cell):
    assert read_date(cell, TODAY) == date(2026, 9, 5)


def test_month_comes_first_if_the_column_says_so():
    assert read_date("9/5/2026", TODAY, is_month_first=True) == date(2026, 9, 5)


def test_date_without_a_year_is_after_neither_today_nor_the_season():
    assert read_date("5 sept.", date(2026, 9, 4)) == date(2025, 9, 5)
    assert read_date("5 sept.", TODAY, season_end=date(2025, 8, 31)) == date(2024, 9, 5)


def test_birth_date_needs_its_year():
    with pytest.raises(InvalidDateError, match=r"5 sept\."):
        read_date("5 sept.", TODAY, DateTense.ORIGIN, require_year=True)


@pytest.mark.parametrize("cell", ["#REF!", "2013", "60", "31/02", "hier", "75011", "05/09/2027"])
def test_other_text_is_an_unreadable_past_date(cell):
    with pytest.raises(InvalidDateError):
        read_date(cell, TODAY)

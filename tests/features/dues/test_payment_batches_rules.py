"""Test the expected amount of a payment, the control total of a batch, and amounts in words."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.amount_in_words import spell_amount
from secretariat.core.money import EUR, XPF
from secretariat.features.dues.rules.control_total import ControlTotalStatus, compare_control_total
from secretariat.features.dues.rules.due_schedules import ScheduledInstalment
from secretariat.features.dues.rules.expected_payments import compute_expected_amounts
from tests.helpers.document_text import english_screens
from tests.helpers.rules.dues_allocation import charge

pytestmark = pytest.mark.quick

TODAY = date(2027, 6, 1)


def test_overdue_and_due_amounts_are_expected_and_later_ones_only_if_there_are_none() -> None:
    dues = [charge(1, 30_000, 10_000), charge(2, 60_000, due_on=TODAY), charge(3, 90_000, due_on=date(2028, 2, 28))]
    assert compute_expected_amounts(dues, {}, TODAY) == {1: 200, 2: 600}
    assert compute_expected_amounts(dues[2:], {}, TODAY) == {3: 900}
    assert compute_expected_amounts([], {}, TODAY) == {}


def test_where_nothing_is_late_the_next_instalment_is_expected() -> None:
    parts = [ScheduledInstalment(due_on=date(2027, month, 15), amount=Decimal(200)) for month in (5, 7, 9)]
    assert compute_expected_amounts([charge(1, 60_000, 20_000)], {1: parts}, TODAY) == {1: 200}


@pytest.mark.parametrize(
    ("total", "typing", "expected"),
    [
        (1400, None, ControlTotalStatus.RIGHT),
        (1700, 300, ControlTotalStatus.RIGHT_NEXT),
        (3000, None, ControlTotalStatus.UNDER_WAY),
        (1100, None, ControlTotalStatus.TWICE),
        (1670, None, ControlTotalStatus.SWAPPED),
        (1130, None, ControlTotalStatus.SWAPPED),
        (1412, None, ControlTotalStatus.GAP),
        (1412, 300, ControlTotalStatus.UNDER_WAY),
    ],
)
def test_a_difference_from_the_control_total_is_explained(
    total: int, typing: int | None, expected: ControlTotalStatus
) -> None:
    entered = [Decimal(300), Decimal(1100)]
    being_typed = Decimal(typing) if typing else None
    assert compare_control_total(Decimal(total), entered, being_typed) is expected


@pytest.mark.parametrize(
    ("amount", "words"),
    [
        ("835.50", "huit cent trente-cinq euros et cinquante centimes"),
        ("1", "un euro"),
        ("0.01", "zéro euro et un centime"),
        ("17", "dix-sept euros"),
        ("21", "vingt et un euros"),
        ("71", "soixante et onze euros"),
        ("77", "soixante-dix-sept euros"),
        ("80", "quatre-vingts euros"),
        ("81", "quatre-vingt-un euros"),
        ("91", "quatre-vingt-onze euros"),
        ("100", "cent euros"),
        ("200", "deux cents euros"),
        ("201", "deux cent un euros"),
        ("1000", "mille euros"),
        ("3900", "trois mille neuf cents euros"),
        ("80000", "quatre-vingt mille euros"),
        ("200000", "deux cent mille euros"),
        ("280080", "deux cent quatre-vingt mille quatre-vingts euros"),
        ("1000000", "un million d’euros"),
        ("200000001", "deux cents millions un euros"),
    ],
)
def test_an_amount_is_written_in_french_words(amount: str, words: str) -> None:
    assert spell_amount(Decimal(amount), EUR) == words


def test_francs_are_spelled_in_french_whatever_the_interface_language() -> None:
    assert spell_amount(Decimal(57_279), XPF) == "cinquante-sept mille deux cent soixante-dix-neuf francs CFP"
    assert spell_amount(Decimal(2_000_000), XPF) == "deux millions de francs CFP"
    with english_screens():
        assert spell_amount(Decimal(35), XPF) == "trente-cinq francs CFP"


@given(st.sets(st.integers(0, 10**12), min_size=2, max_size=20))
def test_no_two_amounts_have_the_same_words(cents: set[int]) -> None:
    assert len({spell_amount(Decimal(amount).scaleb(-2), EUR) for amount in cents}) == len(cents)

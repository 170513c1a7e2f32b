"""Test the ranks and the sums that a family discount gives."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import permutations
from typing import Any

import pytest

from secretariat.core.money import EUR
from secretariat.features.dues.rules.family_discount import FamilyDiscount, FamilyPrice, compute_family_reductions
from secretariat.features.members.rules.discounts import Discount

pytestmark = pytest.mark.quick

SUM = FamilyDiscount(Discount(amount=Decimal(20)))
PERCENT = FamilyDiscount(Discount(percent=10), Discount(percent=25))


def child(price: int, day: int = 1, **fields: Any) -> FamilyPrice:
    fields.setdefault("household_ids", frozenset({1}))
    return FamilyPrice(party_id=0, price=Decimal(price), enrolled_on=date(2026, 9, day), **fields)


def list_reductions(rule: FamilyDiscount, *children: FamilyPrice) -> list[Decimal]:
    numbered = [replace(member, party_id=index) for index, member in enumerate(children)]
    reductions = compute_family_reductions(rule, numbered, EUR)
    return [reductions[member.party_id].amount for member in numbered]


def test_enrolments_rank_by_date_then_price_then_age() -> None:
    assert list_reductions(SUM, child(100, day=1), child(200, day=2)) == [0, 20]
    assert list_reductions(SUM, child(100), child(200)) == [20, 0]
    assert list_reductions(SUM, child(100, born_on=date(2016, 1, 1)), child(100, born_on=date(2012, 1, 1))) == [20, 0]


def test_the_third_and_later_ones_get_their_own_value() -> None:
    assert list_reductions(PERCENT, child(400), child(300), child(200), child(100)) == [0, 30, 50, 25]


@pytest.mark.parametrize("days", list(permutations((1, 2))))
def test_a_percentage_gives_two_children_the_same_sum_in_any_order(days: tuple[int, int]) -> None:
    assert sum(list_reductions(PERCENT, child(100, days[0]), child(300, days[1]))) == 10


def test_free_enrolments_do_not_count() -> None:
    exempted = child(100, discount=Discount(percent=100))
    assert list_reductions(SUM, child(0), exempted, child(100, day=2), child(100, day=3)) == [0, 0, 0, 20]


def test_a_price_that_is_never_reduced_stays_whole() -> None:
    assert list_reductions(PERCENT, child(200), child(130, never_reduced=Decimal(30))) == [0, 10]
    assert list_reductions(SUM, child(200), child(35, never_reduced=Decimal(30))) == [0, 5]


@pytest.mark.parametrize(("own_percent", "expected"), [(10, 20), (20, 0), (50, 0)])
def test_a_member_gets_the_better_of_the_rule_and_her_own_discount(own_percent: int, expected: int) -> None:
    assert list_reductions(SUM, child(200), child(100, discount=Discount(percent=own_percent))) == [0, expected]


def test_a_child_who_changed_family_does_not_unite_the_two() -> None:
    mover = child(100, day=3, household_ids=frozenset({1, 2}))
    assert list_reductions(SUM, child(100), child(100, day=2, household_ids=frozenset({2})), mover) == [0, 0, 20]

"""Test whom reductions apply to."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest

from secretariat.features.dues.rules.reductions import (
    Reduction,
    ReductionCriteria,
    ReductionKind,
    compute_group_ranks,
    find_best_reduction,
)
from secretariat.features.members.rules.company_groups import find_group_head

pytestmark = pytest.mark.quick

START = date(2028, 1, 1)
YOUNG = Reduction(kind=ReductionKind.YOUNG, parameter=3, percent=50)
GROUP = Reduction(kind=ReductionKind.GROUP, parameter=2, percent=30)
FIRST_YEAR = Reduction(kind=ReductionKind.FIRST_YEAR, percent=50)
AHEAD = Reduction(kind=ReductionKind.AHEAD, parameter=2, percent=10)
OLD_COMPANY = ReductionCriteria(founded_on=date(2000, 1, 1))


@pytest.mark.parametrize(
    ("rule", "facts", "is_entitled"),
    [
        (YOUNG, {"founded_on": date(2025, 1, 2)}, True),
        (YOUNG, {"founded_on": date(2025, 1, 1)}, False),
        (YOUNG, {"founded_on": None}, False),
        (GROUP, {"group_rank": 1}, False),
        (GROUP, {"group_rank": 3}, True),
        (FIRST_YEAR, {"first_joined_on": START}, True),
        (FIRST_YEAR, {"first_joined_on": date(2027, 12, 31)}, False),
        (AHEAD, {"credit": Decimal(540), "advance": Decimal(1080)}, True),
        (AHEAD, {"credit": Decimal(539), "advance": Decimal(1080)}, False),
        (AHEAD, {"credit": Decimal(1079), "advance": Decimal(1079)}, False),
    ],
)
def test_each_reduction_applies_only_to_members_who_meet_its_condition(
    rule: Reduction, facts: dict[str, object], is_entitled: bool
) -> None:
    assert rule.applies_to(replace(OLD_COMPANY, **facts), START, Decimal(600)) is is_entitled  # type: ignore[arg-type]


def test_only_the_largest_enabled_reduction_applies() -> None:
    both = ReductionCriteria(founded_on=date(2027, 1, 1), group_rank=2)
    assert find_best_reduction((GROUP, YOUNG), both, START, Decimal(600)) is YOUNG
    assert find_best_reduction((GROUP, replace(YOUNG, is_applied=False)), both, START, Decimal(600)) is GROUP


def test_companies_are_ranked_within_their_group_even_when_they_own_each_other() -> None:
    parents = {1: 9, 2: 9, 3: 2, 5: 6, 6: 5, 7: 6}
    heads = {party_id: find_group_head(party_id, parents) for party_id in parents}
    assert compute_group_ranks([2, 4, 1, 3, 5, 7, 6], heads) == {2: 1, 4: 1, 1: 2, 3: 3, 5: 1, 7: 2, 6: 3}

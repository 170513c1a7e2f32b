"""Test whom reductions apply to, the forecast of a scale, and the change of a due for a new headcount."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.money import EUR, XPF
from secretariat.features.dues.rules.headcount_corrections import DueBasis, is_suspicious_headcount
from secretariat.features.dues.rules.income_forecast import (
    LiableMember,
    Tariff,
    compute_forecast,
)
from secretariat.features.dues.rules.pricing import Enrollee
from secretariat.features.dues.rules.reductions import (
    Reduction,
    ReductionCriteria,
    ReductionKind,
    compute_group_ranks,
    find_best_reduction,
)
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.members.rules.company_groups import find_group_head

pytestmark = pytest.mark.quick

START = date(2028, 1, 1)
END = date(2028, 12, 31)
YOUNG = Reduction(kind=ReductionKind.YOUNG, parameter=3, percent=50)
GROUP = Reduction(kind=ReductionKind.GROUP, parameter=2, percent=30)
FIRST_YEAR = Reduction(kind=ReductionKind.FIRST_YEAR, percent=50)
AHEAD = Reduction(kind=ReductionKind.AHEAD, parameter=2, percent=10)
OLD_COMPANY = ReductionCriteria(founded_on=date(2000, 1, 1))


def build_tariff(year: int, starts: tuple[int, ...], amounts: tuple[int, ...], flat: int, *rules: Reduction) -> Tariff:
    """Build company brackets from their lowest headcounts and their amounts, and a flat amount for schools."""
    ends = (*(start - 1 for start in starts[1:]), None)
    lines = [
        ScaleLineRow(
            category_id=1, category="Entreprises", from_headcount=low, to_headcount=high, amount=Decimal(amount)
        )
        for low, high, amount in zip(starts, ends, amounts, strict=True)
    ]
    lines.append(ScaleLineRow(category_id=2, category="Écoles", amount=Decimal(flat)))
    return Tariff(starts_on=date(year, 1, 1), lines=tuple(lines), reductions=rules)


def build_member(
    headcount: int | None, circumstances: ReductionCriteria = OLD_COMPANY, category_id: int = 1
) -> LiableMember:
    return LiableMember(
        id=0,
        category_id=category_id,
        headcount=headcount,
        category="Entreprises" if category_id == 1 else "Écoles",
        circumstances=circumstances,
        enrollees=(Enrollee(party_id=0, membership_id=0, category_id=category_id),),
    )


TARIFF = build_tariff(2028, (0, 10, 26, 51, 101), (300, 620, 940, 1250, 1600), 260, YOUNG, GROUP)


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


def test_the_forecast_matches_a_worked_example_of_176_members() -> None:
    young = replace(OLD_COMPANY, founded_on=date(2026, 5, 1))
    second = replace(OLD_COMPANY, group_rank=2)
    kinds = (
        (5, OLD_COMPANY, 68),
        (5, young, 6),
        (12, OLD_COMPANY, 56),
        (12, second, 4),
        (30, OLD_COMPANY, 15),
        (30, young, 1),
        (60, OLD_COMPANY, 9),
        (140, OLD_COMPANY, 5),
    )
    members = []
    for headcount, criteria, count in kinds:
        members += [build_member(headcount, criteria) for _index in range(count)]

    result = compute_forecast([*members, *[build_member(None, category_id=2)] * 12], TARIFF, EUR)
    assert (result.total.count, result.total.amount) == (176, 94_696)
    assert result.line_counts == (74, 60, 16, 9, 5, 12)
    assert [(row.count, row.amount) for row in result.rules] == [(7, -1370), (4, -744)]


def test_the_forecast_leaves_out_members_who_cannot_be_priced() -> None:
    # A negative amount stands for a price that is not typed yet.
    untyped = build_tariff(2028, (0, 10), (300, -1), 260)
    result = compute_forecast(
        [build_member(5), build_member(12), build_member(None), build_member(3, category_id=3)], untyped, EUR
    )
    assert (result.total.count, result.total.amount) == (1, 300)
    assert result.line_counts[1] == 1
    assert result.without_headcount == 1
    assert sum(result.without_line.values()) == 1


@given(
    people=st.lists(st.tuples(st.integers(0, 150), st.integers(1, 2), st.booleans()), max_size=12),
    amounts=st.tuples(*[st.integers(0, 99_999)] * 3),
    percent=st.integers(1, 100),
    unit=st.sampled_from([EUR, XPF]),
)
def test_the_total_is_that_of_the_lines_less_the_reductions(people, amounts, percent, unit) -> None:  # type: ignore[no-untyped-def]
    members = [
        build_member(count, ReductionCriteria(group_rank=rank, founded_on=START if is_young else None))
        for count, rank, is_young in people
    ]
    simulated_tariff = build_tariff(2028, (0, 20, 70), amounts, 0, replace(YOUNG, percent=percent), GROUP)

    result = compute_forecast(members, simulated_tariff, unit)
    taken_off = sum(row.amount for row in result.rules)
    gross = sum(line.amount * count for line, count in zip(simulated_tariff.lines, result.line_counts, strict=True))
    assert result.total.amount == gross + taken_off
    assert result.total.amount == round(result.total.amount, unit.decimals)


def build_basis(joined_on: date | None = None, **others: Any) -> DueBasis:
    member = Enrollee(party_id=1, membership_id=1, category_id=1, joined_on=joined_on)
    amounts = {"full_amount": Decimal(250), "called": Decimal(250)}
    return DueBasis(starts_on=START, ends_on=END, enrollees=(member,), **amounts | others)


def test_the_prorata_and_the_reduction_of_the_call_hold_for_the_new_bracket() -> None:
    """Test joining in February, when 250 € and 480 € become 229,17 € and 440 €, or halved 114,58 € and 220 €."""
    joined = build_basis(prorata=Prorata.MONTH, joined_on=date(2028, 2, 15), called=Decimal("229.17"))
    assert joined.compute_change(Decimal(480), EUR) == (Decimal("210.83"), 0)
    halved = replace(joined, reduction_percent=50, called=Decimal("114.58"))
    assert halved.compute_change(Decimal(480), EUR) == (Decimal("105.42"), 0)


def test_tax_that_was_added_follows_the_new_amount() -> None:
    """Test that the tax rises to 96 €, which is the same rate on 480 €."""
    assert build_basis(called=Decimal(300), tax=Decimal(50)).compute_change(Decimal(480), EUR) == (230, 46)


def test_a_corrected_due_never_becomes_negative() -> None:
    assert build_basis(called=Decimal(50), by_hand=Decimal(-200)).compute_change(Decimal(100), EUR) == (-50, 0)


def test_a_due_already_corrected_by_hand_is_not_corrected_again() -> None:
    assert build_basis(called=Decimal(480), by_hand=Decimal(230)).compute_change(Decimal(480), EUR) == (0, 0)


@pytest.mark.parametrize(
    ("first", "second", "is_suspicious"),
    [(21, 118, True), (21, 104, False), (50, 10, True), (0, 4, False), (0, 5, True)],
)
def test_a_headcount_five_times_larger_or_smaller_is_suspicious(first: int, second: int, is_suspicious: bool) -> None:
    assert is_suspicious_headcount(first, second) == is_suspicious

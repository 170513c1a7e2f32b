"""Reductions by rule, what a scale would bring, and what another headcount does to a due."""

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
FIRST = Reduction(kind=ReductionKind.FIRST_YEAR, percent=50)
AHEAD = Reduction(kind=ReductionKind.AHEAD, parameter=2, percent=10)
OLD = ReductionCriteria(founded_on=date(2000, 1, 1))


def tariff(year: int, starts: tuple[int, ...], amounts: tuple[int, ...], flat: int, *rules: Reduction) -> Tariff:
    ends = (*(start - 1 for start in starts[1:]), None)
    lines = [
        ScaleLineRow(
            category_id=1, category="Entreprises", from_headcount=low, to_headcount=high, amount=Decimal(amount)
        )
        for low, high, amount in zip(starts, ends, amounts, strict=True)
    ]
    lines.append(ScaleLineRow(category_id=2, category="Écoles", amount=Decimal(flat)))
    return Tariff(starts_on=date(year, 1, 1), lines=tuple(lines), reductions=rules)


def member(headcount: int | None, circumstances: ReductionCriteria = OLD, category_id: int = 1) -> LiableMember:
    return LiableMember(
        id=0,
        category_id=category_id,
        headcount=headcount,
        category="Entreprises" if category_id == 1 else "Écoles",
        circumstances=circumstances,
        enrollees=(Enrollee(party_id=0, membership_id=0, category_id=category_id),),
    )


TARIFF = tariff(2028, (0, 10, 26, 51, 101), (300, 620, 940, 1250, 1600), 260, YOUNG, GROUP)


@pytest.mark.parametrize(
    ("rule", "facts", "is_entitled"),
    [
        (YOUNG, {"founded_on": date(2025, 1, 2)}, True),
        (YOUNG, {"founded_on": date(2025, 1, 1)}, False),
        (YOUNG, {"founded_on": None}, False),
        (GROUP, {"group_rank": 1}, False),
        (GROUP, {"group_rank": 3}, True),
        (FIRST, {"first_joined_on": START}, True),
        (FIRST, {"first_joined_on": date(2027, 12, 31)}, False),
        (AHEAD, {"credit": Decimal(540), "advance": Decimal(1080)}, True),
        (AHEAD, {"credit": Decimal(539), "advance": Decimal(1080)}, False),
        (AHEAD, {"credit": Decimal(1079), "advance": Decimal(1079)}, False),
    ],
)
def test_each_rule_is_for_whom_it_says(rule: Reduction, facts: dict[str, object], is_entitled: bool) -> None:
    assert rule.applies_to(replace(OLD, **facts), START, Decimal(600)) is is_entitled  # type: ignore[arg-type]


def test_the_strongest_rule_alone_applies_unless_it_is_unticked() -> None:
    both = ReductionCriteria(founded_on=date(2027, 1, 1), group_rank=2)
    assert find_best_reduction((GROUP, YOUNG), both, START, Decimal(600)) is YOUNG
    assert find_best_reduction((GROUP, replace(YOUNG, is_applied=False)), both, START, Decimal(600)) is GROUP


def test_a_group_is_all_that_hangs_on_one_head_also_where_companies_own_each_other() -> None:
    parents = {1: 9, 2: 9, 3: 2, 5: 6, 6: 5, 7: 6}
    heads = {party_id: find_group_head(party_id, parents) for party_id in parents}
    assert compute_group_ranks([2, 4, 1, 3, 5, 7, 6], heads) == {2: 1, 4: 1, 1: 2, 3: 3, 5: 1, 7: 2, 6: 3}


def test_the_figures_of_a_worked_example_come_out() -> None:
    """176 members, 94 696,00 €."""
    young = replace(OLD, founded_on=date(2026, 5, 1))
    second = replace(OLD, group_rank=2)
    kinds = (
        (5, OLD, 68),
        (5, young, 6),
        (12, OLD, 56),
        (12, second, 4),
        (30, OLD, 15),
        (30, young, 1),
        (60, OLD, 9),
        (140, OLD, 5),
    )
    members = [member(count, facts) for count, facts, many in kinds for _index in range(many)]
    result = compute_forecast([*members, *[member(None, category_id=2)] * 12], TARIFF, EUR)
    assert (result.total.count, result.total.amount) == (176, 94_696)
    assert result.line_counts == (74, 60, 16, 9, 5, 12)
    assert [(row.count, row.amount) for row in result.rules] == [(7, -1370), (4, -744)]


def test_who_cannot_be_priced_is_not_counted() -> None:
    untyped = tariff(2028, (0, 10), (300, -1), 260)
    result = compute_forecast([member(5), member(12), member(None), member(3, category_id=3)], untyped, EUR)
    assert (result.total.count, result.total.amount) == (1, 300)
    assert (result.line_counts[1], result.without_headcount, sum(result.without_line.values())) == (1, 1, 1)


@given(
    people=st.lists(st.tuples(st.integers(0, 150), st.integers(1, 2), st.booleans()), max_size=12),
    amounts=st.tuples(*[st.integers(0, 99_999)] * 3),
    percent=st.integers(1, 100),
    unit=st.sampled_from([EUR, XPF]),
)
def test_the_total_is_that_of_the_lines_less_the_reductions(people, amounts, percent, unit) -> None:  # type: ignore[no-untyped-def]
    members = [
        member(count, ReductionCriteria(group_rank=rank, founded_on=START if is_young else None))
        for count, rank, is_young in people
    ]
    tried = tariff(2028, (0, 20, 70), amounts, 0, replace(YOUNG, percent=percent), GROUP)
    result = compute_forecast(members, tried, unit)
    taken_off = sum(row.amount for row in result.rules)
    gross = sum(line.amount * count for line, count in zip(tried.lines, result.line_counts, strict=True))
    assert result.total.amount == gross + taken_off
    assert result.total.amount == round(result.total.amount, unit.decimals)


def basis(joined_on: date | None = None, **others: Any) -> DueBasis:
    member = Enrollee(party_id=1, membership_id=1, category_id=1, joined_on=joined_on)
    amounts = {"full_amount": Decimal(250), "called": Decimal(250)}
    return DueBasis(starts_on=START, ends_on=END, enrollees=(member,), **amounts | others)


def test_the_prorata_and_the_reduction_of_the_call_hold_for_the_new_bracket() -> None:
    """In February 250 € are 229,17 € and 480 € are 440 €; halved, and rounded once, 114,58 € and 220 €."""
    joined = basis(prorata=Prorata.MONTH, joined_on=date(2028, 2, 15), called=Decimal("229.17"))
    assert joined.compute_change(Decimal(480), EUR) == (Decimal("210.83"), 0)
    halved = replace(joined, reduction_percent=50, called=Decimal("114.58"))
    assert halved.compute_change(Decimal(480), EUR) == (Decimal("105.42"), 0)


def test_tax_that_was_added_follows_the_new_amount() -> None:
    """480 € bear 96 €."""
    assert basis(called=Decimal(300), tax=Decimal(50)).compute_change(Decimal(480), EUR) == (230, 46)


def test_no_due_goes_below_nothing_and_none_is_corrected_twice() -> None:
    assert basis(called=Decimal(50), by_hand=Decimal(-200)).compute_change(Decimal(100), EUR) == (-50, 0)
    assert basis(called=Decimal(480), by_hand=Decimal(230)).compute_change(Decimal(480), EUR) == (0, 0)


def test_five_times_as_many_or_as_few_is_surprising() -> None:
    pairs = ((21, 118), (21, 104), (50, 10), (0, 4), (0, 5))
    assert [is_suspicious_headcount(*pair) for pair in pairs] == [True, False, True, False, True]

"""Test the scoring grid of a labelling committee, and the deadlines counted back from the closing of a call."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.working_days import is_working_day
from secretariat.features.projects.rules import (
    Opinion,
    ProjectDeadlines,
    ProjectLeadTimes,
    ScoringGrid,
    compute_project_deadlines,
    find_disputed_criteria,
    format_label_number,
    truncate_score,
)
from secretariat.features.projects.text import format_score

pytestmark = pytest.mark.quick

DEFAULT_GRID = ScoringGrid.from_json(None)
_SCORES = st.tuples(*[st.integers(0, 5)] * 6)


def test_two_rapporteurs_at_3_55_and_3_65_propose_the_label() -> None:
    scorecards = ((4, 3, 4, 3, 5, 2), (3, 3, 5, 4, 4, 3))
    assert [weight for _name, weight in DEFAULT_GRID.criteria] == [25, 20, 20, 15, 10, 10]
    assert [DEFAULT_GRID.compute_score(scores) for scores in scorecards] == [Fraction("3.55"), Fraction("3.65")]

    mean = DEFAULT_GRID.compute_mean_score(scorecards)
    assert (format_score(mean), mean * 20) == ("3,60", 72)
    assert DEFAULT_GRID.suggest_opinion(mean) is Opinion.LABELLED
    assert find_disputed_criteria(scorecards) == ()


@pytest.mark.parametrize(
    ("closes_on", "days"),
    [
        (date(2027, 6, 15), (date(2027, 6, 4), date(2027, 5, 28), date(2027, 5, 14))),
        (date(2027, 3, 19), (date(2027, 3, 9), date(2027, 3, 2), date(2027, 2, 16))),
    ],
)
def test_the_deadlines_are_counted_back_from_the_closing_date(closes_on: date, days: tuple[date, ...]) -> None:
    assert compute_project_deadlines(closes_on, ProjectLeadTimes()) == ProjectDeadlines(
        committee_on=days[0], review_on=days[1], file_on=days[2]
    )


def test_new_caledonia_has_no_committee_on_its_own_holiday() -> None:
    closes_on = date(2027, 10, 4)
    assert compute_project_deadlines(closes_on, ProjectLeadTimes()).committee_on == date(2027, 9, 24)
    assert compute_project_deadlines(closes_on, ProjectLeadTimes(), "caledonie").committee_on == date(2027, 9, 23)


@given(st.dates(date(2020, 1, 1), date(2040, 1, 1)))
def test_each_deadline_respects_its_lead_time_and_is_a_working_day(closes_on: date) -> None:
    days = compute_project_deadlines(closes_on, ProjectLeadTimes())
    assert all(map(is_working_day, (days.committee_on, days.review_on, days.file_on)))
    assert 10 <= (closes_on - days.committee_on).days <= 14
    assert (days.committee_on - days.review_on).days >= 7
    assert (days.committee_on - days.file_on).days >= 21


@pytest.mark.parametrize(
    ("note", "opinion"),
    [
        ("3.5", Opinion.LABELLED),
        ("3.499", Opinion.RESERVES),
        ("3", Opinion.RESERVES),
        ("2.999", Opinion.ADJOURNED),
        ("2", Opinion.ADJOURNED),
        ("1.999", Opinion.REFUSED),
    ],
)
def test_each_threshold_is_inclusive_and_the_displayed_score_gives_the_same_opinion(
    note: str, opinion: Opinion
) -> None:
    assert (
        DEFAULT_GRID.suggest_opinion(Fraction(note))
        is DEFAULT_GRID.suggest_opinion(Fraction(truncate_score(Fraction(note))))
        is opinion
    )


@given(_SCORES, _SCORES)
def test_the_mean_lies_between_the_marks_and_marks_two_points_apart_are_disputed(
    one: tuple[int, ...], two: tuple[int, ...]
) -> None:
    mean = DEFAULT_GRID.compute_mean_score((one, two))
    assert min(*one, *two) <= mean <= max(*one, *two)
    assert 0 <= mean - Fraction(truncate_score(mean)) < Fraction(Decimal("0.01"))
    assert find_disputed_criteria((one, two)) == tuple(rank for rank in range(6) if abs(one[rank] - two[rank]) >= 2)


def test_a_label_is_numbered_in_its_year() -> None:
    assert format_label_number(2027, 4) == "LAB-2027-004"

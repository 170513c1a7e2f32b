"""Test renewal lots, ends of mandates, successive mandates, titles, the deadline to declare officers and durations."""

from __future__ import annotations

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.features.association.rules import Territory
from secretariat.features.committees.rules import (
    CommitteeKind,
    MandateFunction,
    MandateTerm,
    compute_declaration_deadline,
    compute_planned_end,
    compute_renewal_lots,
    count_successive_terms,
    format_mandate_title,
)
from secretariat.features.volunteering.rules import parse_duration_minutes

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("seats", "expected"),
    [(7, (3, 2, 2)), (9, (3, 3, 3)), (10, (4, 3, 3)), (11, (4, 4, 3)), (16, (6, 5, 5)), (20, (7, 7, 6))],
)
def test_seats_are_split_into_three_lots_the_largest_first(seats: int, expected: tuple[int, ...]) -> None:
    assert compute_renewal_lots(seats) == expected


@given(st.integers(0, 500), st.integers(1, 12))
def test_lots_share_all_seats_evenly(seats: int, count: int) -> None:
    sizes = compute_renewal_lots(seats, count)
    assert len(sizes) == count
    assert sum(sizes) == seats
    assert max(sizes) - min(sizes) <= 1
    assert list(sizes) == sorted(sizes, reverse=True)


@pytest.mark.parametrize(
    ("changed_on", "target", "rolled"),
    [
        pytest.param(date(2027, 6, 17), date(2027, 9, 17), date(2027, 9, 17), id="working day"),
        pytest.param(date(2027, 11, 30), date(2028, 2, 29), date(2028, 2, 29), id="end of a shorter month"),
        pytest.param(date(2026, 11, 30), date(2027, 2, 28), date(2027, 3, 1), id="Sunday"),
    ],
)
def test_a_change_of_officers_is_declared_within_three_months(changed_on: date, target: date, rolled: date) -> None:
    deadline = compute_declaration_deadline(changed_on, Territory.METROPOLE)
    assert (deadline.target, deadline.rolled) == (target, rolled)


def test_the_holidays_of_the_territory_move_the_deadline() -> None:
    # 24 September is a holiday in New Caledonia alone.
    assert compute_declaration_deadline(date(2026, 6, 24), Territory.CALEDONIE).rolled == date(2026, 9, 25)
    assert compute_declaration_deadline(date(2026, 6, 24), Territory.METROPOLE).rolled == date(2026, 9, 24)


def test_the_term_of_a_committee_gives_the_planned_end() -> None:
    assert compute_planned_end(date(2024, 2, 29), 36) == date(2027, 2, 28)
    assert compute_planned_end(date(2024, 2, 29), None) is None


def term(starts: int, years: int | None, *, counts: bool = True) -> MandateTerm:
    ends = None if years is None else date(starts + years, 6, 17)
    return MandateTerm(starts_on=date(starts, 6, 17), ends_on=ends, counts=counts)


def test_mandates_that_follow_one_another_are_counted() -> None:
    on = date(2027, 1, 1)
    unbroken = [term(2020, 2), term(2022, 2), term(2024, 3)]
    with_a_gap = [term(2016, 2), term(2022, 2), term(2024, 3)]
    long_over = [term(2020, 2), term(2022, 2)]

    assert count_successive_terms(unbroken, on) == 3
    assert count_successive_terms(with_a_gap, on) == 2
    assert count_successive_terms(long_over, on) == 0
    assert count_successive_terms([], on) == 0


def test_an_assembly_held_a_little_later_does_not_interrupt_a_series() -> None:
    late = MandateTerm(starts_on=date(2024, 10, 3), ends_on=date(2027, 6, 17))
    assert count_successive_terms([term(2022, 2), late], date(2027, 1, 1)) == 2


def test_a_co_option_links_successive_mandates_without_being_counted() -> None:
    assert count_successive_terms([term(2023, 1, counts=False), term(2024, 3)], date(2027, 1, 1)) == 1
    assert count_successive_terms([term(2020, 3), term(2023, 1, counts=False), term(2024, 3)], date(2027, 1, 1)) == 2


@given(st.lists(st.integers(1, 5), min_size=1, max_size=8))
def test_an_unbroken_series_counts_every_mandate(years: list[int]) -> None:
    terms = []
    start = date(2000, 6, 17)
    for duration in years:
        terms.append(MandateTerm(starts_on=start, ends_on=start.replace(year=start.year + duration)))
        start = start.replace(year=start.year + duration)
    assert count_successive_terms(terms, start - timedelta(days=1)) == len(years)


@pytest.mark.parametrize(
    ("function", "civility", "expected"),
    [
        (MandateFunction.PRESIDENT, "Mme", "Présidente"),
        (MandateFunction.PRESIDENT, "M.", "Président"),
        (MandateFunction.CO_PRESIDENT, "Monsieur", "Co-président"),
        (MandateFunction.CO_PRESIDENT, "Madame", "Co-présidente"),
        (MandateFunction.VICE_PRESIDENT, "Mme", "Vice-présidente"),
        (MandateFunction.DEPUTY_TREASURER, "Mme", "Trésorière adjointe"),
        (MandateFunction.DEPUTY_SECRETARY, "Mme", "Secrétaire adjointe"),
        (MandateFunction.MEMBER, "Mme", "Administratrice"),
        (MandateFunction.MEMBER, "", "Administrateur"),
    ],
)
def test_titles_follow_the_gender_of_the_person(function: MandateFunction, civility: str, expected: str) -> None:
    assert format_mandate_title(function, civility=civility) == expected


def test_a_typed_title_replaces_the_default_one() -> None:
    assert format_mandate_title(MandateFunction.VICE_PRESIDENT, " 3e vice-président ", "Mme") == "3e vice-président"


def test_a_member_of_a_commission_is_titled_membre() -> None:
    assert format_mandate_title(MandateFunction.MEMBER, civility="Mme", kind=CommitteeKind.COMMISSION) == "Membre"


@pytest.mark.parametrize(
    ("typed", "minutes"),
    [
        ("2 h 30", 150),
        ("2h", 120),
        ("2:05", 125),
        ("1,5", 90),
        ("0.25", 15),
        ("45 min", 45),
        ("3", 180),
        ("x", None),
        ("2 h 75", None),
        ("", None),
    ],
)
def test_durations_are_read_as_people_type_them(typed: str, minutes: int | None) -> None:
    assert parse_duration_minutes(typed) == minutes

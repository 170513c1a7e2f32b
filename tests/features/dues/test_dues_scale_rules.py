"""Test that brackets give every headcount exactly one amount, or else name the bracket to correct."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.errors import ValidationError
from secretariat.features.dues.commands import SaveScale
from secretariat.features.dues.rules.scale_brackets import (
    MissingHeadcountError,
    MissingScaleLineError,
    ScaleLineRow,
    find_bracket_errors,
    find_scale_line,
    format_bracket,
)

pytestmark = pytest.mark.quick


def build_line(first: int, last: int | None, amount: int = 100) -> ScaleLineRow:
    return ScaleLineRow(
        category_id=1, category="Entreprises", from_headcount=first, to_headcount=last, amount=Decimal(amount)
    )


VALID_LINES = (build_line(0, 9, 300), build_line(10, 25, 600), build_line(26, 50, 900), build_line(51, None, 1200))


def test_bracket_bounds_are_inclusive() -> None:
    amounts = {
        count: find_scale_line(VALID_LINES, count, "Entreprises").amount for count in (0, 9, 10, 25, 26, 50, 51, 5000)
    }
    assert amounts == {0: 300, 9: 300, 10: 600, 25: 600, 26: 900, 50: 900, 51: 1200, 5000: 1200}
    assert find_bracket_errors(VALID_LINES) == {}


@pytest.mark.parametrize(
    ("lines", "index", "sentence"),
    [
        (
            (build_line(0, 9), build_line(11, None)),
            1,
            "{name} n’a pas de tarif entre les tranches 0–9 et 11 et +. Faites commencer la seconde à 10.",
        ),
        (
            (build_line(0, 10), build_line(10, None)),
            1,
            "Dans {name}, les tranches 0–10 et 10 et + se chevauchent. Corrigez l’une des deux.",
        ),
        (
            (build_line(1, None),),
            0,
            "{name}\u00a0: la première tranche doit commencer à 0 salarié, et non à 1.",
        ),
        (
            (build_line(0, 9), build_line(10, 50)),
            1,
            "{name} n’a pas de tarif au-delà de 50. Laissez vide le maximum de la tranche 10–50.",
        ),
        (
            (build_line(0, 9), build_line(10, 5), build_line(10, None)),
            1,
            "Dans {name}, le maximum de la tranche 10–5 est inférieur à son minimum. Corrigez l’un des deux.",
        ),
        (
            (build_line(0, None), build_line(10, None)),
            1,
            "Dans {name}, les tranches 0 et + et 10 et + se chevauchent. Corrigez l’une des deux.",
        ),
    ],
    ids=["gap", "overlap", "first above zero", "last has a maximum", "reversed bounds", "two without a maximum"],
)
def test_a_faulty_bracket_is_named(lines: tuple[ScaleLineRow, ...], index: int, sentence: str) -> None:
    faults = find_bracket_errors(lines)
    assert str(faults[index]) == sentence.format(name="«\u00a0Entreprises\u00a0»")
    with pytest.raises(ValidationError) as refused:
        SaveScale(name="Barème", effective_on=date(2027, 1, 1), lines=lines)
    assert f"lines.{index}" in refused.value.errors


@given(st.lists(st.tuples(st.integers(0, 60), st.none() | st.integers(0, 60)), min_size=1, max_size=5))
def test_a_scale_without_fault_gives_every_headcount_exactly_one_amount(
    bounds: list[tuple[int, int | None]],
) -> None:
    lines = [build_line(first, last) for first, last in bounds]

    def count_brackets(headcount: int) -> int:
        return sum(first <= headcount and (last is None or headcount <= last) for first, last in bounds)

    covers_each_headcount_once = all(count_brackets(headcount) == 1 for headcount in range(130))
    has_ordered_bounds = all(last is None or first <= last for first, last in bounds)
    assert (find_bracket_errors(lines) == {}) == (covers_each_headcount_once and has_ordered_bounds)


def test_a_flat_amount_needs_no_headcount_and_brackets_do() -> None:
    assert find_scale_line((build_line(0, None, 250),), None, "Écoles").amount == 250
    with pytest.raises(MissingHeadcountError):
        find_scale_line(VALID_LINES, None, "Entreprises")


def test_a_category_without_a_line_has_no_amount() -> None:
    with pytest.raises(MissingScaleLineError):
        find_scale_line((), 3, "Écoles")


def test_brackets_are_formatted_in_french() -> None:
    assert [format_bracket(row.bracket) for row in VALID_LINES] == ["0–9", "10–25", "26–50", "51 et +"]
    assert format_bracket(build_line(0, None).bracket) == ""

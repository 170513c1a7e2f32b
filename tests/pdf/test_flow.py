"""Test that any text is fitted into its box."""

from __future__ import annotations

import pytest

from secretariat.pdf.fonts import Face
from secretariat.pdf.text_wrapping import FittedText, fit_line, fit_lines

pytestmark = pytest.mark.quick

TYPED = (
    "",
    " ",
    "\n",
    "\n\n\n",
    "a\nb\nc",
    "Paul Martin, Atelier du Marais\nJulie Petit, Quai Libre\nMarc Fontanel",
    "Un nom\u00a0qui\u00a0ne\u00a0se\u00a0coupe\u00a0pas" * 20,
    "W" * 3_000,
    "mot " * 3_000,
    "mot\n" * 500,
    "👩‍👩‍👧\n👍\n👍",
)


def _join_text(fitted: FittedText) -> str:
    return "".join("".join(text for _face, text in line) for line in fitted.lines)


def _letters(text: str) -> list[str]:
    return [character for character in text if character.isalpha()]


@pytest.mark.parametrize("line_count", [1, 2, 3])
@pytest.mark.parametrize("text", TYPED, ids=range(len(TYPED)))
def test_every_text_is_fitted_into_its_lines_and_none_of_it_is_lost(text: str, line_count: int) -> None:
    fitted = fit_lines(text, Face.REGULAR, 8.0, 5.0, 80.0, line_count)
    assert len(fitted.lines) <= line_count
    assert _letters(_join_text(fitted)) == _letters(text)


def test_fitting_into_a_box_of_zero_width_terminates() -> None:
    assert fit_lines("Abeille Data", Face.REGULAR, 8.0, 5.0, 0.0, 1).size < 1


def test_a_single_line_holds_no_line_break() -> None:
    fitted = fit_line("Paul Martin\nQuai Libre", Face.REGULAR, (8.0, 6.0), 80.0)
    assert _join_text(fitted) == "Paul Martin Quai Libre"

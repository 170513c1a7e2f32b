"""Test that papers stay readable in any colour, and that a logo proposes its own."""

import pytest
from hypothesis import example, given
from hypothesis import strategies as st
from PIL import Image, ImageDraw

from secretariat.pdf.colours import choose_fill_colours, format_colour, measure_contrast
from secretariat.pdf.logo_colours import is_pale_logo, list_logo_colours
from secretariat.pdf.styles import ACCENT, INK, WHITE
from tests.helpers.pdf.logos import BURGUNDY, GREEN, draw_logo, encode_picture


def to_grey(colour: str) -> str:
    return format_colour([Image.new("RGB", (1, 1), colour).convert("L").getpixel((0, 0))] * 3)


def test_contrasts_are_those_of_the_standard() -> None:
    assert measure_contrast(INK, WHITE) == pytest.approx(21)
    assert measure_contrast("#767676", WHITE) == pytest.approx(4.54, abs=0.01)


@given(st.binary(min_size=3, max_size=3).map(format_colour))
@example("#FF0000")
@example(WHITE)
def test_text_on_any_colour_is_readable_in_colour_and_in_grey(colour: str) -> None:
    fill, ink = choose_fill_colours(colour)
    assert measure_contrast(fill, ink) >= 4.5
    assert measure_contrast(to_grey(fill), ink) >= 4.45  # greys are rounded
    assert fill != WHITE


@pytest.mark.parametrize(("colour", "ink"), [(ACCENT, WHITE), (BURGUNDY, WHITE), ("#F5C400", INK)])
def test_a_clearly_dark_or_pale_colour_is_printed_as_chosen(colour: str, ink: str) -> None:
    assert choose_fill_colours(colour) == (colour, ink)


def test_a_logo_proposes_its_main_colours_without_black_or_white() -> None:
    picture = Image.new("RGB", (200, 100), "white")
    for box, colour in (((0, 0, 70, 99), "black"), ((80, 0, 100, 99), GREEN), ((110, 0, 160, 99), BURGUNDY)):
        ImageDraw.Draw(picture).rectangle(box, fill=colour)

    assert list_logo_colours(encode_picture(picture)) == (BURGUNDY, GREEN)
    assert list_logo_colours(draw_logo("black")) == ()


def test_only_a_transparent_logo_that_would_not_show_on_paper_is_pale() -> None:
    assert is_pale_logo(draw_logo("white"))
    assert not is_pale_logo(draw_logo(BURGUNDY))
    assert not is_pale_logo(encode_picture(Image.new("RGB", (50, 50), "white")))

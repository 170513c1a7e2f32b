"""Adapt the association's colour so that papers stay readable, in colour and on a black and white printer.

Colours are written ``#RRGGBB``. Contrasts are those of WCAG 2, from 1 (none) to 21 (black on white).
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from typing import NamedTuple

from secretariat.core.i18n import N_
from secretariat.pdf.styles import ACCENT, INK, WHITE

# The colours that are offered for papers, with their names.
USUAL_COLOURS = {
    ACCENT: N_("Blue"),
    "#0E7C86": N_("Turquoise"),
    "#2E7D32": N_("Green"),
    "#F5C400": N_("Yellow"),
    "#F28C00": N_("Orange"),
    "#C62828": N_("Red"),
    "#7B1E3A": N_("Burgundy"),
    "#6A3D9A": N_("Purple"),
    "#222222": N_("Black"),
}
TEXT_CONTRAST = 4.5
ICON_CONTRAST = 3.0
LINE_CONTRAST = 1.4  # a decoration only has to show on white paper
# Black text is legible below this, but white text on a slightly darker shade reads better.
_BLACK_TEXT_CONTRAST = 6.0
_DARKENING_STEP = 0.97


class FillColours(NamedTuple):
    """The colour of an area, and that of the text on it."""

    fill: str
    ink: str


def format_colour(channels: Iterable[float]) -> str:
    """Format red, green and blue, each from 0 to 255, as ``#RRGGBB``."""
    return "#" + bytes(map(int, channels)).hex().upper()


def measure_contrast(first: str, second: str) -> float:
    """Return the contrast of two colours: the lower of that in colour and that of the greys that a printer makes."""
    return min(
        (max(pair) + 0.05) / (min(pair) + 0.05)
        for pair in zip(_measure_luminances(first), _measure_luminances(second), strict=True)
    )


def _measure_luminances(colour: str) -> tuple[float, float]:
    """Return the relative luminance of a colour, and that of its grey by the weights of ITU-R BT.601."""
    red, green, blue = bytes.fromhex(colour[1:])
    in_colour = 0.2126 * _to_linear(red) + 0.7152 * _to_linear(green) + 0.0722 * _to_linear(blue)
    return in_colour, _to_linear(0.299 * red + 0.587 * green + 0.114 * blue)


def _to_linear(level: float) -> float:
    share = level / 255
    return share / 12.92 if share <= 0.04045 else float(((share + 0.055) / 1.055) ** 2.4)


@cache
def darken(colour: str, contrast: float) -> str:
    """Return the lightest shade of a colour that has this contrast with white; the colour itself if it has."""
    while measure_contrast(colour, WHITE) < contrast:
        colour = format_colour(level * _DARKENING_STEP for level in bytes.fromhex(colour[1:]))
    return colour


def choose_dark_colour(colour: str) -> str:
    """Return what stands out against white for a colour: itself, or black for a pale one, whose shades are muddy."""
    fill, ink = choose_fill_colours(colour)
    return fill if ink == WHITE else INK


@cache
def choose_fill_colours(colour: str) -> FillColours:
    """Return the shade in which to fill an area that carries text, and whether that text is black or white."""
    if measure_contrast(colour, INK) >= _BLACK_TEXT_CONTRAST:
        return FillColours(darken(colour, LINE_CONTRAST), INK)
    return FillColours(darken(colour, TEXT_CONTRAST), WHITE)

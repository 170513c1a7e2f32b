"""Draw the association's logo or initials, and the demonstration tag."""

from __future__ import annotations

import re

from secretariat.core.i18n import _
from secretariat.pdf.accessibility_tags import PARAGRAPH
from secretariat.pdf.canvas import ARTIFACT, PdfCanvas
from secretariat.pdf.colours import choose_dark_colour, choose_fill_colours
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.image_reduction import LOGO_LIMITS, reduce_stored_image
from secretariat.pdf.logo_colours import is_pale_logo
from secretariat.pdf.styles import INK, MM, WHITE
from secretariat.pdf.writer import PdfWriter

_STOP_WORDS = frozenset(
    ("a", "à", "au", "aux", "d", "de", "des", "du", "en", "et", "l", "la", "le", "les", "pour", "and", "of", "the")
)
MAX_LOGO_ASPECT_RATIO = 2.5
_PLATE_PADDING = 0.1  # as a share of the height
_CAPITAL_HEIGHT = 0.727  # in Inter, as a share of the font size


def build_logo_initials(name: str) -> str:
    """Return up to two initials of a name, skipping minor words: « Cluster d’Aunis » gives CA."""
    words = [word for word in re.split(r"[\s'’\-–.,·&/()«»\u00a0\u202f]+", name) if word]
    chosen = [word for word in words if word.casefold() not in _STOP_WORDS] or words
    return "".join(word[0].upper() for word in chosen[:2])


def draw_emblem(
    pdf: PdfWriter,
    canvas: PdfCanvas,
    *,
    name: str,
    logo: bytes | None,
    accent: str,
    x: float,
    y: float,
    side: float,
    is_on_accent: bool = False,
) -> float:
    """Draw the logo (``side`` mm high), or the initials in a square, and return the width used in mm.

    A logo that might not show on its background, which is white paper unless ``is_on_accent``, is laid on a plate.
    """
    dark_accent = choose_dark_colour(accent)
    if logo:
        picture, wide_px, high_px = pdf.add_image(reduce_stored_image(logo, LOGO_LIMITS))
        plate = WHITE if is_on_accent else ""
        if is_pale_logo(logo):
            plate = dark_accent

        padding = side * _PLATE_PADDING if plate else 0.0
        ratio = wide_px / high_px
        wide = min((side - 2 * padding) * ratio, side * MAX_LOGO_ASPECT_RATIO - 2 * padding)
        high = wide / ratio
        if plate:
            canvas.draw_rect(x, y, wide + 2 * padding, side, radius=1.5 * padding, fill=plate)
        alternative = _("Logo of {name}", name=name)
        canvas.draw_image(picture, x + padding, y + (side - high) / 2, wide, high, alternative=alternative)
        return max(wide + 2 * padding, 0.1)

    fill, ink = (WHITE, dark_accent) if is_on_accent else choose_fill_colours(accent)
    canvas.draw_rect(x, y, side, side, radius=side * 0.22, fill=fill)
    letters = build_logo_initials(name)
    size = side * MM * (0.46 if len(letters) > 1 else 0.58)

    # The initials are not read aloud, because the full name is printed beside them.
    with canvas.artifact(ARTIFACT):
        canvas.draw_text(
            x + side / 2,
            y + side / 2 + size * _CAPITAL_HEIGHT / 2 / MM,
            letters,
            face=Face.BOLD,
            size=size,
            fill=ink,
            align="center",
        )
    return side


def draw_demonstration_tag(canvas: PdfCanvas, *, x: float, y: float, size: float = 7.0, align: str = "left") -> None:
    """Draw an outlined « DÉMONSTRATION » tag from its top left (or right) corner, in mm."""
    text = _("Demonstration").upper()
    spacing = size * 0.08
    wide = (measure_text(text, Face.BOLD, size) + spacing * len(text)) / MM + size * 0.36
    high = size * 0.6
    left = x if align == "left" else x - wide

    canvas.draw_rect(left, y, wide, high, radius=high * 0.2, stroke=INK, weight=size / 9)
    canvas.tag(PARAGRAPH)
    canvas.draw_text(
        left + size * 0.18,
        y + high / 2 + size * _CAPITAL_HEIGHT / 2 / MM,
        text,
        face=Face.BOLD,
        size=size,
        spacing=spacing,
    )

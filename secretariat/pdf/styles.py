"""Define the colours, font sizes and margins shared by all PDF documents."""

from __future__ import annotations

from functools import cache

MM = 72 / 25.4

PAGE_WIDTH = 210.0
PAGE_HEIGHT = 297.0
MARGIN = 20.0
# Office printers leave up to 6.4 mm blank along each edge.
UNPRINTABLE_MARGIN = 7.0
RIGHT = PAGE_WIDTH - MARGIN
TEXT_WIDTH = RIGHT - MARGIN

# All text is pure black: a monochrome laser prints any other colour as dots.
INK = "#000000"
# The colour of an association that has none of its own. Papers use ``Letterhead.accent``, adapted by ``pdf.colours``.
ACCENT = "#2746A6"
PANEL = "#F3F1EC"
BORDER = "#85827B"
HAIRLINE = "#C6C2B9"
MARK = "#A9A69F"
WHITE = "#FFFFFF"

BODY_SIZE = 10.0
BODY_PITCH = 5.0
FOOTER_HEIGHT = 18.0
FOLD_MARKS_Y = (99.0, 198.0)


@cache
def format_pdf_colour(hexadecimal: str) -> str:
    """Convert ``#rrggbb`` to the ``r g b`` operands of the PDF colour operators."""
    parts = (int(hexadecimal[index : index + 2], 16) / 255 for index in (1, 3, 5))
    return " ".join(f"{part:.4g}" for part in parts)

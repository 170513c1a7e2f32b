"""Build cached PDF operators for dense pages whose texts and shapes mostly repeat."""

from __future__ import annotations

from functools import cache
from typing import NamedTuple

from secretariat.pdf.accessibility_tags import TITLE, StructureMark
from secretariat.pdf.canvas import PdfCanvas, build_rounded_rect_path
from secretariat.pdf.font_subset_encoding import PdfTextEncoder, format_pdf_colour
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.styles import INK, MM, PAGE_HEIGHT
from secretariat.pdf.text_wrapping import fit_line
from secretariat.pdf.writer import PdfWriter

LEFT, MIDDLE, END = 0.0, 0.5, 1.0


class PdfTextStyle(NamedTuple):
    """Describe a line's style; ``anchor`` is the fraction of its width that lies left of its position."""

    size: float
    face: Face = Face.REGULAR
    fill: str = INK
    anchor: float = LEFT


class CachedTextPainter:
    """Build cached text operators for the portrait pages of one PDF, in mm from the top left corner."""

    def __init__(self, pdf: PdfWriter) -> None:
        self._encoder: PdfTextEncoder = pdf.encoder
        self.text, self._encode_cached = cache(self._build_text), cache(self._encode)

    def _build_text(self, x: float, y: float, text: str, style: PdfTextStyle, max_width: float = 170.0) -> str:
        """Return the operators for one line, shrunk and then condensed to fit ``max_width`` mm."""
        before, after, wide = self._encode_cached(text, style, max_width)
        return f"{before}{x * MM - wide * style.anchor:.2f} {(PAGE_HEIGHT - y) * MM:.2f}{after}"

    def _encode(self, text: str, style: PdfTextStyle, max_width: float) -> tuple[str, str, float]:
        size, scale, wide = style.size, 1.0, measure_text(text, style.face, style.size)
        if wide > max_width * MM:
            _lines, size, scale = fit_line(text, style.face, (size * 0.93, size * 0.86), max_width)
            wide *= scale * size / style.size
        operators = self._encoder.encode_text(text + " ", style.face, size)
        return f"BT {format_pdf_colour(style.fill)} rg {scale:.3g} 0 0 1 ", f" Tm {operators} ET", wide


def build_box_operators(x: float, y: float, wide: float, high: float, fill: str, radius: float = 0.0) -> str:
    """Return the operators of a filled rectangle, given by its top left corner in mm."""
    left, bottom = x * MM, (PAGE_HEIGHT - y - high) * MM
    if radius:
        return (
            f"{format_pdf_colour(fill)} rg "
            f"{build_rounded_rect_path(left, bottom, left + wide * MM, bottom + high * MM, radius * MM)} f"
        )
    return f"{format_pdf_colour(fill)} rg {left:.2f} {bottom:.2f} {wide * MM:.2f} {high * MM:.2f} re f"


def build_bar_operators(x: float, y: float, wide: float, thick: float, fill: str) -> str:
    """Return the operators of a round-ended bar centred on ``y``; a disc if ``wide`` equals ``thick``."""
    left, right, centre_y = (x + thick / 2) * MM, (x + wide - thick / 2) * MM + 0.02, (PAGE_HEIGHT - y) * MM
    return (
        f"{format_pdf_colour(fill)} RG 1 J {thick * MM:.2f} w "
        f"{left:.2f} {centre_y:.2f} m {right:.2f} {centre_y:.2f} l S"
    )


def draw_operators(
    canvas: PdfCanvas, artifacts: list[str], content: list[tuple[StructureMark, str]], *, is_brief: bool
) -> None:
    """Add operators to a page: the decoration, then the tagged content, whose first item is the title."""
    canvas.add_operators("q " + "\n".join(artifacts) + " Q")
    if is_brief:  # gives all pages the same structure
        content = [(TITLE, content[0][1]), (content[1][0], "\n".join([operators for _mark, operators in content[1:]]))]
    for mark, operators in content:
        canvas.tag(mark)
        canvas.add_operators(f"q {operators} Q", is_read=True)

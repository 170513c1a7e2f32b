"""Drawing for pages on which much is placed and most of it comes back: each text and shape is spelt out once."""

from __future__ import annotations

from functools import cache
from typing import NamedTuple

from secretariat.documents.encoding import Encoder, colour
from secretariat.documents.flow import fit_line
from secretariat.documents.fonts import Face, width
from secretariat.documents.ink import Ink, rounded
from secretariat.documents.page import Paper
from secretariat.documents.structure import TITLE, Mark
from secretariat.documents.styles import INK, MM, PAGE_HEIGHT

LEFT, MIDDLE, END = 0.0, 0.5, 1.0


class Style(NamedTuple):
    """How a line is set; ``anchor`` is the share of its width that stands left of its place."""

    size: float
    face: Face = Face.REGULAR
    fill: str = INK
    anchor: float = LEFT


class Pen:
    """Gives the operators of upright pages, in mm from the top left, for :func:`inked`; it serves one paper."""

    def __init__(self, paper: Paper) -> None:
        self._encoder: Encoder = paper.encoder
        self.text, self._set = cache(self._text), cache(self._spelt)

    def _text(self, x: float, y: float, text: str, style: Style, room: float = 170.0) -> str:
        """One line, made smaller and then narrower until it holds in its ``room``."""
        before, after, wide = self._set(text, style, room)
        return f"{before}{x * MM - wide * style.anchor:.2f} {(PAGE_HEIGHT - y) * MM:.2f}{after}"

    def _spelt(self, text: str, style: Style, room: float) -> tuple[str, str, float]:
        size, scale, wide = style.size, 1.0, width(text, style.face, style.size)
        if wide > room * MM:
            _lines, size, scale = fit_line(text, style.face, (size * 0.93, size * 0.86), room)
            wide *= scale * size / style.size
        shown = self._encoder.show(text + " ", style.face, size)
        return f"BT {colour(style.fill)} rg {scale:.3g} 0 0 1 ", f" Tm {shown} ET", wide


def box(x: float, y: float, wide: float, high: float, fill: str, radius: float = 0.0) -> str:
    """A filled rectangle by its top left corner; a thin one is a rule."""
    left, bottom = x * MM, (PAGE_HEIGHT - y - high) * MM
    if radius:
        return f"{colour(fill)} rg {rounded(left, bottom, left + wide * MM, bottom + high * MM, radius * MM)} f"
    return f"{colour(fill)} rg {left:.2f} {bottom:.2f} {wide * MM:.2f} {high * MM:.2f} re f"


def stroke(x: float, y: float, wide: float, thick: float, fill: str) -> str:
    """A bar with round ends whose middle line is at ``y``; a disc where it is as ``wide`` as it is ``thick``."""
    left, right, at = (x + thick / 2) * MM, (x + wide - thick / 2) * MM + 0.02, (PAGE_HEIGHT - y) * MM
    return f"{colour(fill)} RG 1 J {thick * MM:.2f} w {left:.2f} {at:.2f} m {right:.2f} {at:.2f} l S"


def inked(ink: Ink, ornaments: list[str], read: list[tuple[Mark, str]], *, is_brief: bool) -> None:
    """Put operators on a page: what is only seen, then what is read, the title first."""
    ink.raw("q " + "\n".join(ornaments) + " Q")
    if is_brief:  # all pages then have one shape
        read = [(TITLE, read[0][1]), (read[1][0], "\n".join([operators for _mark, operators in read[1:]]))]
    for mark, operators in read:
        ink.tag(mark)
        ink.raw(f"q {operators} Q", is_read=True)

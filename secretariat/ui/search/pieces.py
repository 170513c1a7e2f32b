"""A picture as a set of values, so that two pictures tell what differs between them and only that is painted."""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterable, Iterator
from functools import cache, lru_cache
from math import ceil
from typing import NamedTuple, cast

from PySide6.QtCore import QPointF, QRect, Qt
from PySide6.QtGui import QFontMetrics, QPainter, QTextLayout
from PySide6.QtWidgets import QWidget

from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap

_BLEED = 2  # pixels: the ink of a letter may pass its place
_CORNER = 6

Font = tuple[str, int]
"""A step of the type scale, and another weight or 0."""


class Layer(enum.IntEnum):
    """What a piece is, from the lowest up."""

    GROUND = 0
    MARK = 1
    ICON = 2
    WORDS = 3


class Piece(NamedTuple):
    """In logical pixels, in the colour ``token``; ``what`` is the name of a pictogram, or a line of text."""

    layer: Layer
    left: int
    top: int
    width: int
    height: int
    token: str
    what: str | _Line = ""


class _Line:
    """A text cut to a width and shaped once."""

    def __init__(self, text: str, font: Font, width: int) -> None:
        face = theme.current().font(*font)
        self._text = QFontMetrics(face).elidedText(text.replace("\n", " "), Qt.TextElideMode.ElideRight, width)
        self._layout = QTextLayout(self._text, face)
        self._layout.setCacheEnabled(True)
        self._layout.beginLayout()
        self.shaped = self._layout.createLine()
        self._layout.endLayout()
        self.width, self.height = ceil(self.shaped.naturalTextWidth()), round(self.shaped.height())
        self.across = cache(self._across)

    def _across(self, letters: int) -> int:
        """How wide its first letters are."""
        units = len(self._text[:letters].encode("utf-16-le", "surrogatepass")) // 2
        return round(cast(tuple[float, int], self.shaped.cursorToX(units))[0])


@lru_cache(512)
def _line(text: str, font: Font, width: int, _size: int) -> _Line:
    return _Line(text, font, width)


def words(
    text: str, font: Font, token: str, left: int, top: int, width: int, height: int, *, is_right: bool = False
) -> Piece:
    """One line within that room, at half its height."""
    line = _line(text, font, width, theme.current().px(100))
    return Piece(Layer.WORDS, left + (width - line.width) * is_right, top, line.width, height, token, line)


def marks(said: Piece, spans: Iterable[tuple[int, int]]) -> Iterator[Piece]:
    """What lies behind the letters of a line of :func:`words`, from one rank to another."""
    line = cast(_Line, said.what)
    for start, end in spans:
        left = line.across(start) if start else 0
        yield Piece(Layer.MARK, said.left + left, said.top + 1, line.across(end) - left, said.height - 2, "warn_soft")


def bounds(pieces: Collection[Piece]) -> tuple[int, int, int, int]:
    """Left, top, width and height of all that these pieces may have inked."""
    left, top = min(each.left for each in pieces) - _BLEED, min(each.top for each in pieces) - _BLEED
    right, bottom = max(each.left + each.width for each in pieces), max(each.top + each.height for each in pieces)
    return left, top, right + _BLEED - left, bottom + _BLEED - top


def paint(widget: QWidget, seen: QRect, pieces: Iterable[Piece]) -> None:
    """Paint the part ``seen`` of an opaque widget."""
    look, painter = theme.current(), QPainter(widget)
    x, y, across, down = cast(tuple[int, int, int, int], seen.getRect())
    painter.fillRect(seen, look.color("surface"))
    for layer, left, top, width, height, token, what in sorted(pieces, key=lambda each: each.layer):
        if not (-width - _BLEED < left - x < across + _BLEED and -height - _BLEED < top - y < down + _BLEED):
            continue
        if isinstance(what, _Line):
            painter.setPen(look.color(token))
            what.shaped.draw(painter, QPointF(left, top + (height - what.height + 1) // 2))
        elif layer is Layer.ICON:
            painter.drawPixmap(left, top, icon_pixmap(what, token, width, widget.devicePixelRatioF()))
        elif layer is Layer.GROUND and not (left + _CORNER <= x and x + across <= left + width - _CORNER):
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color(token))
            painter.drawRoundedRect(left, top, width, height, _CORNER, _CORNER)
        else:
            painter.fillRect(left, top, width, height, look.color(token))
    painter.end()

"""Describe and paint the rectangles, icons and texts that make up the palette's rows."""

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

_BLEED = 2  # pixels by which a glyph may overflow its box

_CORNER = 6

FontSpec = tuple[str, int]
"""A step of the type scale, and a weight or 0 for the default."""


class DrawLayer(enum.IntEnum):
    """Kind of draw item, in painting order."""

    BACKGROUND = 0
    MARK = 1
    ICON = 2
    WORDS = 3


class DrawItem(NamedTuple):
    """Hold a rectangle in logical pixels, its colour ``token`` and any icon name or shaped text."""

    layer: DrawLayer
    left: int
    top: int
    width: int
    height: int
    token: str
    content: str | _ShapedLine = ""


class _ShapedLine:
    """Hold a text elided to a width and shaped once."""

    def __init__(self, text: str, font: FontSpec, width: int) -> None:
        face = theme.current().font(*font)
        self._text = QFontMetrics(face).elidedText(text.replace("\n", " "), Qt.TextElideMode.ElideRight, width)
        self._layout = QTextLayout(self._text, face)
        self._layout.setCacheEnabled(True)
        self._layout.beginLayout()
        self.shaped = self._layout.createLine()
        self._layout.endLayout()
        self.width = ceil(self.shaped.naturalTextWidth())
        self.height = round(self.shaped.height())
        self.prefix_width = cache(self._measure_prefix)

    def _measure_prefix(self, letters: int) -> int:
        """Return the width in pixels of the first characters."""
        units = len(self._text[:letters].encode("utf-16-le", "surrogatepass")) // 2
        return round(cast(tuple[float, int], self.shaped.cursorToX(units))[0])


@lru_cache(512)
def _shape_line(text: str, font: FontSpec, width: int, _size: int) -> _ShapedLine:
    """Return a shaped line from the cache; ``_size``, the theme's text scale, only serves as part of the key."""
    return _ShapedLine(text, font, width)


def build_text_item(
    text: str, font: FontSpec, token: str, left: int, top: int, width: int, height: int, *, is_right: bool = False
) -> DrawItem:
    """Build the draw item for one line of text, elided and vertically centred in a rectangle."""
    line = _shape_line(text, font, width, theme.current().px(100))
    if is_right:
        left += width - line.width
    return DrawItem(DrawLayer.WORDS, left, top, line.width, height, token, line)


def iter_highlight_items(text_item: DrawItem, spans: Iterable[tuple[int, int]]) -> Iterator[DrawItem]:
    """Yield a highlight rectangle for each (start, end) character span of a text item."""
    line = cast(_ShapedLine, text_item.content)
    for start, end in spans:
        left = line.prefix_width(start) if start else 0
        yield DrawItem(
            DrawLayer.MARK,
            text_item.left + left,
            text_item.top + 1,
            line.prefix_width(end) - left,
            text_item.height - 2,
            "warn_soft",
        )


def compute_dirty_rect(items: Collection[DrawItem]) -> tuple[int, int, int, int]:
    """Return the (left, top, width, height) that encloses the draw items, with a margin for glyphs."""
    left = min(item.left for item in items) - _BLEED
    top = min(item.top for item in items) - _BLEED
    right = max(item.left + item.width for item in items)
    bottom = max(item.top + item.height for item in items)
    return left, top, right + _BLEED - left, bottom + _BLEED - top


def paint_draw_items(widget: QWidget, clip: QRect, items: Iterable[DrawItem]) -> None:
    """Paint the background and the draw items within a rectangle of an opaque widget."""
    look = theme.current()
    painter = QPainter(widget)
    x, y, clip_width, clip_height = cast(tuple[int, int, int, int], clip.getRect())
    painter.fillRect(clip, look.color("surface"))

    for layer, left, top, width, height, token, content in sorted(items, key=lambda item: item.layer):
        overlaps_horizontally = -width - _BLEED < left - x < clip_width + _BLEED
        overlaps_vertically = -height - _BLEED < top - y < clip_height + _BLEED
        if not (overlaps_horizontally and overlaps_vertically):
            continue

        is_between_corners = left + _CORNER <= x and x + clip_width <= left + width - _CORNER
        if isinstance(content, _ShapedLine):
            painter.setPen(look.color(token))
            content.shaped.draw(painter, QPointF(left, top + (height - content.height + 1) // 2))
        elif layer is DrawLayer.ICON:
            painter.drawPixmap(left, top, icon_pixmap(content, token, width, widget.devicePixelRatioF()))
        elif layer is DrawLayer.BACKGROUND and not is_between_corners:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color(token))
            painter.drawRoundedRect(left, top, width, height, _CORNER, _CORNER)
        else:
            painter.fillRect(left, top, width, height, look.color(token))
    painter.end()

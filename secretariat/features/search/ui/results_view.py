"""Lay out and paint the palette's rows, repainting only those that changed."""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from datetime import date
from functools import cache, lru_cache
from math import ceil
from typing import NamedTuple, cast

from PySide6.QtCore import QEvent, QPointF, QRect, Qt, Signal
from PySide6.QtGui import QFontMetrics, QMouseEvent, QPainter, QPaintEvent, QResizeEvent, QTextLayout
from PySide6.QtWidgets import QAbstractScrollArea, QFrame, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_number
from secretariat.features.search.ui.palette_items import PaletteItem, PaletteSection
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap

_LINE_HEIGHT = 18
_EDGE = 8
_INSET = 12
_ICON_LEFT = 20
_TEXT_LEFT = 48
RESULT_ROW_HEIGHT = 42
RESULT_HEADING_HEIGHT = 26
RESULTS_PADDING = 6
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


class ResultsViewport(NamedTuple):
    """Hold the selected and hovered row indexes (or -1), and the scroll offset and size in logical pixels."""

    selected: int
    hovered: int
    scroll_offset: int
    width: int
    height: int
    today: date


class _LayoutRow(NamedTuple):
    """Place a row; ``content`` is the section of a heading, or the index of an item."""

    top: int
    height: int
    content: PaletteSection | int


class PaletteResultsLayout:
    """Stack result sections vertically; ``has_see_all`` adds a link to the heading of truncated groups."""

    def __init__(self, sections: Sequence[PaletteSection], *, has_see_all: bool = True) -> None:
        self.sections = sections
        self.has_see_all = has_see_all
        self.hits: list[PaletteItem] = []
        self.rows: list[_LayoutRow] = []

        heading_height = theme.current().px(RESULT_HEADING_HEIGHT)
        row_height = theme.current().px(RESULT_ROW_HEIGHT)
        top = RESULTS_PADDING
        for section in sections:
            if section.heading:
                self.rows.append(_LayoutRow(top, heading_height, section))
                top += heading_height
            for hit in section.hits:
                self.rows.append(_LayoutRow(top, row_height, len(self.hits)))
                self.hits.append(hit)
                top += row_height
        self.height = top + RESULTS_PADDING if self.rows else 0

    def get_row_top(self, index: int) -> int:
        """Return the y position of the result with this index, or 0 if there is none."""
        return next((row.top for row in self.rows if row.content == index), 0)

    def has_more(self, section: PaletteSection) -> bool:
        """Return whether a section's heading shows « Tout voir »."""
        return self.has_see_all and section.count > len(section.hits)

    def build_draw_items(self, viewport: ResultsViewport) -> set[DrawItem]:
        """Build the draw items of the headings and rows visible in the viewport."""
        return set(self._iter_visible_items(viewport))

    def _iter_visible_items(self, viewport: ResultsViewport) -> Iterator[DrawItem]:
        line_height = theme.current().px(_LINE_HEIGHT)
        for row in self.rows:
            top = row.top - viewport.scroll_offset
            if not -row.height < top < viewport.height:
                continue
            if isinstance(row.content, PaletteSection):
                yield from self._iter_heading_items(row.content, top + 2, row.height - 2, viewport.width)
            else:
                yield from self._iter_row_items(row.content, top, row.height, viewport, line_height)

    def _iter_heading_items(self, section: PaletteSection, top: int, height: int, width: int) -> Iterator[DrawItem]:
        text = section.heading
        font = ("small", 600)
        right = width - _EDGE - _INSET
        if section.count > len(section.hits):
            text = _(
                "{group} · {shown} of {total}", group=text, shown=len(section.hits), total=format_number(section.count)
            )

        yield build_text_item(text, font, "text2", _ICON_LEFT, top, right - _ICON_LEFT, height)
        if self.has_more(section):
            yield build_text_item(
                _("See all"), font, "accent_text", _ICON_LEFT, top, right - _ICON_LEFT, height, is_right=True
            )

    def _iter_row_items(
        self, index: int, top: int, height: int, viewport: ResultsViewport, line_height: int
    ) -> Iterator[DrawItem]:
        hit = self.hits[index]
        middle = top + (height - 1) // 2
        if index in (viewport.selected, viewport.hovered):
            background = "selected" if index == viewport.selected else "hover"
            yield DrawItem(DrawLayer.BACKGROUND, _EDGE, top, viewport.width - 2 * _EDGE, height, background)
        yield DrawItem(DrawLayer.ICON, _ICON_LEFT, middle - 7, 16, 16, "text2", hit.icon)

        text_width = viewport.width - _EDGE - _INSET - _TEXT_LEFT
        if side_note := hit.format_side_note(viewport.today):
            note = build_text_item(side_note, ("small", 0), "text2", _TEXT_LEFT, top, text_width, height, is_right=True)
            yield note
            text_width -= note.width + 16

        # The title and the detail are centred together; a title without a detail is centred alone.
        line_top = middle + 1 - (line_height if hit.detail.text else line_height // 2)
        for highlighted, font, token in ((hit.title, "bodym", "text"), (hit.detail, "small", "text2")):
            if highlighted.text:
                color = "text3" if hit.is_greyed else token
                line = build_text_item(
                    highlighted.text, (font, 0), color, _TEXT_LEFT, line_top, text_width, line_height
                )
                yield line
                yield from iter_highlight_items(line, highlighted.marks)
            line_top += line_height


class PaletteResultsView(QAbstractScrollArea):
    """List the results without ever taking the focus from the search field.

    ``chosen`` is emitted when the user selects a row and ``opened`` when a click opens it. ``all_requested`` carries
    the group whose « Tout voir » was clicked.
    """

    chosen = Signal()
    opened = Signal()
    all_requested = Signal(str)

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self._today = today
        self.current_index = -1
        self.opens_on_single_click = False
        self._draw_items: set[DrawItem] = set()
        self._listing = PaletteResultsLayout(())
        self._scroll_offset = 0
        self._size = (0, 0)
        self._hovered_index = -1

        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setAccessibleName(_("Search results"))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.viewport().setMouseTracking(True)

    @property
    def current(self) -> PaletteItem | None:
        """Return the selected item, or None."""
        return self.hits[self.current_index] if 0 <= self.current_index < len(self.hits) else None

    @property
    def sections(self) -> Sequence[PaletteSection]:
        return self._listing.sections

    @property
    def hits(self) -> list[PaletteItem]:
        return self._listing.hits

    @property
    def content_height(self) -> int:
        return self._listing.height

    def show_listing(self, listing: PaletteResultsLayout, *, index: int, keeps_position: bool = False) -> None:
        """Show new results with row ``index`` selected.

        With ``keeps_position``, scroll so that it appears where the previous selection was.
        """
        former_listing = self._listing
        former_offset = self._scroll_offset
        selection_y = former_listing.get_row_top(self.current_index) - former_offset if keeps_position else 0

        self._listing = listing
        self.current_index = index
        self._hovered_index = -1
        if listing.height != former_listing.height:
            self._update_scroll_range()

        if keeps_position:
            self.verticalScrollBar().setValue(listing.get_row_top(index) - selection_y)
        elif former_offset:
            self.verticalScrollBar().setValue(0)
        self._repaint_changes()

    def step(self, by: int) -> None:
        """Move the selection by some rows; a single step wraps around at the ends."""
        if not self.hits:
            return

        # Without a selection, a step up starts from the first row, and so reaches the last.
        start = 0 if self.current_index < 0 and by <= 0 else self.current_index
        if abs(by) == 1:
            self.select_row((start + by) % len(self.hits))
        else:
            self.select_row(max(0, min(start + by, len(self.hits) - 1)))

    def select_row(self, index: int) -> None:
        """Select a row and scroll it into view with its heading."""
        self.current_index = index
        bar = self.verticalScrollBar()
        look = theme.current()
        top = self._listing.get_row_top(index)
        lowest = top + look.px(RESULT_ROW_HEIGHT) + RESULTS_PADDING - self.viewport().height()
        bar.setValue(max(lowest, min(bar.value(), top - look.px(RESULT_HEADING_HEIGHT) - RESULTS_PADDING)))
        self._repaint_changes()
        self.chosen.emit()

    def _update_scroll_range(self) -> None:
        bar = self.verticalScrollBar()
        bar.setRange(0, max(0, self.content_height - self.viewport().height()))
        bar.setPageStep(self.viewport().height())
        bar.setSingleStep(RESULT_ROW_HEIGHT // 2)

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._size = self.viewport().width(), self.viewport().height()
        self._update_scroll_range()
        self._repaint_changes()

    def _hit_test(self, event: QMouseEvent) -> PaletteSection | int | None:
        """Return the index of the item under the pointer, the section of a clickable heading, or None."""
        y = event.position().y() + self._scroll_offset
        target = next((row.content for row in self._listing.rows if row.top <= y < row.top + row.height), None)
        return None if isinstance(target, PaletteSection) and not self._listing.has_more(target) else target

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        """Highlight the hovered result and show a hand cursor over clickable items."""
        # Hovering does not select, because the pointer crosses other rows on its way to the buttons.
        target = self._hit_test(event)
        self.viewport().setCursor(Qt.CursorShape.ArrowCursor if target is None else Qt.CursorShape.PointingHandCursor)
        hovered = target if isinstance(target, int) else -1
        if hovered != self._hovered_index:
            self._hovered_index = hovered
            self._repaint_changes()

    def leaveEvent(self, event: QEvent) -> None:
        """Clear the hover highlight."""
        self._hovered_index = -1
        self._repaint_changes()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Select the clicked row, or open it if it is already selected or there is no preview panel."""
        target = self._hit_test(event) if event.button() == Qt.MouseButton.LeftButton else None
        if isinstance(target, PaletteSection):
            self.all_requested.emit(target.group)
        elif target is not None and (target == self.current_index or self.opens_on_single_click):
            self.current_index = target
            self.opened.emit()
        elif target is not None:
            self.current_index = target
            self._repaint_changes()
            self.chosen.emit()

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Open the current result when it is double-clicked."""
        if self._hit_test(event) == self.current_index:
            self.opened.emit()

    def _repaint_changes(self) -> None:
        """Repaint only what changed, which for most keystrokes is one more highlighted letter."""
        before = self._draw_items
        self._draw_items = self._listing.build_draw_items(
            ResultsViewport(self.current_index, self._hovered_index, self._scroll_offset, *self._size, self._today())
        )
        if changed := before ^ self._draw_items:
            self.viewport().update(*compute_dirty_rect(changed))

    def scrollContentsBy(self, dx: int, dy: int) -> None:
        self._scroll_offset = self.verticalScrollBar().value()
        self._repaint_changes()

    def changeEvent(self, event: QEvent) -> None:
        """Lay out the results again when the style or font changes."""
        super().changeEvent(event)
        if event.type() in (QEvent.Type.StyleChange, QEvent.Type.FontChange):
            self._listing = PaletteResultsLayout(self.sections, has_see_all=self._listing.has_see_all)
            self._repaint_changes()

    def paintEvent(self, event: QPaintEvent) -> None:
        paint_draw_items(self.viewport(), event.rect(), self._draw_items)

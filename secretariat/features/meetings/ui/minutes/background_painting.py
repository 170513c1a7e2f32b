"""Paint the background of the minutes editor: page, times in the margin, cards and missing-item badges."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from PySide6.QtCore import QPoint, QPointF, QRectF, Qt
from PySide6.QtGui import QPainter, QPen, QTextBlock
from PySide6.QtWidgets import QTextEdit

from secretariat.core.i18n import _
from secretariat.features.meetings.ui.minutes.editor_fact_cards import FactLayout
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.rich_text_blocks import get_fact_key

PAGE_WIDTH = 752
LEFT_MARGIN = 84
RIGHT_MARGIN = 60
BADGE_SIZE = 20
_ALIGN_LEFT = int(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
_ALIGN_RIGHT = int(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)


class PaintedFact(NamedTuple):
    """Hold the layout of a fact and its formatted time."""

    layout: FactLayout
    hour: str = ""


def find_fact_bounds(block: QTextBlock) -> tuple[QTextBlock, QTextBlock]:
    """Return the first and last text blocks of the fact that contains ``block``."""
    key = get_fact_key(block)
    first = block
    last = block
    while key and get_fact_key(first.previous()) == key:
        first = first.previous()
    while key and get_fact_key(last.next()) == key:
        last = last.next()
    return first, last


def get_block_rect(text: QTextEdit, block: QTextBlock) -> QRectF:
    """Return the rectangle of a text block in viewport coordinates."""
    box = text.document().documentLayout().blockBoundingRect(block)
    return box.translated(0, -text.verticalScrollBar().value())


def paint_badge(painter: QPainter, centre: QPointF, number: int) -> None:
    """Paint the round numbered badge of a missing item, as used in the text, the outline and the list."""
    look = theme.current()
    radius = look.px(BADGE_SIZE) / 2
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(look.color("warn_soft"))
    painter.drawEllipse(centre, radius, radius)
    painter.setPen(look.color("warn"))
    painter.setFont(look.font("caption", 600))
    box = QRectF(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius)
    painter.drawText(box, int(Qt.AlignmentFlag.AlignCenter), str(number))


def paint_page(
    text: QTextEdit, facts: Mapping[str, PaintedFact], numbers: Mapping[str, tuple[int, ...]], area: QRectF
) -> None:
    """Paint the background and the fact decorations under the text in an area of the viewport.

    ``facts`` and ``numbers`` (of missing items) are keyed by fact key.
    """
    look = theme.current()
    viewport = text.viewport()
    painter = QPainter(viewport)
    painter.fillRect(area, look.color("surface"))
    for x in (0, viewport.width() - 1):
        painter.fillRect(QRectF(x, area.top(), 1, area.height()), look.color("border"))

    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    left = look.px(LEFT_MARGIN)
    right = viewport.width() - look.px(RIGHT_MARGIN)
    for key, first, last in _iter_visible_facts(text, area):
        if key not in facts:
            continue
        layout, hour = facts[key]
        top = get_block_rect(text, first).top()
        head = QRectF(left, top, right - left, first.layout().lineAt(0).height())

        if layout.tone:
            _paint_card(painter, text, layout, head, last, is_incomplete=key in numbers)
        if layout.icon is not None:
            icon, colour_token = layout.icon
            pixmap = icon_pixmap(icon, colour_token, look.px(16), viewport.devicePixelRatioF())
            painter.drawPixmap(QPointF(left, head.center().y() - look.px(8)), pixmap)
        if first == last and not first.text():
            painter.setPen(look.color("text2"))
            painter.setFont(look.font("small"))
            painter.drawText(
                head.adjusted(first.blockFormat().leftMargin() + 4, 0, 0, 0), _ALIGN_LEFT, _("Text removed")
            )

        if hour:
            painter.setPen(look.color("text2"))
            painter.setFont(theme.with_tabular_figures(look.font("small")))
            painter.drawText(QRectF(0, top, left - look.px(16), head.height()), _ALIGN_RIGHT, hour)
        for rank, number in enumerate(numbers.get(key, ())):
            paint_badge(
                painter, QPointF(right + look.px(22), head.center().y() + rank * look.px(BADGE_SIZE + 4)), number
            )
    painter.end()


def _iter_visible_facts(text: QTextEdit, area: QRectF) -> Iterator[tuple[str, QTextBlock, QTextBlock]]:
    reach = theme.current().px(6 * BADGE_SIZE)  # how far badges can extend below a fact's first line
    block = text.cursorForPosition(QPoint(0, round(area.top()) - reach)).block()
    while block.isValid() and get_block_rect(text, block).top() < area.bottom() + BADGE_SIZE:
        first, last = find_fact_bounds(block)
        if (key := get_fact_key(block)) and first.layout().lineCount():
            yield key, first, last
        block = last.next()


def _paint_card(
    painter: QPainter,
    text: QTextEdit,
    layout: FactLayout,
    head: QRectF,
    last: QTextBlock,
    *,
    is_incomplete: bool,
) -> None:
    look = theme.current()
    below = get_block_rect(text, last)
    card = QRectF(head.left(), round(head.top()) - look.px(10), head.width(), 0)
    card.setBottom(round(below.bottom()) + look.px(9))
    edge = card.adjusted(0.5, 0.5, -0.5, -0.5)

    painter.setBrush(Qt.BrushStyle.NoBrush)
    if is_incomplete:
        painter.setPen(QPen(look.color("warn_fill"), 1, Qt.PenStyle.DashLine))
    else:
        painter.setPen(QPen(look.color("border")))
    painter.drawRoundedRect(edge, 8, 8)
    if not is_incomplete:
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(look.color(f"{layout.tone}_fill"))
        painter.drawRoundedRect(QRectF(card.left(), card.top(), 4, card.height()), 2, 2)

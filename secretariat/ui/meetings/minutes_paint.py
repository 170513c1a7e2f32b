"""What is painted around the text of the minutes: the sheet, hours in the margin, cards, numbers of what is missing."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from PySide6.QtCore import QPoint, QPointF, QRectF, Qt
from PySide6.QtGui import QFontMetrics, QPainter, QPen, QTextBlock
from PySide6.QtWidgets import QTextEdit

from secretariat.ui import draw, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.meetings.minutes_cards import INSIDE, Shown
from secretariat.ui.meetings.minutes_pen import key_of

PAGE, LEFT, RIGHT = 752, 84, 60
BADGE = 20
_AT_RIGHT = int(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)


class Painted(NamedTuple):
    """A fact with its hour in words."""

    shown: Shown
    hour: str = ""


def ends_of(block: QTextBlock) -> tuple[QTextBlock, QTextBlock]:
    """The first and the last block of the fact that one belongs to."""
    key, first, last = key_of(block), block, block
    while key and key_of(first.previous()) == key:
        first = first.previous()
    while key and key_of(last.next()) == key:
        last = last.next()
    return first, last


def box_of(text: QTextEdit, block: QTextBlock) -> QRectF:
    """Where a block stands in the viewport."""
    box = text.document().documentLayout().blockBoundingRect(block)
    return box.translated(0, -text.verticalScrollBar().value())


def paint_badge(painter: QPainter, centre: QPointF, number: int) -> None:
    """The number of a missing thing, the same in the page, the plan and the list."""
    look = theme.current()
    radius = look.px(BADGE) / 2
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(look.color("warn_soft"))
    painter.drawEllipse(centre, radius, radius)
    painter.setPen(look.color("warn"))
    painter.setFont(look.font("caption", 600))
    box = QRectF(centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius)
    painter.drawText(box, int(Qt.AlignmentFlag.AlignCenter), str(number))


def paint_page(
    text: QTextEdit, facts: Mapping[str, Painted], numbers: Mapping[str, tuple[int, ...]], area: QRectF
) -> None:
    """Paint what lies under the words of an area of the viewport."""
    look, viewport = theme.current(), text.viewport()
    painter = QPainter(viewport)
    painter.fillRect(area, look.color("surface"))
    for x in (0, viewport.width() - 1):
        painter.fillRect(QRectF(x, area.top(), 1, area.height()), look.color("border"))
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    left, right = look.px(LEFT), viewport.width() - look.px(RIGHT)
    for key, first, last in _in_sight(text, area):
        if key not in facts:
            continue
        shown, hour = facts[key]
        top = box_of(text, first).top()
        head = QRectF(left, top, right - left, first.layout().lineAt(0).height())
        if shown.tone:
            _card(painter, text, shown, head, first, last, is_lacking=key in numbers)
        if shown.icon is not None:
            picture = icon_pixmap(*shown.icon, look.px(16), viewport.devicePixelRatioF())
            painter.drawPixmap(QPointF(left, head.center().y() - look.px(8)), picture)
        if hour:
            painter.setPen(look.color("text2"))
            painter.setFont(theme.with_equal_figures(look.font("small")))
            painter.drawText(QRectF(0, top, left - look.px(16), head.height()), _AT_RIGHT, hour)
        for rank, number in enumerate(numbers.get(key, ())):
            paint_badge(painter, QPointF(right + look.px(22), head.center().y() + rank * look.px(BADGE + 4)), number)
    painter.end()


def _in_sight(text: QTextEdit, area: QRectF) -> Iterator[tuple[str, QTextBlock, QTextBlock]]:
    reach = theme.current().px(6 * BADGE)  # of what is painted below a first line
    block = text.cursorForPosition(QPoint(0, round(area.top()) - reach)).block()
    while block.isValid() and box_of(text, block).top() < area.bottom() + BADGE:
        first, last = ends_of(block)
        if (key := key_of(block)) and first.layout().lineCount():
            yield key, first, last
        block = last.next()


def _card(
    painter: QPainter,
    text: QTextEdit,
    shown: Shown,
    head: QRectF,
    first: QTextBlock,
    last: QTextBlock,
    *,
    is_lacking: bool,
) -> None:
    look, below = theme.current(), box_of(text, last)
    foot = QRectF(head.left(), below.top(), head.width(), head.height())
    card = QRectF(head.left(), round(head.top()) - look.px(10), head.width(), 0)
    card.setBottom(round(below.bottom()) + look.px(9))
    edge = card.adjusted(0.5, 0.5, -0.5, -0.5)
    painter.setBrush(Qt.BrushStyle.NoBrush)
    painter.setPen(QPen(look.color("warn_fill"), 1, Qt.PenStyle.DashLine) if is_lacking else QPen(look.color("border")))
    painter.drawRoundedRect(edge, 8, 8)
    if not is_lacking:
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(look.color(f"{shown.tone}_fill"))
        painter.drawRoundedRect(QRectF(card.left(), card.top(), 4, card.height()), 2, 2)
    used = head.left() + look.px(INSIDE)
    if shown.pill is not None:
        used += QFontMetrics(look.font("bodyb")).horizontalAdvance(first.text()[: shown.title]) + 8
        size = draw.pill_size(shown.pill, small=True)
        pill = draw.pill_pixmap(shown.pill, text.devicePixelRatioF(), small=True)
        painter.drawPixmap(QPoint(round(used), round(head.center().y() - size.height() / 2)), pill)
        used += size.width()
    _remark(painter, head, used, shown.head)
    if shown.foot is not None and last.layout().lineCount():
        rule = QRectF(foot.left() + look.px(INSIDE), round(foot.top()) - look.px(9), foot.width() - look.px(32), 1)
        painter.fillRect(rule, look.color("border"))
        _remark(painter, foot, rule.left() + last.layout().lineAt(0).naturalTextWidth(), shown.foot)


def _remark(painter: QPainter, line: QRectF, used: float, words: str) -> None:
    look = theme.current()
    room = QRectF(used + 16, line.top(), line.right() - look.px(14) - used - 16, line.height())
    painter.setPen(look.color("text2"))
    painter.setFont(look.font("small"))
    painter.drawText(
        room, _AT_RIGHT, painter.fontMetrics().elidedText(words, Qt.TextElideMode.ElideRight, int(room.width()))
    )

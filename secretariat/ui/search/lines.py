"""The list of answers: headings and lines of two rows, the words sought marked. Painted whole, at every key."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from PySide6.QtCore import QEvent, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QFontMetrics, QMouseEvent, QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QAbstractScrollArea, QFrame

from secretariat.base.formats import number
from secretariat.base.i18n import _
from secretariat.search.rules.excerpts import Marked
from secretariat.ui import theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.search.hits import Hit, Part

_ROW, _HEADING, _AROUND = 42, 26, 6
_EDGE, _ICON, _TEXT = 8, 20, 48
_LEFT = int(Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft | Qt.TextFlag.TextSingleLine)
_RIGHT = int(Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight | Qt.TextFlag.TextSingleLine)


class Lines(QAbstractScrollArea):
    """Never takes the keyboard, which stays in the field. ``chosen`` when another line is, by hand; ``opened`` on a
    click; ``all_asked`` gives the group whose « Tout voir » was clicked."""

    chosen = Signal()
    opened = Signal()
    all_asked = Signal(str)

    def __init__(self, today: Callable[[], date]) -> None:
        super().__init__()
        self._today = today
        self.parts: Sequence[Part] = ()
        self.hits: list[Hit] = []
        self.at = -1
        self.opens_at_once = False
        self._rows: list[tuple[int, int, Part | int]] = []  # top, height, a heading or the rank of a hit
        self._offers_all = False
        self._pointed = -1
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setAccessibleName(_("Search results"))
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
        self.viewport().setMouseTracking(True)

    @property
    def current(self) -> Hit | None:
        """The line that Entrée opens."""
        return self.hits[self.at] if 0 <= self.at < len(self.hits) else None

    @property
    def whole_height(self) -> int:
        return sum(self._rows[-1][:2]) + _AROUND if self._rows else 0

    def show_parts(self, parts: Sequence[Part], *, at: int, offers_all: bool, stays: bool = False) -> None:
        """Show other lines, the one of rank ``at`` chosen; where it ``stays``, at the height of the one before."""
        look, bar = theme.current(), self.verticalScrollBar()
        above = self._top_of(self.at) - bar.value()
        self.parts, self._offers_all, self.hits, self._rows, self._pointed = parts, offers_all, [], [], -1
        top = _AROUND
        for part in parts:
            for each in (*([part] if part.heading else ()), *range(len(self.hits), len(self.hits) + len(part.hits))):
                self._rows.append((top, look.px(_HEADING if each is part else _ROW), each))
                top += self._rows[-1][1]
            self.hits += part.hits
        self.at = at
        self._measure()
        bar.setValue(self._top_of(at) - above if stays else 0)
        self.viewport().update()

    def step(self, by: int) -> None:
        """Choose a line further on; one step past an end comes round to the other."""
        if self.hits:
            there = (self.at if self.at >= 0 or by > 0 else 0) + by
            self.choose(there % len(self.hits) if abs(by) == 1 else max(0, min(there, len(self.hits) - 1)))

    def choose(self, at: int) -> None:
        """Choose a line, and bring it into sight with its heading."""
        self.at, bar, look = at, self.verticalScrollBar(), theme.current()
        top = self._top_of(at)
        lowest = top + look.px(_ROW) + _AROUND - self.viewport().height()
        bar.setValue(max(lowest, min(bar.value(), top - look.px(_HEADING) - _AROUND)))
        self.viewport().update()
        self.chosen.emit()

    def _top_of(self, at: int) -> int:
        return next((top for top, _height, each in self._rows if each == at), 0)

    def _measure(self) -> None:
        bar = self.verticalScrollBar()
        bar.setRange(0, max(0, self.whole_height - self.viewport().height()))
        bar.setPageStep(self.viewport().height())
        bar.setSingleStep(_ROW // 2)

    def resizeEvent(self, event: QResizeEvent) -> None:
        self._measure()

    def _under(self, event: QMouseEvent) -> Part | int | None:
        y = event.position().y() + self.verticalScrollBar().value()
        found = next((each for top, height, each in self._rows if top <= y < top + height), None)
        return None if isinstance(found, Part) and not self._has_more(found) else found

    def _has_more(self, part: Part) -> bool:
        return self._offers_all and part.count > len(part.hits)

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        # The pointer only shows what a click would open: on its way to the buttons it crosses other lines.
        under = self._under(event)
        self.viewport().setCursor(Qt.CursorShape.ArrowCursor if under is None else Qt.CursorShape.PointingHandCursor)
        if (pointed := under if isinstance(under, int) else -1) != self._pointed:
            self._pointed = pointed
            self.viewport().update()

    def leaveEvent(self, event: QEvent) -> None:
        self._pointed = -1
        self.viewport().update()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """A click shows a line in the panel, and opens the one that is shown already; without a panel, any."""
        under = self._under(event) if event.button() == Qt.MouseButton.LeftButton else None
        if isinstance(under, Part):
            self.all_asked.emit(under.group)
        elif under is not None and (under == self.at or self.opens_at_once):
            self.at = under
            self.opened.emit()
        elif under is not None:
            self.at = under
            self.viewport().update()
            self.chosen.emit()

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        if self._under(event) == self.at:
            self.opened.emit()

    def paintEvent(self, event: QPaintEvent) -> None:
        painter, scrolled, seen = QPainter(self.viewport()), self.verticalScrollBar().value(), event.rect()
        painter.fillRect(seen, theme.current().color("surface"))
        today, width = self._today(), self.viewport().width() - 2 * _EDGE
        for top, height, each in self._rows:
            if seen.top() < top - scrolled + height and top - scrolled <= seen.bottom():
                room = QRect(_EDGE, top - scrolled, width, height)
                if isinstance(each, Part):
                    self._paint_heading(painter, room.adjusted(_ICON - _EDGE, 2, -12, 0), each)
                else:
                    self._paint_hit(painter, room, each, today)
        painter.end()

    def _paint_heading(self, painter: QPainter, room: QRect, part: Part) -> None:
        look, text = theme.current(), part.heading
        if part.count > len(part.hits):
            text = _("{group} · {shown} of {total}", group=text, shown=len(part.hits), total=number(part.count))
        painter.setFont(look.font("small", 600))
        painter.setPen(look.color("text2"))
        painter.drawText(room, _LEFT, text)
        if self._has_more(part):
            painter.setPen(look.color("accent_text"))
            painter.drawText(room, _RIGHT, _("See all"))

    def _paint_hit(self, painter: QPainter, room: QRect, at: int, today: date) -> None:
        look, hit = theme.current(), self.hits[at]
        if at in (self.at, self._pointed):
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color("selected" if at == self.at else "hover"))
            painter.drawRoundedRect(QRectF(room), 6, 6)
        painter.drawPixmap(_ICON, room.center().y() - 7, icon_pixmap(hit.icon, "text2", 16, self.devicePixelRatioF()))
        room = room.adjusted(_TEXT - _EDGE, 0, -12, 0)
        if aside := hit.aside(today):
            painter.setFont(look.font("small"))
            painter.setPen(look.color("text2"))
            painter.drawText(room, _RIGHT, aside)
            room.setWidth(room.width() - painter.fontMetrics().horizontalAdvance(aside) - 16)
        row = look.px(18)
        first = QRect(room.left(), room.center().y() + 1 - (row if hit.detail.text else row // 2), room.width(), row)
        _paint_marked(painter, first, hit.title, "bodym", "text3" if hit.is_greyed else "text")
        _paint_marked(painter, first.translated(0, row), hit.detail, "small", "text3" if hit.is_greyed else "text2")


def _paint_marked(painter: QPainter, room: QRect, said: Marked, step: str, token: str) -> None:
    look = theme.current()
    metrics = QFontMetrics(look.font(step))
    text = metrics.elidedText(said.text, Qt.TextElideMode.ElideRight, room.width())
    for start, end in said.marks:
        if start < len(text):
            left, right = (metrics.horizontalAdvance(text[:each]) for each in (start, end))
            mark = QRect(room.left() + left, room.top() + 1, right - left, room.height() - 2)
            painter.fillRect(mark, look.color("warn_soft"))
    painter.setFont(look.font(step))
    painter.setPen(look.color(token))
    painter.drawText(room, _LEFT, text)

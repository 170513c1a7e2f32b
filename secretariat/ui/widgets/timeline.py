"""Show a timeline of past events."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from PySide6.QtCore import QPointF, QRect, QSize, Qt
from PySide6.QtGui import QFontMetrics, QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.tones import Tone
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import button, column


@dataclass(frozen=True, slots=True, kw_only=True)
class TimelineItem:
    """Describe a timeline entry. ``when`` is formatted text (« 12 mars »); ``tone`` colours the dot."""

    when: str
    title: str
    detail: str = ""
    tone: Tone = "neutral"


class _TimelineCanvas(QWidget):
    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.items: tuple[TimelineItem, ...] = ()
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)

    def sizeHint(self) -> QSize:
        return QSize(200, theme.current().px(44) * len(self.items))

    def paintEvent(self, event: QPaintEvent) -> None:
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        body = look.font("bodym")
        small = look.font("small")
        whens = QFontMetrics(small)
        bodies = QFontMetrics(body)
        smalls = QFontMetrics(small)
        row_height = look.px(44)
        for index, item in enumerate(self.items):
            top = index * row_height
            first = look.px(20)
            painter.setFont(small)
            painter.setPen(look.color("text2"))
            elided = whens.elidedText(item.when, Qt.TextElideMode.ElideRight, 72)
            painter.drawText(QRect(0, top, 74, first), int(Qt.AlignmentFlag.AlignVCenter), elided)
            if index < len(self.items) - 1:
                painter.fillRect(79, top + first // 2, 1, row_height, look.color("border"))
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color("accent" if item.tone == "accent" else f"{item.tone}_fill"))
            painter.drawEllipse(QPointF(79.5, top + first / 2), 4, 4)
            text_width = self.width() - 94
            painter.setFont(body)
            painter.setPen(look.color("text"))
            painter.drawText(
                QRect(94, top, text_width, first),
                int(Qt.AlignmentFlag.AlignVCenter),
                bodies.elidedText(item.title, Qt.TextElideMode.ElideRight, text_width),
            )
            painter.setFont(small)
            painter.setPen(look.color("text2"))
            painter.drawText(
                QRect(94, top + first - 1, text_width, look.px(17)),
                int(Qt.AlignmentFlag.AlignVCenter),
                smalls.elidedText(item.detail, Qt.TextElideMode.ElideRight, text_width),
            )
        painter.end()


class TimelineWidget(QWidget):
    """Show the latest events, four by default, and a « Tout voir » link for the rest."""

    def __init__(self, parent: QWidget | None = None, *, initial_count: int = 4) -> None:
        super().__init__(parent)
        self._initial_count = initial_count
        self._all: tuple[TimelineItem, ...] = ()
        self._paint = _TimelineCanvas()
        self.more = button(_("See all"), "link", on=self.show_all, compact=True)
        self.setLayout(column(self._paint, (self.more, Qt.AlignmentFlag.AlignLeft), spacing=4))

    def set_items(self, items: Sequence[TimelineItem]) -> None:
        """Replace the timeline's entries, given most recent first."""
        self._all = tuple(items)
        self._show(self._all[: self._initial_count])

    def show_all(self) -> None:
        """Expand the timeline to show all entries."""
        self._show(self._all)

    def _show(self, items: tuple[TimelineItem, ...]) -> None:
        self._paint.items = items
        self.more.setVisible(len(items) < len(self._all))
        self._paint.setAccessibleName("; ".join(f"{i.when}, {i.title}, {i.detail}" for i in items))
        self._paint.updateGeometry()
        self._paint.update()

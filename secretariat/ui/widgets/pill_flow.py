"""Show badges in rows that wrap."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import QPoint, QRect, QSize
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.ui import indicator_painting, theme


class PillFlow(QWidget):
    """Show a row of badges that wraps onto further lines."""

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._pills: tuple[indicator_painting.PillSpec, ...] = ()
        policy = QSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)

    def set_pills(self, pills: Sequence[indicator_painting.PillSpec]) -> None:
        """Replace the badges shown. Hides the widget if there are none."""
        self._pills = tuple(pill for pill in pills if pill.text)
        self.setAccessibleName(", ".join(pill.text for pill in self._pills))
        self.setVisible(bool(self._pills))
        self.updateGeometry()
        self.update()

    def hasHeightForWidth(self) -> bool:
        return True

    def heightForWidth(self, width: int) -> int:
        rects = self._compute_rects(width)
        return rects[-1].bottom() + 1 if rects else 0

    def sizeHint(self) -> QSize:
        return QSize(200, self.heightForWidth(max(self.width(), 200)))

    def minimumSizeHint(self) -> QSize:
        return QSize(100, theme.current().px(22) if self._pills else 0)

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        for pill, rect in zip(self._pills, self._compute_rects(self.width()), strict=True):
            painter.drawPixmap(rect.topLeft(), indicator_painting.pill_pixmap(pill, self.devicePixelRatioF()))
        painter.end()

    def _compute_rects(self, width: int) -> list[QRect]:
        rects: list[QRect] = []
        x = 0
        y = 0
        for pill in self._pills:
            size = indicator_painting.pill_size(pill)
            if x and x + size.width() > width:
                x = 0
                y = y + size.height() + 6
            rects.append(QRect(QPoint(x, y), size))
            x += size.width() + 6
        return rects

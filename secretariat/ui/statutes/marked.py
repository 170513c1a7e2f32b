"""A text in which some words stand out; it is painted, so that nothing in it is ever taken for markup."""

from __future__ import annotations

from collections.abc import Iterable

from PySide6.QtCore import QPointF, QSize
from PySide6.QtGui import QFont, QPainter, QPaintEvent, QTextCharFormat, QTextLayout
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.ui import theme


class MarkedText(QWidget):
    """Lines that wrap; marked words are bold, on a colour of the theme if ``ground`` names one."""

    def __init__(self, ground: str = "") -> None:
        super().__init__()
        self._pieces: tuple[tuple[str, bool], ...] = ()
        self._ground, self._token = ground, "text"
        self._heights: dict[int, int] = {}  # by width: a layout asks hundreds of times at each answer
        policy = QSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)
        theme.current().changed.connect(self._measure_again)

    def set_pieces(self, pieces: Iterable[tuple[str, bool]], token: str = "text") -> None:
        """Show other words, each piece with whether it is marked."""
        self._pieces, self._token = tuple(pieces), token
        self.setAccessibleName(self.text())
        self._measure_again()
        self.update()

    def _measure_again(self) -> None:
        self._heights.clear()
        self.updateGeometry()

    def text(self) -> str:
        return "".join(words for words, _is_marked in self._pieces)

    def heightForWidth(self, width: int) -> int:
        if width not in self._heights:
            self._heights[width] = round(self._laid_out(width).boundingRect().height())
        return self._heights[width]

    def sizeHint(self) -> QSize:
        return QSize(200, theme.current().px(18))

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.setPen(theme.current().color(self._token))
        layout = self._laid_out(self.width())
        layout.draw(painter, QPointF(0, (self.height() - layout.boundingRect().height()) / 2))
        painter.end()

    def _laid_out(self, width: int) -> QTextLayout:
        look = theme.current()
        layout, marks, at = QTextLayout(self.text(), look.font("body")), [], 0
        for words, is_marked in self._pieces:
            length = len(words.encode("utf-16-le", "replace")) // 2  # as Qt counts
            if is_marked:
                style = QTextCharFormat()
                style.setFont(look.font("bodyb"))
                style.setFontWeight(QFont.Weight.DemiBold)
                if self._ground:
                    style.setBackground(look.color(self._ground))
                mark = QTextLayout.FormatRange()
                mark.start, mark.length, mark.format = at, length, style
                marks.append(mark)
            at += length
        layout.setFormats(marks)
        layout.beginLayout()
        top = 0.0
        while (line := layout.createLine()).isValid():
            line.setLineWidth(width)
            line.setPosition(QPointF(0, top))
            top += line.height() + 2
        layout.endLayout()
        return layout

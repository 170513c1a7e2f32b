"""Show text with highlighted words. It is painted directly, so it is never interpreted as markup."""

from __future__ import annotations

from collections.abc import Iterable

from PySide6.QtCore import QPointF, QSize
from PySide6.QtGui import QFont, QPainter, QPaintEvent, QTextCharFormat, QTextLayout
from PySide6.QtWidgets import QSizePolicy, QWidget

from secretariat.ui import theme


class HighlightedStatutesText(QWidget):
    """Show wrapping text with bold highlights, on the theme colour ``background`` if given."""

    def __init__(self, background: str = "") -> None:
        super().__init__()
        self._pieces: tuple[tuple[str, bool], ...] = ()
        self._background = background
        self._token = "text"
        self._heights: dict[int, int] = {}  # Cached by width: layouts ask hundreds of times per answer.
        policy = QSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        policy.setHeightForWidth(True)
        self.setSizePolicy(policy)
        theme.current().changed.connect(self._invalidate_size)

    def set_pieces(self, pieces: Iterable[tuple[str, bool]], token: str = "text") -> None:
        """Set the text as (text, is highlighted) pairs, drawn in the theme colour ``token``."""
        self._pieces = tuple(pieces)
        self._token = token
        self.setAccessibleName(self.text())
        self._invalidate_size()
        self.update()

    def _invalidate_size(self) -> None:
        self._heights.clear()
        self.updateGeometry()

    def text(self) -> str:
        return "".join(piece for piece, _is_marked in self._pieces)

    def heightForWidth(self, width: int) -> int:
        if width not in self._heights:
            self._heights[width] = round(self._build_text_layout(width).boundingRect().height())
        return self._heights[width]

    def sizeHint(self) -> QSize:
        return QSize(200, theme.current().px(18))

    def paintEvent(self, event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.setPen(theme.current().color(self._token))
        layout = self._build_text_layout(self.width())
        layout.draw(painter, QPointF(0, (self.height() - layout.boundingRect().height()) / 2))
        painter.end()

    def _build_text_layout(self, width: int) -> QTextLayout:
        look = theme.current()
        layout = QTextLayout(self.text(), look.font("body"))

        marks = []
        offset = 0
        for piece, is_marked in self._pieces:
            length = len(piece.encode("utf-16-le", "replace")) // 2  # Qt counts UTF-16 code units.
            if is_marked:
                style = QTextCharFormat()
                style.setFont(look.font("bodyb"))
                style.setFontWeight(QFont.Weight.DemiBold)
                if self._background:
                    style.setBackground(look.color(self._background))
                mark = QTextLayout.FormatRange()
                mark.start = offset
                mark.length = length
                mark.format = style
                marks.append(mark)
            offset += length

        layout.setFormats(marks)
        layout.beginLayout()
        top = 0.0
        while (line := layout.createLine()).isValid():
            line.setLineWidth(width)
            line.setPosition(QPointF(0, top))
            top += line.height() + 2
        layout.endLayout()
        return layout

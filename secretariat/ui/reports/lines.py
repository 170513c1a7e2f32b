"""The figures of one card, painted: bars with the mark of another year, facts, or one bar in parts."""

from __future__ import annotations

from dataclasses import dataclass

from PySide6.QtCore import QEvent, QPointF, QRectF, QSize, Qt, Signal
from PySide6.QtGui import QFontMetrics, QHelpEvent, QKeyEvent, QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from secretariat.ui import draw, theme

_ROW, _BAR, _GAP, _EDGE = 27, 10, 8, 6
_WAITING = 5
_PARTS = ("warn_fill", "neutral_fill", "info_fill", "accent")
_LEFT = int(Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft)
_RIGHT = int(Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignRight)


@dataclass(frozen=True, slots=True, kw_only=True)
class Drawn:
    """A figure in words; ``value`` and ``before`` give the lengths, ``said`` is all of it in one sentence."""

    key: str
    label: str
    aside: str = ""
    value: int
    before: int | None = None
    figure: str
    beside: str = ""
    said: str


class FigureLines(QWidget):
    """One stop of Tab; the arrows go from line to line. ``opened`` gives the key of a click or of Entrée, ``reached``
    that of an arrow. Until it is given lines, it shows grey ones."""

    opened = Signal(str)
    reached = Signal(str)
    has_bars = True

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.lines: tuple[Drawn, ...] = ()
        self.at = 0
        self._title = self._chosen = ""
        self._hovered = -1
        self.setMouseTracking(True)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        theme.current().changed.connect(self.updateGeometry)

    def set_lines(self, title: str, lines: tuple[Drawn, ...]) -> None:
        """Show other lines; the cursor stays on its figure."""
        key = self.lines[self.at].key if self.lines else ""
        self._title, self.lines = title, lines
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self._go(next((at for at, line in enumerate(lines) if line.key == key), 0))
        self.updateGeometry()

    def set_chosen(self, key: str) -> None:
        """Mark the figure whose rows are shown, if it is one of these."""
        self._chosen = key
        self.update()

    def sizeHint(self) -> QSize:
        return QSize(320, theme.current().px(_ROW) * (len(self.lines) or _WAITING))

    def minimumSizeHint(self) -> QSize:
        return QSize(240, self.sizeHint().height())

    def box(self, at: int) -> QRectF:
        """Where a line stands."""
        high = theme.current().px(_ROW)
        return QRectF(0, at * high, self.width(), high)

    def line_at(self, point: QPointF) -> int:
        """The line under a point; -1 where there is none."""
        return next((at for at in range(len(self.lines)) if self.box(at).contains(point)), -1)

    def paintEvent(self, event: QPaintEvent) -> None:
        look, painter = theme.current(), QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        for at in range(0 if self.lines else _WAITING):
            painter.fillRect(FigureLines.box(self, at).adjusted(_EDGE, 9, -_EDGE - 30 * at, -8), look.color("sunken"))
        for at, line in enumerate(self.lines):
            is_chosen, has_focus = line.key == self._chosen, self.hasFocus() and at == self.at
            painter.setPen(QPen(look.color("focus"), 2) if has_focus else Qt.PenStyle.NoPen)
            is_lit = is_chosen or at == self._hovered
            painter.setBrush(look.color("selected" if is_chosen else "hover") if is_lit else Qt.BrushStyle.NoBrush)
            painter.drawRoundedRect(self.box(at).adjusted(1, 1, -1, -1), 4, 4)
        if self.lines:
            self._paint(painter)
        painter.end()

    def _paint(self, painter: QPainter) -> None:
        look = theme.current()
        label, aside, figure, beside = (
            max(QFontMetrics(look.font(font)).horizontalAdvance(getattr(line, name)) for line in self.lines) + 1
            for font, name in (("bodyb", "label"), ("small", "aside"), ("bodyb", "figure"), ("small", "beside"))
        )
        right = self.width() - _EDGE
        figure_x = right - beside - (_GAP if self.has_bars else 2 * _GAP) - figure
        room = figure_x - _GAP - _EDGE
        label = min(label, int((room - aside) * 0.62)) if self.has_bars else room
        bar_x = _EDGE + label + _GAP + aside + 12
        scale = max(0, figure_x - 12 - bar_x) / (max(max(ln.value, ln.before or 0) for ln in self.lines) or 1)
        for at, line in enumerate(self.lines):
            box = self.box(at)
            for text, x, wide, font, token, side in (
                (line.label, _EDGE, label, "bodyb" if line.key == self._chosen else "body", "text", _LEFT),
                (line.aside, _EDGE + label + _GAP, aside, "small", "text2", _RIGHT),
                (line.figure, figure_x, figure, "bodyb", "text", _RIGHT),
                (line.beside, right - beside, beside, "small", "text2", _RIGHT),
            ):
                painter.setFont(look.font(font))
                painter.setPen(look.color(token))
                shown = painter.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, wide + 1)
                painter.drawText(QRectF(x - (side == _RIGHT), box.top(), wide + 1, box.height()), side, shown)
            if self.has_bars:
                self._paint_bar(painter, line, bar_x, box.center().y(), scale)

    def _paint_bar(self, painter: QPainter, line: Drawn, left: float, middle: float, scale: float) -> None:
        look = theme.current()
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(look.color("accent"))
        if line.value > 0:
            painter.drawRoundedRect(QRectF(left, middle - _BAR / 2, max(2.0, line.value * scale), _BAR), 3, 3)
        if line.before:
            at, behind = round(left + line.before * scale), "selected" if line.key == self._chosen else "surface"
            painter.fillRect(QRectF(at - 3, middle - _BAR / 2 - 1, 6, _BAR + 2), look.color(behind))
            painter.fillRect(QRectF(at - 1, middle - 9, 2, 18), look.color("text"))

    def _go(self, at: int) -> None:
        self.at = at
        self.setAccessibleName(f"{self._title}. {self.lines[at].said}" if self.lines else self._title)
        self.update()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        key, last = Qt.Key(event.key()), len(self.lines) - 1
        places = {
            **dict.fromkeys((Qt.Key.Key_Up, Qt.Key.Key_Left), max(0, self.at - 1)),
            **dict.fromkeys((Qt.Key.Key_Down, Qt.Key.Key_Right), min(last, self.at + 1)),
            Qt.Key.Key_Home: 0,
            Qt.Key.Key_End: last,
        }
        if self.lines and key in places:
            self._go(places[key])
            self.reached.emit(self.lines[self.at].key)
        elif self.lines and key in (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Space):
            self.opened.emit(self.lines[self.at].key)
        else:
            super().keyPressEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        if event.button() is Qt.MouseButton.LeftButton and (at := self.line_at(event.position())) >= 0:
            self._go(at)
            self.opened.emit(self.lines[at].key)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """The first click opened the panel, and moved what stands under the hand."""

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self._hover(self.line_at(event.position()))

    def leaveEvent(self, event: QEvent) -> None:
        self._hover(-1)

    def _hover(self, at: int) -> None:
        if at != self._hovered:
            self._hovered = at
            self.setCursor(Qt.CursorShape.PointingHandCursor if at >= 0 else Qt.CursorShape.ArrowCursor)
            self.update()

    def event(self, event: QEvent) -> bool:
        if isinstance(event, QHelpEvent) and (at := self.line_at(QPointF(event.pos()))) >= 0:
            QToolTip.showText(event.globalPos(), self.lines[at].said, self)
            return True
        return super().event(event)


class FactLines(FigureLines):
    """Figures of several units: no bar compares them."""

    has_bars = False


class StackLines(FigureLines):
    """One bar whose parts are the figures, over their words; both may be clicked."""

    def sizeHint(self) -> QSize:
        return QSize(320, 24 + theme.current().px(_ROW) * (1 + self._is_folded()))

    def _widths(self) -> list[int]:
        metrics = QFontMetrics(theme.current().font("small"))
        return [metrics.horizontalAdvance(f"{line.figure} {line.label}") + 24 for line in self.lines]

    def _is_folded(self) -> bool:
        return sum(self._widths()) > self.width()

    def resizeEvent(self, event: QEvent) -> None:
        self.updateGeometry()

    def box(self, at: int) -> QRectF:
        high, widths = theme.current().px(_ROW), self._widths()
        if self._is_folded():
            return QRectF(at % 2 * self.width() / 2, 24 + at // 2 * high, widths[at], high)
        return QRectF(sum(widths[:at]), 24, widths[at], high)

    def line_at(self, point: QPointF) -> int:
        left = (point.x() - _EDGE) / (self.width() - 2 * _EDGE) * sum(line.value for line in self.lines)
        for at, line in enumerate(self.lines if point.y() < 24 else ()):
            if line.value and (left := left - line.value) < 0:
                return at
        return super().line_at(point)

    def _paint(self, painter: QPainter) -> None:
        look = theme.current()
        parts = [draw.BarPart(value=line.value, token=token) for line, token in zip(self.lines, _PARTS, strict=True)]
        draw.draw_stack_bar(painter, QRectF(_EDGE, 6, self.width() - 2 * _EDGE, 12), parts)
        painter.setFont(look.font("small"))
        for at, (line, token) in enumerate(zip(self.lines, _PARTS, strict=True)):
            box = self.box(at)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color(token))
            painter.drawRoundedRect(QRectF(box.left() + _EDGE, box.center().y() - 5, 10, 10), 2, 2)
            painter.setPen(look.color("text"))
            painter.drawText(box.adjusted(_EDGE + 15, 0, 0, 0), _LEFT, f"{line.figure} {line.label}")


class YearsLegend(QWidget):
    """« ▬ 2026 | 2025 »: which year the bars are, and which the marks."""

    def __init__(self) -> None:
        super().__init__()
        self._years = ("", "")
        self.setSizePolicy(QSizePolicy.Policy.Fixed, QSizePolicy.Policy.Fixed)

    def set_years(self, this: str, other: str) -> None:
        self._years = this, other
        self.updateGeometry()
        self.update()

    def _wide(self, text: str) -> int:
        return QFontMetrics(theme.current().font("small")).horizontalAdvance(text)

    def sizeHint(self) -> QSize:
        return QSize(44 + sum(map(self._wide, self._years)), 20)

    def paintEvent(self, event: QPaintEvent) -> None:
        look, painter, (this, other) = theme.current(), QPainter(self), self._years
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(look.color("accent"))
        painter.drawRoundedRect(QRectF(0, 5, 16, _BAR), 3, 3)
        mark = 33 + self._wide(this)
        painter.fillRect(QRectF(mark, 3, 2, 14), look.color("text"))
        painter.setPen(look.color("text2"))
        painter.setFont(look.font("small"))
        painter.drawText(QRectF(22, 0, self.width(), 20), _LEFT, this)
        painter.drawText(QRectF(mark + 9, 0, self.width(), 20), _LEFT, other)
        painter.end()

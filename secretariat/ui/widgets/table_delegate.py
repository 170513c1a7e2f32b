"""Paint the rows and cells of a table, caching text layouts for speed."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Literal, NamedTuple, cast

from PySide6.QtCore import QPoint, QRect, QRectF, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter, QStaticText, QTextOption

from secretariat.core.tones import Tone
from secretariat.ui import indicator_painting, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.theme import with_tabular_figures
from secretariat.ui.widgets.table_column import ColumnAlign, TableColumn

PADDING = 8
_MAX_CACHED_TEXTS = 6000
_EMPTY = "—"

_FontName = Literal["body", "strong", "small", "small_strong"]


class _LaidOutText(NamedTuple):
    static: QStaticText
    width: int
    font: QFont


class CellPainter:
    """Paint the cells of one table, caching fonts, elided texts and badges until the theme changes."""

    def __init__(self) -> None:
        self._texts: dict[tuple[str, _FontName, int], _LaidOutText] = {}  # by (text, font, available width)
        self._pills: dict[tuple[str, str, str, int], indicator_painting.PillSpec] = {}  # by (text, tone, sign, width)
        self.ratio = 1.0
        self.refresh()

    def refresh(self) -> None:
        """Clear the caches and reload the fonts, after a change of theme or text size."""
        look = theme.current()
        self._texts.clear()
        self._pills.clear()

        self._fonts: dict[_FontName, QFont] = {
            "body": look.font("body"),
            "strong": look.font("bodym"),
            "small": look.font("small"),
            "small_strong": look.font("small", 600),
        }
        self._figures = {name: with_tabular_figures(font) for name, font in self._fonts.items()}
        self._metrics = {name: QFontMetrics(font) for name, font in self._fonts.items()}
        self._heights = {name: metrics.height() for name, metrics in self._metrics.items()}

        self._plain = QTextOption()
        self._plain.setWrapMode(QTextOption.WrapMode.NoWrap)
        self._text = look.color("text")
        self._muted = look.color("text2")
        self._faint = look.color("text3")

    def paint_heading(self, painter: QPainter, rect: QRect, title: str, lead: int, is_collapsed: bool) -> None:
        """Paint the heading of a group of rows; ``lead`` is the left padding."""
        look = theme.current()
        painter.fillRect(rect, look.color("window"))
        left = rect.left() + lead
        if is_collapsed:
            painter.drawPixmap(
                left, rect.top() + (rect.height() - 12) // 2, icon_pixmap("right", "text2", 12, self.ratio)
            )
            left += 18
        width = rect.width() - lead
        self._paint_text(painter, "small_strong", self._muted, title, left, rect.top(), width, rect.height(), "left")

    def paint_cell(
        self,
        painter: QPainter,
        column: TableColumn,
        row: Any,
        left: int,
        top: int,
        width: int,
        height: int,
        lead: int,
        is_ticked: bool,
    ) -> None:
        """Paint one cell according to its column's kind; ``lead`` is the left padding."""
        kind = column.kind
        if kind == "tick":
            is_checked = column.value(row) if column.value else is_ticked
            if is_checked is not None:
                box = indicator_painting.checkbox_pixmap(is_checked, self.ratio)
                painter.drawPixmap(left + 12, top + (height - 16) // 2, box)
            return

        inner_left = left + lead
        inner_width = width - lead - PADDING
        if kind == "pill":
            self._paint_pill(painter, column, row, inner_left - 2, top, width - lead, height)
        elif kind == "icon_text":
            self._paint_icon_text(painter, column, row, inner_left, top, inner_width, height)
        elif kind == "two_lines":
            self._paint_two_lines(painter, column, row, inner_left, top, inner_width, height)
        elif kind == "button":
            self._paint_button(painter, column.text(row), inner_left, top, inner_width, height)
        else:
            self._paint_one_line(painter, column, row, inner_left, top, inner_width, height)

    def _paint_button(self, painter: QPainter, text: str, left: int, top: int, width: int, height: int) -> None:
        if not text:
            return

        look = theme.current()
        frame_height = self._heights["strong"] + 6
        frame = QRectF(left + 0.5, top + (height - frame_height) // 2 + 0.5, width - 1, frame_height - 1)
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(look.color("accent"))
        painter.setBrush(look.color("surface"))
        painter.drawRoundedRect(frame, 6, 6)
        painter.restore()

        self._paint_text(painter, "strong", look.color("accent"), text, left, top, width, height, "center")

    def _paint_icon_text(
        self, painter: QPainter, column: TableColumn, row: Any, left: int, top: int, width: int, height: int
    ) -> None:
        text = column.text(row)
        icon_name = column.sign(row) if column.sign else ""
        token = column.tone(row) if column.tone else "text2"
        if icon_name:
            icon_token = "ok_fill" if token == "text" else token
            painter.drawPixmap(left, top + (height - 16) // 2, icon_pixmap(icon_name, icon_token, 16, self.ratio))
        self._paint_text(
            painter, "body", theme.current().color(token), text, left + 22, top, width - 22, height, "left"
        )

    def _paint_two_lines(
        self, painter: QPainter, column: TableColumn, row: Any, left: int, top: int, width: int, height: int
    ) -> None:
        first = column.text(row)
        second = column.second(row) if column.second else ""
        align = column.alignment
        if not second:
            self._paint_text(painter, "strong", self._text, first, left, top, width, height, align)
            return

        first_height = self._heights["strong"]
        second_height = self._heights["small"]
        first_top = top + (height - first_height - second_height - 1) // 2
        second_top = first_top + first_height + 1
        self._paint_text(painter, "strong", self._text, first, left, first_top, width, first_height, align)
        self._paint_text(painter, "small", self._muted, second, left, second_top, width, second_height, align)

    def _paint_one_line(
        self, painter: QPainter, column: TableColumn, row: Any, left: int, top: int, width: int, height: int
    ) -> None:
        kind = column.kind
        text = column.text(row)
        colour = self._muted if kind == "muted" else self._text
        token = column.tone(row) if column.tone is not None else ""
        if token:
            colour = theme.current().color(token)

        if not text and kind in ("amount", "number"):
            text = _EMPTY
            colour = self._faint

        if text:
            font: _FontName = "strong" if kind == "strong" else "body"
            self._paint_text(painter, font, colour, text, left, top, width, height, column.alignment)

    def _paint_pill(
        self, painter: QPainter, column: TableColumn, row: Any, left: int, top: int, width: int, height: int
    ) -> None:
        text = column.text(row)
        if not text:
            return

        tone = column.tone(row) if column.tone else "neutral"
        sign = column.sign(row) if column.sign else ""
        key = (text, tone, sign, width)
        spec = self._pills.get(key)
        if spec is None:
            spec = self._elide_pill(indicator_painting.PillSpec(text=text, tone=cast("Tone", tone), sign=sign), width)
            self._pills[key] = spec

        pixmap = indicator_painting.pill_pixmap(spec, self.ratio)
        pill_top = top + (height - round(pixmap.height() / self.ratio)) // 2
        painter.drawPixmap(left, pill_top, pixmap, 0, 0, min(pixmap.width(), max(int(width * self.ratio), 1)), -1)

    def _elide_pill(self, spec: indicator_painting.PillSpec, width: int) -> indicator_painting.PillSpec:
        excess = indicator_painting.pill_size(spec).width() - width
        if excess <= 0:
            return spec
        metrics = self._metrics["small_strong"]
        room = max(metrics.horizontalAdvance(spec.text) - excess, 0)
        return replace(spec, text=metrics.elidedText(spec.text, Qt.TextElideMode.ElideRight, room))

    def _paint_text(
        self,
        painter: QPainter,
        font: _FontName,
        colour: QColor,
        text: str,
        left: int,
        top: int,
        width: int,
        height: int,
        align: ColumnAlign,
    ) -> None:
        laid_out = self._texts.get((text, font, width))
        if laid_out is None:
            laid_out = self._measure_text(text, font, width)

        static, advance, face = laid_out
        if align == "right":
            left += width - advance
        elif align == "center":
            left += (width - advance) // 2

        painter.setFont(face)
        painter.setPen(colour)
        painter.drawStaticText(QPoint(left, top + (height - self._heights[font]) // 2), static)

    def _measure_text(self, text: str, font: _FontName, width: int) -> _LaidOutText:
        """Lay out a text, elided to ``width``, and cache it."""
        if len(self._texts) > _MAX_CACHED_TEXTS:
            self._texts.clear()

        # Tabular digits align amounts and dates.
        has_letters = text.upper() != text.lower()
        face = self._fonts[font] if has_letters else self._figures[font]
        static = self._lay_out(text, face)
        if static.size().width() > width:  # most texts fit, and are laid out only once
            metrics = self._metrics[font] if has_letters else QFontMetrics(face)
            static = self._lay_out(metrics.elidedText(text, Qt.TextElideMode.ElideRight, max(width, 0)), face)

        laid_out = _LaidOutText(static, round(static.size().width()), face)
        self._texts[text, font, width] = laid_out
        return laid_out

    def _lay_out(self, text: str, face: QFont) -> QStaticText:
        static = QStaticText(text)
        static.setTextFormat(Qt.TextFormat.PlainText)
        static.setTextOption(self._plain)
        static.setPerformanceHint(QStaticText.PerformanceHint.AggressiveCaching)
        static.prepare(font=face)
        return static

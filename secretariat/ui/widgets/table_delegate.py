"""Paint the rows and cells of a table, caching text layouts for speed."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, cast

from PySide6.QtCore import QPoint, QRect, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter, QStaticText, QTextOption

from secretariat.core.tones import Tone
from secretariat.ui import indicator_painting, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.theme import with_tabular_figures
from secretariat.ui.widgets.table_column import TableColumn

PADDING = 8
_MAX_CACHED_TEXTS = 6000
_EMPTY = "—"


class CellPainter:
    """Paint the cells of one table, caching fonts, elided texts and badges until the theme changes."""

    def __init__(self) -> None:
        self._texts: dict[tuple[str, int, int], tuple[QStaticText, int, QFont]] = {}
        self._pills: dict[tuple[str, str, str, int], indicator_painting.PillSpec] = {}
        self.ratio = 1.0
        self.refresh()

    def refresh(self) -> None:
        """Clear the caches and reload the fonts, after a change of theme or text size."""
        look = theme.current()
        self._texts.clear()
        self._pills.clear()
        self._fonts: tuple[QFont, ...] = (
            look.font("body"),
            look.font("bodym"),
            look.font("small"),
            look.font("small", 600),
        )
        self._figures = tuple(with_tabular_figures(font) for font in self._fonts)
        self._metrics = tuple(QFontMetrics(font) for font in self._fonts)
        self._heights = tuple(metrics.height() for metrics in self._metrics)
        self._plain = QTextOption()
        self._plain.setWrapMode(QTextOption.WrapMode.NoWrap)
        self._text, self._muted, self._faint = (look.color(name) for name in ("text", "text2", "text3"))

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
        self._paint_text(painter, 3, self._muted, title, left, rect.top(), rect.width() - lead, rect.height(), "left")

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
            if (tick := column.value(row) if column.value else is_ticked) is not None:
                painter.drawPixmap(
                    left + 12, top + (height - 16) // 2, indicator_painting.checkbox_pixmap(tick, self.ratio)
                )
            return
        cell_width = width - lead - PADDING
        if column.paint is not None:
            painter.save()
            painter.setClipRect(left, top, width, height, Qt.ClipOperation.IntersectClip)
            column.paint(painter, row, QRect(left + lead, top, cell_width, height))
            painter.restore()
            return
        text = column.text(row)
        if kind == "pill":
            if text:
                self._paint_pill(painter, column, row, text, left + lead - 2, top, width - lead, height)
            return
        if kind == "icon_text":
            name = column.sign(row) if column.sign else ""
            token = column.tone(row) if column.tone else "text2"
            if name:
                tone = "ok_fill" if token == "text" else token
                painter.drawPixmap(left + lead, top + (height - 16) // 2, icon_pixmap(name, tone, 16, self.ratio))
            colour = theme.current().color(token)
            self._paint_text(painter, 0, colour, text, left + lead + 22, top, cell_width - 22, height, "left")
            return
        if kind == "two_lines":
            second = column.second(row) if column.second else ""
            if second:
                first_height = self._heights[1]
                second_height = self._heights[2]
                start = top + (height - first_height - second_height - 1) // 2
                self._paint_text(
                    painter, 1, self._text, text, left + lead, start, cell_width, first_height, column.alignment
                )
                self._paint_text(
                    painter,
                    2,
                    self._muted,
                    second,
                    left + lead,
                    start + first_height + 1,
                    cell_width,
                    second_height,
                    column.alignment,
                )
                return
            self._paint_text(painter, 1, self._text, text, left + lead, top, cell_width, height, column.alignment)
            return
        colour = self._muted if kind == "muted" else self._text
        if column.tone is not None:
            name = column.tone(row)
            if name:
                colour = theme.current().color(name)
        if not text and kind in ("amount", "number"):
            text = _EMPTY
            colour = self._faint
        if text:
            self._paint_text(
                painter,
                1 if kind == "strong" else 0,
                colour,
                text,
                left + lead,
                top,
                cell_width,
                height,
                column.alignment,
            )

    def _paint_pill(
        self, painter: QPainter, column: TableColumn, row: Any, text: str, left: int, top: int, width: int, height: int
    ) -> None:
        key = (text, column.tone(row) if column.tone else "neutral", column.sign(row) if column.sign else "", width)
        spec = self._pills.get(key)
        if spec is None:
            spec = indicator_painting.PillSpec(text=text, tone=cast("Tone", key[1]), sign=key[2])
            if (excess := indicator_painting.pill_size(spec).width() - width) > 0:
                metrics = self._metrics[3]
                room = max(metrics.horizontalAdvance(text) - excess, 0)
                spec = replace(spec, text=metrics.elidedText(text, Qt.TextElideMode.ElideRight, room))
            self._pills[key] = spec
        pixmap = indicator_painting.pill_pixmap(spec, self.ratio)
        pill_top = top + (height - round(pixmap.height() / self.ratio)) // 2
        painter.drawPixmap(left, pill_top, pixmap, 0, 0, min(pixmap.width(), max(int(width * self.ratio), 1)), -1)

    def _paint_text(
        self,
        painter: QPainter,
        font: int,
        colour: QColor,
        text: str,
        left: int,
        top: int,
        width: int,
        height: int,
        align: str,
    ) -> None:
        key = (text, font, width)
        cached = self._texts.get(key)
        if cached is None:
            cached = self._measure_text(key)
        static, advance, face = cached
        if align == "right":
            left += width - advance
        elif align == "center":
            left += (width - advance) // 2
        painter.setFont(face)
        painter.setPen(colour)
        painter.drawStaticText(QPoint(left, top + (height - self._heights[font]) // 2), static)

    def _measure_text(self, key: tuple[str, int, int]) -> tuple[QStaticText, int, QFont]:
        text, font, width = key
        if len(self._texts) > _MAX_CACHED_TEXTS:
            self._texts.clear()
        has_letters = text.upper() != text.lower()
        # tabular digits align amounts and dates
        face = self._fonts[font] if has_letters else self._figures[font]
        static = self._lay_out(text, face)
        if static.size().width() > width:  # most texts fit, and are laid out only once
            metrics = self._metrics[font] if has_letters else QFontMetrics(face)
            static = self._lay_out(metrics.elidedText(text, Qt.TextElideMode.ElideRight, max(width, 0)), face)
        cached = self._texts[key] = (static, round(static.size().width()), face)
        return cached

    def _lay_out(self, text: str, face: QFont) -> QStaticText:
        static = QStaticText(text)
        static.setTextFormat(Qt.TextFormat.PlainText)
        static.setTextOption(self._plain)
        static.setPerformanceHint(QStaticText.PerformanceHint.AggressiveCaching)
        static.prepare(font=face)
        return static

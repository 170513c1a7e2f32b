"""How the lines and the cells of a table are drawn: everything measured once, nothing created while painting."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QPoint, QRect, Qt
from PySide6.QtGui import QColor, QFont, QFontMetrics, QPainter, QStaticText, QTextOption

from secretariat.ui import draw, theme
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.theme import with_equal_figures
from secretariat.ui.widgets.columns import Column

if TYPE_CHECKING:
    from secretariat.ui.widgets.rows_view import RowsView


PADDING = 8
_REMEMBERED = 6000
_EMPTY = "—"


class CellPainter:
    """Draws the cells of one table; keeps fonts, shortened texts and pills until the theme changes."""

    def __init__(self) -> None:
        self._texts: dict[tuple[str, int, int], tuple[QStaticText, int, QFont]] = {}
        self._pills: dict[tuple[str, str, str], draw.PillSpec] = {}
        self.ratio = 1.0
        self.refresh()

    def refresh(self) -> None:
        """Measure again, after a change of theme or text size."""
        look = theme.current()
        self._texts.clear()
        self._pills.clear()
        self._fonts: tuple[QFont, ...] = (
            look.font("body"),
            look.font("bodym"),
            look.font("small"),
            look.font("small", 600),
        )
        self._figures = tuple(with_equal_figures(font) for font in self._fonts)
        self._metrics = tuple(QFontMetrics(font) for font in self._fonts)
        self._heights = tuple(metrics.height() for metrics in self._metrics)
        self._plain = QTextOption()
        self._plain.setWrapMode(QTextOption.WrapMode.NoWrap)
        self._text, self._muted, self._faint = (look.color(name) for name in ("text", "text2", "text3"))

    def heading(self, painter: QPainter, rect: QRect, title: str, lead: int, is_folded: bool) -> None:
        """A heading above a group of rows."""
        look = theme.current()
        painter.fillRect(rect, look.color("window"))
        left = rect.left() + lead
        if is_folded:
            painter.drawPixmap(
                left, rect.top() + (rect.height() - 12) // 2, icon_pixmap("right", "text2", 12, self.ratio)
            )
            left += 18
        self._write(painter, 3, self._muted, title, left, rect.top(), rect.width() - lead, rect.height(), "left")

    def cell(
        self,
        painter: QPainter,
        column: Column,
        row: Any,
        left: int,
        top: int,
        width: int,
        height: int,
        lead: int,
        is_ticked: bool,
    ) -> None:
        """One cell; ``lead`` is the padding at the left."""
        kind = column.kind
        if kind == "tick":
            is_ticked = column.value(row) if column.value else is_ticked
            painter.drawPixmap(left + 12, top + (height - 16) // 2, draw.tick_pixmap(is_ticked, self.ratio))
            return
        room = width - lead - PADDING
        if column.paint is not None:
            painter.save()
            column.paint(painter, row, QRect(left + lead, top, room, height))
            painter.restore()
            return
        text = column.text(row)
        if kind == "pill":
            if text:
                self._pill(painter, column, row, text, left + lead - 2, top, height)
            return
        if kind == "icon_text":
            name = column.sign(row) if column.sign else ""
            token = column.tone(row) if column.tone else "text2"
            if name:
                tone = "ok_fill" if token == "text" else token
                painter.drawPixmap(left + lead, top + (height - 16) // 2, icon_pixmap(name, tone, 16, self.ratio))
            colour = theme.current().color(token)
            self._write(painter, 0, colour, text, left + lead + 22, top, room - 22, height, "left")
            return
        if kind == "two_lines":
            second = column.second(row) if column.second else ""
            if second:
                first_height, second_height = self._heights[1], self._heights[2]
                start = top + (height - first_height - second_height - 1) // 2
                self._write(painter, 1, self._text, text, left + lead, start, room, first_height, column.alignment)
                self._write(
                    painter,
                    2,
                    self._muted,
                    second,
                    left + lead,
                    start + first_height + 1,
                    room,
                    second_height,
                    column.alignment,
                )
                return
            self._write(painter, 1, self._text, text, left + lead, top, room, height, column.alignment)
            return
        colour = self._muted if kind == "muted" else self._text
        if column.tone is not None:
            name = column.tone(row)
            if name:
                colour = theme.current().color(name)
        if not text and kind in ("amount", "number"):
            text, colour = _EMPTY, self._faint
        if text:
            self._write(
                painter, 1 if kind == "strong" else 0, colour, text, left + lead, top, room, height, column.alignment
            )

    def _pill(self, painter: QPainter, column: Column, row: Any, text: str, left: int, top: int, height: int) -> None:
        key = (text, column.tone(row) if column.tone else "neutral", column.sign(row) if column.sign else "")
        spec = self._pills.get(key)
        if spec is None:
            spec = self._pills[key] = draw.PillSpec(text=text, tone=key[1], sign=key[2])
        pixmap = draw.pill_pixmap(spec, self.ratio)
        painter.drawPixmap(left, top + (height - round(pixmap.height() / self.ratio)) // 2, pixmap)

    def _write(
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
        found = self._texts.get(key)
        if found is None:
            found = self._measured(key)
        static, advance, face = found
        if align == "right":
            left += width - advance
        elif align == "center":
            left += (width - advance) // 2
        painter.setFont(face)
        painter.setPen(colour)
        painter.drawStaticText(QPoint(left, top + (height - self._heights[font]) // 2), static)

    def _measured(self, key: tuple[str, int, int]) -> tuple[QStaticText, int, QFont]:
        text, font, width = key
        if len(self._texts) > _REMEMBERED:
            self._texts.clear()
        has_letters = text.upper() != text.lower()
        face = self._fonts[font] if has_letters else self._figures[font]  # amounts and dates stand one below the other
        static = self._laid_out(text, face)
        if static.size().width() > width:  # most texts have room, and are laid out once
            metrics = self._metrics[font] if has_letters else QFontMetrics(face)
            static = self._laid_out(metrics.elidedText(text, Qt.TextElideMode.ElideRight, max(width, 0)), face)
        found = self._texts[key] = (static, round(static.size().width()), face)
        return found

    def _laid_out(self, text: str, face: QFont) -> QStaticText:
        static = QStaticText(text)
        static.setTextFormat(Qt.TextFormat.PlainText)
        static.setTextOption(self._plain)
        static.setPerformanceHint(QStaticText.PerformanceHint.AggressiveCaching)
        static.prepare(font=face)
        return static


_MARK, _FOCUS = 3, 2


class LinesPainter:
    """Draws what is visible of one table; ``hovered`` is the line below the mouse, -1 for none."""

    def __init__(self, view: RowsView, lead: int) -> None:
        self._view, self._lead = view, lead
        self._cells = CellPainter()
        self.hovered = -1

    def hover(self, line: int) -> None:
        """The mouse is over another line, or over none (-1)."""
        view = self._view
        for changed in (self.hovered, line) if line != self.hovered else ():
            if changed >= 0:
                top, height = view.rowViewportPosition(changed), view.rowHeight(changed)
                view.viewport().update(0, top, view.viewport().width(), height)
        self.hovered = line

    def refresh(self) -> None:
        """Measure again, after a change of theme or text size."""
        self._cells.refresh()

    def paint(self, clip: QRect) -> None:
        """Draw the lines that ``clip``, in the viewport, touches."""
        view, cells, look = self._view, self._cells, theme.current()
        model, header = view.rows_model(), view.horizontalHeader()
        cells.ratio = view.devicePixelRatioF()
        painter = QPainter(view.viewport())
        painter.fillRect(clip, look.color("surface"))
        spans = [
            (
                model.columns[logical],
                header.sectionViewportPosition(logical),
                header.sectionSize(logical),
                view.lead(logical),
            )
            for logical in range(header.count())
            if not header.isSectionHidden(logical)
        ]
        width = view.viewport().width()
        line = view.rowAt(max(clip.top(), 0))
        count = model.rowCount()
        current, has_focus = view.currentIndex().row(), view.hasFocus()
        border, selected, hover = look.color("border"), look.color("selected"), look.color("hover")
        # Only whole lines are selected; Qt would look at each of their columns.
        chosen = [range(span.top(), span.bottom() + 1) for span in view.selectionModel().selection().toList()]
        has_ticks = not view.is_looking()
        while 0 <= line < count:
            top, height = view.rowViewportPosition(line), view.rowHeight(line)
            if top > clip.bottom():
                break
            row = model.row_at(line)
            if row is None:
                title = model.heading_at(line) or ""
                cells.heading(painter, QRect(0, top, width, height), title, self._lead, model.is_folded(title))
                if line == current and has_focus:
                    painter.fillRect(0, top, _MARK, height, look.color("accent"))
                line += 1
                continue
            is_selected = any(line in span for span in chosen)
            if is_selected:
                painter.fillRect(0, top, width, height, selected)
            elif line == self.hovered:
                painter.fillRect(0, top, width, height, hover)
            for column, left, room, lead in spans:
                if left < clip.right() and left + room > clip.left():
                    cells.cell(painter, column, row, left, top, room, height - 1, lead, is_selected and has_ticks)
            painter.fillRect(0, top + height - 1, width, 1, border)
            if line == current:
                painter.fillRect(0, top, _MARK, height, look.color("accent"))
            line += 1
        if has_focus and current < 0:
            self._focus(painter, width, view.viewport().height())
        painter.end()

    def _focus(self, painter: QPainter, width: int, tall: int) -> None:
        colour = theme.current().color("focus")
        for edge in (
            (0, 0, width, _FOCUS),
            (0, tall - _FOCUS, width, _FOCUS),
            (0, 0, _FOCUS, tall),
            (width - _FOCUS, 0, _FOCUS, tall),
        ):
            painter.fillRect(*edge, colour)

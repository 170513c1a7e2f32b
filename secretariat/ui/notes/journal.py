"""The journal of a record as a list: one line for each thing that happened, under the headings of time."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import QAbstractListModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QFocusEvent, QFontMetrics, QKeyEvent, QMouseEvent, QPainter, QPen
from PySide6.QtWidgets import QListView, QStyle, QStyledItemDelegate, QStyleOptionViewItem

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.directory.rows import JournalLine
from secretariat.ui import draw, theme
from secretariat.ui.gestures import press
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.lines import write_line

Index = QModelIndex | QPersistentModelIndex
PAGE = 200
_LINE, _HEADING, _TILE, _MORE, _AIR = 44, 30, 32, 32, 6
_TOP = QModelIndex()


def when_text(line: JournalLine, today: date) -> str:
    """The hour of what happened today, else the day."""
    if line.on is None:
        return ""
    if line.on == today:
        return formats.time_text(line.hour) if line.hour else _("today")
    return formats.day_month(line.on, today)


def _heading(day: date | None, today: date) -> str:
    if day is None:
        return _("Without a date")
    return _("Today") if day == today else _("This year") if day.year == today.year else str(day.year)


class JournalModel(QAbstractListModel):
    """Lines and the words of their headings, given to the view page by page."""

    def __init__(self, parent: QListView) -> None:
        super().__init__(parent)
        self.items: list[JournalLine | str] = []
        self.today = date.min
        self._count = 0

    def set_lines(self, lines: Sequence[JournalLine], today: date, *, keeps_pages: bool) -> None:
        """Show other lines."""
        self.beginResetModel()
        self.items, self.today, above = [], today, ""
        for line in lines:
            heading = _heading(line.on, today)
            self.items += [line] if heading == above else [heading, line]
            above = heading
        self._count = min(len(self.items), max(PAGE, self._count if keeps_pages else 0))
        self.endResetModel()

    def place_of(self, key: str) -> QModelIndex:
        """Where a line stands, with the pages read up to it; nowhere for a key that none has."""
        at = next((at for at, each in enumerate(self.items) if not isinstance(each, str) and each.key == key), -1)
        while at >= self._count:
            self.fetchMore(_TOP)
        return self.index(at)

    def line_at(self, index: Index) -> JournalLine | None:
        item = self.items[index.row()] if index.isValid() else ""
        return None if isinstance(item, str) else item

    def rowCount(self, parent: Index = _TOP) -> int:
        return 0 if parent.isValid() else self._count

    def canFetchMore(self, parent: Index) -> bool:
        return not parent.isValid() and self._count < len(self.items)

    def fetchMore(self, parent: Index) -> None:
        count = min(len(self.items), self._count + PAGE)
        self.beginInsertRows(_TOP, self._count, count - 1)
        self._count = count
        self.endInsertRows()

    def flags(self, index: Index) -> Qt.ItemFlag:
        return super().flags(index) if self.line_at(index) else Qt.ItemFlag.NoItemFlags

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        item = self.items[index.row()]
        if role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.AccessibleTextRole):
            if isinstance(item, str):
                return item
            return ", ".join(filter(None, (item.title, item.detail, when_text(item, self.today))))
        return None


class _Painter(QStyledItemDelegate):
    def __init__(self, view: JournalView) -> None:
        super().__init__(view)
        self._view = view

    def sizeHint(self, option: QStyleOptionViewItem, index: Index) -> QSize:
        return QSize(100, theme.current().px(_LINE if self._view.lines.line_at(index) else _HEADING))

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        look, model = theme.current(), self._view.lines
        rect, line = option.rect.adjusted(_AIR, 0, -_AIR, 0), model.line_at(index)
        painter.save()
        if line is None:
            font, text = look.font("small", 600), str(index.data())
            write_line(painter, font, "text2", text, rect)
            end = rect.left() + QFontMetrics(font).horizontalAdvance(text) + 12
            painter.fillRect(end, rect.center().y(), rect.right() - end, 1, look.color("border"))
        else:
            self._paint_line(painter, option, line, rect)
        painter.restore()

    def _paint_line(self, painter: QPainter, option: QStyleOptionViewItem, line: JournalLine, rect: QRect) -> None:
        look, ratio = theme.current(), self._view.devicePixelRatioF()
        is_current, is_under = (
            bool(option.state & each) for each in (QStyle.StateFlag.State_Selected, QStyle.StateFlag.State_MouseOver)
        )
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        if is_current or is_under:
            is_keyed = is_current and self._view.hasFocus()
            painter.setPen(QPen(look.color("focus"), 2) if is_keyed else QPen(Qt.PenStyle.NoPen))
            painter.setBrush(look.color("selected" if is_current else "hover"))
            painter.drawRoundedRect(option.rect.toRectF().adjusted(1, 1, -1, -1), 6, 6)
        tile = QRect(rect.left(), rect.center().y() - _TILE // 2 + 1, _TILE, _TILE)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(look.color(f"{line.tone}_soft"))
        painter.drawRoundedRect(tile, 8, 8)
        painter.drawPixmap(tile.topLeft() + QPoint(8, 8), icon_pixmap(line.icon, draw.tone_text(line.tone), 16, ratio))
        right, small = rect.right(), look.font("small")
        if is_current or is_under:
            painter.drawPixmap(right - 20, rect.center().y() - 7, icon_pixmap("more", "text2", 16, ratio))
            right -= _MORE
        is_pinned = line.note is not None and line.note.is_pinned
        when = " · ".join(filter(None, (_("pinned") if is_pinned else "", when_text(line, self._view.lines.today))))
        wide, left, half = QFontMetrics(small).horizontalAdvance(when) + 2, tile.right() + 13, look.px(18)
        top = rect.center().y() + 1 - (half if line.detail else half // 2)
        write_line(painter, small, "text2", when, QRect(right - wide, top, wide, half))
        write_line(painter, look.font("bodym"), "text", line.title, QRect(left, top, right - wide - left - 12, half))
        write_line(painter, small, "text2", line.detail, QRect(left, top + half, right - left, half))


class JournalView(QListView):
    """A click or Entrée opens a line, Suppr asks to remove it, « ⋯ » and the right button for its menu."""

    opened = Signal(object)
    remove_asked = Signal(object)
    menu_asked = Signal(object, QPoint)

    def __init__(self) -> None:
        super().__init__()
        self.lines = JournalModel(self)
        self.setModel(self.lines)
        self.setItemDelegate(_Painter(self))
        self.setAccessibleName(_("Journal of the record"))
        self.setVerticalScrollMode(QListView.ScrollMode.ScrollPerPixel)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setMinimumHeight(_LINE)
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_Hover)
        self._pressed = ""
        theme.current().changed.connect(self.doItemsLayout)

    def current_line(self) -> JournalLine | None:
        return self.lines.line_at(self.currentIndex())

    def set_lines(self, lines: Sequence[JournalLine], today: date, *, is_same: bool) -> None:
        """Show other lines. Where it ``is_same`` journal, what is read does not move and the chosen line stays so."""
        bar, model, current = self.verticalScrollBar(), self.lines, self.current_line()
        top = self.indexAt(QPoint(1, 1))
        top = top if model.line_at(top) else model.index(top.row() + 1)
        anchor, offset, scrolled = model.line_at(top), self.visualRect(top).top(), bar.value()
        model.set_lines(lines, today, keeps_pages=is_same)
        if is_same and current is not None:
            self.setCurrentIndex(model.place_of(current.key))
        place = model.place_of(anchor.key) if is_same and scrolled and anchor else _TOP
        self.doItemsLayout()
        bar.setValue(bar.value() + self.visualRect(place).top() - offset if place.isValid() else scrolled * is_same)

    def choose(self, key: str) -> None:
        """Go to a line."""
        self.setCurrentIndex(self.lines.place_of(key))
        self.scrollTo(self.currentIndex(), QListView.ScrollHint.PositionAtCenter)

    def focusInEvent(self, event: QFocusEvent) -> None:
        if self.current_line() is None and event.reason() != Qt.FocusReason.MouseFocusReason:
            self.setCurrentIndex(self.lines.index(1))
        super().focusInEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        super().mousePressEvent(event)
        line = self.lines.line_at(self.indexAt(event.position().toPoint()))
        self._pressed = line.key if line and event.button() == Qt.MouseButton.LeftButton else ""

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """The first click has opened it."""

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        at, pressed, self._pressed = event.position().toPoint(), self._pressed, ""
        if (line := self.lines.line_at(self.indexAt(at))) is None or line.key != pressed:
            return
        if at.x() >= self.viewport().width() - _MORE - _AIR:
            self.menu_asked.emit(line, event.globalPosition().toPoint())
        else:
            press(self, lambda: self.opened.emit(line))

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        is_keyed = event.reason() == QContextMenuEvent.Reason.Keyboard
        index = self.currentIndex() if is_keyed else self.indexAt(event.pos())
        if line := self.lines.line_at(index):
            at = self.viewport().mapToGlobal(self.visualRect(index).center()) if is_keyed else event.globalPos()
            self.menu_asked.emit(line, at)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        line, is_removal = self.current_line(), event.key() == Qt.Key.Key_Delete
        if line is None or not (is_removal or event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)):
            super().keyPressEvent(event)
            if event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down):
                event.accept()  # at its ends too: they would go on to another member
        elif not event.isAutoRepeat():
            press(self, lambda: (self.remove_asked if is_removal else self.opened).emit(line))

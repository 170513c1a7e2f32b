"""List the lines of a member's journal under date headings."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import QAbstractListModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QContextMenuEvent, QFocusEvent, QFontMetrics, QKeyEvent, QMouseEvent, QPainter, QPen
from PySide6.QtWidgets import QListView, QStyle, QStyledItemDelegate, QStyleOptionViewItem

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import join_details
from secretariat.features.members_tab.rows import MemberTimelineEntry
from secretariat.ui import indicator_painting, theme
from secretariat.ui.double_click_guard import call_unless_busy
from secretariat.ui.icons import icon_pixmap
from secretariat.ui.widgets.inspector_items import draw_elided_text

Index = QModelIndex | QPersistentModelIndex

PAGE_SIZE = 200

_LINE_HEIGHT = 44

_HEADING_HEIGHT = 30

_ICON_TILE_SIZE = 32

_MENU_BUTTON_WIDTH = 32

_PADDING = 6

_ROOT_INDEX = QModelIndex()


def format_journal_time(line: MemberTimelineEntry, today: date) -> str:
    """Format the time of a journal line from today, or the date of any other line."""
    if line.on is None:
        return ""
    if line.on == today:
        return locale_formatting.format_time(line.hour) if line.hour else _("today")
    return locale_formatting.format_short_day_month(line.on, today)


def _format_heading(day: date | None, today: date, start_month: int) -> str:
    if day is None:
        return _("Without a date")
    if day == today:
        return _("Today")

    year = locale_formatting.format_year_containing(day, start_month)
    return _("This year") if year == locale_formatting.format_year_containing(today, start_month) else year


class MemberTimelineModel(QAbstractListModel):
    """Supply journal lines and their date headings to the view, one page at a time."""

    def __init__(self, parent: QListView) -> None:
        super().__init__(parent)
        self.items: list[MemberTimelineEntry | str] = []  # a text is a date heading
        self.today = date.min
        self.year_start_month = 1
        self._fetched_count = 0

    def set_lines(self, lines: Sequence[MemberTimelineEntry], today: date, *, keeps_pages: bool) -> None:
        """Replace the lines; ``keeps_pages`` preserves the number of rows already fetched."""
        self.beginResetModel()
        self.items = []
        self.today = today

        previous_heading = ""
        for line in lines:
            heading = _format_heading(line.on, today, self.year_start_month)
            if heading != previous_heading:
                self.items.append(heading)
            self.items.append(line)
            previous_heading = heading

        kept_count = self._fetched_count if keeps_pages else 0
        self._fetched_count = min(len(self.items), max(PAGE_SIZE, kept_count))
        self.endResetModel()

    def find_index(self, key: str) -> QModelIndex:
        """Return the index of the line with this key (invalid if none), fetching pages up to it."""
        for position, item in enumerate(self.items):
            if not isinstance(item, str) and item.key == key:
                while position >= self._fetched_count:
                    self.fetchMore(_ROOT_INDEX)
                return self.index(position)
        return QModelIndex()

    def line_at(self, index: Index) -> MemberTimelineEntry | None:
        """Return the journal line at the index, or None for a date heading or an invalid index."""
        item = self.items[index.row()] if index.isValid() else None
        return None if isinstance(item, str) else item

    def rowCount(self, parent: Index = _ROOT_INDEX) -> int:
        return 0 if parent.isValid() else self._fetched_count

    def canFetchMore(self, parent: Index) -> bool:
        return not parent.isValid() and self._fetched_count < len(self.items)

    def fetchMore(self, parent: Index) -> None:
        """Expose the next page of the rows already in memory."""
        count = min(len(self.items), self._fetched_count + PAGE_SIZE)
        self.beginInsertRows(_ROOT_INDEX, self._fetched_count, count - 1)
        self._fetched_count = count
        self.endInsertRows()

    def flags(self, index: Index) -> Qt.ItemFlag:
        return super().flags(index) if self.line_at(index) else Qt.ItemFlag.NoItemFlags

    def data(self, index: Index, role: int = Qt.ItemDataRole.DisplayRole) -> Any:
        """Return a heading's text, or a line's title, detail and time."""
        item = self.items[index.row()]
        if role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.AccessibleTextRole):
            if isinstance(item, str):
                return item
            return ", ".join(filter(None, (item.title, item.detail, format_journal_time(item, self.today))))
        return None


class _JournalDelegate(QStyledItemDelegate):
    def __init__(self, view: MemberTimelineView) -> None:
        super().__init__(view)
        self._view = view

    def sizeHint(self, option: QStyleOptionViewItem, index: Index) -> QSize:
        return QSize(100, theme.current().px(_LINE_HEIGHT if self._view.lines.line_at(index) else _HEADING_HEIGHT))

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        look = theme.current()
        model = self._view.lines
        rect = option.rect.adjusted(_PADDING, 0, -_PADDING, 0)
        line = model.line_at(index)

        painter.save()
        if line is None:
            font = look.font("small", 600)
            text = str(index.data())
            draw_elided_text(painter, font, "text2", text, rect)
            end = rect.left() + QFontMetrics(font).horizontalAdvance(text) + 12
            painter.fillRect(end, rect.center().y(), rect.right() - end, 1, look.color("border"))
        else:
            self._paint_line(painter, option, line, rect)
        painter.restore()

    def _paint_line(
        self, painter: QPainter, option: QStyleOptionViewItem, line: MemberTimelineEntry, rect: QRect
    ) -> None:
        look = theme.current()
        ratio = self._view.devicePixelRatioF()
        is_current = bool(option.state & QStyle.StateFlag.State_Selected)
        is_hovered = bool(option.state & QStyle.StateFlag.State_MouseOver)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)

        # The highlight.
        if is_current or is_hovered:
            has_focus = is_current and self._view.hasFocus()
            painter.setPen(QPen(look.color("focus"), 2) if has_focus else QPen(Qt.PenStyle.NoPen))
            painter.setBrush(look.color("selected" if is_current else "hover"))
            painter.drawRoundedRect(option.rect.toRectF().adjusted(1, 1, -1, -1), 6, 6)

        # The icon on its tile.
        tile = QRect(rect.left(), rect.center().y() - _ICON_TILE_SIZE // 2 + 1, _ICON_TILE_SIZE, _ICON_TILE_SIZE)
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(look.color(f"{line.tone}_soft"))
        painter.drawRoundedRect(tile, 8, 8)
        painter.drawPixmap(
            tile.topLeft() + QPoint(8, 8),
            icon_pixmap(line.icon, indicator_painting.get_tone_text_token(line.tone), 16, ratio),
        )

        # The menu button, which takes its width from the texts.
        right = rect.right()
        if is_current or is_hovered:
            painter.drawPixmap(right - 20, rect.center().y() - 7, icon_pixmap("more", "text2", 16, ratio))
            right -= _MENU_BUTTON_WIDTH

        self._paint_texts(painter, line, rect, left=tile.right() + 13, right=right)

    def _paint_texts(self, painter: QPainter, line: MemberTimelineEntry, rect: QRect, *, left: int, right: int) -> None:
        """Paint the title and the time on a first row, and any detail under them."""
        look = theme.current()
        small = look.font("small")
        is_pinned = line.note is not None and line.note.is_pinned
        when = join_details(_("pinned") if is_pinned else "", format_journal_time(line, self._view.lines.today))
        time_width = QFontMetrics(small).horizontalAdvance(when) + 2
        row_height = look.px(18)
        top = rect.center().y() + 1 - (row_height if line.detail else row_height // 2)

        draw_elided_text(painter, small, "text2", when, QRect(right - time_width, top, time_width, row_height))
        draw_elided_text(
            painter,
            look.font("bodym"),
            "text",
            line.title,
            QRect(left, top, right - time_width - left - 12, row_height),
        )
        draw_elided_text(painter, small, "text2", line.detail, QRect(left, top + row_height, right - left, row_height))


class MemberTimelineView(QListView):
    """List journal lines: click or Enter opens one, Delete removes it, « ⋯ » shows its menu."""

    opened = Signal(object)
    remove_requested = Signal(object)
    menu_requested = Signal(object, QPoint)

    def __init__(self) -> None:
        super().__init__()
        self.lines = MemberTimelineModel(self)
        self.setModel(self.lines)
        self.setItemDelegate(_JournalDelegate(self))
        self.setAccessibleName(_("Record history"))
        self.setVerticalScrollMode(QListView.ScrollMode.ScrollPerPixel)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setMinimumHeight(_LINE_HEIGHT)
        self.viewport().setAttribute(Qt.WidgetAttribute.WA_Hover)
        self._pressed_key: str | None = None
        theme.current().changed.connect(self.doItemsLayout)

    def current_line(self) -> MemberTimelineEntry | None:
        return self.lines.line_at(self.currentIndex())

    def set_lines(self, lines: Sequence[MemberTimelineEntry], today: date, *, is_same: bool) -> None:
        """Replace the lines, keeping the scroll position and selection if it ``is_same`` journal."""
        bar = self.verticalScrollBar()
        model = self.lines
        current_line = self.current_line()

        # The first visible line is the anchor: it keeps its place when lines are added above it.
        top = self.indexAt(QPoint(1, 1))
        if model.line_at(top) is None:
            top = model.index(top.row() + 1)
        anchor = model.line_at(top)
        offset = self.visualRect(top).top()
        scrolled = bar.value()

        model.set_lines(lines, today, keeps_pages=is_same)
        if is_same and current_line is not None:
            self.setCurrentIndex(model.find_index(current_line.key))
        anchor_index = model.find_index(anchor.key) if is_same and scrolled and anchor else _ROOT_INDEX
        self.doItemsLayout()

        if anchor_index.isValid():
            bar.setValue(bar.value() + self.visualRect(anchor_index).top() - offset)
        else:
            bar.setValue(scrolled if is_same else 0)

    def select_line(self, key: str) -> None:
        """Select the line with this key and scroll it to the centre."""
        self.setCurrentIndex(self.lines.find_index(key))
        self.scrollTo(self.currentIndex(), QListView.ScrollHint.PositionAtCenter)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Select the first line if none is current, unless the focus came from the mouse."""
        if self.current_line() is None and event.reason() != Qt.FocusReason.MouseFocusReason:
            self.setCurrentIndex(self.lines.index(1))  # the first row is a heading
        super().focusInEvent(event)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Remember which line the left button pressed."""
        super().mousePressEvent(event)
        line = self.lines.line_at(self.indexAt(event.position().toPoint()))
        self._pressed_key = line.key if line and event.button() == Qt.MouseButton.LeftButton else None

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Ignore the double click: its first click has already opened the line."""

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Open the clicked line, or its menu if the click was on the menu button."""
        super().mouseReleaseEvent(event)
        position = event.position().toPoint()
        pressed_key = self._pressed_key
        self._pressed_key = None
        line = self.lines.line_at(self.indexAt(position))
        if line is None or line.key != pressed_key:
            return

        if position.x() >= self.viewport().width() - _MENU_BUTTON_WIDTH - _PADDING:
            self.menu_requested.emit(line, event.globalPosition().toPoint())
        else:
            call_unless_busy(self, lambda: self.opened.emit(line))

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Request the menu of the line under the pointer, or of the current line from the keyboard."""
        from_keyboard = event.reason() == QContextMenuEvent.Reason.Keyboard
        index = self.currentIndex() if from_keyboard else self.indexAt(event.pos())
        if line := self.lines.line_at(index):
            position = (
                self.viewport().mapToGlobal(self.visualRect(index).center()) if from_keyboard else event.globalPos()
            )
            self.menu_requested.emit(line, position)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Open the current line on Enter and request its removal on Delete."""
        line = self.current_line()
        is_removal = event.key() == Qt.Key.Key_Delete
        if line is None or not (is_removal or event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)):
            super().keyPressEvent(event)
            if event.key() in (Qt.Key.Key_Up, Qt.Key.Key_Down):
                event.accept()  # also at the ends of the list, or the key would select another member
        elif not event.isAutoRepeat():
            signal = self.remove_requested if is_removal else self.opened
            call_unless_busy(self, lambda: signal.emit(line))

"""Hold and paint the lines of the list of meetings."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from typing import Any

from PySide6.QtCore import QAbstractListModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt
from PySide6.QtGui import QPainter
from PySide6.QtWidgets import QStyle, QStyledItemDelegate, QStyleOptionViewItem

from secretariat.core.locale_formatting import format_short_day_month
from secretariat.features.meetings.rows import MeetingRow
from secretariat.features.meetings.ui import meeting_labels
from secretariat.ui import indicator_painting, theme
from secretariat.ui.widgets.inspector_items import draw_elided_text

WIDTH = 304

LINE_ROLE = int(Qt.ItemDataRole.UserRole)

_ROW_HEIGHT = 49

_HEADING_HEIGHT = 28

MeetingListItem = MeetingRow | str


class MeetingListModel(QAbstractListModel):
    """Hold section headings (strings) and meetings in a single column."""

    def __init__(self) -> None:
        super().__init__()
        self.lines: tuple[MeetingListItem, ...] = ()
        self.today = date.min

    def replace(self, lines: Sequence[MeetingListItem], today: date) -> None:
        """Reset the model with new headings and meetings, and today's date."""
        self.beginResetModel()
        self.lines = tuple(lines)
        self.today = today
        self.endResetModel()

    def rowCount(self, parent: QModelIndex | QPersistentModelIndex = QModelIndex()) -> int:
        return 0 if parent.isValid() else len(self.lines)

    def data(self, index: QModelIndex | QPersistentModelIndex, role: int = int(Qt.ItemDataRole.DisplayRole)) -> Any:
        """Return the heading or meeting for `LINE_ROLE`, or its text for display and screen readers."""
        item = self.lines[index.row()]
        if role == LINE_ROLE:
            return item
        if role in (Qt.ItemDataRole.DisplayRole, Qt.ItemDataRole.AccessibleTextRole):
            if isinstance(item, str):
                return item
            pill = meeting_labels.build_list_pill(item, self.today)
            parts = [
                format_short_day_month(item.held_on, self.today),
                meeting_labels.format_short_title(item),
                meeting_labels.format_list_subtitle(item),
            ]
            if pill is not None:
                parts.append(pill.text)
            return ", ".join(parts)
        return None

    def flags(self, index: QModelIndex | QPersistentModelIndex) -> Qt.ItemFlag:
        """Make meetings selectable and headings inert."""
        if isinstance(self.lines[index.row()], str):
            return Qt.ItemFlag.NoItemFlags
        return Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable


class MeetingDelegate(QStyledItemDelegate):
    """Paint a meeting row: date, title, second line and status pill."""

    def sizeHint(self, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex) -> QSize:
        is_heading = isinstance(index.data(LINE_ROLE), str)
        return QSize(WIDTH, theme.current().px(_HEADING_HEIGHT if is_heading else _ROW_HEIGHT))

    def paint(
        self, painter: QPainter, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> None:
        """Paint a section heading, or a meeting's date, title, subtitle and status pill."""
        item = index.data(LINE_ROLE)
        box = option.rect
        look = theme.current()
        if isinstance(item, str):
            painter.fillRect(box, look.color("window"))
            painter.setFont(look.font("small", 600))
            painter.setPen(look.color("text2"))
            painter.drawText(box.adjusted(16, 0, -8, 0), int(Qt.AlignmentFlag.AlignVCenter), item)
            return

        is_selected = bool(option.state & QStyle.StateFlag.State_Selected)
        is_hovered = bool(option.state & QStyle.StateFlag.State_MouseOver)
        if is_selected:
            background = "selected"
        elif is_hovered:
            background = "hover"
        else:
            background = "surface"
        painter.fillRect(box, look.color(background))
        if is_selected:
            painter.fillRect(QRect(box.left(), box.top(), 3, box.height()), look.color("accent"))

        model = index.model()
        today = model.today if isinstance(model, MeetingListModel) else date.min
        self.paint_date(painter, item.held_on, today, box, is_selected)

        pill = meeting_labels.build_list_pill(item, today)
        right = box.right() - 12
        if pill is not None:
            size = indicator_painting.pill_size(pill, True)
            ratio = painter.device().devicePixelRatioF()
            right -= size.width()
            painter.drawPixmap(
                QPoint(right, box.bottom() - 6 - size.height()), indicator_painting.pill_pixmap(pill, ratio, True)
            )
            right -= 6

        left = box.left() + 62
        half = box.height() // 2
        title_font = look.font("bodyb" if is_selected else "bodym")
        title_box = QRect(left, box.top() + 6, box.right() - 10 - left, half - 6)
        draw_elided_text(painter, title_font, "text", meeting_labels.format_short_title(item), title_box)
        subtitle_box = QRect(left, box.top() + half, right - left, half - 5)
        draw_elided_text(painter, look.font("small"), "text2", meeting_labels.format_list_subtitle(item), subtitle_box)

    @staticmethod
    def paint_date(painter: QPainter, day: date, today: date, box: QRect, is_selected: bool) -> None:
        """Paint the day above the month, and the year below them if it differs from that of ``today``."""
        look = theme.current()
        number, _gap, month = format_short_day_month(day).partition("\u00a0")
        year = "" if day.year == today.year else str(day.year)

        # Each line is its text, its font and its share of the height.
        lines = [(number, "sub", 4), (month, "caption" if year else "small", 3)]
        if year:
            lines.append((year, "caption", 3))
        margin = 3 if year else 6
        total_shares = sum(share for _text, _font, share in lines)

        top = box.top() + margin
        for text, font, share in lines:
            height = (box.height() - 2 * margin) * share // total_shares
            painter.setFont(look.font(font))
            if is_selected:
                color = "accent_text"
            elif font == "sub":
                color = "text"
            else:
                color = "text2"
            painter.setPen(look.color(color))
            flags = int(Qt.AlignmentFlag.AlignCenter) | int(Qt.TextFlag.TextDontClip)
            painter.drawText(QRect(box.left() + 12, top, 42, height), flags, text)
            top += height

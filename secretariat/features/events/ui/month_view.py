"""Paint the month calendar, and move through it with the keyboard and the mouse."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date, timedelta

from PySide6.QtCore import QEvent, QPoint, QRect, QRectF, QSize, Qt, Signal
from PySide6.QtGui import (
    QAccessible,
    QAccessibleEvent,
    QContextMenuEvent,
    QFont,
    QFontMetrics,
    QHelpEvent,
    QKeyEvent,
    QMouseEvent,
    QPainter,
    QPainterPath,
    QPaintEvent,
    QPen,
)
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from secretariat.core import locale_formatting
from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import clamp_date
from secretariat.core.i18n import _, ngettext
from secretariat.features.events.ui.entry_headings import group_entries_by_date, shorten_similar_titles
from secretariat.features.events.ui.shared.calendar_entry import EventCalendarEntry
from secretariat.ui import theme
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu

_ENTRIES_TOP = 27
_ENTRY_HEIGHT = 19
_GAP = 3
_SATURDAY = 5
_KEYPAD = Qt.KeyboardModifier.KeypadModifier


class MonthView(QWidget):
    """Show a month of events.

    ``day_changed`` carries the selected date, ``entry_chosen`` a clicked entry, ``entry_opened`` a double-clicked one,
    ``create_requested`` the date of Enter or a double click, and ``menu_requested`` a screen position.
    """

    day_changed = Signal(object)
    entry_chosen = Signal(object)
    entry_opened = Signal(object)
    create_requested = Signal(object)
    menu_requested = Signal(QPoint)

    def __init__(self, today: date, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._today = today
        self._day = today
        self._entries: tuple[EventCalendarEntry, ...] = ()
        self._days: dict[date, list[EventCalendarEntry]] = {}
        self._short_titles: dict[str, str] = {}
        self._chosen_id = ""  # empty while no entry is open
        self._entry_rects: list[tuple[QRect, EventCalendarEntry]] = []
        self._overflow_rects: list[tuple[QRect, date]] = []

        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setMinimumSize(340, 240)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        theme.current().changed.connect(self.update)
        self._refresh()

    # Content

    @property
    def day(self) -> date:
        """Return the selected date."""
        return self._day

    @property
    def weeks(self) -> tuple[date, ...]:
        """Return the Mondays of the weeks that overlap the month."""
        first = self._day.replace(day=1)
        monday = first - timedelta(days=first.weekday())
        last = add_months(first, 1) - timedelta(days=1)
        return tuple(monday + timedelta(days=7 * index) for index in range(((last - monday).days // 7) + 1))

    @property
    def span(self) -> tuple[date, date]:
        """Return the first and last visible dates, including those of adjacent months."""
        return self.weeks[0], self.weeks[-1] + timedelta(days=6)

    def set_today(self, today: date) -> None:
        """Set the date that is highlighted as today."""
        self._today = today
        self.update()

    def set_day(self, day: date) -> None:
        """Select a date and show its month; an implausible date is clamped to the supported range."""
        day = clamp_date(day)
        if day == self._day:
            return
        self._day = day
        self._refresh()
        self.day_changed.emit(day)

    def set_entries(self, entries: Sequence[EventCalendarEntry]) -> None:
        """Replace the entries shown in the calendar."""
        self._entries = tuple(entries)
        self._refresh()

    def set_chosen(self, entry_id: str) -> None:
        """Mark the entry whose panel is open."""
        self._chosen_id = entry_id
        self.update()

    def entries_on(self, day: date) -> list[EventCalendarEntry]:
        """Return the entries of a visible date."""
        return self._days.get(day, [])

    def _refresh(self) -> None:
        self._days = group_entries_by_date(self._entries, *self.span)
        self._short_titles = shorten_similar_titles(entry for day in self._days.values() for entry in day)

        entries = self.entries_on(self._day)
        count = ngettext("{count} event", "{count} events", len(entries))
        long_date = locale_formatting.format_long_date(self._day)
        descriptions = [f"{long_date} : {count}" if entries else long_date]
        descriptions += [f"{entry.hour} {entry.title}".strip() for entry in entries]
        self.setAccessibleName(_("Month of {month}", month=locale_formatting.format_month_year(self._day)))
        self.setAccessibleDescription(", ".join(descriptions))
        if self.hasFocus():
            QAccessible.updateAccessibility(QAccessibleEvent(self, QAccessible.Event.DescriptionChanged))
        self.update()

    # Geometry

    def sizeHint(self) -> QSize:
        return QSize(940, 614)

    def _get_header_height(self) -> int:
        return theme.current().px(32)

    def _get_cell_rect(self, day: date) -> QRect:
        weeks = self.weeks
        index = (day - weeks[0]).days
        column = index % 7
        line = index // 7
        width = self.width() - 2
        height = self.height() - 2 - self._get_header_height()
        left = 1 + width * column // 7
        right = 1 + width * (column + 1) // 7
        top = 1 + self._get_header_height() + height * line // len(weeks)
        bottom = 1 + self._get_header_height() + height * (line + 1) // len(weeks)
        return QRect(left, top, right - left, bottom - top)

    def day_at(self, position: QPoint) -> date | None:
        """Return the date at a point of the widget, or None."""
        first, last = self.span
        for index in range((last - first).days + 1):
            day = first + timedelta(days=index)
            if self._get_cell_rect(day).contains(position):
                return day
        return None

    def entry_at(self, position: QPoint) -> EventCalendarEntry | None:
        """Return the entry at a point of the widget, or None."""
        return next((entry for zone, entry in self._entry_rects if zone.contains(position)), None)

    # Painting

    def paintEvent(self, event: QPaintEvent) -> None:
        """Paint the days with their entries, the weekday names and the focus outline."""
        look = theme.current()
        painter = QPainter(self)
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        outline = QPainterPath()
        outline.addRoundedRect(QRectF(0.5, 0.5, self.width() - 1, self.height() - 1), 8, 8)
        painter.setClipPath(outline)
        painter.fillRect(self.rect(), look.color("surface"))

        self._entry_rects = []
        self._overflow_rects = []
        first, last = self.span
        for index in range((last - first).days + 1):
            self._paint_day(painter, first + timedelta(days=index))
        self._paint_weekday_names(painter, first)

        painter.setClipping(False)
        painter.setPen(QPen(look.color("border"), 1))
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.drawPath(outline)
        if self.hasFocus():
            painter.setPen(QPen(look.color("focus"), 2))
            painter.drawRect(QRectF(self._get_cell_rect(self._day)).adjusted(1, 1, -1, -1))
        painter.end()

    def _paint_weekday_names(self, painter: QPainter, first: date) -> None:
        look = theme.current()
        painter.setFont(look.font("small", 500))
        painter.setPen(look.color("text2"))
        metrics = QFontMetrics(painter.font())
        for index in range(7):
            cell = self._get_cell_rect(first + timedelta(days=index))
            weekday_name = locale_formatting.format_weekday(first + timedelta(days=index))
            if metrics.horizontalAdvance(weekday_name) > cell.width() - 12:
                weekday_name = f"{weekday_name[:3]}."
            box = QRect(cell.left() + 8, 1, cell.width() - 8, self._get_header_height())
            painter.drawText(box, int(Qt.AlignmentFlag.AlignVCenter | Qt.AlignmentFlag.AlignLeft), weekday_name)

    def _paint_day(self, painter: QPainter, day: date) -> None:
        look = theme.current()
        cell = self._get_cell_rect(day)
        is_outside = day.month != self._day.month
        background = "window" if is_outside or day.weekday() >= _SATURDAY else "surface"
        painter.fillRect(cell, look.color("selected" if day == self._day else background))
        painter.fillRect(cell.left(), cell.top(), cell.width(), 1, look.color("border"))

        is_first_column = day.weekday() == 0
        if not is_first_column:
            painter.fillRect(cell.left(), cell.top(), 1, cell.height(), look.color("border"))

        disc = QRectF(cell.left() + 5, cell.top() + 4, look.px(22), look.px(22))
        if day == self._today:
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(look.color("accent"))
            painter.drawEllipse(disc)
            token = "on_accent"
        elif is_outside:
            token = "text3"
        else:
            token = "text"

        painter.setPen(look.color(token))
        painter.setFont(look.font("bodyb" if day in (self._today, self._day) else "bodym"))
        painter.drawText(disc.adjusted(-6, 0, 6, 0), int(Qt.AlignmentFlag.AlignCenter), str(day.day))

        self._paint_entries(painter, day, cell)

    def _paint_entries(self, painter: QPainter, day: date, cell: QRect) -> None:
        look = theme.current()
        entries = self.entries_on(day)
        entry_height = look.px(_ENTRY_HEIGHT)
        second_line_height = entry_height * 3 // 4
        available_height = cell.height() - look.px(_ENTRIES_TOP) - 2
        slot_count = max(0, available_height // (entry_height + _GAP))

        # If all entries fit, the height that is left goes to second lines. If not, the last slot counts the others.
        if len(entries) <= slot_count:
            visible = entries
            spare_line_count = (available_height - len(entries) * (entry_height + _GAP)) // second_line_height
        else:
            visible = entries[: max(0, slot_count - 1)]
            spare_line_count = 0

        top = cell.top() + look.px(_ENTRIES_TOP)
        for entry in visible:
            box = QRect(cell.left() + 5, top, cell.width() - 9, entry_height)
            lines = self._wrap_title(painter, entry, day, box.width() - 12, may_have_two=spare_line_count > 0)
            if len(lines) > 1:
                spare_line_count -= 1
                box.setHeight(entry_height + second_line_height)
            self._paint_entry(painter, entry, day, box, lines)
            self._entry_rects.append((box, entry))
            top += box.height() + _GAP

        if len(visible) < len(entries):
            box = QRect(cell.left() + 5, top, cell.width() - 9, entry_height)
            self._overflow_rects.append((box, day))
            if slot_count:
                _paint_overflow_label(painter, box, len(entries), len(visible))

    def _wrap_title(
        self, painter: QPainter, entry: EventCalendarEntry, day: date, space: int, *, may_have_two: bool
    ) -> tuple[str, ...]:
        """Return the title on one line, or two if allowed, or else its shortened form."""
        title = entry.title
        rank = (day - entry.starts_at.date()).days + 1
        days = (entry.last_on - entry.starts_at.date()).days + 1
        if days > 1:
            title = f"{title} {rank}/{days}"

        painter.setFont(theme.current().font("caption", 600))
        metrics = painter.fontMetrics()
        first_line_width = space - self._compute_hour_width(entry, day, space)
        if metrics.horizontalAdvance(title) < first_line_width:
            return (title,)

        # Keep on the first line as many words as fit.
        words = title.split(" ")
        count = len(words) - 1
        while count > 0 and metrics.horizontalAdvance(" ".join(words[:count])) > first_line_width:
            count -= 1

        short_title = self._short_titles.get(entry.title, entry.title)
        if not may_have_two or not count:
            return (short_title,)
        rest = " ".join(words[count:])
        if metrics.horizontalAdvance(rest) > space:
            rest = min(rest, short_title, key=len)
        return " ".join(words[:count]), rest

    def _compute_hour_width(self, entry: EventCalendarEntry, day: date, space: int) -> int:
        """Return the width of the start time, or 0 if it would leave too little for the title."""
        if day != entry.starts_at.date() or not entry.hour:
            return 0

        width = QFontMetrics(theme.current().font("caption", 500)).horizontalAdvance(entry.hour)
        first_word, _space, _rest = entry.title.partition(" ")
        word_width = QFontMetrics(theme.current().font("caption", 600)).horizontalAdvance(first_word)
        if width >= space // 2 or word_width + width + 6 >= space:
            return 0
        return width + 6

    def _paint_entry(
        self, painter: QPainter, entry: EventCalendarEntry, day: date, box: QRect, lines: tuple[str, ...]
    ) -> None:
        look = theme.current()
        is_strong = entry.tone == "accent" and not entry.is_cancelled
        tone = "neutral" if entry.is_cancelled else entry.tone
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(look.color("accent" if is_strong else f"{tone}_soft"))
        painter.drawRoundedRect(box, 4, 4)

        colour = look.color("on_accent" if is_strong else tone)
        is_chosen = entry.id == self._chosen_id
        if is_chosen or entry.is_draft:
            painter.setPen(QPen(colour, 1, Qt.PenStyle.SolidLine if is_chosen else Qt.PenStyle.DashLine))
            painter.setBrush(Qt.BrushStyle.NoBrush)
            painter.drawRoundedRect(QRectF(box).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4)

        painter.setPen(colour)
        side = int(Qt.AlignmentFlag.AlignVCenter)
        inner = QRect(box.left() + 6, box.top(), box.width() - 12, look.px(_ENTRY_HEIGHT))
        hour_width = self._compute_hour_width(entry, day, inner.width())
        if hour_width:
            painter.setFont(look.font("caption", 500))
            painter.drawText(inner, side | int(Qt.AlignmentFlag.AlignRight), entry.hour)

        font = look.font("caption", 600)
        if entry.is_cancelled:
            font = QFont(font)
            font.setStrikeOut(True)
        painter.setFont(font)
        metrics = painter.fontMetrics()
        for index, line in enumerate(lines):
            space = inner.width() - hour_width if index == 0 else inner.width()
            painter.drawText(inner, side, metrics.elidedText(line, Qt.TextElideMode.ElideRight, space))
            inner.translate(0, box.height() - look.px(_ENTRY_HEIGHT))

    # Keyboard and mouse

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Navigate with arrow, Page, Home and End keys; Enter adds an event, Space picks the next entry."""
        key = event.key()
        steps = {Qt.Key.Key_Left: -1, Qt.Key.Key_Right: 1, Qt.Key.Key_Up: -7, Qt.Key.Key_Down: 7}
        if key in steps:
            self.set_day(self._day + timedelta(days=steps[Qt.Key(key)]))
        elif key in (Qt.Key.Key_PageUp, Qt.Key.Key_PageDown):
            self.set_day(add_months(self._day, -1 if key == Qt.Key.Key_PageUp else 1))
        elif key == Qt.Key.Key_Home:
            self.set_day(self._day - timedelta(days=self._day.weekday()))
        elif key == Qt.Key.Key_End:
            self.set_day(self._day + timedelta(days=6 - self._day.weekday()))
        elif key in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not event.modifiers() & ~_KEYPAD:
            self.create_requested.emit(self._day)
        elif key == Qt.Key.Key_Space:
            self._choose_next()
        else:
            super().keyPressEvent(event)

    def _choose_next(self) -> None:
        """Cycle through the entries of the selected date."""
        entries = self.entries_on(self._day)
        ids = [entry.id for entry in entries]
        if ids:
            index = ids.index(self._chosen_id) + 1 if self._chosen_id in ids else 0
            self.entry_chosen.emit(entries[index % len(entries)])

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Select the clicked day and entry, or open the day's menu from its overflow label."""
        position = event.position().toPoint()
        day = self.day_at(position)
        if day is not None:
            self.set_day(day)

        entry = self.entry_at(position)
        if entry is not None:
            self.entry_chosen.emit(entry)
        elif event.button() == Qt.MouseButton.LeftButton:
            crowded_day = next((day for zone, day in self._overflow_rects if zone.contains(position)), None)
            if crowded_day is not None:
                self.open_day_menu(crowded_day, event.globalPosition().toPoint())

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Open the entry under the mouse, or else request a new event on that day."""
        position = event.position().toPoint()
        entry = self.entry_at(position)
        day = self.day_at(position)
        if entry is not None:
            self.entry_opened.emit(entry)
        elif day is not None:
            self.create_requested.emit(day)

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Request the menu at the clicked entry, or at the selected day when using the keyboard."""
        if event.reason() == QContextMenuEvent.Reason.Keyboard:
            self.menu_requested.emit(self.mapToGlobal(self._get_cell_rect(self._day).center()))
        elif self.entry_at(event.pos()) is not None:
            self.menu_requested.emit(event.globalPos())

    def open_day_menu(self, day: date, position: QPoint) -> None:
        """Pop up a menu with all the entries of a date whose cell is too small for them."""
        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for entry in self.entries_on(day):
            when = entry.hour or _("day")
            action = menu.addAction(f"{when}   {entry.title}")
            action.triggered.connect(lambda _checked=False, chosen=entry: self.entry_chosen.emit(chosen))
        menu.popup(position)

    def event(self, event: QEvent) -> bool:
        """Show a tooltip describing the entry under the mouse."""
        if event.type() == QEvent.Type.ToolTip and isinstance(event, QHelpEvent):
            entry = self.entry_at(event.pos())
            if entry is None:
                QToolTip.hideText()
            else:
                QToolTip.showText(event.globalPos(), entry.sentence, self)
            return True
        return super().event(event)


def _paint_overflow_label(painter: QPainter, box: QRect, entry_count: int, visible_count: int) -> None:
    if visible_count:
        text = _("+ {count} more", count=entry_count - visible_count)
    else:
        text = ngettext("{count} event", "{count} events", entry_count)
    painter.setFont(theme.current().font("caption"))
    painter.setPen(theme.current().color("text2"))
    painter.drawText(box.adjusted(6, 0, 0, 0), int(Qt.AlignmentFlag.AlignVCenter), text)

"""Show the grid in which attendance is ticked, by person and half-day."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QPen
from PySide6.QtWidgets import QHeaderView, QStyledItemDelegate, QStyleOptionViewItem, QTableView

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_day_month, format_time_range, format_weekday, join_details
from secretariat.features.events.documents.certificates import format_total_duration
from secretariat.features.events.rows.events import HalfDaysDetail, RegistrationRow, last_name_sort_key
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.events.rules.half_days import HalfDayHours
from secretariat.features.events.ui.shared import event_text
from secretariat.ui import indicator_painting, theme

Index = QModelIndex | QPersistentModelIndex

_ROLE = Qt.ItemDataRole

_ELIDE = Qt.TextElideMode.ElideRight

_MIN_ORGANISATION_WIDTH = 60  # pixels that an organisation needs beside a name

_NAME_WIDTH = 190

_TOTAL_WIDTH = 72

_HALF_DAY_WIDTH = 112

_ROW_HEIGHT = 34

_HEADER_HEIGHT = 44

_TICK_AREA_WIDTH = 34  # the part of a name cell in which a click toggles its check box

_FUTURE_TICK_OPACITY = 0.35

_EVERYBODY_ROW = 0

_NAME_COLUMN = 0

_TOTAL_COLUMN = 1

_FIRST_HALF_DAY_COLUMN = 2


class PresenceModel(QAbstractTableModel):
    """Expose attendance per person and half-day.

    Row 0 represents everybody not marked absent. Column 0 represents all started half-days; column 1 shows the time
    attended.
    """

    def __init__(self) -> None:
        super().__init__()
        self.detail: HalfDaysDetail | None = None
        self.people: list[RegistrationRow] = []

    def set_detail(self, detail: HalfDaysDetail) -> None:
        """Reset the model with new attendance data."""
        self.beginResetModel()
        self.detail = detail
        self.people = sorted(detail.people, key=last_name_sort_key)
        self.endResetModel()

    def get_person(self, index: Index) -> RegistrationRow | None:
        """Return the registration in a cell's row, or None for the first row."""
        return self.people[index.row() - 1] if index.row() > _EVERYBODY_ROW else None

    def get_half_day(self, index: Index) -> HalfDayHours | None:
        """Return the half-day in a cell's column, or None for the first two columns."""
        if self.detail is None or index.column() < _FIRST_HALF_DAY_COLUMN:
            return None
        return self.detail.half_days[index.column() - _FIRST_HALF_DAY_COLUMN]

    def get_cell_scope(self, index: Index) -> tuple[list[int], tuple[HalfDayHours, ...]]:
        """Return the registration ids and the half-days that a cell represents."""
        assert self.detail is not None
        person = self.get_person(index)
        hours = self.get_half_day(index)
        half_days = (hours,) if hours else self.detail.begun
        if person:
            return [person.id], half_days
        return [row.id for row in self.people if row.state is not RegistrationState.ABSENT], half_days

    def is_ticked(self, index: Index) -> bool:
        """Return whether all the people of a cell attended all its half-days."""
        assert self.detail is not None
        registration_ids, half_days = self.get_cell_scope(index)
        if not registration_ids or not half_days:
            return False
        attended = self.detail.attended
        return all(set(half_days).issubset(attended[registration_id]) for registration_id in registration_ids)

    def _format_everybody_label(self) -> str:
        has_absent = any(registration.state is RegistrationState.ABSENT for registration in self.people)
        return _("All but the absent") if has_absent else _("Everybody")

    def rowCount(self, parent: Index = QModelIndex()) -> int:
        return 0 if parent.isValid() or self.detail is None else len(self.people) + 1

    def columnCount(self, parent: Index = QModelIndex()) -> int:
        if parent.isValid() or self.detail is None:
            return 0
        return _FIRST_HALF_DAY_COLUMN + len(self.detail.half_days)

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = _ROLE.DisplayRole) -> Any:
        """Return a column's title: name, duration, or the date and hours of a half-day."""
        if role == _ROLE.TextAlignmentRole and section == _NAME_COLUMN:
            return Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter
        if role != _ROLE.DisplayRole or orientation != Qt.Orientation.Horizontal or self.detail is None:
            return None
        if section == _NAME_COLUMN:
            return _("Name")
        if section == _TOTAL_COLUMN:
            return pgettext("half-day", "Length")

        hours = self.detail.half_days[section - _FIRST_HALF_DAY_COLUMN]
        day = hours.compute_date(self.detail.event.starts_on)
        return f"{format_weekday(day)} {format_short_day_month(day)}\n{format_time_range(hours.starts, hours.ends)}"

    def data(self, index: Index, role: int = _ROLE.DisplayRole) -> Any:
        """Return a cell's name, attended duration, attendance tick, tooltip or accessible text."""
        if self.detail is None or not index.isValid():
            return None
        person = self.get_person(index)
        if index.column() == _TOTAL_COLUMN:
            return _format_time_attended(self.detail, person) if role == _ROLE.DisplayRole else None
        if role == _ROLE.CheckStateRole:
            return Qt.CheckState.Checked if self.is_ticked(index) else Qt.CheckState.Unchecked

        name = person.name if person else self._format_everybody_label()
        if index.column() == _NAME_COLUMN:
            if role in (_ROLE.DisplayRole, _ROLE.AccessibleTextRole):
                return name
            if role == _ROLE.ToolTipRole and person:
                return join_details(name, person.organisation_name)
        elif role == _ROLE.AccessibleTextRole:
            return f"{name}, {self.headerData(index.column(), Qt.Orientation.Horizontal)}"
        return None


def _format_time_attended(detail: HalfDaysDetail, person: RegistrationRow | None) -> str:
    """Format the time that a person attended, or her absence; without a person, the length of the whole event."""
    if person and person.state is RegistrationState.ABSENT:
        return event_text.format_registration_state(person, is_over=True)
    attended = detail.attended[person.id] if person else detail.half_days
    return format_total_duration(attended) if attended else ""


class _PresenceDelegate(QStyledItemDelegate):
    """Draw the check boxes and the focus ring of the current cell."""

    def __init__(self, grid: PresenceGrid) -> None:
        super().__init__(grid)
        self._grid = grid

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        look = theme.current()
        cell = QRect(option.rect)
        current_index = self._grid.currentIndex()
        painter.save()

        if index.row() == current_index.row():
            background = "selected"
        elif index.row() == _EVERYBODY_ROW:
            background = "window"
        else:
            background = "surface"
        painter.fillRect(cell, look.color(background))
        painter.fillRect(cell.left(), cell.bottom(), cell.width(), 1, look.color("border"))

        if index.column() != _TOTAL_COLUMN:
            self._paint_tick(painter, cell, index)

        painter.setFont(look.font("bodyb" if index.row() == _EVERYBODY_ROW else "body"))
        if index.column() == _NAME_COLUMN:
            self._paint_name(painter, cell.adjusted(36, 0, -4, 0), index)
        else:
            text_rect = cell.adjusted(4, 0, -4, 0)
            _draw_elided_text(painter, text_rect, index.data() or "", "text2", Qt.AlignmentFlag.AlignHCenter)

        if index == current_index:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(look.color("focus" if self._grid.hasFocus() else "border_strong"), 2))
            painter.drawRoundedRect(cell.adjusted(1, 1, -1, -2), 4, 4)
        painter.restore()

    def _paint_tick(self, painter: QPainter, cell: QRect, index: Index) -> None:
        """Draw a cell's check box, faded if none of its half-days has begun."""
        model = self._grid.presences
        if model.detail is None:
            return

        _registration_ids, half_days = model.get_cell_scope(index)
        has_begun = any(hours in model.detail.begun for hours in half_days)
        tick = indicator_painting.checkbox_pixmap(model.is_ticked(index), self._grid.devicePixelRatioF())
        half_width = round(tick.deviceIndependentSize().width() / 2)
        middle = QPoint(cell.left() + 18, cell.center().y()) if index.column() == _NAME_COLUMN else cell.center()

        painter.setOpacity(1.0 if has_begun else _FUTURE_TICK_OPACITY)
        painter.drawPixmap(middle - QPoint(half_width, half_width), tick)
        painter.setOpacity(1.0)

    def _paint_name(self, painter: QPainter, rect: QRect, index: Index) -> None:
        """Draw a name, followed by the person's organisation if there is room."""
        name = _draw_elided_text(painter, rect, index.data() or "", "text", Qt.AlignmentFlag.AlignLeft)
        person = self._grid.presences.get_person(index)
        rest = rect.adjusted(painter.fontMetrics().horizontalAdvance(name) + 10, 0, 0, 0)
        if person and rest.width() > _MIN_ORGANISATION_WIDTH:
            _draw_elided_text(painter, rest, person.organisation_name, "text2", Qt.AlignmentFlag.AlignLeft)


def _draw_elided_text(painter: QPainter, rect: QRect, text: str, colour_token: str, side: Qt.AlignmentFlag) -> str:
    """Draw a text, shortened to fit, and return what was drawn."""
    elided = painter.fontMetrics().elidedText(text, _ELIDE, rect.width())
    painter.setPen(theme.current().color(colour_token))
    painter.drawText(rect, side | Qt.AlignmentFlag.AlignVCenter, elided)
    return elided


class PresenceGrid(QTableView):
    """Show the attendance grid.

    ``toggled`` carries the cell that was ticked by click or Space; ``moved`` signals a new current cell.
    """

    toggled = Signal(QModelIndex)
    moved = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.presences = PresenceModel()
        self._last_click_x = 0.0

        self.setModel(self.presences)
        self.setItemDelegate(_PresenceDelegate(self))
        self.setAccessibleName(_("Attendance by half-day"))
        self.setSelectionMode(QTableView.SelectionMode.NoSelection)
        self.setHorizontalScrollMode(QTableView.ScrollMode.ScrollPerPixel)
        self.setTabKeyNavigation(False)
        self.setShowGrid(False)

        self.verticalHeader().hide()
        self.verticalHeader().setDefaultSectionSize(theme.current().px(_ROW_HEIGHT))
        self.horizontalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        self.horizontalHeader().setFixedHeight(theme.current().px(_HEADER_HEIGHT))
        self.horizontalHeader().sectionPressed.connect(
            lambda section: self.setCurrentIndex(self.presences.index(_EVERYBODY_ROW, section))
        )
        self.clicked.connect(self._on_clicked)

    def show_detail(self, detail: HalfDaysDetail) -> None:
        """Show new attendance data, keeping the current cell and the scroll position."""
        model = self.presences
        current_index = self.currentIndex()
        row = current_index.row() if current_index.isValid() else _EVERYBODY_ROW
        column = current_index.column() if current_index.isValid() else _FIRST_HALF_DAY_COLUMN
        scrolled = [(bar, bar.value()) for bar in (self.verticalScrollBar(), self.horizontalScrollBar())]

        model.set_detail(detail)
        self.setCurrentIndex(model.index(min(row, model.rowCount() - 1), min(column, model.columnCount() - 1)))
        self.updateGeometries()
        for bar, value in scrolled:
            bar.setValue(value)

    def updateGeometries(self) -> None:
        """Give the name column the width that the other columns leave."""
        px = theme.current().px
        count = self.horizontalHeader().count()
        if count:
            other_widths = [px(_TOTAL_WIDTH)] + [px(_HALF_DAY_WIDTH)] * (count - _FIRST_HALF_DAY_COLUMN)
            name_width = max(px(_NAME_WIDTH), self.viewport().width() - sum(other_widths))
            for section, width in enumerate([name_width, *other_widths]):
                self.setColumnWidth(section, width)
        super().updateGeometries()

    def currentChanged(self, current: Index, previous: Index) -> None:
        """Repaint the grid and emit `moved`."""
        super().currentChanged(current, previous)
        self.viewport().update()
        self.moved.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Emit `toggled` for the current cell on Space."""
        if event.key() != Qt.Key.Key_Space:
            super().keyPressEvent(event)
        elif not event.isAutoRepeat() and self.currentIndex().isValid():
            self.toggled.emit(self.currentIndex())

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Remember the horizontal position of the click."""
        self._last_click_x = event.position().x()
        super().mouseReleaseEvent(event)

    def _on_clicked(self, index: QModelIndex) -> None:
        """Toggle a clicked check box; a click on a name or duration only selects the person."""
        is_in_tick_area = self._last_click_x < self.columnViewportPosition(_NAME_COLUMN) + _TICK_AREA_WIDTH
        if index.column() >= _FIRST_HALF_DAY_COLUMN or (index.column() == _NAME_COLUMN and is_in_tick_area):
            self.toggled.emit(index)

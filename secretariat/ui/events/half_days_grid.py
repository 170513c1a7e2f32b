"""Who attended which half-day, laid out as the sheet that they signed: a line for each person, a column for each."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QPen
from PySide6.QtWidgets import QHeaderView, QStyledItemDelegate, QStyleOptionViewItem, QTableView

from secretariat.base.formats import day_month, time_range, weekday
from secretariat.base.i18n import _, pgettext
from secretariat.events.printing import family_first
from secretariat.events.printing.completion import duration_text
from secretariat.events.rows import RegistrationRow
from secretariat.events.rows.half_days import HalfDaysSheet
from secretariat.events.rules import RegistrationState
from secretariat.events.rules.half_days import Hours
from secretariat.ui import draw, theme
from secretariat.ui.events import words

Index = QModelIndex | QPersistentModelIndex
_ROLE, _CUT = Qt.ItemDataRole, Qt.TextElideMode.ElideRight
_LEAST_BESIDE = 60  # pixels that an organisation needs beside a name
_NAME_WIDTH, _TOTAL_WIDTH, _HALF_DAY_WIDTH, _ROW_HEIGHT = 190, 72, 112, 34


class PresenceModel(QAbstractTableModel):
    """The first line stands for everybody who was not noted as absent; the first column for all half-days that have
    begun, the second tells the hours attended."""

    def __init__(self) -> None:
        super().__init__()
        self.sheet: HalfDaysSheet | None = None
        self.people: list[RegistrationRow] = []

    def show(self, sheet: HalfDaysSheet) -> None:
        """Show another state of things."""
        self.beginResetModel()
        self.sheet, self.people = sheet, sorted(sheet.people, key=family_first)
        self.endResetModel()

    def person(self, index: Index) -> RegistrationRow | None:
        """Whose line a cell is on."""
        return self.people[index.row() - 1] if index.row() > 0 else None

    def half_day(self, index: Index) -> Hours | None:
        """Whose column a cell is in."""
        return self.sheet.half_days[index.column() - 2] if self.sheet and index.column() > 1 else None

    def meant(self, index: Index) -> tuple[list[int], tuple[Hours, ...]]:
        """The registrations and the half-days that a cell stands for."""
        assert self.sheet is not None
        person, hours = self.person(index), self.half_day(index)
        people = [person] if person else [each for each in self.people if each.state is not RegistrationState.ABSENT]
        return [each.id for each in people], (hours,) if hours else self.sheet.begun

    def is_ticked(self, index: Index) -> bool:
        """Whether all that a cell stands for was attended."""
        assert self.sheet is not None
        (people, half_days), attended = self.meant(index), self.sheet.attended
        return bool(people and half_days) and all(hours in attended[each] for each in people for hours in half_days)

    def _everybody(self) -> str:
        is_whole = all(each.state is not RegistrationState.ABSENT for each in self.people)
        return _("Everybody") if is_whole else _("All but the absent")

    def rowCount(self, parent: Index = QModelIndex()) -> int:
        return 0 if parent.isValid() or self.sheet is None else len(self.people) + 1

    def columnCount(self, parent: Index = QModelIndex()) -> int:
        return 0 if parent.isValid() or self.sheet is None else len(self.sheet.half_days) + 2

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = _ROLE.DisplayRole) -> Any:
        if role == _ROLE.TextAlignmentRole and not section:
            return Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter
        if role != _ROLE.DisplayRole or orientation != Qt.Orientation.Horizontal or self.sheet is None:
            return None
        if section < 2:
            return pgettext("half-day", "Length") if section else _("Name")
        hours = self.sheet.half_days[section - 2]
        day = hours.on(self.sheet.event.starts_on)
        return f"{weekday(day)} {day_month(day)}\n{time_range(hours.starts, hours.ends)}"

    def data(self, index: Index, role: int = _ROLE.DisplayRole) -> Any:
        if self.sheet is None or not index.isValid():
            return None
        person = self.person(index)
        name = person.name if person else self._everybody()
        if index.column() == 1:
            attended = self.sheet.attended[person.id] if person else self.sheet.half_days
            said = duration_text(attended) if attended else ""
            if person and person.state is RegistrationState.ABSENT:
                said = words.registration_word(person, True)
            return said if role == _ROLE.DisplayRole else None
        if role == _ROLE.CheckStateRole:
            return Qt.CheckState.Checked if self.is_ticked(index) else Qt.CheckState.Unchecked
        if role == _ROLE.AccessibleTextRole:
            return f"{name}, {self.headerData(index.column(), Qt.Orientation.Horizontal)}" if index.column() else name
        if role == _ROLE.ToolTipRole and person and not index.column():
            return " · ".join(filter(None, (name, person.organisation_name)))
        return name if role == _ROLE.DisplayRole and not index.column() else None


class _Cells(QStyledItemDelegate):
    """Draws the ticks of the program's lists, and a ring around the cell that the keyboard is on."""

    def __init__(self, grid: PresenceGrid) -> None:
        super().__init__(grid)
        self._grid = grid

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        grid, look, cell = self._grid, theme.current(), QRect(option.rect)
        model, current = grid.presences, grid.currentIndex()
        painter.save()
        ground = "selected" if index.row() == current.row() else "surface" if index.row() else "window"
        painter.fillRect(cell, look.color(ground))
        painter.fillRect(cell.left(), cell.bottom(), cell.width(), 1, look.color("border"))
        if index.column() != 1 and model.sheet is not None:
            tick = draw.tick_pixmap(model.is_ticked(index), grid.devicePixelRatioF())
            half = round(tick.deviceIndependentSize().width() / 2)
            painter.setOpacity(1.0 if set(model.meant(index)[1]) & set(model.sheet.begun) else 0.35)
            middle = cell.center() if index.column() else QPoint(cell.left() + 18, cell.center().y())
            painter.drawPixmap(middle - QPoint(half, half), tick)
            painter.setOpacity(1.0)
        room = cell.adjusted(4 if index.column() else 36, 0, -4, 0)
        painter.setFont(look.font("body" if index.row() else "bodyb"))
        painter.setPen(look.color("text2" if index.column() else "text"))
        text = painter.fontMetrics().elidedText(index.data() or "", _CUT, room.width())
        side = Qt.AlignmentFlag.AlignHCenter if index.column() else Qt.AlignmentFlag.AlignLeft
        painter.drawText(room, side | Qt.AlignmentFlag.AlignVCenter, text)
        if not index.column() and (person := model.person(index)):
            room.setLeft(room.left() + painter.fontMetrics().horizontalAdvance(text) + 10)
            if room.width() > _LEAST_BESIDE:
                painter.setPen(look.color("text2"))
                text = painter.fontMetrics().elidedText(person.organisation_name, _CUT, room.width())
                painter.drawText(room, Qt.AlignmentFlag.AlignVCenter, text)
        if index == current:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(look.color("focus" if grid.hasFocus() else "border_strong"), 2))
            painter.drawRoundedRect(cell.adjusted(1, 1, -1, -2), 4, 4)
        painter.restore()


class PresenceGrid(QTableView):
    """``toggled`` gives the cell whose box is clicked, or on which Espace is pressed; ``moved``: another cell."""

    toggled = Signal(QModelIndex)
    moved = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.presences = PresenceModel()
        self._left = 0.0  # of the last click
        self.setModel(self.presences)
        self.setItemDelegate(_Cells(self))
        self.setAccessibleName(_("Who attended which half-day"))
        self.setSelectionMode(QTableView.SelectionMode.NoSelection)
        self.setHorizontalScrollMode(QTableView.ScrollMode.ScrollPerPixel)
        self.setTabKeyNavigation(False)
        self.setShowGrid(False)
        self.verticalHeader().hide()
        self.verticalHeader().setDefaultSectionSize(theme.current().px(_ROW_HEIGHT))
        self.horizontalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        self.horizontalHeader().setFixedHeight(theme.current().px(44))
        self.horizontalHeader().sectionPressed.connect(lambda at: self.setCurrentIndex(self.presences.index(0, at)))
        self.clicked.connect(self._clicked)

    def show_sheet(self, sheet: HalfDaysSheet) -> None:
        """Show who attended what; the keyboard stays on its cell."""
        model, here = self.presences, self.currentIndex()
        row, column = (here.row(), here.column()) if here.isValid() else (0, 2)
        scrolled = [(bar, bar.value()) for bar in (self.verticalScrollBar(), self.horizontalScrollBar())]
        model.show(sheet)
        self.setCurrentIndex(model.index(min(row, model.rowCount() - 1), min(column, model.columnCount() - 1)))
        self.updateGeometries()
        for bar, value in scrolled:
            bar.setValue(value)

    def updateGeometries(self) -> None:
        """Names have the room that the half-days leave."""
        px, count = theme.current().px, self.horizontalHeader().count()
        others = [px(_TOTAL_WIDTH), *[px(_HALF_DAY_WIDTH)] * (count - 2)]
        for at, width in enumerate((max(px(_NAME_WIDTH), self.viewport().width() - sum(others)), *others)[:count]):
            self.setColumnWidth(at, width)
        super().updateGeometries()

    def currentChanged(self, current: Index, previous: Index) -> None:
        super().currentChanged(current, previous)
        self.viewport().update()
        self.moved.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() != Qt.Key.Key_Space:
            super().keyPressEvent(event)
        elif not event.isAutoRepeat() and self.currentIndex().isValid():
            self.toggled.emit(self.currentIndex())

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        self._left = event.position().x()
        super().mouseReleaseEvent(event)

    def _clicked(self, index: QModelIndex) -> None:
        """A click on a name, or on a length, only chooses the person."""
        if index.column() > 1 or (not index.column() and self._left < self.columnViewportPosition(0) + 34):
            self.toggled.emit(index)

"""Edit an event's half-days and attendance, and print the certificates."""

from __future__ import annotations

from collections.abc import Callable
from datetime import time
from pathlib import Path
from typing import Any

from PySide6.QtCore import QAbstractTableModel, QModelIndex, QPersistentModelIndex, QPoint, QRect, QSize, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QPen
from PySide6.QtWidgets import QHeaderView, QStyledItemDelegate, QStyleOptionViewItem, QTableView

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import UserError
from secretariat.core.i18n import _, for_document, ngettext, pgettext
from secretariat.core.locale_formatting import format_short_day_month, format_time_range, format_weekday, join_details
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.features.events.commands.events import SaveHalfDay
from secretariat.features.events.documents.certificates import format_total_duration
from secretariat.features.events.rows.events import HalfDaysDetail, RegistrationRow, last_name_sort_key
from secretariat.features.events.rules.events import EventGroup, RegistrationState
from secretariat.features.events.rules.half_days import HalfDayHours, count_event_days
from secretariat.features.events.ui.shared import event_text
from secretariat.ui import indicator_painting, theme
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.form_frame import FormErrorSummary
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.validated_form_grid import FormWidget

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
_USUAL_HALF_DAYS = ((time(9), time(12, 30)), (time(13, 30), time(17)))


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
        current = self._grid.currentIndex()
        painter.save()

        if index.row() == current.row():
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

        if index == current:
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
        current = self.currentIndex()
        row = current.row() if current.isValid() else _EVERYBODY_ROW
        column = current.column() if current.isValid() else _FIRST_HALF_DAY_COLUMN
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


class HalfDaysDialog(ModalDialog):
    """Edit attendance per half-day; each tick is saved at once as one undo step."""

    def __init__(self, page: Page, event_id: int) -> None:
        super().__init__(page, _("Half-days and attendance"), size=QSize(940, 620))
        self._page = page
        self.context = page.context
        self._event_id = event_id
        self._service = self.context.opened.attendance

        self.grid = PresenceGrid()
        self.problems = FormErrorSummary()
        self.add = button(
            _("Add a half-day…"), icon="plus", on=lambda: self._edit(None), compact=True, needs=Permission.SECRETARIAT
        )
        self.change = button(_("Change the times…"), icon="edit", on=self._change, compact=True)
        self.remove = button(_("Delete"), icon="trash", on=self._remove, compact=True)
        self.hint = label(_("Tick the people who signed."), "small")

        self.body.setContentsMargins(26, 0, 26, 10)
        self.body.setSpacing(8)
        self.body.addLayout(row(self.add, self.change, self.remove, None, self.hint))
        self.body.addWidget(self.problems)
        self.body.addWidget(wrap_in_card(self.grid), 1)
        self.certify = self.add_form_buttons(
            _("Certificates of completion…"), icon="printer", on=self._choose_certificates
        )

        self.grid.toggled.connect(self._toggle)
        self.grid.moved.connect(self._update_buttons)
        self.live = LiveQuery(self, self.context)
        self.live.set_query(
            lambda app: app.attendance.detail(event_id), self._show, on_refused=lambda _gone: self.reject()
        )
        self._update_buttons()
        self.grid.setFocus()

    def _show(self, detail: HalfDaysDetail) -> None:
        self.grid.show_detail(detail)
        count = ngettext("{count} half-day", "{count} half-days", len(detail.half_days))
        guess_hint = "" if detail.is_recorded else _("half-days suggested from the event’s times, to be checked")
        self.set_subtitle(join_details(detail.event.title, count, format_total_duration(detail.half_days), guess_hint))
        self.certify.setVisible(detail.event.group is EventGroup.TRAINING)
        self._update_buttons()

    def _update_buttons(self) -> None:
        """Enable the buttons according to the half-day of the current cell."""
        self.add.setEnabled(self.grid.presences.detail is not None)
        for control in (self.change, self.remove):
            control.setEnabled(self._get_current_half_day() is not None)
        self.hint.setVisible(self.context.can_write(Permission.SECRETARIAT))

    def _get_current_half_day(self) -> HalfDayHours | None:
        return self.grid.presences.get_half_day(self.grid.currentIndex())

    def _run(self, work: Callable[[], object]) -> None:
        self.problems.hide()
        act(self.context, lambda _progress: work(), on_refused=self._show_error, owner=self)

    def _show_error(self, error: UserError) -> None:
        self.problems.show_message(str(error))

    def _toggle(self, index: QModelIndex) -> None:
        model = self.grid.presences
        people, half_days = model.get_cell_scope(index)
        is_present = not model.is_ticked(index)
        if not people:
            self.problems.show_message(_("Nobody has registered yet."))
        elif self.context.check_permission(Permission.SECRETARIAT):
            self._run(lambda: self._service.record_attendance(self._event_id, people, half_days, is_present=is_present))

    @needs(Permission.SECRETARIAT)
    def _remove(self) -> None:
        if (hours := self._get_current_half_day()) is not None:
            self._run(lambda: self._service.remove_half_day(self._event_id, hours))

    @needs(Permission.SECRETARIAT)
    def _change(self) -> None:
        if (hours := self._get_current_half_day()) is not None:
            self._edit(hours)

    @needs(Permission.SECRETARIAT)
    def _edit(self, hours: HalfDayHours | None) -> None:
        if (detail := self.grid.presences.detail) is not None:
            self.problems.hide()
            open_half_day_form(self._page, detail, hours, over=self)

    def _choose_certificates(self) -> None:
        """Offer all certificates, or only the selected person's, which is sent to one firm."""
        detail = self.grid.presences.detail
        person = self.grid.presences.get_person(self.grid.currentIndex())
        count = sum(map(bool, detail.attended.values())) if detail else 0
        if detail is None or person is None or not detail.attended[person.id] or count < 2:
            self.print_certificates(None)
            return

        menu = PlainMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        first = menu.addAction(_("For all {count} trainees", count=count), lambda: self.print_certificates(None))
        menu.addAction(_("For {name} only", name=person.name), lambda: self.print_certificates(person))
        menu.popup(self.certify.mapToGlobal(QPoint(0, -menu.sizeHint().height() - 2)))
        menu.setActiveAction(first)

    def print_certificates(self, person: RegistrationRow | None) -> None:
        """Open the print preview of one person's certificate, or of all if ``person`` is None."""
        detail = self.grid.presences.detail
        only = person.id if person else None
        if detail is None:
            return

        title = _("Certificate of completion")
        name = " ".join(filter(None, (title, person.name if person else "", detail.event.title)))
        self.problems.hide()

        def write(target: Path, progress: Progress) -> int:
            return self._service.write_certificates(self._event_id, target, only=only, progress=progress)

        preview_print(
            self.context, self, write, title=title, file_name=f"{for_document(name)}.pdf", progress_title=title
        )


def open_half_day_form(
    page: Page, detail: HalfDaysDetail, hours: HalfDayHours | None, *, over: ModalDialog | None = None
) -> None:
    """Open the form of a half-day; a new one defaults to the first free morning or afternoon."""
    event = detail.event
    form = FormWidget(page.context)
    form.add_date("starts_on", _("Date"), tense=DateTense.EITHER, span=6, required=True)
    form.add_time("starts", _("Start"), span=3, required=True)
    form.add_time("ends", _("End"), span=3, required=True)

    def build_command(values: dict[str, Any]) -> SaveHalfDay:
        return SaveHalfDay(event_id=event.id, replaces=hours, **values)

    initial = hours or _find_free_half_day(detail)
    draft_name = f"half-day-{event.id}"
    if hours:
        draft_name += f"-{hours.day}-{hours.starts:%H%M}"

    dialog = FormDialog(
        page,
        form,
        title=_("Half-day times") if hours else _("New half-day"),
        subtitle=event.title,
        verb=_("Save"),
        make=build_command,
        send=page.context.opened.attendance.save_half_day,
        size=QSize(600, 260),
        draft_name=draft_name,
        over=over,
    )
    if initial is None:
        dialog.begin({"starts_on": event.ends_on})
    else:
        dialog.begin(
            {"starts_on": initial.compute_date(event.starts_on), "starts": initial.starts, "ends": initial.ends}
        )


def _find_free_half_day(detail: HalfDaysDetail) -> HalfDayHours | None:
    """Return the event's first usual morning or afternoon that overlaps none of its half-days."""
    for day in range(count_event_days(detail.event.starts_at, detail.event.ends_at)):
        for starts, ends in _USUAL_HALF_DAYS:
            hours = HalfDayHours(day, starts, ends)
            if not any(hours.overlaps(existing) for existing in detail.half_days):
                return hours
    return None

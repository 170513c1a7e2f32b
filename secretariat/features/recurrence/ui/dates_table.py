"""List the planned dates with checkboxes and a theme column edited like a spreadsheet."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QApplication, QLineEdit

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import NOTHING
from secretariat.features.recurrence.rules import WEEK
from secretariat.features.recurrence.rules.date_conflicts import PlannedOccurrence
from secretariat.features.recurrence.rules.date_proposals import RepeatMode
from secretariat.features.recurrence.text import describe_date_issues, summarize_date_issue
from secretariat.features.recurrence.ui import repeat_dialog_labels as recurrence_text
from secretariat.ui.widgets.basic_controls import label, with_accessible_name
from secretariat.ui.widgets.table_checkable import CheckableTableView
from secretariat.ui.widgets.table_column import TableColumn, checkbox_column
from secretariat.ui.widgets.table_model import RowTableModel

if TYPE_CHECKING:
    from secretariat.features.recurrence.ui.repeat_dialog_state import RecurrencePlan

_THEME_COLUMN = 2
_STEPS = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}
_WEEKS = {Qt.Key.Key_Left: -WEEK, Qt.Key.Key_Right: WEEK}
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


class PlannedDatesTable(CheckableTableView):
    """Edit a plan's lines; emit ``edited`` after each change and ``ended`` on Enter in the last line.

    ``field`` edits the current line's theme. The Left key moves to the date, where Space ticks the line.
    """

    edited = Signal()
    ended = Signal()

    def __init__(self) -> None:
        self.plan: RecurrencePlan | None = None
        self._heading_by_id: dict[str, tuple[int, str]] = {}
        self._field: QLineEdit | None = None
        super().__init__(RowTableModel(self._build_columns()), _is_ticked, row_height=32, name=_("Dates"))
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.horizontalHeader().setSectionsMovable(False)
        self.field = self._field = with_accessible_name(QLineEdit(self.viewport()), _("Theme"))
        self.field.hide()
        self._prefix_label = label("", "muted")
        self._prefix_label.setParent(self.field)
        self._editing_id, self._is_filling = "", False
        self.field.installEventFilter(self)
        self.field.textEdited.connect(self._on_theme_typed)
        self.ticked.connect(self._set_ticks)
        self.current_changed.connect(self._show_field)
        self.verticalScrollBar().valueChanged.connect(self._position_field)
        self.horizontalHeader().sectionResized.connect(self._position_field)

    def _build_columns(self) -> tuple[TableColumn, ...]:
        return (
            checkbox_column(_is_ticked),
            TableColumn(
                key="day",
                title=lambda: _("Date"),
                kind="strong",
                width=150,
                is_sortable=False,
                text=lambda line: (
                    NOTHING if line.request.model.is_assembly else recurrence_text.format_planned_date(line.day)
                ),
                tone=lambda line: "" if line.is_ticked else "text3",
            ),
            TableColumn(
                key="theme",
                title=lambda: recurrence_text.format_theme_column_title(self.plan) if self.plan else "",
                text=self._format_theme,
                tone=self._tone,
                tip=self._format_theme,
                width=240,
                min_width=140,
                stretch=1,
                is_sortable=False,
            ),
            TableColumn(
                key="remark",
                title=lambda: _("That day"),
                kind="icon_text",
                text=summarize_date_issue,
                tip=describe_date_issues,
                sign=lambda line: recurrence_text.get_remark_icon(line)[0],
                tone=lambda line: recurrence_text.get_remark_icon(line)[1],
                width=250,
                min_width=140,
                stretch=1,
                is_sortable=False,
            ),
        )

    def _format_theme(self, line: PlannedOccurrence) -> str:
        assert self.plan is not None
        theme = self.plan.theme(line).strip()
        if line.duplicate is not None and not line.is_ticked:
            return (
                line.duplicate.title
                if self.plan.mode is RepeatMode.SEASON
                else line.request.pattern.extract_theme(line.duplicate.title)
            )
        if self.plan.mode is RepeatMode.SEASON:
            return line.request.pattern.title(theme) + ("…" if line.request.lacks_theme else "")
        return theme or (recurrence_text.format_theme_placeholder(line) if line.is_ticked else NOTHING)

    def _tone(self, line: PlannedOccurrence) -> str:
        assert self.plan is not None
        has_theme = (
            not line.request.lacks_theme if self.plan.mode is RepeatMode.SEASON else bool(line.request.theme.strip())
        )
        return "" if has_theme and line.is_ticked else "text3"

    # Interface used by the dialog

    def set_plan(self, plan: RecurrencePlan) -> None:
        """Show a plan, with a season's groups collapsed, and go to the first visible empty theme."""
        self.plan, self._editing_id, model = plan, "", self.rows_model()
        model.replace(())
        model.set_group((lambda line: self._heading_by_id[line.id]) if plan.mode is RepeatMode.SEASON else None)
        self.show_lines()
        for row_index in reversed(model.heading_lines()):
            below = model.row_at(row_index + 1)
            if (
                below is not None
                and below.id not in plan.flagged_ids
                and len(plan.lines) > len(model.heading_lines()) > 1
            ):
                model.set_group_collapsed(row_index, True)
        visible = [
            (row_index, line) for row_index in range(model.rowCount()) if (line := model.row_at(row_index)) is not None
        ]
        lacking = [row_index for row_index, line in visible if line.awaits_theme]
        self._go_to(next(iter(lacking or [row_index for row_index, _line in visible]), 0))
        if not lacking and plan.draft():  # when resuming a draft, do not start on a theme already typed
            remaining = (line.id for line in self._list_in_display_order() if line.awaits_theme)
            self._select_line(next(remaining, ""))
        self.horizontalHeader().viewport().update()

    def show_lines(self) -> None:
        """Refresh the rows, keeping the current line selected and visible."""
        assert self.plan is not None
        current, model = self.current_row(), self.rows_model()
        closed = {
            _strip_heading_count(model.heading_at(row_index))
            for row_index in model.heading_lines()
            if self._is_closed(row_index)
        }
        self._heading_by_id = recurrence_text.build_group_headings(self.plan)
        self._is_filling = True
        model.replace(self.plan.lines)
        # a heading whose count changed has lost its folded state
        for row_index in reversed(model.heading_lines()):
            model.set_group_collapsed(row_index, _strip_heading_count(model.heading_at(row_index)) in closed)
        if current is not None:
            self._select_line(current.id)
        self._is_filling = False
        self._show_field()
        self.horizontalHeader().viewport().update()

    def focus_editor(self) -> None:
        """Focus the current line's theme field, or the table if there is none."""
        (self if self.field.isHidden() else self.field).setFocus(Qt.FocusReason.OtherFocusReason)

    def move_to(self, day: date) -> None:
        """Move the current line to another date."""
        line = self.current_row()
        if self.plan is not None and line is not None and not line.request.model.is_assembly:
            self.plan.move(line, day)
            self._refresh_and_emit()

    # Changes

    def _refresh_and_emit(self) -> None:
        self.show_lines()
        self.edited.emit()

    def _set_ticks(self, lines: list[PlannedOccurrence], is_ticked: bool) -> None:
        if self.plan is not None:
            self.plan.set_ticked(list(lines), is_ticked)
            self._refresh_and_emit()

    def shown_rows(self) -> tuple[PlannedOccurrence, ...]:
        """Return the lines that the header checkbox affects: collapsed ones too, but no duplicates."""
        lines: tuple[PlannedOccurrence, ...] = self.rows_model().rows
        return tuple(line for line in lines if line.is_ticked or not (line.duplicate or line.request.model.is_assembly))

    def _on_theme_typed(self, text: str) -> None:
        line = self.current_row()
        if self.plan is not None and line is not None:
            if self.plan.set_theme(line, text):
                self.show_lines()
            self.edited.emit()

    # The field

    def _show_field(self, _line: object = None) -> None:
        if self._is_filling:  # no row is current during a refresh; keep the editor as it is
            return
        line = self.current_row()
        if self.plan is None or line is None or line.request.model.is_assembly:
            if self.field.hasFocus():
                self.setFocus()
            self.field.hide()
            self._editing_id = ""
            return
        if line.id != self._editing_id:
            self._editing_id = line.id
            self.field.setText(self.plan.theme(line))
            self.field.selectAll()
        self.field.setPlaceholderText(recurrence_text.format_theme_placeholder(line))
        self.field.setAccessibleDescription(
            f"{recurrence_text.format_planned_date(line.day)}. {describe_date_issues(line)}"
        )
        prefix = line.request.pattern.prefix if self.plan.mode is RepeatMode.SEASON else ""
        self._prefix_label.setVisible(bool(prefix))
        self._position_field(prefix=prefix)
        self.field.show()

    def _position_field(self, *_changed: int, prefix: str | None = None) -> None:
        row_index = self.currentIndex().row()
        if self._field is None or row_index < 0:
            return
        field, prefix_label = self._field, self._prefix_label
        field.setGeometry(
            self.columnViewportPosition(_THEME_COLUMN) - 2,
            self.rowViewportPosition(row_index),
            self.columnWidth(_THEME_COLUMN),
            self.rowHeight(row_index),
        )
        if prefix is not None:
            prefix_label.setAccessibleName(prefix)
        metrics = prefix_label.fontMetrics()
        prefix_label.setText(
            metrics.elidedText(prefix_label.accessibleName(), Qt.TextElideMode.ElideRight, field.width() * 3 // 5)
        )
        width = metrics.horizontalAdvance(prefix_label.text()) + 2 if prefix_label.text() else 0
        prefix_label.setGeometry(10, 2, width, field.height() - 4)
        field.setTextMargins(width, 0, 0, 0)

    # Keyboard and mouse

    def _is_closed(self, row_index: int) -> bool:
        model = self.rows_model()
        return model.is_collapsed(model.heading_at(row_index) or "")

    def _go_to(self, row_index: int) -> None:
        index = self.model().index(row_index, 1)
        if self.rows_model().row_at(row_index) is None:
            self.selectionModel().clearSelection()
        self.setCurrentIndex(index)
        self.scrollTo(index)
        self._show_field()

    def _select_line(self, line_id: str) -> None:
        """Make a line current, expanding its group."""
        model = self.rows_model()
        if model.line_of(line_id) < 0 and line_id in self._heading_by_id:
            for row_index in model.heading_lines():
                if model.heading_at(row_index) == self._heading_by_id[line_id][1]:
                    model.set_group_collapsed(row_index, False)
                    break
        if (row_index := model.line_of(line_id)) >= 0:
            self._go_to(row_index)

    def _list_in_display_order(self) -> list[PlannedOccurrence]:
        """Return all lines in the order they have with every group expanded."""
        assert self.plan is not None
        is_season = self.plan.mode is RepeatMode.SEASON
        return sorted(self.plan.lines, key=lambda line: self._heading_by_id[line.id][0] if is_season else 0)

    def _find_next_line(self) -> PlannedOccurrence | None:
        """Return the next line for Enter, skipping duplicates and, in a season, lines that need no attention."""
        assert self.plan is not None
        plan, model, current = self.plan, self.rows_model(), self.current_row()
        lines = self._list_in_display_order()
        if current is not None:
            lines = lines[[line.id for line in lines].index(current.id) + 1 :]
        elif lines:
            title = model.heading_at(max(0, self.currentIndex().row()))
            lines = lines[
                next(
                    (row_index for row_index, line in enumerate(lines) if self._heading_by_id[line.id][1] == title), 0
                ) :
            ]
        if plan.mode is RepeatMode.SEASON:
            lines = [line for line in lines if line.id in plan.flagged_ids or line.awaits_theme]
        return next((line for line in lines if line.is_ticked or line.duplicate is None or line.themeless_draft), None)

    def _handle_key(self, event: QKeyEvent) -> bool:
        """Handle the keys common to the table and the theme field; return whether the key was consumed."""
        key, modifiers = Qt.Key(event.key()), event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier
        line = self.current_row()
        if modifiers == Qt.KeyboardModifier.AltModifier and key in _WEEKS:
            if line is not None:
                self.move_to(line.day + _WEEKS[key])
        elif modifiers or self.plan is None:
            return False
        elif key in _STEPS:
            is_typing = self.field.hasFocus() or self.field.isHidden()
            self._go_to(min(max(self.currentIndex().row() + _STEPS[key], 0), self.rows_model().rowCount() - 1))
            if is_typing:
                self.focus_editor()
        elif key in _ENTER:
            if not event.isAutoRepeat():
                self._go_to_next_line()
        else:
            return False
        return True

    def _go_to_next_line(self) -> None:
        following = self._find_next_line()
        if following is None:
            self.ended.emit()
        else:
            self._select_line(following.id)
            self.focus_editor()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Handle the theme field's keys: Left at the start leaves it, Space when empty toggles the row."""
        if watched is not self._field or event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return super().eventFilter(watched, event)
        if self._handle_key(event):
            return True
        is_at_start = not self.field.cursorPosition() and not self.field.hasSelectedText()
        if event.key() == Qt.Key.Key_Left and is_at_start:
            self.setFocus()
            return True
        if event.key() == Qt.Key.Key_Space and not self.field.text():
            self._toggle(self.currentIndex().row())
            return True
        return False

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Start editing the theme on a typed character, Right or F2."""
        if self._handle_key(event):
            return
        is_letter = event.text().isprintable() and bool(event.text().strip())
        if is_letter and self.plan is not None and self.field.isHidden() and self._find_next_line() is not None:
            self._go_to_next_line()  # typing on a heading or an assembly starts the next theme
        # the dialog handles Ctrl+Enter; Delete does nothing
        if event.key() in _ENTER or event.key() == Qt.Key.Key_Delete:
            event.ignore()
        elif not self.field.isHidden() and (is_letter or event.key() in (Qt.Key.Key_Right, Qt.Key.Key_F2)):
            self.field.setFocus()
            if is_letter:
                self.field.selectAll()
                QApplication.sendEvent(self.field, event)
        else:
            super().keyPressEvent(event)
            self._show_field()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Move the theme field to the clicked row."""
        super().mousePressEvent(event)
        self._show_field()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Focus the theme field after a click in or beyond its column."""
        super().mouseReleaseEvent(event)
        if self.columnAt(event.position().toPoint().x()) >= _THEME_COLUMN:
            self.focus_editor()


def _is_ticked(line: PlannedOccurrence) -> bool:
    return line.is_ticked


def _strip_heading_count(heading: str | None) -> str:
    return (heading or "").rpartition(" · ")[0]

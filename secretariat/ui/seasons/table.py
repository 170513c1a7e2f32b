"""The list of dates: ticks at the left, and a column of themes that is typed down as in a spreadsheet."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent
from PySide6.QtWidgets import QApplication, QLineEdit

from secretariat.base.formats import NOTHING
from secretariat.base.i18n import _
from secretariat.seasons.phrases import in_full, in_short
from secretariat.seasons.rules import WEEK
from secretariat.seasons.rules.judging import Line
from secretariat.seasons.rules.plans import Way
from secretariat.ui.seasons import words
from secretariat.ui.widgets.basics import label, named
from secretariat.ui.widgets.columns import Column, tick_column
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_ticked import TickedRowsView

if TYPE_CHECKING:
    from secretariat.ui.seasons.plan import Plan

_THEME = 2
_STEPS = {Qt.Key.Key_Up: -1, Qt.Key.Key_Down: 1}
_WEEKS = {Qt.Key.Key_Left: -WEEK, Qt.Key.Key_Right: WEEK}
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)


class DatesView(TickedRowsView):
    """Shows and changes a plan. ``edited`` after each change, ``ended`` when Entrée finds no further line.

    The cursor is in ``field``, on the theme of the current line; ← leaves it for the date, where Space ticks.
    """

    edited = Signal()
    ended = Signal()

    def __init__(self) -> None:
        self.plan: Plan | None = None
        self._headings_of: dict[str, tuple[int, str]] = {}
        self._field: QLineEdit | None = None
        super().__init__(RowsModel(self._columns()), _is_ticked, row_height=32, name=_("Dates"))
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAsNeeded)
        self.horizontalHeader().setSectionsMovable(False)
        self.field = self._field = named(QLineEdit(self.viewport()), _("Theme"))
        self.field.hide()
        self._beginning = label("", "muted")
        self._beginning.setParent(self.field)
        self._typed_in, self._is_filling = "", False
        self.field.installEventFilter(self)
        self.field.textEdited.connect(self._typed_theme)
        self.ticked.connect(self._set_ticks)
        self.current_changed.connect(self._show_field)
        self.verticalScrollBar().valueChanged.connect(self._place_field)
        self.horizontalHeader().sectionResized.connect(self._place_field)

    def _columns(self) -> tuple[Column, ...]:
        return (
            tick_column(_is_ticked),
            Column(
                key="day",
                title=lambda: _("Date"),
                kind="strong",
                width=150,
                is_sortable=False,
                text=lambda line: NOTHING if line.wish.model.is_assembly else words.line_day(line.day),
                tone=lambda line: "" if line.is_ticked else "text3",
            ),
            Column(
                key="theme",
                title=lambda: words.theme_title(self.plan) if self.plan else "",
                text=self._said,
                tone=self._tone,
                tip=self._said,
                width=240,
                min_width=140,
                stretch=1,
                is_sortable=False,
            ),
            Column(
                key="remark",
                title=lambda: _("That day"),
                kind="icon_text",
                text=in_short,
                tip=in_full,
                sign=lambda line: words.sign(line)[0],
                tone=lambda line: words.sign(line)[1],
                width=250,
                min_width=140,
                stretch=1,
                is_sortable=False,
            ),
        )

    def _said(self, line: Line) -> str:
        assert self.plan is not None
        theme = self.plan.theme(line).strip()
        if line.twin is not None and not line.is_ticked:
            return line.twin.title if self.plan.way is Way.SEASON else line.wish.habit.theme(line.twin.title)
        if self.plan.way is Way.SEASON:
            return line.wish.habit.title(theme) + ("…" if line.wish.lacks_theme else "")
        return theme or (words.lacking(line) if line.is_ticked else NOTHING)

    def _tone(self, line: Line) -> str:
        assert self.plan is not None
        is_said = not line.wish.lacks_theme if self.plan.way is Way.SEASON else bool(line.wish.theme.strip())
        return "" if is_said and line.is_ticked else "text3"

    # What the dialog asks

    def begin(self, plan: Plan) -> None:
        """Show the lines of a plan from their top, those of a season under closed headings; go to the first empty
        theme in sight."""
        self.plan, self._typed_in, model = plan, "", self.rows_model()
        model.replace(())
        model.set_group((lambda line: self._headings_of[line.id]) if plan.way is Way.SEASON else None)
        self.show_lines()
        for at in reversed(model.heading_lines()):
            below = model.row_at(at + 1)
            if below is not None and below.id not in plan.watched and len(plan.lines) > len(model.heading_lines()) > 1:
                model.fold_group(at, True)
        shown = [(at, line) for at in range(model.rowCount()) if (line := model.row_at(at)) is not None]
        lacking = [at for at, line in shown if line.awaits_theme]
        self._go_to(next(iter(lacking or [at for at, _line in shown]), 0))
        if not lacking and plan.draft():  # who comes back goes on, and does not type over a theme
            left = (line.id for line in self._in_order() if line.awaits_theme)
            self._reach(next(left, ""))
        self.horizontalHeader().viewport().update()

    def show_lines(self) -> None:
        """Show the lines as they are now; the current one stays so, and in sight."""
        assert self.plan is not None
        current, model = self.current_row(), self.rows_model()
        closed = {_name(model.heading_at(at)) for at in model.heading_lines() if self._is_closed(at)}
        self._headings_of = words.headings(self.plan)
        self._is_filling = True
        model.replace(self.plan.lines)
        for at in reversed(model.heading_lines()):  # a heading whose count changed is another one
            model.fold_group(at, _name(model.heading_at(at)) in closed)
        if current is not None:
            self._reach(current.id)
        self._is_filling = False
        self._show_field()
        self.horizontalHeader().viewport().update()

    def take_cursor(self) -> None:
        """Into the theme of the current line, where there is one."""
        (self if self.field.isHidden() else self.field).setFocus(Qt.FocusReason.OtherFocusReason)

    def move_to(self, day: date) -> None:
        """Put the current line on another day."""
        line = self.current_row()
        if self.plan is not None and line is not None and not line.wish.model.is_assembly:
            self.plan.move(line, day)
            self._changed()

    # Changes

    def _changed(self) -> None:
        self.show_lines()
        self.edited.emit()

    def _set_ticks(self, lines: list[Line], is_ticked: bool) -> None:
        if self.plan is not None:
            self.plan.tick(list(lines), is_ticked)
            self._changed()

    def shown_rows(self) -> tuple[Line, ...]:
        """What the box of the header is for: lines under a closed heading too, none that would be made twice."""
        lines: tuple[Line, ...] = self.rows_model().rows
        return tuple(line for line in lines if line.is_ticked or not (line.twin or line.wish.model.is_assembly))

    def _typed_theme(self, text: str) -> None:
        line = self.current_row()
        if self.plan is not None and line is not None:
            if self.plan.set_theme(line, text):
                self.show_lines()
            self.edited.emit()

    # The field

    def _show_field(self, _line: object = None) -> None:
        if self._is_filling:  # the current line is none for a moment, and the cursor stays where it is
            return
        line = self.current_row()
        if self.plan is None or line is None or line.wish.model.is_assembly:
            if self.field.hasFocus():
                self.setFocus()
            self.field.hide()
            self._typed_in = ""
            return
        if line.id != self._typed_in:
            self._typed_in = line.id
            self.field.setText(self.plan.theme(line))
            self.field.selectAll()
        self.field.setPlaceholderText(words.lacking(line))
        self.field.setAccessibleDescription(f"{words.line_day(line.day)}. {in_full(line)}")
        beginning = line.wish.habit.beginning if self.plan.way is Way.SEASON else ""
        self._beginning.setVisible(bool(beginning))
        self._place_field(beginning=beginning)
        self.field.show()

    def _place_field(self, *_changed: int, beginning: str | None = None) -> None:
        at = self.currentIndex().row()
        if self._field is None or at < 0:
            return
        field, said = self._field, self._beginning
        field.setGeometry(
            self.columnViewportPosition(_THEME) - 2,
            self.rowViewportPosition(at),
            self.columnWidth(_THEME),
            self.rowHeight(at),
        )
        if beginning is not None:
            said.setAccessibleName(beginning)
        metrics = said.fontMetrics()
        said.setText(metrics.elidedText(said.accessibleName(), Qt.TextElideMode.ElideRight, field.width() * 3 // 5))
        width = metrics.horizontalAdvance(said.text()) + 2 if said.text() else 0
        said.setGeometry(10, 2, width, field.height() - 4)
        field.setTextMargins(width, 0, 0, 0)

    # Keyboard and mouse

    def _is_closed(self, at: int) -> bool:
        model = self.rows_model()
        return model.is_folded(model.heading_at(at) or "")

    def _go_to(self, at: int) -> None:
        index = self.model().index(at, 1)
        if self.rows_model().row_at(at) is None:
            self.selectionModel().clearSelection()
        self.setCurrentIndex(index)
        self.scrollTo(index)
        self._show_field()

    def _reach(self, line_id: str) -> None:
        """Make a line current, opening its heading."""
        model = self.rows_model()
        if model.line_of(line_id) < 0 and line_id in self._headings_of:
            for at in model.heading_lines():
                if model.heading_at(at) == self._headings_of[line_id][1]:
                    model.fold_group(at, False)
                    break
        if (at := model.line_of(line_id)) >= 0:
            self._go_to(at)

    def _in_order(self) -> list[Line]:
        """All lines as they stand once every heading is open."""
        assert self.plan is not None
        is_season = self.plan.way is Way.SEASON
        return sorted(self.plan.lines, key=lambda line: self._headings_of[line.id][0] if is_season else 0)

    def _next(self) -> Line | None:
        """Where Entrée leads: over what is there already; in a season, to what is to be looked at or typed."""
        assert self.plan is not None
        plan, model, current = self.plan, self.rows_model(), self.current_row()
        lines = self._in_order()
        if current is not None:
            lines = lines[[line.id for line in lines].index(current.id) + 1 :]
        elif lines:
            title = model.heading_at(max(0, self.currentIndex().row()))
            lines = lines[next((at for at, line in enumerate(lines) if self._headings_of[line.id][1] == title), 0) :]
        if plan.way is Way.SEASON:
            lines = [line for line in lines if line.id in plan.watched or line.awaits_theme]
        return next((line for line in lines if line.is_ticked or line.twin is None or line.unnamed), None)

    def _answer(self, event: QKeyEvent) -> bool:
        """The keys that mean the same on the date and in the theme."""
        key, held = Qt.Key(event.key()), event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier
        line = self.current_row()
        if held == Qt.KeyboardModifier.AltModifier and key in _WEEKS:
            if line is not None:
                self.move_to(line.day + _WEEKS[key])
        elif held or self.plan is None:
            return False
        elif key in _STEPS:
            is_typing = self.field.hasFocus() or self.field.isHidden()
            self._go_to(min(max(self.currentIndex().row() + _STEPS[key], 0), self.rows_model().rowCount() - 1))
            if is_typing:
                self.take_cursor()
        elif key in _ENTER:
            if not event.isAutoRepeat():
                self._go_on()
        else:
            return False
        return True

    def _go_on(self) -> None:
        following = self._next()
        if following is None:
            self.ended.emit()
        else:
            self._reach(following.id)
            self.take_cursor()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if watched is not self._field or event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return super().eventFilter(watched, event)
        if self._answer(event):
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
        if self._answer(event):
            return
        is_letter = event.text().isprintable() and bool(event.text().strip())
        if is_letter and self.plan is not None and self.field.isHidden() and self._next() is not None:
            self._go_on()  # what is typed on a heading or an assembly is the first theme below it
        if event.key() in _ENTER or event.key() == Qt.Key.Key_Delete:  # Ctrl+Entrée is the dialog's; Suppr nobody's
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
        super().mousePressEvent(event)
        self._show_field()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        super().mouseReleaseEvent(event)
        if self.columnAt(event.position().toPoint().x()) >= _THEME:
            self.take_cursor()


def _is_ticked(line: Line) -> bool:
    return line.is_ticked


def _name(heading: str | None) -> str:
    return (heading or "").rpartition(" · ")[0]

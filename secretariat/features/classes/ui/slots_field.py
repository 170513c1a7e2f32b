"""Provide the field of a class's weekly lessons."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from contextlib import suppress
from itertools import pairwise
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_weekday_number
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.dues.rules.classes import Slot
from secretariat.features.dues.text.class_phrases import format_slots
from secretariat.ui.widgets.autocomplete import make_completer
from secretariat.ui.widgets.basic_controls import (
    button,
    column,
    icon_button,
    make_placeholder_edit,
    row,
    with_accessible_name,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import TimeEdit

_BLANK_LINE = (None, "", "", "")


class SlotLine(QWidget):
    """The day, the hours and the place of one lesson."""

    changed = Signal()
    removed = Signal(object)

    def __init__(self, places: Collection[str]) -> None:
        super().__init__()
        days = [(weekday, capitalise_first(format_weekday_number(weekday))) for weekday in range(7)]
        self.weekday = with_accessible_name(ComboField([(None, _("Day…")), *days]), _("Day"), width=130)
        self.starts = with_accessible_name(TimeEdit(), _("Start"), width=96)
        self.starts.setPlaceholderText(_("Start"))
        self.ends = with_accessible_name(TimeEdit(), _("End"), width=96)
        self.ends.setPlaceholderText(_("End"))
        self.place = make_placeholder_edit(_("Place"))
        self.place.setCompleter(make_completer(sorted(places), self.place, _("Place")))
        self.remove = icon_button("x", _("Remove this lesson"), on=lambda: self.removed.emit(self))

        self.setLayout(row(self.weekday, self.starts, self.ends, (self.place, 1), self.remove))
        self.setFocusProxy(self.weekday)
        self.weekday.activated.connect(self.changed)
        for edit in (self.starts, self.ends):
            edit.value_changed.connect(self.changed)
        self.place.textEdited.connect(self.changed)

    def read_slot(self) -> Slot | None:
        """Return the lesson, or None if the line is blank. Raises ``UserError`` for a wrong time or a missing day."""
        starts = self.starts.checked_value()
        ends = self.ends.checked_value()
        place = self.place.text().strip()
        if self.weekday.value() is not None:
            return Slot(weekday=self.weekday.value(), starts=starts, ends=ends, place=place)
        if starts or ends or place:
            raise UserError(N_("Choose the day of each lesson."))
        return None

    def show_slot(self, slot: Slot) -> None:
        self.weekday.set_value(slot.weekday)
        self.starts.set_value(slot.starts)
        self.ends.set_value(slot.ends)
        self.place.setText(slot.place)

    def get_raw_input(self) -> list[Any]:
        return [self.weekday.value(), self.starts.text(), self.ends.text(), self.place.text()]

    def set_raw_input(self, raw_input: Sequence[Any]) -> None:
        weekday, *texts = raw_input
        self.weekday.set_value(weekday)
        for edit, text in zip((self.starts, self.ends, self.place), texts, strict=True):
            edit.setText(text)


class SlotsField(QWidget):
    """One line for each weekly lesson, and always at least one. ``places`` are suggested while typing."""

    value_changed = Signal()

    def __init__(self, places: Collection[str]) -> None:
        super().__init__()
        self._places = places
        self.lines: list[SlotLine] = []
        self.add = button(_("Add a day"), "link", icon="plus", compact=True, on=self._add_blank_line)
        self._line_layout = column()
        self.setLayout(column(self._line_layout, row(self.add, None), spacing=4))
        self._set_line_count(1)

    def value(self) -> tuple[Slot, ...]:
        """Return the lessons; none while a line is invalid."""
        with suppress(UserError):
            return self.checked_value()
        return ()

    def checked_value(self) -> tuple[Slot, ...]:
        return tuple(slot for line in self.lines if (slot := line.read_slot()))

    def set_value(self, slots: Sequence[Slot]) -> None:
        self._set_line_count(len(slots))
        self.lines[0].set_raw_input(_BLANK_LINE)
        for line, slot in zip(self.lines, slots, strict=False):
            line.show_slot(slot)

    def describe_value(self) -> str:
        return format_slots(self.value())

    def get_raw_input(self) -> tuple[list[Any], ...]:
        return tuple(line.get_raw_input() for line in self.lines)

    def set_raw_input(self, raw_input: Sequence[Sequence[Any]]) -> None:
        self._set_line_count(len(raw_input))
        for line, line_input in zip(self.lines, raw_input, strict=False):
            line.set_raw_input(line_input)

    def _set_line_count(self, count: int) -> None:
        while len(self.lines) > max(count, 1):
            line = self.lines.pop()
            self._line_layout.removeWidget(line)
            line.hide()
            line.deleteLater()

        while len(self.lines) < max(count, 1):
            line = SlotLine(self._places)
            line.changed.connect(self.value_changed)
            line.removed.connect(self._remove_line)
            self._line_layout.addWidget(line)
            # A new line comes before the button that added it.
            controls: list[QWidget] = [line.weekday, line.starts, line.ends, line.place, line.remove, self.add]
            for first, second in pairwise([*(other.remove for other in self.lines[-1:]), *controls]):
                QWidget.setTabOrder(first, second)
            self.lines.append(line)
        self.setFocusProxy(self.lines[0].weekday)

    def _add_blank_line(self) -> None:
        self._set_line_count(len(self.lines) + 1)
        self.lines[-1].show()
        self.lines[-1].setFocus()
        self.value_changed.emit()

    def _remove_line(self, removed: SlotLine) -> None:
        self.set_raw_input([line.get_raw_input() for line in self.lines if line is not removed] or [_BLANK_LINE])
        self.lines[-1].setFocus()
        self.value_changed.emit()

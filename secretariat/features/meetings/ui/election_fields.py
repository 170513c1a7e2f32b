"""Provide the controls of the election dialog."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QComboBox, QWidget

from secretariat.features.committees.rules import PROTOCOL_ORDER, MandateFunction, format_offices_title
from secretariat.ui.widgets.filter_chips import SegmentedControl
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.name_picker import NamePicker


class OfficeField(QComboBox):
    """Choose a usual office, or type another one."""

    def __init__(self) -> None:
        super().__init__()
        self.setEditable(True)
        self.setInsertPolicy(QComboBox.InsertPolicy.NoInsert)
        self.addItem("")
        self.addItems(
            [format_offices_title([office], "") for office in PROTOCOL_ORDER if office is not MandateFunction.LEADER]
        )

    def value(self) -> str:
        return self.currentText().strip()

    def set_value(self, value: str | None) -> None:
        self.setEditText(value or "")

    def wheelEvent(self, event: Any) -> None:
        event.ignore()  # The wheel scrolls the form.


class SegmentedField(SegmentedControl):
    """Choose among (value, text) options with one click. An option without text stands for no answer."""

    value_changed = Signal(str)

    def __init__(self, options: Sequence[tuple[Any, str]]) -> None:
        super().__init__([(str(value), text) for value, text in options], stretch=True)
        self._values = {str(value): value for value, _text in options}
        for part in self._buttons.values():
            part.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # A click leaves the cursor in the name being typed.
            part.setVisible(bool(part.text()))
        self.chosen.connect(self.value_changed)

    def value(self) -> Any:
        return self._values[self.current()]

    def set_value(self, value: object) -> None:
        if part := self._buttons.get(str(value)):
            part.setChecked(True)


class EnterKeyFilter(QObject):
    """Call ``on_enter`` when Enter is pressed in a field, after accepting its suggestion if it shows one."""

    def __init__(self, field: QWidget, on_enter: Callable[[], None]) -> None:
        super().__init__(field)
        self._on_enter = on_enter
        field.installEventFilter(self)
        if isinstance(field, NamePicker):
            field.returnPressed.connect(on_enter)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if not isinstance(event, QKeyEvent) or event.type() != QEvent.Type.KeyPress:
            return False
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter) or is_submit_key(event) or event.isAutoRepeat():
            return False
        if isinstance(watched, NamePicker):
            watched.keyPressEvent(event)
        else:
            self._on_enter()
        return True

"""Give Enter its own action in one field of a form."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.name_picker import NamePicker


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

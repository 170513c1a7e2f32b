"""Provide the field of a form that names a file."""

from collections.abc import Sequence
from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QPushButton

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext


class FileButton(QPushButton):
    """Choose a file; the value is its path, or an empty string. ``filters`` are (label, patterns) pairs."""

    value_changed = Signal(object)

    def __init__(
        self, context: UiContext, title: str, current_name: str, filters: Sequence[tuple[str, str]] = ()
    ) -> None:
        super().__init__()
        self._context = context
        self._title = title
        self._current_name = current_name
        self._filters = filters
        self.setProperty("kind", "secondary")
        self.setAutoDefault(False)
        self.setMinimumWidth(120)  # a long file name must not widen the form
        self.set_value("")
        self.clicked.connect(self._choose)

    def value(self) -> str:
        return self._path

    def set_value(self, path: str) -> None:
        self._path = path
        self.setText((Path(path).name or self._current_name or _("Choose a file…")).replace("&", "&&"))

    def _choose(self) -> None:
        if path := self._context.ask_open(self, self._title, self._filters):
            self.set_value(str(path))
            self.value_changed.emit(path)

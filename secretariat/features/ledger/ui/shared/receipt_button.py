"""Let the user choose the file that supports a transaction."""

from pathlib import Path

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QPushButton

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext


class ReceiptButton(QPushButton):
    """Choose a file; the value is its path, or an empty string."""

    value_changed = Signal(object)

    def __init__(self, context: UiContext, current_name: str) -> None:
        super().__init__()
        self._context = context
        self._current_name = current_name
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
        if path := self._context.ask_open(self, _("Attach a receipt")):
            self.set_value(str(path))
            self.value_changed.emit(path)

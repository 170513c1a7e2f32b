"""Provide the table in which bank lines or cheques are ticked."""

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent

from secretariat.features.bank.ui.key_hints import ENTER_KEYS
from secretariat.ui.widgets.table_checkable import CheckableTableView


class BankTickTable(CheckableTableView):
    """Show rows with check boxes, and emit ``submitted`` on Enter."""

    submitted = Signal()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() not in ENTER_KEYS:
            super().keyPressEvent(event)
        elif not event.isAutoRepeat():
            self.submitted.emit()

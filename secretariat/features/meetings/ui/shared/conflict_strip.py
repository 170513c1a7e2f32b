"""Let the user choose between their text and one that a colleague saved in the meantime."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QApplication, QTextEdit

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext
from secretariat.ui.widgets.basic_controls import button
from secretariat.ui.widgets.result_strip import ResultStrip


class TextConflictStrip(ResultStrip):
    """Show why a text was not saved. ``resolved`` emits whether the user's text replaces the stored one."""

    resolved = Signal(bool)

    def __init__(self, context: UiContext, editor: QTextEdit) -> None:
        super().__init__("warn", "")
        self._context = context
        self._editor = editor
        self.take_theirs = button(_("Keep theirs"), compact=True, on=self._take_theirs)
        self.keep_mine = button(_("Keep mine"), compact=True, on=lambda: self.resolved.emit(True))
        self.add_action(self.take_theirs)
        self.add_action(self.keep_mine)
        self.resolved.connect(lambda _keeps_mine: editor.setFocus())

    def show_conflict(self, has_conflict: bool) -> None:
        message = _("This document was changed in the meantime.") if has_conflict else ""
        self.set_result("warn", message, _("Your version is still below. Keeping it replaces the other one."))

    def _take_theirs(self) -> None:
        QApplication.clipboard().setText(self._editor.toPlainText())
        self.resolved.emit(False)
        self._context.notify(_("Your text was copied. Paste it with Ctrl+V if you need it."))

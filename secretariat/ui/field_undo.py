"""Make Ctrl+Z in a field undo whichever came last: the typing, or a saved action."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QMetaObject, QObject
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QApplication, QLineEdit, QPlainTextEdit, QTextEdit, QWidget
from shiboken6 import isValid


class UndoKeyRouter(QObject):
    """Pass Ctrl+Z to the window when a field has no recent typing. Qt's fields would always consume it."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self._is_typed = False
        self._connection: QMetaObject.Connection | None = None
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._on_focus_changed)

    def reset(self) -> None:
        """Note that an action was saved or undone, so that earlier typing is no longer the latest change."""
        self._is_typed = False

    def _on_focus_changed(self, previous: QWidget | None, focused: QWidget | None) -> None:
        if self._connection is not None:
            QObject.disconnect(self._connection)
            self._connection = None
        if previous is not None and isValid(previous):
            previous.removeEventFilter(self)
            self._is_typed = self._is_typed or _has_history(previous)

        if isinstance(focused, QLineEdit):
            self._connection = focused.textEdited.connect(self._on_text_edited)
        if isinstance(focused, (QLineEdit, QPlainTextEdit, QTextEdit)):
            focused.installEventFilter(self)

    def _on_text_edited(self) -> None:
        self._is_typed = True

    def eventFilter(self, field: QObject, event: QEvent) -> bool:
        """Leave the undo and redo shortcuts to the window when the field has no typing to undo."""
        if event.type() != QEvent.Type.ShortcutOverride or not isinstance(event, QKeyEvent):
            return False
        if not (event.matches(QKeySequence.StandardKey.Undo) or event.matches(QKeySequence.StandardKey.Redo)):
            return False
        if self._is_typed or _has_history(field):
            return False
        event.ignore()  # let the window's undo action handle it
        return True


def _has_history(field: QObject) -> bool:
    """Return whether a multi-line editor has its own undo history, which clearing it discards."""
    if not isinstance(field, (QPlainTextEdit, QTextEdit)):
        return False
    text = field.document()
    return not text.isUndoRedoEnabled() or text.isUndoAvailable() or text.isRedoAvailable()

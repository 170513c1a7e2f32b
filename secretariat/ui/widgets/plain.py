"""Buttons and menus that show names as they were typed: Qt would take « & » for the mark of a key, and hide it."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QDialog, QMenu, QPushButton

_KEYPAD = Qt.KeyboardModifier.KeypadModifier


class PlainButton(QPushButton):
    """A button whose text is what people read."""

    def __init__(self, text: str = "") -> None:
        super().__init__(_shown(text))
        self._is_aimed_at = False

    def setText(self, text: str) -> None:
        super().setText(_shown(text))

    def text(self) -> str:
        return super().text().replace("&&", "&")

    def keyReleaseEvent(self, event: QKeyEvent) -> None:
        # Not by the reason of the focus: Qt says « Tab » too when it hands on that of something that is hidden.
        self._is_aimed_at |= event.key() in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab)
        super().keyReleaseEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        self._is_aimed_at = False
        super().focusOutEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Entrée presses the button that one went to by Tab, not one that was clicked a while ago. On « Annuler » it
        cancels: in a dialog, Qt would press the main button instead."""
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not event.isAutoRepeat()
        is_meant = self._is_aimed_at or isinstance(self.window(), QDialog)
        if is_enter and is_meant and not event.modifiers() & ~_KEYPAD:
            self.click()
        else:
            super().keyPressEvent(event)


class PlainMenu(QMenu):
    """A menu whose actions are named by texts that people read."""

    def addAction(self, *args: Any) -> Any:
        return super().addAction(*(_shown(each) if isinstance(each, str) else each for each in args))


def _shown(text: str) -> str:
    return text.replace("&", "&&")

"""Buttons and menus that show names as they were typed: Qt would take « & » for the mark of a key, and hide it."""

from __future__ import annotations

from typing import Any, cast

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QFocusEvent, QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QAbstractButton, QDialog, QMenu, QPushButton, QWidget

from secretariat.ui.icons import refresh_icon

_KEYPAD = Qt.KeyboardModifier.KeypadModifier
_ON_PURPOSE = (Qt.FocusReason.OtherFocusReason, Qt.FocusReason.ShortcutFocusReason)


class PlainButton(QPushButton):
    """A button whose text is what people read."""

    def __init__(self, text: str = "") -> None:
        super().__init__(_shown(text))
        self._is_aimed_at = self._was_bared = False
        self._wait: QTimer | None = None

    def setText(self, text: str) -> None:
        """The gap beside a pictogram leaves with the words, and comes back with them."""
        had_words = bool(super().text())
        super().setText(_shown(text))
        if had_words != bool(text) and (had_words or self._was_bared):
            self._was_bared = True
            refresh_icon(self)

    def text(self) -> str:
        return super().text().replace("&&", "&")

    def keyReleaseEvent(self, event: QKeyEvent) -> None:
        # Not by the reason of the focus: Qt says « Tab » too when it hands on that of something that is hidden.
        self._is_aimed_at |= event.key() in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab)
        super().keyReleaseEvent(event)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Given the keyboard on purpose, it is meant once a key struck twice is over."""
        if event.reason() in _ON_PURPOSE:
            if self._wait is None:
                self._wait = QTimer(self, singleShot=True)
                self._wait.timeout.connect(self._aim)
            self._wait.start(QGuiApplication.styleHints().mouseDoubleClickInterval())
        super().focusInEvent(event)

    def _aim(self) -> None:
        self._is_aimed_at = True

    def focusOutEvent(self, event: QFocusEvent) -> None:
        self._is_aimed_at = False
        if self._wait is not None:
            self._wait.stop()
        super().focusOutEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Entrée presses the button that one went or was led to, not one that was clicked a while ago. On « Annuler »
        it cancels: in a dialog, Qt would press the main button instead."""
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not event.isAutoRepeat()
        is_meant = self._is_aimed_at or isinstance(self.window(), QDialog)
        if is_enter and is_meant and not event.modifiers() & ~_KEYPAD:
            self.click()
        else:
            super().keyPressEvent(event)


def opening_line(widget: QWidget | None) -> QAbstractButton | None:
    """The widget, if it is a line, a tile or a card: these only open something, and Entrée may do so at once."""
    is_line = isinstance(widget, QAbstractButton) and not isinstance(widget, PlainButton) and not widget.isCheckable()
    return cast("QAbstractButton", widget) if is_line else None


class PlainMenu(QMenu):
    """A menu whose actions are named by texts that people read."""

    def addAction(self, *args: Any) -> Any:
        return super().addAction(*(_shown(each) if isinstance(each, str) else each for each in args))


def _shown(text: str) -> str:
    return text.replace("&", "&&")

"""Provide a button and a menu that show « & » literally instead of as a mnemonic."""

from __future__ import annotations

from typing import Any

from PySide6.QtCore import QEvent, Qt, QTimer
from PySide6.QtGui import QActionEvent, QFocusEvent, QGuiApplication, QKeyEvent
from PySide6.QtWidgets import QAbstractButton, QDialog, QMenu, QPushButton, QWidget

from secretariat.core.roles import Permission
from secretariat.ui.icons import refresh_icon
from secretariat.ui.permissions import get_permission, restrict

_KEYPAD = Qt.KeyboardModifier.KeypadModifier
_DELIBERATE_FOCUS_REASONS = (Qt.FocusReason.OtherFocusReason, Qt.FocusReason.ShortcutFocusReason)


class PlainButton(QPushButton):
    """Show a button's text literally, and accept Enter when it was focused deliberately."""

    def __init__(self, text: str = "") -> None:
        super().__init__(_escape_ampersands(text))
        self._accepts_enter = False
        self._was_text_cleared = False
        self._enter_timer: QTimer | None = None

    def setText(self, text: str) -> None:
        """Set the text, and add or remove the gap next to the icon accordingly."""
        had_text = bool(super().text())
        super().setText(_escape_ampersands(text))
        if had_text != bool(text) and (had_text or self._was_text_cleared):
            self._was_text_cleared = True
            refresh_icon(self)

    def text(self) -> str:
        return super().text().replace("&&", "&")

    def keyReleaseEvent(self, event: QKeyEvent) -> None:
        """Let Enter click the button once it has been reached with Tab."""
        # The focus reason is unreliable: Qt also reports Tab when the focus leaves a widget that was hidden.
        if event.key() in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab):
            self._accepts_enter = True
        super().keyReleaseEvent(event)

    def focusInEvent(self, event: QFocusEvent) -> None:
        """Accept Enter after a deliberate focus change, once the interval of a double press has passed."""
        if event.reason() in _DELIBERATE_FOCUS_REASONS:
            if self._enter_timer is None:
                self._enter_timer = QTimer(self, singleShot=True)
                self._enter_timer.timeout.connect(self._enable_enter)
            self._enter_timer.start(QGuiApplication.styleHints().mouseDoubleClickInterval())
        super().focusInEvent(event)

    def _enable_enter(self) -> None:
        self._accepts_enter = True

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Stop accepting Enter as a click."""
        self._accepts_enter = False
        if self._enter_timer is not None:
            self._enter_timer.stop()
        super().focusOutEvent(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Click on Enter if the button was focused deliberately, not merely clicked earlier.

        In a dialog, Enter on « Annuler » cancels, where Qt would press the default button.
        """
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and not event.isAutoRepeat()
        is_deliberate = self._accepts_enter or isinstance(self.window(), QDialog)
        if is_enter and is_deliberate and not event.modifiers() & ~_KEYPAD:
            self.click()
        else:
            super().keyPressEvent(event)


def as_navigation_button(widget: QWidget | None) -> QAbstractButton | None:
    """Return the widget if it is a clickable row, tile or card, else None.

    These only open something, so Enter may click them at once.
    """
    if isinstance(widget, QAbstractButton) and not isinstance(widget, PlainButton) and not widget.isCheckable():
        return widget
    return None


class PlainMenu(QMenu):
    """Show the texts of a menu's actions literally, without mnemonics."""

    is_group = False  # a submenu whose entries make sense without its title

    def add_group(self, title: str) -> PlainMenu:
        """Add a submenu of related actions, to keep this menu to eight entries. It is hidden while it is empty."""
        group = PlainMenu(_escape_ampersands(title), self)
        group.is_group = True
        self.addMenu(group).setVisible(False)
        return group

    def actionEvent(self, event: QActionEvent) -> None:
        super().actionEvent(event)
        if self.is_group and event.type() == QEvent.Type.ActionAdded and not event.action().isSeparator():
            self.menuAction().setVisible(True)

    def addAction(self, *args: Any, needs: Permission | None = None) -> Any:
        """Add an action. Its callback gets no argument, and ``needs`` is by default the callback's permission."""
        call = args[-1] if callable(args[-1]) else None
        parts = args if call is None else args[:-1]
        action = super().addAction(*(_escape_ampersands(part) if isinstance(part, str) else part for part in parts))
        if call is not None:
            action.triggered.connect(lambda _checked=False: call())
        if permission := needs or get_permission(call):
            restrict(permission, action)
        return action


def _escape_ampersands(text: str) -> str:
    return text.replace("&", "&&")


def strip_menu_markup(text: str) -> str:
    """Return a menu label without its mnemonic and final ellipsis."""
    return text.replace("&&", "\0").replace("&", "").replace("\0", "&").rstrip("…")

"""The digit that a key of the top row stands for, also on a French keyboard, where it is typed without Shift."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QGuiApplication, QIntValidator, QKeyEvent

from secretariat.ui.sitting.entry import LARGEST
from secretariat.ui.widgets.values import TypedOver

FRENCH_TOP_ROW = "&é\"'(-è_çà"
"""What the keys 1 to 9, then 0, write without Shift on a French keyboard."""

_DIGITS = "1234567890"
_X11_FIRST = 10
_WINDOWS_DIGITS = range(0x30, 0x3A)


def typed_digit(event: QKeyEvent, platform: str | None = None) -> str:
    """The digit a key stands for, empty when it stands for none; ``platform`` is Qt's name of it.

    Where the key itself is not known its character tells, but for « - », which may come from the number pad.
    """
    text = event.text()
    if len(text) == 1 and text in _DIGITS:
        return text
    if event.modifiers() != Qt.KeyboardModifier.NoModifier:
        return ""
    if (platform or QGuiApplication.platformName()) == "windows":
        key = event.nativeVirtualKey()
        if key:
            return chr(key) if key in _WINDOWS_DIGITS else ""
    elif event.nativeScanCode():
        at = event.nativeScanCode() - _X11_FIRST
        return _DIGITS[at] if 0 <= at < len(_DIGITS) else ""
    at = FRENCH_TOP_ROW.find(text) if len(text) == 1 and text != "-" else -1
    return _DIGITS[at] if at >= 0 else ""


def as_digit(event: QKeyEvent) -> QKeyEvent:
    """The same key for a field that takes nothing but digits."""
    digit = typed_digit(event)
    if not digit or digit == event.text():
        return event
    return QKeyEvent(event.type(), Qt.Key(ord(digit)), Qt.KeyboardModifier.NoModifier, digit, event.isAutoRepeat())


class CountField(TypedOver):
    """A number of votes; ``moved`` by 1 for Entrée and ↓, by -1 for ↑. Where Entrée ``ends`` the count, by 0."""

    moved = Signal(object, int)
    ends = False

    def __init__(self, name: str, width: int = 72) -> None:
        super().__init__()
        self.setProperty("count", True)
        self.setAccessibleName(name)
        self.setValidator(QIntValidator(0, LARGEST, self))
        self.setAlignment(Qt.AlignmentFlag.AlignRight)
        self.setFixedWidth(width)

    @property
    def number(self) -> int:
        return int(self.text() or 0)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter) and self.ends:
            self.moved.emit(self, 0)
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Down):
            self.moved.emit(self, 1)
        elif event.key() == Qt.Key.Key_Up:
            self.moved.emit(self, -1)
        elif event.text().isalpha() and not typed_digit(event):
            event.ignore()  # letters belong to the sitting
        else:
            super().keyPressEvent(as_digit(event))

"""A scanner types wherever the cursor is: no field keeps the code of a card, and its Entrée presses nothing."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from functools import cache

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent, QTextCursor, QWindow
from PySide6.QtWidgets import QApplication, QComboBox, QLineEdit, QPlainTextEdit, QTextEdit, QWidget
from shiboken6 import isValid

_READS = "reads_codes"
_LONGEST = 200
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)
_SHIFTS = (Qt.Key.Key_Shift, Qt.Key.Key_CapsLock, Qt.Key.Key_AltGr, Qt.Key.Key_Control, Qt.Key.Key_Alt)

PutBack = Callable[[str], None]
"""Takes what was typed since out of a field."""


class TakesScans:
    """A part of the window that is given what is scanned within it, outside the fields that read codes."""

    def take_scan(self, code: str) -> bool:
        """Do what a code means here; false leaves it to the part around this one."""
        return False


def read_codes(field: QLineEdit, *, reads: bool = True) -> None:
    """This field knows what to do with a code, or leaves it to the part around it after all."""
    field.setProperty(_READS, reads)


@cache
def watch_scans() -> QObject:
    """From now on, in all windows."""
    app = QApplication.instance()
    assert isinstance(app, QApplication)
    return _Watch(app)


class _Watch(QObject):
    def __init__(self, app: QApplication) -> None:
        super().__init__(app)
        self._typed: deque[tuple[str, PutBack]] = deque(maxlen=_LONGEST)
        app.focusWindowChanged.connect(self._follow)
        self._follow(app.focusWindow())

    def _follow(self, window: QWindow | None) -> None:
        if window is not None:
            window.installEventFilter(self)  # once only, however often it is asked for

    def eventFilter(self, _window: QObject, event: QEvent) -> bool:
        kind = event.type()
        if kind == QEvent.Type.MouseButtonPress:
            self._typed.clear()
        if kind != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent) or event.key() in _SHIFTS:
            return False
        focus, text = QApplication.focusWidget() or QApplication.activeWindow(), event.text()
        if len(text) == 1 and text.isprintable():
            self._typed.append((text, _way_back(focus)))
            return False
        typed = list(self._typed)
        self._typed.clear()
        return event.key() in _ENTER and focus is not None and not focus.property(_READS) and _hand_on(typed, focus)


def _hand_on(typed: list[tuple[str, PutBack]], focus: QWidget) -> bool:
    """Give the code that keys end with to the nearest part that takes it; whether there is one."""
    from secretariat.association.rules.codes import split_code

    before, code = split_code("".join(sign for sign, _put_back in typed))
    if not code:
        return False
    typed[len(before)][1](code)
    around: QWidget | None = focus
    while around is not None and not (isinstance(around, TakesScans) and around.take_scan(code)):
        around = around.parentWidget()
    return True


def _way_back(field: QWidget | None) -> PutBack:
    """What makes a field as it is now, with its selection."""
    if field is not None and isinstance(owner := field.window().parentWidget(), QComboBox):
        field = owner  # its list is open
    if isinstance(field, QLineEdit):
        text, length = field.text(), field.selectionLength()
        start = field.selectionStart() if length else field.cursorPosition()

        def put_line_back(_typed: str) -> None:
            if isValid(field):
                field.selectAll()
                field.insert(text)  # as if it was typed: drafts follow
                field.setSelection(start, length)

        return put_line_back
    if isinstance(field, (QPlainTextEdit, QTextEdit)):
        selected = field.textCursor().selection()

        def put_text_back(typed: str) -> None:
            if isValid(field):
                cursor = field.textCursor()
                cursor.movePosition(QTextCursor.MoveOperation.Left, QTextCursor.MoveMode.KeepAnchor, len(typed))
                if cursor.selectedText() == typed:
                    cursor.removeSelectedText()
                    cursor.insertFragment(selected)

        return put_text_back
    if isinstance(field, QComboBox):
        chosen = field.currentIndex()

        def choose_again(_typed: str) -> None:
            if isValid(field) and field.currentIndex() != chosen:
                field.setCurrentIndex(chosen)
                field.activated.emit(chosen)

        return choose_again
    return lambda _typed: None

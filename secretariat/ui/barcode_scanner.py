"""Intercept barcode scanner input, so that a card code stays in no field and its Enter presses nothing."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from functools import cache

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent, QTextCursor, QWindow
from PySide6.QtWidgets import QApplication, QComboBox, QLineEdit, QPlainTextEdit, QTextEdit, QWidget
from shiboken6 import isValid

_ACCEPTS_SCANS_PROPERTY = "reads_codes"
_MAX_BUFFERED_KEYS = 200
_ENTER = (Qt.Key.Key_Return, Qt.Key.Key_Enter)
_MODIFIER_KEYS = (Qt.Key.Key_Shift, Qt.Key.Key_CapsLock, Qt.Key.Key_AltGr, Qt.Key.Key_Control, Qt.Key.Key_Alt)

FieldRestorer = Callable[[str], None]
"""Restores a field, given the text typed into it since."""


class ScanHandler:
    """Receive the codes scanned within this widget, except in fields that accept scans themselves."""

    def handle_scan(self, code: str) -> bool:
        """Handle a scanned code; return False to pass it to the parent widget."""
        return False


def set_accepts_scans(field: QLineEdit, *, accepts: bool = True) -> None:
    """Set whether a field receives scanned codes itself instead of passing them to its parents."""
    field.setProperty(_ACCEPTS_SCANS_PROPERTY, accepts)


@cache
def install_scan_filter() -> QObject:
    """Start intercepting barcode scans in all windows."""
    app = QApplication.instance()
    assert isinstance(app, QApplication)
    return _ScanFilter(app)


class _ScanFilter(QObject):
    def __init__(self, app: QApplication) -> None:
        super().__init__(app)
        self._typed: deque[tuple[str, FieldRestorer]] = deque(maxlen=_MAX_BUFFERED_KEYS)
        app.focusWindowChanged.connect(self._on_focus_window_changed)
        self._on_focus_window_changed(app.focusWindow())

    def _on_focus_window_changed(self, window: QWindow | None) -> None:
        if window is not None:
            window.installEventFilter(self)  # Qt installs the same filter only once

    def eventFilter(self, _window: QObject, event: QEvent) -> bool:
        kind = event.type()
        if kind == QEvent.Type.MouseButtonPress:
            self._typed.clear()
        if kind != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent) or event.key() in _MODIFIER_KEYS:
            return False
        focus = QApplication.focusWidget() or QApplication.activeWindow()
        text = event.text()
        if len(text) == 1 and text.isprintable():
            self._typed.append((text, _snapshot_field(focus)))
            return False
        typed = list(self._typed)
        self._typed.clear()
        return (
            event.key() in _ENTER
            and focus is not None
            and not focus.property(_ACCEPTS_SCANS_PROPERTY)
            and _dispatch_scan(typed, focus)
        )


def _dispatch_scan(typed: list[tuple[str, FieldRestorer]], focus: QWidget) -> bool:
    """Pass the code that ends the typed keys to the nearest handler; return False if there is no code."""
    from secretariat.core.signed_qr_codes import split_scanned_code

    before, code = split_scanned_code("".join(char for char, _restore in typed))
    if not code:
        return False
    typed[len(before)][1](code)
    widget: QWidget | None = focus
    while widget is not None and not (isinstance(widget, ScanHandler) and widget.handle_scan(code)):
        widget = widget.parentWidget()
    return True


def _snapshot_field(field: QWidget | None) -> FieldRestorer:
    """Return a function that restores a field's current content and selection."""
    if field is not None and isinstance(owner := field.window().parentWidget(), QComboBox):
        field = owner  # the combo box's popup is open
    if isinstance(field, QLineEdit):
        text = field.text()
        length = field.selectionLength()
        start = field.selectionStart() if length else field.cursorPosition()

        def restore_line_edit(_typed: str) -> None:
            if isValid(field):
                field.selectAll()
                field.insert(text)  # counts as typing, so that drafts are updated
                field.setSelection(start, length)

        return restore_line_edit
    if isinstance(field, (QPlainTextEdit, QTextEdit)):
        selected = field.textCursor().selection()

        def restore_text_edit(typed: str) -> None:
            if isValid(field):
                cursor = field.textCursor()
                cursor.movePosition(QTextCursor.MoveOperation.Left, QTextCursor.MoveMode.KeepAnchor, len(typed))
                if cursor.selectedText() == typed:
                    cursor.removeSelectedText()
                    cursor.insertFragment(selected)

        return restore_text_edit
    if isinstance(field, QComboBox):
        chosen = field.currentIndex()

        def restore_combo_box(_typed: str) -> None:
            if isValid(field) and field.currentIndex() != chosen:
                field.setCurrentIndex(chosen)
                field.activated.emit(chosen)

        return restore_combo_box
    return lambda _typed: None

"""A scanner types wherever the cursor is: no field of a sitting keeps the code of a card."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent, QTextCursor
from PySide6.QtWidgets import QApplication, QLineEdit, QPlainTextEdit, QWidget

from secretariat.association.rules.codes import split_code
from secretariat.ui.sitting.people import PersonField


class StrayScans(QObject):
    """``scanned`` gives a code that ended in a text field of ``page``; the field is then as it was before."""

    scanned = Signal(str)

    def __init__(self, page: QWidget) -> None:
        super().__init__(page)
        self._page = page
        self._replaced = "", ""  # what stood before the selection that was typed over last, and that selection
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._follow)

    def _follow(self, _before: QWidget | None, now: QWidget | None) -> None:
        self._replaced = "", ""
        is_text = isinstance(now, (QLineEdit, QPlainTextEdit)) and not isinstance(now, PersonField)
        if now is not None and is_text and self._page.isAncestorOf(now):
            now.installEventFilter(self)  # once only, however often it is asked for

    def eventFilter(self, field: QObject, event: QEvent) -> bool:
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        assert isinstance(field, (QLineEdit, QPlainTextEdit))
        before, selected, after = _parts(field)
        if event.key() not in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            if selected:
                self._replaced = before, selected
            return False
        kept, code = split_code(before)
        if code:
            _write(field, kept + self._replaced[1] * (self._replaced[0] == kept), after)
            self._replaced = "", ""
            self.scanned.emit(code)
        return bool(code)


def _parts(field: QLineEdit | QPlainTextEdit) -> tuple[str, str, str]:
    """What stands before the selection or the cursor, in it, and after it."""
    if isinstance(field, QLineEdit):
        text, start = field.text(), field.selectionStart() if field.hasSelectedText() else field.cursorPosition()
        end = start + field.selectionLength()
    else:
        text, start, end = field.toPlainText(), field.textCursor().selectionStart(), field.textCursor().selectionEnd()
    units = text.encode("utf-16-le", "surrogatepass")  # Qt counts an emoji twice
    cuts = (units[: 2 * start], units[2 * start : 2 * end], units[2 * end :])
    before, selected, after = (each.decode("utf-16-le", "surrogatepass") for each in cuts)
    return before, selected, after


def _write(field: QLineEdit | QPlainTextEdit, before: str, after: str) -> None:
    """As if it had been typed, with the cursor between the two."""
    field.selectAll()
    if isinstance(field, QLineEdit):
        field.insert(after)
        field.home(False)
        field.insert(before)
    else:
        field.insertPlainText(after)
        field.moveCursor(QTextCursor.MoveOperation.Start)
        field.insertPlainText(before)

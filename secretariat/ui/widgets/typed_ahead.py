"""Letters that are typed for a field that is not there yet."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QWidget

_GIVING_UP = (QEvent.Type.MouseButtonPress, QEvent.Type.Shortcut)


class TypedAhead(QObject):
    """Keeps what is typed in the window of a page from :meth:`begin` to :meth:`take`; Échap, a click or a shortcut
    ends it."""

    def __init__(self, page: QWidget) -> None:
        super().__init__(page)
        self._page, self._text = page, ""

    def begin(self) -> None:
        """From now on letters reach nothing else."""
        self._text = ""
        if (application := QApplication.instance()) is not None:
            application.installEventFilter(self)

    def take(self) -> str:
        """What was typed; letters go their usual way again."""
        self._stop()
        text, self._text = self._text, ""
        return text

    def _stop(self) -> None:
        if (application := QApplication.instance()) is not None:
            application.removeEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() in _GIVING_UP:
            self._stop()
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent) or not isinstance(watched, QWidget):
            return False
        if event.key() == Qt.Key.Key_Escape or watched.window() is not self._page.window() or self._page.isHidden():
            self._stop()
            return False
        if event.key() == Qt.Key.Key_Backspace:
            self._text = self._text[:-1]
        elif event.text().isprintable():
            self._text += event.text()
        return True

"""Keys that are struck for a field that is not there yet."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QWidget

_GIVING_UP = (QEvent.Type.MouseButtonPress, QEvent.Type.Shortcut)


class TypedAhead(QObject):
    """Keeps the keys of a page from :meth:`begin` on, to strike them again once the cursor is where they were meant."""

    def __init__(self, page: QWidget) -> None:
        super().__init__(page)
        self._page, self._is_waiting = page, False
        self.keys: list[QKeyEvent] = []

    def begin(self, *, anywhere: bool = False) -> None:
        """The page has the cursor and asks :meth:`keeps`; or keys are taken ``anywhere`` in its window, until Échap,
        a click or a shortcut."""
        self.keys, self._is_waiting = [], True
        if not anywhere:
            self._page.setFocus()
        elif (application := QApplication.instance()) is not None:
            application.installEventFilter(self)

    def keeps(self, event: QKeyEvent) -> bool:
        """Keep a key if it has to wait; Échap never does."""
        is_kept = self._is_waiting and event.key() != Qt.Key.Key_Escape
        if is_kept:
            self.keys.append(event.clone())
        return is_kept

    def replay(self) -> None:
        """Strike them again, each where the cursor then is."""
        keys = self.keys
        self.drop()
        for key in keys:
            QApplication.sendEvent(self._page.focusWidget() or self._page, key)

    def drop(self) -> None:
        """Forget them; keys go their usual way again."""
        self._stop()
        self.keys = []

    def _stop(self) -> None:
        self._is_waiting = False
        if (application := QApplication.instance()) is not None:
            application.removeEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() in _GIVING_UP:
            self._stop()
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent) or not isinstance(watched, QWidget):
            return False
        if event.key() == Qt.Key.Key_Escape or watched.window() is not self._page.window() or self._page.isHidden():
            self._stop()
        return self.keeps(event)

"""Buffer the keys typed for a field that is not shown yet."""

from __future__ import annotations

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QWidget

_CANCEL_EVENTS = (QEvent.Type.MouseButtonPress, QEvent.Type.Shortcut)


class KeystrokeBuffer(QObject):
    """Buffer a page's key presses from :meth:`begin`, and replay them once the target field has the focus."""

    def __init__(self, page: QWidget) -> None:
        super().__init__(page)
        self._page = page
        self._is_waiting = False
        self.keys: list[QKeyEvent] = []

    def begin(self, *, anywhere: bool = False) -> None:
        """Start buffering keys.

        By default the page takes the focus and must call :meth:`buffer_key`. With ``anywhere``, keys are captured in
        the whole window until Escape, a click or a shortcut.
        """
        self.keys = []
        self._is_waiting = True
        if not anywhere:
            self._page.setFocus()
        elif (application := QApplication.instance()) is not None:
            application.installEventFilter(self)

    def buffer_key(self, event: QKeyEvent) -> bool:
        """Store a key press while buffering, and return whether it was stored. Escape never is."""
        is_kept = self._is_waiting and event.key() != Qt.Key.Key_Escape
        if is_kept:
            self.keys.append(event.clone())
        return is_kept

    def replay(self) -> None:
        """Stop buffering and send each stored key to the widget that then has the focus."""
        keys = self.keys
        self.discard()
        for key in keys:
            QApplication.sendEvent(self._page.focusWidget() or self._page, key)

    def discard(self) -> None:
        """Stop buffering and discard the stored keys."""
        self._stop()
        self.keys = []

    def _stop(self) -> None:
        self._is_waiting = False
        if (application := QApplication.instance()) is not None:
            application.removeEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Buffer key presses, stopping on Escape or when the user moves elsewhere."""
        if event.type() in _CANCEL_EVENTS:
            self._stop()
        if event.type() != QEvent.Type.KeyPress or not isinstance(event, QKeyEvent) or not isinstance(watched, QWidget):
            return False
        if event.key() == Qt.Key.Key_Escape or watched.window() is not self._page.window() or self._page.isHidden():
            self._stop()
        return self.buffer_key(event)

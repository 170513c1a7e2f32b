"""One gesture, one act: the second click of a double click presses nothing, nor does a button whose work is under way.

People click twice on everything. The second click falls on what the first one has put under the mouse: the next
payment, the dialog that opened, the list behind a panel that closed.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QEvent, QObject, QPoint, QRect
from PySide6.QtGui import QGuiApplication, QMouseEvent, QWindow
from PySide6.QtWidgets import QAbstractButton, QAbstractItemView, QWidget
from shiboken6 import isValid

if TYPE_CHECKING:
    from secretariat.ui.jobs import Job

_STEPS = "steps"
_UNDER_WAY = "under_way"
_pressed: QWidget | None = None


def count_each_click(button: QAbstractButton) -> None:
    """Quick clicks on this button are as many gestures: one more, the next page."""
    button.setProperty(_STEPS, True)


def _counts_each_click(button: QWidget) -> bool:
    return (isinstance(button, QAbstractButton) and button.autoRepeat()) or bool(button.property(_STEPS))


def press(button: QWidget, call: Callable[[], Any]) -> None:
    """Do what a button is for, or a key in a list, unless what it began is still under way."""
    global _pressed
    if button.property(_UNDER_WAY):
        return
    before, _pressed = _pressed, button
    try:
        call()
    finally:
        _pressed = before


def hold(job: Job) -> None:
    """Let the button that is being pressed rest until a piece of work has ended."""
    button = _pressed
    if button is None or not isValid(button) or _counts_each_click(button):
        return
    button.setProperty(_UNDER_WAY, True)

    def release() -> None:
        if isValid(button):
            button.setProperty(_UNDER_WAY, False)

    job.ended.connect(release)


class SecondClicks(QObject):
    """Watches the windows of the program, and keeps second clicks from what they were not meant for."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        # What lay under the last two presses, and where it stood: a window sees both, then the double click.
        self._under: deque[tuple[QWidget, QRect, QWidget] | None] = deque([None, None], maxlen=2)
        self._last: tuple[QObject, int, QPoint] | None = None  # the last press: its window, when, where on the screen
        self._is_late = False
        application = QGuiApplication.instance()
        assert isinstance(application, QGuiApplication)
        application.focusWindowChanged.connect(self._watch)
        self._watch(QGuiApplication.focusWindow())

    def _watch(self, window: QWindow | None) -> None:
        if window is not None:
            window.installEventFilter(self)  # once only, however often it is asked for

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        kind = event.type()
        if kind == QEvent.Type.MouseButtonRelease:
            return self._is_late
        if kind == QEvent.Type.MouseButtonPress and isinstance(event, QMouseEvent):
            self._is_late = self._was_for_closed(watched, event)
            self._last = watched, event.timestamp(), event.globalPosition().toPoint()
            self._under.append(None if self._is_late else _under_mouse(watched, event))
            return self._is_late
        if kind == QEvent.Type.MouseButtonDblClick:
            first, second = self._under
            if first is None or second is None or first[0] is not second[0]:
                return True
            if isinstance(second[0], QAbstractButton):
                return not _counts_each_click(second[0])
            # A list that slid has another row there, a calendar that shrank another day.
            is_list = isinstance(second[0].parentWidget(), QAbstractItemView)
            return first[1].topLeft() != second[1].topLeft() if is_list else first[1] != second[1]
        return False

    def _was_for_closed(self, window: QObject, event: QMouseEvent) -> bool:
        """Whether a press is the second one of a double click whose first closed the window that lay here."""
        if self._last is None or self._last[0] is window:
            return False
        before, at, place = self._last
        hints = QGuiApplication.styleHints()
        is_closed = not isValid(before) or (isinstance(before, QWindow) and not before.isVisible())
        is_near = (event.globalPosition().toPoint() - place).manhattanLength() <= hints.startDragDistance()
        # Qt sends the press that closed a list once more, at the same instant, to what lay below: that one counts.
        return is_closed and is_near and 0 < event.timestamp() - at <= hints.mouseDoubleClickInterval()


def _under_mouse(window: QObject, event: QMouseEvent) -> tuple[QWidget, QRect, QWidget] | None:
    """What lies there, where it stands, and its window, which is to be kept with it.

    Qt makes the window of a list that drops down by itself: Python forgets all that lies in it when it lets it go.
    """
    top = QWidget.find(window.winId()) if isinstance(window, QWindow) else None
    if top is None:
        return None
    under = top.childAt(event.position().toPoint()) or top
    return under, QRect(under.mapToGlobal(QPoint()), under.size()), top

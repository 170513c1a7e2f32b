"""Ignore the second click of a double click, and clicks on a button whose job is still running.

Many users double-click everything. The second click would land on whatever the first one put under the mouse: the next
payment, a new dialog, or the list behind a closed panel.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, NamedTuple

from PySide6.QtCore import QEvent, QObject, QPoint, QRect
from PySide6.QtGui import QGuiApplication, QMouseEvent, QWindow
from PySide6.QtWidgets import QAbstractButton, QAbstractItemView, QWidget
from shiboken6 import isValid

if TYPE_CHECKING:
    from secretariat.ui.background_jobs import Job

_REPEATABLE_PROPERTY = "steps"
_BUSY_PROPERTY = "under_way"
_pressed: QWidget | None = None  # the button or list whose handler is running


class _PressTarget(NamedTuple):
    """Hold the widget under the mouse at a press, with its geometry on the screen.

    ``window`` only keeps the top-level widget referenced: Qt creates drop-down windows itself, and releasing the
    Python wrapper invalidates those of its children.
    """

    widget: QWidget
    geometry: QRect
    window: QWidget


class _Press(NamedTuple):
    window: QObject
    timestamp: int
    screen_position: QPoint


def allow_rapid_clicks(button: QAbstractButton) -> None:
    """Exempt a button, such as « next page », from the double-click guard."""
    button.setProperty(_REPEATABLE_PROPERTY, True)


def _allows_rapid_clicks(button: QWidget) -> bool:
    return (isinstance(button, QAbstractButton) and button.autoRepeat()) or bool(button.property(_REPEATABLE_PROPERTY))


def call_unless_busy(button: QWidget, call: Callable[[], Any]) -> None:
    """Call the handler of a button or list, unless the job that it started is still running."""
    global _pressed
    if button.property(_BUSY_PROPERTY):
        return
    before = _pressed
    _pressed = button
    try:
        call()
    finally:
        _pressed = before


def block_pressed_button(job: Job) -> None:
    """Ignore clicks on the button being pressed until ``job`` has ended."""
    button = _pressed
    if button is None or not isValid(button) or _allows_rapid_clicks(button):
        return
    button.setProperty(_BUSY_PROPERTY, True)

    def release() -> None:
        if isValid(button):
            button.setProperty(_BUSY_PROPERTY, False)

    job.ended.connect(release)


class DoubleClickGuard(QObject):
    """Filter out second clicks that would reach an unintended widget, in all windows."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        # The targets of the last two presses. A window receives both presses, then the double click.
        self._press_targets: deque[_PressTarget | None] = deque([None, None], maxlen=2)
        self._last_press: _Press | None = None
        self._is_stray_click = False

        application = QGuiApplication.instance()
        assert isinstance(application, QGuiApplication)
        application.focusWindowChanged.connect(self._watch)
        self._watch(QGuiApplication.focusWindow())

    def _watch(self, window: QWindow | None) -> None:
        if window is not None:
            window.installEventFilter(self)  # Qt installs the same filter only once

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Swallow a second click that repeats a button press or whose target has changed or moved."""
        kind = event.type()
        if kind == QEvent.Type.MouseButtonRelease:
            return self._is_stray_click
        if kind == QEvent.Type.MouseButtonPress and isinstance(event, QMouseEvent):
            self._is_stray_click = self._was_meant_for_closed_window(watched, event)
            self._last_press = _Press(watched, event.timestamp(), event.globalPosition().toPoint())
            self._press_targets.append(None if self._is_stray_click else _find_widget_under_mouse(watched, event))
            return self._is_stray_click
        if kind == QEvent.Type.MouseButtonDblClick:
            return self._is_unwanted_double_click()
        return False

    def _is_unwanted_double_click(self) -> bool:
        first, second = self._press_targets
        if first is None or second is None or first.widget is not second.widget:
            return True
        if isinstance(second.widget, QAbstractButton):
            return not _allows_rapid_clicks(second.widget)

        # If a list moved or a calendar shrank, another row or date is now under the mouse.
        if isinstance(second.widget.parentWidget(), QAbstractItemView):
            return first.geometry.topLeft() != second.geometry.topLeft()
        return first.geometry != second.geometry

    def _was_meant_for_closed_window(self, window: QObject, event: QMouseEvent) -> bool:
        """Return whether a press is the second of a double click whose first click closed a window."""
        if self._last_press is None or self._last_press.window is window:
            return False

        last_window, timestamp, position = self._last_press
        hints = QGuiApplication.styleHints()
        is_closed = not isValid(last_window) or (isinstance(last_window, QWindow) and not last_window.isVisible())
        is_near = (event.globalPosition().toPoint() - position).manhattanLength() <= hints.startDragDistance()
        # Qt replays the press that closed a popup with the same timestamp, and that replay must pass.
        return is_closed and is_near and 0 < event.timestamp() - timestamp <= hints.mouseDoubleClickInterval()


def _find_widget_under_mouse(window: QObject, event: QMouseEvent) -> _PressTarget | None:
    top_level = QWidget.find(window.winId()) if isinstance(window, QWindow) else None
    if top_level is None:
        return None
    widget = top_level.childAt(event.position().toPoint()) or top_level
    return _PressTarget(widget, QRect(widget.mapToGlobal(QPoint()), widget.size()), top_level)

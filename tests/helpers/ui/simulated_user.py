"""Simulate typing and clicking at human speed (120 to 300 ms between keys) while jobs keep running.

Use the ``user`` fixture. No test sleeps: the program's timers are advanced instead.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import cycle
from operator import itemgetter
from typing import Any
from weakref import WeakValueDictionary

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QPoint, Qt, QTimer, QTimerEvent
from PySide6.QtGui import QGuiApplication, QKeySequence, QWindow
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMainWindow, QWidget
from shiboken6 import isValid

from secretariat.ui.background_jobs import JobRunner

GAPS_MS = (200, 120, 300, 160, 240)
DOUBLE_CLICK_MS = 150
_LONG_INTERVAL_MS = 60_000
_LEFT = Qt.MouseButton.LeftButton
_NO_MODIFIER = Qt.KeyboardModifier.NoModifier
_MODIFIERS = {
    Qt.KeyboardModifier.AltModifier: Qt.Key.Key_Alt,
    Qt.KeyboardModifier.ControlModifier: Qt.Key.Key_Control,
    Qt.KeyboardModifier.ShiftModifier: Qt.Key.Key_Shift,
}
_MODIFIERS_BY_KEY = {key: modifier for modifier, key in _MODIFIERS.items()}
_timers: WeakValueDictionary[int, QTimer] = WeakValueDictionary()


def track_timers() -> None:
    """Record each timer created from now on, which is quicker than searching all widgets after every key."""
    initialize = QTimer.__init__

    def initialize_and_record(timer: QTimer, *arguments: Any, **options: Any) -> None:
        initialize(timer, *arguments, **options)
        _timers[id(timer)] = timer

    QTimer.__init__ = initialize_and_record  # type: ignore[method-assign, assignment]


def _find_root(child: QObject) -> QObject:
    while (parent := QObject.parent(child)) is not None:  # item models give ``parent`` another meaning
        child = parent
    return child


def _list_main_windows() -> list[QWidget]:
    return [widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QMainWindow)]


def _keep_visible(windows: list[QWidget | None]) -> list[QWidget]:
    return [window for window in windows if window is not None and isValid(window) and window.isVisible()]


@contextmanager
def _long_double_click_interval() -> Iterator[None]:
    """Lengthen the double-click interval, so that two inputs fall within it on a slow machine too."""
    hints = QGuiApplication.styleHints()
    original_interval = hints.mouseDoubleClickInterval()
    hints.setMouseDoubleClickInterval(_LONG_INTERVAL_MS)
    try:
        yield
    finally:
        hints.setMouseDoubleClickInterval(original_interval)


class SimulatedUser:
    """Send clicks to a widget's position, even if another widget covers it, and keys to the focused widget."""

    def __init__(self, runners: Callable[[], Sequence[JobRunner]]) -> None:
        self._runners = runners
        self._gaps = cycle(GAPS_MS)
        self._elapsed_ms: dict[int, int] = {}  # simulated time by timer id
        self._is_database_blocked = False
        self._last_active_window: QWidget | None = None

    def type(self, text: str, into: QWidget | None = None) -> None:
        """Type letter by letter; first click into a field when one is given."""
        if into is not None:
            self.click(into)
        for letter in text:
            code = ord(letter.upper()) if len(letter.upper()) == 1 else ord(letter)
            shift = Qt.KeyboardModifier.ShiftModifier if letter.isupper() else _NO_MODIFIER
            for is_down in (True, False):
                QTest.simulateEvent(self._find_focus_window(), is_down, code, shift, letter, False)
            self.wait(next(self._gaps))

    def press(self, *keys: str) -> None:
        """Press keys one after the other, such as « Return », « Esc » or « Ctrl+K »."""
        for key in keys:
            stroke = QKeySequence(key)[0]
            front = self._find_focus_window()
            modifiers = stroke.keyboardModifiers()
            QTest.keyPress(front, stroke.key(), modifiers)

            # Release keys one by one: the key may have closed its window, and Qt would send to a deleted one.
            modifier_keys = [modifier_key for modifier, modifier_key in _MODIFIERS.items() if modifiers & modifier]
            for released_key in (stroke.key(), *modifier_keys):
                modifiers &= ~_MODIFIERS_BY_KEY.get(released_key, _NO_MODIFIER)
                if isValid(front):
                    QTest.simulateEvent(front, False, released_key, modifiers, "", False)
            self.wait(next(self._gaps))

    def move(self, to: QWidget, at: QPoint | None = None) -> None:
        """Move the pointer over a widget, to its centre unless ``at`` is given."""
        QTest.mouseMove(*self._locate(to, at))
        self.wait(next(self._gaps))

    def click(
        self,
        on: QWidget,
        at: QPoint | None = None,
        *,
        button: Qt.MouseButton = _LEFT,
        with_key: Qt.KeyboardModifier = _NO_MODIFIER,
    ) -> None:
        """Click a widget, at its centre unless ``at`` is given."""
        self.move(on, at)
        self._press_and_release(on, at, button, with_key)
        self.wait(next(self._gaps))

    def double_click(self, on: QWidget, at: QPoint | None = None) -> None:
        """Click twice, 150 ms apart, processing events and jobs in between."""
        self.move(on, at)
        window, position = self._locate(on, at)
        global_position = window.mapToGlobal(position)
        behind = [on.window(), *_list_main_windows()]

        with _long_double_click_interval():
            for _twice in range(2):
                # The first click may have opened a dialog there, or closed one.
                tops = [QApplication.activePopupWidget(), QApplication.activeModalWidget(), *behind]
                visible_windows = _keep_visible(tops)
                top = next((widget for widget in visible_windows if widget.geometry().contains(global_position)), None)
                under = top.windowHandle() if top is not None else None
                if under is None:
                    return

                position = under.mapFromGlobal(global_position)
                QTest.mousePress(under, _LEFT, _NO_MODIFIER, position)
                QTest.mouseRelease(under, _LEFT, _NO_MODIFIER, position)
                self.wait(DOUBLE_CLICK_MS)

    def press_twice(self, key: str) -> None:
        """Press a key twice within the double-click interval, then let that interval expire."""
        with _long_double_click_interval():
            self.press(key, key)
        self.wait(_LONG_INTERVAL_MS)

    def wait(self, ms: int = 0) -> None:
        """Advance simulated time: fire each timer that falls due, in order, and finish all jobs."""
        self._process_until_idle()
        while True:
            timers = self._find_active_timers()
            delays = [(self._remaining_ms(timer), timer) for timer in timers]
            delay, timer = min(delays, key=itemgetter(0), default=(0, None))
            if timer is None or delay > ms:
                break

            left = max(0, delay)
            ms -= left
            self._advance_timers(left, timers)
            timer_id = timer.timerId()
            self._elapsed_ms[timer_id] = self._elapsed_ms.get(timer_id, 0) - timer.interval()
            QCoreApplication.sendEvent(timer, QTimerEvent(timer_id))
            self._process_until_idle()
        self._advance_timers(ms, timers)

    @contextmanager
    def slow_computer(self) -> Iterator[None]:
        """Block all database jobs until the end of the ``with`` block."""
        gate = threading.Event()
        self._is_database_blocked = True
        for runner in self._runners():
            runner._pools["database"].start(lambda: gate.wait(60))
        try:
            yield
        finally:
            self._is_database_blocked = False
            gate.set()
            self._process_until_idle()

    def _press_and_release(
        self, on: QWidget, at: QPoint | None, button: Qt.MouseButton, with_key: Qt.KeyboardModifier
    ) -> None:
        window, position = self._locate(on, at)
        QTest.mousePress(window, button, with_key, position)
        QTest.mouseRelease(window, button, with_key, position)

    def _locate(self, widget: QWidget, at: QPoint | None) -> tuple[QWindow, QPoint]:
        top = widget.window()
        position = widget.mapTo(top, at if at is not None else widget.rect().center())
        assert widget.isVisible(), f"nobody can point at what is not shown: {widget}"
        assert top.rect().contains(position), f"nobody can point outside of the window: {widget}"
        window = top.windowHandle()
        assert window is not None
        return window, position

    def _find_focus_window(self) -> QWindow:
        self._restore_focus()
        # The attribute keeps the wrapper of the popup's window handle alive.
        popup = self._popup = QApplication.activePopupWidget()
        front = popup.window().windowHandle() if popup is not None else QGuiApplication.focusWindow()
        assert front is not None, "no window has the keyboard"
        return front

    def _process_until_idle(self) -> None:
        quiet = 0
        for _round in range(200):
            QCoreApplication.processEvents()
            QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
            busy = [runner for runner in self._runners() if runner.pending()]
            quiet = 0 if busy else quiet + 1
            if quiet == 2 or self._is_database_blocked:
                self._restore_focus()
                return
            for runner in busy:
                runner.wait_idle()
        raise AssertionError("jobs ask for each other without end")

    def _restore_focus(self) -> None:
        # The offscreen platform has no window manager to give the focus back when a popup closes.
        focused = QGuiApplication.focusWindow()
        active = QApplication.activeWindow() if focused is not None and focused.isVisible() else None
        if active is not None and active.windowType() is not Qt.WindowType.Popup:
            self._last_active_window = active
        elif QApplication.activePopupWidget() is None:
            visible_windows = _keep_visible([self._last_active_window, *_list_main_windows()])
            front = QApplication.activeModalWidget() or next(iter(visible_windows), None)
            if front is not None:
                front.activateWindow()
                QCoreApplication.processEvents()

    def _find_active_timers(self) -> list[QTimer]:
        active = [timer for timer in _timers.values() if isValid(timer) and timer.isActive()]
        return [timer for timer in active if isinstance(_find_root(timer), QWidget | JobRunner | QCoreApplication)]

    def _remaining_ms(self, timer: QTimer) -> int:
        # Qt rounds a timer's deadline by up to 5 % or half a second; the cap keeps tests deterministic.
        return min(timer.remainingTime(), timer.interval()) - self._elapsed_ms.get(timer.timerId(), 0)

    def _advance_timers(self, ms: int, timers: list[QTimer]) -> None:
        running = {timer.timerId() for timer in timers}
        self._elapsed_ms = {timer_id: self._elapsed_ms.get(timer_id, 0) + ms for timer_id in running}

"""Hands that type and click as people do: 120 to 300 ms between keys, while the program goes on with its work.

The ``hands`` fixture gives them. No test sleeps: the clocks of the program are told that time has passed.
"""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from itertools import cycle

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QPoint, Qt, QTimer, QTimerEvent
from PySide6.QtGui import QGuiApplication, QKeySequence, QWindow
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMainWindow, QWidget
from shiboken6 import isValid

from secretariat.ui.jobs import JobRunner

GAPS_MS = (200, 120, 300, 160, 240)
DOUBLE_CLICK_MS = 150
_ONE_GESTURE_MS = 60_000
_LEFT = Qt.MouseButton.LeftButton
_PLAIN = Qt.KeyboardModifier.NoModifier
_MODIFIERS = {
    Qt.KeyboardModifier.AltModifier: Qt.Key.Key_Alt,
    Qt.KeyboardModifier.ControlModifier: Qt.Key.Key_Control,
    Qt.KeyboardModifier.ShiftModifier: Qt.Key.Key_Shift,
}


@contextmanager
def _as_one_gesture() -> Iterator[None]:
    """However long the machine takes between two strokes, they are quick."""
    hints = QGuiApplication.styleHints()
    usual = hints.mouseDoubleClickInterval()
    hints.setMouseDoubleClickInterval(_ONE_GESTURE_MS)
    try:
        yield
    finally:
        hints.setMouseDoubleClickInterval(usual)


class Hands:
    """Clicks go to the place of a widget, and to whatever lies over it; keys go where the cursor is."""

    def __init__(self, runners: Callable[[], Sequence[JobRunner]]) -> None:
        self._runners = runners
        self._gaps = cycle(GAPS_MS)
        self._gone: dict[int, int] = {}  # time that a clock was told to have passed, by its number
        self._is_held = False
        self._last: QWidget | None = None

    def type(self, text: str, into: QWidget | None = None) -> None:
        """Type letter by letter; first click into a field when one is given."""
        if into is not None:
            self.click(into)
        for letter in text:
            code = ord(letter.upper()) if len(letter.upper()) == 1 else ord(letter)
            shift = Qt.KeyboardModifier.ShiftModifier if letter.isupper() else _PLAIN
            for is_down in (True, False):
                QTest.simulateEvent(self._front(), is_down, code, shift, letter, False)
            self.wait(next(self._gaps))

    def press(self, *keys: str) -> None:
        """Press keys one after the other, as « Return », « Esc », « Ctrl+K »."""
        for key in keys:
            stroke = QKeySequence(key)[0]
            front, held = self._front(), stroke.keyboardModifiers()
            QTest.keyPress(front, stroke.key(), held)
            # One at a time: what the key did may close its window meanwhile, and Qt would let go in one that is gone.
            for let_go in (stroke.key(), *(key for modifier, key in _MODIFIERS.items() if held & modifier)):
                held &= ~next((modifier for modifier, key in _MODIFIERS.items() if key == let_go), _PLAIN)
                if isValid(front):
                    QTest.simulateEvent(front, False, let_go, held, "", False)
            self.wait(next(self._gaps))

    def move(self, to: QWidget, at: QPoint | None = None) -> None:
        """Bring the pointer over a widget, to its middle unless told."""
        QTest.mouseMove(*self._aim(to, at))
        self.wait(next(self._gaps))

    def click(
        self,
        on: QWidget,
        at: QPoint | None = None,
        *,
        button: Qt.MouseButton = _LEFT,
        with_key: Qt.KeyboardModifier = _PLAIN,
    ) -> None:
        """Click on a widget, in its middle unless told."""
        self.move(on, at)
        self._strike(on, at, button, with_key)
        self.wait(next(self._gaps))

    def double_click(self, on: QWidget, at: QPoint | None = None) -> None:
        """Click twice, 150 ms apart; the program works between the two."""
        self.move(on, at)
        window, place = self._aim(on, at)
        pointed = window.mapToGlobal(place)
        behind = [on.window(), *(each for each in QApplication.topLevelWidgets() if isinstance(each, QMainWindow))]
        with _as_one_gesture():
            for _twice in range(2):
                # The first click may have opened a dialog there, or closed one.
                tops = [QApplication.activePopupWidget(), QApplication.activeModalWidget(), *behind]
                shown = [each for each in tops if each is not None and isValid(each) and each.isVisible()]
                top = next((each for each in shown if each.geometry().contains(pointed)), None)
                under = top.windowHandle() if top is not None else None
                if under is None:
                    return
                place = under.mapFromGlobal(pointed)
                QTest.mousePress(under, _LEFT, _PLAIN, place)
                QTest.mouseRelease(under, _LEFT, _PLAIN, place)
                self.wait(DOUBLE_CLICK_MS)

    def press_twice(self, key: str) -> None:
        """Strike a key twice in one gesture, and wait until that is long over."""
        with _as_one_gesture():
            self.press(key, key)
        self.wait(_ONE_GESTURE_MS)

    def wait(self, ms: int = 0) -> None:
        """Let time pass: every clock that falls due rings, in order, and every job comes to its end."""
        self._work()
        while True:
            clocks = self._clocks()
            due = min(((self._left(timer), timer) for timer in clocks), key=lambda each: each[0], default=None)
            if due is None or due[0] > ms:
                break
            left, timer = max(0, due[0]), due[1]
            ms -= left
            self._pass(left, clocks)
            number = timer.timerId()
            self._gone[number] = self._gone.get(number, 0) - timer.interval()
            QCoreApplication.sendEvent(timer, QTimerEvent(number))
            self._work()
        self._pass(ms, clocks)

    @contextmanager
    def slow_computer(self) -> Iterator[None]:
        """Nothing that is asked of the file is answered before the end of this block."""
        gate = threading.Event()
        self._is_held = True
        for runner in self._runners():
            runner._pools["database"].start(lambda: gate.wait(60))
        try:
            yield
        finally:
            self._is_held = False
            gate.set()
            self._work()

    def _strike(self, on: QWidget, at: QPoint | None, button: Qt.MouseButton, with_key: Qt.KeyboardModifier) -> None:
        window, place = self._aim(on, at)
        QTest.mousePress(window, button, with_key, place)
        QTest.mouseRelease(window, button, with_key, place)

    def _aim(self, widget: QWidget, at: QPoint | None) -> tuple[QWindow, QPoint]:
        top = widget.window()
        place = widget.mapTo(top, at if at is not None else widget.rect().center())
        assert widget.isVisible(), f"nobody can point at what is not shown: {widget}"
        assert top.rect().contains(place), f"nobody can point outside of the window: {widget}"
        window = top.windowHandle()
        assert window is not None
        return window, place

    def _front(self) -> QWindow:
        self._keep_keyboard()
        popup = self._popup = QApplication.activePopupWidget()  # Python forgets its window with it
        front = popup.window().windowHandle() if popup is not None else QGuiApplication.focusWindow()
        assert front is not None, "no window has the keyboard"
        return front

    def _work(self) -> None:
        quiet = 0
        for _round in range(200):
            QCoreApplication.processEvents()
            QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
            busy = [runner for runner in self._runners() if runner.pending()]
            quiet = 0 if busy else quiet + 1
            if quiet == 2 or self._is_held:
                self._keep_keyboard()
                return
            for runner in busy:
                runner.wait_idle()
        raise AssertionError("jobs ask for each other without end")

    def _keep_keyboard(self) -> None:
        # The platform of the tests has no window manager: when a list closes, nobody gives the keyboard back.
        active = QApplication.activeWindow() if QGuiApplication.focusWindow() is not None else None
        if active is not None and active.windowType() is not Qt.WindowType.Popup:
            self._last = active
        elif QApplication.activePopupWidget() is None:
            windows = [self._last, *(each for each in QApplication.topLevelWidgets() if isinstance(each, QMainWindow))]
            shown = [each for each in windows if each is not None and isValid(each) and each.isVisible()]
            front = QApplication.activeModalWidget() or next(iter(shown), None)
            if front is not None:
                front.activateWindow()
                QCoreApplication.processEvents()

    def _clocks(self) -> list[QTimer]:
        roots: list[QObject] = [*QApplication.topLevelWidgets(), *self._runners()]
        roots = [each for each in roots if each.parent() is None]  # the others are found below these
        app = QCoreApplication.instance()
        if app is not None:
            roots.append(app)
        found = {timer.timerId(): timer for root in roots for timer in root.findChildren(QTimer) if timer.isActive()}
        return list(found.values())

    def _left(self, timer: QTimer) -> int:
        # Qt moves a clock to a round instant, by up to 5 % or half a second: no test depends on when it is run.
        return min(timer.remainingTime(), timer.interval()) - self._gone.get(timer.timerId(), 0)

    def _pass(self, ms: int, clocks: list[QTimer]) -> None:
        running = {timer.timerId() for timer in clocks}
        self._gone = {number: self._gone.get(number, 0) + ms for number in running}

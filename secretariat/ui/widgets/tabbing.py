"""Tab follows what is read, in whatever order the parts of a window were made, and is seen where it stands."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import pairwise

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QApplication, QLayout, QScrollArea, QTableView, QTextBrowser, QWidget

from secretariat.ui import theme

_RING, _OWN = 2, "own_tab_order"
_KEYS = (Qt.Key.Key_Tab, Qt.Key.Key_Backtab)


def tab_stops(widget: QWidget) -> Iterator[QWidget]:
    """What takes the keyboard in a widget, in the order of its layouts; what no layout holds, from left to right.

    Buttons of which one is chosen are one stop: the arrows walk among them.
    """
    if widget.focusPolicy() & Qt.FocusPolicy.TabFocus and widget.focusProxy() is None:
        group = widget.group() if isinstance(widget, QAbstractButton) else None
        if group is None or not group.exclusive() or widget is _standing_for(group.buttons()):
            yield widget
    children = sorted((each for each in widget.children() if isinstance(each, QWidget)), key=QWidget.x)
    for child in dict.fromkeys((*_laid_out(widget.layout(), children), *children)):
        if child.isVisible() and child.isEnabled() and not child.isWindow():
            yield from tab_stops(child)


def set_tab_order(owner: QWidget, stops: Iterable[QWidget]) -> None:
    """In ``owner`` Tab does not follow what is read: it takes these stops in turn, and others as they were made."""
    owner.setProperty(_OWN, True)
    for before, after in pairwise(stops):
        QWidget.setTabOrder(before, after)


def tab_on(window: QWidget, is_forward: bool) -> bool:
    """Give the keyboard to the next stop, or to the one before; false where that is left to Qt."""
    now = around = QApplication.focusWidget()
    while around is not None and not around.property(_OWN):
        around = around.parentWidget()
    if now is None or around is not None or now not in (stops := list(tab_stops(window))):
        return False
    stop = stops[(stops.index(now) + (1 if is_forward else -1)) % len(stops)]
    window.setAttribute(Qt.WidgetAttribute.WA_KeyboardFocusChange)
    stop.setFocus(Qt.FocusReason.TabFocusReason if is_forward else Qt.FocusReason.BacktabFocusReason)
    if isinstance(stop, (QTableView, QScrollArea, QTextBrowser)) and stop.hasFocus():
        FocusRing(stop)
    return True


class TabKey(QObject):
    """Watches a ``QWindow``. Qt looks for the next stop also while it destroys what has the keyboard, and then nothing
    may be looked at."""

    _is_down = False

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        self._is_down = isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress and event.key() in _KEYS
        return False

    def take(self) -> bool:
        """Whether the last thing that the window was told is that key; true once."""
        was_down, self._is_down = self._is_down, False
        return was_down


class FocusRing(QWidget):
    """Around a list, a page or a text that has no edge of its own, until the keyboard leaves it."""

    def __init__(self, stop: QWidget) -> None:
        around: QWidget | None = stop
        while isinstance(stop, QTextBrowser) and around is not None and not isinstance(around, QScrollArea):
            around = around.parentWidget()  # a text may be higher than what is seen of it
        self._around = around or stop
        super().__init__(self._around)
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setGeometry(self._around.rect())
        for watched in {stop, self._around}:
            watched.installEventFilter(self)
        self.show()

    def eventFilter(self, _watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Resize:
            self.setGeometry(self._around.rect())
        elif event.type() == QEvent.Type.FocusOut:
            self.hide()
            self.deleteLater()
        return False

    def paintEvent(self, _event: QPaintEvent) -> None:
        painter = QPainter(self)
        painter.setPen(QPen(theme.current().color("focus"), 2 * _RING))  # half of it is outside
        painter.drawRect(self.rect())
        painter.end()


def _standing_for(buttons: list[QAbstractButton]) -> QAbstractButton:
    """Of a group, the one that has the keyboard, else the chosen one, else the first that can be pressed."""
    return max(buttons, key=lambda each: (each.hasFocus(), each.isVisible() and each.isEnabled(), each.isChecked()))


def _laid_out(layout: QLayout | None, widgets: list[QWidget]) -> Iterator[QWidget]:
    """Without ``itemAt``: Python would hold on to items that Qt deletes unseen."""
    if layout is not None:
        inner = (each for each in layout.children() if isinstance(each, QLayout))
        parts: dict[int, Iterable[QWidget]] = {layout.indexOf(each): (each,) for each in widgets}
        parts |= {layout.indexOf(each): _laid_out(each, widgets) for each in inner}
        for at in sorted(parts.keys() - {-1}):
            yield from parts[at]

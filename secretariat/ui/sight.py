"""Whatever has the cursor is in sight: what scrolls follows it, from the keyboard as from the program."""

from __future__ import annotations

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QPoint, QTimer
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication, QScrollArea, QWidget

_AROUND = 48  # the name of a field stands above it


class Sight(QObject):
    """Follows the cursor in every window."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._follow)

    def _follow(self, _before: QWidget | None, now: QWidget | None) -> None:
        # What is clicked is seen, and must not move away between pressing and letting go.
        if now is not None and not QGuiApplication.mouseButtons():
            QTimer.singleShot(0, now, lambda: _scroll_to(now, is_enough=True))


def keep_in_sight(widget: QWidget) -> None:
    """Scroll to a widget, once what was just shown or filled has its place."""
    QTimer.singleShot(0, widget, lambda: _scroll_to(widget))


def _scroll_to(widget: QWidget, *, is_enough: bool = False) -> None:
    QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
    holder = widget.parentWidget()
    while holder is not None and holder.window() is widget.window():  # a list that drops down scrolls nothing below
        if isinstance(holder, QScrollArea) and widget.height() < holder.viewport().height():
            _bring(widget, holder, is_enough)
        holder = holder.parentWidget()


def _bring(widget: QWidget, area: QScrollArea, is_enough: bool) -> None:
    # The whole field: Qt's own ensureWidgetVisible is content with the line of the cursor.
    room, bar, content = area.viewport().height(), area.verticalScrollBar(), area.widget()
    assert content is not None
    around = min(_AROUND, (room - widget.height()) // 2)
    top = widget.mapTo(content, QPoint()).y()
    # Where it ``is_enough`` to see it whole, no title is pushed out for the sake of a margin below.
    below = 0 if is_enough and top + widget.height() <= bar.value() + room else around
    bar.setValue(min(max(bar.value(), top + widget.height() + below - room), top - around))

"""Scroll the focused widget into view, whether the keyboard or the program moved the focus."""

from __future__ import annotations

from PySide6.QtCore import QCoreApplication, QEvent, QObject, QPoint, QTimer
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QApplication, QScrollArea, QWidget

_MARGIN = 48  # leaves space for the label above a field


class FocusScroller(QObject):
    """Keep the focused widget visible in every window."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._on_focus_changed)

    def _on_focus_changed(self, _previous: QWidget | None, focused: QWidget | None) -> None:
        # A clicked widget is already visible, and must not move between press and release.
        if focused is not None and not QGuiApplication.mouseButtons():
            QTimer.singleShot(0, focused, lambda: _scroll_to(focused, minimal=True))


def scroll_into_view(widget: QWidget, *, even_if_tall: bool = False) -> None:
    """Scroll to a widget once pending layout changes are applied.

    A widget taller than the view is left alone, as its cursor may be far from its top, unless ``even_if_tall``.
    """
    QTimer.singleShot(0, widget, lambda: _scroll_to(widget, even_if_tall=even_if_tall))


def _scroll_to(widget: QWidget, *, minimal: bool = False, even_if_tall: bool = False) -> None:
    QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
    ancestor = widget.parentWidget()
    # a popup must not scroll the window behind it
    while ancestor is not None and ancestor.window() is widget.window():
        if isinstance(ancestor, QScrollArea) and (even_if_tall or widget.height() < ancestor.viewport().height()):
            _scroll_area(widget, ancestor, minimal)
        ancestor = ancestor.parentWidget()


def _scroll_area(widget: QWidget, area: QScrollArea, minimal: bool) -> None:
    # Show the whole field: Qt's ensureWidgetVisible only shows the cursor's line.
    viewport_height = area.viewport().height()
    bar = area.verticalScrollBar()
    content = area.widget()
    assert content is not None

    margin = min(_MARGIN, max(viewport_height - widget.height(), 0) // 2)
    top = widget.mapTo(content, QPoint()).y()
    bottom = top + widget.height()
    # With ``minimal``, a fully visible widget gets no bottom margin, which could push a title out of view.
    bottom_margin = 0 if minimal and bottom <= bar.value() + viewport_height else margin

    value_showing_bottom = max(bar.value(), bottom + bottom_margin - viewport_height)
    bar.setValue(min(value_showing_bottom, top - margin))

"""Provide the base class of the popups shown next to text in the template editor."""

from __future__ import annotations

from PySide6.QtCore import QCoreApplication, QEvent, QRect, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QFrame, QTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.ui.widgets.basic_controls import column, icon_button, label, row

_WIDTH, _GAP = 400, 6


class EditorPopup(QFrame):
    """Float over the editor and close when the focus moves elsewhere; ``initial_focus`` is optional."""

    def __init__(self, title: str, parent: QWidget) -> None:
        self._window = parent.window()
        super().__init__(self._window)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setProperty("panel", "dialog")
        self.setFixedWidth(_WIDTH)
        close = icon_button("x", _("Close"), on=self.close)
        self.content = column(row(label(title, "strong"), None, close), margins=(16, 12, 16, 16))
        self.setLayout(self.content)
        self.initial_focus: QWidget | None = None

    def open_at(self, anchor: QRect) -> None:
        """Show the popup below a rectangle in screen coordinates, or above it if space is lacking."""
        self.show()
        self.raise_()
        # let each field fit its text first
        QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest)
        self.adjustSize()
        bounds, position = self._window.rect(), self._window.mapFromGlobal(anchor.topLeft())
        top = position.y() + anchor.height() + _GAP
        if top + self.height() > bounds.height():
            top = max(0, position.y() - _GAP - self.height())
        self.move(max(0, min(position.x(), bounds.width() - self.width())), top)
        if self.initial_focus is not None:
            self.initial_focus.setFocus()
        app = QApplication.instance()
        assert isinstance(app, QApplication)
        app.focusChanged.connect(self._on_focus_changed)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Close the popup on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.close()
        else:
            super().keyPressEvent(event)

    def _on_focus_changed(self, _before: QWidget | None, focused: QWidget | None) -> None:
        if focused is not None and focused is not self and not self.isAncestorOf(focused):
            self.close()


def get_global_cursor_rect(text: QTextEdit) -> QRect:
    """Return the rectangle of an editor's text cursor in screen coordinates."""
    rect = text.cursorRect()
    return QRect(text.viewport().mapToGlobal(rect.topLeft()), rect.size())

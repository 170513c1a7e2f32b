"""Provide the text field of the note composer."""

from __future__ import annotations

from PySide6.QtCore import QRect, Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence, QResizeEvent
from PySide6.QtWidgets import QPlainTextEdit

from secretariat.features.tasks.rules.task_extraction_from_notes import (
    TASK_SCAN_LENGTH,
)
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    ThemedIcon,
)
from secretariat.ui.widgets.form_to_command import is_submit_key

_MAX_LINES = 4

_ICON_MARGIN = 24

_MARGIN = 2

_VERTICAL_PADDING = 18


class NoteTextEdit(QPlainTextEdit):
    """Grow with the text up to a few lines, and show the shortcut while compact and empty."""

    submitted = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._is_large = False
        self.setTabChangesFocus(True)
        self.setAcceptDrops(False)  # dropped files are attached to the record instead
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.document().setDocumentMargin(_MARGIN)

        self._icon = ThemedIcon("phone", parent=self)
        self._key_cap = KeyCap("Ctrl+J", parent=self)
        self.textChanged.connect(self._adjust_height)
        theme.current().changed.connect(self._adjust_height)
        self.set_large(False)

    @property
    def line_count(self) -> int:
        """Return the number of wrapped lines at the current width, ahead of the document's layout."""
        bounds = QRect(0, 0, self.viewport().width() - 2 * _MARGIN, 0)
        metrics = self.fontMetrics()
        text = f"{self.toPlainText()[:TASK_SCAN_LENGTH]} "
        height = metrics.boundingRect(bounds, int(Qt.TextFlag.TextWordWrap), text).height()
        return max(1, round(height / metrics.lineSpacing()))

    def set_large(self, is_large: bool) -> None:
        """Switch between the card layout and the compact one-line layout."""
        self._is_large = is_large
        self._icon.setVisible(not is_large)
        self.setViewportMargins(0 if is_large else _ICON_MARGIN, 0, 0, 0)
        self._adjust_height()

    def _adjust_height(self) -> None:
        look = theme.current()
        text_height = min(self.line_count, _MAX_LINES) * self.fontMetrics().lineSpacing()
        self.setFixedHeight(max(text_height + _VERTICAL_PADDING, look.px(44 if self._is_large else 32)))
        self._key_cap.setVisible(not self._is_large and self.document().isEmpty())

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Adjust the height, and align the icon and shortcut hint with the first line."""
        super().resizeEvent(event)
        self._adjust_height()

        size = self._key_cap.sizeHint()
        first_line_height = min(self.height(), self.fontMetrics().lineSpacing() + _VERTICAL_PADDING)
        self._key_cap.resize(size)
        self._key_cap.move(self.width() - size.width() - 8, (first_line_height - size.height()) // 2)
        self._icon.move(10, (first_line_height - self._icon.height()) // 2)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit on Ctrl+Enter or Ctrl+S, and ignore Enter in an empty note."""
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        if is_submit_key(event) or (event.matches(QKeySequence.StandardKey.Save) and not event.isAutoRepeat()):
            self.submitted.emit()
        # Ignore a second press of the Enter key that led here.
        elif not (is_enter and self.document().isEmpty()):
            super().keyPressEvent(event)

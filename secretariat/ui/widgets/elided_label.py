"""Provide a label that elides its text when it is too narrow."""

from __future__ import annotations

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QLabel, QSizePolicy, QWidget

from secretariat.ui.design_tokens import LabelRole


class ElidedLabel(QLabel):
    """Show one line of text; if it is elided, the tooltip has the full text."""

    def __init__(self, text: str = "", role: LabelRole = "", parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._full_text = text
        self.setTextFormat(Qt.TextFormat.PlainText)
        if role:
            self.setProperty("role", role)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        self.setText(text)

    def setText(self, text: str) -> None:
        """Store the full text and show as much of it as fits."""
        self._full_text = text
        self.setAccessibleName(text)
        if self.testAttribute(Qt.WidgetAttribute.WA_PendingResizeEvent):
            super().setText(text)  # elide after layout: measuring now would restyle it at each reparenting
        else:
            self._elide()
        self.updateGeometry()

    def whole_text(self) -> str:
        """Return the full text, before elision."""
        return self._full_text

    def sizeHint(self) -> QSize:
        """Return the size that the full text needs."""
        self.ensurePolished()
        return QSize(self.fontMetrics().horizontalAdvance(self._full_text) + 2, super().sizeHint().height())

    def minimumSizeHint(self) -> QSize:
        return QSize(24, super().minimumSizeHint().height())

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._elide()

    def _elide(self) -> None:
        self.ensurePolished()
        elided = self.fontMetrics().elidedText(self._full_text, Qt.TextElideMode.ElideRight, self.width())
        super().setText(elided)
        self.setToolTip(self._full_text if elided != self._full_text else "")

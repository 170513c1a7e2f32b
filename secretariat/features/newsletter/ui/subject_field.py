"""Edit the newsletter's subject in place on the message preview."""

from __future__ import annotations

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QLineEdit

from secretariat.core.i18n import _
from secretariat.features.mail.ui.composer.email_preview import EmailPreview


class SubjectField(QLineEdit):
    """Cover the subject label while it is edited; emit ``renamed`` on Enter or loss of focus."""

    renamed = Signal(str)

    def __init__(self, mail: EmailPreview) -> None:
        super().__init__(mail.card)
        self._subject = mail.subject
        self.setAccessibleName(_("Subject"))
        self.hide()

    def start_editing(self) -> None:
        """Show the field over the subject label, with the current subject selected."""
        self.setText(self._subject.text())
        rect = self._subject.geometry()
        height = self.sizeHint().height()
        self.setGeometry(rect.x() - 10, rect.center().y() - height // 2, rect.width() + 10, height)
        self.show()
        self.raise_()
        self.setFocus()
        self.selectAll()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Confirm the subject on Enter and restore it on Escape."""
        if event.key() == Qt.Key.Key_Escape:
            self.setText(self._subject.text())
            self.hide()
        elif event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.hide()
        else:
            super().keyPressEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Apply the subject if it changed and is not empty, then hide the field."""
        super().focusOutEvent(event)
        text = " ".join(self.text().split())
        if text and text != self._subject.text():
            self._subject.setText(text)
            self.renamed.emit(text)
        self.hide()

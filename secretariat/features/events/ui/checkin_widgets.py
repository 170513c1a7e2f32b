"""Provide the scan field of the check-in panel, and the banner that shows its result."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent, QKeySequence
from PySide6.QtWidgets import QApplication, QFrame, QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.core.tones import Tone
from secretariat.features.events.rules.participant_import.participant_line import is_participant_list
from secretariat.ui import indicator_painting
from secretariat.ui.barcode_scanner import set_accepts_scans
from secretariat.ui.icons import FieldIcon
from secretariat.ui.permissions import get_permission, restrict
from secretariat.ui.screen_reader import announce
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import ThemedIcon, button, column, label, row


class ScanField(QLineEdit):
    """Accept scanned or typed input. Enter submits, Down moves to the list and Escape clears."""

    down_pressed = Signal()
    list_pasted = Signal(str)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        set_prop(self, large=True)
        set_accepts_scans(self)
        FieldIcon(self, "scan", 18)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Clear the field on Escape, and signal the Down key or a pasted participant list."""
        if event.key() == Qt.Key.Key_Escape and self.text():
            self.clear()
            return

        if event.matches(QKeySequence.StandardKey.Paste):
            pasted = QApplication.clipboard().text()
            if is_participant_list(pasted):
                if not event.isAutoRepeat():
                    self.list_pasted.emit(pasted)
                return

        if event.key() == Qt.Key.Key_Down:
            self.down_pressed.emit()
            return
        super().keyPressEvent(event)


class CheckInResultBanner(QFrame):
    """Show the result of the last check-in operation, with an undo link."""

    undo_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "soft")
        self._icon = ThemedIcon("checkcircle", "ok", 18)
        self.text = label("", "strong", wrap=True)
        self.detail = label("", "small", wrap=True)
        self.undo = button(_("Undo"), "link", on=self.undo_requested.emit, compact=True)
        self.next = button("", "link", on=self._on_next_clicked, compact=True)
        self._on_next: Callable[[], object] | None = None

        # Side by side, the two links would leave the texts a third of the panel.
        lines = column(
            row((self.text, 1), self.undo, spacing=0), row((self.detail, 1), self.next, spacing=0), spacing=0
        )
        self.setLayout(row(self._icon, (lines, 1), spacing=8, margins=(10, 4, 2, 4)))
        self.hide()

    def show_message(
        self,
        tone: Tone,
        text: str,
        detail: str = "",
        *,
        can_undo: bool = False,
        next_text: str = "",
        on_next: Callable[[], object] | None = None,
    ) -> None:
        """Show a result; ``tone`` is ok, warn or bad. ``next_text`` labels a link that calls ``on_next``."""
        self._icon.set_picture("checkcircle" if tone == "ok" else "alert", indicator_painting.get_tone_text_token(tone))
        self.text.setText(text)
        set_prop(self.text, tone=tone)
        self.detail.setText(detail)
        self.detail.setVisible(bool(detail))

        self.undo.setVisible(can_undo)
        self.next.setText(next_text)
        self.next.setVisible(bool(next_text))
        self._on_next = on_next
        restrict(get_permission(on_next), self.next)

        self.setAccessibleName(f"{text}. {detail}" if detail else text)
        self.show()
        announce(self, text, detail)

    def _on_next_clicked(self) -> None:
        if self._on_next is not None:
            self._on_next()

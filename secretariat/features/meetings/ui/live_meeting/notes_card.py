"""Show and take the notes of the current point of a live meeting."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QFrame, QPlainTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.rows import MeetingNoteRow
from secretariat.features.meetings.ui.live_meeting.meeting_state import LiveMeetingState
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    button,
    column,
    label,
    row,
)


class NoteField(QPlainTextEdit):
    """Edit a note: Enter submits it, Shift+Enter starts a new line, Escape cancels."""

    submitted = Signal(str)
    cancelled = Signal()

    def __init__(self) -> None:
        super().__init__()
        self.setAccessibleName(_("Note for the minutes"))
        self.setPlaceholderText(_("Type a note for the minutes, then Enter"))
        self.setTabChangesFocus(True)
        self.setFixedHeight(84)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit a non-empty note on Enter and cancel on Escape; Shift+Enter adds a line."""
        is_enter = event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter)
        if is_enter and not event.modifiers() & Qt.KeyboardModifier.ShiftModifier:
            if self.toPlainText().strip():
                self.submitted.emit(self.toPlainText().strip())
        elif event.key() == Qt.Key.Key_Escape:
            self.cancelled.emit()
        else:
            super().keyPressEvent(event)


class NotesCard(QFrame):
    """Show the latest notes of the current point and a field for a new one (Ctrl+N)."""

    submitted = Signal(str)
    editing_finished = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setProperty("panel", "soft")
        self.add = button(_("Note for the minutes"), "link", icon="note", compact=True, on=self.start_note)
        self.text = label("", "small", wrap=True)
        self.field = NoteField()
        self.field.hide()
        self.setLayout(
            column(
                row(self.add, None, KeyCap("Ctrl+N"), spacing=4),
                self.text,
                self.field,
                spacing=4,
                margins=(12, 8, 12, 10),
            )
        )
        self.field.submitted.connect(self._on_submitted)
        self.field.cancelled.connect(self._on_cancelled)

    def show_notes(self, notes: Sequence[MeetingNoteRow], live: LiveMeetingState) -> None:
        """Show the two latest notes."""
        lines = [_("“{text}” {time}", text=note.text, time=live.format_time(note.at)) for note in notes[-2:]]
        self.text.setText("\n".join(lines) if lines else _("No notes on this item."))

    def start_note(self) -> None:
        """Show and focus the field for a new note."""
        self.field.show()
        self.field.setFocus()

    def submit_pending(self) -> None:
        """Submit the text in the field as a note, e.g. when the user moves to another point."""
        if text := self.field.toPlainText().strip():
            self.set_pending_text("")
            self.submitted.emit(text)

    def set_pending_text(self, text: str) -> None:
        """Put unsaved text in the note field, hiding the field if the text is empty."""
        self.field.setPlainText(text)
        self.field.setVisible(bool(text))

    def _on_submitted(self, _text: str) -> None:
        self.submit_pending()
        self.editing_finished.emit()

    def _on_cancelled(self) -> None:
        # The text stays in the field for the next Ctrl+N.
        self.field.hide()
        self.editing_finished.emit()

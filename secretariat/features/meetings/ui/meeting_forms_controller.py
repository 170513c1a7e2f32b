"""Open the editors of a meeting, an agenda item or a document title, and save their input."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, Qt

from secretariat.features.meetings.commands import SaveAgendaItem, SaveDocument, SaveMeeting

if TYPE_CHECKING:
    from secretariat.features.meetings.ui.page import MeetingsPage


class MeetingEditorController(QObject):
    """Open the editors of the meetings page and run the commands that they emit."""

    def __init__(self, page: MeetingsPage) -> None:
        super().__init__(page)
        self._page = page

    def open_new(self, loaded: Any) -> None:
        """Open the editor for a new meeting. ``loaded`` is ``(committees, today)``."""
        page = self._page
        committees, today = loaded
        page.editor.open_new(committees, today)
        page.right.setCurrentWidget(page.editor)

    def edit_meeting(self, committees: Any) -> None:
        """Open the editor for the meeting shown."""
        page = self._page
        if page.view.detail is not None:
            page.editor.open_existing(page.view.detail, committees)
            page.right.setCurrentWidget(page.editor)

    def edit_item(self, item: Any) -> None:
        """Open the agenda item editor in the right column; None starts a new item."""
        page = self._page
        if page.view.detail is not None:
            page.view.show_side(page.item_editor)
            page.item_editor.open_item(page.view.detail, item)

    def edit_document(self, document: Any) -> None:
        """Open the document title editor in the right column; None starts a new document."""
        page = self._page
        if page.view.detail is not None:
            page.view.show_side(page.document_editor)
            page.document_editor.open_document(page.view.detail.id, document)

    def leave_editor(self) -> None:
        """Return from an editor to the view from which it was opened."""
        page = self._page
        if page.right.currentWidget() is not page.view:
            page.show_meeting()
        else:
            page.view.show_side(None)
            page.view.agenda.items.setFocus(Qt.FocusReason.OtherFocusReason)

    def save_meeting(self, command: SaveMeeting) -> None:
        """Save a meeting and show it."""
        page = self._page
        page.editor.execute_command(page.context, command, page.app.meetings.save_meeting, page.show_saved)

    def save_item(self, command: SaveAgendaItem) -> None:
        """Save an agenda item."""
        page = self._page
        page.item_editor.execute_command(page.context, command, page.app.meetings.save_agenda_item)

    def save_document(self, command: SaveDocument) -> None:
        """Save the title of a meeting document."""
        page = self._page
        page.document_editor.execute_command(page.context, command, page.app.meetings.save_document)

"""Announce or rename a document of a meeting."""

from __future__ import annotations

from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.commands import SaveDocument
from secretariat.features.meetings.rows import DocumentRow
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget


class DocumentTitleEditor(FormPanel):
    """Emit a ``SaveDocument`` without a file, to announce an expected document or to rename one."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._meeting_id = 0  # set by ``open_document``, before the form is shown
        self._document: DocumentRow | None = None
        form = FormWidget()
        form.add_text("title", _("Title of the document"), required=True, help=_("You can attach the file later."))
        super().__init__(form, self._build_command, title=_("Document"), verb=_("Save"), drafts=drafts, parent=parent)

    def open_document(self, meeting_id: int, document: DocumentRow | None) -> None:
        """Fill the form with a document's title, or start a new document if ``document`` is None."""
        self._meeting_id = meeting_id
        self._document = document
        name = f"document:{document.id}" if document else f"document:new:{meeting_id}"
        self.begin(
            {"title": document.title if document else ""},
            title=_("Rename the document") if document else _("New document"),
            draft_name=name,
        )

    def _build_command(self, values: dict[str, Any]) -> SaveDocument:
        return SaveDocument(
            meeting_id=self._meeting_id,
            title=values["title"],
            document_id=self._document.id if self._document else None,
            version=self._document.version if self._document else None,
        )

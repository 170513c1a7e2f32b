"""Attach, open and remove the documents of a meeting."""

from __future__ import annotations

from functools import partial
from pathlib import Path

from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.text_normalization import name_key
from secretariat.db.attachments import read_attachment_file
from secretariat.features.meetings.commands import SaveDocument
from secretariat.features.meetings.rows import DocumentRow
from secretariat.features.meetings.ui.meeting_overview import MeetingView
from secretariat.ui.actions import act
from secretariat.ui.open_external import open_file, write_temporary_copy
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs


class MeetingAttachmentActions:
    """Attach, open and remove the documents of the meeting shown, in the background."""

    def __init__(self, page: Page, view: MeetingView) -> None:
        self._page = page
        self._view = view
        self._context = page.context
        self._app = page.context.opened

    @needs(Permission.SECRETARIAT)
    def remove_document(self, document: DocumentRow) -> None:
        act(
            self._context,
            lambda _progress: self._app.meetings.remove_document(document.id, document.version),
            owner=self._page,
        )

    @needs(Permission.SECRETARIAT)
    def add(self) -> None:
        """Ask for a file and attach it to the meeting."""
        if (path := self._choose_file()) is not None:
            self.attach_new(path)

    @needs(Permission.SECRETARIAT)
    def attach(self, document: DocumentRow) -> None:
        """Ask for a file and attach it to an existing document of the meeting."""
        if (path := self._choose_file()) is not None:
            self._attach(path, document.title, document)

    def _choose_file(self) -> Path | None:
        return self._context.ask_open(self._page, _("Attach a file"), [(_("All files"), "*")])

    @needs(Permission.SECRETARIAT)
    def attach_new(self, path: Path) -> None:
        """Attach a file to the expected document of the same name, or else as a new document."""
        detail = self._view.detail
        documents = detail.documents if detail is not None else ()
        expected = [document for document in documents if not document.digest]
        file_key = name_key(path.stem.replace("_", " "))
        matching = next((document for document in expected if name_key(document.title) == file_key), None)
        self._attach(path, matching.title if matching else path.stem, matching)

    def _attach(self, path: Path, title: str, document: DocumentRow | None) -> None:
        detail = self._view.detail
        if detail is None:
            return

        def work(progress: Progress) -> int:
            media_type = guess_media_type(path.name)
            return self._app.meetings.save_document(
                SaveDocument(
                    meeting_id=detail.id,
                    title=title,
                    content=read_attachment_file(path, progress),
                    file_name=path.name,
                    media_type=media_type,
                    document_id=document.id if document else None,
                    version=document.version if document else None,
                )
            )

        act(self._context, work, owner=self._page)

    def open_document(self, document: DocumentRow) -> None:
        """Open a temporary copy of an attached file in its default application."""

        def work(_progress: Progress) -> Path:
            content = self._app.meetings.document_content(document.digest or "")
            return write_temporary_copy(document.file_name or document.title, content)

        act(self._context, work, on_done=partial(open_file, self._context), owner=self._page)

"""Open a document from the search results: a PDF in the built-in viewer, other files externally."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.hookspecs.search import StoredFilePage
from secretariat.pdf.enclosures import is_pdf, sanitize_pdf
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.open_external import open_file, write_temporary_copy
from secretariat.ui.pdf_output import show_pdf


def open_search_document(context: UiContext, window: QWidget, file: StoredFilePage, title: str) -> None:
    """Show a stored PDF at the matching page; open other files and locked PDFs in another program."""
    app = context.opened

    def work(_progress: Progress) -> bytes | Path:
        content = app.search.document_content(file.digest)
        if is_pdf(content) and sanitize_pdf(content):
            return content
        return write_temporary_copy(file.name or title, content)

    def show(result: bytes | Path) -> None:
        if isinstance(result, bytes):
            show_pdf(context, window, title, file.name, result, max(1, file.page), is_stored=True)
            return
        if file.page > 1:
            context.notify(_("“{name}”: see page {number}.", name=title, number=file.page))
        open_file(context, result)

    act(context, work, on_done=show, owner=window, title=title)

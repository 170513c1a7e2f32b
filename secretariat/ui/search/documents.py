"""Opening a document that was found: a PDF in the program, at its page; anything else in the program made for it."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _
from secretariat.base.leftovers import passing, passing_folder
from secretariat.base.paths import safe_file_name
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.documents.merging import is_pdf, safe_pdf
from secretariat.search.rows import Filed
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.handing import open_file
from secretariat.ui.printing import show_pdf


def open_document(context: UiContext, window: QWidget, file: Filed, title: str) -> None:
    """A PDF that cannot be opened here, locked by a password say, goes to another program too."""
    app = context.opened

    def work(_progress: Progress) -> bytes | Path:
        content = app.search.content(file.digest)
        if is_pdf(content) and safe_pdf(content):
            return content
        copy = passing(passing_folder("documents") / safe_file_name(file.name or title))
        with replacing(copy) as partial:
            partial.write_bytes(content)
        return copy

    def show(found: bytes | Path) -> None:
        if isinstance(found, bytes):
            show_pdf(context, window, title, file.name, found, max(1, file.page))
            return
        if file.page > 1:
            context.notify(_("“{name}”: see page {number}.", name=title, number=file.page))
        open_file(context, found)

    act(context, work, on_done=show, owner=window, title=title)

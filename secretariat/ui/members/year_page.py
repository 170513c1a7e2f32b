"""« Votre année avec nous » of one member: to look at, to print, to join to a letter."""

from __future__ import annotations

import io

from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QWidget

from secretariat.base.i18n import _, pgettext
from secretariat.base.progress import Progress
from secretariat.directory.places import WritingToMembers
from secretariat.reports.service.member_year import KEY
from secretariat.ui.act import act
from secretariat.ui.context import UiContext
from secretariat.ui.printing import show_pdf, window_over
from secretariat.ui.widgets.basics import button


def open_year(context: UiContext, owner: QWidget, party_id: int, name: str) -> None:
    """Show the page; Ctrl+P prints it, « Écrire » opens a letter that it goes with."""
    service, title = context.opened.member_years, _("Your year with us")

    def write(progress: Progress) -> bytes:
        page = io.BytesIO()
        service.print_pages(page, party_id=party_id, progress=progress)
        return page.getvalue()

    def show(content: bytes) -> None:
        preview = show_pdf(context, window_over(owner), title, f"{title} - {name}.pdf", content)

        def send() -> None:
            preview.accept()
            context.go_to(WritingToMembers((party_id,), enclosing=KEY))

        writing = button(pgettext("mail", "Write"), icon="mail", on=send)
        preview.footer.insertWidget(preview.footer.indexOf(preview.save_button), writing)
        QShortcut(QKeySequence.StandardKey.Print, preview, preview.print_pages)

    act(context, write, lane="files", title=title, owner=owner, on_done=show)

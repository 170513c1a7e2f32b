"""Preview a member's annual summary (« Votre année avec nous »), to print it or enclose it in a letter."""

from __future__ import annotations

import io

from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _, pgettext
from secretariat.core.progress import Progress
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.reports.year_summary import YEAR_SUMMARY_KEY
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_preview_and_printing import find_parent_window, show_pdf
from secretariat.ui.widgets.basic_controls import button


def open_annual_summary(context: UiContext, owner: QWidget, party_id: int, name: str) -> None:
    """Show a member's annual summary as a PDF. Ctrl+P prints it, « Écrire » starts a letter that encloses it."""
    service, title = context.opened.member_years, _("Your year with us")

    def write(progress: Progress) -> bytes:
        page = io.BytesIO()
        service.print_pages(page, party_id=party_id, progress=progress)
        return page.getvalue()

    def show(content: bytes) -> None:
        preview = show_pdf(context, find_parent_window(owner), title, f"{title} - {name}.pdf", content)

        def send() -> None:
            preview.accept()
            context.go_to(WriteToMembersRoute((party_id,), enclosing=YEAR_SUMMARY_KEY))

        write_button = button(pgettext("mail", "Write"), icon="mail", on=send)
        preview.footer.insertWidget(preview.footer.indexOf(preview.save_button), write_button)
        QShortcut(QKeySequence.StandardKey.Print, preview, preview.print_pages)

    act(context, write, lane="files", title=title, owner=owner, on_done=show)

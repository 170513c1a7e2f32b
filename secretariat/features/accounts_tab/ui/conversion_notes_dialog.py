"""Show the notes that the upgrade of the accounts left."""

from __future__ import annotations

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs


class ConversionNotesDialog(ModalDialog):
    """Show what the upgrade did where the earlier books disagreed, as a text that can be copied."""

    def __init__(self, page: Page, notes: tuple[str, ...]) -> None:
        subtitle = _("All money is now kept in one list. A copy of your file was saved before the update.")
        super().__init__(page, _("Conversion of your accounts"), subtitle, size=QSize(720, 480))
        self._context = page.context
        self.text = QPlainTextEdit("\n\n".join(notes))
        self.text.setReadOnly(True)
        self.text.setTabChangesFocus(True)
        self.text.setAccessibleName(self.windowTitle())
        self.body.addWidget(self.text, 1)
        self.add_button(_("Later"), on=self.reject)
        self.read_button = self.add_button(_("Do not show again"), "primary", on=self._mark_read)

    @needs(Permission.MONEY)
    def _mark_read(self) -> None:
        ledger = self._context.opened.ledger
        act(
            self._context,
            lambda _progress: ledger.mark_conversion_notes_read(),
            on_done=lambda _none: self.accept(),
            owner=self,
        )

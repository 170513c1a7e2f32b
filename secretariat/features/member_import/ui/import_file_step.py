"""Provide the first import step, which invites the user to give her list."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui import theme
from secretariat.ui.widgets.basic_controls import button, column, row
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import Panel


class MemberImportFileStep(QWidget):
    """Invite the user to choose, drop or paste the list of members."""

    choose_requested = Signal()
    paste_requested = Signal()

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.button = button(_("Choose a file…"), "primary", icon="folder", on=self.choose_requested.emit)
        paste = button(_("Paste copied cells"), icon="table", tip="Ctrl+V", on=self.paste_requested.emit)
        invitation = EmptyState(
            "upload",
            _("Drop your list of members here"),
            _("Excel, OpenDocument, CSV or vCard. You will see a preview before the import."),
            [self.button, paste],
            tone="info",
        )
        invitation.setFixedWidth(theme.current().px(520))

        drop_zone = Panel("soft", margins=(24,))
        drop_zone.add(None)
        drop_zone.add(row(None, invitation, None))
        drop_zone.add(None)
        self.setLayout(column((drop_zone, 1), spacing=0, margins=(0, 12, 0, 0)))

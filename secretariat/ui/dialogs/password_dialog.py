"""Ask for a password."""

from __future__ import annotations

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label
from secretariat.ui.widgets.field_row import FieldRow


class PasswordDialog(ModalDialog):
    """Ask for a database server's password. ``address`` is displayed, so it must not contain one."""

    def __init__(self, parent: QWidget | None, address: str, reason: str) -> None:
        super().__init__(parent, _("Password of the database server"), address)
        self.password = QLineEdit()
        self.password.setEchoMode(QLineEdit.EchoMode.Password)
        fill_layout(self.body, label(reason, "muted", wrap=True), FieldRow(_("Password"), self.password))
        self.add_form_buttons(_("Open"), icon="", on=self.accept, is_default=True)
        self.password.setFocus()


def ask_password(parent: QWidget | None, address: str, reason: str) -> str:
    """Ask for a database server's password; return an empty string if cancelled."""
    dialog = PasswordDialog(parent, address, reason)
    is_accepted = dialog.exec() == PasswordDialog.DialogCode.Accepted
    dialog.deleteLater()
    return dialog.password.text() if is_accepted else ""

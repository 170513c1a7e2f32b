"""Provide the confirmation and password dialogs."""

from __future__ import annotations

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.core.i18n import _
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label
from secretariat.ui.widgets.labelled_search_combo_fields import FieldRow


class ConfirmationDialog(ModalDialog):
    """Ask for confirmation; ``verb`` and ``safe`` label the confirm and cancel buttons.

    Escape cancels. Enter also cancels if the action is irreversible (``is_final``).
    """

    def __init__(
        self, parent: QWidget | None, title: str, text: str = "", *, verb: str, safe: str = "", is_final: bool = True
    ) -> None:
        super().__init__(parent, title, is_closable=False)
        if text:
            self.body.addWidget(label(text, "muted", wrap=True))
        self.safe = self.add_button(safe or _("Cancel"), "secondary", on=self.reject, is_default=is_final)
        self.act = self.add_button(verb, "danger" if is_final else "primary", on=self.accept, is_default=not is_final)
        (self.safe if is_final else self.act).setFocus()


def ask_question(
    parent: QWidget | None, title: str, text: str = "", *, verb: str, safe: str = "", is_final: bool = True
) -> bool:
    """Run a confirmation dialog and return whether the user confirmed."""
    question = ConfirmationDialog(parent, title, text, verb=verb, safe=safe, is_final=is_final)
    is_confirmed = question.exec() == ConfirmationDialog.DialogCode.Accepted
    question.deleteLater()
    return is_confirmed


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

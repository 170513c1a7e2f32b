"""Short questions that the program asks before it goes on."""

from __future__ import annotations

from PySide6.QtWidgets import QLineEdit, QWidget

from secretariat.base.i18n import _
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.widgets.basics import fill, label
from secretariat.ui.widgets.fields import FieldRow


class Question(SheetDialog):
    """``verb`` does it, ``safe`` leaves everything as it is and answers Échap; it also answers Entrée when the
    action ``is_final``."""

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
    """Ask and wait; true when the verb was chosen."""
    question = Question(parent, title, text, verb=verb, safe=safe, is_final=is_final)
    chosen = question.exec() == Question.DialogCode.Accepted
    question.deleteLater()
    return chosen


class PasswordDialog(SheetDialog):
    """``address`` is shown, without a password; ``reason`` says why one is wanted."""

    def __init__(self, parent: QWidget | None, address: str, reason: str) -> None:
        super().__init__(parent, _("Password of the database server"), address)
        self.password = QLineEdit()
        self.password.setEchoMode(QLineEdit.EchoMode.Password)
        fill(self.body, label(reason, "muted", wrap=True), FieldRow(_("Password"), self.password))
        self.add_button(_("Cancel")).clicked.connect(self.reject)
        self.add_button(_("Open"), "primary", is_default=True).clicked.connect(self.accept)
        self.password.setFocus()


def ask_password(parent: QWidget | None, address: str, reason: str) -> str:
    """Ask and wait; empty when it was not given."""
    dialog = PasswordDialog(parent, address, reason)
    is_given = dialog.exec() == PasswordDialog.DialogCode.Accepted
    dialog.deleteLater()
    return dialog.password.text() if is_given else ""

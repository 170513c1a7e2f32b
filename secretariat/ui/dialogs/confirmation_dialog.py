"""Ask the user to confirm an action or to answer a question."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import label


class ConfirmationDialog(ModalDialog):
    """Ask for confirmation; ``verb`` and ``safe`` label the confirm and cancel buttons.

    Escape cancels. Enter also cancels if the action is irreversible (``is_final``). The cancel button says « Fermer »,
    so give ``safe`` when the action itself closes or leaves something.
    """

    def __init__(
        self, parent: QWidget | None, title: str, text: str = "", *, verb: str, safe: str = "", is_final: bool = True
    ) -> None:
        super().__init__(parent, title, is_closable=False)
        if text:
            self.body.addWidget(label(text, "muted", wrap=True))
        self.safe = self.add_button(safe or _("Close"), "secondary", on=self.reject, is_default=is_final)
        self.act = self.add_button(verb, "danger" if is_final else "primary", on=self.accept, is_default=not is_final)
        default_button = self.safe if is_final else self.act
        default_button.setFocus()


def ask_question(
    parent: QWidget | None, title: str, text: str = "", *, verb: str, safe: str = "", is_final: bool = True
) -> bool:
    """Run a confirmation dialog and return whether the user confirmed."""
    question = ConfirmationDialog(parent, title, text, verb=verb, safe=safe, is_final=is_final)
    is_confirmed = question.exec() == ConfirmationDialog.DialogCode.Accepted
    question.deleteLater()
    return is_confirmed

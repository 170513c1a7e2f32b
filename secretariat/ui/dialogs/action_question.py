"""Ask the question that an action raised before it could be saved."""

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import label


class ActionQuestionDialog(ModalDialog):
    """Offer two answers. Enter takes the proposed one; Escape cancels and leaves ``chooses_alternative`` None."""

    def __init__(self, parent: QWidget | None, question: ActionQuestion) -> None:
        super().__init__(parent, question.title, is_closable=False)
        self.chooses_alternative: bool | None = None
        self.body.addWidget(label(question.text, wrap=True))
        self.cancel = self.add_button(_("Cancel"), "quiet", on=self.reject)
        self.alternative = self.add_button(question.alternative, on=lambda: self._answer(True))
        self.proposed = self.add_button(question.proposed, "primary", on=lambda: self._answer(False), is_default=True)
        self.proposed.setFocus()

    def _answer(self, chooses_alternative: bool) -> None:
        self.chooses_alternative = chooses_alternative
        self.accept()


def ask_action_question(parent: QWidget | None, question: ActionQuestion) -> bool | None:
    """Return True for the alternative, False for the proposed answer, or None if the user cancels."""
    dialog = ActionQuestionDialog(parent, question)
    dialog.exec()
    dialog.deleteLater()
    return dialog.chooses_alternative

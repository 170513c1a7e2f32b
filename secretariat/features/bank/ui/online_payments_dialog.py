"""Import HelloAsso's list of payments outside « Banque », which may be switched off."""

from __future__ import annotations

from pathlib import Path

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.bank.ui.import_panel import BankImportPanel
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout, label
from secretariat.ui.widgets.result_strip import ResultStrip

_SIZE = QSize(760, 480)


class OnlinePaymentsDialog(ModalDialog):
    """Ask for HelloAsso's list of payments, and import it as one undoable action."""

    help_page = "helloasso-paiements"

    def __init__(self, window: QWidget, context: UiContext) -> None:
        super().__init__(window, _("Import HelloAsso’s payments"), size=_SIZE)
        text = _(
            "Only the list of payments gives the instalments that were received. Export it from HelloAsso, then "
            "choose its file."
        )
        self._text = label(text, wrap=True)
        self.problem = ResultStrip("bad")
        self.panel = BankImportPanel(context, is_online_only=True)
        fill_layout(self.body, self.problem, self._text, (self.panel, 100), (QWidget(), 1))

        self.add_button(_("Close"), on=self.reject)
        self.choose_button = self.add_button(
            _("Choose a file…"), "primary", on=self.panel.choose_file, is_default=True, needs=Permission.MONEY
        )

        self.panel.question_shown.connect(lambda: self._show_question(is_shown=True))
        self.panel.ended.connect(lambda: self._show_question(is_shown=False))
        self.panel.refused.connect(lambda message: self.problem.set_result("bad", message))
        self.panel.imported.connect(self.accept)
        self._show_question(is_shown=False)

    def _show_question(self, *, is_shown: bool) -> None:
        self.problem.set_result("bad", "")
        self.panel.setVisible(is_shown)
        self._text.setVisible(not is_shown)
        self.choose_button.setVisible(not is_shown)


def open_online_payments(window: QWidget, context: UiContext, file: Path | None) -> None:
    dialog = OnlinePaymentsDialog(window, context)
    dialog.open()
    if file is not None:
        dialog.panel.import_file(file)

"""Ask for the columns of a table in a dialog, then import it."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _, pgettext
from secretariat.importing.proposal import ColumnProposal, PointedColumns, UnclearColumnsError
from secretariat.importing.ui.column_review import ColumnReview
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.result_strip import ResultStrip


class ColumnReviewDialog(ModalDialog):
    """Show the review of a table. « Importer » runs ``send`` outside the GUI thread; a refusal is shown here."""

    def __init__(
        self,
        parent: QWidget,
        context: UiContext,
        file_name: str,
        proposal: ColumnProposal,
        send: Callable[[PointedColumns], Any],
        on_done: Callable[[Any], object] | None = None,
    ) -> None:
        super().__init__(parent, _("Check the columns"), file_name, size=QSize(980, 560))
        self._context = context
        self._send = send
        self._on_done = on_done
        self._has_warned = False

        self.problem = ResultStrip("warn")
        self.review = ColumnReview()
        self.review.set_table(*proposal)
        fill_layout(self.body, self.problem, (self.review, 1))
        self.import_button = self.add_form_buttons(
            pgettext("verb", "Import"), icon="", on=self._import, is_default=True
        )
        self.import_button.setFocus()

    def _import(self) -> None:
        # A doubtful column counts as the user's choice only once she has changed it, or has been warned.
        pointed = {
            str(position + 1): key
            for position, key in enumerate(self.review.keys())
            if self._has_warned or not self.review.marks[position].text()
        }
        self.import_button.setEnabled(False)
        job = act(
            self._context, lambda _progress: self._send(pointed), on_done=self._finish, on_refused=self.show_problem
        )
        job.ended.connect(self._enable_import)

    def _enable_import(self) -> None:
        self.import_button.setEnabled(True)

    def show_problem(self, error: UserError) -> None:
        self._has_warned = self._has_warned or isinstance(error, UnclearColumnsError)
        self.problem.set_result("warn", str(error))

    def _finish(self, result: object) -> None:
        self.accept()
        if self._on_done is not None:
            self._on_done(result)

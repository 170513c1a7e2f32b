"""Provide the base of the dialogs that finish and approve minutes."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeVar

from PySide6.QtCore import QSize
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.ui.actions import submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.basic_controls import fill_layout
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

STEP_DIALOG_SIZE = QSize(520, 340)

_Result = TypeVar("_Result")


class MinutesStepDialog(ModalDialog):
    """Show a form, an error strip and a submit button for one step of the minutes.

    ``perform`` calls the service with the form values in the background; ``on_done`` receives its result.
    """

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        title: str,
        detail: MeetingDetail,
        verb: str,
        perform: Callable[[Application, dict[str, Any]], _Result],
        on_done: Callable[[_Result], object],
        size: QSize = STEP_DIALOG_SIZE,
    ) -> None:
        super().__init__(parent, title, detail.title, size=size)
        self._context = context
        self._app = context.opened
        self._detail = detail
        self._perform = perform
        self._on_done: Callable[[Any], object] = on_done
        self._is_draft_attached = False

        self.error_strip = ResultStrip("bad", "")
        self.form = FormWidget()
        fill_layout(self.body, self.form, self.error_strip, None)
        self.submit_button = self.add_form_buttons(verb, on=self.submit, is_default=True)
        self.form.submitted.connect(self.submit)

    def showEvent(self, event: QShowEvent) -> None:
        if not self._is_draft_attached:
            self._is_draft_attached = True
            self.enable_draft(self._context.drafts, f"{type(self).__name__}:{self._detail.id}", self.form)
        super().showEvent(event)

    def submit(self) -> None:
        """Validate the form and perform the step, or show the error."""
        if not self.form.validate_all():
            self.form.focus(self.form.invalid_keys()[0])
            return

        app = self._app
        perform = self._perform
        values = self.form.values()
        submit_form_command(
            self._context,
            self.form,
            values,
            lambda submitted: perform(app, submitted),
            on_done=self._on_success,
            on_refused=self._on_error,
            owner=self,
        )

    def _on_error(self, error: UserError) -> None:
        self.error_strip.set_result("bad", str(error))

    def _on_success(self, result: Any) -> None:
        self.accept()
        self._on_done(result)

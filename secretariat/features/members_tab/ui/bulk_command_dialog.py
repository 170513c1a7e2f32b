"""Provide the base of the dialogs that act on many members in one step, with a preview."""

from __future__ import annotations

from abc import abstractmethod
from collections.abc import Callable, Sequence
from typing import Any

from PySide6.QtCore import QSize

from secretariat.core.errors import UserError, ValidationError
from secretariat.features.members.commands import AdmitMembers, BulkChange
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_DEBOUNCE_MS = 250


class BulkCommandDialog(ModalDialog):
    """Base class of dialogs that preview a command on many members before it can be submitted."""

    def __init__(
        self, page: BaseMembersPage, rows: Sequence[MemberRow], title: str, subtitle: str, size: QSize
    ) -> None:
        super().__init__(page, title, subtitle, size=size)
        self.page = page
        self.ids = tuple(row.id for row in rows)
        self.summary = ResultStrip("neutral", "")
        self._command: BulkChange | AdmitMembers | None = None

    def set_up_form(
        self, form: FormWidget, verb: str, preview: Callable[[Any], Any], execute: Callable[[Any], Any]
    ) -> None:
        """Connect the form to the dialog and add the Cancel and submit buttons.

        Args:
            verb: Text of the submit button.
            preview: Returns a summary of the effects of a command.
            execute: Runs a command.
        """
        self.form = form
        self._preview = preview
        self._execute = execute

        self.submit_button = self.add_form_buttons(verb, on=self.submit)
        self.submit_button.setEnabled(False)

        self._preview_timer = make_debounce_timer(self, _DEBOUNCE_MS, self.refresh_preview)
        form.changed.connect(lambda _key: self._preview_timer.start())
        form.submitted.connect(self.submit)

    @abstractmethod
    def build_command(self) -> BulkChange | AdmitMembers:
        """Build the command from the form. Raises ``ValidationError`` if the form is incomplete."""

    @abstractmethod
    def show_preview(self, summary: Any) -> None:
        """Show the effects of the command, and enable the submit button if it changes anything."""

    def refresh_preview(self) -> None:
        """Rebuild the command from the form and load a preview of its effects."""
        self._preview_timer.stop()
        self.submit_button.setEnabled(False)
        for field in self.form.fields.values():
            field.set_state("")

        self._command = None
        try:
            self._command = command = self.build_command()
        except ValidationError as error:
            self.summary.set_result("neutral", str(error))
            return

        act(
            self.page.context,
            lambda _progress: self._preview(command),
            on_done=self.show_preview,
            on_refused=self.show_error,
            owner=self,
        )

    def submit(self) -> None:
        """Run the previewed command, or only refresh the preview if it is not ready."""
        is_preview_current = not self._preview_timer.isActive() and self._command is not None
        # Only a preview that shows a change enables the button.
        if not is_preview_current or not self.submit_button.isEnabled():
            self.refresh_preview()
            return

        submit_form_command(
            self.page.context,
            self.form,
            self._command,
            self._execute,
            on_done=lambda _count: self.accept(),
            on_refused=self.show_error,
            owner=self,
        )

    def show_error(self, error: UserError) -> None:
        """Show the error in the summary and disable the submit button."""
        self.submit_button.setEnabled(False)
        self.summary.set_result("bad", str(error))

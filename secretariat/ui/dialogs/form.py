"""Provide a dialog that submits one form, and stays open to show any error."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any, TypeVar

from PySide6.QtCore import QSize

from secretariat.core.errors import DuplicatePaymentError, StaleRecordError, UserError
from secretariat.core.i18n import _
from secretariat.ui.actions import confirm_duplicate_payment, submit_form_command
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.record_editor import FormErrorSummary, format_edit_conflict_message
from secretariat.ui.widgets.validated_form_grid import FormWidget

T = TypeVar("T")


class FormDialog(ModalDialog):
    """Show a form in a modal dialog and submit it as a command.

    Args:
        verb: Label of the submit button.
        make: Builds the command from the form values; may raise ``ValidationError``.
        send: Executes the command in a worker thread.
        then: Called after success.
        draft_name: Key under which the input is kept until it is saved or discarded.
        over: Parent dialog; by default the page's window.
    """

    def __init__(
        self,
        page: Page,
        form: FormWidget,
        *,
        title: str,
        subtitle: str = "",
        verb: str,
        make: Callable[[dict[str, Any]], Any],
        send: Callable[[Any], Any],
        then: Callable[[], Any] | None = None,
        size: QSize | None = None,
        draft_name: str,
        over: ModalDialog | None = None,
    ) -> None:
        super().__init__(over or page, title, subtitle, size=size or QSize(640, 420))
        self._page, self._context = page, page.context
        self.form, self._make, self._send, self._then = form, make, send, then
        self._draft_name = draft_name
        form.finish()
        body = Panel("surface", margins=(0, 0, 8, 0))
        body.add(form)
        self.body.addWidget(ScrollColumn(body), 1)
        self.problems = FormErrorSummary()
        self.body.addWidget(self.problems)
        self.cancel = self.add_button(_("Close"), on=self.reject)
        self.cancel.setToolTip(_("Close and keep what was typed"))
        self.record = self.add_button(verb, "primary", icon="check", on=self.submit)
        form.submitted.connect(self.submit)
        self.problems.chosen.connect(form.focus)

    def begin(self, values: dict[str, Any] | None = None) -> None:
        """Fill the form with any further values, restore any draft and open the dialog."""
        self.form.set_values(values or {})
        self.enable_draft(self._context.drafts, self._draft_name, self.form)
        self.finished.connect(lambda _result: self._page.show_pending_drafts())
        self.open()
        self.form.focus_first_empty()

    def submit(self) -> None:
        """Validate the form, then submit its command."""
        command = build_command_from_form(
            self.form, self._make, on_invalid=self._show_invalid_fields, on_refused=self.show_error
        )
        if command is not None:
            self.problems.show_invalid_fields({})
            self._submit_command(command)

    def _submit_command(self, command: Any) -> None:
        def on_error(error: UserError) -> None:
            if isinstance(error, DuplicatePaymentError) and confirm_duplicate_payment(self._context, self, error):
                self._submit_command(replace(command, is_another=True))
            else:
                self.show_error(error)

        submit_form_command(
            self._context, self.form, command, self._send, on_done=self.finish, on_refused=on_error, owner=self
        )

    def show_error(self, error: UserError) -> None:
        """Show an error next to the fields that it names, or else as one message."""
        if isinstance(error, StaleRecordError):
            self.problems.show_message(format_edit_conflict_message())
            return
        if show_field_errors(self.form, error):
            self._show_invalid_fields()
            self.form.focus(self.form.invalid_keys()[0])
        else:
            self.problems.show_message(str(error))

    def _show_invalid_fields(self) -> None:
        self.problems.show_invalid_fields({key: self.form.fields[key].title.text() for key in self.form.invalid_keys()})

    def finish(self, _result: object = None) -> None:
        """Close the dialog after success and call the ``then`` callback."""
        then = self._then
        self.accept()
        if then is not None:
            then()


def open_record_dialog(
    page: Page,
    form: FormWidget,
    title: str,
    build_command: Callable[[], T],
    save: Callable[[T], int],
    *,
    size: QSize,
    then: Callable[[int], object],
    over: ModalDialog | None = None,
) -> FormDialog:
    """Show a form in a dialog. ``save`` runs in a worker thread; ``then`` receives the id that it returns."""
    saved_ids: list[int] = []
    dialog = FormDialog(
        page,
        form,
        title=title,
        verb=_("Save"),
        size=size,
        make=lambda _values: build_command(),
        send=lambda command: saved_ids.append(save(command)),
        then=lambda: saved_ids and then(saved_ids[-1]),
        draft_name=form.draft_name,
        over=over,
    )
    dialog.begin({})
    form.focus(next(iter(form.fields)))
    return dialog

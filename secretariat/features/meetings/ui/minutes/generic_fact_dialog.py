"""Provide the generic form dialog that adds or corrects one fact of the minutes."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from PySide6.QtCore import QSize, Signal
from PySide6.QtGui import QIcon
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import button, column
from secretariat.ui.widgets.form_frame import format_edit_conflict_message
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget


class FactDialog(ModalDialog):
    """Edit one fact of the minutes. Add fields to ``form``, then call :meth:`open_with`."""

    saved = Signal(object)  # what the service returned

    def __init__(
        self,
        context: UiContext,
        parent: QWidget,
        title: str,
        subtitle: str = "",
        *,
        height: int = 300,
        width: int = 600,
        form: FormWidget | None = None,
        verb: str = "",
    ) -> None:
        super().__init__(parent, title, subtitle, size=QSize(width, context.theme.px(height)))
        self._context = context
        self._build_command: Callable[[dict[str, Any]], Any] = dict
        self._call: Callable[[Any], object] = lambda _command: None  # both are set by ``open_with``
        self.check_unchanged: Callable[[], None] = lambda: None  # runs in the background, before any saving

        self.form = form or FormWidget()
        self.error_strip = ResultStrip("bad", "")
        fields = Panel("surface", margins=(0,))
        fields.add(self.form, None)
        self.fields_area = ScrollColumn(fields)
        self.body.addLayout(column((self.fields_area, 1), self.error_strip))
        self.body.setContentsMargins(26, 4, 26, 8)

        self.submit_button = self.add_form_buttons(verb or _("Save"), on=self.submit, is_default=True)
        self.form.submitted.connect(self.submit)

    def add_secondary_action(self, text: str, call: Callable[[], object]) -> None:
        """Add a button at the left of the footer that runs ``call`` in the background and closes the dialog."""

        def save(_progress: object) -> None:
            self.check_unchanged()
            call()

        def run() -> None:
            act(self._context, save, on_done=self._on_done, on_refused=self._on_error, owner=self)

        self.secondary_button = button(text, "quiet", icon="trash", on=run)
        self.footer.insertWidget(0, self.secondary_button)

    def add_follow_up(self, text: str, follow_up: Callable[[], object]) -> None:
        """Add the main button, which saves the form and then calls ``follow_up``."""
        self.follow_up_button = self.add_button(text, "primary", on=lambda: self._submit(follow_up))
        self.footer.removeWidget(self.submit_button)
        self.form_footer.add_secondary(self.submit_button)
        set_prop(self.submit_button, kind="secondary")
        self.submit_button.setIcon(QIcon())

        # The keyboard does what the main button does.
        self.form.submitted.disconnect(self.submit)
        self.form.submitted.connect(self.follow_up_button.click)

    def open_with(
        self,
        draft_name: str,
        values: dict[str, Any],
        build_command: Callable[[dict[str, Any]], Any],
        call: Callable[[Any], object],
        focus_key: str = "",
    ) -> FactDialog:
        """Open the dialog with initial values and return it.

        Args:
            draft_name: Name under which unsaved input is stored.
            build_command: Builds the command from the form values.
            call: Service method that runs the command.
            focus_key: Field to focus; by default the first empty one.
        """
        self._build_command = build_command
        self._call = call
        self.form.set_values(values)
        self.enable_draft(self._context.drafts, draft_name, self.form)

        self.open()
        if focus_key:
            self.form.focus(focus_key)
        else:
            self.form.focus_first_empty()
        return self

    def submit(self) -> None:
        """Validate the form and run its command, or show the error."""
        self._submit(None)

    def _submit(self, follow_up: Callable[[], object] | None) -> None:
        command = build_command_from_form(self.form, self._build_command, on_refused=self._on_error)
        if command is not None:
            self._send(command, follow_up)

    def _send(self, command: Any, follow_up: Callable[[], object] | None) -> None:
        submit_form_command(
            self._context,
            self.form,
            command,
            self._save,
            on_done=lambda answer: self._on_saved(answer, follow_up),
            on_refused=self._on_error,
            owner=self,
        )

    def _save(self, command: object) -> object:
        self.check_unchanged()
        return self._call(command)

    def _on_saved(self, answer: object, follow_up: Callable[[], object] | None) -> None:
        self.saved.emit(answer)
        self.accept()
        if follow_up is not None:
            follow_up()

    def _on_done(self, _answer: object) -> None:
        self.accept()

    def _on_error(self, error: UserError) -> None:
        if show_field_errors(self.form, error):
            self.form.focus(self.form.invalid_keys()[0])
        elif isinstance(error, StaleRecordError):
            self.error_strip.set_result("bad", format_edit_conflict_message())
        else:
            self.error_strip.set_result("bad", str(error))


def build_fact_draft_name(meeting_id: int, kind: str, number: int | None = None) -> str:
    """Return the name under which the unsaved input of a fact dialog is stored.

    ``number`` is the id of the fact that is corrected. The name ends in 0 for a new fact, or one that has no id.
    """
    return f"fact:{meeting_id}:{kind}:{number or 0}"

"""Submit a form and show its errors, in the same way in a panel and in a dialog."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.errors import DuplicatePaymentError, StaleRecordError, UserError
from secretariat.core.i18n import _, ngettext
from secretariat.ui.actions import submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.duplicate_payment_question import confirm_duplicate_payment
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    ThemedIcon,
    button,
    clear_layout,
    fill_layout,
    label,
    row,
)
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SUMMARY_PADDING = 100
_LINK_PADDING = 28
_MAX_UNWRAPPED_LENGTH = 40


def format_edit_conflict_message() -> str:
    """Return the message shown when another user changed the record being edited."""
    return _("Somebody else changed this record meanwhile. Close it and open it again: what you typed is kept.")


class FormErrorSummary(QFrame):
    """List the invalid fields as links, or show one error for the whole form."""

    chosen = Signal(str)

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        set_prop(self, strip="bad")
        self._row = row(spacing=4, margins=(10, 4, 10, 4))
        self.setLayout(self._row)
        self.hide()

    def show_invalid_fields(self, field_labels: Mapping[str, str]) -> None:
        """List the fields to correct, given as {key: label}. Hides the summary if there are none."""
        clear_layout(self._row)
        self.setVisible(bool(field_labels))
        if not field_labels:
            return

        heading = ngettext("{count} point to correct:", "{count} points to correct:", len(field_labels))
        self._add_heading(heading)

        # Only the links that fit: a longer line would widen a side panel.
        frame = self.parentWidget() or self
        room = frame.width() - _SUMMARY_PADDING - self.fontMetrics().horizontalAdvance(heading)
        for index, (key, text) in enumerate(field_labels.items()):
            room -= _LINK_PADDING
            link_text = self.fontMetrics().elidedText(text, Qt.TextElideMode.ElideRight, room)
            is_first = index == 0
            if not is_first:
                if link_text != text:
                    self._row.addWidget(label("…", "small", tone="bad"))
                    break
                self._row.addWidget(label("·", "small", tone="bad"))
            self._row.addWidget(button(link_text, "link", compact=True, on=self._make_link_handler(key)))
            room -= self.fontMetrics().horizontalAdvance(link_text)
        self._row.addStretch()

    def show_message(self, text: str) -> None:
        """Show one error message for the whole form."""
        clear_layout(self._row)
        self._add_heading(text)
        self.show()

    def _add_heading(self, text: str) -> None:
        is_long = len(text) > _MAX_UNWRAPPED_LENGTH
        heading = label(text, "strong", tone="bad", wrap=is_long)
        fill_layout(self._row, ThemedIcon("errorc", "bad", 16), (heading, 1 if is_long else 0))
        self.setAccessibleName(text)

    def _make_link_handler(self, key: str) -> Callable[[], None]:
        return lambda: self.chosen.emit(key)


class FormFrame:
    """Give the widget around a form its submission and errors. It calls :meth:`attach_form` and shows ``problems``."""

    def attach_form(
        self, form: FormWidget, make: Callable[[dict[str, Any]], Any], on_command: Callable[[Any], object]
    ) -> None:
        """Pass ``make(values)`` to ``on_command`` at each valid submission. ``make`` may raise ``UserError``."""
        self.form = form
        self._make = make
        self._on_command = on_command
        self.problems = FormErrorSummary()
        self.problems.chosen.connect(form.focus)
        form.submitted.connect(self.submit)
        form.changed.connect(self._refresh_problems)

    def submit(self) -> None:
        """Validate the form, then pass its command on or focus the first invalid field."""
        command = build_command_from_form(
            self.form, self._make, on_invalid=self._show_invalid_fields, on_refused=self.show_error
        )
        if command is not None:
            self.problems.show_invalid_fields({})
            self._on_command(command)

    def execute_command(
        self, context: UiContext, command: Any, call: Callable[[Any], Any], on_done: Callable[[Any], Any] | None = None
    ) -> None:
        """Run ``call(command)`` in the background, then close (or call ``on_done``), or show the error."""

        def on_refused(error: UserError) -> None:
            if isinstance(error, DuplicatePaymentError) and confirm_duplicate_payment(context, self.form, error):
                self.execute_command(context, replace(command, is_another=True), call, on_done)
            else:
                self.show_error(error)

        submit_form_command(
            context,
            self.form,
            command,
            call,
            on_done=on_done or (lambda _result: self.close_after_save()),
            on_refused=on_refused,
            owner=self.form,
        )

    def close_after_save(self) -> None:
        """Delete the draft and close. A frame that always gives ``on_done`` need not define it."""
        raise NotImplementedError

    def show_error(self, error: UserError) -> None:
        """Show an error next to the fields that it names, or else as one message."""
        if isinstance(error, StaleRecordError):
            self.problems.show_message(format_edit_conflict_message())
        elif show_field_errors(self.form, error):
            self._show_invalid_fields()
            self.form.focus(self.form.invalid_keys()[0])
        else:
            self.problems.show_message(str(error))

    def _refresh_problems(self, _key: str) -> None:
        if self.problems.isVisible():
            self._show_invalid_fields()

    def _show_invalid_fields(self) -> None:
        fields = self.form.fields
        self.problems.show_invalid_fields(
            {key: fields[key].title.text().replace("&", "") for key in self.form.invalid_keys()}
        )

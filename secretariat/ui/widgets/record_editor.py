"""Provide the panel for editing a record: a form, its errors and a Save button."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _, ngettext
from secretariat.ui.actions import submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.form_drafts import FormDrafts, is_new_record_draft
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import (
    KeyCap,
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    divider_line,
    fill_layout,
    icon_button,
    label,
    row,
)
from secretariat.ui.widgets.form_to_command import build_command_from_form, is_submit_key, show_field_errors
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.validated_form_grid import FormWidget

_DRAFT_PAUSE_MS = 300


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
        for index, (key, text) in enumerate(field_labels.items()):
            if index >= 3:
                self._row.addWidget(label("…", "small", tone="bad"))
                break
            if index:
                self._row.addWidget(label("·", "small", tone="bad"))
            self._row.addWidget(button(text, "link", compact=True, on=self._make_link_handler(key)))
        self._row.addStretch()

    def show_message(self, text: str) -> None:
        """Show one error message for the whole form."""
        clear_layout(self._row)
        self._add_heading(text)
        self.show()

    def _add_heading(self, text: str) -> None:
        heading = label(text, "strong", tone="bad", wrap=len(text) > 40)
        fill_layout(self._row, ThemedIcon("errorc", "bad", 16), (heading, 1 if len(text) > 40 else 0))
        self.setAccessibleName(text)

    def _make_link_handler(self, key: str) -> Callable[[], None]:
        return lambda: self.chosen.emit(key)


class RecordEditor(QFrame):
    """Show a scrolling form with a header and footer. ``recorded`` emits the command built by ``make``.

    ``make`` receives the values by key and may raise ``ValidationError``. The page executes the command, then calls
    :meth:`close_after_save` or :meth:`show_error`. Closing keeps the input as a draft under ``draft_name``; only
    :meth:`discard_and_close` drops it.
    """

    recorded = Signal(object)
    closed = Signal()

    def __init__(
        self,
        form: FormWidget,
        make: Callable[[dict[str, Any]], Any],
        *,
        title: str,
        verb: str,
        subtitle: str = "",
        drafts: FormDrafts | None = None,
        draft_name: str = "",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.form, self._make, self._drafts, self._draft_name = form, make, drafts, draft_name
        self.title, self.subtitle = label(title, "title"), label(subtitle, "small")
        self.subtitle.setVisible(bool(subtitle))
        self.draft_pill = Pill(_("Draft kept"), "neutral", "none")
        self.discard_button = button(
            _("Discard the draft"),
            "quiet",
            compact=True,
            on=self.discard_and_close,
            tip=_("Close and discard what was typed"),
        )
        self._show_draft(False)
        head = row(
            column(self.title, self.subtitle, spacing=0),
            None,
            self.draft_pill,
            self.discard_button,
            8,
            icon_button("x", _("Close and keep what was typed"), on=self.close_keeping, key="Esc"),
            margins=(24, 12, 16, 12),
        )
        body = Panel("surface", margins=(24, 14, 24, 16))
        body.add(form)
        form.finish()
        self.problems = FormErrorSummary()
        self.cancel = button(_("Close"), on=self.close_keeping, tip=_("Close and keep what was typed"))
        self.record = button(verb, "primary", icon="check", on=self.submit)
        self.foot = row(
            None, self.cancel, KeyCap("Esc"), 4, self.record, KeyCap("Ctrl+Return"), margins=(24, 12, 24, 12)
        )
        self.scroller = ScrollColumn(body)
        self.setLayout(
            column(
                head,
                divider_line(),
                (self.scroller, 1),
                divider_line(),
                row(self.problems, margins=(24, 12, 24, 0)),
                self.foot,
                spacing=0,
            )
        )
        self._draft_timer = make_debounce_timer(self, _DRAFT_PAUSE_MS, self.keep_draft)
        self._connect()

    def _connect(self) -> None:
        self.form.submitted.connect(self.submit)
        self.form.changed.connect(self._on_field_changed)
        self.problems.chosen.connect(self.form.focus)

    def begin(self, values: Mapping[str, Any], *, title: str = "", subtitle: str = "", draft_name: str = "") -> None:
        """Fill the form with a record's values or defaults, restore any draft and focus the first empty field."""
        if title:
            self.title.setText(title)
        self.subtitle.setText(subtitle or self.subtitle.text())
        self.subtitle.setVisible(bool(self.subtitle.text()))
        self._draft_name = draft_name or self._draft_name
        self.form.set_values(values)
        self.problems.show_invalid_fields({})
        draft = None
        if self._drafts is not None:
            draft = self._drafts.get(self._draft_name)
            self.form.sending.forget_draft = partial(self._drafts.discard, self._draft_name)
        if draft is not None:
            self.form.restore_draft(draft)
        self._show_draft(draft is not None)
        # Filling the form is not a user edit, so there is no draft to save.
        self._draft_timer.stop()
        self.scroller.verticalScrollBar().setValue(0)
        self.form.focus_first_empty()

    def submit(self) -> None:
        """Validate the form, then emit ``recorded`` with the command or focus the first invalid field."""
        command = build_command_from_form(
            self.form, self._make, on_invalid=self._show_invalid_fields, on_refused=self.show_error
        )
        if command is not None:
            self.problems.show_invalid_fields({})
            self.recorded.emit(command)

    def execute_command(
        self, context: UiContext, command: Any, call: Callable[[Any], Any], on_done: Callable[[Any], Any] | None = None
    ) -> None:
        """Run ``call(command)`` in the background, then close (or call ``on_done``), or show the error."""
        submit_form_command(
            context,
            self.form,
            command,
            call,
            on_done=on_done or (lambda _result: self.close_after_save()),
            on_refused=self.show_error,
            owner=self,
        )

    def show_error(self, error: UserError) -> None:
        """Show an error next to the fields that it names, or else as one message."""
        if isinstance(error, StaleRecordError):
            self.keep_draft()
            self.problems.show_message(format_edit_conflict_message())
        elif show_field_errors(self.form, error):
            self._show_invalid_fields()
            self.form.focus(self.form.invalid_keys()[0])
        else:
            self.problems.show_message(str(error))

    def close_after_save(self) -> None:
        """Delete the draft and close the editor after a successful save."""
        self._discard_draft()
        self.closed.emit()

    def close_keeping(self) -> None:
        """Close the editor, keeping the input as a draft."""
        if self._draft_timer.isActive():
            self.keep_draft()
        self.closed.emit()

    def discard_and_close(self) -> None:
        """Close the editor and delete its draft."""
        self._discard_draft()
        self.closed.emit()

    def keep_draft(self) -> None:
        """Save the input as a draft now, or delete the draft if nothing differs from the record."""
        self._draft_timer.stop()
        # For an existing record, keep only the changed fields, so that the others still follow other users' edits.
        edited = self.form.build_draft()
        if not edited:
            self._discard_draft()
        elif self._drafts is not None and self._draft_name:
            self._drafts.save(
                self._draft_name, self.form.get_raw_input() if is_new_record_draft(self._draft_name) else edited
            )
            self._show_draft(True)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit on Ctrl+Enter, and close on Escape while keeping the draft."""
        if event.key() == Qt.Key.Key_Escape:
            self.close_keeping()
        elif is_submit_key(event):
            self.submit()
        else:
            super().keyPressEvent(event)

    def _on_field_changed(self, key: str) -> None:
        self._draft_timer.start()
        if self.problems.isVisible():
            self._show_invalid_fields()

    def _show_invalid_fields(self) -> bool:
        field_labels = {key: self.form.fields[key].title.text().replace("&", "") for key in self.form.invalid_keys()}
        self.problems.show_invalid_fields(field_labels)
        return bool(field_labels)

    def _discard_draft(self) -> None:
        self._draft_timer.stop()
        if self._drafts is not None and self._draft_name:
            self._drafts.discard(self._draft_name)
        self._show_draft(False)

    def _show_draft(self, is_kept: bool) -> None:
        self.draft_pill.setVisible(is_kept)
        self.discard_button.setVisible(is_kept)

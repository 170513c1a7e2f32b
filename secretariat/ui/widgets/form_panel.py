"""Provide the panel that shows a form beside a list or in place of a record."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QFrame, QWidget

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.core.i18n import _
from secretariat.ui.form_drafts import FormDrafts, is_new_record_draft
from secretariat.ui.widgets.basic_controls import (
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_shown,
)
from secretariat.ui.widgets.draft_autosave_badge import DelayedFormDraft
from secretariat.ui.widgets.form_footer import FormFooter
from secretariat.ui.widgets.form_frame import FormFrame
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.validated_form_grid import FormWidget


class FormPanel(QFrame, FormFrame):
    """Show a scrolling form under a title and any ``hint``. ``recorded`` emits the command built by ``make``.

    The page calls :meth:`begin`, and passes the command to :meth:`execute_command`. Closing keeps the input as a draft
    under ``draft_name``; only :meth:`discard_and_close` drops it.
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
        hint: str = "",
        drafts: FormDrafts | None = None,
        draft_name: str = "",
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(parent)
        self.setProperty("panel", "surface")
        self.attach_form(form, make, self.recorded.emit)
        self._draft = DelayedFormDraft(drafts or FormDrafts(), form)
        self._draft_name = draft_name

        self.title = label(title, "title", wrap=True)
        self.subtitle = label(subtitle, "small", wrap=True)
        set_shown(self.subtitle, bool(subtitle))
        head = row(
            (column(self.title, self.subtitle, spacing=0), 1),
            icon_button("x", _("Close and keep what was typed"), on=self.close_keeping, key="Esc"),
            margins=(16, 10, 12, 10),
        )

        body = Panel("surface", margins=(16, 14, 16, 16))
        if hint:
            body.add(label(hint, "small", wrap=True))
        body.add((form, 1))
        form.finish()
        self.scroller = ScrollColumn(body)

        self.form_footer = FormFooter(margins=(16, 6, 16, 12))
        self.record = self.form_footer.add_form_buttons(verb, on=self.submit, on_close=self.close_keeping)
        self.form_footer.follow_draft(self._draft, self.closed.emit)

        self._messages = column(self.problems, spacing=4, margins=(16, 0))
        self.setLayout(
            column(
                head,
                divider_line(),
                (self.scroller, 1),
                divider_line(),
                6,
                self._messages,
                self.form_footer,
                spacing=0,
            )
        )

    def add_summary(self, widget: QWidget) -> None:
        """Show a widget above the buttons, where it stays in view while the form scrolls."""
        self._messages.insertWidget(0, widget)

    def begin(
        self,
        values: Mapping[str, Any] | None = None,
        *,
        title: str = "",
        subtitle: str = "",
        draft_name: str = "",
        keeps_defaults: bool = True,
    ) -> None:
        """Set any ``values`` over those of the fields, restore any draft and focus the first empty field.

        With ``keeps_defaults``, the draft of a new record also holds what was proposed, such as the day clicked.
        """
        if title:
            self.title.setText(title)
        self.subtitle.setText(subtitle or self.subtitle.text())
        self.subtitle.setVisible(bool(self.subtitle.text()))

        self._draft_name = draft_name or self._draft_name
        self.form.set_values(values or {})
        self.problems.show_invalid_fields({})
        self._draft.keeps_all_fields = keeps_defaults and is_new_record_draft(self._draft_name)
        self._draft.begin(self._draft_name)

        self.scroller.verticalScrollBar().setValue(0)
        self.form.focus_first_empty()

    def close_after_save(self) -> None:
        self.discard_and_close()

    def close_keeping(self) -> None:
        """Close the panel, keeping the input as a draft."""
        self.flush_draft()
        self.closed.emit()

    def discard_and_close(self) -> None:
        """Close the panel and delete its draft."""
        self._draft.end()
        self.closed.emit()

    def keep_draft(self) -> None:
        """Save the input as a draft now, or delete the draft if nothing differs from the record."""
        self._draft.save()

    def flush_draft(self) -> None:
        """Save the draft if something was typed since it was last saved or discarded."""
        self._draft.flush()

    def show_error(self, error: UserError) -> None:
        if isinstance(error, StaleRecordError):  # its message promises that the input is kept
            self.keep_draft()
        super().show_error(error)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit on Ctrl+Enter, and close on Escape while keeping the draft."""
        if event.key() == Qt.Key.Key_Escape:
            self.close_keeping()
        elif is_submit_key(event):
            self.submit()
        else:
            super().keyPressEvent(event)

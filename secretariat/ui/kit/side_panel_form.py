"""Provide a form shown in a side panel, and the layout of a list beside that panel."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from secretariat.core.errors import UserError
from secretariat.core.i18n import _
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import KeyCap, button, column, label, make_stack, row, set_layout_spacing
from secretariat.ui.widgets.draft_autosave_badge import DraftAutosavePill
from secretariat.ui.widgets.form_to_command import build_command_from_form, is_submit_key, show_field_errors
from secretariat.ui.widgets.layout_containers import EmptyState, Panel, SidePanel, make_centred_panel
from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget

SIDE_PANEL_WIDTH = 360

COMPACT_HEIGHT = 520
"""Below this height, the cards above a list shrink to leave it space."""


class SideForm(SidePanel):
    """Show a short form with a title, an explanation and one action button.

    ``recorded`` carries the command that ``make`` builds from the values. With ``is_long``, the button and any error
    stay visible while the fields scroll.
    """

    recorded = Signal(object)

    def __init__(
        self,
        title: str,
        sentence: str,
        form: FormWidget,
        make: Callable[[Mapping[str, Any]], Any],
        *,
        verb: str,
        drafts: FormDrafts,
        draft_name: str,
        is_long: bool = False,
        parent: QWidget | None = None,
    ) -> None:
        super().__init__(SIDE_PANEL_WIDTH, parent=parent)
        self.form, self._build_command = form, make
        self.draft = DraftAutosavePill(drafts, draft_name, form)
        self.set_head(4, label(title, "sub"), None, self.draft)
        self.strip = ResultStrip("bad")
        self.strip.set_result("bad", "")
        entry = Panel("surface", margins=(16, 4, 16, 14), spacing=12)
        if sentence:
            entry.add(label(sentence, "small", wrap=True))
        entry.add(form)
        self.submit_button = button(verb, "primary", icon="check", on=self.submit)
        buttons = row(self.submit_button, KeyCap("Ctrl+Return"), None, button(_("Cancel"), "link", on=self.discard))
        if not is_long:
            entry.add(self.strip, buttons)
        self.add_section(entry, rule=False)
        if is_long:
            self.set_foot((column(self.strip, buttons), 1))
        self.body.add(None)
        form.submitted.connect(self.submit)

    def submit(self) -> None:
        """Emit ``recorded`` with the form's command, or focus the first error."""
        command = build_command_from_form(self.form, self._build_command, on_refused=self.show_error)
        if command is not None:
            self.recorded.emit(command)

    def discard(self) -> None:
        """Close the form and delete its draft."""
        self.draft.discard()
        self.closed.emit()

    def show_error(self, error: UserError) -> None:
        """Show an error beside its field, or else in the message strip."""
        if not show_field_errors(self.form, error):
            self.strip.set_result("bad", str(error))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Submit the form on Ctrl+Enter."""
        if is_submit_key(event):
            self.submit()
        else:
            super().keyPressEvent(event)


class ListWithSidePanel(ListPanelSplitter):
    """Stack ``parts`` on the left, stretching the last one, and show ``record`` in a side panel on demand."""

    def __init__(self, *parts: QWidget, empty: EmptyState, record: QWidget) -> None:
        content = self._list_panel = Panel("window")
        self.set_compact(False)
        for part in parts:
            content.add((part, 1 if part is parts[-1] else 0))
        lists = make_stack(content, make_centred_panel(empty, "window"))
        side = make_stack(record)
        super().__init__(lists, side)
        self._lists, self.side, self._record = lists, side, record

    def set_compact(self, is_compact: bool) -> None:
        """Reduce the margins and spacing for a short window."""
        set_layout_spacing(
            self._list_panel.content,
            *((16, 8, 16, 8) if is_compact else (16, 12, 16, 16)),
            spacing=8 if is_compact else 12,
        )

    def track_selection(self, table: RowTableView, is_record: Callable[[], bool] = lambda: True) -> None:
        """Keep the panel on a visible row: if its row is filtered out, select the first one or close.

        Nothing happens while ``is_record`` returns false, so that input in the panel is kept.
        """

        def on_current_changed(row: object) -> None:
            if row is None and self.is_panel_shown and is_record():
                self.leave_form()
                if (first := table.rows_model().row_at(0)) is None or self.is_narrow or not table.select_id(first.id):
                    self.hide_panel()

        table.current_changed.connect(on_current_changed)

    def set_empty(self, is_empty: bool) -> None:
        """Show the empty state instead of the list, hiding the panel too."""
        self._lists.setCurrentIndex(1 if is_empty else 0)
        if is_empty:
            self.hide_panel()

    def form(self) -> SideForm | None:
        """Return the open side form, or None."""
        current = self.side.currentWidget()
        return current if isinstance(current, SideForm) else None

    def open_form(self, form: SideForm) -> None:
        """Show a form in the side panel instead of the record, and focus its first field."""
        self.leave_form()
        self.side.addWidget(form)
        self.side.setCurrentWidget(form)
        self.show_panel(SIDE_PANEL_WIDTH)
        form.form.focus(next(iter(form.form.fields)))

    def leave_form(self) -> None:
        """Close any open form and put the record back in the side panel."""
        while self.side.count() > 1:
            form = self.side.widget(1)
            assert form is not None
            self.side.removeWidget(form)
            form.deleteLater()
        self.side.setCurrentWidget(self._record)

    def show_record(self) -> None:
        """Show the panel, with the record in it."""
        self.leave_form()
        self.show_panel(SIDE_PANEL_WIDTH)

"""Show one list of the press page, with an inspector or form beside it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from secretariat.features.press.ui.inspector import PressInspector, PressItemSummary
from secretariat.ui.actions import submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.menus import MenuItem, build_grouped_menu, popup_under_button
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH, ListWithSidePanel, SideForm
from secretariat.ui.widgets.layout_containers import EmptyState


class PressListPane(ListWithSidePanel):
    """Show a list configured by callbacks.

    ``describe`` summarises a row, ``build_actions`` lists its actions, ``count`` formats the footer, and ``edit``
    handles Enter and F2.
    """

    def __init__(
        self,
        context: UiContext,
        rows: FilteredListCard,
        empty: EmptyState,
        *,
        describe: Callable[[Any], PressItemSummary],
        build_actions: Callable[[Any], Sequence[MenuItem]],
        edit: Callable[[Any], object],
        remove: Callable[[Any], object],
        count: Callable[[Sequence[Any]], str],
    ) -> None:
        inspector, table = PressInspector(), rows.table
        super().__init__(rows, empty=empty, record=inspector)
        self.list, self.inspector, self._context = rows, inspector, context
        self._describe, self._build_actions, self._count = describe, build_actions, count
        self._is_first = True
        self.pending_id: int | None = None
        table.setSelectionMode(table.SelectionMode.SingleSelection)
        table.notes = lambda visible_rows: rows.build_print_notes(count(visible_rows))
        self.track_selection(table, lambda: self.form() is None)
        table.current_changed.connect(lambda _row: self._on_current_changed())
        table.clicked.connect(lambda _index: None if self.form() else self.show_record())
        table.activated_row.connect(edit)
        table.edit_requested.connect(edit)
        table.remove_requested.connect(lambda chosen: remove(chosen[0]))
        table.menu_requested.connect(
            lambda position, chosen: build_grouped_menu(self, build_actions(chosen[0])).popup(position)
        )
        rows.shown_changed.connect(self._update_footer_and_inspector)
        inspector.more.clicked.connect(self._show_more)
        inspector.previous_requested.connect(partial(table.step, -1))
        inspector.next_requested.connect(partial(table.step, 1))
        inspector.closed.connect(self._close)

    def show_rows(self, rows: Sequence[Any]) -> None:
        """Show loaded rows and select the pending row, or the first row on the first load."""
        self.list.set_rows(rows)
        if rows or self.form() is None:
            self.set_empty(not rows)
        if rows and self._is_first and self.form() is None:
            self.select_row(rows[0].id)
        self._is_first = self._is_first and not rows
        if self.pending_id in {row.id for row in rows}:
            self.select_row(self.pending_id)
        self._update_footer_and_inspector()

    def select_row(self, row_id: int | None) -> None:
        """Select a row by id, now or as soon as it is loaded."""
        if row_id in {row.id for row in self.list.model.rows} and not self.list.table.select_id(row_id):
            self.list.clear_filters()
        self.pending_id = None if self.list.table.select_id(row_id) else row_id
        if self.pending_id is None and not self.is_narrow:
            self.show_panel(SIDE_PANEL_WIDTH)

    def _on_current_changed(self) -> None:
        """Close the form, keeping its draft, when the user moves to another row."""
        if self.list.table.hasFocus():
            self.leave_form()
        self._update_footer_and_inspector()

    def _show_more(self) -> None:
        if (row := self.list.table.current_row()) is not None:
            popup_under_button(build_grouped_menu(self, self._build_actions(row)[2:]), self.inspector.more)

    def _update_footer_and_inspector(self) -> None:
        table, visible_rows = self.list.table, self.list.model.shown_rows()
        self.list.footer.set_texts(self._count(visible_rows))
        row = table.current_row() if visible_rows else None
        self.inspector.set_position(table.currentIndex().row() + 1 if row else 0, len(visible_rows))
        if row is not None:
            self.inspector.show_summary(self._describe(row), self._build_actions(row))

    def edit_in_form(self, form: SideForm, save: Callable[[Any], int]) -> None:
        """Open a side form, pass its command to ``save``, then select the saved row."""

        def on_saved(row_id: int) -> None:
            form.discard()
            self.select_row(row_id)

        self.open_form(form)
        form.closed.connect(self._back_to_list)
        form.recorded.connect(
            lambda command: submit_form_command(
                self._context, form.form, command, save, on_done=on_saved, on_refused=form.show_error, owner=form
            )
        )

    def _back_to_list(self) -> None:
        self.leave_form()
        if self.is_narrow or self.list.table.current_row() is None:
            self.hide_panel()
        self.list.table.setFocus()

    def _close(self) -> None:
        self.hide_panel()
        self.list.table.setFocus()

    def on_escape(self) -> None:
        """Handle Escape by one step: close the form, clear the search, or close the panel."""
        if self.is_panel_shown and self.form() is not None:
            self._back_to_list()
        elif self.list.search.text():
            self.list.search.clear()
        else:
            self._close()

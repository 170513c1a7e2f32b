"""Connect a list to the panel beside it, which shows either the current row or a form."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TypeVar

from PySide6.QtCore import QModelIndex, Signal
from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.ui.context import UiContext
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.side_panel_form import SIDE_PANEL_WIDTH, ListWithSidePanel
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.inspector_panel import Inspector
from secretariat.ui.widgets.validated_form_grid import FormWidget

C = TypeVar("C")
T = TypeVar("T")


class ListPane(ListWithSidePanel):
    """Show a list, below any ``headers``, with an inspector or a form beside it.

    ``view_changed`` fires when the current row or the visible rows change: the owner then fills the inspector.
    """

    view_changed = Signal()

    def __init__(
        self, context: UiContext, rows: FilteredListCard, inspector: Inspector, empty: EmptyState, *headers: QWidget
    ) -> None:
        super().__init__(*headers, rows, empty=empty, record=inspector)
        self._context = context
        self._list = rows
        self._inspector = inspector

        table = rows.table
        self.track_selection(table, lambda: self.form() is None)
        table.current_changed.connect(self._on_current_changed)
        table.clicked.connect(self._on_clicked)
        rows.shown_changed.connect(self._update_position)
        inspector.previous_requested.connect(partial(table.step, -1))
        inspector.next_requested.connect(partial(table.step, 1))
        inspector.closed.connect(self.close_panel)

    def select_row(self, row_id: int) -> bool:
        """Select a row, clearing any filter that hides it, and open the panel if it fits; return whether it exists."""
        table = self._list.table
        if all(row.id != row_id for row in self._list.model.rows):
            return False
        if not table.select_id(row_id):
            self._list.clear_filters()
            table.select_id(row_id)
        if not self.is_narrow:
            self.show_panel(SIDE_PANEL_WIDTH)
        return True

    def edit_beside(
        self,
        form: FormWidget,
        title: str,
        build_command: Callable[[], C],
        save: Callable[[C], T],
        *,
        hint: str = "",
        then: Callable[[T], object] = lambda _result: None,
    ) -> None:
        """Show a form in the panel. ``save`` runs in a worker thread; ``then`` receives its result."""
        panel = FormPanel(
            form,
            lambda _values: build_command(),
            title=title,
            hint=hint,
            verb=_("Save"),
            drafts=self._context.drafts,
            draft_name=form.draft_name,
        )
        self.show_form(panel, save, then)

    def show_form(
        self, panel: FormPanel, save: Callable[[C], T], then: Callable[[T], object] = lambda _result: None
    ) -> None:
        """Show a side form built by hand; otherwise as ``edit_beside``."""

        def on_saved(result: T) -> None:
            panel.close_after_save()
            then(result)

        self.open_form(panel)
        panel.closed.connect(self.close_form)
        panel.recorded.connect(lambda command: panel.execute_command(self._context, command, save, on_saved))

    def close_form(self) -> None:
        """Close the form, keeping its draft, and return to the list."""
        self.leave_form()
        if self.is_narrow or self._list.table.current_row() is None:
            self.hide_panel()
        self._list.table.setFocus()

    def close_panel(self) -> None:
        self.hide_panel()
        self._list.table.setFocus()

    def close_form_or_search(self) -> bool:
        """Close the form, or else clear the search; return False if there was neither."""
        if self.is_panel_shown and self.form() is not None:
            self.close_form()
        elif self._list.search.text():
            self._list.search.clear()
        else:
            return False
        return True

    def _on_current_changed(self, _row: object) -> None:
        if self._list.table.hasFocus():  # the user, not a reload, moved to another row
            self.leave_form()
        self._update_position()

    def _on_clicked(self, index: QModelIndex) -> None:
        if self.form() is None and self._list.model.columns[index.column()].kind != "tick":
            self.show_record()

    def _update_position(self) -> None:
        table = self._list.table
        count = self._list.model.shown_count()
        position = table.currentIndex().row() + 1 if count and table.current_row() else 0
        self._inspector.set_position(position, count)
        self.view_changed.emit()

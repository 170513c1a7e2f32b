"""Provide the layout of a list beside a panel that shows a record or a form."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtWidgets import QWidget

from secretariat.ui.widgets.basic_controls import add_page, make_stack, set_layout_spacing
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.layout_containers import Panel, make_centred_panel
from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter
from secretariat.ui.widgets.table_view import RowTableView

SIDE_PANEL_WIDTH = 360

COMPACT_HEIGHT = 520
"""Below this height, the cards above a list shrink to leave it space."""


class ListWithSidePanel(ListPanelSplitter):
    """Stack ``parts`` on the left, stretching the last one, and show ``record`` in a side panel on demand."""

    def __init__(self, *parts: QWidget, empty: EmptyState, record: QWidget) -> None:
        content = Panel("window")
        self._list_panel = content
        self.set_compact(False)
        empty_page = make_centred_panel(empty, "window")
        lists = make_stack(content, empty_page)
        side = make_stack()
        super().__init__(lists, side)

        # Filled last, because each new ancestor would restyle the content.
        for part in parts:
            content.add((part, 1 if part is parts[-1] else 0))
        add_page(side, record)
        self._lists = lists
        self._empty_page = empty_page
        self.side = side
        self._record = record

    def set_compact(self, is_compact: bool) -> None:
        """Reduce the margins and spacing for a short window."""
        if is_compact:
            set_layout_spacing(self._list_panel.content, 16, 8, 16, 8, spacing=8)
        else:
            set_layout_spacing(self._list_panel.content, 16, 12, 16, 16, spacing=12)

    def track_selection(self, table: RowTableView, is_record: Callable[[], bool] = lambda: True) -> None:
        """Keep the panel on a visible row: if its row is filtered out, select the first one or close.

        Nothing happens while ``is_record`` returns false, so that input in the panel is kept.
        """

        def on_current_changed(row: object) -> None:
            if row is None and self.is_panel_shown and is_record():
                self.leave_form()
                first = table.rows_model().row_at(0)
                if first is None or self.is_narrow or not table.select_id(first.id):
                    self.hide_panel()

        table.current_changed.connect(on_current_changed)

    def set_empty(self, is_empty: bool) -> None:
        """Show the empty state instead of the list, hiding the panel too."""
        self._lists.setCurrentWidget(self._empty_page if is_empty else self._list_panel)
        if is_empty:
            self.hide_panel()

    def form(self) -> FormPanel | None:
        """Return the open side form, or None."""
        shown = self.side.currentWidget()
        return shown if isinstance(shown, FormPanel) else None

    def open_form(self, form: FormPanel) -> None:
        """Show a form in the side panel instead of the record, and focus its first field."""
        self.leave_form()
        form.setMinimumWidth(SIDE_PANEL_WIDTH)
        self.side.addWidget(form)
        self.side.setCurrentWidget(form)
        self.show_panel(SIDE_PANEL_WIDTH)
        form.begin(keeps_defaults=False)
        form.form.focus(next(iter(form.form.fields)))

    def leave_form(self) -> None:
        """Close any open form and put the record back in the side panel."""
        while self.side.count() > 1:  # the record is the first page, and any other is a form
            form = self.side.widget(1)
            assert isinstance(form, FormPanel)
            form.flush_draft()
            self.side.removeWidget(form)
            form.deleteLater()
        self.side.setCurrentWidget(self._record)

    def show_record(self) -> None:
        """Show the panel, with the record in it."""
        self.leave_form()
        self.show_panel(SIDE_PANEL_WIDTH)

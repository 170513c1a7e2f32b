"""Provide the page of an ordinary list. A subclass describes its records; search, keys, undo and export follow."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING, ClassVar, Generic, Protocol, TypeVar

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import N_, _, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.ui.actions import act
from secretariat.ui.context import UiContext
from secretariat.ui.kit.columns import Columns
from secretariat.ui.kit.filtered_list_card import FilteredListCard
from secretariat.ui.kit.list_pane import ListPane
from secretariat.ui.kit.menus import MenuItem, build_grouped_menu
from secretariat.ui.kit.record_inspector import RecordInspector, RecordSummary
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.basic_controls import button, column
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.application import Application


class ListedRow(Protocol):
    """Describe a row of a list, whose ``id`` is unique in it."""

    @property
    def id(self) -> int: ...


R = TypeVar("R", bound=ListedRow)
C = TypeVar("C")


class ListPage(Page, Generic[R]):
    """Show a searchable list of ``R`` with an inspector, and reload it when its tables change.

    A subclass sets ``permission`` and the texts below, and implements ``load``, ``add_columns`` and ``summarize``. It
    adds ``edit`` and ``delete`` if its records can change; otherwise it overrides ``list_actions``.
    """

    title: ClassVar[str]
    permission: ClassVar[Permission] = Permission.COMMON  # needed to add, edit and delete
    new_label: ClassVar[str] = ""  # without it, the page has no « Nouveau » button
    search_hint: ClassVar[str] = N_("Search")
    empty_icon: ClassVar[str] = "list"
    empty_title: ClassVar[str] = N_("The list is empty")
    empty_hint: ClassVar[str] = ""
    link_count: ClassVar[int] = 0  # actions that the inspector shows as links, after its two buttons
    has_ticks: ClassVar[bool] = False  # the table is then a ``CheckableTableView`` that calls ``is_ticked``

    loaded = Signal()

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.context = context
        self.rows: Sequence[R] = ()
        self._row_to_select: int | None = None

        columns = Columns[R]()
        self.add_columns(columns)
        self.list = FilteredListCard(
            columns,
            [("all", self.get_all_label(), lambda _row: True), *self.list_filters()],
            hint=_(self.search_hint),
            name=_(self.title),
            nothing=_("The list is empty"),
            is_ticked=self.is_ticked if self.has_ticks else None,
        )
        name_column = next((entry for entry in columns if entry.kind == "strong"), columns[0])
        self.list.get_name = name_column.text

        self.inspector = RecordInspector(self.link_count)
        self.empty = EmptyState(self.empty_icon, _(self.empty_title), _(self.empty_hint), self.build_empty_actions())
        self.pane = ListPane(context, self.list, self.inspector, self.empty)
        self.header = PageHeader(_(self.title), export=self.export_rows)
        self.setLayout(column(self.header, (self.pane, 1), spacing=0))
        if self.new_label:
            self.new_button = button(_(self.new_label), "primary", icon="plus", on=self.new_record, tip="Ctrl+N")
            self.header.add_main_action(self.new_button)

        self._connect_table()
        self.live = LiveQuery(self, context, self.load, self.show_rows)

    def _connect_table(self) -> None:
        table = self.list.table
        table.setSelectionMode(table.SelectionMode.SingleSelection)
        table.notes = lambda rows: self.list.build_print_notes(self.format_footer(rows))
        table.activated_row.connect(self._request_edit)
        table.edit_requested.connect(self._request_edit)
        table.remove_requested.connect(lambda rows: self._request_delete(rows[0]))
        table.menu_requested.connect(
            lambda position, rows: build_grouped_menu(self, self.list_actions(rows[0])).popup(position)
        )
        self.pane.view_changed.connect(self.update_footer_and_inspector)

    # To implement

    def load(self, app: Application) -> Sequence[R]:
        """Return the rows. Runs in a worker thread, so it must not touch a widget."""
        raise NotImplementedError

    def add_columns(self, columns: Columns[R]) -> None:
        raise NotImplementedError

    def summarize(self, row: R) -> RecordSummary:
        """Return what the inspector shows for a row."""
        raise NotImplementedError

    def edit(self, row: R | None) -> None:
        """Build the form of a row, or of a new record if None, and pass it to ``open_form``."""

    def delete(self, app: Application, row: R) -> None:
        """Delete the record of a row. Runs in a worker thread; the window then offers to undo it."""

    # To override if needed

    def list_actions(self, row: R) -> list[MenuItem]:
        """List what can be done with a row, the most useful first."""
        return [self.get_edit_action(row), self.get_delete_action(row)]

    def is_ticked(self, row: R) -> bool:
        return False

    def build_empty_actions(self) -> list[QPushButton]:
        """Build the buttons shown instead of an empty list."""
        return []

    def list_filters(self) -> list[tuple[str, str, Callable[[R], bool]]]:
        """List the (key, label, predicate) of the filter chips that follow « Tous »."""
        return []

    def get_all_label(self) -> str:
        """Return the label of the chip that shows every row, which agrees with the records' name in French."""
        return pgettext("debts", "All")

    def format_footer(self, rows: Sequence[R]) -> str:
        """Count or total the visible rows."""
        return ngettext("{count} line", "{count} lines", len(rows))

    # For subclasses to call

    def get_edit_action(self, row: R) -> MenuItem:
        return _("Edit"), partial(self.edit, row), self.permission

    def get_delete_action(self, row: R) -> MenuItem:
        return _("Delete"), partial(self._request_delete, row), self.permission

    def open_form(
        self, form: FormWidget, title: str, build_command: Callable[[], C], save: Callable[[C], int], *, hint: str = ""
    ) -> None:
        """Show a form beside the list. ``save`` runs in a worker thread and returns the id of the row to select."""
        self.pane.edit_beside(form, title, build_command, save, hint=hint, then=self.select_row)

    def select_row(self, row_id: int) -> None:
        """Select a row, now or as soon as it is loaded."""
        is_loaded = self.pane.select_row(row_id)
        self._row_to_select = None if is_loaded else row_id

    def show_rows(self, rows: Sequence[R]) -> None:
        """Show the loaded rows, and select the one that was just saved, or at first the top one."""
        was_empty = not self.rows
        self.rows = rows
        self.list.set_rows(rows)

        if rows or self.pane.form() is None:
            self.pane.set_empty(not rows)
        if rows and was_empty and self.pane.form() is None:
            self.pane.select_row(rows[0].id)
        if self._row_to_select is not None:
            self.select_row(self._row_to_select)

        self.update_footer_and_inspector()
        self.loaded.emit()

    def update_footer_and_inspector(self) -> None:
        visible_rows = self.list.model.shown_rows()
        self.list.footer.set_texts(self.format_footer(visible_rows))
        if visible_rows and (row := self.list.table.current_row()) is not None:
            self.inspector.show_summary(self.summarize(row), self.list_actions(row))

    @needs()
    def _request_edit(self, row: R | None) -> None:
        self.edit(row)

    @needs()
    def _request_delete(self, row: R) -> None:
        app = self.context.opened
        act(self.context, lambda _progress: self.delete(app, row), owner=self)

    # Page interface

    def activate(self) -> None:
        self.list.table.setFocus()

    def search_field(self) -> SearchField:
        return self.list.search

    @needs()
    def new_record(self) -> None:
        if self.new_label:
            self._request_edit(None)

    @needs()
    def edit_record(self) -> None:
        if (row := self.list.table.current_row()) is not None:
            self._request_edit(row)

    def on_escape(self) -> None:
        if not self.pane.close_form_or_search():
            self.pane.close_panel()

    def focus_areas(self) -> list[QWidget]:
        return [self.header, self.list, self.pane.side]

"""Define the base class of the pages shown in the main window."""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Protocol

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QMenu, QWidget

from secretariat.core.i18n import _

if TYPE_CHECKING:
    from secretariat.core.routes import Route
    from secretariat.ui.context import UiContext
    from secretariat.ui.list_export import ExportableList


class SearchInput(Protocol):
    """Describe a search field that can be focused."""

    def take_focus(self) -> None:
        """Focus the field and select its text."""


class Page(QWidget):
    """Define the commands that the main window sends to the current page. Most do nothing by default."""

    subtab_changed = Signal()
    has_own_frame = False  # shown without the tabs
    context: UiContext
    subtab = ""  # key of the sub-tab shown, in a page that has several

    def get_help_page(self) -> str:
        """Return the page of the guide about what is shown, or an empty string for that of the whole screen."""
        return ""

    def show_subtab(self, key: str) -> None:
        """Show one of the page's sub-tabs. A page that has several extends this, and calls it for its routes."""
        self.subtab = key
        self.subtab_changed.emit()

    def set_origin_label(self, page: str) -> None:
        """Give a page without tabs the label of the page that it was opened from."""

    def activate(self) -> None:
        """Focus the page's main control after navigating to the page."""

    def refresh(self) -> None:
        """Reload all the data shown on the page (F5)."""
        from secretariat.ui.live_query import LiveQuery

        for query in self.findChildren(LiveQuery):
            query.refresh()

    def go_to(self, route: Route) -> None:
        """Navigate to a route within this page, loading its data and setting the focus."""

    def search_field(self) -> SearchInput | None:
        """Return the field that Ctrl+F focuses, or None."""
        return None

    def new_record(self) -> None:
        """Start creating a record (Ctrl+N)."""

    def edit_record(self) -> None:
        """Edit the current record (F2)."""

    def repeat_record(self) -> None:
        """Duplicate the current record (Ctrl+D)."""

    def note_call(self) -> bool:
        """Focus the field for logging a phone call (Ctrl+J); return False if no record is shown."""
        return False

    def build_current_record_menu(self) -> tuple[str, QMenu] | None:
        """Return (record name, new « ⋯ » menu) for the current record, or None. Used by the global search."""
        return None

    def get_exportable_list(self) -> ExportableList | None:
        """Return the content of the visible table for export and printing, or None."""
        from secretariat.ui.list_export import build_exportable_list
        from secretariat.ui.widgets.table_view import RowTableView

        for view in self.findChildren(RowTableView):
            if view.isVisible():
                return build_exportable_list(view)
        return None

    def get_import_handler(self) -> Callable[[], object] | None:
        """Return the page's own import, which Ctrl+I then starts instead of the member import."""
        return None

    def export_rows(self) -> None:
        """Export the visible list to a spreadsheet file."""
        from secretariat.ui.list_export import export_list_to_file

        table = self.get_exportable_list()
        if table is None:
            self.context.notify(_("There is no list to export here."), kind="refused")
        else:
            export_list_to_file(self.context, self, table)

    def export_records(self) -> None:
        """Export the full records of the listed rows. By default, export only the list."""
        self.export_rows()

    def print_rows(self) -> None:
        """Print the list shown."""
        from secretariat.ui.list_export import preview_list_print

        table = self.get_exportable_list()
        if table is not None:
            preview_list_print(self.context, self, table)

    def show_pending_drafts(self) -> None:
        """Offer to resume unsaved drafts. Called after a form dialog is closed."""

    def on_escape(self) -> None:
        """Handle the Escape key."""

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self]

    def save_state(self) -> None:
        """Save the page's columns and widths in the workstation settings."""


def find_parent_page(widget: QWidget) -> Page:
    """Return the page that holds a widget."""
    parent: QWidget | None = widget
    while parent is not None and not isinstance(parent, Page):
        parent = parent.parentWidget()
    assert parent is not None
    return parent

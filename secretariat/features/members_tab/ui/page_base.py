"""Define the state and widgets of the members page that its dialogs and controllers work on."""

from __future__ import annotations

from PySide6.QtWidgets import QWidget

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.features.members_tab.rows import MemberOverview, MemberRow
from secretariat.features.members_tab.ui.inspector import MemberInspector
from secretariat.features.members_tab.ui.page_data import MemberPageSettings, build_default_page_settings
from secretariat.features.members_tab.ui.table_columns import build_member_columns
from secretariat.features.members_tab.ui.toolbar import MemberFilterBar
from secretariat.ui.context import UiContext
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.list_panel_splitter import ListPanelSplitter
from secretariat.ui.widgets.page_header import PageHeader
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


class BaseMembersPage(Page):
    """Hold the member table on the left and the inspector on the right. ``MembersPage`` loads and connects them."""

    def __init__(self, context: UiContext) -> None:
        super().__init__()
        self.context = context
        self.setting: MemberPageSettings = build_default_page_settings(context.member_kind)
        self.year: int | None = None  # the starting year of the season chosen, unless it is the running one
        self.member: MemberOverview | None = None
        self._wanted_id: int | None = None

        self.header = PageHeader(_("Members"), export=self.export_records)
        self.toolbar = MemberFilterBar(context.member_kind)
        self.model = RowTableModel(build_member_columns(lambda: self.setting), parent=self)
        self.view = RowTableView(self.model, lead=16, name=_("Members"), several=True)
        self.inspector = MemberInspector(self)
        self.left = QWidget()
        self.right = QWidget()
        self.left.setMinimumWidth(320)
        self.split = ListPanelSplitter(self.left, self.right)
        self.live = LiveQuery(self, context)

    @property
    def app(self) -> Application:
        return self.context.opened

    def current_rows(self) -> tuple[MemberRow, ...]:
        """Return a tuple with the current row, or an empty tuple if there is none."""
        row = self.view.current_row()
        return (row,) if row is not None else ()

    def reload_and_show_record(self, record_id: int) -> None:
        """Reload the list, then select the member that was just saved."""
        self._wanted_id = record_id
        if not self.live.is_loading:  # the change arrives before the action's result, and has started a reload
            self.live.reload()

    def load_members(self) -> None:
        """Reload the member list in the background."""

    def load_current_record(self) -> None:
        """Load the current member's full record for the inspector, without waiting for the debounce timer."""

    def show_record(self, record_id: int) -> None:
        """Select a member and open the inspector at its top, clearing the filters if necessary."""

    def refresh_counts(self) -> None:
        """Schedule an update of the counts in the footer and the chips."""

"""Provide the dialog that picks the record to merge with a member."""

from __future__ import annotations

from collections.abc import Collection

from PySide6.QtCore import QSize

from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui import cell_values
from secretariat.features.members_tab.ui.merge_dialogs import open_merge_dialog
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.permissions import needs
from secretariat.ui.widgets.form_frame import FormErrorSummary
from secretariat.ui.widgets.layout_containers import wrap_in_card
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


def _build_picker_columns(similar_ids: Collection[int]) -> tuple[TableColumn, ...]:
    def format_status(row: MemberRow) -> str:
        return _("Possible duplicate") if row.id in similar_ids else cell_values.format_member_status(row.status)

    return (
        TableColumn(
            key="number", title=lambda: _("No."), kind="muted", width=58, sort=cell_values.member_number_sort_key
        ),
        TableColumn(key="name", title=lambda: _("Name"), kind="strong", width=220, stretch=3),
        TableColumn(
            key="city", title=lambda: _("Town"), text=cell_values.format_city, kind="muted", width=150, stretch=1
        ),
        TableColumn(key="status", title=lambda: _("Status"), kind="muted", width=130, text=format_status),
    )


class MergeTargetPicker(ModalDialog):
    """Pick the record to compare with ``member``. The records in ``similar_ids`` are listed first."""

    def __init__(self, page: BaseMembersPage, member: MemberRow, similar_ids: Collection[int]) -> None:
        super().__init__(page, _("Merge {name} with…", name=member.name), size=QSize(720, 480))
        self._page = page
        self._member = member
        self.model = RowTableModel(_build_picker_columns(similar_ids), parent=self)
        self.view = RowTableView(self.model, name=_("Members"))

        self.search = SearchField(
            _("Name, SIRET, town…") if page.context.member_kind.has_organisations else _("Name, town…")
        )
        self.search.connect_table(self.view)
        self.search.entered.connect(self.compare)

        self.problems = FormErrorSummary()
        self.body.addWidget(self.search)
        self.body.addWidget(wrap_in_card(self.view), 1)
        self.body.addWidget(self.problems)
        self.add_form_buttons(_("Compare"), icon="right", on=self.compare)

        self.view.activated_row.connect(lambda _row: self.compare())
        self.model.shown_changed.connect(self._select_first_row)
        others = (row for row in page.model.rows if row.id != member.id)
        self.model.replace(tuple(sorted(others, key=lambda row: row.id not in similar_ids)))
        self.search.setFocus()

    def _select_first_row(self) -> None:
        self.problems.show_invalid_fields({})
        if self.model.rowCount():
            self.view.selectRow(0)

    def compare(self) -> None:
        """Close the picker and open the merge dialog with the selected record."""
        if not self.model.rowCount() or (other := self.view.current_row()) is None:
            self.problems.show_message(_("No record is selected. Type only the beginning of the name."))
            self.search.setFocus()
            return
        self.accept()
        open_merge_dialog(self._page, self._member.id, other.id)


@needs(Permission.SECRETARIAT)
def open_merge_target_picker(page: BaseMembersPage, row: MemberRow) -> None:
    """Open the dialog that picks a record to merge with this member, likely duplicates first."""
    members = page.app.members
    act(
        page.context,
        lambda _progress: members.find_similar(row.name, row.postcode, row.siret, row.own_email, row.id),
        owner=page,
        on_done=lambda matches: MergeTargetPicker(page, row, {similar.party_id for similar in matches}).open(),
    )

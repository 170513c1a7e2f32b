"""« Fusionner avec… »: the other record is looked for, the probable twins first."""

from __future__ import annotations

from collections.abc import Collection
from typing import TYPE_CHECKING

from PySide6.QtCore import QSize

from secretariat.base.i18n import _
from secretariat.directory.rows import MemberRow
from secretariat.ui.act import act
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.members import words
from secretariat.ui.members.merging import open_merge
from secretariat.ui.widgets.columns import Column
from secretariat.ui.widgets.editor import Problems
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.panels import framed
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage


class TwinPicker(SheetDialog):
    """Chooses the record that ``member`` is compared with; those whose ids are ``near`` come first."""

    def __init__(self, page: MembersPage, member: MemberRow, near: Collection[int]) -> None:
        super().__init__(
            page,
            _("Merge {name} with…", name=member.name),
            _("You will see both records side by side before anything changes."),
            size=QSize(720, 480),
        )
        self._page, self._member = page, member
        columns = (
            Column(key="number", title=lambda: _("No."), kind="muted", width=58, sort=words.number_order),
            Column(key="name", title=lambda: _("Name"), kind="strong", width=220, stretch=3),
            Column(key="city", title=lambda: _("City"), text=words.city_text, kind="muted", width=150, stretch=1),
            Column(
                key="status",
                title=lambda: _("Status"),
                kind="muted",
                width=130,
                text=lambda row: _("Looks alike") if row.id in near else words.status_word(row.status),
            ),
        )
        self.model = RowsModel(columns, parent=self)
        self.view = RowsView(self.model, name=_("Members"))
        self.search = SearchField(_("Name, SIRET, town…"))
        self.search.serve(self.view)
        self.search.entered.connect(self.compare)
        self.problems = Problems()
        self.body.addWidget(self.search)
        self.body.addWidget(framed(self.view), 1)
        self.body.addWidget(self.problems)
        self.add_button(_("Close"), on=self.reject)
        self.add_button(_("Compare"), "primary", icon="right", on=self.compare)
        self.view.activated_row.connect(lambda _row: self.compare())
        self.model.shown_changed.connect(self._begin_at_top)
        others = (row for row in page.model.rows if row.id != member.id)
        self.model.replace(tuple(sorted(others, key=lambda row: row.id not in near)))
        self.search.setFocus()

    def _begin_at_top(self) -> None:
        self.problems.show_points({})
        if self.model.rowCount():
            self.view.selectRow(0)

    def compare(self) -> None:
        """Go on with the record that is chosen."""
        if not self.model.rowCount() or (other := self.view.current_row()) is None:
            self.problems.show_sentence(_("No record is chosen: type less of its name."))
            self.search.setFocus()
            return
        self.accept()
        open_merge(self._page, self._member.id, other.id)


def open_picker(page: MembersPage, row: MemberRow) -> None:
    """Look for the record that a member is merged with."""
    members = page.app.members
    act(
        page.context,
        lambda _progress: members.similar(row.name, row.postcode, row.siret, row.email, row.id),
        owner=page,
        on_done=lambda near: TwinPicker(page, row, {each.party_id for each in near}).open(),
    )

"""Ask who joins a class, and hand over to the form of her enrolment."""

from collections.abc import Iterable

from secretariat.core.i18n import _
from secretariat.core.routes import NewMemberRoute
from secretariat.features.classes.rows import ClassRow
from secretariat.features.dues.ui.shared.enrolment_dialog import open_enrolment_dialog
from secretariat.features.members.rows import PayerRow
from secretariat.features.members.ui.shared.member_choices import build_payer_picker
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import column, label, with_accessible_name


class NewPupilDialog(ModalDialog):
    """The choice of a member, or of a new one. Either way, her form opens with the class ticked."""

    help_page = "cours"

    def __init__(self, page: Page, row: ClassRow, members: Iterable[PayerRow]) -> None:
        super().__init__(page, _("Enrol a pupil"), f"{row.name} · {row.season.label}")
        self._page = page
        self._row = row

        self.picker = with_accessible_name(build_payer_picker(members), _("Member"))
        self.picker.value_changed.connect(self._enrol)
        self.body.addLayout(column(label(_("Member"), "field"), self.picker, spacing=4))
        self.add_button(_("Close"), on=self.reject)
        self.new_member = self.add_button(_("New member"), icon="plus", on=self._add_member)
        self.fit_height_to_content(520)
        self.picker.setFocus()

    def _enrol(self, party_id: int | None) -> None:
        if party_id is not None:
            self.accept()
            year = self._row.season.year
            open_enrolment_dialog(self._page, [party_id], year, is_year_chosen=True, added_ids=[self._row.id])

    def _add_member(self) -> None:
        route = NewMemberRoute(self.picker.text().strip(), activity_id=self._row.id, year=self._row.season.year)
        self.accept()
        self._page.context.go_to(route)

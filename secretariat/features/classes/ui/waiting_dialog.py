"""Show the waiting list of a class, to enrol somebody or take her off it."""

from collections.abc import Mapping
from functools import partial

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPushButton, QWidget

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_short_date, join_details
from secretariat.core.roles import Permission
from secretariat.features.classes.rows import ClassRow
from secretariat.features.classes.service import ClassService
from secretariat.features.classes.text import format_places_taken, format_waiting_pupil
from secretariat.features.dues.rows.class_places import WaitingRow
from secretariat.features.dues.ui.shared.enrolment_dialog import open_enrolment_dialog
from secretariat.ui.actions import act
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.page_base import Page
from secretariat.ui.widgets.basic_controls import button, column, label, row, wrap_layout
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn


def open_waiting_dialog(page: Page, class_row: ClassRow) -> None:
    """Load whom to call about each person who waits for a class, then open its list."""
    service = page.context.opened.service(ClassService)
    party_ids = [wait.party_id for wait in class_row.waiting]
    act(
        page.context,
        lambda _progress: service.phones(party_ids),
        on_done=lambda phones: WaitingListDialog(page, class_row, phones).open(),
        owner=page,
    )


class WaitingListDialog(ModalDialog):
    """A class's waiting list, in turn. ``phones`` and the buttons are by party id."""

    help_page = "liste-attente"

    def __init__(self, page: Page, class_row: ClassRow, phones: Mapping[int, str]) -> None:
        subtitle = join_details(class_row.name, class_row.season.label, format_places_taken(class_row))
        super().__init__(page, _("Waiting list"), subtitle, size=QSize(640, 440))
        self._page = page
        self.enrol_buttons: dict[int, QPushButton] = {}
        self.remove_buttons: dict[int, QPushButton] = {}

        lines = Panel("surface", margins=(0, 0, 8, 0), spacing=12)
        lines.add(*(self._build_line(wait, phones.get(wait.party_id, "")) for wait in class_row.waiting), None)
        self.body.addWidget(ScrollColumn(lines), 1)
        self.add_button(_("Close"), on=self.reject)

    def _build_line(self, wait: WaitingRow, phone: str) -> QWidget:
        enrol = button(_("Enrol"), on=partial(self._enrol, wait), needs=Permission.COMMON)
        remove = button(_("Take off the list"), "quiet", on=partial(self._remove, wait), needs=Permission.COMMON)
        self.enrol_buttons[wait.party_id] = enrol
        self.remove_buttons[wait.party_id] = remove

        details = join_details(_("Waiting since {date}", date=format_short_date(wait.since)), phone)
        texts = column(
            label(format_waiting_pupil(wait), "strong", wrap=True), label(details, "small", wrap=True), spacing=2
        )
        return wrap_layout(row((wrap_layout(texts), 1), enrol, remove))

    def _enrol(self, wait: WaitingRow) -> None:
        self.accept()
        open_enrolment_dialog(self._page, [wait.party_id], wait.year, is_year_chosen=True, added_ids=[wait.activity_id])

    def _remove(self, wait: WaitingRow) -> None:
        # The dialog would cover the notice that offers to undo.
        self.accept()
        dues = self._page.context.opened.dues
        act(self._page.context, lambda _progress: dues.remove_from_waiting_list(wait.id), owner=self._page)

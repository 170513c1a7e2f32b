"""Search everybody in the file and show all data held on one person."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

from PySide6.QtCore import Qt

from secretariat.core.i18n import _, for_document
from secretariat.core.progress import Progress
from secretariat.core.roles import Permission
from secretariat.core.routes import Route
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.mail.rules.kinds import ACCESS_ANSWER_KIND
from secretariat.features.members.ui.shared.consent_dialog import open_consent_dialog
from secretariat.features.members.ui.shared.consents import list_unused_purposes
from secretariat.features.privacy.routes import PersonalDataRoute
from secretariat.features.privacy.rows import DataSubjectRow, PersonalDataDossier
from secretariat.features.privacy.ui.data_request_dialog import open_data_request_dialog
from secretariat.features.privacy.ui.erasure_dialog import open_erasure_dialog
from secretariat.features.privacy.ui.personal_data_summary import PersonalDataSummary
from secretariat.features.privacy.ui.section_base import PERSON_COLUMNS, PrivacySection, fill_remaining_height
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.pdf_output import preview_print
from secretariat.ui.permissions import needs
from secretariat.ui.save_file import write_file
from secretariat.ui.widgets.basic_controls import (
    button,
    fill_layout,
    label,
)
from secretariat.ui.widgets.search_field import SearchField
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView


class PersonalDataBrowserSection(PrivacySection):
    """Show either the list of people or the data of one person."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(context, _("By person"))
        self.person_id: int | None = None
        self.dossier: PersonalDataDossier | None = None

        self.about = label(
            _("Open a member, a contact or a guest to view, send or erase their data. Deleted records are listed too."),
            "muted",
            wrap=True,
        )
        self.model = RowTableModel(PERSON_COLUMNS, search=lambda row: row.search_key)
        self.view = RowTableView(self.model, row_height=46, lead=12, name=_("People"))
        fill_remaining_height(self.view)
        self.view.activated_row.connect(lambda row: self.open_person(row.id))

        self.search = SearchField(_("Name or e-mail"))
        self.search.setMinimumWidth(theme.current().px(240))
        self.search.searched.connect(self._apply_search)
        self.search.list_focus_requested.connect(self.view.setFocus)
        self.back = button(_("All people"), "quiet", icon="back", compact=True, on=self.on_escape)
        fill_layout(self.head, self.search, self.back)

        self.summary = PersonalDataSummary(
            self.note_consent,
            self._note_request,
            list_unused_purposes(context.features, context.member_kind),
        )
        self.body.add(self.about, (self.view, 1), (self.summary, 1))

        self.open = button(_("View the data"), "primary", on=self._open_current)
        self.list_foot = self.add_footer(None, self.open)

        self.erase = button(_("Anonymise…"), "quiet", icon="trash", on=self._erase)
        self.pdf_button = button(_("See the PDF"), on=self._preview_pdf)
        self.data_file_button = button(_("Data file…"), on=self._save_data, tip=_("Data that another program can read"))
        self.write = button(_("Send the data…"), "primary", icon="send", on=self._compose_answer)
        self.summary_foot = self.add_footer(self.erase, None, self.data_file_button, self.pdf_button, self.write)
        self._update_visibility()

    def load(self) -> None:
        """Load the open person's data, or the list of people if nobody is open."""
        person_id = self.person_id
        if person_id is None:
            self.run_query(lambda app: app.privacy.people(), self._show_people)
        else:
            self.run_query(lambda app: app.privacy.dossier(person_id), self._show_dossier)

    def go_to(self, route: Route) -> None:
        if isinstance(route, PersonalDataRoute) and route.person_id is not None:
            self.open_person(route.person_id)
        super().go_to(route)

    def open_person(self, person_id: int | None) -> None:
        """Show one person's data, or the list if ``person_id`` is None."""
        self.person_id = person_id
        self.dossier = None
        self.strip.hide()
        self.summary.show_loading()
        self._update_visibility()
        self.load()
        self.take_focus()

    def take_focus(self) -> None:
        """Focus the search field, or the back button if a person is open."""
        target = self.search if self.person_id is None else self.back
        target.setFocus(Qt.FocusReason.OtherFocusReason)
        self.search.selectAll()

    def on_escape(self) -> bool:
        """Go back to the list of people, and return whether a person was open."""
        if self.person_id is None:
            return False
        self.open_person(None)
        return True

    def _update_visibility(self) -> None:
        is_list = self.person_id is None
        for part in (self.search, self.about, self.view, self.list_foot):
            part.setVisible(is_list)
        for part in (self.back, self.summary, self.summary_foot):
            part.setVisible(not is_list)
        self.summary_foot.setEnabled(self.dossier is not None)

    def _show_people(self, rows: tuple[DataSubjectRow, ...]) -> None:
        self.model.replace(rows)
        self._apply_search(self.search.text())

    def _apply_search(self, text: str) -> None:
        self.model.set_search(text)
        self.strip.hide()
        first = self.model.row_at(0)
        if first is not None and self.view.current_row() is None:
            self.view.select_id(first.id)
        elif text and self.model.rows and first is None:
            self.show_hint(_("No record or registration matches this name or e-mail."))

    def _open_current(self) -> None:
        if (row := self.view.current_row()) is not None:
            self.open_person(row.id)
        else:
            self.show_hint(_("Choose somebody in the list first."))

    def _show_dossier(self, dossier: PersonalDataDossier) -> None:
        self.dossier = dossier
        self.summary.show_dossier(dossier)
        self._update_visibility()

    def _get_person(self) -> DataSubjectRow:
        assert self.dossier is not None
        return self.dossier.person

    def _build_export_callback(self) -> Callable[[Path, Progress], None]:
        app = self.app
        person_id = self._get_person().id
        return lambda target, _progress: app.privacy.write_dossier(person_id, target)

    def _format_title(self) -> str:
        return _("Data kept about {name}", name=self._get_person().name)

    def _preview_pdf(self) -> None:
        title = self._format_title()
        preview_print(
            self.context,
            self,
            self._build_export_callback(),
            title=title,
            file_name=f"{for_document(title)}.pdf",
            progress_title=title,
        )

    def _save_data(self) -> None:
        title = self._format_title()
        write = self._build_export_callback()
        target: Path | None = self.context.ask_save(self, _("Save as"), f"{title}.json", [(_("Data file"), "*.json")])
        if target is None:
            return

        write_file(
            self.context,
            target,
            lambda progress: write(target, progress),
            title=title,
            owner=self,
            format_message=lambda _done: _("“{name}” saved", name=target.name),
        )

    @needs(Permission.SECRETARIAT)
    def _compose_answer(self) -> None:
        self.context.go_to(WriteToMembersRoute((self._get_person().id,), ACCESS_ANSWER_KIND))

    @needs(Permission.SECRETARIAT)
    def _erase(self) -> None:
        open_erasure_dialog(self, self.context, (self._get_person(),), then=self.on_escape)

    @needs(Permission.COMMON)
    def note_consent(self, purpose: str, is_refused: bool) -> None:
        """Open the form that records the displayed person's consent or opt-out for a purpose."""
        person = self._get_person()
        open_consent_dialog(self, person.id, person.name, purpose, is_refused=is_refused)

    @needs(Permission.SECRETARIAT)
    def _note_request(self) -> None:
        open_data_request_dialog(self, (self._get_person(),), person=self._get_person())

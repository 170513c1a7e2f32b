"""Everybody whom the file knows, and for the one who is chosen all that is held, with what can be done about it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

from PySide6.QtCore import Qt

from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.directory.places import WritingToMembers
from secretariat.privacy.rows import Dossier, PersonRow
from secretariat.privacy.rules import ANSWER
from secretariat.ui import theme
from secretariat.ui.context import UiContext
from secretariat.ui.members.consents import open_consent
from secretariat.ui.printing import preview_print
from secretariat.ui.privacy.erasing import open_erasure
from secretariat.ui.privacy.held import HeldSheet
from secretariat.ui.privacy.request_form import open_request
from secretariat.ui.privacy.section import PERSON_COLUMNS, DataSection, take_what_is_left
from secretariat.ui.widgets.basics import button, fill, label
from secretariat.ui.widgets.fields import SearchField
from secretariat.ui.widgets.rows_model import RowsModel
from secretariat.ui.widgets.rows_view import RowsView
from secretariat.ui.written import write_file


class PeopleSection(DataSection):
    """The list, or one person in its place."""

    def __init__(self, context: UiContext, window: Any) -> None:
        super().__init__(context, window, _("One person"))
        self.person_id: int | None = None
        self.held: Dossier | None = None
        self.about = label(
            _(
                "Members, contacts, guests and deleted records: open somebody to see all that is held, send it, or "
                "erase it."
            ),
            "muted",
            wrap=True,
        )
        self.model = RowsModel(PERSON_COLUMNS, search=lambda row: row.search_key)
        self.view = RowsView(self.model, row_height=46, lead=12, name=_("People"))
        take_what_is_left(self.view)
        self.view.activated_row.connect(lambda row: self.open_person(row.id))
        self.search = SearchField(_("Name or e-mail"))
        self.search.setMinimumWidth(theme.current().px(240))
        self.search.searched.connect(self._find)
        self.search.left_down.connect(self.view.setFocus)
        self.back = button(_("All people"), "quiet", icon="back", compact=True, on=self.step_back)
        fill(self.head, self.search, self.back)
        self.sheet = HeldSheet(None if self.is_read_only else self.note_consent, self._note_request)
        self.body.add(self.about, (self.view, 1), (self.sheet, 1))
        self.open = button(_("See all that is held"), "primary", on=self._open_current)
        self.list_foot = self.add_foot(None, self.open)
        self.erase = button(_("Make anonymous…"), "quiet", icon="trash", on=self._erase)
        self.paper = button(_("See the PDF"), on=self._show_paper)
        self.data = button(_("Data file…"), on=self._save_data, tip=_("The same for another program"))
        self.write = button(_("Send it…"), "primary", icon="send", on=self._write)
        erase, write = self.recording(self.erase), self.recording(self.write)
        self.sheet_foot = self.add_foot(erase, None, self.data, self.paper, write)
        self._turn()

    def load(self) -> None:
        person_id = self.person_id
        if person_id is None:
            self.read(lambda app: app.privacy.people(), self._show_people)
        else:
            self.read(lambda app: app.privacy.dossier(person_id), self._show_held)

    def open_person(self, person_id: int | None) -> None:
        """Show one person; the list for nobody."""
        self.person_id, self.held = person_id, None
        self.strip.hide()
        self.sheet.wait()
        self._turn()
        self.load()
        self.take_focus()

    def take_focus(self) -> None:
        (self.search if self.person_id is None else self.back).setFocus(Qt.FocusReason.OtherFocusReason)
        self.search.selectAll()

    def step_back(self) -> bool:
        if self.person_id is None:
            return False
        self.open_person(None)
        return True

    def _turn(self) -> None:
        is_list = self.person_id is None
        for part in (self.search, self.about, self.view, self.list_foot):
            part.setVisible(is_list)
        for part in (self.back, self.sheet, self.sheet_foot):
            part.setVisible(not is_list)
        self.sheet_foot.setEnabled(self.held is not None)

    def _show_people(self, rows: tuple[PersonRow, ...]) -> None:
        self.model.replace(rows)
        self._find(self.search.text())

    def _find(self, text: str) -> None:
        self.model.set_search(text)
        self.strip.hide()
        if (first := self.model.row_at(0)) is not None and self.view.current_row() is None:
            self.view.select_id(first.id)
        elif text and self.model.rows and first is None:
            self.say(_("The file knows nobody of this name or address: it holds no record and no registration."))

    def _open_current(self) -> None:
        if (row := self.view.current_row()) is not None:
            self.open_person(row.id)
        else:
            self.say(_("Choose somebody in the list first."))

    def _show_held(self, held: Dossier) -> None:
        self.held = held
        self.sheet.show_held(held)
        self._turn()

    def _person(self) -> PersonRow:
        assert self.held is not None
        return self.held.person

    def _writer(self) -> Any:
        app, person_id = self.app, self._person().id
        return lambda target, _progress=None: app.privacy.write_dossier(person_id, target)

    def _title(self) -> str:
        return _("Data kept about {name}", name=self._person().name)

    def _show_paper(self) -> None:
        title = self._title()
        preview_print(self.context, self, self._writer(), title=title, file_name=f"{title}.pdf", waiting=title)

    def _save_data(self) -> None:
        title, write = self._title(), self._writer()
        target: Path | None = self.context.ask_save(self, _("Save as"), f"{title}.json", [(_("Data file"), "*.json")])
        if target is not None:

            def work(_progress: Progress) -> None:
                write(target)

            write_file(
                self.context,
                target,
                work,
                title=title,
                owner=self,
                said=lambda _done: _("“{name}” saved", name=target.name),
            )

    def _write(self) -> None:
        self.dialog.leave_for(WritingToMembers((self._person().id,), ANSWER))

    def _erase(self) -> None:
        open_erasure(self, self.context, (self._person(),), then=self.step_back)

    def note_consent(self, purpose: str, is_refused: bool) -> None:
        person = self._person()
        open_consent(self, person.id, person.name, purpose, is_refused=is_refused)

    def _note_request(self) -> None:
        open_request(self, (self._person(),), person=self._person())

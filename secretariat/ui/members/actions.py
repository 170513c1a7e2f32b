"""What may be done with the members of the list: write to them, print, export, change, put away."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QObject, QPoint
from PySide6.QtWidgets import QMenu

from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.paths import safe_file_name
from secretariat.directory.places import (
    NewPayment,
    OneList,
    PersonalData,
    Place,
    Reminding,
    Separating,
    Twins,
    WritingToMembers,
)
from secretariat.directory.rows import MemberRow
from secretariat.dues.rules import Standing
from secretariat.members.rows import ContactRow
from secretariat.members.rules import ENDED, PartyKind, State
from secretariat.ui.act import act
from secretariat.ui.icons import icon
from secretariat.ui.shown_list import export_shown, list_of, print_shown
from secretariat.ui.written import table_kinds, write_file

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

Call = Callable[[], Any]
_MOST_MERGED = 10


class MemberActions(QObject):
    """Asks the application; the window says what was done, with « Annuler »."""

    def __init__(self, page: MembersPage) -> None:
        super().__init__(page)
        self.page = page

    # What is offered

    def bulk_bar(self) -> list[tuple[str, str, Call]]:
        """The actions of the bulk bar."""
        return [
            (_("Cards"), "card", lambda: self.make_cards(self._selected())),
            (_("Labels"), "tag", lambda: self.make_labels(self._selected())),
            (pgettext("mail", "Write"), "mail", lambda: self.write_to(self._selected())),
            (_("Export"), "download", lambda: self.export(self._selected())),
        ]

    def bulk_others(self) -> list[tuple[str, str, Call]]:
        """The list « Autres actions ». It repeats those of the bar, which give way when the window is narrow."""
        return [
            *self.bulk_bar(),
            (_("Export whole records…"), "download", lambda: self.export_records(self._selected())),
            (_("Print the list"), "printer", lambda: self.print_list(self._selected())),
            (_("Change category…"), "edit", lambda: self.change("category_id")),
            (_("Change college…"), "edit", lambda: self.change("college_id")),
            (_("Change how they are written to…"), "edit", lambda: self.change("channel")),
            (_("Add or remove domains…"), "tag", lambda: self.change("domains")),
            (_("Admit…"), "usercheck", lambda: self.admit(self._selected())),
            (_("Change state…"), "edit", lambda: self.change("state")),
            *([] if self.page.app.store.is_read_only else [(_("Merge…"), "link", self.merge)]),
            (_("Archive"), "folder", lambda: self.archive(self._selected())),
            (_("Delete"), "trash", lambda: self.delete(self._selected())),
        ]

    def show_menu(self, at: QPoint, rows: Sequence[MemberRow]) -> None:
        """The context menu of some rows: the same actions as the panel and the bar."""
        if rows:
            self.menu(rows).popup(at)

    def menu(self, rows: Sequence[MemberRow]) -> QMenu:
        """The actions that make sense for these rows."""
        menu = self.page.view.menu_for(rows)

        def offer(text: str, name: str, call: Call, words: str = "") -> None:
            action = menu.addAction(icon(name), text)
            action.setData(words)  # others that the search finds it by
            action.triggered.connect(lambda _checked=False: call())

        if len(rows) == 1:
            self._offer_one(offer, menu, rows[0])
        else:
            for text, name, call in self.bulk_others():
                if name in ("edit", "card", "folder") and text in (_("Change category…"), _("Archive")):
                    menu.addSeparator()
                offer(text, name, call)
        menu.addSeparator()
        offer(_("Copy for a spreadsheet"), "table", self.page.view.copy_selection)
        return menu

    def _offer_one(self, offer: Callable[..., None], menu: QMenu, row: MemberRow) -> None:
        offer(_("Edit"), "edit", self.page.edit_record)
        offer(pgettext("mail", "Write"), "mail", lambda: self.write_to((row,)))
        if row.standing is Standing.LATE:
            offer(pgettext("dues", "Remind"), "send", lambda: self.page.context.go_to(Reminding((row.id,))))
        if not self.page.context.opened.store.is_read_only:
            offer(_("Record a payment"), "euro", self.record_payment)
            if not self.page.filtering.is_archived:
                offer(
                    _("Add a file…"), "upload", self.page.noting.choose_file, _("attach attachment document scan keep")
                )
        menu.addSeparator()
        if row.kind is PartyKind.ORGANISATION:
            offer(_("Add a contact…"), "user", self.add_contact)
            self._offer_changes_of_firm(menu, row)
            offer(_("Record a headcount…"), "people", self.record_headcount)
        if row.state in (State.PROSPECT, State.CANDIDATE):
            offer(_("Admit…"), "usercheck", lambda: self.admit((row,)))
        is_person = row.kind is PartyKind.PERSON
        if row.state in ENDED:
            offer(_("Readmit…"), "undo", self.readmit, _("comes back joins again"))
        else:
            words = _("resignation resigns dissolution liquidation strike off exclusion suspension")
            died = _("death deceased died") if is_person else ""  # at a firm it is a contact who dies
            offer(_("Change state…"), "usercheck", self.change_state, f"{words} {died}")
        offer(
            _("It is an organisation") if is_person else _("It is a person"),
            "building" if is_person else "user",
            lambda: self.turn(row),
        )
        if not self.page.app.store.is_read_only:
            if is_person:
                offer(_("Becomes the contact of an organisation…"), "building", lambda: self.attach(row))
            offer(_("Merge with…"), "link", lambda: self.merge_with(row), _("merging duplicates twins twice"))
        menu.addSeparator()
        offer(_("Make a card…"), "card", lambda: self.make_cards((row,)))
        offer(_("Label…"), "tag", lambda: self.make_labels((row,)))
        if row.state not in (State.PROSPECT, State.CANDIDATE):
            offer(_("Your year with us"), "file", lambda: self.show_year(row))
        offer(_("Personal data…"), "lock", lambda: self.page.context.go_to(PersonalData(row.id)))
        menu.addSeparator()
        if self.page.filtering.is_archived:
            offer(_("Bring back"), "undo", lambda: self.archive((row,), archived=False))
        else:
            offer(_("Archive"), "folder", lambda: self.archive((row,)))
        offer(_("Delete"), "trash", lambda: self.delete((row,)))

    def _offer_changes_of_firm(self, menu: QMenu, row: MemberRow) -> None:
        from secretariat.ui.members.firms import open_change, open_death

        page, today = self.page, self.page.context.today()
        contacts = page.sheet.detail.contacts if page.sheet is not None and page.sheet.detail.id == row.id else ()
        if not page.app.store.is_read_only and (present := [each for each in contacts if each.is_present(today)]):
            who = menu.addMenu(icon("building"), _("A contact changes firm"))
            died = menu.addMenu(icon("user"), _("Death of a contact"))
            for each in present:
                name = f"{each.name.replace('&', '&&')}…"
                who.addAction(name, partial(open_change, page, each.id))
                died.addAction(name, partial(open_death, page, each.id)).setData(_("death deceased died"))

    def show_year(self, row: MemberRow) -> None:
        from secretariat.ui.members.year_page import open_year

        open_year(self.page.context, self.page, row.id, row.name)

    # Changing

    def archive(self, rows: Sequence[MemberRow], *, archived: bool = True) -> None:
        """Put members away, or bring them back; undone with Ctrl+Z."""
        if self.page.filtering.is_archived and archived:
            archived = False
        ids = [row.id for row in rows]
        members = self.page.app.members
        act(self.page.context, lambda _progress: members.archive_members(ids, archived=archived))

    def turn(self, row: MemberRow) -> None:
        """Make a person of an organisation, or the other way; undone with Ctrl+Z."""
        members = self.page.app.members
        act(self.page.context, lambda _progress: members.turn_member(row.id))

    def delete(self, rows: Sequence[MemberRow]) -> None:
        """Remove members altogether; undone with Ctrl+Z."""
        ids = [row.id for row in rows]
        members = self.page.app.members
        act(self.page.context, lambda _progress: members.delete_members(ids))

    def change(self, field: str) -> None:
        """Change one thing of all selected members, after a look at what will change."""
        from secretariat.ui.members.bulk import BulkDialog

        BulkDialog(self.page, self._selected(), field).begin()

    def admit(self, rows: Sequence[MemberRow]) -> None:
        """Record the decision that admits members; one step to undo."""
        from secretariat.ui.members.admission import AdmissionDialog

        AdmissionDialog(self.page, rows).begin()

    def change_state(self) -> None:
        from secretariat.ui.members.moves import open_state

        self._with_row(lambda row: open_state(self.page, row))

    def readmit(self) -> None:
        from secretariat.ui.members.moves import open_readmission

        self._with_row(lambda row: open_readmission(self.page, row))

    def record_headcount(self) -> None:
        from secretariat.ui.members.moves import open_headcount

        self._with_row(lambda row: open_headcount(self.page, row))

    def add_contact(self) -> None:
        from secretariat.ui.members.contact import open_contact

        self._with_row(lambda row: open_contact(self.page, row.id, row.name, None))

    def edit_contact(self, contact: ContactRow) -> None:
        from secretariat.ui.members.contact import open_contact

        self._with_row(lambda row: open_contact(self.page, row.id, row.name, contact))

    def merge(self) -> None:
        """Merge the selected records, one after the other."""
        from secretariat.ui.members.merging import merge_all

        if len(rows := self._selected()) > _MOST_MERGED:
            said = _("{count} records are ticked: tick only those of one and the same member.", count=len(rows))
            self.page.context.notify(said, kind="refused")
        else:
            merge_all(self.page, [row.id for row in rows])

    def merge_with(self, row: MemberRow) -> None:
        from secretariat.ui.members.merging_with import open_picker

        open_picker(self.page, row)

    def attach(self, row: MemberRow) -> None:
        from secretariat.ui.members.firms import open_becoming

        open_becoming(self.page, row)

    def go_to(self, place: Place) -> None:
        """Answer the places of twins, merges and saved lists."""
        from secretariat.ui.members import lists, merging, separating

        match place:
            case Twins():
                merging.merge_twins(self.page)
            case Separating(merge_id):
                separating.open_separation(self.page, merge_id)
            case OneList(list_id):
                self.page.filtering.show_list(list_id)
            case _:
                lists.open_list(self.page)

    def record_payment(self) -> None:
        """Go to the dues and enter a payment of this member."""
        self._with_row(lambda row: self.page.context.go_to(NewPayment(row.id)))

    def import_file(self) -> None:
        """Open the import of a members' file."""
        from secretariat.ui.members.import_wizard import open_import

        open_import(self.page.window(), self.page.context, None)

    def paste_list(self) -> None:
        """Import the cells that were copied in a spreadsheet, when there are any."""
        from secretariat.ui.members.import_wizard import copied_cells, open_import

        if cells := copied_cells():
            open_import(self.page.window(), self.page.context, cells)

    # Papers and files

    def make_cards(self, rows: Sequence[MemberRow]) -> None:
        """Open the dialog of membership cards on these members."""
        from secretariat.ui.members.cards import CardsDialog

        CardsDialog(self.page.window(), self.page.context, [row.id for row in rows]).begin()

    def make_labels(self, rows: Sequence[MemberRow]) -> None:
        """Open the dialog of address labels on these members."""
        from secretariat.ui.members.labels import LabelsDialog

        LabelsDialog(self.page, rows).begin()

    def write_to(self, rows: Sequence[MemberRow], *, by_email: bool = False) -> None:
        """Write to members, each in his own name."""
        self.page.context.go_to(WritingToMembers(tuple(row.id for row in rows), by_email=by_email))

    def export(self, rows: Sequence[MemberRow]) -> None:
        """Write rows with the columns of the screen."""
        export_shown(self.page.context, self.page, list_of(self.page.view, rows))

    def export_records(self, rows: Sequence[MemberRow]) -> None:
        """Write all that is known of members, for a mail merge or another program."""
        context, directory, ids = self.page.context, self.page.app.directory, {row.id for row in rows}
        name = safe_file_name(_("Members") + f" {context.today().isoformat()}.xlsx")
        kinds = (*table_kinds(), (_("Contact cards"), "*.vcf"))
        target = context.ask_save(self.page, _("Export whole records"), name, kinds)
        if target is not None:
            write_file(
                context,
                target,
                lambda progress: directory.export_members(target, only=ids, progress=progress),
                title=_("Exporting the records"),
                owner=self.page,
                said=lambda done: "\n".join(
                    (ngettext("{count} record exported", "{count} records exported", done.count), *done.notes)
                ),
            )

    def print_list(self, rows: Sequence[MemberRow]) -> None:
        """Show rows on paper with the columns of the screen, to print or to keep."""
        print_shown(self.page.context, self.page, list_of(self.page.view, rows))

    def _selected(self) -> tuple[MemberRow, ...]:
        rows: tuple[MemberRow, ...] = self.page.view.selected_rows()
        return rows or self.page.current_rows()

    def _with_row(self, call: Callable[[MemberRow], Any]) -> None:
        for row in self.page.current_rows():
            call(row)

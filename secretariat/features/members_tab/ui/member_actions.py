"""Provide the menu and bulk actions of the member list: mail, print, export, edit, archive."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial, update_wrapper

from PySide6.QtCore import QObject, QPoint
from PySide6.QtWidgets import QMenu

from secretariat.core.file_names import safe_file_name
from secretariat.core.i18n import _, document_language, ngettext, pgettext
from secretariat.core.roles import Permission
from secretariat.core.routes import Route, SavedListRoute
from secretariat.core.text_normalization import tidy_name_case
from secretariat.features.dues.routes import (
    EnrolmentSheetsRoute,
    SendDuesCertificatesRoute,
    SendRemindersRoute,
    SendRenewalLettersRoute,
)
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.mail.routes import WriteToMembersRoute
from secretariat.features.members.routes import CustomFieldsRoute
from secretariat.features.members.rows import ContactRow, MemberDetail
from secretariat.features.members.rules.members import AWAITING_ADMISSION, PartyKind, State
from secretariat.features.members_tab.member_display_status import UNPAID_STATUSES
from secretariat.features.members_tab.routes import DuplicatesRoute, FamilyReviewRoute, UnmergeRoute
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.filter_controller import MemberFilterController
from secretariat.features.members_tab.ui.notes_controller import MemberNotesController
from secretariat.features.members_tab.ui.page_base import BaseMembersPage
from secretariat.features.members_tab.ui.table_columns import build_exported_season_columns
from secretariat.features.privacy.routes import PersonalDataRoute
from secretariat.hookspecs.members_tab import MEMBER_SELECTION_ACTIONS
from secretariat.ui.actions import act
from secretariat.ui.list_export import build_exportable_list, export_list_to_file, preview_list_print
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.save_file import get_spreadsheet_file_types, write_file
from secretariat.ui.widgets.ampersand_safe_controls import PlainMenu

ActionCallback = Callable[[], object]
_MAX_MERGED = 10


class MemberActions(QObject):
    """Run actions on the selected members. The main window reports the result and offers Undo."""

    def __init__(self, page: BaseMembersPage, filtering: MemberFilterController, notes: MemberNotesController) -> None:
        super().__init__(page)
        self.page = page
        self._filtering = filtering
        self._notes = notes
        self._has_organisations = page.context.member_kind.has_organisations

    # Menus and bulk bar

    def build_bulk_bar_actions(self) -> list[tuple[str, str, ActionCallback]]:
        """Return the actions of the bulk bar as ``(text, icon name, callback)``."""
        if not self._has_organisations:
            return [
                (_("Has paid"), "euro", self._bind_selection(self.mark_paid)),
                (_("Renew"), "usercheck", self._bind_selection(self.enrol)),
                (pgettext("mail", "Write"), "mail", self._bind_selection(self.write_to)),
                (_("Cards"), "card", self._bind_selection(self.make_cards)),
                (_("Labels"), "tag", self._bind_selection(self.make_labels)),
            ]
        return [
            (_("Cards"), "card", self._bind_selection(self.make_cards)),
            (_("Labels"), "tag", self._bind_selection(self.make_labels)),
            (pgettext("mail", "Write"), "mail", self._bind_selection(self.write_to)),
            (_("Export"), "download", self._bind_selection(self.export)),
        ]

    def fill_selection_menu(self, menu: PlainMenu) -> None:
        """Fill « Autres actions ». It repeats the bulk bar, whose buttons a narrow window hides."""
        self._add_bulk_actions(menu, self._selected_rows())

    def _bind_selection(self, action: Callable[[Sequence[MemberRow]], object]) -> ActionCallback:
        """Return a callback that runs an action on the members then selected, and needs the same permission."""
        return update_wrapper(lambda: action(self._selected_rows()), action)

    def show_menu(self, position: QPoint, rows: Sequence[MemberRow]) -> None:
        """Show the context menu of the given members, if there are any."""
        if rows:
            self.build_menu(rows).popup(position)

    def build_menu(self, rows: Sequence[MemberRow]) -> QMenu:
        """Build the context menu with the actions that apply to the given members."""
        menu = self.page.view.create_context_menu(rows)
        if len(rows) == 1:
            self._add_single_member_actions(menu, rows[0])
        else:
            self._add_bulk_actions(menu, rows)
        return menu

    def _add_bulk_actions(self, menu: PlainMenu, rows: Sequence[MemberRow]) -> None:
        menu.addAction(pgettext("mail", "Write"), partial(self.write_to, rows))
        dues = menu.add_group(pgettext("menu", "Dues"))
        dues.addAction(_("Has paid"), partial(self.mark_paid, rows))
        self._add_dues_actions(dues, rows)

        self._add_bulk_changes(menu.add_group(_("Edit")), rows)
        printing = menu.add_group(_("Print"))
        printing.addAction(_("Cards"), partial(self.make_cards, rows))
        printing.addAction(_("Labels"), partial(self.make_labels, rows))
        printing.addAction(_("Enrolment sheet…"), partial(self.print_enrolment_sheets, rows))
        printing.addAction(_("Print the list"), partial(self.print_list, rows))

        exports = menu.add_group(_("Export"))
        exports.addAction(_("Export the list…"), partial(self.export, rows))
        if self._has_organisations:
            exports.addAction(_("Export full records…"), partial(self.export_records, rows))
        exports.addAction(_("Copy for Excel"), self.page.view.copy_selection)
        self._add_feature_actions(menu, rows)

        menu.addSeparator()
        if self._filtering.is_archived:
            menu.addAction(_("Unarchive"), partial(self.unarchive, rows))
        elif len(rows) <= _MAX_MERGED:
            menu.addAction(_("Merge…"), self.merge)
        menu.addAction(_("Departure or change of status…"), partial(self.change_state, rows))

    def _add_feature_actions(self, menu: PlainMenu, rows: Sequence[MemberRow]) -> None:
        context = self.page.context
        party_ids = tuple(row.id for row in rows)
        for action in MEMBER_SELECTION_ACTIONS.enabled(context.features):
            menu.addAction(_(action.title), partial(context.go_to, action.build_route(party_ids)))

    def _add_bulk_changes(self, menu: PlainMenu, rows: Sequence[MemberRow]) -> None:
        if self._has_organisations:
            menu.addAction(_("Change college…"), partial(self.open_bulk_change, "college_id"))
            menu.addAction(_("Change delivery method…"), partial(self.open_bulk_change, "channel"))
            menu.addAction(_("Add or remove domains…"), partial(self.open_bulk_change, "domains"))
        if any(row.state in AWAITING_ADMISSION for row in rows):
            menu.addAction(_("Admit…"), partial(self.admit, rows))
        menu.addAction(_("Change a custom field…"), self.change_custom_field)
        if any(row.kind is PartyKind.PERSON and tidy_name_case(row.name) != row.name for row in rows):
            menu.addAction(_("Tidy the capitals of names"), partial(self.tidy_names, rows))
        if all(row.kind is PartyKind.PERSON for row in rows):
            menu.addAction(_("Group into one household"), self.group_into_household)
        menu.addAction(_("Delete (entered by mistake)"), partial(self.delete, rows))

    def _add_single_member_actions(self, menu: PlainMenu, row: MemberRow) -> None:
        """Add one member's actions. An action's data holds further keywords for the global search."""
        rows = (row,)
        menu.addAction(_("Edit"), self.page.edit_record)
        menu.addAction(pgettext("mail", "Write"), partial(self.write_to, rows))
        if self._filtering.is_archived:
            menu.addAction(_("Unarchive"), partial(self.unarchive, rows))
        elif row.state in AWAITING_ADMISSION:
            menu.addAction(_("Admit…"), partial(self.admit, rows))
        elif row.has_left:
            menu.addAction(_("Readmit…"), self.readmit).setData(_("comes back joins again"))
        elif row.is_unpaid or row.renewal:
            menu.addAction(_("Has paid"), partial(self.mark_paid, rows))

        menu.addSeparator()
        dues = menu.add_group(pgettext("menu", "Dues"))
        dues.addAction(_("Record a payment"), self.record_payment)
        self._add_dues_actions(dues, rows)

        if row.kind is PartyKind.ORGANISATION:
            contacts = menu.add_group(_("Contacts"))
            contacts.addAction(_("Add a contact…"), self.add_contact)
            self._add_contact_submenus(contacts, row)

        printing = menu.add_group(_("Print"))
        printing.addAction(_("Print card…"), partial(self.make_cards, rows))
        printing.addAction(_("Print label…"), partial(self.make_labels, rows))
        printing.addAction(_("Enrolment sheet…"), partial(self.print_enrolment_sheets, rows))
        self._add_record_actions(menu.add_group(pgettext("menu", "Record")), row)

        menu.addSeparator()
        keywords = _("resignation resigns dissolution liquidation strike off exclusion suspension")
        # For an organisation, a death is recorded on a contact.
        death_keywords = _("death deceased died") if row.kind is PartyKind.PERSON else ""
        change = menu.addAction(_("Departure or change of status…"), partial(self.change_state, rows))
        change.setData(" ".join((_("departure leaves archive"), keywords, death_keywords)))

    def _add_dues_actions(self, menu: PlainMenu, rows: Sequence[MemberRow]) -> None:
        if any(map(self._can_be_reminded, rows)):
            menu.addAction(pgettext("dues", "Remind"), partial(self.remind, rows))
        if any(row.state is State.ACTIVE for row in rows):
            menu.addAction(_("Renew"), partial(self.enrol, rows))
        change = menu.addAction(_("Change the enrolment…"), partial(self.change_enrolment, rows))
        change.setData(_("rate category activity class discount refund"))
        menu.addAction(pgettext("dues", "Certificate…"), partial(self.write_certificates, rows))
        if len(rows) == 1:
            statement = menu.addAction(_("Statement of account"), partial(self.show_statement, rows[0].id))
            statement.setData(_("balance paid owed family history"))

    def _can_be_reminded(self, row: MemberRow) -> bool:
        return row.dues_status is DuesStatus.LATE or (
            (row.is_unpaid or row.is_to_renew) and not self._has_organisations
        )

    def _add_record_actions(self, menu: PlainMenu, row: MemberRow) -> None:
        is_person = row.kind is PartyKind.PERSON
        if not self._filtering.is_archived:
            menu.addAction(_("Add a file…"), self._notes.choose_file).setData(_("attach attachment document scan keep"))
        if row.has_left:
            correction = menu.addAction(_("Correct the departure…"), self.correct_departure)
            correction.setData(_("mistake wrong date cancel resignation"))

        if not is_person:
            menu.addAction(_("Record a headcount…"), self.record_headcount)
            menu.addAction(_("Convert to a person"), partial(self.toggle_party_kind, row))
        elif self._has_organisations:
            menu.addAction(_("Convert to an organisation"), partial(self.toggle_party_kind, row))
            menu.addAction(_("Convert to a contact of an organisation…"), partial(self.convert_to_contact, row))
        self._add_feature_actions(menu, (row,))
        menu.addAction(_("Merge with…"), partial(self.merge_with, row)).setData(_("merging duplicates twins twice"))
        menu.addAction(_("Personal data…"), lambda: self.page.context.go_to(PersonalDataRoute(row.id)))
        menu.addAction(_("Copy for Excel"), self.page.view.copy_selection)
        menu.addAction(_("Delete (entered by mistake)"), partial(self.delete, (row,)))

    def _add_contact_submenus(self, menu: QMenu, row: MemberRow) -> None:
        from secretariat.features.members_tab.ui.contact_death_dialog import open_death_dialog
        from secretariat.features.members_tab.ui.employer_change_dialog import open_employer_change_dialog

        page = self.page
        today = self.page.context.today()
        contacts = page.member.detail.contacts if page.member is not None and page.member.detail.id == row.id else ()
        present_contacts = [contact for contact in contacts if contact.is_present(today)]
        if not present_contacts:
            return

        employer_menu = PlainMenu(_("A contact changes employer"), menu)
        death_menu = PlainMenu(_("Death of a contact"), menu)
        menu.addMenu(employer_menu)
        menu.addMenu(death_menu)
        restrict(Permission.SECRETARIAT, employer_menu.menuAction(), death_menu.menuAction())

        for contact in present_contacts:
            name = f"{contact.name}…"
            employer_menu.addAction(name, partial(open_employer_change_dialog, page, contact.id))
            death_action = death_menu.addAction(name, partial(open_death_dialog, page, contact.id))
            death_action.setData(_("death deceased died"))

    # Changing

    @needs(Permission.COMMON)
    def unarchive(self, rows: Sequence[MemberRow]) -> None:
        ids = [row.id for row in rows]
        members = self.page.app.members
        act(self.page.context, lambda _progress: members.archive_members(ids, archived=False))

    @needs(Permission.COMMON)
    def tidy_names(self, rows: Sequence[MemberRow]) -> None:
        ids = [row.id for row in rows]
        members = self.page.app.members
        act(self.page.context, lambda _progress: members.tidy_names(ids))

    @needs(Permission.COMMON)
    def toggle_party_kind(self, row: MemberRow) -> None:
        """Convert an organisation into a person, or a person into an organisation. Can be undone."""
        members = self.page.app.members
        act(self.page.context, lambda _progress: members.toggle_member_kind(row.id))

    @needs(Permission.COMMON)
    def delete(self, rows: Sequence[MemberRow]) -> None:
        """Delete the members, after a confirmation. Can be undone."""
        ids = [row.id for row in rows]
        members = self.page.app.members
        title = ngettext("Delete the record of {name}?", "Delete {count} records?", len(rows), name=rows[0].name)
        text = _("Delete only a record created by mistake. For someone who leaves, record a departure.")
        if self.page.context.ask(self.page, title, text, verb=_("Delete"), is_final=False):
            act(self.page.context, lambda _progress: members.delete_members(ids))

    @needs(Permission.COMMON)
    def open_bulk_change(self, field: str) -> None:
        """Open the dialog that changes all selected members, with the focus on ``field``."""
        from secretariat.features.members_tab.ui.bulk_edit_dialog import BulkEditDialog

        BulkEditDialog(self.page, self._selected_rows(), field).begin()

    @needs(Permission.COMMON)
    def change_enrolment(self, rows: Sequence[MemberRow]) -> None:
        """Open the form of these members' rate, activities and discount, for the season on screen."""
        from secretariat.features.dues.ui.shared.enrolment_dialog import open_enrolment_dialog

        if rows:
            open_enrolment_dialog(self.page, [row.id for row in rows], self.page.setting.season.year)

    @needs(Permission.COMMON)
    def change_custom_field(self) -> None:
        """Open the dialog that sets a custom field of the selected members, or the settings if there is no field."""
        if self.page.setting.custom_fields:
            self.open_bulk_change("custom_field")
        else:
            self.page.context.go_to(CustomFieldsRoute())

    @needs(Permission.COMMON)
    def group_into_household(self) -> None:
        ids = [row.id for row in self._selected_rows()]
        members = self.page.app.members
        act(self.page.context, lambda _progress: members.group_into_household(ids))

    @needs(Permission.MONEY)
    def mark_paid(self, rows: Sequence[MemberRow]) -> None:
        """Open the payment form for the members and the season on screen."""
        from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form

        page = self.page
        if party_ids := [row.id for row in rows]:
            open_payment_form(page, page.context, party_ids=party_ids, year=page.year, on_saved=page.view.clear_ticks)

    @needs(Permission.MONEY)
    def enrol(self, rows: Sequence[MemberRow]) -> None:
        """Open « Réinscrire » for the members."""
        from secretariat.features.dues.ui.shared.enrolment_dialog import open_renewal_dialog

        if rows:
            open_renewal_dialog(self.page, [row.id for row in rows], self.page.year, self.page.view.clear_ticks)

    def print_enrolment_sheets(self, rows: Sequence[MemberRow] = ()) -> None:
        """Open the paper enrolment sheets, on those of these members if there are any."""
        self.page.context.go_to(EnrolmentSheetsRoute(tuple(row.id for row in rows)))

    def show_statement(self, party_id: int) -> None:
        """Open the statement of a member's account."""
        from secretariat.features.dues.ui.shared.account_statement_dialog import open_account_statement

        open_account_statement(self.page, self.page.context, party_id)

    @needs(Permission.COMMON)
    def write_certificates(self, rows: Sequence[MemberRow]) -> None:
        """Open the members' certificates of membership and payment, for the season on screen."""
        self.page.context.go_to(SendDuesCertificatesRoute(self.page.setting.season.year, tuple(row.id for row in rows)))

    @needs(Permission.MONEY)
    def remind(self, rows: Sequence[MemberRow]) -> None:
        """Open the reminders for those of the members who have dues to pay, or else their renewal letters."""
        if ids := tuple(row.id for row in rows if row.dues_status in UNPAID_STATUSES):
            self.page.context.go_to(SendRemindersRoute(ids))
        elif ids := tuple(row.id for row in rows if row.is_to_renew):
            self.page.context.go_to(SendRenewalLettersRoute(self.page.setting.season.year, ids))
        else:
            self.page.context.notify(_("These members have nothing to pay."), kind="refused")

    @needs(Permission.COMMON)
    def open_relative(self, party_id: int) -> None:
        """Show the record of a person linked to the current member, or edit the details of one who is no member."""
        from secretariat.features.members_tab.ui.guardian_dialog import open_guardian_dialog

        page = self.page
        members = self.page.app.members

        def open_person(detail: MemberDetail) -> None:
            if detail.membership:
                page.show_record(party_id)
            else:
                open_guardian_dialog(page, detail)

        act(page.context, lambda _progress: members.member(party_id), on_done=open_person, owner=self)

    @needs(Permission.COMMON)
    def admit(self, rows: Sequence[MemberRow]) -> None:
        """Open the dialog that records the decision to admit the members."""
        from secretariat.features.members_tab.ui.admission_dialog import AdmissionDialog

        AdmissionDialog(self.page, rows).begin()

    @needs(Permission.COMMON)
    def change_state(self, rows: Sequence[MemberRow], *, state: State | None = None) -> None:
        """Open the dialog that changes the members' state or archives them, with ``state`` chosen."""
        from secretariat.features.members_tab.ui.state_dialogs import open_state_change_dialog

        if rows:
            open_state_change_dialog(self.page, rows, state=state)

    @needs(Permission.COMMON)
    def correct_departure(self) -> None:
        """Open the dialog that moves or removes the current member's departure."""
        from secretariat.features.members_tab.ui.state_dialogs import open_departure_correction_dialog

        self._call_with_current_row(lambda row: open_departure_correction_dialog(self.page, row))

    @needs(Permission.COMMON)
    def readmit(self) -> None:
        """Open the dialog that readmits the current member."""
        from secretariat.features.members_tab.ui.state_dialogs import open_readmission_dialog

        self._call_with_current_row(lambda row: open_readmission_dialog(self.page, row))

    @needs(Permission.COMMON)
    def record_headcount(self) -> None:
        """Open the dialog that records the current member's headcount."""
        from secretariat.features.members_tab.ui.headcount_dialog import open_headcount_dialog

        self._call_with_current_row(lambda row: open_headcount_dialog(self.page, row))

    @needs(Permission.COMMON)
    def add_contact(self) -> None:
        """Open the dialog that adds a contact person to the current member."""
        from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog

        self._call_with_current_row(lambda row: open_contact_dialog(self.page, row.id, row.name, None))

    @needs(Permission.COMMON)
    def edit_contact(self, contact: ContactRow) -> None:
        from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog

        self._call_with_current_row(lambda row: open_contact_dialog(self.page, row.id, row.name, contact))

    @needs(Permission.SECRETARIAT)
    def merge(self) -> None:
        """Merge the selected records, one after the other."""
        from secretariat.features.members_tab.ui.merge_dialogs import merge_records_in_sequence

        rows = self._selected_rows()
        if len(rows) > _MAX_MERGED:
            message = _("{count} records are selected. Select only the records of one member.", count=len(rows))
            self.page.context.notify(message, kind="refused")
        else:
            merge_records_in_sequence(self.page, [row.id for row in rows])

    @needs(Permission.SECRETARIAT)
    def merge_with(self, row: MemberRow) -> None:
        """Let the user pick another record to merge with this member."""
        from secretariat.features.members_tab.ui.merge_target_picker import open_merge_target_picker

        open_merge_target_picker(self.page, row)

    @needs(Permission.COMMON)
    def convert_to_contact(self, row: MemberRow) -> None:
        """Open the dialog that turns an individual member into the contact of an organisation."""
        from secretariat.features.members_tab.ui.become_contact_dialog import open_become_contact_dialog

        open_become_contact_dialog(self.page, row)

    def go_to(self, route: Route) -> None:
        """Handle the routes for duplicates, proposed families, unmerging and saved lists."""
        from secretariat.features.members_tab.ui.family_review_dialog import open_family_review_dialog
        from secretariat.features.members_tab.ui.merge_dialogs import review_duplicates
        from secretariat.features.members_tab.ui.saved_list_dialog import open_saved_list_dialog
        from secretariat.features.members_tab.ui.unmerge_dialog import open_unmerge_dialog

        match route:
            case DuplicatesRoute():
                review_duplicates(self.page)
            case FamilyReviewRoute():
                members = self.page.app.members
                show = partial(open_family_review_dialog, self.page)
                act(self.page.context, lambda _progress: members.proposed_families(), on_done=show, owner=self)
            case UnmergeRoute(merge_id):
                open_unmerge_dialog(self.page, merge_id)
            case SavedListRoute(list_id):
                self._filtering.show_list(list_id)
            case _:
                open_saved_list_dialog(self._filtering)

    @needs(Permission.MONEY)
    def record_payment(self) -> None:
        """Open the payment form for the current member."""
        self._call_with_current_row(lambda row: self.mark_paid([row]))

    @needs(Permission.MONEY)
    def pay_due(self, year: int) -> None:
        """Open the payment form for the current member's due of the season that starts in a year."""
        from secretariat.features.dues.ui.shared.payment_dialog import open_payment_form

        page = self.page
        self._call_with_current_row(
            lambda row: open_payment_form(page, page.context, party_ids=[row.id], year=year, is_year_chosen=False)
        )

    @needs(Permission.COMMON)
    def import_file(self) -> None:
        """Open the dialog that imports members from a file."""
        from secretariat.features.member_import.ui.shared.import_wizard import open_member_import

        open_member_import(self.page.window(), self.page.context, None)

    @needs(Permission.COMMON)
    def paste_list(self) -> None:
        """Import members from the spreadsheet cells on the clipboard, if there are any."""
        from secretariat.features.member_import.ui.shared.import_wizard import open_member_import, read_clipboard_table

        if cells := read_clipboard_table():
            open_member_import(self.page.window(), self.page.context, cells)

    # Documents and files

    def make_cards(self, rows: Sequence[MemberRow], *, are_ticked: bool = True) -> None:
        """Open the membership cards dialog for these members."""
        from secretariat.features.members_tab.ui.membership_cards_dialog import MembershipCardsDialog

        party_ids = [row.id for row in rows]
        page = self.page
        MembershipCardsDialog(page.window(), page.context, party_ids, are_ticked=are_ticked, year=page.year).begin()

    def make_labels(self, rows: Sequence[MemberRow]) -> None:
        """Open the address labels dialog for these members."""
        from secretariat.features.members_tab.ui.address_labels_dialog import AddressLabelsDialog

        AddressLabelsDialog(self.page, rows).begin()

    @needs(Permission.COMMON)
    def write_to(self, rows: Sequence[MemberRow], *, by_email: bool = False) -> None:
        """Open the mail composer to send each of these members a personalised message."""
        self.page.context.go_to(WriteToMembersRoute(tuple(row.id for row in rows), by_email=by_email))

    @needs(Permission.COMMON)
    def ask_for_papers(self, rows: Sequence[MemberRow]) -> None:
        """Open the mail composer to ask each family of these members for the papers that it lacks."""
        from secretariat.features.mail.text.member_templates import MISSING_PAPERS

        self.page.context.go_to(WriteToMembersRoute(tuple(row.id for row in rows), MISSING_PAPERS.name))

    def export(self, rows: Sequence[MemberRow]) -> None:
        """Export the rows to a file, with the visible columns, the season and who is enrolled for it."""
        table = build_exportable_list(self.page.view, rows)
        columns = (*table.columns, *build_exported_season_columns(self.page.setting.season.label))
        export_list_to_file(
            self.page.context, self.page, replace(table, title=self._format_export_title(), columns=columns)
        )

    @document_language()
    def _format_export_title(self) -> str:
        """Name an export. Another season's must not be taken for today's list, since its debts may be paid."""
        setting = self.page.setting
        title = _("Members")
        if setting.is_season_running:
            return title
        return f"{title} {setting.season.label} ({setting.format_listed_day()})"

    def export_records(self, rows: Sequence[MemberRow]) -> None:
        """Ask for a file and export the members' complete records, as a table or as vCards."""
        context = self.page.context
        overview = self.page.app.overview
        ids = {row.id for row in rows}
        year = self.page.year

        name = safe_file_name(f"{self._format_export_title()} {context.today().isoformat()}.xlsx")
        kinds = (*get_spreadsheet_file_types(), (_("vCard contacts"), "*.vcf"))
        target = context.ask_save(self.page, _("Export full records"), name, kinds)
        if target is None:
            return

        write_file(
            context,
            target,
            lambda progress: overview.export_members(target, only=ids, progress=progress, year=year),
            title=_("Exporting the records"),
            owner=self.page,
            format_message=lambda done: "\n".join(
                (ngettext("{count} record exported", "{count} records exported", done.count), *done.notes)
            ),
        )

    def print_list(self, rows: Sequence[MemberRow]) -> None:
        """Preview the rows with the visible columns, for printing or saving."""
        preview_list_print(self.page.context, self.page, build_exportable_list(self.page.view, rows))

    def _selected_rows(self) -> tuple[MemberRow, ...]:
        rows: tuple[MemberRow, ...] = self.page.view.selected_rows()
        return rows or self.page.current_rows()

    def _call_with_current_row(self, call: Callable[[MemberRow], object]) -> None:
        for row in self.page.current_rows():
            call(row)

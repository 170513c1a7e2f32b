"""Provide shared test setup: every form."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, time
from decimal import Decimal
from typing import Any

from PySide6.QtWidgets import QComboBox, QLineEdit, QPlainTextEdit, QPushButton, QWidget

import secretariat.features.events.ui.registration_forms
import secretariat.features.members_tab.ui.contact_death_dialog
import secretariat.features.members_tab.ui.employer_change_dialog
import secretariat.ui
from secretariat.core.i18n import _, for_document, ngettext
from secretariat.core.routes import CommitteeRoute, CommitteesRoute, DuesRoute, Route, YearReportRoute
from secretariat.features.accounts_tab.transaction_routes import (
    AccountListRoute,
    FinanceCategoriesRoute,
    NewReceivableRoute,
)
from secretariat.features.accounts_tab.ui.accountant_page import AccountantPage, open_unlock_dialog
from secretariat.features.accounts_tab.ui.accounts_list import AccountsList
from secretariat.features.accounts_tab.ui.book_form import ask_new_category
from secretariat.features.accounts_tab.ui.cash_count_form import CashCountForm
from secretariat.features.accounts_tab.ui.categories_list import FinanceCategoriesList
from secretariat.features.accounts_tab.ui.claim_waiver_form import ClaimWaiverForm
from secretariat.features.accounts_tab.ui.receivable_form import ReceivableForm
from secretariat.features.accounts_tab.ui.receivables_list import ReceivablesList
from secretariat.features.accounts_tab.ui.refund_form import RefundForm
from secretariat.features.accounts_tab.ui.transaction_form import TransactionForm
from secretariat.features.accounts_tab.ui.transfer_form import TransferForm
from secretariat.features.annual_report.ui.typed_figures_dialog import open_typed_figures_dialog
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.ui.shared.signer_question import ask_signer
from secretariat.features.charters.ui.forms import SignatureForm, build_charter_form
from secretariat.features.classes.routes import ClassesRoute
from secretariat.features.classes.ui.schedule_dialog import open_schedule_dialog
from secretariat.features.closing.routes import AccountingRoute
from secretariat.features.committees.rules import JOINABLE_KINDS
from secretariat.features.committees.ui.committee_editor import CommitteeEditor
from secretariat.features.committees.ui.mandate_editor import MandateEditor
from secretariat.features.committees.ui.shared.board_table import BoardTable
from secretariat.features.dues.routes import LateDuesRoute, NewCampaignRoute
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.dues.ui.new_rate_dialog import NewRateDialog
from secretariat.features.dues.ui.page import DuesPage
from secretariat.features.dues.ui.request_dues_dialogs import RequestDuesDialog
from secretariat.features.dues.ui.scale_editor import ScaleView
from secretariat.features.dues.ui.side_forms import (
    build_debtor_note_form,
    build_instalments_form,
)
from secretariat.features.events.ui.duplicate_dialog import _DuplicateForm
from secretariat.features.events.ui.event_form import EventForm
from secretariat.features.events.ui.half_day_form import open_half_day_form
from secretariat.features.events.ui.ticket_types_form import open_ticket_types_form
from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.grants.ui.grant_form import GrantForm
from secretariat.features.grants.ui.grant_list import GrantList
from secretariat.features.grants.ui.payment_list import GrantPaymentList
from secretariat.features.invoices.ui.invoice_form import build_invoice_form
from secretariat.features.ledger.routes import NewTransactionRoute
from secretariat.features.ledger.rules.kinds import CategoryKind
from secretariat.features.mail.routes import FailedDeliveriesRoute
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.mail.ui.failed_deliveries import FailedDeliveryRow
from secretariat.features.mail.ui.page import MailPage
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.ui.agenda_item_editor import AgendaItemEditor
from secretariat.features.meetings.ui.document_title_editor import DocumentTitleEditor
from secretariat.features.meetings.ui.meeting_forms import MeetingForm
from secretariat.features.meetings.ui.minutes.finishing import MinutesWorkflow
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.second_meeting_dialog import SecondMeetingDialog
from secretariat.features.meetings.ui.statutes.other_rules_form import StatutesSection
from secretariat.features.meetings.ui.totals_dialog import AttendanceTotalsDialog
from secretariat.features.members.commands import SaveCustomField
from secretariat.features.members.rules.members import Channel, State
from secretariat.features.members.ui.shared.consent_dialog import open_consent_dialog
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.members_tab.ui.admission_dialog import AdmissionDialog
from secretariat.features.members_tab.ui.bulk_edit_dialog import BulkEditDialog
from secretariat.features.members_tab.ui.contact_death_dialog import open_death_dialog
from secretariat.features.members_tab.ui.contact_dialog import open_contact_dialog
from secretariat.features.members_tab.ui.editor_form import MemberForm
from secretariat.features.members_tab.ui.employer_change_dialog import open_employer_change_dialog
from secretariat.features.members_tab.ui.guardian_dialog import open_guardian_dialog
from secretariat.features.members_tab.ui.headcount_dialog import open_headcount_dialog
from secretariat.features.members_tab.ui.saved_list_dialog import open_saved_list_dialog
from secretariat.features.members_tab.ui.state_dialogs import open_state_change_dialog
from secretariat.features.newsletter.routes import NewsletterRoute
from secretariat.features.newsletter.ui import NewsletterPage
from secretariat.features.press.routes import PressRoute
from secretariat.features.press.ui.contact_list import PressContactList
from secretariat.features.press.ui.coverage_list import PressCoverageList
from secretariat.features.privacy.routes import DataRequestsRoute, PersonalDataRoute
from secretariat.features.privacy.ui.data_request_dialog import open_data_request_dialog
from secretariat.features.projects.routes import ProjectsRoute
from secretariat.features.projects.ui import ProjectsPage
from secretariat.features.tasks.ui.shared.note_dialog import open_member_note_dialog
from secretariat.features.tasks.ui.shared.objective_dialog import open_objective_dialog
from secretariat.features.tasks.ui.shared.task_dialogs import open_task_dialog
from secretariat.features.tasks.ui.shared.task_list import open_task_editor
from secretariat.features.volunteering.routes import VolunteerHoursRoute
from secretariat.features.volunteering.ui.hours_page import HoursPage
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.kit.settings_card import RecordEditCard
from secretariat.ui.kit.settings_section import FormSection
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.date_time_fields import DateEdit, TimeEdit
from secretariat.ui.widgets.name_picker import NamePicker
from secretariat.ui.widgets.validated_form_grid import FormWidget
from secretariat.ui.widgets.value_edits import CountEdit, MoneyEdit
from tests.helpers.ui import registration_forms
from tests.helpers.ui.book_driver import open_cash_count, open_refund_form, open_waiver_form
from tests.helpers.ui.controls import (
    choose_duplicate,
    choose_edit,
    choose_entry,
    choose_in_button_menu,
    choose_new,
    click_button,
)
from tests.helpers.ui.forms import (
    FormBuilder,
    WindowAction,
    call_on_page,
    choose_for_voted_item,
    find_open_form,
    get_meetings_page,
    get_members_page,
    open_charters_page,
    show_meeting,
)
from tests.helpers.ui.grants import correct_grant_payment, give_up_grant_remainder
from tests.helpers.ui.mail_page import SENDER, write_to
from tests.helpers.ui.rare_forms import RARE
from tests.helpers.ui.trainings import find_training, open_first_half_day
from tests.helpers.ui.windows import find_settings, settle


def open_a_departure(window: MainWindow) -> None:
    window.context.choose = lambda _parent, _question: False  # unpaid dues stay owed
    open_state_change_dialog(get_members_page(window), [company(window)], state=State.RESIGNED)


def edit_a_person_who_is_no_member(window: MainWindow) -> None:
    page = get_members_page(window)
    person_id = page.app.members.member(company(window).id).contacts[0].person_id
    person = page.app.members.member(person_id)
    first_name = open_guardian_dialog(page, person).form.fields["first_name"].control
    if first_name.text() == person.first_name:  # no draft has changed it, and an unchanged form records nothing
        first_name.setText("Essai")


def type_earlier_figures(window: MainWindow) -> None:
    year = window.context.today().year - 4  # before the demonstration's file began
    call_on_page(window, YearReportRoute(year), lambda page: click_button(page.head.typing_button))
    members = find_open_form(window).fields[f"members:{year}"].control
    if not members.text():  # an unchanged form records nothing
        members.setText("12")


def company(window: MainWindow) -> MemberRow:
    page = get_members_page(window)
    row = next(row for row in page.view.shown_rows() if row.kind == "organisation" and row.state == "active")
    assert page.view.select_id(row.id)
    return row  # type: ignore[no-any-return]


def in_company_menu(text: Callable[[], str]) -> WindowAction:
    """Build an action that triggers an entry of a company's menu; ``text`` is read in the language of the test."""

    def opener(window: MainWindow) -> None:
        menu = get_members_page(window).actions_.build_menu((company(window),))
        choose_entry(menu, text())

    return opener


def new_on_page(route: Route) -> WindowAction:
    """Build an action that goes to a page and triggers « Nouveau »."""
    return lambda window: call_on_page(window, route, lambda _page: choose_new(window))


def click_on_page(route: Route, get_button: Callable[[Any], QPushButton]) -> WindowAction:
    """Build an action that goes to a page and clicks one of its buttons."""
    return lambda window: call_on_page(window, route, lambda page: click_button(get_button(page)))


def in_settings(section: str, button: str) -> WindowAction:
    def opener(window: MainWindow) -> None:
        dialog = window.show_settings(section)
        settle(window)
        add = next(
            widget
            for widget in dialog.findChildren(QPushButton)
            if widget.isVisible() and for_document(_(widget.text())) == button
        )
        add.click()

    return opener


def a_class_schedule(window: MainWindow) -> None:
    app = window.context.opened
    if not app.dues.activities():
        app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    window.go_to(ClassesRoute())
    settle(window)
    choose_edit(window)
    teacher = find_open_form(window).get_control("teacher", QLineEdit)
    if not teacher.text():
        teacher.insert("Ana")  # an unchanged schedule is not saved


def in_scales(window: MainWindow) -> None:
    page = window.current_page()
    assert isinstance(page, DuesPage)
    page.show_subtab("scale")
    settle(window)
    choose_new(window)


def instalments(window: MainWindow) -> None:
    window.go_to(LateDuesRoute())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    menu = page.debts.build_row_menu(page.debts.list.table.current_row())
    choose_entry(menu, _("Pay in instalments…"))


def duplicate_a_training(window: MainWindow) -> None:
    page, detail = find_training(window)
    page.show_record(detail.row.id)
    settle(window)
    choose_duplicate(window)


def a_note(window: MainWindow) -> None:
    page = get_members_page(window)
    note = page.app.tasks.notes_of(next(task.party_id for task in page.app.tasks.tasks() if task.party_id))[0]
    form = open_member_note_dialog(page, page.app.members.member(note.party_id), note).form
    if not form.build_draft():  # left as it is, it records nothing
        set_control_value(form.fields["text"].control, f"{note.text}.")


def an_exchange(window: MainWindow) -> None:
    window.go_to(LateDuesRoute())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    if not page.debts.inspector.isVisible():  # a form that was left open takes its place
        page.on_escape()
        settle(window)

    buttons = page.debts.inspector.findChildren(QPushButton)
    click_button(next(button for button in buttons if button.text() == _("Note an exchange")))


def an_invoice(window: MainWindow) -> None:
    window.go_to(DuesRoute())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    menu = page.season.build_row_menu((page.season.list.table.current_row(),))
    choose_entry(menu, ngettext("Issue the invoice…", "Issue the {count} invoices of this list…", 1))


def unlocking(window: MainWindow) -> None:
    accounting = window.context.opened.closing
    if accounting.locked_until() != (year := accounting.accounts().years[1]).last_on:
        accounting.lock(year.last_on)
    window.go_to(AccountingRoute())
    page = window.current_page()
    assert isinstance(page, AccountantPage)
    page.show_period(year)
    settle(window)
    page.build_more_menu().actions()[0].trigger()


def admission(window: MainWindow) -> None:
    page = get_members_page(window)
    dialog = AdmissionDialog(page, [row for row in page.view.shown_rows() if row.state == "candidate"]).begin()
    settle(window)
    if not dialog.form.value("admitted_by"):
        fill(dialog.form.fields["admitted_by"].control, window.context.today(), 0)
    dialog.refresh_preview()


def of_many(window: MainWindow) -> None:
    page = get_members_page(window)
    if "Licence" not in [field.name for field in page.setting.custom_fields]:
        page.app.members.save_custom_field(SaveCustomField(name="Licence"))  # the only value that is typed here
        settle(window)

    dialog = BulkEditDialog(page, page.view.shown_rows()[:4], "add_domains").begin()
    dialog.form.set_values({"add_domains": ("Apiculture",), "custom_field": "Licence"})
    dialog.refresh_preview()


def a_change_of_firm(window: MainWindow) -> None:
    page = get_members_page(window)
    left, joined = [row for row in page.view.shown_rows() if row.kind == "organisation" and row.representative][:2]
    open_employer_change_dialog(page, page.app.members.member(left.id).contacts[0].id, {"organisation_id": joined.id})


def a_death(window: MainWindow) -> None:
    page = get_members_page(window)
    firm = next(row for row in page.view.shown_rows() if row.kind == "organisation" and row.representative)
    open_death_dialog(page, page.app.members.member(firm.id).contacts[0].id)


def a_list(window: MainWindow) -> None:
    get_members_page(window).toolbar.chips.choose("late")
    open_saved_list_dialog(get_members_page(window).filtering)


def a_newcomer_on_the_board(window: MainWindow) -> None:
    click_on_page(CommitteesRoute(), lambda page: page.add)(window)
    settle(window)
    find_open_form(window).fields["person_0"].control.set_value("Paul Neuf")


def a_seat_in_a_commission(window: MainWindow) -> None:
    commission = next(row for row in window.context.opened.committees.committees() if row.kind in JOINABLE_KINDS)
    call_on_page(window, CommitteeRoute(commission.id), lambda page: page.new_mandate())


def an_election(window: MainWindow) -> None:
    choose_for_voted_item(window, _("Election and candidates…"))


def minutes(reference: str, step: Callable[[MinutesWorkflow], Any]) -> WindowAction:
    """Build an action that opens a meeting's minutes and calls ``step`` on their workflow."""

    def opener(window: MainWindow) -> None:
        page = get_meetings_page(window)
        page.show_record(next(row.id for row in page.app.meetings.meetings() if row.reference.endswith(reference)))
        settle(window)
        page.go_to_step("minutes")
        settle(window)
        step(page.minutes.workflow)

    return opener


def a_fact(window: MainWindow) -> None:
    page = get_meetings_page(window)
    page.show_record(next(row.id for row in page.app.meetings.meetings() if row.reference.endswith("CA-04")))
    settle(window)
    page.go_to_step("minutes")
    settle(window)
    page.minutes.vote.click()


def open_attendance_totals(window: MainWindow) -> None:
    page = get_meetings_page(window)
    meetings = page.app.meetings
    command = SaveMeeting(kind=MeetingKind.ORDINARY, title="Sur papier", held_on=page.app.today, starts=None)

    # A draft belongs to its meeting, so a second call opens the same one.
    known_ids = [row.id for row in meetings.meetings() if row.title == command.title]
    meeting_id = known_ids[0] if known_ids else meetings.save_meeting(command)
    data = meetings.totals_form(meeting_id)
    AttendanceTotalsDialog(page.context, page, meeting_id, data, on_saved=print, on_names=print).ask()


def a_second_call(window: MainWindow) -> None:
    page = get_meetings_page(window)
    with page.app.store.write("No quorum") as unit:
        coming = unit.session.query(Meeting).filter_by(kind=MeetingKind.ORDINARY)
        meeting = coming.filter(Meeting.state != MeetingState.CLOSED).one()
        meeting.state = MeetingState.QUORUM_FAILED
        meeting_id = meeting.id
    page.load()
    settle(window)
    page.show_record(meeting_id)
    settle(window)
    choose_in_button_menu(page.view.more, _("Call a second meeting…"))


def a_refused_address(window: MainWindow) -> None:
    page = window.current_page()
    assert isinstance(page, MailPage)
    app = page.context.opened
    if not app.outbox.mailings():
        write_to(app, Channel.EMAIL)
        due = app.outbox.claim_next_email(SENDER)
        assert due is not None
        app.outbox.record_outcome(due.number, MessageState.REFUSED, "550 5.1.1 User unknown")
        app.outbox.finish_delivery_run()
        settle(window)
    window.go_to(FailedDeliveriesRoute())
    settle(window)
    line = page.panel.failed_deliveries.findChildren(FailedDeliveryRow)[0]
    if line.form is None:
        line.fix_button.click()
        settle(window)
    assert line.form is not None
    if line.form.value("email") == line.message.address:
        set_control_value(line.form.fields["email"].control, "contact@nouveau.example")


def in_identity(window: MainWindow) -> None:
    form: FormWidget = window.show_settings("association").section("association").form  # type: ignore[attr-defined]
    settle(window)
    form.focus("tagline")
    fill(form.fields["tagline"].control, window.context.today(), 0)


def in_other_rules(window: MainWindow) -> None:
    section = window.show_settings("statutes").section("statutes")
    settle(window)
    form: FormWidget = section.form  # type: ignore[attr-defined]
    key = [key for key in form.fields if key.endswith(":article")][1]  # the tests type in the first
    form.focus(key)
    fill(form.fields[key].control, window.context.today(), 0)


def in_personal_data(step: Callable[[Any], object], make_route: Callable[[MainWindow], Any]) -> WindowAction:
    def opener(window: MainWindow) -> None:
        window.go_to(make_route(window))
        dialog = find_settings(window)
        settle(window)
        step(dialog.stack.currentWidget())

    return opener


def rename_an_objective(window: MainWindow) -> None:
    """Change the title unless a draft already did: saving an unchanged form records nothing."""
    objective = window.context.opened.tasks.objectives()[0]
    title = open_objective_dialog(get_members_page(window), objective).form.fields["title"].control
    if title.text() == objective.title:
        title.setText("Déménager")


# By tab: what builds each form, and how to open it.
OPENERS: dict[str, list[tuple[FormBuilder, WindowAction]]] = {
    "members": [
        (MemberForm, choose_new),
        (open_contact_dialog, in_company_menu(lambda: _("Add a contact…"))),
        (open_headcount_dialog, in_company_menu(lambda: _("Record a headcount…"))),
        (AdmissionDialog, admission),
        (BulkEditDialog._build_form, of_many),
    ],
    "members, classes": [(open_schedule_dialog, a_class_schedule)],
    "members, guardian and departure": [
        (open_guardian_dialog, edit_a_person_who_is_no_member),
        (open_state_change_dialog, open_a_departure),
    ],
    "members, notes": [
        (open_objective_dialog, rename_an_objective),
        (open_task_dialog, lambda window: open_task_editor(get_members_page(window), party=(company(window).id, ""))),
        (open_member_note_dialog, a_note),
    ],
    "members, lives": [
        (
            secretariat.features.members_tab.ui.employer_change_dialog._show_employer_change_dialog,
            a_change_of_firm,
        ),
        (open_saved_list_dialog, a_list),
    ],
    "members, death": [(secretariat.features.members_tab.ui.contact_death_dialog._show_death_dialog, a_death)],
    "dues, subsidies": [
        (GrantForm, new_on_page(GrantsRoute())),
        (GrantList.give_up_remainder, give_up_grant_remainder),
        (GrantPaymentList.edit, correct_grant_payment),
    ],
    "dues, instalments": [(build_instalments_form, instalments)],
    "dues, exchange": [(build_debtor_note_form, an_exchange)],
    "dues, invoice": [(build_invoice_form, an_invoice)],
    "dues, call": [(RequestDuesDialog, lambda window: window.go_to(NewCampaignRoute()))],
    "dues, scale": [(ScaleView, in_scales)],
    "dues, rate": [(NewRateDialog, lambda window: NewRateDialog(window, window.context, "EUR", None, None).open())],
    "dues, unlocking": [(open_unlock_dialog, unlocking)],
    "accounts": [
        (TransactionForm, lambda window: window.go_to(NewTransactionRoute())),
        (TransferForm, lambda window: window.go_to(NewTransactionRoute(kind=None))),
        (RefundForm, open_refund_form),
        (CashCountForm, open_cash_count),
        (ClaimWaiverForm, open_waiver_form),
        (ReceivablesList.start_cancellation, lambda window: open_waiver_form(window, is_cancellation=True)),
        (ReceivableForm, lambda window: window.go_to(NewReceivableRoute())),
    ],
    "accounts, lists": [
        (AccountsList.edit, new_on_page(AccountListRoute())),
        (FinanceCategoriesList.edit, new_on_page(FinanceCategoriesRoute())),
        (
            ask_new_category,
            lambda window: ask_new_category(window.current_page(), CategoryKind.INCOME, lambda *_new: None),
        ),
    ],
    "events": [(EventForm, choose_new)],
    "events, copy": [(_DuplicateForm, duplicate_a_training)],
    "events, half-day": [(open_half_day_form, open_first_half_day)],
    "events, places": [
        (
            secretariat.features.events.ui.registration_forms._RegistrationForm,
            registration_forms.open_registration_correction,
        ),
        (open_ticket_types_form, registration_forms.open_ticket_options),
    ],
    "meetings": [
        (MeetingForm, choose_new),
        (AgendaItemEditor, lambda window: click_button(show_meeting(window).agenda.heading.link)),
        (DocumentTitleEditor, lambda window: click_button(show_meeting(window).documents.announce)),
        (CommitteeEditor, click_on_page(CommitteesRoute(), lambda page: page.new_committee_button)),
        (BoardTable, a_newcomer_on_the_board),
        (MandateEditor, a_seat_in_a_commission),
        (HoursPage._open_editor, new_on_page(VolunteerHoursRoute())),
    ],
    "projects": [(ProjectsPage._open_editor, new_on_page(ProjectsRoute()))],
    "meetings, election": [
        (FactDialog, an_election),
        (FactDialog, lambda window: choose_for_voted_item(window, _("Resolution and voting rule…"))),
    ],
    "meetings, minutes": [
        (FactDialog, minutes("CA-04", lambda course: course.finish())),
        (FactDialog, minutes("CA-04", lambda course: course.approve())),
    ],
    "meetings, fact": [(FactDialog, a_fact)],
    "meetings, totals": [(FactDialog, open_attendance_totals)],
    "meetings, second": [(SecondMeetingDialog, a_second_call)],
    "home, personal data": [
        (
            open_data_request_dialog,
            in_personal_data(lambda part: click_button(part.add), lambda _window: DataRequestsRoute()),
        ),
        (
            open_consent_dialog,
            in_personal_data(
                lambda part: part.note_consent("image", False),
                lambda window: PersonalDataRoute(window.context.opened.overview.rows()[0].id),
            ),
        ),
    ],
    "report": [(open_typed_figures_dialog, type_earlier_figures)],
    "mail": [(FailedDeliveryRow._open_form, a_refused_address)],
    "pledges": [
        (build_charter_form, lambda window: open_charters_page(window).create_charter()),
        (SignatureForm, lambda window: click_button(open_charters_page(window).new_button)),
    ],
    "mail, press": [
        (PressContactList.edit, new_on_page(PressRoute("contacts"))),
        (PressCoverageList.edit, new_on_page(PressRoute("coverage"))),
    ],
    "mail, letter": [(NewsletterPage.edit, new_on_page(NewsletterRoute()))],
    "home": [
        (RecordEditCard, in_settings("categories", "Ajouter une catégorie")),
        (ask_signer, in_settings("signatories", "Ajouter un signataire")),
        (RecordEditCard, in_settings("users", "Ajouter une personne")),
        (RecordEditCard, in_settings("events", "Ajouter un type")),
        (FormSection, in_identity),
        (StatutesSection._show_form, in_other_rules),
    ],
}
ALL_OPENERS = OPENERS | RARE


def fill(control: QWidget, today: date, member: int) -> None:
    """Something that anybody might type."""
    if isinstance(control, MoneyEdit):
        control.set_value(Decimal(5000))  # not less than what was received
    elif isinstance(control, DateEdit):
        control.set_value(today)
    elif isinstance(control, TimeEdit):
        control.set_value(time(18))
    elif isinstance(control, CountEdit):
        control.set_value(12)
    elif isinstance(control, NamePicker) and control.choices:
        control.set_value(member)
        control.setText(control.text() or next(iter(control.choices)))
    elif isinstance(control, QComboBox):
        control.setCurrentIndex(next(at for at in range(control.count()) if control.itemData(at) is not None))
    elif isinstance(control, QPlainTextEdit):
        control.setPlainText("Essai")
    elif isinstance(control, QLineEdit):
        control.setText("2" if control.text() == "Essai" else "Essai")  # a name, else a number

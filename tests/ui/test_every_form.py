"""DUES-01, for every form that the program has: its button is clicked twice, and records once."""

from __future__ import annotations

import ast
import inspect
import sys
from collections.abc import Callable
from dataclasses import replace
from datetime import date, time
from decimal import Decimal
from itertools import product
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from PySide6.QtCore import QCoreApplication, QEvent
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QApplication,
    QComboBox,
    QDialog,
    QLineEdit,
    QPlainTextEdit,
    QPushButton,
    QWidget,
)

import secretariat.ui
import secretariat.ui.bank.sharing
import secretariat.ui.events.place_forms
import secretariat.ui.meetings.minutes_dialogs
import secretariat.ui.members.firms
from secretariat.association.rules import MeetingKind
from secretariat.base.errors import Refusal
from secretariat.directory.places import (
    Accountant,
    DataRequests,
    Dues,
    DuesCall,
    Headcounts,
    LateDues,
    MailToRedo,
    PersonalData,
    Sitting,
    VotersTies,
    WeeklyLetter,
)
from secretariat.directory.rows import MemberRow
from secretariat.mailing.rules import MessageState
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState, MinutesState
from secretariat.meetings.sitting.commands import OpenSitting
from secretariat.meetings.voting.commands import SaveResolution
from secretariat.meetings.voting.rules import words as question_words
from secretariat.meetings.voting.rules.questions import Question
from secretariat.members.rules import Channel, State
from secretariat.store.store import Store
from secretariat.ui.bank.account import AccountPane
from secretariat.ui.bodies.editors import BodyEditor, MandateEditor
from secretariat.ui.bodies.hours import HoursEditor
from secretariat.ui.bodies.hours_actions import RateEditor
from secretariat.ui.bodies.person_field import PersonField
from secretariat.ui.books.forms import open_unlocking
from secretariat.ui.books.periods import PeriodField
from secretariat.ui.dues.brackets import BracketRow
from secretariat.ui.dues.calling import CallDialog
from secretariat.ui.dues.headcounts_entry import AnswerEntry
from secretariat.ui.dues.invoices import issue_form
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.dues.payer import PayerEdit
from secretariat.ui.dues.payment import PaymentPanel
from secretariat.ui.dues.pile_lines import OtherLine
from secretariat.ui.dues.pile_row import PileRow
from secretariat.ui.dues.pile_total import PileTotal
from secretariat.ui.dues.scale import ScaleView
from secretariat.ui.dues.side import adjust_form, exchange_form, instalments_form
from secretariat.ui.events.editor import EventForm
from secretariat.ui.events.half_days import open_half_day
from secretariat.ui.events.place_forms import edit_offers, note_payment
from secretariat.ui.home.assistant import NewAssociation
from secretariat.ui.home.assistant_steps import FileStep, IdentityStep, YearStep
from secretariat.ui.mailing.account import AccountSheet
from secretariat.ui.mailing.account_drafts import DraftsFolder
from secretariat.ui.mailing.page import MailPage
from secretariat.ui.mailing.redo import RedoLine
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.candidates import CandidatesDialog
from secretariat.ui.meetings.decision_editors import DecisionEditor
from secretariat.ui.meetings.editors import DocumentEditor, ItemEditor, MeetingForm
from secretariat.ui.meetings.meeting_papers import ExtractDialog
from secretariat.ui.meetings.minutes_course import MinutesCourse
from secretariat.ui.meetings.minutes_dialog import FactDialog
from secretariat.ui.meetings.question import QuestionEditor
from secretariat.ui.meetings.resolution_editor import ResolutionEditor
from secretariat.ui.meetings.second_call import SecondCallDialog
from secretariat.ui.meetings.ties import TiesDialog
from secretariat.ui.members import moves
from secretariat.ui.members.admission import AdmissionDialog
from secretariat.ui.members.bulk import BulkDialog
from secretariat.ui.members.cards import CardsDialog
from secretariat.ui.members.consents import open_consent
from secretariat.ui.members.contact import open_contact
from secretariat.ui.members.controls import MemberField
from secretariat.ui.members.editor_form import MemberForm
from secretariat.ui.members.firms import open_change, open_death
from secretariat.ui.members.lists import open_list
from secretariat.ui.members.moves import open_headcount
from secretariat.ui.members.sheets_dialog import SheetsDialog
from secretariat.ui.newsletter.tenders import TenderForm
from secretariat.ui.notes.forms import open_note, open_task
from secretariat.ui.notes.tasks import ask_task
from secretariat.ui.objectives.forms import edit_action, edit_objective
from secretariat.ui.pledges.forms import approach_form, open_text, signature_form
from secretariat.ui.press.forms import contact_form, coverage_form, open_release
from secretariat.ui.privacy.dialog import open_privacy
from secretariat.ui.privacy.request_form import open_request
from secretariat.ui.projects.forms import Forms
from secretariat.ui.settings.cards import RowCard
from secretariat.ui.settings.dialog import open_settings
from secretariat.ui.settings.seat import SeatSection
from secretariat.ui.settings.section import FormSection
from secretariat.ui.settings.statutes import RuleCard
from secretariat.ui.sitting.adding import AddingEditor
from secretariat.ui.sitting.page import SittingPage
from secretariat.ui.subsidies.answers import open_answers
from secretariat.ui.subsidies.expense import open_expense
from secretariat.ui.subsidies.forms import open_step, open_subsidy
from secretariat.ui.widgets.dates import DateEdit, TimeEdit
from secretariat.ui.widgets.form import Form, write
from secretariat.ui.widgets.values import CountEdit, MoneyEdit
from tests.helpers.discovery import (
    find_calls,
    find_subclasses,
    list_calls,
)
from tests.ui import places
from tests.ui import project_ways as projects
from tests.ui.forms import (
    FormBuilder,
    Way,
    close_dialogs,
    in_bodies,
    meetings,
    members,
    on_agenda,
    open_form,
    pledges,
    press,
    sending_button,
)
from tests.ui.hands import Hands
from tests.ui.interview import open_statutes
from tests.ui.rare_ways import RARE
from tests.ui.signing import header_of
from tests.ui.test_mail_page import SENDER, write_to
from tests.ui.test_subsidies import subsidies
from tests.ui.trainings import a_half_day
from tests.ui.windows import settle

pytestmark = [pytest.mark.usefixtures("keyboard_kept"), pytest.mark.leaves_home]


def the_limits(window: MainWindow) -> None:
    window.go_to(VotersTies())
    settle(window)
    next(each for each in window.findChildren(TiesDialog) if each.isVisible()).ask_limits()


def company(window: MainWindow) -> MemberRow:
    page = members(window)
    row = next(row for row in page.view.shown_rows() if row.kind == "organisation" and row.state == "active")
    assert page.view.select_id(row.id)
    return row  # type: ignore[no-any-return]


def in_settings(section: str, button: str) -> Way:
    def open_it(window: MainWindow) -> None:
        dialog = open_settings(window, window.context, section)
        settle(window)
        add = next(each for each in dialog.findChildren(QPushButton) if each.isVisible() and each.text() == button)
        add.click()

    return open_it


def in_decisions(window: MainWindow) -> None:
    page = meetings(window)
    page.go("decisions")
    settle(window)
    page.decisions.new_decision()


def in_scales(window: MainWindow) -> None:
    page = window.current_page()
    assert isinstance(page, DuesPage)
    page.tabs.choose("scale")
    settle(window)
    page.scale.new_record()


def in_headcounts(window: MainWindow) -> None:
    window.go_to(Headcounts())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    entry, rows = page.headcounts.entry, page.headcounts.list.model.rows
    if not entry.member.text():  # one for whom what is typed here is no surprise
        entry.begin(next(replace(row, declared=None) for row in rows if 12 < row.known < 60))


def in_campaign(step: Callable[[Any], object]) -> Way:
    def open_it(window: MainWindow) -> None:
        window.go_to(Dues())
        settle(window)
        step(window.current_page())

    return open_it


def instalments(window: MainWindow) -> None:
    window.go_to(LateDues())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    menu = page.debts.row_menu(page.debts.list.table.current_row())
    next(each for each in menu.actions() if each.text() == "Échéancier…").trigger()


def a_note(window: MainWindow) -> None:
    page = members(window)
    note = page.app.notes.notes_of(next(each.party_id for each in page.app.notes.tasks() if each.party_id))[0]
    form = open_note(page, page.app.members.member(note.party_id), note).form
    if not form.edited():  # left as it is, it records nothing
        write(form.fields["text"].control, f"{note.text}.")


def an_exchange(window: MainWindow) -> None:
    window.go_to(LateDues())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    page.debts.sheet.exchange_asked.emit()


def an_invoice(window: MainWindow) -> None:
    window.go_to(Dues())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    menu = page.campaign.row_menu((page.campaign.list.table.current_row(),))
    next(each for each in menu.actions() if each.text() == "Émettre la facture…").trigger()


def unlocking(window: MainWindow) -> None:
    books = window.context.opened.books
    if books.locked_until() != (year := books.accounts().years[1]).last_on:
        books.lock(year.last_on)
    window.go_to(Accountant())
    page = window.current_page()
    assert isinstance(page, DuesPage)
    page.accountant.choose(year)
    settle(window)
    page.accountant.menu().actions()[0].trigger()


def admission(window: MainWindow) -> None:
    page = members(window)
    dialog = AdmissionDialog(page, [row for row in page.view.shown_rows() if row.state == "candidate"]).begin()
    settle(window)
    if not dialog.form.value("admitted_by"):
        fill(dialog.form.fields["admitted_by"].control, date.today(), 0)
    dialog.describe()


def of_many(window: MainWindow) -> None:
    page = members(window)
    dialog = BulkDialog(page, page.view.shown_rows()[:4], "add_domains").begin()
    dialog.form.set_values({"add_domains": ("Apiculture",), "state": State.SUSPENDED})
    dialog.describe()


def a_change_of_firm(window: MainWindow) -> None:
    page = members(window)
    left, joined = [row for row in page.view.shown_rows() if row.kind == "organisation" and row.representative][:2]
    open_change(page, page.app.members.member(left.id).contacts[0].id, {"organisation_id": joined.id})


def a_death(window: MainWindow) -> None:
    page = members(window)
    firm = next(row for row in page.view.shown_rows() if row.kind == "organisation" and row.representative)
    open_death(page, page.app.members.member(firm.id).contacts[0].id)


def a_list(window: MainWindow) -> None:
    members(window).toolbar.chips.choose("late")
    open_list(members(window))


def an_election(window: MainWindow) -> None:
    on_agenda(window, lambda page, item: page.actions_of.edit_election(item))


def minutes(reference: str, step: Callable[[MinutesCourse], Any]) -> Way:
    """A step on the way to the register, from minutes of the demonstration that have come that far."""

    def open_it(window: MainWindow) -> None:
        page = meetings(window)
        page.show_record(next(row.id for row in page.app.meetings.meetings() if row.reference.endswith(reference)))
        settle(window)
        page.go("minutes")
        settle(window)
        step(header_of(page).course)

    return open_it


def a_fact(window: MainWindow) -> None:
    page = meetings(window)
    page.show_record(next(row.id for row in page.app.meetings.meetings() if row.reference.endswith("CA-04")))
    settle(window)
    page.go("minutes")
    settle(window)
    page.minutes.missing.additions.offers[-1].take()


def a_second_call(window: MainWindow) -> None:
    page = meetings(window)
    with page.app.store.write("No quorum") as unit:
        coming = unit.session.query(Meeting).filter_by(kind=MeetingKind.ORDINARY)
        meeting = coming.filter(Meeting.state != MeetingState.CLOSED).one()
        meeting.state = MeetingState.QUORUM_FAILED
        meeting_id = meeting.id
    page.load()
    settle(window)
    page.show_record(meeting_id)
    settle(window)
    page.actions_of.call_second()


def a_refused_address(window: MainWindow) -> None:
    page = window.current_page()
    assert isinstance(page, MailPage)
    app = page.context.opened
    if not app.outbox.mailings():
        write_to(app, Channel.EMAIL)
        due = app.outbox.next_message(SENDER)
        assert due is not None
        app.outbox.end(due.number, MessageState.REFUSED, "550 5.1.1 User unknown")
        app.outbox.tell()
        settle(window)
    window.go_to(MailToRedo())
    settle(window)
    line = page.panel.redo.findChildren(RedoLine)[0]
    if line.form is None:
        line.mend.click()
        settle(window)
    assert line.form is not None
    if line.form.value("email") == line.message.address:
        write(line.form.fields["email"].control, "contact@nouveau.example")


def a_tender(window: MainWindow) -> None:
    window.go_to(WeeklyLetter())
    settle(window)
    page = window.current_page()
    assert isinstance(page, MailPage)
    tenders = page.letter.parts.tenders
    tenders.propose("Audit")
    assert tenders.form is not None
    write(tenders.form.form.fields["domains"].control, ("Audit",))


def in_identity(window: MainWindow) -> None:
    form: Form = open_settings(window, window.context, "association").section("association").form  # type: ignore[attr-defined]
    settle(window)
    form.focus("tagline")
    fill(form.fields["tagline"].control, date.today(), 0)


def a_sitting(window: MainWindow) -> SittingPage:
    app = window.context.app
    assert app is not None
    meeting = next(row for row in app.meetings.meetings() if row.kind == "bureau")
    if app.sitting.sheet(meeting.id).opened_at is None:
        app.sitting.open_sitting(OpenSitting(meeting_id=meeting.id))
    window.go_to(Sitting(meeting.id))
    settle(window)
    page = window.current_page()
    assert isinstance(page, SittingPage)
    return page


def the_versions(window: MainWindow) -> None:
    page = a_sitting(window)
    if not any(point.resolution for point in page.points):
        page.app.voting.save_resolution(SaveResolution(meeting_id=page.meeting_id, title="Horaires"))
        settle(window)
    point = next(each for each in page.points if each.resolution)
    assert point.resolution is not None
    page.ways.write_texts(point.resolution, Question(way=question_words.Way.VERSIONS, proposals=("Ici", "Là")))


def in_personal_data(step: Callable[[Any], object], place: Callable[[MainWindow], Any]) -> Way:
    def open_it(window: MainWindow) -> None:
        dialog = open_privacy(window, window.context, place(window))
        settle(window)
        step(dialog.stack.currentWidget())

    return open_it


# By tab: what builds each form, and how to open it.
WAYS: dict[str, list[tuple[FormBuilder, Way]]] = {
    "members": [
        (MemberForm, lambda window: window.new_record()),
        (open_contact, lambda window: open_contact(members(window), company(window).id, "", None)),
        (open_headcount, lambda window: moves.open_headcount(members(window), company(window))),
        (AdmissionDialog, admission),
        (BulkDialog._build_form, of_many),
    ],
    "members, notes": [
        (open_task, lambda window: ask_task(members(window), party=(company(window).id, ""))),
        (open_note, a_note),
    ],
    "members, lives": [(secretariat.ui.members.firms._change, a_change_of_firm), (open_list, a_list)],
    "members, death": [(secretariat.ui.members.firms._death, a_death)],
    "dues": [
        (PaymentPanel._form, lambda window: window.current_page().debts.collect()),
    ],
    "dues, campaign": [
        (PaymentPanel._form, in_campaign(lambda page: page.new_record())),
        (adjust_form, in_campaign(lambda page: page.edit_record())),
    ],
    "dues, subsidies": [
        (open_subsidy, lambda window: subsidies(window).new_record()),
        (open_step, lambda window: subsidies(window, 5).say_sent()),
        (open_expense, lambda window: subsidies(window, 5).edit_expense(None)),
        (open_answers, lambda window: subsidies(window, 5).papers.entries.lines()[0].click()),
    ],
    "dues, instalments": [(instalments_form, instalments)],
    "dues, exchange": [(exchange_form, an_exchange)],
    "dues, invoice": [(issue_form, an_invoice)],
    "dues, call": [(CallDialog, lambda window: window.go_to(DuesCall()))],
    "dues, headcounts": [(AnswerEntry, in_headcounts)],
    "dues, scale": [(ScaleView, in_scales)],
    "dues, unlocking": [(open_unlocking, unlocking)],
    "events": [(EventForm, lambda window: window.new_record())],
    "events, half-day": [(open_half_day, a_half_day)],
    "events, places": [
        (secretariat.ui.events.place_forms._Registration, places.a_correction),
        (note_payment, places.a_payment),
        (edit_offers, places.an_option),
    ],
    "meetings": [
        (MeetingForm, lambda window: window.new_record()),
        (
            ItemEditor,
            lambda window: on_agenda(window, lambda page, _item: page.editing.edit_item(None)),
        ),
        (
            DocumentEditor,
            lambda window: on_agenda(window, lambda page, _item: page.editing.edit_document(None)),
        ),
        (
            ResolutionEditor,
            lambda window: on_agenda(window, lambda page, item: page.actions_of.edit_resolution(item)),
        ),
        (DecisionEditor, in_decisions),
        (BodyEditor, lambda window: in_bodies(window, lambda view: view._open_body(None))),
        (MandateEditor, lambda window: in_bodies(window, lambda view: view.new_mandate())),
        (HoursEditor, lambda window: in_bodies(window, lambda view: view._open_hours(None))),
    ],
    "meetings, rate": [(RateEditor, lambda window: in_bodies(window, lambda view: view._open_rate()))],
    "meetings, ties": [(TiesDialog.ask_limits, the_limits)],
    "projects": list(projects.FORMS.items()),
    "objectives": [
        (edit_objective, projects.an_objective),
        (edit_action, lambda window: window.new_record()),
    ],
    "meetings, election": [(CandidatesDialog, an_election)],
    "meetings, minutes": [
        (
            secretariat.ui.meetings.minutes_dialogs._StepDialog,
            minutes("CA-04", lambda course: course.go(MinutesState.SIGNED)),
        ),
        (
            secretariat.ui.meetings.minutes_dialogs._StepDialog,
            minutes("CA-04", lambda course: course.go(MinutesState.APPROVED)),
        ),
        (secretariat.ui.meetings.minutes_dialogs._StepDialog, minutes("CA-02", lambda course: course.add_erratum())),
    ],
    "meetings, fact": [(FactDialog, a_fact)],
    "meetings, second": [(SecondCallDialog, a_second_call)],
    "meetings, sitting": [(AddingEditor, lambda window: a_sitting(window).actions_of.begin_resolution())],
    "meetings, versions": [(QuestionEditor, the_versions)],
    "home, personal data": [
        (open_request, in_personal_data(lambda part: part.new_request(), lambda _window: DataRequests())),
        (
            open_consent,
            in_personal_data(
                lambda part: part.note_consent("image", False),
                lambda window: PersonalData(window.context.opened.directory.rows()[0].id),
            ),
        ),
    ],
    "mail": [(RedoLine._open, a_refused_address)],
    "pledges": [
        (open_text, lambda window: pledges(window).new_text()),
        (signature_form, lambda window: (page := pledges(window)).sign(page.sheet.to_ask[0])),
        (approach_form, lambda window: pledges(window, 2).note_approach()),
    ],
    "mail, press": [
        (open_release, lambda window: press(window, "releases").new_record()),
        (contact_form, lambda window: press(window, "contacts").new_record()),
        (coverage_form, lambda window: press(window, "coverage").new_record()),
    ],
    "mail, letter": [(TenderForm, a_tender)],
    "home": [
        (RowCard, in_settings("categories", "Ajouter une catégorie")),
        (RowCard, in_settings("signatories", "Ajouter un signataire")),
        (RowCard, in_settings("events", "Ajouter un type")),
        (FormSection, in_identity),
        (RuleCard._show_form, lambda window: open_settings(window, window.context, "statutes")),
    ],
}
ALL_WAYS = WAYS | RARE
ELSEWHERE = {
    PeriodField.ask_days: "test_accountant.py: chooses what is shown, and records nothing",
    IdentityStep: "below: there is no association yet",
    YearStep: "below: there is no association yet",
    FileStep: "below: there is no association yet",
    AccountSheet._made_form: "test_mail_account.py: kept by this computer, in no association",
    DraftsFolder: "test_desk_drafts.py: kept by this computer, in no association",
    ExtractDialog: "below: gives a paper, and records nothing",
    SheetsDialog: "below: gives a paper, and records nothing",
    SeatSection: "no button: each field holds as soon as it is chosen",
}
MONEY_ELSEWHERE = {
    AccountPane: "test_bank.py: the balance, with a doubled key",
    secretariat.ui.bank.sharing._Part: "test_bank.py: shares, with a double click",
    BracketRow: "sent with the form of the scale",
    PaymentPanel: "in the form of that file",
    OtherLine: "sent with the row of the pile",
    PileRow: "test_pile.py: double clicks and doubled keys",
    PileTotal: "compared with the pile",
    Forms._money: "in the forms of that file",
}


@pytest.fixture
def signed_forms(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each form tells its ``maker``: a way that leads to another one than it says proves nothing."""
    build = Form.__init__

    def signing(form: Form, parent: QWidget | None = None) -> None:
        build(form, parent)
        frame = sys._getframe(1)
        form.setProperty("maker", f"{frame.f_globals['__name__']}:{frame.f_code.co_qualname}".removesuffix(".__init__"))

    monkeypatch.setattr(Form, "__init__", signing)


def money_fields(tab: str) -> set[tuple[FormBuilder, str]]:
    """Those that the sources give, in whichever branch, to the forms that this tab is the last to walk."""
    last = {made_in: each for each, ways in ALL_WAYS.items() for made_in, _way in ways}
    return {
        (made_in, call.node.args[0].value)
        for made_in in last
        if last[made_in] == tab
        for call in list_calls(inspect.getmodule(made_in))
        if call.is_call_of(Form.add) and call.caller is made_in and isinstance(call.node.args[0], ast.Constant)
        if any(inner.is_call_of(MoneyEdit) or inner.is_call_of(Forms._money) for inner in call.list_nested_calls())
    }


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
    elif isinstance(control, PersonField):
        control.setText(next(iter(control._choices)))
    elif isinstance(control, MemberField | PayerEdit):
        control.set_value(member)
    elif isinstance(control, QComboBox):
        control.setCurrentIndex(next(at for at in range(control.count()) if control.itemData(at) is not None))
    elif isinstance(control, QPlainTextEdit):
        control.setPlainText("Essai")
    elif isinstance(control, QLineEdit):
        control.setText("2" if control.text() == "Essai" else "Essai")  # a name, else a number


def click_twice(hands: Hands, form: Form) -> None:
    hands.double_click(sending_button(form))


def press_again_and_again(hands: Hands, form: Form) -> None:
    form.window().activateWindow()
    form.focus(next(key for key, field in form.fields.items() if field.isVisible() and field.control.isEnabled()))
    with hands.slow_computer():
        hands.press("Ctrl+Return", "Ctrl+Return")


@pytest.mark.usefixtures("signed_forms")
@pytest.mark.parametrize(
    ("tab", "gesture"), [*product(ALL_WAYS, [click_twice]), *product(WAYS, [press_again_and_again])]
)
def test_a_form_that_is_sent_twice_records_once(
    opened: MainWindow, hands: Hands, tab: str, gesture: Callable[[Hands, Form], None]
) -> None:
    app = opened.context.app
    assert app is not None
    today, unseen = app.clock.today(str(app.zone)), money_fields(tab)
    for made_in, open_it in ALL_WAYS[tab]:
        opened.show_tab(tab.partition(",")[0])
        settle(opened)
        open_it(opened)
        settle(opened)
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)  # the form that was there before
        form = open_form(opened)
        assert form.property("maker") == f"{made_in.__module__}:{made_in.__qualname__}"
        unseen -= set(product([made_in], form.fields))
        last = app.history(limit=1)[0].id
        done: list[str] = []
        for _try in range(5):
            refused = form.wrong_keys()
            form.validate_all()
            for key in dict.fromkeys((*refused, *form.wrong_keys())):
                fill(form.fields[key].control, today, 1)
            gesture(hands, form)
            settle(opened)
            done = [each.label for each in app.history(limit=9) if each.id > last]
            if done:
                break
        assert len(done) == 1, f"{made_in}: {done} {form.wrong_keys()}"
        close_dialogs(opened)
    assert not unseen


def typing_in(form: Form) -> QWidget:
    """A field that takes letters, else figures, else the first one."""
    controls = [field.control for field in form.fields.values() if field.isVisible() and field.control.isEnabled()]
    plain = [each for each in controls if type(each) in (QLineEdit, QPlainTextEdit)]
    figures = [each for each in controls if isinstance(each, (CountEdit, MoneyEdit, DateEdit))]
    return next(iter(plain or figures or controls))


def written(field: QWidget) -> str:
    return field.toPlainText() if isinstance(field, QPlainTextEdit) else str(getattr(field, "text", str)())


def complete(window: MainWindow, form: Form) -> None:
    """Give a form all that it asks for, and tell it so, as typing does."""
    form.validate_all()
    for key in form.wrong_keys():
        fill(form.fields[key].control, window.context.opened.today, 1)
        form.changed.emit(key)


def refused(window: MainWindow, hands: Hands, form: Form) -> None:
    """Send a form to a file that takes nothing."""
    write = Mock(side_effect=Refusal("Refusé"))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Store, "write", write)
        hands.press("Ctrl+Return")
        settle(window)
    assert write.called or form.wrong_keys()


@pytest.mark.parametrize("is_refused", [False, True], ids=["", "refused"])
@pytest.mark.parametrize("tab", WAYS)
def test_what_is_typed_in_a_form_outlives_echap(opened: MainWindow, hands: Hands, tab: str, is_refused: bool) -> None:
    """Of every form: what was typed is there again, or whoever leaves is asked; also after it was sent in vain."""
    questions: list[str] = []
    opened.context.ask = lambda _parent, title, *_more, **_options: not questions.append(title)
    lost = []
    for made_in, open_it in WAYS[tab]:
        opened.show_tab(tab.partition(",")[0])
        settle(opened)
        open_it(opened)
        settle(opened)
        form = open_form(opened)
        begun = form.window().focusWidget()
        if made_in != RuleCard._show_form and isinstance(begun, QAbstractButton | QAbstractItemView | None):
            lost.append(f"{made_in}: the cursor is not where one types, but in {begun}")
        form.window().activateWindow()
        field = typing_in(form)
        field.setFocus()
        hands.press("End")
        hands.type("37")
        typed = written(field)
        assert "37" in typed, f"{made_in}: nothing typed in {field}"
        if is_refused:
            complete(opened, form)
            typed = written(field)  # a day with two figures more had to be corrected
            refused(opened, hands, form)
        questions.clear()
        hands.press("Esc")
        settle(opened)
        close_dialogs(opened)
        opened.show_tab(tab.partition(",")[0])
        settle(opened)
        open_it(opened)
        settle(opened)
        fields = open_form(opened).window().findChildren(type(field))
        if typed not in map(written, fields) and not questions:
            lost.append(f"{made_in}: {typed}")
        close_dialogs(opened)
    assert not lost, "\n".join(lost)


@pytest.mark.parametrize("tab", ["members", "meetings, election", "meetings, minutes", "home"])
def test_what_is_recorded_once_its_form_was_left_is_no_draft(opened: MainWindow, hands: Hands, tab: str) -> None:
    """Whoever sent a form and left it before the answer found it again as a draft, and recorded it twice."""
    app, drafts = opened.context.app, opened.context.drafts
    assert app is not None
    recorded = 0
    for made_in, open_it in WAYS[tab]:
        opened.show_tab(tab.partition(",")[0])
        settle(opened)
        open_it(opened)
        settle(opened)
        QCoreApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
        form = open_form(opened)
        form.window().activateWindow()
        typing_in(form).setFocus()
        hands.press("End")
        hands.type("3")
        complete(opened, form)
        last = app.history(limit=1)[0].id
        with hands.slow_computer():
            hands.press("Ctrl+Return", "Esc")
        settle(opened)
        close_dialogs(opened)
        if app.history(limit=1)[0].id > last:
            recorded += 1
            assert drafts.names() == (), made_in
        for name in drafts.names():
            drafts.forget(name)
    assert recorded


def test_every_form_is_walked() -> None:
    builders = {call.caller for call in find_calls(Form, secretariat.ui)} | find_subclasses(Form, secretariat.ui)
    assert builders == {made_in for ways in ALL_WAYS.values() for made_in, _way in ways} | ELSEWHERE.keys()
    with_money = {call.caller for call in find_calls(MoneyEdit, secretariat.ui)}
    assert with_money - builders == MONEY_ELSEWHERE.keys()
    assert any(money_fields(tab) for tab in ALL_WAYS)


def test_the_assistant_whose_button_is_clicked_twice_makes_one_association(
    window: MainWindow, hands: Hands, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def answer(dialog: NewAssociation) -> int:
        QDialog.open(dialog)  # it stays to be read, as after exec
        dialog.identity.set_values({"name": "Les Amis du Marais"})
        for _step in range(2):
            hands.double_click(dialog.next)  # a step is not jumped over
        assert dialog.steps[dialog.stack.currentIndex()] is dialog.place
        dialog.place.path.setText(str(home / "marais.secretariat"))
        hands.double_click(dialog.next)
        return dialog.result()

    monkeypatch.setattr(NewAssociation, "exec", answer)
    window.create_association()
    settle(window)
    assert [file.name for file in home.glob("*.secretariat")] == ["marais.secretariat"]
    assert window.context.app is not None
    assert window.context.app.association.sheet().name == "Les Amis du Marais"
    open_statutes(window).leave()


def test_the_assistant_asks_before_it_forgets_what_was_typed(window: MainWindow, hands: Hands) -> None:
    answers = [False, True]
    window.context.ask = lambda *_given, **_more: answers.pop(0)
    dialog = NewAssociation(window, window.context)
    QDialog.open(dialog)
    hands.wait()
    hands.type("Les Amis")
    hands.press("Esc")
    assert dialog.isVisible()
    assert dialog.identity.value("name") == "Les Amis"
    hands.press("Esc")
    assert not dialog.isVisible()
    dialog.deleteLater()


def test_a_paper_that_is_asked_for_twice_is_given_once(opened: MainWindow, hands: Hands, home: Path) -> None:
    asked: list[Path] = []

    def ask_save(*_given: object) -> Path:
        asked.append(home / f"{len(asked)}.pdf")
        return asked[-1]

    opened.context.ask_save = ask_save
    opened.show_tab("members")
    settle(opened)
    cards = CardsDialog(opened, opened.context).begin()
    settle(opened)
    hands.double_click(cards.save)
    settle(opened)
    assert [file.name for file in home.glob("*.pdf")] == ["0.pdf"]
    opened.show_tab("meetings")
    settle(opened)
    page = meetings(opened)
    page.show_record(next(row.id for row in page.app.meetings.meetings() if row.reference.endswith("CA-04")))
    settle(opened)
    page.actions_of.papers.ask_extract(page.view.sheet)
    settle(opened)
    extract = open_form(opened).window()
    assert isinstance(extract, ExtractDialog)
    extract.all.click()
    hands.double_click(extract.verb)
    settle(opened)
    shown = [each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog) and each.isVisible()]
    assert len(shown) == 1
    close_dialogs(opened)


@pytest.mark.parametrize("tab", WAYS)
def test_no_form_keeps_a_card_that_is_scanned_into_it(opened: MainWindow, hands: Hands, tab: str) -> None:
    """Nor does the scanner's Entrée send it, or go on to the next field."""
    app = opened.context.opened
    for made_in, open_it in WAYS[tab]:
        opened.show_tab(tab.partition(",")[0])
        settle(opened)
        open_it(opened)
        settle(opened)
        form = open_form(opened)
        form.window().activateWindow()
        field = next((each for each in form.findChildren(QLineEdit) if each.isVisible() and each.isEnabled()), None)
        if field is not None:
            field.setFocus()
            field.selectAll()
            before = field.text(), True, app.history(limit=1)
            hands.type("ASSO1|M")
            hands.press("Return")
            assert (field.text(), field.hasFocus(), app.history(limit=1)) == before, made_in
        close_dialogs(opened)

"""MEETINGS-03, for every page with an editor: the record changes under it while somebody types."""

from __future__ import annotations

import ast
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, fields
from datetime import date, timedelta
from decimal import Decimal
from functools import partial
from types import ModuleType
from typing import Any

import pytest
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit
from pytestqt.qtbot import QtBot

import secretariat.ui
import secretariat.ui.bodies.editors
import secretariat.ui.bodies.hours
import secretariat.ui.bodies.view
import secretariat.ui.books.forms
import secretariat.ui.dues.campaign_year
import secretariat.ui.dues.due_menu
import secretariat.ui.dues.pile
import secretariat.ui.dues.scale
import secretariat.ui.dues.side
import secretariat.ui.events.actions
import secretariat.ui.events.editor
import secretariat.ui.events.place_forms
import secretariat.ui.home.help
import secretariat.ui.mailing.actions
import secretariat.ui.mailing.wordings
import secretariat.ui.meetings.candidates
import secretariat.ui.meetings.decision_editors
import secretariat.ui.meetings.editors
import secretariat.ui.meetings.meeting_actions
import secretariat.ui.meetings.minutes_actions
import secretariat.ui.meetings.minutes_counts
import secretariat.ui.meetings.minutes_facts
import secretariat.ui.meetings.minutes_votes
import secretariat.ui.meetings.resolution_editor
import secretariat.ui.meetings.ties
import secretariat.ui.members.contact
import secretariat.ui.members.editor_values
import secretariat.ui.members.firms
import secretariat.ui.members.lists
import secretariat.ui.members.moves
import secretariat.ui.members.noting
import secretariat.ui.newsletter.parts
import secretariat.ui.newsletter.tenders
import secretariat.ui.notes.composer
import secretariat.ui.notes.forms
import secretariat.ui.objectives.forms
import secretariat.ui.pledges.forms
import secretariat.ui.press.forms
import secretariat.ui.privacy.request_form
import secretariat.ui.privacy.years
import secretariat.ui.projects.forms
import secretariat.ui.settings.association
import secretariat.ui.settings.categories
import secretariat.ui.settings.events
import secretariat.ui.settings.own_fields
import secretariat.ui.settings.signatories
import secretariat.ui.sitting.actions
import secretariat.ui.sitting.adding
import secretariat.ui.sitting.election
import secretariat.ui.sitting.proxies
import secretariat.ui.sitting.vote_actions
import secretariat.ui.subsidies.answers
import secretariat.ui.subsidies.expense
import secretariat.ui.subsidies.forms
from secretariat.application import Application
from secretariat.association.commands import SetStatute, SetWording
from secretariat.association.records import Association, Signatory
from secretariat.bank.commands import MatchLine
from secretariat.base.errors import Refusal
from secretariat.bodies.commands import EndMandate, RecordDeclaration, SetHourRate
from secretariat.bodies.records import Body, HoursGiven, Mandate
from secretariat.books.commands import NumberAccounts, Unlock
from secretariat.directory.places import DataRequests, WeeklyLetter
from secretariat.dues.commands import CallDues, CallMissing, CreditInvoice, IssueInvoices, NoteExchange, RecordPayment
from secretariat.dues.commands.scales import CorrectCalls, NoteHeadcounts, TieScale, TryScale
from secretariat.dues.records import Scale
from secretariat.dues.rules import PaymentMethod
from secretariat.events.commands import CreateEvent, Register
from secretariat.events.commands.half_days import SaveHalfDay
from secretariat.events.commands.tickets import ListFile, NotePayment, SetOffers, TakeList
from secretariat.events.records import Event, Registration
from secretariat.guard.commands import SetLimits
from secretariat.lives.commands import BecomeContact, Merge
from secretariat.meetings.commands import RecordPresence, SaveDocument
from secretariat.meetings.decisions.records import Decision
from secretariat.meetings.preparing.commands import CallSecond, TakeOffers
from secretariat.meetings.proxies.commands import RecordProxy
from secretariat.meetings.records import AgendaItem, Meeting, MeetingDocument
from secretariat.meetings.sitting.commands import CheckIn, CheckOut, CorrectRoll, OpenSitting, TakeNote
from secretariat.meetings.statutes.commands import AnswerQuestion
from secretariat.meetings.voting.commands import (
    MarkVoted,
    RecordCounts,
    RecordNamedVotes,
    RecordRound,
    SaveCandidate,
    SaveResolution,
    TakeOnlineVotes,
)
from secretariat.meetings.voting.records import Election, Resolution
from secretariat.meetings.writing.commands import (
    AddAnnex,
    CorrectCall,
    CorrectEarlierRound,
    CorrectMovement,
    CorrectOpening,
    CorrectPause,
    CorrectVote,
    TellConvocation,
    WriteResolution,
)
from secretariat.members.commands import SaveOwnField
from secretariat.members.commands.contacts import AddConsent, AddContact, SaveList
from secretariat.members.commands.moves import AdmitMembers, BulkChange, ChangeState, Readmit
from secretariat.members.commands.parts import NewAddress, NewConsent, NewContact
from secretariat.members.commands.records import AddMember, SetHeadcount
from secretariat.members.records import Category, College, Contact, OwnField, Party
from secretariat.newsletter.commands import AddBlock, SaveTender, SetBlock
from secretariat.newsletter.records import Tender
from secretariat.notes.commands import AddNote, SaveTask
from secretariat.objectives.records import Action
from secretariat.pledges.commands import NoteApproach, SignTogether
from secretariat.pledges.records import Signature
from secretariat.press.records import PressContact
from secretariat.privacy.commands import SaveRequest, SaveYears
from secretariat.privacy.rules import YEARS
from secretariat.projects.commands import NameRapporteurs, SaveFollowUp, Schedule, StopProject
from secretariat.projects.records import Project
from secretariat.reports.commands import SaveSentence
from secretariat.seasons.commands import Repeat
from secretariat.store.base import Record
from secretariat.store.units import WriteUnit
from secretariat.ui.bodies.view import BodiesView
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.mailing.page import MailPage
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.beside import naming
from secretariat.ui.meetings.candidates import CandidatesDialog
from secretariat.ui.meetings.minutes_facts import Here, ask_opening
from secretariat.ui.meetings.minutes_votes import ask_text
from secretariat.ui.members.contact import open_contact
from secretariat.ui.privacy.dialog import open_privacy
from secretariat.ui.projects.forms import Forms
from secretariat.ui.settings.dialog import open_settings
from secretariat.ui.subsidies.answers import open_answers
from secretariat.ui.widgets.form import BEFORE, Form, write
from secretariat.ui.widgets.recording import recorded_command
from tests.helpers.discovery import (
    attribute_name,
    find_commands,
    find_imported,
    find_modules,
    list_calls,
    name_pattern,
)
from tests.helpers.seats import elsewhere
from tests.ui import project_ways, rare_ways
from tests.ui.forms import (
    Way,
    close_dialogs,
    in_bodies,
    meetings,
    members,
    on_agenda,
    open_form,
    pledges,
    press,
)
from tests.ui.hands import Hands
from tests.ui.places import a_place, edit_registration
from tests.ui.rare_ways import granted
from tests.ui.test_every_form import minutes, the_limits
from tests.ui.windows import settle

pytestmark = [pytest.mark.usefixtures("keyboard_kept"), pytest.mark.leaves_home]
Open = Callable[[MainWindow], int]


@dataclass(frozen=True, kw_only=True)
class Edited:
    """``open_it`` opens the editor of a record and tells its id; ``other`` changes while ``typed`` is typed."""

    made_in: ModuleType
    tab: str
    kind: type[Record]
    typed: str
    other: str
    open_it: Open
    letter: str = "é"


def an_application(window: MainWindow) -> Application:
    assert window.context.app is not None
    return window.context.app


def edit_member(window: MainWindow) -> int:
    page = members(window)
    row = next(row for row in page.view.shown_rows() if row.kind == "organisation" and row.state == "active")
    page.editing.open_edit(row.id)
    return int(row.id)


def edit_contact(window: MainWindow) -> int:
    page = members(window)
    rows = [row for row in page.view.shown_rows() if row.kind == "organisation" and row.state == "active"]
    contact = an_application(window).members.member(rows[0].id).contacts[0]
    open_contact(page, rows[0].id, "", contact)
    return contact.id


def edit_event(window: MainWindow) -> int:
    page: Any = window.current_page()
    with an_application(window).store.read() as unit:
        event_id = max(unit.session.query(Event.id).all())[0]
    page.show_record(event_id)
    settle(window)
    page.edit_record()
    return int(event_id)


def edit_meeting(window: MainWindow) -> int:
    page = meetings(window)
    page.show_meeting()
    page.edit_record()
    assert page.view.sheet is not None
    return page.view.sheet.id


def edit_item(window: MainWindow) -> int:
    found = []
    on_agenda(window, lambda page, item: (page.editing.edit_item(item), found.append(item.id)))
    return int(found[0])


def edit_document(window: MainWindow) -> int:
    page = meetings(window)
    page.show_meeting()
    assert page.view.sheet is not None
    if not page.view.sheet.documents:
        page.app.meetings.save_document(SaveDocument(meeting_id=page.view.sheet.id, title="Budget"))
        settle(window)
    document = page.view.sheet.documents[0]
    page.editing.edit_document(document)
    return document.id


def edit_resolution(window: MainWindow) -> int:
    editor = meetings(window).actions_of.resolution_editor
    on_agenda(window, lambda page, item: page.actions_of.edit_resolution(item))
    settle(window)
    if editor._resolution is None:
        editor.submit()
        settle(window)
        return edit_resolution(window)
    return editor._resolution.id


def edit_election(window: MainWindow) -> int:
    items: list[int] = []
    on_agenda(window, lambda page, item: (page.actions_of.edit_election(item), items.append(item.id)))
    settle(window)
    with an_application(window).store.read() as unit:
        found = unit.session.query(Election.id).filter_by(agenda_item_id=items[0]).scalar()
    if found is None:
        dialog = open_form(window).window()
        assert isinstance(dialog, CandidatesDialog)
        dialog.save()
        settle(window)
        return edit_election(window)
    return int(found)


def edit_decision(window: MainWindow) -> int:
    page = meetings(window)
    page.go("decisions")
    settle(window)
    page.decisions.show_meeting(None)
    settle(window)
    line = page.decisions.table.shown_rows()[0]
    page.decisions.table.activated_row.emit(line)
    return int(line.id)


def edit_in_bodies(which: str) -> Open:
    def open_it(window: MainWindow) -> int:
        found: list[Any] = []

        def edit(view: BodiesView) -> None:
            loaded = view._loaded
            found.append(
                {"bodies": loaded.bodies, "mandates": loaded.mandates, "hours": loaded.hours.entries}[which][0]
            )
            {"bodies": view._open_body, "mandates": view._open_mandate, "hours": view._open_hours}[which](found[0])

        in_bodies(window, edit)
        return int(found[0].id)

    return open_it


def edit_tender(window: MainWindow) -> int:
    app, page = an_application(window), window.page("mail")
    window.go_to(WeeklyLetter())
    if not app.newsletter.issue().tenders:
        app.newsletter.save_tender(SaveTender(title="Audit", link="https://marches.example", domains=("Audit",)))
    settle(window)
    assert isinstance(page, MailPage)
    tender = page.letter.issue.tenders[0]
    page.letter.parts.tenders.edit(tender)
    return tender.id


def edit_scale(window: MainWindow) -> int:
    page = window.current_page()
    assert isinstance(page, DuesPage)
    page.tabs.choose("scale")
    settle(window)
    if page.scale._shown is None or page.scale._shown.years:
        page.scale.new_record()
        page.scale.save()
        settle(window)
    assert page.scale._shown is not None
    page.scale.form.focus("name")
    return page.scale._shown.id


def _find_card_list(section: Any, kind: type[Record]) -> Any:
    if kind is Category:
        return section.categories
    if kind is College:
        return section.colleges
    return section.fields if kind is OwnField else section.list


def edit_own_field(window: MainWindow) -> int:
    app = an_application(window)
    if not app.members.own_fields():
        app.members.save_own_field(SaveOwnField(name="Parcours"))
        settle(window)
    return edit_settings("own_fields", OwnField)(window)


def edit_settings(section: str, kind: type[Record]) -> Open:
    def open_it(window: MainWindow) -> int:
        dialog = open_settings(window, window.context, section)
        settle(window)
        if kind is Association:
            return 1
        cards: Any = _find_card_list(dialog.section(section), kind)
        card = min(cards.cards, key=lambda each: each.shown.id)
        card.form.focus("name")
        return int(card.shown.id)

    return open_it


def edit_signature(window: MainWindow) -> int:
    page = pledges(window)
    assert page.sheet is not None
    who = page.sheet.signatories[0]
    page.sign(who, who.signature)
    return who.signatures[0].id


def edit_press_contact(window: MainWindow) -> int:
    page = press(window, "contacts")
    page.edit_contact(contact := page.part.list.model.rows[0])
    return int(contact.id)


EDITORS = (
    Edited(
        made_in=secretariat.ui.pledges.forms,
        tab="pledges",
        kind=Signature,
        typed="signer",
        other="capacity",
        open_it=edit_signature,
    ),
    Edited(
        made_in=secretariat.ui.press.forms,
        tab="mail",
        kind=PressContact,
        typed="subjects",
        other="rhythm",
        open_it=edit_press_contact,
    ),
    Edited(
        made_in=secretariat.ui.members.editor_values,
        tab="members",
        kind=Party,
        typed="city",
        other="website",
        open_it=edit_member,
    ),
    Edited(
        made_in=secretariat.ui.members.contact,
        tab="members",
        kind=Contact,
        typed="function",
        other="since",
        open_it=edit_contact,
    ),
    Edited(
        made_in=secretariat.ui.events.editor, tab="events", kind=Event, typed="place", other="host", open_it=edit_event
    ),
    Edited(
        made_in=secretariat.ui.events.place_forms,
        tab="events",
        kind=Registration,
        typed="note",
        other="organisation_name",
        open_it=edit_registration,
    ),
    Edited(
        made_in=secretariat.ui.dues.scale,
        tab="dues",
        kind=Scale,
        typed="name",
        other="effective_on",
        open_it=edit_scale,
    ),
    Edited(
        made_in=secretariat.ui.meetings.editors,
        tab="meetings",
        kind=Meeting,
        typed="room",
        other="convened_by",
        open_it=edit_meeting,
    ),
    Edited(
        made_in=secretariat.ui.meetings.editors,
        tab="meetings",
        kind=AgendaItem,
        typed="title",
        other="presenter",
        open_it=edit_item,
    ),
    Edited(
        made_in=secretariat.ui.meetings.editors,
        tab="meetings",
        kind=MeetingDocument,
        typed="title",
        other="file_name",
        open_it=edit_document,
    ),
    Edited(
        made_in=secretariat.ui.meetings.resolution_editor,
        tab="meetings",
        kind=Resolution,
        typed="title",
        other="text",
        open_it=edit_resolution,
    ),
    Edited(
        made_in=secretariat.ui.meetings.candidates,
        tab="meetings",
        kind=Election,
        typed="seats",
        other="lot",
        open_it=edit_election,
        letter="1",
    ),
    Edited(
        made_in=secretariat.ui.meetings.decision_editors,
        tab="meetings",
        kind=Decision,
        typed="text",
        other="due_on",
        open_it=edit_decision,
    ),
    Edited(
        made_in=secretariat.ui.projects.forms,
        tab="projects",
        kind=Project,
        typed="title",
        other="call_title",
        open_it=project_ways.edit_project,
    ),
    Edited(
        made_in=secretariat.ui.objectives.forms,
        tab="objectives",
        kind=Action,
        typed="name",
        other="standing",
        open_it=project_ways.edit_action,
    ),
    Edited(
        made_in=secretariat.ui.bodies.editors,
        tab="meetings",
        kind=Body,
        typed="name",
        other="seats",
        open_it=edit_in_bodies("bodies"),
    ),
    Edited(
        made_in=secretariat.ui.bodies.editors,
        tab="meetings",
        kind=Mandate,
        typed="title",
        other="planned_end_on",
        open_it=edit_in_bodies("mandates"),
    ),
    Edited(
        made_in=secretariat.ui.bodies.hours,
        tab="meetings",
        kind=HoursGiven,
        typed="task",
        other="minutes",
        open_it=edit_in_bodies("hours"),
    ),
    Edited(
        made_in=secretariat.ui.newsletter.tenders,
        tab="mail",
        kind=Tender,
        typed="title",
        other="link",
        open_it=edit_tender,
    ),
    Edited(
        made_in=secretariat.ui.settings.association,
        tab="home",
        kind=Association,
        typed="tagline",
        other="website",
        open_it=edit_settings("association", Association),
    ),
    Edited(
        made_in=secretariat.ui.settings.categories,
        tab="home",
        kind=Category,
        typed="name",
        other="votes",
        open_it=edit_settings("categories", Category),
    ),
    Edited(
        made_in=secretariat.ui.settings.categories,
        tab="home",
        kind=College,
        typed="name",
        other="position",
        open_it=edit_settings("categories", College),
    ),
    Edited(
        made_in=secretariat.ui.settings.own_fields,
        tab="home",
        kind=OwnField,
        typed="name",
        other="position",
        open_it=edit_own_field,
    ),
    Edited(
        made_in=secretariat.ui.settings.signatories,
        tab="home",
        kind=Signatory,
        typed="name",
        other="title",
        open_it=edit_settings("signatories", Signatory),
    ),
)


def change(app: Application, edited: Edited, row_id: int) -> Any:
    """Somebody changes the other field, wherever it stands; its new value."""
    with app.store.write("Changed meanwhile") as unit:
        row = unit.load(edited.kind, row_id)
        value = getattr(row, edited.other)
        if isinstance(value, str):
            value += "bis"
        elif isinstance(value, date):
            value += timedelta(days=1)
        else:
            value = (value or 0) + 1 if edited.other != "due_on" else date(2027, 1, 1)
        setattr(row, edited.other, value)
    return value


def recorded(app: Application, edited: Edited, row_id: int) -> tuple[Any, Any]:
    with app.store.read() as unit:
        row = unit.get(edited.kind, row_id)
        return str(getattr(row, edited.typed)), getattr(row, edited.other)


def said(window: MainWindow, edited: Edited) -> str:
    control = open_form(window).fields[edited.typed].control
    assert isinstance(control, QLineEdit | QPlainTextEdit)
    return control.text() if isinstance(control, QLineEdit) else control.toPlainText()


def record(window: MainWindow, hands: Hands, edited: Edited) -> None:
    form = open_form(window)
    form.window().activateWindow()
    hands.wait()
    form.focus(edited.typed)
    hands.press("Ctrl+Return")


@pytest.mark.parametrize("edited", EDITORS, ids=lambda each: each.kind.__name__)
def test_what_is_typed_stays_and_overwrites_nothing(opened: MainWindow, hands: Hands, edited: Edited) -> None:
    """MEETINGS-03: another action of the same window, an undo, then a colleague."""
    app = an_application(opened)
    opened.show_tab(edited.tab)
    settle(opened)
    for who in ("the same window", "undo", "a colleague"):
        row_id = edited.open_it(opened)
        settle(opened)
        if who == "undo":
            before = recorded(app, edited, row_id)[1]
            change(app, edited, row_id)
            settle(opened)
        form = open_form(opened)
        form.window().activateWindow()
        form.focus(edited.typed)  # which brings it into view
        hands.wait()
        hands.type(edited.letter, into=form.fields[edited.typed].control)
        typed = said(opened, edited)
        if who == "the same window":
            other = change(app, edited, row_id)
        elif who == "undo":
            opened.undo()
            other = before
        else:
            with elsewhere(app) as colleague:
                other = change(colleague, edited, row_id)
            app.store.poll()
        settle(opened)
        assert said(opened, edited) == typed, who
        record(opened, hands, edited)
        settle(opened)
        if who == "a colleague" and recorded(app, edited, row_id) != (typed, other):
            record(opened, hands, edited)  # somebody insists
            settle(opened)
        if recorded(app, edited, row_id) != (typed, other):
            assert recorded(app, edited, row_id)[1] == other, "a colleague’s change was overwritten"
            close_dialogs(opened)
            edited.open_it(opened)
            settle(opened)
            assert said(opened, edited) == typed, "lost on the way out of a refusal"
            record(opened, hands, edited)
            settle(opened)
        assert recorded(app, edited, row_id) == (typed, other), who
        close_dialogs(opened)


def _years(window: MainWindow) -> None:
    open_privacy(window, window.context, DataRequests()).choose("years")


def _a_fact(ask: Callable[[Here], object]) -> Way:
    def open_it(window: MainWindow) -> None:
        window.show_tab("meetings")
        settle(window)
        minutes("CA-04", lambda _course: meetings(window).minutes.actions_._add(ask))(window)

    return open_it


def _an_amendment(here: Here) -> None:
    ask_text(here, next(each for item in here.page.facts.all_items for each in item.resolutions), is_changed=True)


def _an_expense(window: MainWindow) -> None:
    view = granted(window)
    view.edit_expense(min(view.dossier.sheet.costs, key=lambda each: each.id))


def _an_advance(window: MainWindow) -> None:
    view = granted(window)
    view._open_instalment(view.row.advances[0])


def _offers(window: MainWindow) -> None:
    actions, sheet, _row = a_place(window)
    actions.edit_offers(sheet)


# The module, the way, what is typed, and what a colleague records in the same form meanwhile; a number is a person.
OVERTAKEN: tuple[tuple[ModuleType, Way, dict[str, Any], dict[str, Any]], ...] = (
    (secretariat.ui.events.place_forms, _offers, {"name_0": "Dîner"}, {"name_0": "Étudiant", "late": False}),
    (
        secretariat.ui.subsidies.forms,
        lambda window: granted(window).edit_record(),
        {"funder": "État"},
        {"asked": "130000"},
    ),
    (secretariat.ui.subsidies.forms, rare_ways.a_step("decision"), {"due_on": "demain"}, {"granted": "110000"}),
    (secretariat.ui.subsidies.forms, rare_ways.a_step("convention"), {"reference": "C-1"}, {"gap_percent": "33"}),
    (secretariat.ui.subsidies.forms, _an_advance, {"due_on": "demain"}, {"amount": "70000"}),
    (secretariat.ui.subsidies.expense, _an_expense, {"label": "Paies"}, {"planned": "1234"}),
    (
        secretariat.ui.subsidies.answers,
        lambda window: open_answers(view := granted(window), view.dossier),
        {"places": "Niort"},
        {"reached": "Trente élus"},
    ),
    (secretariat.ui.books.forms, rare_ways.numbers, {"512000": "512100"}, {"530000": "531000"}),
    (secretariat.ui.meetings.ties, the_limits, {"days": "33"}, {"sponsored": "9"}),
    (secretariat.ui.privacy.years, _years, {list(YEARS)[1]: "7"}, {list(YEARS)[2]: "8"}),
    (secretariat.ui.projects.forms, rare_ways.rapporteurs, {"first_id": 0}, {"second_id": 1}),
    (
        secretariat.ui.projects.forms,
        project_ways.FORMS[Forms.news],
        {"text": "Va bien"},
        {"aid": "1234", "aid_on": "hier"},
    ),
    (secretariat.ui.meetings.minutes_facts, _a_fact(ask_opening), {"room": "Salle B"}, {"secretary": "Zoé Lenoir"}),
    (secretariat.ui.meetings.minutes_votes, _a_fact(_an_amendment), {"text": "Voté."}, {"presented_text": "Présenté."}),
)


def _type(window: MainWindow, form: Form, values: dict[str, Any]) -> None:
    for key, value in values.items():
        if type(value) is int:
            write(form.fields[key].control, rare_ways.strangers(window)[value])
        else:
            form.set_typed({key: value})
        form.focus(key)
        form.changed.emit(key)


@contextmanager
def _written_by(colleague: Application, message: str, **values: Any) -> Iterator[WriteUnit]:
    """What a form sends is recorded as from another seat, and the form stays open as it was."""
    with colleague.store.write(message, **values) as unit:
        yield unit
    raise Refusal("Refusé")


def test_a_small_form_that_was_overtaken_is_refused_and_then_keeps_both(
    opened: MainWindow, monkeypatch: pytest.MonkeyPatch
) -> None:
    app = an_application(opened)

    def begin(open_it: Way) -> Form:
        close_dialogs(opened)
        open_it(opened)
        settle(opened)
        return open_form(opened)

    def is_recorded(form: Form) -> bool:
        last = app.history(limit=1)
        form.submitted.emit()
        settle(opened)
        return app.history(limit=1) != last

    for made_in, open_it, mine, theirs in OVERTAKEN:
        form = begin(open_it)
        shown = form.typed()
        _type(opened, form, theirs)
        kept = [form.value(key) for key in theirs]
        with elsewhere(app) as colleague, monkeypatch.context() as patch:
            patch.setattr(app.store, "write", partial(_written_by, colleague))
            assert is_recorded(form), made_in
        form.set_typed(shown)
        _type(opened, form, mine)
        typed = [form.value(key) for key in mine]
        app.store.poll()
        settle(opened)
        assert not is_recorded(form), f"{made_in}: {theirs} was overwritten"
        form = begin(open_it)
        assert [form.value(key) for key in mine] == typed, made_in
        assert not [each for each in kept if each not in form.values().values()], made_in
        assert is_recorded(form), (made_in, [form.fields[key].message for key in form.wrong_keys()])


ELSEWHERE = {
    secretariat.ui.dues.campaign_year: "steps, nothing typed",
    secretariat.ui.dues.due_menu: "a step, nothing typed",
    secretariat.ui.dues.pile: "a line that was just typed: refused when the payment is no longer the same",
    secretariat.ui.dues.side: "an amount and why: refused when the due is no longer the same",
    secretariat.ui.events.actions: "steps, nothing typed",
    secretariat.ui.home.help: "the version of the program",
    secretariat.ui.mailing.actions: "one address, refused when the record is no longer the same",
    secretariat.ui.meetings.meeting_actions: "steps, nothing typed",
    secretariat.ui.meetings.minutes_facts: "one note, refused when it is no longer the same",
    secretariat.ui.settings.events: "test_seasons.py: cards like the categories, but a kind may have no row yet",
    secretariat.ui.members.noting: "one number, refused when the contact is no longer the same",
    secretariat.ui.notes.forms: "a note or a task, refused when it is no longer the same: test_notes.py",
    secretariat.ui.members.firms: "read again while it is open: refused when the contact is no longer the same",
    secretariat.ui.privacy.request_form: "one line of the register, refused when it is no longer the same",
    secretariat.ui.sitting.proxies: "steps, nothing typed",
}


VERSION = attribute_name(lambda: Party.version)
SENDS_VERSION = rf"\b{VERSION}=|\*\*{naming.__name__}\("


def test_every_editor_is_walked() -> None:
    files = find_modules(SENDS_VERSION, secretariat.ui)
    assert files == {each.made_in for each in EDITORS} | ELSEWHERE.keys() | (files & {each[0] for each in OVERTAKEN})


# The fields, other than the version, in which a command says what the form had shown.
EXPECTED_STATE_FIELDS = (
    lambda: CorrectOpening.over,
    lambda: NameRapporteurs.over,
    lambda: NumberAccounts.over,
    lambda: SaveFollowUp.over,
    lambda: SaveSentence.over,
    lambda: SaveYears.over,
    lambda: SetBlock.over,
    lambda: SetLimits.over,
    lambda: SetOffers.over,
    lambda: SetWording.over,
    lambda: WriteResolution.over,
    lambda: Merge.versions,
)
# What the window sends without saying what it had shown, and why that takes nothing away unseen.
# A command that could say it is listed with the module that sends it without.
BLIND = {
    # Adds, and replaces nothing.
    AddAnnex,
    AddBlock,
    AddConsent,
    AddContact,
    AddMember,
    AddNote,
    BecomeContact,
    CreateEvent,
    NewAddress,
    NewConsent,
    NewContact,
    NoteApproach,
    NoteExchange,
    RecordProxy,
    Register,
    Repeat,
    SignTogether,
    TellConvocation,
    (secretariat.ui.notes.composer, SaveTask),
    (secretariat.ui.meetings.candidates, SaveCandidate),
    (secretariat.ui.sitting.actions, TakeNote),
    (secretariat.ui.sitting.adding, SaveResolution),
    (secretariat.ui.members.lists, SaveList),
    (secretariat.ui.privacy.request_form, SaveRequest),
    # A step, judged by what stands then.
    AdmitMembers,
    CallDues,
    CallMissing,
    CallSecond,
    CheckIn,
    CheckOut,
    CorrectCalls,
    CreditInvoice,
    IssueInvoices,
    MarkVoted,
    MatchLine,
    OpenSitting,
    Readmit,
    Schedule,
    StopProject,
    TakeList,
    TakeOffers,
    TakeOnlineVotes,
    Unlock,
    (secretariat.ui.members.moves, ChangeState),
    (secretariat.ui.bodies.view, EndMandate),
    (secretariat.ui.mailing.wordings, SetWording),
    # Says it under another name.
    NotePayment,
    RecordPayment,
    SaveHalfDay,
    (secretariat.ui.sitting.vote_actions, RecordCounts),
    # Sends only what was typed or chosen.
    AnswerQuestion,
    BulkChange,
    CorrectCall,
    CorrectRoll,
    NoteHeadcounts,
    RecordDeclaration,
    RecordNamedVotes,
    RecordPresence,
    SetHeadcount,
    SetHourRate,
    SetStatute,
    TieScale,
    (secretariat.ui.newsletter.parts, SetBlock),
    (secretariat.ui.meetings.minutes_actions, WriteResolution),
    # One fact of a sitting, told whole: the last to tell it is believed.
    CorrectEarlierRound,
    CorrectMovement,
    CorrectPause,
    CorrectVote,
    (secretariat.ui.meetings.minutes_counts, RecordRound),
    (secretariat.ui.sitting.election, RecordRound),
    # Records nothing.
    ListFile,
    TryScale,
}


def test_every_command_of_the_window_says_what_it_was_typed_over() -> None:
    """An editor that sends no version is not found by its version."""
    guards = {VERSION: SENDS_VERSION}
    for name in map(attribute_name, EXPECTED_STATE_FIELDS):
        guards[name] = rf"\b{name}="
    commands = find_commands()
    blind: set[object] = set()
    for module in find_modules(name_pattern(*commands), secretariat.ui):
        for command in find_imported(module, *commands):
            patterns = [guards[field.name] for field in fields(command) if field.name in guards]
            calls = [ast.unparse(call.node) for call in list_calls(module) if call.target is command]
            if not patterns:
                blind.add(command)
            elif not all(re.search(pattern, call) for pattern in patterns for call in calls):
                blind.add((module, command))
    assert blind == BLIND


def test_money_that_a_colleague_noted_meanwhile_is_asked_about(opened: MainWindow) -> None:
    app, answers = an_application(opened), [False, True]
    opened.context.ask = lambda *_given, **_more: answers.pop(0)
    actions, sheet, row = a_place(opened)
    actions.note_payment(sheet, row)
    form, cheque = open_form(opened), PaymentMethod.CHEQUE
    _type(opened, form, {"amount": "20", "method": cheque})
    app.tickets.note_payment(NotePayment(registration_id=row.id, amount=Decimal(5), paid_on=app.today, method=cheque))
    for more in (5, 25):
        form.submitted.emit()
        settle(opened)
        assert {each.id: each.paid for each in app.events.registrations(row.event_id)}[row.id] == row.paid + more


def test_a_draft_stops_once_at_what_somebody_recorded_since(qtbot: QtBot) -> None:
    """The field was below the fold, and a colleague's note was replaced unseen."""
    form = Form()
    qtbot.addWidget(form)
    form.add("notes", "Notes", QLineEdit())
    draft = {"notes": "Promis un stand", BEFORE: {"notes": ""}}
    for _left_again in range(2):
        form.set_values({"notes": "Rappeler jeudi"})
        form.set_typed(draft)
        draft = form.edited()
    assert recorded_command(form, dict, on_refused=pytest.fail) is None
    assert recorded_command(form, dict, on_refused=pytest.fail) == {"notes": "Promis un stand"}

"""Every dialog that there is: each of its buttons on the screens that offices have, and closed by Échap."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from PySide6.QtWidgets import QApplication, QDialog, QWidget
from shiboken6 import isValid

import secretariat.ui
from secretariat.directory.places import (
    DuesCall,
    MeetingStep,
    MissingCall,
    NextSeason,
    OneMeeting,
    Scales,
    WeeklyLetter,
)
from secretariat.lives.commands import Merge
from secretariat.meetings.preparing.rows import SecondCall
from secretariat.meetings.register.rows import Pack
from secretariat.members.rules import Channel
from secretariat.ui.dialogs.base import SheetDialog
from secretariat.ui.dialogs.bug import BugDialog
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.dialogs.question import PasswordDialog, Question
from secretariat.ui.dues.calling import CallMissingDialog, CallYearDialog
from secretariat.ui.dues.scale_forecast import ComparedDialog
from secretariat.ui.events.attendance import open_badges, open_half_days
from secretariat.ui.events.badges import BadgesDialog
from secretariat.ui.events.half_days import HalfDaysDialog
from secretariat.ui.events.lists.dialog import ListDialog
from secretariat.ui.events.lists.which import WhichEventDialog
from secretariat.ui.home.assistant import NewAssociation
from secretariat.ui.home.help import AboutDialog, HelpDialog
from secretariat.ui.mailing.account import AccountSheet, open_account
from secretariat.ui.mailing.left import LeftDialog, open_left
from secretariat.ui.mailing.message import MessageDialog, open_message
from secretariat.ui.mailing.messages import MessagesDialog, open_readers
from secretariat.ui.mailing.returned import ReturnedDialog, open_returned
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.candidates import CandidatesDialog
from secretariat.ui.meetings.meeting_papers import ExtractDialog
from secretariat.ui.meetings.minutes_dialog import FactDialog
from secretariat.ui.meetings.minutes_dialogs import ApproveDialog, ErratumDialog, SignDialog
from secretariat.ui.meetings.minutes_pack import PackDialog
from secretariat.ui.meetings.second_call import SecondCallDialog
from secretariat.ui.meetings.ties import TiesDialog
from secretariat.ui.members.admission import AdmissionDialog
from secretariat.ui.members.bulk import BulkDialog
from secretariat.ui.members.cards import CardsDialog
from secretariat.ui.members.conflict import ConflictDialog
from secretariat.ui.members.import_wizard import ImportWizard
from secretariat.ui.members.labels import LabelsDialog
from secretariat.ui.members.merging import MergeDialog, open_merge
from secretariat.ui.members.merging_with import TwinPicker
from secretariat.ui.members.separating import SeparationDialog, open_separation
from secretariat.ui.newsletter.people import PeopleDialog
from secretariat.ui.notes.reader import LineReader
from secretariat.ui.online.desk import OnlineDesk
from secretariat.ui.printing import PrintPreview
from secretariat.ui.privacy.dialog import PrivacyDialog
from secretariat.ui.privacy.erasing import ErasureDialog, open_erasure
from secretariat.ui.seasons.dialog import RepeatDialog
from secretariat.ui.settings.dialog import SettingsDialog
from secretariat.ui.statutes.dialog import StatutesDialog
from secretariat.ui.subsidies.dossier import DossierDialog
from secretariat.ui.subsidies.files import FilesDialog
from tests.helpers.discovery import (
    find_subclasses,
)
from tests.ui import places
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text, assert_within_reach
from tests.ui.test_mail_page import write_to
from tests.ui.test_subsidies import subsidies
from tests.ui.trainings import a_training
from tests.ui.windows import settle

# What a task bar and the title bar leave of 1366×768, and of 1280×720, which is also 1920×1080 at 150 %.
SIZES = {"1366x768": (1366, 688), "1280x720": (1280, 640)}


def opened_by(make: Callable[[MainWindow], QDialog]) -> Callable[[MainWindow], None]:
    return lambda window: make(window).open()


def on_members(do: Callable[[Any, Any], Any]) -> Callable[[MainWindow], None]:
    """An action of the members' page, which is given those that are shown."""

    def call(window: MainWindow) -> None:
        window.show_tab("members")
        settle(window)
        page: Any = window.page("members")
        do(page.actions_, page.view.shown_rows())

    return call


def on_meeting(call: Callable[[Any, Any], Any]) -> Callable[[MainWindow], None]:
    """Something on the next assembly."""

    def do(window: MainWindow) -> None:
        window.show_tab("meetings")
        settle(window)
        page: Any = window.page("meetings")
        page.show_record(next(row.id for row in page.list.shown_rows() if "AGO" in row.reference and not row.is_past))
        settle(window)
        call(page, page.view.sheet)

    return do


def on_mail(make: Callable[[Any, Any], QDialog]) -> Callable[[MainWindow], None]:
    """A dialog over Courrier, with a letter that was printed."""

    def do(window: MainWindow) -> None:
        app = window.context.opened
        if not app.outbox.mailings():
            write_to(app, Channel.PAPER)
        window.show_tab("mail")
        settle(window)
        make(window.current_page(), app.outbox.mailings()[0])

    return do


def on_letter(call: Callable[[Any], Any]) -> Callable[[MainWindow], None]:
    """Something on the letter of the week."""

    def do(window: MainWindow) -> None:
        window.go_to(WeeklyLetter())
        settle(window)
        page: Any = window.current_page()
        call(page.letter.parts)

    return do


def on_event(call: Callable[[Any, Any], Any]) -> Callable[[MainWindow], None]:
    """Something on a training of the demonstration."""

    def do(window: MainWindow) -> None:
        call(*a_training(window))

    return do


def who_pays_what(window: MainWindow) -> None:
    window.go_to(Scales())
    settle(window)
    page: Any = window.current_page()
    page.scale.new_record()
    page.scale.list_members()


def a_vote(window: MainWindow) -> None:
    """The highest sheet of a fact."""
    meeting_id = next(row.id for row in window.context.opened.meetings.meetings() if row.reference.endswith("CA-04"))
    window.go_to(OneMeeting(meeting_id, MeetingStep.MINUTES))
    settle(window)
    page: Any = window.current_page()
    next(each for each in page.minutes.missing.additions.offers if each.cap == "/ V").take()


def second_call(page: Any, sheet: Any) -> None:
    call = SecondCall(
        earliest_on=sheet.held_on, meeting_id=None, first_on=sheet.held_on, gap_days=15, is_clear=True, article="11"
    )
    SecondCallDialog(page.context, page, sheet, call, print).open()


def firms_of(rows: Any) -> list[Any]:
    return [each for each in rows if each.kind == "organisation"]


def separation(acts: Any, rows: Any) -> None:
    kept, absorbed = firms_of(rows)[-2:]
    open_separation(acts.page, acts.page.app.lives.merge(Merge(kept_id=kept.id, absorbed_id=absorbed.id)))


def conflict(window: MainWindow) -> None:
    window.show_tab("members")
    settle(window)
    window.edit_record()
    settle(window)
    page: Any = window.page("members")
    editor = page.editing.editor
    editor.form.fields["name"].control.setText("Un autre nom")
    fresh = replace(editor.data, detail=replace(editor.data.detail, name="Encore un autre"))
    ConflictDialog(page, editor, fresh).open()


WAYS: dict[type[QDialog], Callable[[MainWindow], None]] = {
    Question: opened_by(lambda window: Question(window, "Supprimer ?", "Rien ne reste.", verb="Supprimer")),
    PasswordDialog: opened_by(lambda window: PasswordDialog(window, "serveur/association", "Il a changé.")),
    BugDialog: opened_by(lambda window: BugDialog(window, "Détails\n" * 60, "A1B2C3D4")),
    SettingsDialog: lambda window: window.show_settings(),
    PrivacyDialog: lambda window: window.show_personal_data(),
    ErasureDialog: lambda window: open_erasure(window, window.context, window.context.opened.privacy.people()[:1]),
    StatutesDialog: lambda window: window.show_statutes(),
    HelpDialog: lambda window: window.show_help(),
    AboutDialog: lambda window: window.show_about(),
    NewAssociation: opened_by(lambda window: NewAssociation(window, window.context)),
    PrintPreview: on_members(lambda acts, rows: acts.print_list(rows)),
    ImportWizard: lambda window: window.import_members(),
    CardsDialog: on_members(lambda acts, rows: acts.make_cards(rows)),
    LabelsDialog: on_members(lambda acts, rows: acts.make_labels(rows)),
    AdmissionDialog: on_members(lambda acts, rows: acts.admit([each for each in rows if each.state == "candidate"])),
    BulkDialog: on_members(lambda acts, _rows: acts.change("category_id")),
    TiesDialog: on_meeting(lambda page, _sheet: page.actions_of.show_ties()),
    FormDialog: on_members(lambda acts, _rows: acts.change_state()),
    ConflictDialog: conflict,
    DossierDialog: lambda window: subsidies(window, 5).open_dossier(),
    FilesDialog: lambda window: subsidies(window, 1).open_files(),
    LineReader: on_members(
        lambda acts, rows: acts.page.noting.open(
            next(line for row in rows for line in acts.page.app.directory.record(row.id).journal if line.note)
        )
    ),
    MergeDialog: on_members(lambda acts, rows: open_merge(acts.page, *(each.id for each in firms_of(rows)[:2]))),
    TwinPicker: on_members(lambda acts, rows: acts.merge_with(rows[0])),
    SeparationDialog: on_members(separation),
    CallYearDialog: lambda window: window.go_to(DuesCall()),
    ComparedDialog: who_pays_what,
    CallMissingDialog: lambda window: window.go_to(MissingCall()),
    ExtractDialog: on_meeting(lambda page, sheet: page.actions_of.papers.ask_extract(sheet)),
    CandidatesDialog: on_meeting(lambda page, sheet: page.actions_of.edit_election(sheet.agenda[-1])),
    OnlineDesk: on_meeting(lambda page, _sheet: page.actions_of.open_online()),
    SecondCallDialog: on_meeting(second_call),
    ApproveDialog: on_meeting(lambda page, sheet: ApproveDialog(page.context, page, sheet, (), print).open()),
    SignDialog: on_meeting(lambda page, sheet: SignDialog(page.context, page, sheet, ("Léa",), (), print).open()),
    AccountSheet: on_mail(lambda page, _row: open_account(page, page.context)),
    LeftDialog: on_mail(lambda page, row: open_left(page, page.context, row.id)),
    ReturnedDialog: on_mail(lambda page, _row: open_returned(page, page.context)),
    MessagesDialog: on_mail(lambda page, row: open_readers(page, page.context, row)),
    MessageDialog: on_mail(
        lambda page, row: open_message(page, page.context, page.context.opened.outbox.messages(row.id)[0])
    ),
    PeopleDialog: on_letter(lambda parts: parts._list_without_domains()),
    ErratumDialog: on_meeting(lambda page, sheet: ErratumDialog(page.context, page, sheet, print).open()),
    FactDialog: a_vote,
    RepeatDialog: lambda window: window.go_to(NextSeason()),
    BadgesDialog: on_event(lambda page, sheet: open_badges(page, page.context, sheet)),
    HalfDaysDialog: on_event(open_half_days),
    ListDialog: places.a_pasted_list,
    WhichEventDialog: places.which_event,
    PackDialog: on_meeting(
        lambda page, sheet: PackDialog(page.context, page, sheet, Pack(name="a", files=(), lacks=("Statuts",))).open()
    ),
}


def standing() -> list[QWidget]:
    return [each for each in QApplication.topLevelWidgets() if isinstance(each, QDialog) and each.isVisible()]


@pytest.mark.parametrize("screen", SIZES)
def test_every_dialog_is_whole_and_closed_by_echap(opened: MainWindow, hands: Hands, screen: str) -> None:
    """WINDOW-03, WINDOW-10: no button outside of the screen, and Échap closes, at every scale."""
    opened.resize(*SIZES[screen])
    faults = []
    for dialog_class, open_it in WAYS.items():
        name = dialog_class.__name__
        open_it(opened)
        settle(opened)
        shown = standing()
        if not shown:
            faults.append(f"{name}: not opened")
            continue
        dialog = shown[-1]
        if type(dialog) is not dialog_class:
            faults.append(f"{name}: {type(dialog).__name__} instead")
        for look in (assert_within_reach, assert_accessible, lambda each: assert_no_cut_text(each, allow_elided=True)):
            try:
                look(dialog)
            except AssertionError as said:
                faults.append(f"{name}: {said}")
        if not opened.geometry().contains(dialog.geometry()):
            faults.append(f"{name}: leaves the window")
        hands.press("Esc")
        if isValid(dialog) and dialog.isVisible():
            faults.append(f"{name}: Échap does not close it")
            dialog.reject()  # type: ignore[attr-defined]
        settle(opened)
    assert not faults, "\n".join(faults)


def test_every_dialog_is_walked() -> None:
    dialogs = find_subclasses(QDialog, secretariat.ui)
    assert dialogs - {base for dialog in dialogs for base in dialog.__bases__} == set(WAYS)


def test_a_sheet_that_is_told_to_stand_in_the_corner_finds_its_place_again(window: QWidget, hands: Hands) -> None:
    sheet = SheetDialog(window, "Titre")
    sheet.open()
    hands.wait()
    place = sheet.pos()
    sheet.move(0, 0)
    hands.wait()
    assert (sheet.pos(), place.isNull()) == (place, False)
    sheet.reject()

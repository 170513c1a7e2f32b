"""Test typing up an assembly eleven days after it was held, in a club whose members were entered today."""

import re
import shutil
from collections.abc import Callable
from datetime import time, timedelta
from functools import partial
from io import BytesIO
from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtCore import QMimeData, QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton

from secretariat import bootstrap
from secretariat.core.field_copying import copy_fields
from secretariat.core.questions import ActionQuestion, answering
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import RecordPresence, SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, NewMeetingRoute
from secretariat.features.meetings.rows import MeetingAttendanceRow
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.ui.meeting_labels import format_short_title
from secretariat.features.meetings.ui.meeting_steps import build_meeting_steps
from secretariat.features.meetings.ui.minutes.finish_dialog import FinishDialog
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.meetings.ui.second_meeting_dialog import SecondMeetingDialog
from secretariat.features.meetings.ui.totals_dialog import AttendanceTotalsDialog
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedCandidate
from secretariat.shell.ui.main_window import MainWindow
from secretariat.ui.widgets.control_values import set_control_value
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.meetings import read_rendered_minutes
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.setup_cache import build_file_once
from tests.helpers.ui.minutes_editor_steps import (
    click_passage,
    confirm_board,
    name_officers,
    scroll_to_text,
    submit_fact_dialog,
)
from tests.helpers.ui.signing_steps import dialog, sign_minutes, visible_text
from tests.helpers.ui.windows import open_on_blank_page, settle

FIRST_NAMES = ("Anne", "Bruno")
FAMILY_NAMES = "Allain Barbier Caron Denis Evrard Faure Gay Huet Imbert Joly Klein Le Mas Noel Ory Py Roux Six Vidal"
NAMES = [f"{first} {family}" for family in FAMILY_NAMES.split() for first in FIRST_NAMES]
ELECTED = {"Anne Allain": 18, "Bruno Barbier": 19, "Anne Caron": 21, "Bruno Denis": 20, "Anne Evrard": 21}


def _build_club(file: Path) -> None:
    app = bootstrap.new_association(file, Settings(actor="Catherine Bertin"))
    create_club(app)
    for name in NAMES:
        civility = "Madame" if name.startswith("Anne") else "Monsieur"
        add_person(app, name, civility=civility, joined_on=app.today if name == "Bruno Allain" else None)
    app.close_without_backup()


@pytest.fixture
def club(window: MainWindow, home: Path, tmp_path_factory: pytest.TempPathFactory) -> MainWindow:
    file = shutil.copy(build_file_once(tmp_path_factory, "typed-up-club", _build_club), home / "club.secretariat")
    open_on_blank_page(window, str(file))
    return window


def create_past_assembly(club: MainWindow, title: str = "") -> MeetingsPage:
    club.go_to(NewMeetingRoute())
    settle(club)
    (page,) = club.findChildren(MeetingsPage)
    day = club.context.opened.today - timedelta(days=11)
    for key, value in {"kind": MeetingKind.ORDINARY, "held_on": day, "starts": None, "room": "Salle des fêtes"}.items():
        set_control_value(page.editor.form.fields[key].control, value)
    set_control_value(page.editor.form.fields["title"].control, title)
    page.editor.record.click()
    settle(club)
    assert page.view.detail is not None
    page.minutes.attendance_button.click()
    settle(club)
    if not page.view.detail.statutes.votes_by_college:
        choose_names(club)
    return page


def choose_names(club: MainWindow) -> None:
    """Leave the dialog of totals for the list of names."""
    settle(club)
    dialog(AttendanceTotalsDialog).names_button.click()
    club.activateWindow()
    settle(club)


def tick_attendance(page: MeetingsPage, wait: Callable[[], object]) -> None:
    """Tick 22 members, one of whom joined after the meeting according to his record."""
    attendance = page.attendance
    assert attendance.isVisible()
    attendance.tick_all.click()
    wait()

    for line in attendance.model.shown_rows()[22:]:
        attendance.table.select_id(line.id)
        QTest.keyClick(attendance.table, Qt.Key.Key_Space)
        wait()

    assert attendance.no_vote_strip.isVisible()
    attendance.admit_ticked.click()
    wait()
    assert not attendance.no_vote_strip.isVisible()
    attendance.next_button.click()
    wait()


def test_member_added_after_attendance_was_marked_is_offered_for_the_roll(club: MainWindow) -> None:
    attendance = create_past_assembly(club).attendance
    attendance.tick_all.click()
    settle(club)
    assert not attendance.roll_strip.isVisible()

    add_person(club.context.opened, "Zoé Weber")
    settle(club)
    assert "Zoé Weber" in visible_text(attendance.roll_strip)
    attendance.roll_strip.update_button.click()
    settle(club)
    assert len(attendance.model.rows) == len(NAMES) + 1
    assert not attendance.roll_strip.isVisible()


def test_postponement_is_typed_with_the_convocation_and_a_later_one_offers_a_letter(club: MainWindow) -> None:
    app = club.context.opened
    page = create_past_assembly(club)
    (meeting,) = app.meetings.meetings()
    page.record_actions.record_convened()
    convocation = dialog(FactDialog)
    assert "Ancienne date" not in visible_text(convocation)

    next(link for link in convocation.findChildren(QAbstractButton) if link.text() == "Ajouter un report").click()
    for key, days in {"sent_on": 10, "planned_on_0": 7, "convened_on_0": 30}.items():
        set_control_value(convocation.form.fields[key].control, meeting.held_on - timedelta(days))
    set_control_value(convocation.form.fields["way"].control, "mouth")
    convocation.submit_button.click()
    settle(club)
    assert "reportée au" in read_rendered_minutes(app, meeting.id)

    # Postponing it again, to a day still to come, offers to announce the new date.
    detail = app.meetings.detail(meeting.id)
    app.meetings.save_meeting(
        copy_fields(
            SaveMeeting,
            detail,
            meeting_id=meeting.id,
            defaulted=("with_typical_agenda",),
            held_on=app.today + timedelta(9),
        )
    )
    club.go_to(MeetingRoute(meeting.id))
    settle(club)
    assert page.view.main.text() == "Annoncer la nouvelle date"


def test_a_past_assembly_is_typed_up_and_its_minutes_state_only_what_was_entered(club: MainWindow) -> None:
    def wait() -> None:
        settle(club)

    app = club.context.opened
    page = create_past_assembly(club)
    tick_attendance(page, wait)
    view = page.minutes
    meeting = page.view.detail
    assert meeting is not None
    assert meeting.agenda == ()

    name_officers(view, wait, "Anne Allain", "")
    view.text.selectAll()
    notes = QMimeData()
    notes.setText(
        "1. Rapport moral\n2. Comptes\n3. Élection\n4. Concert de printemps\nDécision : demander le devis du piano"
    )
    view.text.insertFromMimeData(notes)

    # The first vote is unanimous; the second is typed in figures.
    for heading, values in (("1. Rapport moral", {"is_unanimous": True}), ("2. Comptes", {"for_0": 19})):
        scroll_to_text(view, heading)
        view.vote.click()
        submit_fact_dialog(wait, **values)

    # Type the election with the votes of each candidate.
    scroll_to_text(view, "3. Élection")
    view.election.click()
    lines = {}
    for index, (name, votes) in enumerate(ELECTED.items()):
        lines |= {f"person_{index}": name, f"votes_{index}_0": votes}
    submit_fact_dialog(wait, **lines)

    view.workflow.finish()
    wait()
    signing = dialog(FinishDialog)
    signing.submit_button.click()
    wait()

    # The printed minutes state what was entered, and invent no time, method or presenter.
    pdf = BytesIO()
    app.minute_book.print_minutes(meeting.id, pdf)
    pages = pypdfium2.PdfDocument(pdf.getvalue())
    text = " ".join(" ".join(sheet.get_textpage().get_text_range() for sheet in pages).split())
    assert len(pages) <= 2
    for fact in (
        "La réunion s’est tenue à la salle des fêtes.",
        "22 membres présents",
        "19 voix pour",
        "Concert de printemps",
        "devis du piano",
    ):
        assert fact in text
    assert "Anne Allain comme présidente, M. Bruno Barbier comme trésorier, Mme Anne Caron comme secrétaire" in text
    assert "acceptent leur mandat" not in text
    for name, votes in ELECTED.items():
        assert re.search(rf"{name}\W+{votes}", text)
    assert text.count("unanimité") == 1
    assert not re.search(
        r"\d h\b|main levée|secret\b|Rapporteur|Présenté par|n’a pas lieu|mise aux voix\.|vacant|bulletin", text
    )
    assert {(row.person, row.starts_on) for row in app.committees.mandates()} == {
        (name, meeting.held_on) for name in ELECTED
    }
    assert [row.text for row in app.decisions.decisions()] == ["Demander le devis du piano"]
    assert view.next_steps.buttons["declared"].isVisibleTo(view.next_steps)


def test_a_past_meeting_without_any_record_shows_no_step_as_done(club: MainWindow) -> None:
    app = club.context.opened
    command = SaveMeeting(
        kind=MeetingKind.ORDINARY, held_on=app.today - timedelta(days=11), starts=time(20), with_typical_agenda=True
    )
    detail = app.meetings.detail(app.meetings.save_meeting(command))
    assert [(step.key, step.state) for step in build_meeting_steps(detail)] == [
        ("attend", "current"),
        ("minutes", "later"),
    ]


def test_three_letters_and_enter_tick_the_only_match(club: MainWindow) -> None:
    attendance = create_past_assembly(club).attendance
    for typed, remaining_text in (("vid", "vid"), ("bru vid", "")):
        attendance.search.setText(typed)
        QTest.keyClick(attendance.search, Qt.Key.Key_Return)
        settle(club)
        assert attendance.search.text() == remaining_text
    assert [line.row.name for line in attendance.model.rows if line.row.presence] == ["Bruno Vidal"]


def test_attendance_search_is_cleared_when_another_meeting_is_opened(club: MainWindow) -> None:
    attendance = create_past_assembly(club).attendance
    attendance.search.setText("vid")

    app = club.context.opened
    other_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=time(20)))
    attendance.open_meeting(app.meetings.detail(other_id))
    assert attendance.search.text() == ""


def test_without_an_agenda_facts_are_added_under_the_typed_headings(club: MainWindow) -> None:
    def wait() -> None:
        settle(club)

    def add_below(anchor: str, button: QAbstractButton) -> None:
        scroll_to_text(view, anchor)
        button.click()

    app = club.context.opened
    page = create_past_assembly(club, title="Assemblée générale constitutive")
    view = page.minutes
    meeting = page.view.detail
    assert meeting is not None
    tick_attendance(page, wait)

    app.minutes.save_text(meeting.id, None, "Les postes.\n\nLes statuts.\n\nLe verre.\n")
    wait()

    add_below("Les statuts.", view.vote)
    submit_fact_dialog(wait, title="Adoption", is_unanimous=True)
    add_below("Les postes.", view.election)
    submit_fact_dialog(wait, person_0="Anne Allain")

    pdf = BytesIO()
    app.minute_book.print_minutes(meeting.id, pdf)
    sheets = pypdfium2.PdfDocument(pdf.getvalue())
    text = " ".join(" ".join(sheet.get_textpage().get_text_range() for sheet in sheets).split())
    assert re.search(r"Les postes.*comme présidente.*Les statuts.*unanimité.*Le verre", text)
    assert "de l’assemblée générale constitutive" in text
    assert not re.search(r"Autres votes|Majorité requise|ordinaire", text)
    assert format_short_title(meeting) == "Assemblée générale constitutive"


def test_a_void_proxy_is_flagged_and_an_adjournment_offers_the_second_convocation(club: MainWindow) -> None:
    set_rule(club.context.opened, "quorum", "1/2", MeetingKind.ORDINARY)
    view = create_past_assembly(club).attendance
    ids = {line.row.name: line.id for line in view.model.rows}
    view.holder.setText("Anne Vid")

    for name, presence in (("Anne Allain", AttendanceStatus.PRESENT), ("Anne Barbier", AttendanceStatus.REPRESENTED)):
        view.table.select_id(ids[name])
        view.mark_selected(presence)
        settle(club)
    assert view.proxy_strip.isVisible()

    view.next_button.click()
    settle(club)
    view.proxy_strip.overrule_button.click()
    settle(club)
    assert "2 sur 37" in view.quorum_label.text()
    assert view.second_button.isVisible()

    view.second_button.click()
    settle(club)
    (second,) = club.findChildren(SecondMeetingDialog)
    second.reject()


def test_a_voted_change_of_head_office_is_to_be_declared(club: MainWindow) -> None:
    wait = partial(settle, club)
    page = create_past_assembly(club)
    view = page.minutes
    tick_attendance(page, wait)
    name_officers(view, wait, "Anne Allain", "")
    club.context.choose = lambda _parent, _question: False  # « Oui » is the proposed answer

    view.vote.click()
    submit_fact_dialog(wait, title="Transfert du siège social", text="Le siège passe à Lyon.", is_unanimous=True)
    sign_minutes(page, wait)

    assert "le nouveau siège" in visible_text(view.next_steps)


def test_a_vote_by_college_opens_although_nobody_is_on_the_roll(window: MainWindow, home: Path) -> None:
    file = home / "empty.secretariat"
    app = bootstrap.new_association(file, Settings(actor="Catherine Bertin"))
    create_club(app)
    set_rule(app, "votes_by_college", True, MeetingKind.ORDINARY)
    app.close_without_backup()
    open_on_blank_page(window, str(file))

    page = create_past_assembly(window)
    page.attendance.next_button.click()
    settle(window)

    page.minutes.vote.click()
    settle(window)
    vote = dialog(FactDialog)
    assert "for_0" in vote.form.fields
    vote.reject()


def give_proxy(club: MainWindow, page: MeetingsPage, giver: str, holder: str) -> None:
    view = page.attendance
    view.table.select_id(next(line.id for line in view.model.rows if line.row.name == giver))
    view.holder.setText(holder)
    QTest.keyClick(view.holder, Qt.Key.Key_Return)
    settle(club)


def test_enter_then_the_button_records_a_single_proxy(club: MainWindow) -> None:
    page = create_past_assembly(club)
    give_proxy(club, page, "Anne Caron", "Anne Vid")
    view = page.attendance
    view.mark_selected(AttendanceStatus.REPRESENTED)
    settle(club)
    assert [line.row.name for line in view.model.rows if line.row.proxy] == ["Anne Caron"]
    assert view.table.current_row().row.name == "Anne Caron"
    assert view.holder.text() == ""


def test_going_to_the_next_vote_includes_the_election(club: MainWindow) -> None:
    page = create_past_assembly(club)
    meeting = page.view.detail
    page.attendance.tick_all.click()
    settle(club)
    page.attendance.next_button.click()
    settle(club)

    voting = club.context.opened.voting
    voting.record_vote(RecordVote(meeting_id=meeting.id, title="Cotisation", position=1))
    voting.record_election(
        RecordElection(
            meeting_id=meeting.id,
            committee_id=CommitteeKind.BUREAU,
            candidates=(StatedCandidate(person=club.context.opened.committees.person_choices()[0].person_id),),
            is_held=False,
            position=3,
        )
    )
    voting.record_vote(RecordVote(meeting_id=meeting.id, title="Quitus", position=5))
    settle(club)

    click_passage(page.minutes, "vote 1")
    settle(club)
    vote = dialog(FactDialog)
    set_control_value(vote.form.fields["is_unanimous"].control, True)
    vote.follow_up_button.click()
    settle(club)

    election = dialog(FactDialog)
    election.follow_up_button.click()
    settle(club)
    confirm_board(lambda: settle(club))
    assert dialog(FactDialog).form.value("title") == "Quitus"
    dialog(FactDialog).reject()


def press_first_tick_box(club: MainWindow, page: MeetingsPage) -> QPoint:
    """Press the mouse on the box of the first of two unmarked members, and return where it is pressed."""
    view = page.attendance
    view.chips.chip("missing").click()
    view.model.set_search("Caron")
    box = view.table.visualRect(view.model.index(0, 0)).center()
    QTest.mousePress(view.table.viewport(), Qt.MouseButton.LeftButton, pos=box)
    settle(club)
    return box


def check_typed_holder_gets_no_proxy(club: MainWindow, page: MeetingsPage) -> None:
    view = page.attendance
    view.holder.setFocus()
    view.holder.setText("Anne Vid")
    QTest.keyClick(view.holder, Qt.Key.Key_Return)
    settle(club)

    assert not [line.row.name for line in view.model.rows if line.row.proxy]
    assert view.holder.text().startswith("Anne Vid")


def test_a_proxy_does_not_go_to_the_row_that_replaces_a_ticked_one(club: MainWindow) -> None:
    page = create_past_assembly(club)
    box = press_first_tick_box(club, page)
    QTest.mouseRelease(page.attendance.table.viewport(), Qt.MouseButton.LeftButton, pos=box)

    check_typed_holder_gets_no_proxy(club, page)


def test_a_proxy_does_not_go_to_the_row_that_replaces_one_ticked_with_an_unsteady_click(club: MainWindow) -> None:
    page = create_past_assembly(club)
    viewport = page.attendance.table.viewport()
    box = press_first_tick_box(club, page)
    QTest.mouseMove(viewport, box + QPoint(2, 1))
    QTest.mouseRelease(viewport, Qt.MouseButton.LeftButton, pos=box)

    check_typed_holder_gets_no_proxy(club, page)


def test_a_proxy_does_not_go_to_the_remaining_row_after_a_click_on_empty_space(club: MainWindow) -> None:
    page = create_past_assembly(club)
    viewport = page.attendance.table.viewport()
    box = press_first_tick_box(club, page)
    QTest.mouseRelease(viewport, Qt.MouseButton.LeftButton, pos=box)
    below_the_rows = box + QPoint(200, 80)
    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, pos=below_the_rows)

    check_typed_holder_gets_no_proxy(club, page)


def test_select_all_then_a_letter_marks_every_shown_row_alike(club: MainWindow) -> None:
    view = create_past_assembly(club).attendance
    view.model.set_search("Caron")
    view.table.setFocus()
    QTest.keyClick(view.table, Qt.Key.Key_A, Qt.KeyboardModifier.ControlModifier)
    settle(club)
    QTest.keyClick(view.table, Qt.Key.Key_A)
    settle(club)
    assert [line.row.presence for line in view.model.rows if line.row.presence] == [AttendanceStatus.ABSENT] * 2


def test_the_notice_names_who_was_marked(club: MainWindow) -> None:
    give_proxy(club, create_past_assembly(club), "Anne Caron", "Anne Vid")
    assert "Anne Caron : Représenté" in " ".join(visible_text(club).split())


def mark_proxy_giver_absent(club: MainWindow, *, answer: bool) -> MeetingAttendanceRow:
    """Mark a represented member absent, answer the one question about her proxy, and return her attendance."""
    page = create_past_assembly(club)
    view = page.attendance
    view.tick_all.click()
    settle(club)
    give_proxy(club, page, "Anne Caron", "Anne Vid")
    giver = view.table.current_row().row
    meetings = club.context.opened.meetings
    command = RecordPresence(meeting_id=page.view.detail.id, presence=AttendanceStatus.ABSENT, party_id=giver.party_id)
    asked = []

    def reply(question: ActionQuestion) -> bool:
        asked.append(question)
        return answer

    with answering(reply):
        meetings.record_presences([giver.party_id], command)

    (question,) = asked
    assert "Anne Caron" in question.text
    return next(row for row in meetings.attendance(command.meeting_id) if row.party_id == giver.party_id)


def test_marking_a_represented_member_absent_deletes_the_proxy_once_confirmed(club: MainWindow) -> None:
    giver = mark_proxy_giver_absent(club, answer=True)
    assert giver.presence is AttendanceStatus.ABSENT
    assert giver.proxy is None


def test_a_member_stays_represented_if_deleting_the_proxy_is_declined(club: MainWindow) -> None:
    giver = mark_proxy_giver_absent(club, answer=False)
    assert giver.presence is AttendanceStatus.REPRESENTED
    assert giver.proxy is not None


def click_tick_box(club: MainWindow, page: MeetingsPage, name: str) -> None:
    view = page.attendance
    rank = [line.row.name for line in view.model.shown_rows()].index(name)
    box = view.table.visualRect(view.model.index(rank, 0)).center()
    QTest.mouseClick(view.table.viewport(), Qt.MouseButton.LeftButton, pos=box)
    settle(club)


def create_assembly_with_counted_proxy(club: MainWindow) -> MeetingsPage:
    """Give Anne Barbier's proxy to Anne Allain, then tick Anne Allain."""
    page = create_past_assembly(club)
    give_proxy(club, page, "Anne Barbier", "Anne Allain")
    click_tick_box(club, page, "Anne Allain")
    assert read_attendance(page, "Anne Barbier").presence is AttendanceStatus.REPRESENTED
    return page


def read_attendance(page: MeetingsPage, name: str) -> MeetingAttendanceRow:
    return next(line.row for line in page.attendance.model.rows if line.row.name == name)


def test_the_box_of_a_represented_member_marks_her_present(club: MainWindow) -> None:
    page = create_assembly_with_counted_proxy(club)
    click_tick_box(club, page, "Anne Barbier")
    assert read_attendance(page, "Anne Barbier").presence is AttendanceStatus.PRESENT


def test_the_typed_name_of_a_represented_member_marks_her_present(club: MainWindow) -> None:
    page = create_assembly_with_counted_proxy(club)
    page.attendance.search.setText("Anne Barbier")
    QTest.keyClick(page.attendance.search, Qt.Key.Key_Return)
    settle(club)
    assert read_attendance(page, "Anne Barbier").presence is AttendanceStatus.PRESENT


def test_a_giver_ticked_by_mistake_is_represented_again_once_unticked(club: MainWindow) -> None:
    page = create_assembly_with_counted_proxy(club)
    click_tick_box(club, page, "Anne Barbier")
    click_tick_box(club, page, "Anne Barbier")
    assert read_attendance(page, "Anne Barbier").presence is AttendanceStatus.REPRESENTED


def test_ticking_all_leaves_a_represented_member_represented(club: MainWindow) -> None:
    page = create_assembly_with_counted_proxy(club)
    page.attendance.tick_all.click()
    settle(club)
    assert read_attendance(page, "Anne Barbier").presence is AttendanceStatus.REPRESENTED


def test_unticking_all_keeps_the_proxies(club: MainWindow) -> None:
    page = create_assembly_with_counted_proxy(club)
    for _click in range(2):
        page.attendance.table.horizontalHeader().sectionClicked.emit(0)
        settle(club)

    assert read_attendance(page, "Anne Allain").presence is None
    assert read_attendance(page, "Anne Barbier").proxy is not None

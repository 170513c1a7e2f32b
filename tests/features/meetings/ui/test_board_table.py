"""Test the table of the board: its first entry, a change by hand, and the end of an election."""

from pathlib import Path

import pytest
from PySide6.QtWidgets import QAbstractButton

from secretariat import bootstrap
from secretariat.core.routes import CommitteesRoute
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.committees.ui.shared.board_dialog import BoardDialog
from secretariat.features.meetings.commands import RecordPresence, SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.rules.vote_keys import build_election_key
from secretariat.features.meetings.ui.ballot_dialog import BallotDialog
from secretariat.features.meetings.ui.elected_board_dialog import ElectedBoardDialog
from secretariat.features.meetings.ui.election_dialog import open_election_dialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.members.models import Category
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.meetings_sample import COMPANIES, add_company
from tests.helpers.services.office_elections import Club
from tests.helpers.ui.counting_user import CountingUser
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.minutes_editor_steps import submit_fact_dialog
from tests.helpers.ui.signing_steps import dialog
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, settle


@pytest.fixture
def club(window: MainWindow, home: Path) -> Club:
    club = Club(bootstrap.new_association(home / "club.secretariat", window.settings))
    club.app.close_without_backup()
    open_on_blank_page(window, str(home / "club.secretariat"))
    window.resize(1366, 740)
    club.app = window.context.opened
    return club


@pytest.fixture
def secretary(user: SimulatedUser) -> CountingUser:
    return CountingUser(user)


def enter_board(club: Club, presidency: Office = Office.PRESIDENT) -> None:
    enter_officers(club.app, ((presidency, club.alice), (Office.TREASURER, club.bruno)), seat=Seat.BOTH)
    enter_officers(club.app, ((Office.MEMBER, club.denise),), seat=Seat.BOARD)


def open_table(window: MainWindow, secretary: CountingUser) -> BoardDialog:
    window.go_to(CommitteesRoute())
    settle(window)
    secretary.click("Modifier la composition")
    return dialog(BoardDialog)


def open_minutes(window: MainWindow, club: Club) -> MeetingsPage:
    club.meeting_id = club.add_meeting(club.day, MeetingKind.BOARD)
    window.go_to(MeetingRoute(club.meeting_id, MeetingStep.MINUTES))
    settle(window)
    return window.findChildren(MeetingsPage)[0]


def find_seat(table: BoardDialog | ElectedBoardDialog, person_id: int, text: str) -> QAbstractButton:
    parts = table.form.get_seat_field(f"of_{person_id}").findChildren(QAbstractButton)
    return next(part for part in parts if part.text() == text)


def test_a_board_of_eight_takes_two_clicks_besides_its_names(window, club, secretary):
    table = open_table(window, secretary)
    secretary.write("Alice", "Bruno", "Denise", "Camille", "Paul Neuf", "Yann Huet", "Léa Vidal", "Marc Texier")
    assert_accessible(table)
    assert_no_cut_text(table, allow_elided=True)
    secretary.click("Enregistrer")

    assert secretary.count == 2
    assert club.seats(CommitteeKind.BUREAU) == ["Alice", "Bruno", "Denise"]
    assert len(club.seats()) == 8
    assert club.signatories() == [("Alice Zola", "Présidente")]
    assert club.changes_to_declare() == []


def test_the_board_is_added_from_its_minutes_after_the_bureau(window, club, secretary):
    club.name_first_officers()
    page = open_minutes(window, club)

    secretary.click(page.minutes.people.add_member)
    secretary.write("Denise", "Paul Neuf")
    secretary.click("Enregistrer")

    assert len(page.minutes.people.ticks) == 4
    assert club.seats(CommitteeKind.BUREAU) == ["Alice", "Bruno"]
    assert club.changes_to_declare() == []


@pytest.mark.parametrize("is_shared", [False, True])
def test_a_promotion_needs_its_date_and_replaces_the_holder_unless_they_share(window, club, secretary, is_shared):
    enter_board(club)
    table = open_table(window, secretary)
    secretary.click(table.form.get_office_field(f"of_{club.denise}").lineEdit())
    secretary.user.type("Président")
    assert table.form.value(f"seat_of_{club.alice}") is Seat.BOARD
    if is_shared:
        secretary.click("Fonction partagée")
    secretary.click("Enregistrer")
    assert table.form.invalid_keys() == ("changed_on",)

    secretary.user.type(club.day.strftime("%d/%m/%Y"))
    secretary.click("Enregistrer")

    assert club.officers()["Alice"] == ("Présidente" if is_shared else "Administratrice")
    assert len(club.signatories()) == 1 + is_shared
    assert club.officers()["Denise"] == "Présidente"
    assert club.changes_to_declare() == [club.day]


def test_the_table_shows_the_board_of_the_date_that_is_typed(window, club, secretary):
    enter_board(club)
    club.elect((Office.PRESIDENT, club.denise))
    table = open_table(window, secretary)
    assert table.form.value(f"office_of_{club.alice}") == ""

    secretary.write("01/01/2026")
    secretary.user.wait(600)

    assert table.form.value(f"office_of_{club.alice}") == "Présidente"
    table.reject()


def test_an_officer_keeps_her_office_when_the_date_passes_through_the_time_of_her_predecessor(window, club, secretary):
    enter_board(club)
    club.elect((Office.PRESIDENT, club.denise))
    table = open_table(window, secretary)

    for text in ("01/01/20", str(club.app.today.year + 1)[2:]):  # Half typed, the year is 2020.
        secretary.user.type(text)
        secretary.user.wait(600)

    assert table.form.value(f"office_of_{club.denise}") == "Présidente"
    assert table.form.value(f"seat_of_{club.denise}") is Seat.BOTH
    table.reject()


def test_a_colleague_who_came_for_a_company_is_elected_for_it(window, home, secretary):
    app = bootstrap.new_association(home / "network.secretariat", window.settings)
    app.association.create_association(CreateAssociation(name="Arvenne Numérique"))
    with app.store.write("Categories") as unit:
        unit.add(Category(id=COMPANIES, name="Entreprises"))
    company_id = add_company(app, "Abeille Data", ("Madame", "Claire", "Aubert"))
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=None))
    app.meetings.record_presence(
        RecordPresence(
            meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=company_id, organisation="Sophie Petit"
        )
    )
    app.close_without_backup()
    open_on_blank_page(window, str(home / "network.secretariat"))
    app = window.context.opened
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    page = window.findChildren(MeetingsPage)[0]

    open_election_dialog(page, meeting_id)
    settle(window)
    picker = dialog(BallotDialog).form.fields["person_0"].control
    picker.setText("Sophie")
    assert picker.value() == "Sophie Petit"
    submit_fact_dialog(lambda: settle(window))

    # A correction keeps her company.
    (election,) = app.voting.elections(meeting_id)
    open_election_dialog(page, meeting_id, build_election_key(election.id))
    submit_fact_dialog(lambda: settle(window))

    assert "Sophie Petit (Abeille Data)" in app.minutes.election_statements(meeting_id)[election.id]
    assert {row.organisation_id for row in app.committees.mandates() if row.person == "Sophie Petit"} == {company_id}


def elect_denise(window: MainWindow, club: Club, secretary: CountingUser, office: str) -> ElectedBoardDialog:
    secretary.click(open_minutes(window, club).minutes.election)
    secretary.user.type("Denise")
    secretary.click(dialog(BallotDialog).form.fields["office_0"].control.lineEdit())
    secretary.user.type(office)
    secretary.click("Continuer")
    return dialog(ElectedBoardDialog)


@pytest.mark.parametrize("is_shared", [False, True])
def test_a_new_president_is_elected_within_six_clicks(window, club, secretary, is_shared):
    enter_board(club)
    table = elect_denise(window, club, secretary, "Président")
    assert not find_seat(table, club.denise, "Quitte").isVisible()
    assert not find_seat(table, club.alice, "Bureau et conseil").isVisible()
    assert club.officers()["Alice"] == "Présidente"
    if is_shared:
        secretary.click("Fonction partagée")
    shown = {row: table.form.value(f"office_of_{row}") for row in (club.alice, club.denise)}
    secretary.click("Enregistrer")

    assert secretary.count <= 6
    assert shown == {club.alice: "Présidente" if is_shared else "", club.denise: "Présidente"}
    assert club.officers()["Alice"] == ("Présidente" if is_shared else "Administratrice")


@pytest.mark.parametrize(("answer", "title"), [("Bureau et conseil", "Co-présidente"), ("Conseil", "Administratrice")])
def test_a_sitting_co_president_is_marked_and_must_be_answered(window, club, secretary, answer, title):
    enter_board(club, Office.CO_PRESIDENT)
    table = elect_denise(window, club, secretary, "Co-président")
    secretary.click("Enregistrer")
    assert table.form.invalid_keys() == (f"seat_of_{club.alice}",)
    assert_accessible(table)
    assert_no_cut_text(table, allow_elided=True)

    secretary.click(find_seat(table, club.alice, answer))
    secretary.click("Enregistrer")

    assert club.officers()["Alice"] == title
    assert club.officers()["Denise"] == "Co-présidente"

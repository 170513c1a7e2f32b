"""Test electing officers from the minutes of an assembly that is typed up afterwards."""

from datetime import timedelta
from pathlib import Path

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QPushButton, QWidget

from secretariat import bootstrap
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.routes import MeetingRoute, MeetingStep
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.ui.elected_board_dialog import ElectedBoardDialog
from secretariat.features.meetings.ui.election_dialog import open_election_dialog
from secretariat.features.meetings.ui.minutes.generic_fact_dialog import FactDialog
from secretariat.features.meetings.ui.page import MeetingsPage
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.models import College, Membership
from secretariat.features.members.rules.members import State
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.office_elections import Club
from tests.helpers.ui.minutes_editor_steps import click_passage, editor_text, submit_fact_dialog
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import open_on_blank_page, settle


def test_officers_are_elected_from_the_minutes_which_then_name_them(window: MainWindow, home: Path) -> None:
    app = bootstrap.new_association(home / "club.secretariat", Settings(actor="Catherine Bertin"))
    create_club(app)
    add_person(app, "Anne Allain", civility="Madame")
    treasurer_id = add_person(app, "Bruno Caron", civility="Monsieur")
    add_person(app, "Anne Denis")
    leaving_id = add_person(app, "Yves Briand")
    enter_officers(app, ((MandateFunction.MEMBER, leaving_id), (MandateFunction.TREASURER, treasurer_id)))

    held_on = app.today - timedelta(days=11)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=held_on, starts=None))
    item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Élection des dirigeants"))
    app.close_without_backup()

    open_on_blank_page(window, str(home / "club.secretariat"))
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    view = window.findChildren(MeetingsPage)[0].minutes

    view.election.click()
    settle(window)
    (dialog,) = (child for child in window.findChildren(FactDialog) if child.isVisible())
    fields = dialog.form.fields
    assert fields["committee_id"].isVisible()

    # The name field completes a name that matches one person, and refuses one that matches several.
    president = fields["person_0"].control
    president.setText("Anne")
    dialog.submit()
    assert dialog.form.invalid_keys() == ("person_0",)
    president.setText("An A")
    assert president.value().name == "Anne Allain"
    president.setText("Anne")
    assert president.value() is None
    dialog.form.validate("person_0")
    assert "Plusieurs" in fields["person_0"].message
    president.setText("Anne Dupont")
    assert president.value() == "Anne Dupont"

    # Tab accepts the suggested name.
    president.clear()
    dialog.activateWindow()
    president.setFocus()
    settle(window)
    QTest.keyClicks(president, "Anne A")
    QTest.keyClick(QApplication.activePopupWidget() or president, Qt.Key.Key_Tab)
    assert president.text() == "Anne Allain"

    # The treasurer is re-elected, and Anne becomes president. The table then asks about Yves, who leaves.
    fields[f"result_of_{treasurer_id}"].control.choose("elected")
    for key, value in {"office_0": "Président", "for_count": 4, "against_count": 0, "abstention_count": 0}.items():
        fields[key].control.set_value(value)
    dialog.submit()
    settle(window)
    table = dialog.findChild(ElectedBoardDialog)
    table.form.get_seat_field(f"of_{leaving_id}").choose(str(Seat.NONE))
    settle(window)
    table.submit()
    settle(window)
    statement = (
        "L’assemblée réélit M. Bruno Caron comme trésorier et élit Mme Anne Allain comme présidente, par 4 voix pour. "
    )
    assert statement + "Yves Briand quitte ses fonctions." in editor_text(view)

    # Correct the election to say that those elected accept.
    (election,) = window.context.opened.voting.elections(meeting_id)
    assert election.agenda_item_id == item_id
    click_passage(view, f"election {election.id}")
    submit_fact_dialog(lambda: settle(window), is_accepted=True)
    assert statement + "Les personnes élues acceptent leurs fonctions. Yves Briand quitte" in editor_text(view)
    assert {row.first_name for row in window.context.opened.committees.officers(None)} == {"Anne", "Bruno"}
    assert [row.changed_on for row in window.context.opened.committees.declarations()] == [held_on]


def test_a_list_is_decided_by_the_weights_of_the_colleges(window: MainWindow, home: Path) -> None:
    app = bootstrap.new_association(home / "club.secretariat", Settings(actor="Catherine Bertin"))
    create_club(app)
    people = [add_person(app, name) for name in ("Anne Allain", "Bruno Caron", "Yves Briand")]
    app.association.set_statute(SetStatute(meeting_kind=MeetingKind.ORDINARY, name="votes_by_college", value=True))
    with app.store.write("Colleges") as unit:
        friends = unit.add(College(name="Amis", weight="1/3"))
        founders = unit.add(College(name="Fondateurs", weight="2/3"))
        for membership in unit.session.query(Membership):
            membership.college_id = founders.id if membership.party_id == people[0] else friends.id

    held_on = app.today - timedelta(days=11)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=held_on, starts=None))
    app.meetings.record_presences(
        people, RecordPresence(meeting_id=meeting_id, presence=AttendanceStatus.PRESENT, party_id=people[0])
    )
    app.meetings.admit_voters(meeting_id, people)
    app.close_without_backup()

    open_on_blank_page(window, str(home / "club.secretariat"))
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    app = window.context.opened
    page = window.findChildren(MeetingsPage)[0]

    # Two friends vote for, but the founder, who weighs two thirds, votes against.
    open_election_dialog(page, meeting_id)
    submit_fact_dialog(lambda: settle(window), person_0="Yves Briand", college_0_for_count=2, college_1_against_count=1)
    ((election_id, statement),) = app.minutes.election_statements(meeting_id).items()
    assert "n’élit pas Yves Briand" in statement
    assert "1/3" in statement
    assert not app.committees.mandates()

    # Once the founder's vote is corrected, the list is elected.
    open_election_dialog(page, meeting_id, f"election {election_id}")
    submit_fact_dialog(lambda: settle(window), college_1_for_count=1, college_1_against_count=0)
    assert [mandate.person for mandate in app.committees.mandates()] == ["Yves Briand"]


def test_elections_use_the_name_of_a_renamed_board_and_ask_which_body_elected_the_bureau(
    window: MainWindow, home: Path
) -> None:
    app = bootstrap.new_association(home / "club.secretariat", Settings(actor="Catherine Bertin"))
    create_club(app)
    person_id = add_person(app, "Anne Allain", civility="Madame")
    board_id = app.committees.save_committee(SaveCommittee(kind=CommitteeKind.BOARD, name="Comité directeur"))
    held_on = app.today - timedelta(days=11)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=held_on, starts=None))
    app.close_without_backup()

    open_on_blank_page(window, str(home / "club.secretariat"))
    window.go_to(MeetingRoute(meeting_id))
    settle(window)

    def open_dialog() -> FactDialog:
        open_election_dialog(window.findChildren(MeetingsPage)[0], meeting_id)
        settle(window)
        return next(child for child in window.findChildren(FactDialog) if child.isVisible())

    # Elect Anne to the board; Enter accepts her name and moves to the next line.
    dialog = open_dialog()
    fields = dialog.form.fields
    fields["committee_id"].control.choose(str(board_id))
    QTest.keyClicks(fields["person_0"].control, "Allain")
    QTest.keyClick(QApplication.activePopupWidget() or fields["person_0"].control, Qt.Key.Key_Return)
    assert dialog.focusWidget() is fields["person_1"].control
    submit_fact_dialog(lambda: settle(window))

    # Electing the bureau then requires saying which body elected it.
    dialog = open_dialog()
    dialog.form.fields["person_0"].control.setText("Allain")
    dialog.submit()
    assert dialog.form.invalid_keys() == ("is_by_board",)
    submit_fact_dialog(lambda: settle(window), is_by_board=True)
    assert list(window.context.opened.minutes.election_statements(meeting_id).values()) == [
        "L’assemblée élit au Comité directeur Mme\u00a0Anne Allain.",
        "Le Comité directeur élit Mme\u00a0Anne Allain comme présidente.",
    ]

    # A later assembly re-elects her to the board.
    app = window.context.opened
    held_on += timedelta(days=5)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=held_on, starts=None))
    open_dialog().form.fields[f"result_of_{person_id}"].control.choose("elected")
    submit_fact_dialog(lambda: settle(window))
    (statement,) = app.minutes.election_statements(meeting_id).values()
    assert statement == "L’assemblée réélit au Comité directeur Mme\u00a0Anne Allain."
    assert [row.first_name for row in app.committees.officers(None)] == ["Anne"]


def open_club(window: MainWindow, home: Path) -> tuple[Club, MeetingsPage]:
    club = Club(bootstrap.new_association(home / "club.secretariat", window.settings))
    club.app.close_without_backup()
    open_on_blank_page(window, str(home / "club.secretariat"))
    club.app = window.context.opened
    window.go_to(MeetingRoute(club.meeting_id))
    settle(window)
    return club, window.findChildren(MeetingsPage)[0]


def test_board_reelected_at_its_first_recorded_assembly_needs_no_declaration(window: MainWindow, home: Path) -> None:
    club, page = open_club(window, home)
    club.name_first_officers()

    open_election_dialog(page, club.meeting_id)
    settle(window)
    (dialog,) = (child for child in window.findChildren(FactDialog) if child.isVisible())

    def click(parent: QWidget, text: str) -> None:
        (target,) = (part for part in parent.findChildren(QAbstractButton) if part.isVisible() and part.text() == text)
        target.click()

    click(dialog.form.fields["committee_id"], "Conseil d’administration")
    click(dialog, "Tous réélus")
    dialog.form.fields["person_0"].control.setText("Denise Roy")
    click(dialog.form.fields["result_0"], "Réélu(e)")
    settle(window)
    submit_fact_dialog(lambda: settle(window))

    # Opening the election again and saving it changes nothing.
    (election,) = club.app.voting.elections(club.meeting_id)
    open_election_dialog(page, club.meeting_id, f"election {election.id}")
    submit_fact_dialog(lambda: settle(window))

    names = "M. Bruno Caron, Mme Denise Roy et Mme Alice Zola"
    assert club.statement() == f"L’assemblée réélit au conseil d’administration {names}."
    assert club.officers() == {"Alice": "Présidente", "Bruno": "Trésorier et secrétaire", "Denise": "Administratrice"}
    assert club.changes_to_declare() == []
    tasks = club.app.minute_book.post_meeting_tasks(club.meeting_id)
    assert tasks.deadline is None
    assert not tasks.lacks_offices


def test_a_board_is_reelected_with_its_offices_only_on_request_whatever_the_last_election_did(
    window: MainWindow, home: Path
) -> None:
    club, page = open_club(window, home)
    club.name_first_officers()

    def reelect(meeting_id: int, button_text: str) -> str:
        open_election_dialog(page, meeting_id)
        settle(window)
        (dialog,) = (child for child in window.findChildren(FactDialog) if child.isVisible())
        for text in ("Conseil d’administration", button_text):
            next(part for part in dialog.findChildren(QAbstractButton) if part.text() == text).click()
        settle(window)
        submit_fact_dialog(lambda: settle(window))
        return club.statement(meeting_id)

    assert "Alice Zola comme présidente" in reelect(club.meeting_id, "Tous réélus aux mêmes fonctions")
    assert "comme" not in reelect(club.add_meeting(club.day + timedelta(days=5)), "Tous réélus")
    assert club.officers() == {"Alice": "Présidente", "Bruno": "Trésorier et secrétaire"}


def test_a_feminine_title_is_printed_as_typed_without_a_civility(window: MainWindow, home: Path) -> None:
    club = Club(bootstrap.new_association(home / "club.secretariat", Settings(actor="Catherine Bertin")))
    club.app.close_without_backup()
    open_on_blank_page(window, str(home / "club.secretariat"))
    window.go_to(MeetingRoute(club.meeting_id))
    settle(window)
    page = window.findChildren(MeetingsPage)[0]
    club.app = page.context.opened

    open_election_dialog(page, club.meeting_id)
    settle(window)
    (dialog,) = (child for child in window.findChildren(FactDialog) if child.isVisible())
    dialog.form.fields["person_0"].control.setText("Camille Morel")
    submit_fact_dialog(lambda: settle(window), office_0="présidente")

    assert "Camille Morel comme présidente" in club.statement()
    assert club.officers() == {"Camille": "Présidente"}
    assert ("Camille Morel", "Présidente") in club.signatories()


def test_reelecting_a_large_board_brings_the_vote_into_view(
    window: MainWindow, home: Path, user: SimulatedUser
) -> None:
    app = bootstrap.new_association(home / "club.secretariat", Settings(actor="Catherine Bertin"))
    create_club(app)
    names = ("Arnal", "Cabrol", "Fabre", "Granier", "Hugon", "Maurel", "Ollier", "Pujol", "Vidal")
    officers = tuple((MandateFunction.MEMBER, add_person(app, f"Claude {name}")) for name in names)
    enter_officers(app, officers)
    meeting_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=None))
    app.close_without_backup()

    open_on_blank_page(window, str(home / "club.secretariat"))
    window.resize(1366, 740)
    window.go_to(MeetingRoute(meeting_id, MeetingStep.MINUTES))
    settle(window)
    open_election_dialog(window.findChildren(MeetingsPage)[0], meeting_id)
    settle(window)
    (dialog,) = (child for child in window.findChildren(FactDialog) if child.isVisible())
    unanimous = dialog.form.fields["is_unanimous"].control
    assert unanimous.visibleRegion().isEmpty()

    user.click(next(child for child in dialog.findChildren(QPushButton) if child.text() == "Tous réélus"))
    user.wait(600)

    assert unanimous.visibleRegion().boundingRect() == unanimous.rect()
    dialog.reject()


def test_reelecting_everybody_leaves_out_a_director_who_left_and_asks_about_him(window: MainWindow, home: Path) -> None:
    club, page = open_club(window, home)
    club.name_first_officers()
    club.app.members.change_state(ChangeState(party_id=club.bruno, state=State.RESIGNED, since=club.day - timedelta(1)))

    open_election_dialog(page, club.meeting_id)
    settle(window)
    (dialog,) = (child for child in window.findChildren(FactDialog) if child.isVisible())
    for text in ("Conseil d’administration", "Tous réélus aux mêmes fonctions"):
        next(part for part in dialog.findChildren(QAbstractButton) if part.text() == text).click()
    settle(window)
    dialog.submit()
    settle(window)

    (table,) = window.findChildren(ElectedBoardDialog)
    assert table.form.value(f"seat_of_{club.bruno}") is None
    assert table.form.value(f"seat_of_{club.alice}") is not None

    table.form.get_seat_field(f"of_{club.bruno}").set_value(Seat.NONE)
    table.submit()
    settle(window)
    assert club.officers() == {"Alice": "Présidente"}
    assert "Bruno Caron comme" not in club.statement()

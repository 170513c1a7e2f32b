"""Test who stays, enters and leaves at an election."""

from datetime import timedelta

import pytest

from secretariat import bootstrap
from secretariat.core.locale_formatting import format_short_date
from secretariat.core.workstation_settings import Settings
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.commands import SaveBoard
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.committees.ui.shared.mandate_columns import build_mandate_columns
from secretariat.features.meetings.commands import SaveMeeting
from secretariat.features.meetings.models.voting import Election
from secretariat.features.meetings.voting.commands import StatedCandidate
from secretariat.features.meetings.voting.queries.elections import SHARING_KEY
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.office_elections import Club


@pytest.fixture
def club(app):
    return Club(app)


def enter_board(club, presidency=Office.PRESIDENT):
    enter_officers(club.app, ((presidency, club.alice), (Office.TREASURER, club.bruno)), seat=Seat.BOTH)
    enter_officers(club.app, ((Office.MEMBER, club.denise), (Office.MEMBER, club.etienne)), seat=Seat.BOARD)


@pytest.mark.parametrize("office", [Office.CO_PRESIDENT, Office.VICE_PRESIDENT])
def test_a_second_holder_of_an_office_that_is_often_shared_marks_the_first_who_stays(club, office):
    enter_board(club, office)
    title = club.officers()["Alice"]

    election_id = club.elect((office, club.denise))

    assert club.list_undecided(election_id) == {club.alice}
    assert club.officers()["Alice"] == club.officers()["Denise"] == title
    assert club.seats(CommitteeKind.BUREAU) == ["Alice", "Bruno", "Denise"]


@pytest.mark.parametrize("presidency", [Office.PRESIDENT, Office.CO_PRESIDENT])
def test_replaced_officers_leave_the_bureau_and_keep_their_seats_on_the_board(club, presidency):
    enter_board(club, presidency)

    election_id = club.elect((Office.PRESIDENT, club.denise), (Office.TREASURER, club.etienne))

    assert not club.list_undecided(election_id)
    assert club.seats(CommitteeKind.BUREAU) == ["Denise", "Étienne"]
    assert club.seats() == ["Alice", "Bruno", "Denise", "Étienne"]
    assert all(name in club.statement() for name in ("Alice Zola", "Bruno Caron", "quitte"))


def test_the_minutes_say_who_leaves_the_bureau_when_the_board_is_elected_with_its_offices(club):
    enter_board(club)

    club.elect((Office.PRESIDENT, club.denise), committee_id=CommitteeKind.BOARD)

    assert "Alice Zola (présidente) quitte le bureau" in club.statement()


def test_a_shared_office_has_two_holders_who_both_sign(club):
    enter_board(club)

    club.elect((Office.TREASURER, club.denise), sharing_ids=frozenset({club.bruno}))

    assert "quitte" not in club.statement()
    treasurers = {row.name for row in club.app.association.signers() if row.title.startswith("Trésori")}
    assert treasurers == {"Bruno Caron", "Denise Roy"}


@pytest.mark.parametrize("kind", [CommitteeKind.BOARD, CommitteeKind.BUREAU])
def test_an_elected_co_treasurer_marks_the_treasurer_who_stays_and_signs_too(club, kind):
    enter_board(club)
    candidate = StatedCandidate(person=club.denise, offices=(Office.TREASURER,), title="Co-trésorière")

    election_id = club.elect(committee_id=kind, candidates=(candidate,))

    assert club.list_undecided(election_id) == {club.bruno}
    assert "quitte" not in club.statement()
    signers = {(row.name, row.title) for row in club.app.association.signers()}
    assert signers >= {("Bruno Caron", "Trésorier"), ("Denise Roy", "Co-trésorière")}


@pytest.mark.parametrize("seat", [Seat.BOTH, Seat.BUREAU])
def test_a_treasurer_who_is_joined_by_a_co_treasurer_keeps_the_date_on_which_he_took_office(club, seat):
    took_office_on = club.day - timedelta(days=200)
    line = BoardLine(person=club.bruno, seat=seat, offices=(Office.TREASURER,))
    club.app.committees.save_board(SaveBoard(lines=(line,), changed_on=took_office_on))

    club.elect(candidates=(StatedCandidate(person=club.denise, offices=(Office.TREASURER,), title="Co-trésorière"),))

    since = next(column for column in build_mandate_columns(lambda: club.day) if column.key == "since")
    with club.app.store.read() as unit:
        rows = [row for row in load_mandate_rows(unit.session, club.day) if row.is_in_office_after(club.day)]
    assert {(row.person_id, since.text(row)) for row in rows} == {
        (club.bruno, format_short_date(took_office_on)),
        (club.denise, format_short_date(club.day)),
    }


def test_a_co_treasurer_who_is_entered_by_hand_joins_the_treasurer(club):
    enter_board(club)
    line = BoardLine(person=club.denise, seat=Seat.BOTH, offices=(Office.TREASURER,), title="Co-trésorière")

    club.app.committees.save_board(SaveBoard(lines=(line,), changed_on=club.day))

    signers = {(row.name, row.title) for row in club.app.association.signers()}
    assert signers >= {("Bruno Caron", "Trésorier"), ("Denise Roy", "Co-trésorière")}


@pytest.mark.parametrize("kind", [CommitteeKind.BOARD, CommitteeKind.BUREAU])
def test_any_election_asks_whether_a_director_who_left_the_association_stays(club, clock, kind):
    enter_board(club)
    club.app.members.change_state(ChangeState(party_id=club.etienne, state=State.RESIGNED, since=club.app.today))
    clock.instant += timedelta(days=30)
    meeting_id = club.add_meeting(club.app.today)

    election_id = club.elect((Office.PRESIDENT, club.denise), committee_id=kind, meeting_id=meeting_id)

    assert club.list_undecided(election_id) == {club.etienne}
    club.let_undecided_go(election_id)
    assert not club.list_undecided(election_id)
    clock.instant += timedelta(days=1)  # A seat that nobody takes over is held until the end of its last day.
    assert club.seats() == ["Alice", "Bruno", "Denise"]


def test_an_answer_cannot_unseat_a_winner(club):
    enter_board(club)

    election_id = club.elect((Office.PRESIDENT, club.denise), board_seats={club.denise: False})

    assert club.officers()["Denise"] == "Présidente"
    outcomes = club.app.voting.preview_board(club.load_command(election_id)).outcomes
    assert [row.choices for row in outcomes if row.is_elected] == [(Seat.BOTH,)]


def test_offices_wait_for_the_election_of_the_bureau_on_a_later_day(club):
    enter_board(club)
    club.elect_board(club.alice, club.bruno, club.denise, club.etienne)
    later_on = club.day + timedelta(days=5)

    club.elect((Office.PRESIDENT, club.denise), meeting_id=club.add_meeting(later_on, MeetingKind.BOARD))

    assert club.officers(club.day)["Alice"] == "Présidente"
    assert club.officers(later_on)["Alice"] == "Administratrice"
    assert club.changes_to_declare() == [later_on]


def test_the_election_of_the_bureau_does_not_offer_an_officer_who_just_left_the_board(club):
    enter_board(club, Office.CO_PRESIDENT)
    club.elect_board(club.bruno, club.denise, club.etienne, board_seats={club.alice: False})

    bureau = club.app.voting.election_choices(club.meeting_id, None, None).committees[0]

    assert [member.name for member in bureau.members] == ["Bruno Caron"]


def test_an_officer_whom_a_second_vote_gives_another_office_does_not_leave(club):
    enter_board(club)
    club.elect((Office.PRESIDENT, club.denise))
    club.elect((Office.SECRETARY, club.alice))

    assert club.officers()["Alice"] == "Secrétaire"
    assert "quitte le bureau" not in club.statement()


def test_an_election_of_an_earlier_version_keeps_its_effect_when_its_meeting_moves(club):
    enter_board(club, Office.CO_PRESIDENT)
    election_id = club.elect((Office.CO_PRESIDENT, club.denise), staying_ids=frozenset({club.alice}))
    with club.app.store.write("Earlier version") as unit:
        election = unit.get(Election, election_id)
        election.stated = {key: value for key, value in election.stated.items() if key != SHARING_KEY}

    day = club.day - timedelta(days=2)
    club.app.meetings.save_meeting(
        SaveMeeting(meeting_id=club.meeting_id, kind=MeetingKind.ORDINARY, held_on=day, starts=None)
    )

    assert club.officers()["Alice"] == "Administratrice"
    assert club.seats(CommitteeKind.BUREAU) == ["Alice", "Bruno", "Denise"]


@pytest.fixture
def closed_club(tmp_path):
    """Return a club with a co-president, in a file that no window holds."""
    club = Club(bootstrap.new_association(tmp_path / "club.secretariat", Settings()))
    enter_board(club, Office.CO_PRESIDENT)
    club.reference = club.app.meetings.detail(club.meeting_id).reference
    club.app.close_without_backup()
    return club


def elect_by_command(club, tmp_path, run, *options):
    """Elect a second co-president, and return what the command gave and then the officers."""
    path = tmp_path / "club.secretariat"
    result = run("--db", path, "offices", club.reference, "elect", "--co-president", "Denise Roy", *options)
    club.app = bootstrap.open_association(str(path), Settings())
    officers = club.officers()
    club.app.close_without_backup()
    return result, officers


@pytest.mark.parametrize(
    ("option", "title"),
    [("", "Co-présidente"), ("--stays", "Co-présidente"), ("--stays-on-board", "Administratrice"), ("--leaves", None)],
)
def test_the_command_names_an_undecided_officer_unless_it_is_told_her_fate(closed_club, tmp_path, run, option, title):
    result, officers = elect_by_command(closed_club, tmp_path, run, *([option, "Alice Zola"] if option else []))

    assert result.code == 0, result.err
    assert ("--leaves" in result.out and "Alice Zola" in result.out) == (not option)
    assert officers.get("Alice") == title


def test_the_command_refuses_that_a_winner_leaves(closed_club, tmp_path, run):
    result, officers = elect_by_command(closed_club, tmp_path, run, "--leaves", "Denise Roy")

    assert "contredit le vote" in result.err
    assert officers["Denise"] == "Administratrice"

"""Test the changes of the board that are entered by hand, and their correction."""

from datetime import timedelta

import pytest

from secretariat.core.errors import UserError
from secretariat.core.field_copying import copy_fields
from secretariat.core.questions import answering
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.commands import RecordDeclaration, SaveBoard, SaveCommittee, SaveMandate
from secretariat.features.committees.mandate_checks import CoOptionForbiddenError
from secretariat.features.committees.rules import CommitteeKind, MandateOrigin, SignaturePower
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.office_elections import Club

FIRST_BOARD = {"Alice": "Présidente", "Bruno": "Trésorier", "Denise": "Administratrice"}
WEEK = timedelta(days=7)


@pytest.fixture
def club(app):
    club = Club(app)
    enter_officers(app, ((Office.PRESIDENT, club.alice), (Office.TREASURER, club.bruno)), seat=Seat.BOTH)
    enter_officers(app, ((Office.MEMBER, club.denise),), seat=Seat.BOARD)
    return club


def change(club, *lines):
    club.app.committees.save_board(SaveBoard(lines=lines, changed_on=club.day))


def officer(person, *offices, **fields):
    return BoardLine(person=person, seat=Seat.BOTH, offices=offices, **fields)


def correct(club, person_id, **values):
    """Correct a person's latest mandate in the bureau, as its editor does."""
    rows = [row for row in club.app.committees.mandates() if row.person_id == person_id]
    row = max(rows, key=lambda row: (row.committee_kind is CommitteeKind.BUREAU, row.starts_on))
    command = copy_fields(SaveMandate, row, mandate_id=row.id, title=row.given_title, new_person="", **values)
    club.app.committees.save_mandate(command)


def test_a_board_entered_in_two_steps_declares_nothing(club):
    assert club.officers() == FIRST_BOARD
    assert club.changes_to_declare() == []


def test_a_promoted_member_replaces_the_holder_who_keeps_his_seat_on_the_board(club):
    change(club, officer(club.denise, Office.TREASURER))

    assert club.officers() == FIRST_BOARD | {"Bruno": "Administrateur", "Denise": "Trésorière"}
    assert club.seats(CommitteeKind.BUREAU) == ["Alice", "Denise"]
    assert club.officers(club.day - WEEK) == FIRST_BOARD
    assert club.changes_to_declare() == [club.day]

    club.app.undo()
    assert club.officers() == FIRST_BOARD


def test_a_promoted_officer_gives_up_his_former_office(club):
    change(club, officer(club.bruno, Office.PRESIDENT))

    assert club.officers() == FIRST_BOARD | {"Bruno": "Président", "Alice": "Administratrice"}


@pytest.mark.parametrize("office", [Office.PRESIDENT, Office.CO_PRESIDENT])
def test_those_who_share_the_presidency_both_sign(club, office):
    change(club, officer("Paul Neuf", office), officer(club.alice, Office.PRESIDENT))

    assert {name for name, _title in club.signatories()} == {"Alice Zola", "Paul Neuf"}


def test_a_second_change_on_the_same_day_leaves_no_trace_of_the_first(club):
    before = club.app.committees.mandates()
    change(club, officer(club.etienne, Office.PRESIDENT))

    change(club, BoardLine(person=club.etienne), officer(club.alice, Office.PRESIDENT))

    after = club.app.committees.mandates()
    assert [(row.id, row.ended_on) for row in after] == [(row.id, row.ended_on) for row in before]


def test_a_signing_power_is_given_from_the_date_of_the_change(club):
    change(club, officer(club.bruno, Office.TREASURER, signature=SignaturePower.JOINT))

    powers = [club.app.committees.officers(day)[1].signature for day in (club.day - WEEK, club.day)]
    assert powers == [None, SignaturePower.JOINT]
    assert club.changes_to_declare() == []


def test_a_co_option_is_stored_with_its_end_unless_the_statutes_forbid_it(club):
    end = club.day + 30 * WEEK
    line = BoardLine(person=club.etienne, seat=Seat.BOARD, origin=MandateOrigin.CO_OPTED, planned_end_on=end)
    with pytest.raises(CoOptionForbiddenError):
        change(club, line)

    rule = SetStatute(meeting_kind=MeetingKind.BOARD, name="co_option_allowed", value=True, effective_on=club.day)
    club.app.association.set_statute(rule)
    change(club, line)
    assert line in club.app.committees.board_lines(club.day)


def test_correcting_a_successors_date_moves_the_departure_and_the_declaration(club):
    change(club, officer(club.etienne, Office.PRESIDENT))
    club.app.committees.record_declaration(RecordDeclaration(changed_on=club.day, declared_on=club.app.today))

    correct(club, club.etienne, starts_on=club.day + WEEK)

    assert club.officers(club.day + timedelta(days=1)) == FIRST_BOARD
    assert club.signatories() == [("Étienne Abeille", "Président")]
    declarations = [(row.changed_on, row.declared_on) for row in club.app.committees.declarations()]
    assert declarations == [(club.day + WEEK, club.app.today)]


def test_the_date_of_one_mandate_can_be_corrected_alone(club):
    change(club, *(BoardLine(person=person, seat=Seat.BOARD) for person in (club.etienne, club.camille)))

    with answering(lambda _question: True):
        correct(club, club.etienne, starts_on=club.day + WEEK)

    assert club.changes_to_declare() == [club.day + WEEK, club.day]


def test_a_moved_change_keeps_the_length_of_the_usual_term(app):
    club = Club(app)
    app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, term_months=12))
    change(club, BoardLine(person=club.alice, seat=Seat.BOARD))
    (before,) = app.committees.mandates()

    app.committees.move_change(club.day, club.day - WEEK)

    assert [row.planned_end_on for row in app.committees.mandates()] == [before.planned_end_on - WEEK]


def test_a_correction_cannot_give_an_office_a_second_holder(club):
    with pytest.raises(UserError, match="Alice Zola"):
        correct(club, club.denise, function=Office.PRESIDENT)


@pytest.mark.parametrize(
    "action",
    [
        lambda club: club.app.committees.move_change(club.day, club.day + WEEK),
        lambda club: correct(club, club.denise, starts_on=club.day + WEEK),
        lambda club: correct(club, club.denise, function=Office.SECRETARY),
        lambda club: correct(club, club.alice, ended_on=None),
        lambda club: change(club, officer(club.etienne, Office.PRESIDENT)),
    ],
    ids=["its date", "an arrival", "an office", "a departure", "a winner"],
)
def test_what_an_election_decided_is_corrected_only_in_its_minutes(club, action):
    club.elect((Office.PRESIDENT, club.denise))

    with pytest.raises(UserError, match="procès-verbal"):
        action(club)


def test_the_question_of_who_signs_suggests_nobody_dead(club):
    club.app.members.change_state(ChangeState(party_id=club.etienne, state=State.DECEASED, since=club.app.today))

    assert club.etienne not in {choice.value for choice in club.app.association.signer_question().people}

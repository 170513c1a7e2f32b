"""Test what an election does to the people in office whose mandates have no end date."""

from datetime import timedelta

import pytest

from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.meetings.voting.commands import StatedCandidate
from tests.helpers.services.office_elections import Club

YEAR = timedelta(days=365)


@pytest.fixture
def club(app):
    return Club(app)


def elect_first_board(club):
    club.elect_board(club.alice, club.bruno, club.etienne, club.denise, meeting_id=club.add_meeting(club.day - YEAR))


def elect_first_bureau(club):
    officers = ((Office.PRESIDENT, club.alice), (Office.TREASURER, club.bruno), (Office.SECRETARY, club.etienne))
    club.elect(*officers, meeting_id=club.add_meeting(club.day - YEAR))


def test_a_counted_renewal_marks_the_loser_and_who_did_not_stand(club):
    elect_first_board(club)
    scores = {club.alice: 12, club.denise: 12, club.camille: 11, club.bruno: 1}
    candidates = tuple(StatedCandidate(person=person, votes=(votes,)) for person, votes in scores.items())

    election_id = club.elect(committee_id=CommitteeKind.BOARD, candidates=candidates, seats=3)

    assert club.list_undecided(election_id) == {club.bruno, club.etienne}


@pytest.mark.parametrize("has_vacancy", [False, True])
def test_a_member_whom_a_renewal_leaves_out_stays_until_her_row_is_answered(club, has_vacancy):
    elect_first_board(club)
    newcomers = () if has_vacancy else (club.camille,)
    election_id = club.elect_board(club.alice, club.etienne, club.denise, *newcomers, seats=4)
    assert "Bruno" in club.seats()

    club.let_undecided_go(election_id)

    assert "Bruno" not in club.seats()
    assert "M. Bruno Caron quitte ses fonctions." in club.statement()


def test_a_member_who_is_kept_is_not_marked_again(club):
    elect_first_board(club)
    election_id = club.elect_board(club.alice, club.etienne, club.denise, staying_ids=frozenset({club.bruno}))

    assert not club.list_undecided(election_id)
    assert "Bruno" in club.seats()


def test_a_by_election_marks_only_the_member_who_lost(club):
    elect_first_board(club)
    candidates = (StatedCandidate(person=club.camille), StatedCandidate(person=club.bruno, is_elected=False))

    assert club.list_undecided(club.elect(committee_id=CommitteeKind.BOARD, candidates=candidates)) == {club.bruno}


def test_a_partial_election_marks_nobody(club):
    elect_first_board(club)

    assert not club.list_undecided(club.elect_board(club.alice, club.camille))
    assert len(club.seats()) == 5


def test_a_renewal_of_the_bureau_marks_the_officer_whom_it_leaves_out(club):
    elect_first_bureau(club)
    officers = ((Office.PRESIDENT, club.alice), (Office.TREASURER, club.bruno), (Office.VICE_PRESIDENT, club.denise))

    assert club.list_undecided(club.elect(*officers)) == {club.etienne}


def test_an_officer_who_loses_the_vote_for_another_office_keeps_his_own(club):
    elect_first_bureau(club)
    winner = StatedCandidate(person=club.denise, offices=(Office.PRESIDENT,))
    loser = StatedCandidate(person=club.etienne, offices=(Office.PRESIDENT,), is_elected=False)
    club.elect(candidates=(winner, loser))

    assert club.officers()["Étienne"] == "Secrétaire"


def test_filling_vacant_offices_marks_nobody(club):
    club.name_first_officers()

    assert not club.list_undecided(
        club.elect((Office.VICE_PRESIDENT, club.denise), (Office.DEPUTY_TREASURER, club.etienne))
    )


def test_a_first_board_that_includes_an_officer_marks_the_other_officers(club):
    club.name_first_officers()

    assert club.list_undecided(club.elect_board(club.alice, club.etienne, club.denise)) == {club.bruno}


def test_a_first_board_elected_beside_the_officers_marks_nobody(club):
    club.name_first_officers()

    assert not club.list_undecided(club.elect_board(club.camille, club.etienne, club.denise))
    assert len(club.seats()) == 5

"""Test elections by approval and by list: their counts, undo, minutes and ballot papers."""

from __future__ import annotations

import io
from dataclasses import replace

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.commands import RecordRound, SaveCandidate
from secretariat.features.meetings.voting.service.service_base import VoteStateError
from secretariat.features.meetings.voting.service.slate_votes import InvalidSlateError
from secretariat.features.meetings.voting.service.vote_reset import VotesAlreadyCountedError
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.services.minutes_votes import written
from tests.helpers.services.voting_elections import add_election, stand
from tests.helpers.services.voting_sample import VotingSample, add_resolution, board_in_session
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.gate


def read_first_ballot_page(board: VotingSample, election: int = 0) -> str:
    file = io.BytesIO()
    if election:
        board.app.minutes.print_ballots(election, file)
    else:
        board.app.minutes.print_resolution_ballots(board.meeting, file)
    return " ".join(texts(file.getvalue())[0].split())


def test_approval_election_counts_votes_for_and_against_each_candidate(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, candidates_approved=True)
    election = add_election(board, seats=3)
    hugo, léa, noé = stand(board, election, "Hugo", "Léa", "Noé")
    assert read_first_ballot_page(board, election).count("Oui Non") == 12  # four ballots of three candidates

    # Two workstations change different figures of the same count, and both changes are kept.
    round_ = app.voting.open_round(election)
    counts = RecordRound(round_id=round_, ballot_count=17, votes={hugo: 8, léa: 15, noé: 7}, against={hugo: 1, noé: 9})
    app.voting.record_round(counts)
    app.voting.record_round(replace(counts, against={hugo: 2, noé: 9}, before=counts))
    app.voting.record_round(replace(counts, against={hugo: 1, noé: 10}, before=counts))

    # The kind of election can no longer change once votes are counted.
    with pytest.raises(VotesAlreadyCountedError):
        app.voting.set_election_kind(election, ElectionKind.TOGETHER)

    app.voting.close_round(round_)
    with pytest.raises(VoteStateError):
        app.voting.set_election_kind(election, ElectionKind.SEVERAL, starts_again=True)
    assert len(app.voting.close_election(election, leaves_vacant=True)) == 2

    text = written(app, board.meeting)
    assert "| 7 | 10 | non élu |" in text
    assert "Guérin (15 oui, 0 non) et " in text
    assert "(8 oui, 2 non). Un poste reste vacant." in text


def test_a_whole_list_is_elected_by_one_vote_which_gives_the_mandates(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = assert_undoable(app, lambda: add_election(board, CommitteeKind.BUREAU, term_months=36))
    stand(board, election, "Hugo", "Léa")
    app.voting.open_round(election)

    # Switching to one vote on the whole list replaces the open round by a resolution.
    assert_undoable(app, lambda: app.voting.set_election_kind(election, ElectionKind.TOGETHER))
    vote = app.voting.resolutions(board.meeting)[-1]
    assert vote.number == 2
    assert vote.election_id == election
    assert app.voting.election(election).round_rows == ()
    assert "Un seul vote pour tous" in read_first_ballot_page(board, election)
    with pytest.raises(VoteStateError):
        app.voting.open_round(election)

    # Nobody joins the list once its vote is open.
    app.voting.open_vote(vote.id)
    with pytest.raises(VoteStateError):
        stand(board, election, "Noé")

    board.vote(13, 2, 2, resolution=vote.id)
    assert_undoable(app, lambda: app.voting.proclaim(vote.id))
    row = app.voting.election(election)
    assert row.is_closed
    assert [bool(candidate.mandate_id) for candidate in row.candidates] == [True, True]

    expected = (
        "Les deux candidats sont **élus** ensemble par 13 voix pour, 2 contre et 2 abstentions. Les mandats prennent"
    )
    assert written(app, board.meeting).count(expected) == 1
    assert row.ends_on is not None
    assert row.ends_on.year == clock.instant.year + 3


def test_list_vote_needs_a_valid_slate_and_becomes_an_approval_election_if_rejected(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, kind=ElectionKind.TOGETHER)
    add_resolution(app, board.meeting, "Pouvoirs")

    # Changing the kind removes the list's resolution, and leaves no gap in the numbers.
    app.voting.set_election_kind(election, ElectionKind.APPROVAL)
    assert [resolution.number for resolution in app.voting.resolutions(board.meeting)] == [1, 2]

    # The list needs candidates, no more than there are seats, and all of them known people.
    app.voting.set_election_kind(election, ElectionKind.TOGETHER)
    vote = app.voting.resolutions(board.meeting)[-1].id
    with pytest.raises(InvalidSlateError, match="candidat"):
        app.voting.open_vote(vote)

    *_others, noé = stand(board, election, "Hugo", "Léa", "Noé")
    with pytest.raises(InvalidSlateError, match="plus de candidats"):
        app.voting.open_vote(vote)
    with pytest.raises(InvalidSlateError, match="aucune liste"):
        app.voting.set_election_kind(election, ElectionKind.LIST)

    app.voting.withdraw_candidate(noé)
    stranger = app.voting.save_candidate(SaveCandidate(election_id=election, name="Inconnu"))
    with pytest.raises(InvalidSlateError, match="Inconnu"):
        app.voting.open_vote(vote)

    # A valid list that is rejected leaves the candidates to be approved one by one.
    app.voting.withdraw_candidate(stranger)
    app.voting.open_vote(vote)
    board.vote(7, 10, resolution=vote)
    app.voting.proclaim(vote)
    assert app.voting.election(election).kind is ElectionKind.APPROVAL
    app.voting.open_round(election)


def test_minutes_name_competing_lists(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, kind=ElectionKind.LIST)
    (hugo,) = stand(board, election, "Hugo", list_name="Élan")
    léa, _noé = stand(board, election, "Léa", "Noé", list_name="Cap")
    round_ = app.voting.open_round(election)
    app.voting.record_round(RecordRound(round_id=round_, ballot_count=17, votes={hugo: 5, léa: 12}))
    app.voting.close_round(round_)

    text = written(app, board.meeting)
    assert "Liste « Cap » : " in text
    assert "| Cap | 12 |" in text

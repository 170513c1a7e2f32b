"""Other ways to vote than for or against: recorded, undone, told in the minutes, printed as ballots."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.voting.commands import RecordRound, SaveCandidate, SaveResolution
from secretariat.features.meetings.voting.rules.enums import ElectionKind, ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import NotOnBallotError, VoteQuestion
from secretariat.features.meetings.voting.service.base_and_state_checks import VoteStateError
from secretariat.features.meetings.voting.service.election_results import InvalidSlateError
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import (
    TooManyVotesError,
    UnsettledTieError,
    VoteCountMismatchError,
)
from secretariat.features.meetings.voting.service.vote_reset import VotesAlreadyCountedError
from secretariat.features.meetings.voting.service.voting_method_and_ties import TieSettlementError
from tests.helpers.pdf.pdf_samples import texts
from tests.helpers.rules.voting_methods import mentions, versions
from tests.helpers.services.minutes_votes import written
from tests.helpers.services.voting_colleges import by_college
from tests.helpers.services.voting_colleges import count as count_colleges
from tests.helpers.services.voting_elections import add_election, stand
from tests.helpers.services.voting_methods import HOURS, VERSIONS, count, opened
from tests.helpers.services.voting_sample import VotingSample, add_resolution, board_in_session
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.slow  # whole meetings


def first_page(board: VotingSample, election: int = 0) -> str:
    file, writing = io.BytesIO(), board.app.minutes
    writing.print_ballots(election, file) if election else writing.print_resolution_ballots(board.meeting, file)
    return " ".join(texts(file.getvalue())[0].split())


def test_a_version_is_retained_and_never_called_against(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    assert_undoable(app, lambda: app.voting.set_question(board.resolution, VERSIONS))
    assert first_page(board).count("Version B : Deux *collèges*.") == 4
    app.voting.open_vote(board.resolution)
    with pytest.raises(NotOnBallotError):
        board.vote(17)
    with pytest.raises(VoteStateError):
        app.voting.set_method(board.resolution, VoteProcedure.ROLL_CALL)
    count(board, versions(3, 12, 3))
    with pytest.raises(TooManyVotesError):
        app.voting.proclaim(board.resolution)
    assert_undoable(app, lambda: count(board, versions(3, 10, 2, abstention_count=2)))
    assert assert_undoable(app, lambda: app.voting.proclaim(board.resolution)).is_adopted
    text = written(app, board.meeting)
    assert r"**Version B** : Deux \*collèges\*." in text
    assert "La version B est **retenue** par 10 voix, contre 3 pour A et 2 pour C ; 2 abstentions." in text


def test_a_second_round_and_a_final_vote_are_all_told(app: Application, clock: FixedClock) -> None:
    board = opened(app, clock, replace(VERSIONS, has_final_vote=True))
    count(board, versions(6, 8, 3))
    assert_undoable(app, lambda: app.voting.proclaim(board.resolution))
    detail = app.voting.vote_detail(board.resolution)
    assert (detail.resolution.state, detail.resolution.stage.letters) == (ResolutionState.OPEN, "AB")
    assert detail.tally == VoteTally()
    assert "Version C" not in first_page(board)
    with pytest.raises(NotOnBallotError):
        count(board, versions(6, 8, 3))
    clock.instant += timedelta(minutes=5)
    count(board, versions(9, 8))
    app.voting.proclaim(board.resolution)
    board.vote(15, 2)
    app.voting.proclaim(board.resolution)
    assert (
        "**Premier tour**. 17 voix peuvent s’exprimer. Aucune version n’obtient les 9 voix requises (6 pour A, 8 pour B"
        " et 3 pour C). Un autre tour a lieu entre B et A. **Deuxième tour**. 17 voix peuvent s’exprimer. La version A"
        " est **retenue** par 9 voix, contre 8 pour B. **Vote final sur la version A**."
        " Résolution **adoptée** par 15 voix pour et 2"
    ) in written(app, board.meeting)


def test_counted_votes_are_dropped_on_purpose_only(app: Application, clock: FixedClock) -> None:
    board = opened(app, clock, VERSIONS)
    count(board, versions(6, 8, 3))
    app.voting.set_question(board.resolution, replace(VERSIONS, has_final_vote=True))
    for other in (HOURS, VoteQuestion(), replace(VERSIONS, proposals=VERSIONS.proposals[::-1])):
        with pytest.raises(VotesAlreadyCountedError):
            app.voting.set_question(board.resolution, other)
    assert_undoable(app, lambda: app.voting.set_question(board.resolution, HOURS, starts_again=True))
    assert app.voting.vote_detail(board.resolution).counts == ()


def test_mentions_are_told_with_their_table_and_a_perfect_tie_is_drawn(app: Application, clock: FixedClock) -> None:
    board = opened(app, clock, HOURS)
    page = first_page(board)
    assert (page.count("Très bien"), page.count("Une proposition sans mention compte comme « À rejeter ».")) == (12, 4)
    good, poor = (5, 6, 3, 2, 1), (1, 2, 3, 5, 6)
    count(board, mentions(good, (5, 4, 3, 2, 1), poor))
    with pytest.raises(VoteCountMismatchError, match="Il reste 2 voix à saisir"):
        app.voting.proclaim(board.resolution, explanation="Deux bulletins perdus")
    with pytest.raises(TieSettlementError):
        app.voting.settle_tie(board.resolution)
    count(board, mentions(good, good, poor))
    with pytest.raises(UnsettledTieError):
        app.voting.proclaim(board.resolution)
    with pytest.raises(TieSettlementError):
        app.voting.settle_tie(board.resolution, "C")
    drawn = app.voting.settle_tie(board.resolution)
    with pytest.raises(TieSettlementError):
        app.voting.settle_tie(board.resolution)
    app.voting.proclaim(board.resolution)
    text = written(app, board.meeting)
    assert "| C | 1 | 2 | 3 | 5 | 6 | Insuffisant |" in text
    assert f"A et B étant à égalité, le tirage au sort les départage. La proposition {drawn} obtient la mention" in text


def test_the_chair_decides_between_equal_versions_where_statutes_say_so(app: Application, clock: FixedClock) -> None:
    board = opened(app, clock, replace(VERSIONS, proposals=("Ici.", "Là.")), casting_vote=True)
    count(board, versions(8, 8, abstention_count=1))
    with pytest.raises(TieSettlementError):
        app.voting.settle_tie(board.resolution)
    app.voting.settle_tie(board.resolution, "B")
    app.voting.proclaim(board.resolution)
    assert "A et B étant à égalité, la voix prépondérante d" in written(app, board.meeting)


def test_versions_are_weighed_by_college(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    app.voting.set_question(resolution, VERSIONS)
    detail = app.voting.vote_detail(resolution)
    votes = detail.colleges
    count_colleges(app, resolution, Entreprises=versions(0, votes["Entreprises"]), Écoles=versions(votes["Écoles"]))
    assert app.voting.proclaim(resolution).score == "2/3"
    assert "font 66,7 % pour B, 33,3 % pour A et 0 % pour C." in written(app, detail.resolution.meeting_id)


def test_the_way_is_set_beforehand_with_the_text(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.save_resolution(SaveResolution(meeting_id=board.meeting, title="Horaires", question=HOURS))
    assert app.voting.resolutions(board.meeting)[-1].question.mentions[0] == "Très bien"


def test_each_candidate_is_approved_where_the_statutes_say_so(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, candidates_approved=True)
    election = add_election(board, seats=3)
    hugo, léa, noé = stand(board, election, "Hugo", "Léa", "Noé")
    assert first_page(board, election).count("Oui Non") == 12
    round_ = app.voting.open_round(election)
    counts = RecordRound(round_id=round_, ballot_count=17, votes={hugo: 8, léa: 15, noé: 7}, against={hugo: 1, noé: 9})
    app.voting.record_round(counts)
    app.voting.record_round(replace(counts, against={hugo: 2, noé: 9}, before=counts))
    app.voting.record_round(replace(counts, against={hugo: 1, noé: 10}, before=counts))  # at another seat
    with pytest.raises(VotesAlreadyCountedError):
        app.voting.set_election_kind(election, ElectionKind.TOGETHER)
    app.voting.close_round(round_)
    with pytest.raises(VoteStateError):
        app.voting.set_election_kind(election, ElectionKind.SEVERAL, starts_again=True)
    assert len(app.voting.close_election(election, leaves_vacant=True)) == 2
    text = written(app, board.meeting)
    assert "| 7 | 10 | non élu |" in text
    assert "Guérin (15 oui, 0 non) et " in text
    assert "(8 oui, 2 non). Ces personnes acceptent leur mandat. Un siège reste vacant." in text


def test_a_whole_list_is_elected_by_one_vote_which_gives_the_mandates(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = assert_undoable(app, lambda: add_election(board, CommitteeKind.BUREAU, term_months=36))
    stand(board, election, "Hugo", "Léa")
    app.voting.open_round(election)
    assert_undoable(app, lambda: app.voting.set_election_kind(election, ElectionKind.TOGETHER))
    vote = app.voting.resolutions(board.meeting)[-1]
    assert (vote.number, vote.election_id, app.voting.election(election).round_rows) == (2, election, ())
    assert "Un seul vote pour tous" in first_page(board, election)
    with pytest.raises(VoteStateError):
        app.voting.open_round(election)
    with pytest.raises(VoteStateError):
        app.voting.set_question(vote.id, VERSIONS)
    app.voting.open_vote(vote.id)
    with pytest.raises(VoteStateError):
        stand(board, election, "Noé")
    board.vote(13, 2, 2, resolution=vote.id)
    assert_undoable(app, lambda: app.voting.proclaim(vote.id))
    row = app.voting.election(election)
    assert row.is_closed
    assert all(candidate.mandate_id for candidate in row.candidates)
    expected = (
        "Les deux candidats sont **élus** ensemble par 13 voix pour, 2 contre et 2 abstentions."
        " Ces personnes acceptent leur mandat. Les mandats prennent"
    )
    assert written(app, board.meeting).count(expected) == 1
    assert row.ends_on is not None
    assert row.ends_on.year == clock.instant.year + 3


def test_a_list_that_is_rejected_or_parted_is_voted_one_by_one(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, kind=ElectionKind.TOGETHER)
    add_resolution(app, board.meeting, "Pouvoirs")
    app.voting.set_election_kind(election, ElectionKind.APPROVAL)
    assert [resolution.number for resolution in app.voting.resolutions(board.meeting)] == [1, 2]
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
    app.voting.withdraw_candidate(stranger)
    app.voting.open_vote(vote)
    board.vote(7, 10, resolution=vote)
    app.voting.proclaim(vote)
    assert app.voting.election(election).kind is ElectionKind.APPROVAL
    app.voting.open_round(election)


def test_rival_lists_are_told_by_their_names(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    election = add_election(board, kind=ElectionKind.LIST)
    (hugo,), (léa, _noé) = (
        stand(board, election, "Hugo", list_name="Élan"),
        stand(board, election, "Léa", "Noé", list_name="Cap"),
    )
    round_ = app.voting.open_round(election)
    app.voting.record_round(RecordRound(round_id=round_, ballot_count=17, votes={hugo: 5, léa: 12}))
    app.voting.close_round(round_)
    text = written(app, board.meeting)
    assert "Liste « Cap » : " in text
    assert "| Cap | 12 |" in text

"""Other ways to vote than for or against: recorded, undone, told in the minutes, printed as ballots."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import timedelta

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.bodies.rules import BodyKind
from secretariat.meetings.voting.commands import RecordCounts, RecordRound, SaveCandidate, SaveResolution
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.questions import NotOnBallot, Question
from secretariat.meetings.voting.rules.words import ElectionKind, ResolutionState, VoteMethod, Way
from secretariat.meetings.voting.service.base import WrongStep
from secretariat.meetings.voting.service.together import ListUnfit
from secretariat.meetings.voting.service.votes import ChairUndecided, CountsDiffer, TooManyVotes
from secretariat.meetings.voting.service.ways import NoTie
from secretariat.meetings.voting.service.wiping import VotesCounted
from tests.documents.test_sitting_papers import texts
from tests.helpers.tables import assert_undoable
from tests.rules.test_ways import mentions, versions
from tests.services.test_minutes_votes import written
from tests.services.test_voting_colleges import by_college
from tests.services.test_voting_colleges import count as count_colleges
from tests.services.test_voting_elections import add_election, stand
from tests.services.voting_sample import Room, add_resolution, board_in_session

VERSIONS = Question(way=Way.VERSIONS, proposals=("Trois collèges.", "Deux *collèges*.", "Un seul collège."))
HOURS = Question(way=Way.MENTIONS, proposals=("7 h à 20 h", "7 h à 22 h", "Avec un badge"))


def opened(app: Application, clock: FixedClock, question: Question, **rules: object) -> Room:
    room = board_in_session(app, clock, **rules)
    app.voting.set_question(room.resolution, question)
    app.voting.open_vote(room.resolution)
    return room


def count(room: Room, tally: Tally) -> None:
    room.app.voting.record_counts(RecordCounts(resolution_id=room.resolution, counts=(Counted(tally=tally),)))


def first_page(room: Room, election: int = 0) -> str:
    file, writing = io.BytesIO(), room.app.writing
    writing.print_ballots(election, file) if election else writing.print_voting_papers(room.meeting, file)
    return " ".join(texts(file.getvalue())[0].split())


def test_a_version_is_retained_and_never_called_against(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    assert_undoable(app, lambda: app.voting.set_question(room.resolution, VERSIONS))
    assert first_page(room).count("Version B : Deux *collèges*.") == 4
    app.voting.open_vote(room.resolution)
    with pytest.raises(NotOnBallot):
        room.vote(17)
    with pytest.raises(WrongStep):
        app.voting.set_method(room.resolution, VoteMethod.ROLL_CALL)
    count(room, versions(3, 12, 3))
    with pytest.raises(TooManyVotes):
        app.voting.proclaim(room.resolution)
    assert_undoable(app, lambda: count(room, versions(3, 10, 2, abstention_count=2)))
    assert assert_undoable(app, lambda: app.voting.proclaim(room.resolution)).is_adopted
    text = written(app, room.meeting)
    assert r"**Version B** : Deux \*collèges\*." in text
    assert "La version B est **retenue** par 10 voix, contre 3 pour A et 2 pour C ; 2 abstentions." in text


def test_a_second_round_and_a_final_vote_are_all_told(app: Application, clock: FixedClock) -> None:
    room = opened(app, clock, replace(VERSIONS, has_final_vote=True))
    count(room, versions(6, 8, 3))
    assert_undoable(app, lambda: app.voting.proclaim(room.resolution))
    sheet = app.voting.vote_sheet(room.resolution)
    assert (sheet.resolution.state, sheet.resolution.stage.letters) == (ResolutionState.OPEN, "AB")
    assert sheet.tally == Tally()
    assert "Version C" not in first_page(room)
    with pytest.raises(NotOnBallot):
        count(room, versions(6, 8, 3))
    clock.instant += timedelta(minutes=5)
    count(room, versions(9, 8))
    app.voting.proclaim(room.resolution)
    room.vote(15, 2)
    app.voting.proclaim(room.resolution)
    assert (
        "**Premier tour**. 17 voix peuvent s’exprimer. Aucune version n’obtient les 9 voix requises (6 pour A, 8 pour B"
        " et 3 pour C). Un autre tour a lieu entre B et A. **Deuxième tour**. 17 voix peuvent s’exprimer. La version A"
        " est **retenue** par 9 voix, contre 8 pour B. **Vote final sur la version A**. 17 voix peuvent s’exprimer,"
        " détenues par 17 membres présents. Cette résolution, mise aux voix, est **adoptée** par 15 voix pour et 2"
    ) in written(app, room.meeting)


def test_counted_votes_are_dropped_on_purpose_only(app: Application, clock: FixedClock) -> None:
    room = opened(app, clock, VERSIONS)
    count(room, versions(6, 8, 3))
    app.voting.set_question(room.resolution, replace(VERSIONS, has_final_vote=True))
    for other in (HOURS, Question(), replace(VERSIONS, proposals=VERSIONS.proposals[::-1])):
        with pytest.raises(VotesCounted):
            app.voting.set_question(room.resolution, other)
    assert_undoable(app, lambda: app.voting.set_question(room.resolution, HOURS, starts_again=True))
    assert app.voting.vote_sheet(room.resolution).counts == ()


def test_mentions_are_told_with_their_table_and_a_perfect_tie_is_drawn(app: Application, clock: FixedClock) -> None:
    room = opened(app, clock, HOURS)
    page = first_page(room)
    assert (page.count("Très bien"), page.count("Une proposition sans mention compte comme « À rejeter ».")) == (12, 4)
    good, poor = (5, 6, 3, 2, 1), (1, 2, 3, 5, 6)
    count(room, mentions(good, (5, 4, 3, 2, 1), poor))
    with pytest.raises(CountsDiffer, match="il manque 2 voix"):
        app.voting.proclaim(room.resolution, explanation="Deux bulletins perdus")
    with pytest.raises(NoTie):
        app.voting.settle_tie(room.resolution)
    count(room, mentions(good, good, poor))
    with pytest.raises(ChairUndecided):
        app.voting.proclaim(room.resolution)
    with pytest.raises(NoTie):
        app.voting.settle_tie(room.resolution, "C")
    drawn = app.voting.settle_tie(room.resolution)
    with pytest.raises(NoTie):
        app.voting.settle_tie(room.resolution)
    app.voting.proclaim(room.resolution)
    text = written(app, room.meeting)
    assert "| C | 1 | 2 | 3 | 5 | 6 | Insuffisant |" in text
    assert f"A et B étant à égalité, le tirage au sort les départage. La proposition {drawn} obtient la mention" in text


def test_the_chair_decides_between_equal_versions_where_statutes_say_so(app: Application, clock: FixedClock) -> None:
    room = opened(app, clock, replace(VERSIONS, proposals=("Ici.", "Là.")), casting_vote=True)
    count(room, versions(8, 8, abstention_count=1))
    with pytest.raises(NoTie):
        app.voting.settle_tie(room.resolution)
    app.voting.settle_tie(room.resolution, "B")
    app.voting.proclaim(room.resolution)
    assert "A et B étant à égalité, la voix prépondérante d" in written(app, room.meeting)


def test_versions_are_weighed_by_college(app: Application, clock: FixedClock) -> None:
    resolution = by_college(app, clock)
    app.voting.set_question(resolution, VERSIONS)
    sheet = app.voting.vote_sheet(resolution)
    votes = sheet.colleges
    count_colleges(app, resolution, Entreprises=versions(0, votes["Entreprises"]), Écoles=versions(votes["Écoles"]))
    assert app.voting.proclaim(resolution).score == "2/3"
    assert "font 66,7 % pour B, 33,3 % pour A et 0 % pour C." in written(app, sheet.resolution.meeting_id)


def test_the_way_is_set_beforehand_with_the_text(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    app.voting.save_resolution(SaveResolution(meeting_id=room.meeting, title="Horaires", question=HOURS))
    assert app.voting.resolutions(room.meeting)[-1].question.mentions[0] == "Très bien"


def test_each_candidate_is_approved_where_the_statutes_say_so(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock, candidates_approved=True)
    election = add_election(room, seats=3)
    hugo, léa, noé = stand(room, election, "Hugo", "Léa", "Noé")
    assert first_page(room, election).count("Oui Non") == 12
    round_ = app.voting.open_round(election)
    counts = RecordRound(round_id=round_, ballot_count=17, votes={hugo: 8, léa: 15, noé: 7}, against={hugo: 1, noé: 9})
    app.voting.record_round(counts)
    app.voting.record_round(replace(counts, against={hugo: 2, noé: 9}, before=counts))
    app.voting.record_round(replace(counts, against={hugo: 1, noé: 10}, before=counts))  # at another seat
    with pytest.raises(VotesCounted):
        app.voting.set_election_kind(election, ElectionKind.TOGETHER)
    app.voting.close_round(round_)
    with pytest.raises(WrongStep):
        app.voting.set_election_kind(election, ElectionKind.SEVERAL, starts_again=True)
    assert len(app.voting.close_election(election, leaves_vacant=True)) == 2
    text = written(app, room.meeting)
    assert "| 7 | 10 | non élu |" in text
    assert "Guérin (15 oui, 0 non) et " in text
    assert "(8 oui, 2 non). Un siège reste vacant." in text


def test_a_whole_list_is_elected_by_one_vote_which_gives_the_mandates(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    election = assert_undoable(app, lambda: add_election(room, BodyKind.BUREAU, term_months=36))
    stand(room, election, "Hugo", "Léa")
    app.voting.open_round(election)
    assert_undoable(app, lambda: app.voting.set_election_kind(election, ElectionKind.TOGETHER))
    vote = app.voting.resolutions(room.meeting)[-1]
    assert (vote.number, vote.election_id, app.voting.election(election).round_rows) == (2, election, ())
    assert "Un seul vote pour tous" in first_page(room, election)
    with pytest.raises(WrongStep):
        app.voting.open_round(election)
    with pytest.raises(WrongStep):
        app.voting.set_question(vote.id, VERSIONS)
    app.voting.open_vote(vote.id)
    with pytest.raises(WrongStep):
        stand(room, election, "Noé")
    room.vote(13, 2, 2, resolution=vote.id)
    assert_undoable(app, lambda: app.voting.proclaim(vote.id))
    row = app.voting.election(election)
    assert row.is_closed
    assert all(each.mandate_id for each in row.candidates)
    said = "Les deux candidats sont **élus** ensemble par 13 voix pour, 2 contre et 2 abstentions. Les mandats prennent"
    assert written(app, room.meeting).count(said) == 1
    assert row.ends_on is not None
    assert row.ends_on.year == clock.instant.year + 3


def test_a_list_that_is_rejected_or_parted_is_voted_one_by_one(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    election = add_election(room, kind=ElectionKind.TOGETHER)
    add_resolution(app, room.meeting, "Pouvoirs")
    app.voting.set_election_kind(election, ElectionKind.APPROVAL)
    assert [each.number for each in app.voting.resolutions(room.meeting)] == [1, 2]
    app.voting.set_election_kind(election, ElectionKind.TOGETHER)
    vote = app.voting.resolutions(room.meeting)[-1].id
    with pytest.raises(ListUnfit, match="candidat"):
        app.voting.open_vote(vote)
    *_others, noé = stand(room, election, "Hugo", "Léa", "Noé")
    with pytest.raises(ListUnfit, match="plus de candidats"):
        app.voting.open_vote(vote)
    with pytest.raises(ListUnfit, match="aucune liste"):
        app.voting.set_election_kind(election, ElectionKind.LIST)
    app.voting.withdraw_candidate(noé)
    stranger = app.voting.save_candidate(SaveCandidate(election_id=election, name="Inconnu"))
    with pytest.raises(ListUnfit, match="Inconnu"):
        app.voting.open_vote(vote)
    app.voting.withdraw_candidate(stranger)
    app.voting.open_vote(vote)
    room.vote(7, 10, resolution=vote)
    app.voting.proclaim(vote)
    assert app.voting.election(election).kind is ElectionKind.APPROVAL
    app.voting.open_round(election)


def test_rival_lists_are_told_by_their_names(app: Application, clock: FixedClock) -> None:
    room = board_in_session(app, clock)
    election = add_election(room, kind=ElectionKind.LIST)
    (hugo,), (léa, _noé) = (
        stand(room, election, "Hugo", list_name="Élan"),
        stand(room, election, "Léa", "Noé", list_name="Cap"),
    )
    round_ = app.voting.open_round(election)
    app.voting.record_round(RecordRound(round_id=round_, ballot_count=17, votes={hugo: 5, léa: 12}))
    app.voting.close_round(round_)
    text = written(app, room.meeting)
    assert "Liste « Cap » : " in text
    assert "| Cap | 12 |" in text

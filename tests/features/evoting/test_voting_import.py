"""Votes cast online are taken in as one action: before, during and after the sitting; a secret stays one."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.model_base import Base
from secretariat.features.evoting.rules.ballot_lines import BallotStatus
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportOptions
from secretariat.features.evoting.rules.voter_list_export import VotingTool
from secretariat.features.evoting.service import EvotingService, VoteFileRejectedError
from secretariat.features.meetings.live_meeting.commands import MeetingCheckOut
from secretariat.features.meetings.models.meetings import RollLine
from secretariat.features.meetings.models.voting import BallotMark, NamedVote, OnlineVote
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import ElectionKind, ResolutionState, VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordRound
from secretariat.features.meetings.voting.rules.election_winners import InconsistentCountsError
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.service.service_base import NoQuorumError, VotingNotAllowedError
from secretariat.features.meetings.voting.service.vote_reset import VotesAlreadyCountedError
from secretariat.formats.table_reader import read_table
from tests.helpers.meetings import read_rendered_minutes, vote_all_for
from tests.helpers.services.evoting_sample import (
    EvotingSample,
    build_vote_file,
    counts,
    load_sample_votes,
    prepare_evoting,
)
from tests.helpers.tables import assert_undoable, dump_tables

pytestmark = pytest.mark.both_databases

BOTH = "Numéro;Rapport moral;Comptes 2025"
FIRST = "Numéro;Rapport moral"


def minutes(held: EvotingSample) -> str:
    return read_rendered_minutes(held.app, held.meeting).replace("\u00a0", " ")


def test_all_resolutions_are_one_action_and_join_the_count_of_the_room(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    reading = assert_undoable(app, lambda: held.import_votes(build_vote_file(BOTH, "1;Pour;Contre", "2;Contre;Contre")))
    assert (reading.voter_count, [box.is_final for box in reading.boxes]) == (2, [False, False])
    assert app.voting.vote_detail(held.first).tally == VoteTally()  # the box stays shut until the vote is opened
    held.open_meeting(2, 3)  # who voted online and comes all the same votes no second time
    for resolution, votes in ((held.first, 2), (held.second, 1)):
        tally = VoteTally(for_count=votes, against_count=3 - votes)
        app.voting.open_vote(resolution)
        vote_all_for(app, resolution)
        figures = app.voting.proclaim(resolution)
        assert (figures.tally, figures.ways[VoteChannel.ELECTRONIC].votes) == (tally, 2)
    assert "Vote en ligne : 2 votants, 2 voix." in minutes(held)


def test_a_secret_ballot_leaves_the_same_rows_whoever_chose_what(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    app.voting.set_method(held.first, VoteProcedure.SECRET)
    kept = []
    for lines in (("2;Pour;Pour", "1;Contre;Contre"), ("1;Pour;Contre", "2;Contre;Pour")):
        held.import_votes(build_vote_file(BOTH, *lines))
        with app.store.read() as unit:
            file = unit.session.scalars(select(OnlineVote)).one()
            marks = list(unit.session.scalars(select(BallotMark.party_id).order_by(BallotMark.id)))
            named = set(unit.session.scalars(select(NamedVote.resolution_id)))
            attached = unit.session.execute(select(Base.metadata.tables["attachment"].c.content)).all()
            kept.append((file.digest, marks, named, attached))
        app.undo()
    assert kept[0] == kept[1]
    ((content,),) = attached
    assert [row.cells[4:] for row in read_table(content).rows] == [("A voté", "Contre"), ("A voté", "Pour")]
    assert named == {held.second}


def test_a_secret_column_that_is_not_read_is_not_attached_either(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    file = build_vote_file(BOTH, "1;Abstention;Pour")
    held.import_votes(file, meanings={"column|1": ""})
    assert (
        app.service(EvotingService).load_imported_file(
            app.service(EvotingService).load_import_context(held.meeting).imports[0].id
        )
        == file.content
    )
    app.undo()
    app.voting.set_method(held.first, VoteProcedure.SECRET)
    held.import_votes(file, meanings={"column|1": ""})
    assert b"Abstention" not in app.service(EvotingService).load_imported_file(
        app.service(EvotingService).load_import_context(held.meeting).imports[0].id
    )


def test_totals_are_those_of_the_voters_and_may_follow_their_list(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    voters = load_sample_votes("belenios-emargement.txt")
    before = dump_tables(app.store)
    with pytest.raises(VoteFileRejectedError, match="4 voix"):
        held.import_votes(voters, totals={f"r{held.first}": {"": {"for_count": 4}}})
    with pytest.raises(VoteFileRejectedError, match="qui a voté"):
        held.import_votes(load_sample_votes("ag-vote-resultats.csv"))
    assert dump_tables(app.store) == before
    assert (
        held.import_votes(voters).voter_count,
        app.service(EvotingService).load_import_context(held.meeting).polls[0].counted,
    ) == (
        5,
        (),
    )
    reading = assert_undoable(app, lambda: held.import_votes(load_sample_votes("ag-vote-resultats.csv")))
    context = app.service(EvotingService).load_import_context(held.meeting)
    assert (counts(reading), len(context.imports), len(context.polls[0].cast)) == ([(3, 1, 1), (2, 3, 0)], 1, 5)


def test_totals_alone_are_the_vote_of_those_who_sit(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    held.open_meeting(1, 2, 3, 4, 5)
    for _twice in range(2):
        held.import_votes(load_sample_votes("ag-vote-resultats.csv"))
    app.voting.open_vote(held.first)
    assert app.voting.proclaim(held.first).tally == VoteTally(for_count=3, against_count=1, abstention_count=1)


def test_each_line_that_is_not_counted_says_why(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    app.voting.recuse(held.first, held.members[4], "Fournisseur")
    held.import_votes(build_vote_file(FIRST, "2;Pour"))
    with app.store.write("Dues") as unit:
        line = unit.session.scalars(select(RollLine).filter_by(party_id=held.members[3])).one()
        line.may_vote = False
        line.votes = 0
        line.reasons = [["dues not paid", {}]]
    before = dump_tables(app.store)
    file = build_vote_file(FIRST, "1;Pour", "1;Contre", "2;Contre", "3;Pour", "4;Pour", "9999;Pour")
    reading = held.examine(file)
    assert " ".join(line.status.name for line in reading.lines) == "REPLACED COUNTED ASIDE NO_RIGHT ASIDE UNKNOWN"
    assert all(line.reasons for line in reading.lines if line.status in (BallotStatus.ASIDE, BallotStatus.NO_RIGHT))
    with pytest.raises(VoteFileRejectedError):
        held.import_votes(file)
    assert dump_tables(app.store) == before


def test_a_file_is_not_taken_twice_but_may_be_replaced(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    held.import_votes(build_vote_file(BOTH, "1;Pour;Pour", "2;Pour;Pour"))
    with pytest.raises(VoteFileRejectedError):
        held.import_votes(build_vote_file(BOTH, "1;Pour;Pour"))
    assert_undoable(app, lambda: held.import_votes(build_vote_file(FIRST, "1;Contre"), replaces=True))
    polls = app.service(EvotingService).load_import_context(held.meeting).polls
    assert [poll.counted[0].tally for poll in polls] == [VoteTally(against_count=1), VoteTally(for_count=2)]
    assert [len(poll.cast) for poll in polls] == [1, 2]


@pytest.mark.parametrize(("prevails", "tally"), [(True, (2, 1, 0)), (False, (3, 0, 0))])
def test_a_holder_votes_with_the_pouvoirs_and_nobody_counts_twice(
    app: Application, clock: FixedClock, prevails: bool, tally: tuple[int, ...]
) -> None:
    held = prepare_evoting(app, clock, advance_vote_prevails=prevails)
    held.give_proxy(1, 3)
    held.give_proxy(2, 3)
    reading = held.import_votes(build_vote_file(FIRST, "1;Contre", "3;Pour"))
    assert (counts(reading), list(reading.overridden_proxy_givers)) == ([tally], [held.members[1]] * prevails)
    held.open_meeting(3)
    app.voting.open_vote(held.first)
    assert app.voting.proclaim(held.first).votes_present == 3


def test_only_the_channels_of_the_statutes_are_taken(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock, electronic_vote_allowed=False, postal_vote_allowed=True)
    file = build_vote_file(FIRST, "1;Pour")
    with pytest.raises(VotingNotAllowedError):
        held.import_votes(file)
    held.import_votes(file, counted_as=VoteChannel.POSTAL)
    (row,) = app.voting.vote_detail(held.first).voters
    assert (row.way, row.choice) == (VoteChannel.POSTAL, None)
    with pytest.raises(ValueError, match="in advance"):
        VoteImportOptions(counted_as=VoteChannel.ROOM)


def test_where_only_elections_are_voted_online_a_resolution_is_left_out(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock, advance_for_elections_only=True)
    held.add_election("Lucie Vannier")
    reading = held.import_votes(build_vote_file(f"{FIRST};Élection du conseil", "1;Pour;Lucie Vannier"))
    assert ([poll.number for poll in reading.barred], [box.poll.number for box in reading.boxes_to_record]) == (
        [1],
        [None],
    )


def test_a_vote_that_is_over_takes_no_file(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    app.voting.mark_not_put_to_vote(held.first, "Retirée par son auteur")
    with pytest.raises(VoteFileRejectedError):
        held.import_votes(build_vote_file(FIRST, "1;Pour"))


@pytest.mark.parametrize(("advance", "represented", "counted"), [(False, True, 1), (True, True, 4), (True, False, 3)])
def test_votes_cast_in_advance_make_the_quorum_only_where_the_statutes_say_so(
    app: Application, clock: FixedClock, advance: bool, represented: bool, counted: int
) -> None:
    held = prepare_evoting(
        app, clock, quorum="1/4", quorum_counts_advance=advance, quorum_counts_represented=represented
    )
    held.give_proxy(7, 1)
    quorum = held.import_votes(build_vote_file(FIRST, "1;Pour", "2;Pour")).quorum
    held.open_meeting(3)
    assert quorum is not None
    assert app.live_meeting.snapshot(held.meeting).quorum.counted == quorum.counted + 1 == counted
    if not advance:
        with pytest.raises(NoQuorumError):
            app.voting.open_vote(held.first)


def test_an_election_begins_with_what_was_cast_online(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock, quorum="1/4", quorum_counts_advance=True)
    election, (lucie, hugo, omar) = held.add_election("Lucie Vannier", "Hugo Pelletan", "Omar Sablier")
    header = "Numéro,Élection du conseil"
    assert_undoable(
        app, lambda: held.import_votes(build_vote_file(header, "1,Lucie Vannier;Omar Sablier", "2,Omar Sablier"))
    )
    with pytest.raises(VotesAlreadyCountedError):
        app.voting.set_election_kind(election, ElectionKind.APPROVAL)
    held.open_meeting(3)
    round_id = app.voting.open_round(election)
    held.import_votes(
        build_vote_file(header, "1,Hugo Pelletan;Omar Sablier", "2,Omar Sablier", "4,Blanc"), replaces=True
    )
    (row,) = app.voting.election(election).round_rows
    assert (row.ballot_count, row.online_ballots, row.blank_count, row.voted_votes) == (3, 3, 1, 3)
    assert row.votes == {lucie: 0, hugo: 1, omar: 2}
    with pytest.raises(InconsistentCountsError, match="en ligne"):
        app.voting.record_round(RecordRound(round_id=round_id, ballot_count=1, votes={hugo: 1}))
    app.voting.record_round(RecordRound(round_id=round_id, ballot_count=4, blank_count=1, votes={hugo: 2, omar: 2}))
    assert set(app.voting.close_round(round_id).elected) == {hugo, omar}


def test_after_the_sitting_the_file_decides(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    election, _ids = held.add_election("Lucie Vannier", "Hugo Pelletan", "Omar Sablier", tie_break=None)
    held.open_meeting(1, 8)
    app.live_meeting.close_meeting(held.meeting)
    clock.instant += timedelta(days=7)
    file = build_vote_file(
        "Heure,Numéro,Rapport moral,Comptes 2025,Élection du conseil",
        "21/05/2026 10:00,1,Pour,Contre,Lucie Vannier",
        "22/05/2026 10:00,2,Pour,Contre,Lucie Vannier;Hugo Pelletan",
        "26/05/2026 10:00,3,Contre,Pour,Omar Sablier",
    )
    assert held.examine(file).blocker is VoteImportBlocker.ASKS
    assert_undoable(app, lambda: held.import_votes(file, meanings={f"tie|e{election}": "lot"}))
    rows = app.voting.resolutions(held.meeting)
    assert [row.state for row in rows] == [ResolutionState.ADOPTED, ResolutionState.REJECTED]
    assert rows[0].figures is not None
    assert rows[0].figures.votes_present == 3
    assert sum(candidate.mandate_id is not None for candidate in app.voting.election(election).candidates) == 2
    text = minutes(held)
    assert "2 membres présents et 6 absents" in text
    assert "main levée" not in text
    assert "Vote en ligne du 21 mai au 26 mai : 3 votants, 3 voix. Ces votes ont été comptés après la séance" in text


def test_after_the_sitting_nothing_is_decided_without_the_quorum(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock, quorum="1/2", quorum_counts_advance=True)
    held.open_meeting(1, 2, 3, 4)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=held.meeting, party_id=held.members[4]))
    clock.instant += timedelta(minutes=5)
    app.live_meeting.close_meeting(held.meeting)
    before = dump_tables(app.store)
    with pytest.raises(NoQuorumError):
        held.import_votes(build_vote_file(FIRST, "1;Pour"))
    assert dump_tables(app.store) == before
    held.import_votes(build_vote_file(FIRST, "1;Pour", "5;Pour"))


def test_a_meeting_held_wholly_online_is_decided_by_its_file(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    clock.instant += timedelta(days=9)
    app.meetings.end_meeting(held.meeting, MeetingState.CLOSED)
    held.import_votes(load_sample_votes("google-forms.csv"))
    assert {row.state for row in app.voting.resolutions(held.meeting)} == {ResolutionState.ADOPTED}
    assert "Vote en ligne le 12 mai de 9 h 03 à 14 h 03 : 5 votants, 5 voix. Une réponse" in minutes(held)


def test_a_vote_that_starts_again_forgets_its_file(app: Application, clock: FixedClock) -> None:
    held = prepare_evoting(app, clock)
    election, _ids = held.add_election("Lucie Vannier", "Omar Sablier")
    held.import_votes(build_vote_file("Numéro;Élection du conseil", "1;Lucie Vannier"))
    app.voting.set_election_kind(election, ElectionKind.APPROVAL, starts_again=True)
    assert app.service(EvotingService).load_import_context(held.meeting).imports == ()


@pytest.mark.parametrize("tool", list(VotingTool))
def test_each_tool_has_its_voters_file(app: Application, clock: FixedClock, tmp_path: Path, tool: VotingTool) -> None:
    held = prepare_evoting(app, clock)
    target = tmp_path / "voters.csv"
    assert app.service(EvotingService).write_voters(held.meeting, tool, target) == target.read_bytes().count(b"@") == 8


def test_an_election_that_waits_for_its_file_is_missing_then_told_as_counted_later(
    app: Application, clock: FixedClock
) -> None:
    held = prepare_evoting(app, clock)
    held.add_election("Lucie Vannier", "Hugo Pelletan", is_secret=True)
    for resolution_id in (held.first, held.second):
        app.voting.mark_not_put_to_vote(resolution_id, "Retirée par son auteur")
    held.open_meeting(1, 2)
    clock.instant += timedelta(hours=1)
    app.live_meeting.close_meeting(held.meeting)

    def has_result_check() -> bool:
        return any("résultat de l’élection" in check.text for check in app.minutes.checks(held.meeting))

    assert has_result_check()
    assert "Cette élection n’a pas lieu." in minutes(held)
    clock.instant += timedelta(days=7)
    held.import_votes(build_vote_file("Numéro;Élection du conseil", "3;Lucie Vannier", "4;Hugo Pelletan"))
    assert not has_result_check()
    expected = "2 bulletins ont été déposés en ligne. Ces votes ont été comptés après la séance, le 27 mai."
    assert expected in minutes(held)

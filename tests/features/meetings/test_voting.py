"""Test the votes of a live meeting: opening with a quorum, counting, and proclaiming final figures."""

from __future__ import annotations

from datetime import timedelta
from fractions import Fraction

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import StaleRecordError, ValidationError
from secretariat.features.association.rules import MajorityBase
from secretariat.features.meetings.live_meeting.commands import MeetingCheckOut
from secretariat.features.meetings.models.voting import NamedVote
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.commands import MarkVoted, RecordCounts, RecordNamedVotes, SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule, Verdict, VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import (
    AlreadyRecusedError,
    AnotherVoteOpenError,
    NoCastingVoteError,
    TooManyVotesError,
    UnsettledTieError,
    VoteCountMismatchError,
)
from secretariat.features.meetings.voting.service.service_base import (
    AlreadyVotedError,
    InvalidVoteTimeError,
    MeetingNotInSessionError,
    NoQuorumError,
    NotAVoterError,
    VoteStateError,
)
from secretariat.features.meetings.voting.service.vote_count_entry import SecretVoteError
from secretariat.hookspecs.search import SearchGroup
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.board_sample import at, check_in_all_and_open, prepare_board
from tests.helpers.services.voting_sample import add_resolution, board_in_session, open_vote_by, set_rule
from tests.helpers.tables import assert_undoable
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


def test_a_vote_is_opened_counted_and_proclaimed_and_each_step_undone(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    assert_undoable(app, lambda: app.voting.open_vote(board.resolution))
    assert_undoable(app, lambda: board.vote(12, 4, 1))
    assert_undoable(app, lambda: board.vote(11, 5, 1))
    figures = assert_undoable(app, lambda: app.voting.proclaim(board.resolution))

    (row,) = app.voting.resolutions(board.meeting)
    assert row.figures == figures
    assert row.state is ResolutionState.ADOPTED
    assert figures.votes_present == 17
    assert figures.base_count == 16  # the abstention is left out
    assert figures.needed == 9
    assert figures.difference == 0
    assert (figures.quorum.base, figures.quorum.threshold, figures.quorum.counted) == (17, 9, 17)
    assert figures.ways[VoteChannel.ROOM].people_count == 17
    assert figures.tally == VoteTally(for_count=11, against_count=5, abstention_count=1)


def test_each_resolution_counts_the_votes_present_at_its_time(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    ids = [board.resolution, *(add_resolution(app, board.meeting, f"Point {rank}") for rank in range(2, 6))]
    votes_present = []

    def decide(rank: int) -> None:
        app.voting.open_vote(ids[rank])
        vote_all_for(app, ids[rank])
        figures = app.voting.proclaim(ids[rank])
        votes_present.append(figures.votes_present)
        assert figures.is_unanimous

    decide(0)

    clock.instant = at(15, 20)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Hugo"]))
    decide(1)

    clock.instant = at(15, 48)
    app.live_meeting.check_out(
        MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Karim"], holder_id=board.people["Léa"])
    )
    decide(2)
    figures_with_proxy = app.voting.resolutions(board.meeting)[2].figures
    assert figures_with_proxy is not None
    assert figures_with_proxy.ways[VoteChannel.PROXY].votes == 1

    # Léa leaves, and Karim's proxy lapses with her.
    clock.instant = at(16, 10)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Léa"]))
    decide(3)

    assert votes_present == [17, 16, 16, 14]


def test_search_ranks_an_exact_resolution_title_before_longer_ones(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)

    # Two resolutions share the longer title, which is listed once.
    for title in ("Dépassement du budget 2028 et report", "Dépassement du budget 2028 et report"):
        add_resolution(app, board.meeting, title)
    app.voting.open_vote(board.resolution)
    vote_all_for(app, board.resolution)
    app.voting.proclaim(board.resolution)

    # Filtering on the state leaves out the sentences of the draft minutes.
    answers = [answer for answer in app.search.find("budget 2028").results if answer.entry.state]
    assert [answer.line.text for answer in answers] == ["Budget 2028", "Dépassement du budget 2028 et report"]
    assert answers[0].group is SearchGroup.DECISIONS
    assert answers[0].detail.text.startswith("Adoptée")


def test_vote_cannot_be_opened_before_the_meeting_is(app: Application, clock: FixedClock) -> None:
    meeting, _people = prepare_board(app)
    resolution = add_resolution(app, meeting)
    with pytest.raises(MeetingNotInSessionError):
        app.voting.open_vote(resolution)
    first_resolution = app.voting.resolutions(meeting)[0]
    assert first_resolution.state is ResolutionState.PENDING


def test_vote_cannot_be_opened_while_the_meeting_is_paused(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    clock.instant += timedelta(minutes=5)
    app.live_meeting.pause(board.meeting)
    with pytest.raises(MeetingNotInSessionError):
        app.voting.open_vote(board.resolution)


def test_no_vote_is_opened_or_proclaimed_without_a_quorum(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    clock.instant += timedelta(minutes=1)
    for name in list(board.people)[8:]:
        app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people[name]))
    board.vote(8)

    with pytest.raises(NoQuorumError) as error:
        app.voting.proclaim(board.resolution)
    assert error.value.values == {"counted": 8, "threshold": 9}

    assert_undoable(app, lambda: app.voting.mark_not_put_to_vote(board.resolution, "Le quorum n’est plus atteint"))
    other = add_resolution(app, board.meeting, "Autre")
    with pytest.raises(NoQuorumError):
        app.voting.open_vote(other)


def test_vote_times_must_lie_between_the_opening_and_now_and_be_in_order(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    for wrong in (at(14, 59), at(15, 1)):
        with pytest.raises(InvalidVoteTimeError):
            app.voting.open_vote(board.resolution, wrong)

    clock.instant += timedelta(minutes=2)
    app.voting.open_vote(board.resolution)
    board.vote(17)
    with pytest.raises(InvalidVoteTimeError):
        app.voting.proclaim(board.resolution, at(15, 1))


def test_while_a_vote_is_open_no_vote_opens_and_no_other_is_counted_or_proclaimed(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    other = add_resolution(app, board.meeting, "Autre")
    app.voting.open_vote(board.resolution)
    with pytest.raises(AnotherVoteOpenError):
        app.voting.open_vote(other)
    with pytest.raises(VoteStateError):
        app.voting.open_vote(board.resolution)
    with pytest.raises(VoteStateError):
        app.voting.proclaim(other)
    with pytest.raises(VoteStateError):
        board.vote(1, resolution=other)


def test_counts_never_exceed_the_votes_present(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    board.vote(18)
    with pytest.raises(TooManyVotesError):
        app.voting.proclaim(board.resolution, explanation="Erreur")

    # Nobody attends remotely, so one remote vote is already too many.
    board.vote(1, way=VoteChannel.REMOTE)
    with pytest.raises(TooManyVotesError):
        app.voting.proclaim(board.resolution, explanation="Erreur")


def test_votes_that_are_not_counted_need_an_explanation_and_are_no_abstentions(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    board.vote(10, 5)
    detail = app.voting.vote_detail(board.resolution)
    assert detail.votes_present == 17
    assert detail.difference == 2
    assert detail.needs_explanation
    assert detail.decision is not None
    assert detail.decision.is_adopted

    with pytest.raises(VoteCountMismatchError) as error:
        app.voting.proclaim(board.resolution)
    assert error.value.values == {"missing": 2}

    figures = app.voting.proclaim(board.resolution, explanation="Deux administrateurs sont sortis un instant")
    assert figures.difference == 2
    assert figures.tally.abstention_count == 0
    assert figures.explanation.startswith("Deux")


def test_message_about_one_uncounted_vote_is_singular(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    board.vote(16)
    with pytest.raises(VoteCountMismatchError, match=r"^One vote is still to be counted|^Il reste une voix à compter"):
        app.voting.proclaim(board.resolution)


def test_tie_is_rejected_when_the_statutes_give_no_casting_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    board.vote(8, 8, 1)
    with pytest.raises(NoCastingVoteError):
        app.voting.proclaim(board.resolution, casting=BallotChoice.FOR)

    figures = app.voting.proclaim(board.resolution)
    assert figures.is_tie
    assert not figures.is_adopted
    assert figures.verdict == Verdict.TIE
    assert app.voting.resolutions(board.meeting)[0].state is ResolutionState.REJECTED


def test_the_chair_decides_a_tie_where_the_statutes_say_so(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, casting_vote=True)
    app.voting.open_vote(board.resolution)
    board.vote(8, 8, 1)
    assert app.voting.vote_detail(board.resolution).obstacle is not None
    assert app.voting.vote_detail(board.resolution, BallotChoice.FOR).obstacle is None
    with pytest.raises(UnsettledTieError):
        app.voting.proclaim(board.resolution)

    figures = app.voting.proclaim(board.resolution, casting=BallotChoice.FOR)
    assert figures.is_adopted
    assert figures.casting == BallotChoice.FOR


def test_chair_who_has_left_has_no_casting_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, casting_vote=True)
    clock.instant += timedelta(minutes=5)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Alix"]))
    app.voting.open_vote(board.resolution)
    board.vote(8, 8)
    detail = app.voting.vote_detail(board.resolution)
    assert detail.obstacle is None
    assert not detail.resolution.rule.has_casting_vote
    with pytest.raises(NoCastingVoteError, match="son remplaçant"):
        app.voting.proclaim(board.resolution, casting=BallotChoice.FOR)
    assert app.voting.proclaim(board.resolution).verdict is Verdict.TIE


def test_recused_chair_has_no_casting_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, casting_vote=True)
    app.voting.recuse(board.resolution, board.people["Alix"])
    app.voting.open_vote(board.resolution)
    board.vote(8, 8)
    with pytest.raises(NoCastingVoteError, match="son remplaçant"):
        app.voting.proclaim(board.resolution, casting=BallotChoice.FOR)
    figures = app.voting.proclaim(board.resolution)
    assert figures.verdict == Verdict.TIE
    assert not figures.is_adopted
    assert not figures.rule.has_casting_vote


def test_tied_roll_call_is_decided_by_the_vote_of_the_chair(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, casting_vote=True)
    open_vote_by(board)

    # Eight for, the chair among them, eight against and one abstention.
    people = list(board.people.values())
    choices = {
        party_id: BallotChoice.FOR if rank < 8 else BallotChoice.AGAINST for rank, party_id in enumerate(people[:16])
    }
    choices[people[16]] = BallotChoice.ABSTENTION
    app.voting.record_named_votes(RecordNamedVotes(resolution_id=board.resolution, choices=choices))

    figures = app.voting.proclaim(board.resolution)
    assert figures.is_adopted
    assert figures.verdict == Verdict.CASTING_FOR
    assert figures.casting == BallotChoice.FOR


def test_roll_call_records_names_and_a_holder_also_votes_for_the_giver(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    clock.instant += timedelta(minutes=1)
    app.live_meeting.check_out(
        MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Karim"], holder_id=board.people["Léa"])
    )
    open_vote_by(board)

    # A roll call takes names, not counts.
    with pytest.raises(VoteStateError):
        board.vote(17)

    # Léa's choice also counts for Karim, whose proxy she holds.
    léa, karim, hugo = (board.people[name] for name in ("Léa", "Karim", "Hugo"))
    record = RecordNamedVotes(
        resolution_id=board.resolution, choices={léa: BallotChoice.AGAINST, hugo: BallotChoice.FOR}
    )
    assert_undoable(app, lambda: app.voting.record_named_votes(record))
    voters = {row.party_id: row for row in app.voting.vote_detail(board.resolution).voters}
    assert (voters[karim].choice, voters[karim].way, voters[karim].holder_id) == (
        BallotChoice.AGAINST,
        VoteChannel.PROXY,
        léa,
    )

    # She may also vote one way for herself and another for him.
    split = RecordNamedVotes(
        resolution_id=board.resolution, choices={léa: BallotChoice.FOR, karim: BallotChoice.AGAINST}
    )
    app.voting.record_named_votes(split)
    detail = app.voting.vote_detail(board.resolution)
    assert detail.tally == VoteTally(for_count=2, against_count=1)

    # A member who votes and leaves before the result still counts.
    clock.instant += timedelta(minutes=1)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=hugo))
    assert app.voting.vote_detail(board.resolution).votes_present == 17

    assert_undoable(app, lambda: vote_all_for(app, board.resolution))
    assert app.voting.proclaim(board.resolution).is_unanimous


def test_absent_member_cannot_vote(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    clock.instant += timedelta(minutes=1)
    hugo = board.people["Hugo"]
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=hugo))
    open_vote_by(board)
    with pytest.raises(NotAVoterError):
        app.voting.record_named_votes(
            RecordNamedVotes(resolution_id=board.resolution, choices={hugo: BallotChoice.FOR})
        )
    with pytest.raises(NotAVoterError):
        app.voting.mark_voted(MarkVoted(resolution_id=board.resolution, party_ids=(hugo,)))


def test_a_secret_ballot_keeps_who_voted_and_never_how(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    open_vote_by(board, VoteProcedure.SECRET)
    everybody = tuple(board.people.values())
    with pytest.raises(SecretVoteError):
        app.voting.record_named_votes(
            RecordNamedVotes(resolution_id=board.resolution, choices={everybody[0]: BallotChoice.FOR})
        )

    assert_undoable(app, lambda: app.voting.mark_voted(MarkVoted(resolution_id=board.resolution, party_ids=everybody)))
    with pytest.raises(AlreadyVotedError):
        app.voting.mark_voted(MarkVoted(resolution_id=board.resolution, party_ids=everybody[:1]))

    board.vote(9, 6, 0, 1, 1)  # 9 for, 6 against, one blank and one null
    figures = app.voting.proclaim(board.resolution)
    assert figures.tally.total == 17
    detail = app.voting.vote_detail(board.resolution)
    assert detail.voted_votes == 17
    assert {(row.has_voted, row.choice) for row in detail.voters} == {(True, None)}

    with app.store.read() as unit:
        assert unit.session.query(NamedVote).count() == 0


def test_roll_call_becomes_secret_only_once_its_named_votes_are_undone(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    open_vote_by(board)
    vote_all_for(app, board.resolution)
    with pytest.raises(VoteStateError):
        app.voting.set_method(board.resolution, VoteProcedure.SECRET)

    app.undo()
    assert_undoable(app, lambda: app.voting.set_method(board.resolution, VoteProcedure.SECRET))
    with app.store.read() as unit:
        assert unit.session.query(NamedVote).count() == 0


def test_more_votes_in_the_box_than_voters_marked_need_an_explanation(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    open_vote_by(board, VoteProcedure.PAPER)
    people = tuple(board.people.values())
    app.voting.mark_voted(MarkVoted(resolution_id=board.resolution, party_ids=people[:16]))
    board.vote(17)
    with pytest.raises(VoteCountMismatchError):
        app.voting.proclaim(board.resolution)

    # Marks can be removed and added again; once all 17 are marked, the count needs no explanation.
    mark = MarkVoted(resolution_id=board.resolution, party_ids=people[:1])
    assert_undoable(app, lambda: app.voting.unmark_voted(mark))
    app.voting.mark_voted(MarkVoted(resolution_id=board.resolution, party_ids=(people[0], people[16])))
    assert app.voting.proclaim(board.resolution).is_unanimous


def test_recused_member_is_left_out_of_the_voters_and_of_the_base(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock, majority_base="present_and_represented")
    clock.instant += timedelta(minutes=1)
    hugo = board.people["Hugo"]
    léa = board.people["Léa"]
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Karim"], holder_id=léa))

    assert_undoable(app, lambda: app.voting.recuse(board.resolution, hugo, "Dirigeant du fournisseur"))
    with pytest.raises(AlreadyRecusedError):
        app.voting.recuse(board.resolution, hugo)

    # The proxy of a recused holder is not cast on this resolution.
    assert_undoable(app, lambda: app.voting.recuse(board.resolution, léa, "Épouse du fournisseur"))
    app.voting.open_vote(board.resolution)
    assert app.voting.vote_detail(board.resolution).votes_present == 14

    board.vote(8, 6)
    figures = app.voting.proclaim(board.resolution)
    assert figures.base_count == 14
    assert figures.needed == 8
    assert figures.is_adopted
    assert {voter.name for voter in figures.recused} == {"Hugo Delmas", "Léa Guérin"}


def test_recused_member_cannot_vote_and_a_member_who_voted_cannot_be_recused(
    app: Application, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    open_vote_by(board)
    hugo = board.people["Hugo"]
    inès = board.people["Inès"]
    app.voting.recuse(board.resolution, hugo)
    with pytest.raises(NotAVoterError):
        app.voting.record_named_votes(
            RecordNamedVotes(resolution_id=board.resolution, choices={hugo: BallotChoice.FOR})
        )

    app.voting.record_named_votes(RecordNamedVotes(resolution_id=board.resolution, choices={inès: BallotChoice.FOR}))
    with pytest.raises(AlreadyVotedError):
        app.voting.recuse(board.resolution, inès)

    # A recusal can be lifted, but only once.
    assert_undoable(app, lambda: app.voting.unrecuse(board.resolution, hugo))
    with pytest.raises(NotAVoterError):
        app.voting.unrecuse(board.resolution, hugo)


def test_figures_never_change_when_the_statutes_do(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    board.vote(11, 6)
    before = app.voting.proclaim(board.resolution)

    set_rule(app, "majority", "3/4")
    set_rule(app, "quorum", "1/10")
    clock.instant += timedelta(hours=1)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=board.meeting, party_id=board.people["Hugo"]))

    row = app.voting.resolutions(board.meeting)[0]
    assert row.figures == before
    assert row.rule.fraction == Fraction(1, 2)
    assert app.voting.vote_detail(board.resolution).votes_present == 17


def test_a_result_is_proclaimed_once(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    vote_all_for(app, board.resolution)
    app.voting.proclaim(board.resolution)
    for again in (
        lambda: app.voting.proclaim(board.resolution),
        lambda: app.voting.mark_not_put_to_vote(board.resolution, "Non"),
        lambda: board.vote(1),
        lambda: app.voting.set_method(board.resolution, VoteProcedure.SECRET),
    ):
        with pytest.raises(VoteStateError):
            again()


def test_resolution_keeps_its_own_majority_rule_when_edited(app: Application, clock: FixedClock) -> None:
    meeting, _people = prepare_board(app)
    rule = MajorityRule(fraction=Fraction(2, 3), base=MajorityBase.ROLL, is_strict=False, article="art. 14")
    resolution = add_resolution(app, meeting, rule=rule)
    assert app.voting.resolutions(meeting)[0].rule == rule
    version = app.voting.resolutions(meeting)[0].version

    app.voting.save_resolution(
        SaveResolution(meeting_id=meeting, title="Autre titre", resolution_id=resolution, version=version)
    )
    assert app.voting.resolutions(meeting)[0].rule == rule


def test_resolution_edited_meanwhile_on_another_workstation_is_not_overwritten(app: Application) -> None:
    meeting, _people = prepare_board(app)
    resolution = add_resolution(app, meeting)
    version = app.voting.resolutions(meeting)[0].version
    app.voting.save_resolution(
        SaveResolution(meeting_id=meeting, title="Autre titre", resolution_id=resolution, version=version)
    )

    with other_workstation(app) as other, pytest.raises(StaleRecordError):
        other.voting.save_resolution(
            SaveResolution(meeting_id=meeting, title="Encore", resolution_id=resolution, version=version)
        )


@pytest.mark.parametrize("fraction", [Fraction(0), Fraction(3, 2)])
def test_majority_of_zero_or_above_one_is_invalid(fraction: Fraction) -> None:
    with pytest.raises(ValidationError):
        SaveResolution(meeting_id=1, title="X", rule=MajorityRule(fraction=fraction))


def test_resolution_with_a_blank_title_is_invalid() -> None:
    with pytest.raises(ValidationError):
        SaveResolution(meeting_id=1, title=" ")


def test_majority_of_more_than_all_the_votes_is_invalid() -> None:
    with pytest.raises(ValidationError):
        SaveResolution(meeting_id=1, title="X", rule=MajorityRule(fraction=Fraction(1)))


def test_named_votes_without_a_choice_are_invalid() -> None:
    with pytest.raises(ValidationError):
        RecordNamedVotes(resolution_id=1, choices={})


@pytest.mark.parametrize(
    "second_count",
    [
        pytest.param(GroupTally(tally=VoteTally()), id="two overall counts"),
        pytest.param(GroupTally(tally=VoteTally(), counted_as=VoteChannel.ROOM), id="overall and room counts"),
    ],
)
def test_counts_that_overlap_are_invalid(second_count: GroupTally) -> None:
    with pytest.raises(ValidationError):
        RecordCounts(resolution_id=1, counts=(GroupTally(tally=VoteTally()), second_count))


def test_marking_voters_needs_a_vote_to_mark_them_for() -> None:
    with pytest.raises(ValueError, match="one resolution or"):
        MarkVoted(party_ids=(1,))


def test_electronic_votes_cannot_be_typed_as_counts(app: Application, clock: FixedClock) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    with pytest.raises(VoteStateError):
        board.vote(1, way=VoteChannel.ELECTRONIC)


def test_giver_cannot_vote_after_the_holder_has_cast_the_proxy(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    resolution = add_resolution(app, meeting)
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"]))
    check_in_all_and_open(app, clock, meeting, {name: id_ for name, id_ in people.items() if name != "Hugo"})
    app.voting.open_vote(resolution)
    marks = MarkVoted(resolution_id=resolution, party_ids=(people["Léa"],))

    app.voting.mark_voted(marks)
    assert app.voting.vote_detail(resolution).voted_votes == 2
    with pytest.raises(AlreadyVotedError):
        app.voting.mark_voted(MarkVoted(resolution_id=resolution, party_ids=(people["Hugo"],)))

"""People leave as soon as they have voted, and step out to telephone: no true vote is lost or refused for it."""

from __future__ import annotations

import pytest
from pytestqt.qtbot import QtBot

from secretariat.features.meetings.live_meeting.commands import MeetingCheckOut
from secretariat.features.meetings.rules.presence import ParticipationMode
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.commands import MarkVoted, RecordNamedVotes
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import TooManyVotesError
from tests.helpers.meetings import generate_minutes
from tests.helpers.services.board_sample import at
from tests.helpers.services.voting_sample import VotingSample, open_vote_by, set_rule
from tests.helpers.ui.live_meeting import Held, held, notice_texts, open_sitting  # noqa: F401  (fixtures)


def leave(held: Held, minute: int, party_id: int, holder_id: int | None = None) -> None:  # noqa: F811
    held.clock.instant = at(15, minute)
    held.app.live_meeting.check_out(MeetingCheckOut(meeting_id=held.meeting, party_id=party_id, holder_id=holder_id))
    held.settle()


def replaced_after(held: Held, *votes: int, latecomers: int = 1, method: VoteProcedure | None = None) -> VotingSample:  # noqa: F811
    """Twelve sit, and their votes are counted; then one of them leaves at 15:05, and others come a minute later."""
    open_sitting(held, 12)
    people = list(held.people.values())
    voting = held.app.voting
    room = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )
    open_vote_by(room, method or voting.resolutions(held.meeting)[0].method)
    room.vote(*votes)
    leave(held, 5, people[11])
    held.clock.instant = at(15, 6)
    for party_id in people[12 : 12 + latecomers]:
        held.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        held.settle()
    return room


@pytest.mark.parametrize("how", ["by name", "ticked", "nobody ticks", "hands"])
def test_who_voted_and_left_stays_in_the_count(held: Held, how: str) -> None:  # noqa: F811
    open_sitting(held)
    voting = held.app.voting
    people = list(held.people.values())[:17]
    room = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )
    open_vote_by(
        room, {"by name": VoteProcedure.ROLL_CALL, "hands": VoteProcedure.SHOW_OF_HANDS}.get(how, VoteProcedure.SECRET)
    )
    if how == "by name":
        choices = dict.fromkeys(people, BallotChoice.FOR)
        voting.record_named_votes(RecordNamedVotes(resolution_id=room.resolution, choices=choices))
    else:
        room.vote(12, 5)
    if how == "ticked":
        voting.mark_voted(MarkVoted(resolution_id=room.resolution, party_ids=tuple(people)))
    for minute, party_id in enumerate(people[8:], start=5):  # and the quorum goes with them
        leave(held, minute, party_id)
    assert held.page.vote.entry is not None
    outlook = held.page.vote.entry.compute_preview()
    assert (outlook.present, outlook.obstacle) == (17, "")
    assert held.page.vote.proclaim.isEnabled()
    assert voting.proclaim(room.resolution).votes_present == 17
    assert "pas pris part" not in generate_minutes(held.app, held.meeting)
    assert held.states()[0] is ResolutionState.ADOPTED


@pytest.mark.parametrize(
    ("rule", "back", "come"),
    [("suspend", "1 pouvoir", "n’a plus que 1 voix"), ("lapse", "a perdu les pouvoirs qu’elle détenait", "1 voix")],
)
def test_the_door_says_what_an_arrival_does_to_pouvoirs(held: Held, rule: str, back: str, come: str) -> None:  # noqa: F811
    set_rule(held.app, "holder_leaves", rule)
    open_sitting(held)
    giver, holder = list(held.people.values())[2:4]
    leave(held, 5, giver, holder)
    leave(held, 10, holder)
    for minute, party_id, movement in ((15, holder, back), (20, giver, come)):
        held.clock.instant = at(15, minute)
        held.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        held.settle()
        assert movement in held.page.presence.check_in.status_strip.detail.text().replace("\u00a0", " ")


def test_after_the_last_point_comes_the_first_that_was_passed_over(held: Held) -> None:  # noqa: F811
    """The window said that every point had been dealt with."""
    open_sitting(held)
    held.page.choose_point(held.page.points[-1].key)
    held.settle()
    assert held.page.next_point() is next(point for point in held.page.points if not point.is_discussion)


def test_counts_that_are_typed_after_a_latecomer_check_nobody_in(held: Held) -> None:  # noqa: F811
    open_sitting(held, 9)
    held.app.voting.open_vote(held.app.voting.resolutions(held.meeting)[0].id)
    held.settle()
    held.page.presence.check_in.begin_arrival()
    held.type("c1")
    assert held.page.live is not None
    assert len(held.page.live.snapshot.present) == 9


@pytest.mark.parametrize("latecomers", [1, 2])
def test_a_latecomer_does_not_stand_in_for_a_voter_who_left(held: Held, latecomers: int) -> None:  # noqa: F811
    """The minutes said of the voter that he had taken no part."""
    room = replaced_after(held, 7, 5, latecomers=latecomers)
    assert held.app.voting.proclaim(room.resolution).votes_present == 12
    assert "pas pris part" not in generate_minutes(held.app, held.meeting)


def test_a_recusal_recorded_afterwards_does_not_move_the_end_of_a_vote(held: Held) -> None:  # noqa: F811
    room = replaced_after(held, 7, 4)
    voting = held.app.voting
    voting.recuse(room.resolution, list(held.people.values())[3])
    voting.proclaim(room.resolution)
    assert voting.resolutions(held.meeting)[0].closed_at < at(15, 5)


@pytest.mark.parametrize("first", [(7, 5), (7, 4)])
def test_a_count_that_is_corrected_does_not_move_the_end_of_a_vote(held: Held, first: tuple[int, int]) -> None:  # noqa: F811
    room = replaced_after(held, *first)
    room.vote(8, 4)
    held.app.voting.proclaim(room.resolution)
    assert held.app.voting.resolutions(held.meeting)[0].closed_at < at(15, 5)
    assert "pas pris part" not in generate_minutes(held.app, held.meeting)


def test_a_latecomer_who_is_ticked_at_the_box_has_voted(held: Held) -> None:  # noqa: F811
    room = replaced_after(held, 7, 4, method=VoteProcedure.SECRET)
    voters = list(held.people.values())
    held.app.voting.mark_voted(MarkVoted(resolution_id=room.resolution, party_ids=(*voters[:11], voters[12])))
    room.vote(8, 4)
    assert held.app.voting.proclaim(room.resolution).votes_present == 12


def test_the_window_follows_arrivals_behind_a_vote_that_had_ended(held: Held, qtbot: QtBot) -> None:  # noqa: F811
    open_sitting(held, 12)
    people = list(held.people.values())
    voting = held.app.voting
    room = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )
    open_vote_by(room, VoteProcedure.SECRET)
    leave(held, 5, people[11])
    room.vote(12)  # the box is opened after he left: nobody can tell whose the twelve ballots are
    for party_id in people[12:14]:
        held.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        held.settle()
    qtbot.waitUntil(held.page.vote.explanation.isVisible)


def test_hands_of_who_left_before_the_count_are_too_many(held: Held) -> None:  # noqa: F811
    open_sitting(held)
    voting = held.app.voting
    room = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )
    voting.open_vote(room.resolution)
    leave(held, 5, list(held.people.values())[16])
    room.vote(17)
    with pytest.raises(TooManyVotesError):
        voting.proclaim(room.resolution)


def test_a_mistaken_arrival_leaves_no_trace(held: Held) -> None:  # noqa: F811
    open_sitting(held, 12)
    panel = held.page.presence.check_in
    panel.begin_departure()
    panel.mistake.click()
    panel.leaver.picked.emit(list(held.people.values())[5], False)
    held.settle()
    assert len(held.app.live_meeting.detail(held.meeting).movements) == 11

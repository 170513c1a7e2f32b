"""Test that departures and arrivals during a vote neither lose nor refuse a vote that was cast."""

# ruff: noqa: F811  (imported fixtures are also parameters)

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


def leave(held: Held, minute: int, party_id: int, holder_id: int | None = None) -> None:
    held.clock.instant = at(15, minute)
    held.app.live_meeting.check_out(MeetingCheckOut(meeting_id=held.meeting, party_id=party_id, holder_id=holder_id))
    held.settle()


def count_then_replace_a_voter(
    held: Held, *votes: int, latecomers: int = 1, method: VoteProcedure | None = None
) -> VotingSample:
    """Count the votes of twelve members. One of them then leaves at 15:05, and latecomers arrive at 15:06."""
    open_sitting(held, 12)
    people = list(held.people.values())
    voting = held.app.voting
    sample = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )

    open_vote_by(sample, method or voting.resolutions(held.meeting)[0].method)
    sample.vote(*votes)

    leave(held, 5, people[11])
    held.clock.instant = at(15, 6)
    for party_id in people[12 : 12 + latecomers]:
        held.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        held.settle()
    return sample


@pytest.mark.parametrize(
    ("method", "marks_voters"),
    [
        (VoteProcedure.ROLL_CALL, False),
        (VoteProcedure.SECRET, True),
        (VoteProcedure.SECRET, False),
        (VoteProcedure.SHOW_OF_HANDS, False),
    ],
)
def test_member_who_voted_and_left_stays_in_the_count(
    held: Held,
    method: VoteProcedure,
    marks_voters: bool,
) -> None:
    open_sitting(held)
    voting = held.app.voting
    people = list(held.people.values())[:17]
    sample = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )

    open_vote_by(sample, method)
    if method is VoteProcedure.ROLL_CALL:
        choices = dict.fromkeys(people, BallotChoice.FOR)
        voting.record_named_votes(RecordNamedVotes(resolution_id=sample.resolution, choices=choices))
    else:
        sample.vote(12, 5)
    if marks_voters:
        voting.mark_voted(MarkVoted(resolution_id=sample.resolution, party_ids=tuple(people)))

    for minute, party_id in enumerate(people[8:], start=5):  # and the quorum goes with them
        leave(held, minute, party_id)

    assert held.page.vote.entry is not None
    preview = held.page.vote.entry.compute_preview()
    assert (preview.present, preview.obstacle) == (17, "")
    assert held.page.vote.proclaim.isEnabled()
    assert voting.proclaim(sample.resolution).votes_present == 17
    assert "pas pris part" not in generate_minutes(held.app, held.meeting)
    assert held.states()[0] is ResolutionState.ADOPTED


@pytest.mark.parametrize(
    ("rule", "holder_notice", "giver_notice"),
    [("suspend", "1 pouvoir", "n’a plus que 1 voix"), ("lapse", "a perdu les pouvoirs qu’elle détenait", "1 voix")],
)
def test_check_in_panel_reports_the_effect_of_an_arrival_on_proxies(
    held: Held, rule: str, holder_notice: str, giver_notice: str
) -> None:
    set_rule(held.app, "holder_leaves", rule)
    open_sitting(held)
    giver, holder = list(held.people.values())[2:4]
    leave(held, 5, giver, holder)
    leave(held, 10, holder)

    for minute, party_id, movement in ((15, holder, holder_notice), (20, giver, giver_notice)):
        held.clock.instant = at(15, minute)
        held.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        held.settle()
        assert movement in held.page.presence.check_in.status_strip.detail.text().replace("\u00a0", " ")


def test_next_item_after_the_last_is_the_first_that_was_skipped(held: Held) -> None:
    """Regression: the window said that every item had been dealt with."""
    open_sitting(held)
    held.page.choose_point(held.page.points[-1].key)
    held.settle()
    assert held.page.next_point() is next(point for point in held.page.points if not point.is_discussion)


def test_count_shortcut_typed_in_the_arrival_field_checks_nobody_in(held: Held) -> None:
    open_sitting(held, 9)
    held.app.voting.open_vote(held.app.voting.resolutions(held.meeting)[0].id)
    held.settle()
    held.page.presence.check_in.begin_arrival()
    held.type("c1")
    assert held.page.live is not None
    assert len(held.page.live.snapshot.present) == 9


@pytest.mark.parametrize("latecomers", [1, 2])
def test_a_latecomer_does_not_stand_in_for_a_voter_who_left(held: Held, latecomers: int) -> None:
    """Regression: the minutes said that the voter who left had taken no part."""
    sample = count_then_replace_a_voter(held, 7, 5, latecomers=latecomers)
    assert held.app.voting.proclaim(sample.resolution).votes_present == 12
    assert "pas pris part" not in generate_minutes(held.app, held.meeting)


def test_a_recusal_recorded_afterwards_does_not_move_the_end_of_a_vote(held: Held) -> None:
    sample = count_then_replace_a_voter(held, 7, 4)
    voting = held.app.voting
    voting.recuse(sample.resolution, list(held.people.values())[3])
    voting.proclaim(sample.resolution)
    assert voting.resolutions(held.meeting)[0].closed_at < at(15, 5)


@pytest.mark.parametrize("first", [(7, 5), (7, 4)])
def test_a_count_that_is_corrected_does_not_move_the_end_of_a_vote(held: Held, first: tuple[int, int]) -> None:
    sample = count_then_replace_a_voter(held, *first)
    sample.vote(8, 4)
    held.app.voting.proclaim(sample.resolution)
    assert held.app.voting.resolutions(held.meeting)[0].closed_at < at(15, 5)
    assert "pas pris part" not in generate_minutes(held.app, held.meeting)


def test_latecomer_marked_at_the_ballot_box_counts_as_a_voter(held: Held) -> None:
    sample = count_then_replace_a_voter(held, 7, 4, method=VoteProcedure.SECRET)
    voters = list(held.people.values())
    held.app.voting.mark_voted(MarkVoted(resolution_id=sample.resolution, party_ids=(*voters[:11], voters[12])))
    sample.vote(8, 4)
    assert held.app.voting.proclaim(sample.resolution).votes_present == 12


def test_arrivals_after_a_secret_count_make_the_window_ask_for_an_explanation(held: Held, qtbot: QtBot) -> None:
    open_sitting(held, 12)
    people = list(held.people.values())
    voting = held.app.voting
    sample = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )

    open_vote_by(sample, VoteProcedure.SECRET)
    leave(held, 5, people[11])
    sample.vote(12)  # The box is counted after the departure, so nobody can tell who cast the twelve ballots.

    for party_id in people[12:14]:
        held.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        held.settle()
    qtbot.waitUntil(held.page.vote.explanation.isVisible)


def test_show_of_hands_cannot_count_a_member_who_left_before_it(held: Held) -> None:
    open_sitting(held)
    voting = held.app.voting
    sample = VotingSample(
        app=held.app, meeting=held.meeting, people=held.people, resolution=voting.resolutions(held.meeting)[0].id
    )
    voting.open_vote(sample.resolution)
    leave(held, 5, list(held.people.values())[16])
    sample.vote(17)
    with pytest.raises(TooManyVotesError):
        voting.proclaim(sample.resolution)


def test_a_mistaken_arrival_leaves_no_trace(held: Held) -> None:
    open_sitting(held, 12)
    panel = held.page.presence.check_in
    panel.begin_departure()
    panel.mistake.click()
    panel.leaver.picked.emit(list(held.people.values())[5], False)
    held.settle()
    assert len(held.app.live_meeting.detail(held.meeting).movements) == 11

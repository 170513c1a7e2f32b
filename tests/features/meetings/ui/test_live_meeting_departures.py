"""Test departures, arrivals and skipped items around a vote: no vote that was cast is lost or refused."""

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
from tests.helpers.ui.live_meeting import LiveMeetingDriver, driver, notice_texts, open_live_meeting  # noqa: F401  (fixtures)


def leave(driver: LiveMeetingDriver, minute: int, party_id: int, holder_id: int | None = None) -> None:
    driver.clock.instant = at(15, minute)
    driver.app.live_meeting.check_out(
        MeetingCheckOut(meeting_id=driver.meeting, party_id=party_id, holder_id=holder_id)
    )
    driver.settle()


def build_voting_sample(driver: LiveMeetingDriver) -> VotingSample:
    """Build a sample that votes on the meeting's first resolution."""
    first_resolution = driver.app.voting.resolutions(driver.meeting)[0]
    return VotingSample(app=driver.app, meeting=driver.meeting, people=driver.people, resolution=first_resolution.id)


def count_then_replace_a_voter(
    driver: LiveMeetingDriver, *votes: int, latecomers: int = 1, method: VoteProcedure | None = None
) -> VotingSample:
    """Count the votes of twelve members. One of them then leaves at 15:05, and latecomers arrive at 15:06."""
    open_live_meeting(driver, 12)
    people = list(driver.people.values())
    voting = driver.app.voting
    sample = build_voting_sample(driver)

    open_vote_by(sample, method or voting.resolutions(driver.meeting)[0].method)
    sample.vote(*votes)

    leave(driver, 5, people[11])
    driver.clock.instant = at(15, 6)
    for party_id in people[12 : 12 + latecomers]:
        driver.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        driver.settle()
    return sample


def open_vote_of_seventeen(driver: LiveMeetingDriver, method: VoteProcedure) -> tuple[VotingSample, list[int]]:
    """Open the meeting and its first vote; return the sample and the ids of the 17 members present."""
    open_live_meeting(driver)
    sample = build_voting_sample(driver)
    open_vote_by(sample, method)
    return sample, list(driver.people.values())[:17]


def assert_count_survives_departures(driver: LiveMeetingDriver, sample: VotingSample, voters: list[int]) -> None:
    """Let nine of the 17 voters leave, so that the quorum is lost, and check that the vote still counts them all."""
    voting = driver.app.voting
    for minute, party_id in enumerate(voters[8:], start=5):
        leave(driver, minute, party_id)

    assert driver.page.vote.entry is not None
    preview = driver.page.vote.entry.compute_preview()
    assert preview.present == 17
    assert preview.obstacle == ""
    assert driver.page.vote.proclaim.isEnabled()
    assert voting.proclaim(sample.resolution).votes_present == 17
    assert "pas pris part" not in generate_minutes(driver.app, driver.meeting)
    assert driver.states()[0] is ResolutionState.ADOPTED


@pytest.mark.parametrize("method", [VoteProcedure.SECRET, VoteProcedure.SHOW_OF_HANDS])
def test_member_who_voted_and_left_stays_in_the_count(driver: LiveMeetingDriver, method: VoteProcedure) -> None:
    sample, voters = open_vote_of_seventeen(driver, method)
    sample.vote(12, 5)

    assert_count_survives_departures(driver, sample, voters)


def test_member_who_answered_a_roll_call_and_left_stays_in_the_count(driver: LiveMeetingDriver) -> None:
    sample, voters = open_vote_of_seventeen(driver, VoteProcedure.ROLL_CALL)
    choices = dict.fromkeys(voters, BallotChoice.FOR)
    driver.app.voting.record_named_votes(RecordNamedVotes(resolution_id=sample.resolution, choices=choices))

    assert_count_survives_departures(driver, sample, voters)


def test_member_who_was_marked_at_the_ballot_box_and_left_stays_in_the_count(driver: LiveMeetingDriver) -> None:
    sample, voters = open_vote_of_seventeen(driver, VoteProcedure.SECRET)
    sample.vote(12, 5)
    driver.app.voting.mark_voted(MarkVoted(resolution_id=sample.resolution, party_ids=tuple(voters)))

    assert_count_survives_departures(driver, sample, voters)


@pytest.mark.parametrize(
    ("rule", "holder_notice", "giver_notice"),
    [("suspend", "1 pouvoir", "n’a plus que 1 voix"), ("lapse", "a perdu les pouvoirs qu’elle détenait", "1 voix")],
)
def test_check_in_panel_reports_the_effect_of_an_arrival_on_proxies(
    driver: LiveMeetingDriver, rule: str, holder_notice: str, giver_notice: str
) -> None:
    set_rule(driver.app, "holder_leaves", rule)
    open_live_meeting(driver)
    giver, holder = list(driver.people.values())[2:4]
    leave(driver, 5, giver, holder)
    leave(driver, 10, holder)

    for minute, party_id, notice in ((15, holder, holder_notice), (20, giver, giver_notice)):
        driver.clock.instant = at(15, minute)
        driver.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        driver.settle()
        assert notice in driver.page.presence.check_in.status_strip.detail.text().replace("\u00a0", " ")


def test_next_item_after_the_last_is_the_first_that_was_skipped(driver: LiveMeetingDriver) -> None:
    """Regression: the window said that every item had been dealt with."""
    open_live_meeting(driver)
    driver.page.choose_point(driver.page.points[-1].key)
    driver.settle()
    assert driver.page.next_point() is next(point for point in driver.page.points if not point.is_discussion)


def test_count_shortcut_typed_in_the_arrival_field_checks_nobody_in(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver, 9)
    driver.app.voting.open_vote(driver.app.voting.resolutions(driver.meeting)[0].id)
    driver.settle()
    driver.page.presence.check_in.begin_arrival()
    driver.type("c1")
    assert driver.page.live is not None
    assert len(driver.page.live.snapshot.present) == 9


@pytest.mark.parametrize("latecomers", [1, 2])
def test_a_latecomer_does_not_stand_in_for_a_voter_who_left(driver: LiveMeetingDriver, latecomers: int) -> None:
    """Regression: the minutes said that the voter who left had taken no part."""
    sample = count_then_replace_a_voter(driver, 7, 5, latecomers=latecomers)
    assert driver.app.voting.proclaim(sample.resolution).votes_present == 12
    assert "pas pris part" not in generate_minutes(driver.app, driver.meeting)


def test_a_recusal_recorded_afterwards_does_not_move_the_end_of_a_vote(driver: LiveMeetingDriver) -> None:
    sample = count_then_replace_a_voter(driver, 7, 4)
    voting = driver.app.voting
    voting.recuse(sample.resolution, list(driver.people.values())[3])
    voting.proclaim(sample.resolution)
    assert voting.resolutions(driver.meeting)[0].closed_at < at(15, 5)


@pytest.mark.parametrize("first", [(7, 5), (7, 4)], ids=["first count complete", "first count one short"])
def test_a_count_that_is_corrected_does_not_move_the_end_of_a_vote(
    driver: LiveMeetingDriver, first: tuple[int, int]
) -> None:
    sample = count_then_replace_a_voter(driver, *first)
    sample.vote(8, 4)
    driver.app.voting.proclaim(sample.resolution)
    assert driver.app.voting.resolutions(driver.meeting)[0].closed_at < at(15, 5)
    assert "pas pris part" not in generate_minutes(driver.app, driver.meeting)


def test_latecomer_marked_at_the_ballot_box_counts_as_a_voter(driver: LiveMeetingDriver) -> None:
    sample = count_then_replace_a_voter(driver, 7, 4, method=VoteProcedure.SECRET)
    voters = list(driver.people.values())
    driver.app.voting.mark_voted(MarkVoted(resolution_id=sample.resolution, party_ids=(*voters[:11], voters[12])))
    sample.vote(8, 4)
    assert driver.app.voting.proclaim(sample.resolution).votes_present == 12


def test_arrivals_after_a_secret_count_make_the_window_ask_for_an_explanation(
    driver: LiveMeetingDriver, qtbot: QtBot
) -> None:
    open_live_meeting(driver, 12)
    people = list(driver.people.values())
    sample = build_voting_sample(driver)

    open_vote_by(sample, VoteProcedure.SECRET)
    leave(driver, 5, people[11])
    sample.vote(12)  # The box is counted after the departure, so nobody can tell who cast the twelve ballots.

    for party_id in people[12:14]:
        driver.page.meeting_actions.check_in(party_id, ParticipationMode.ROOM)
        driver.settle()
    qtbot.waitUntil(driver.page.vote.explanation.isVisible)


def test_show_of_hands_cannot_count_a_member_who_left_before_it(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver)
    voting = driver.app.voting
    sample = build_voting_sample(driver)
    voting.open_vote(sample.resolution)
    leave(driver, 5, list(driver.people.values())[16])
    sample.vote(17)
    with pytest.raises(TooManyVotesError):
        voting.proclaim(sample.resolution)


def test_a_mistaken_arrival_leaves_no_trace(driver: LiveMeetingDriver) -> None:
    open_live_meeting(driver, 12)
    panel = driver.page.presence.check_in
    panel.begin_departure()
    panel.mistake.click()
    panel.leaver.picked.emit(list(driver.people.values())[5], False)
    driver.settle()
    assert len(driver.app.live_meeting.detail(driver.meeting).movements) == 12 - 1

"""Test the votes and minutes of a board meeting in which members leave, give proxies and return."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.i18n import get_language, set_language
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, MeetingCheckOut, OpenLiveMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.proxies import ProxyStatus
from secretariat.features.meetings.rules.vote_enums import VoteChannel
from secretariat.features.meetings.voting.commands import RecordCounts, SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteFigures
from secretariat.features.meetings.voting.service.resolution_vote_lifecycle import (
    TooManyVotesError,
    VoteCountMismatchError,
)
from tests.helpers.meetings import generate_minutes
from tests.helpers.services.board_meeting_scenario import play, vote
from tests.helpers.services.board_sample import at, check_in_all_and_open, prepare_board
from tests.helpers.setup_cache import cached_setup


def test_each_vote_counts_the_voters_present_at_that_time(app: Application, clock: FixedClock) -> None:
    _meeting, _people, figures = play(app, clock)
    assert [result.votes_present for result in figures] == [17, 16, 16, 14, 15]
    assert [result.ways[VoteChannel.ROOM].people_count for result in figures] == [17, 16, 15, 14, 15]
    carried = [result.ways[VoteChannel.PROXY].votes if VoteChannel.PROXY in result.ways else 0 for result in figures]
    assert carried == [0, 0, 1, 0, 0]
    assert {(result.quorum.base, result.quorum.threshold) for result in figures} == {(17, 9)}

    assert [(result.tally.for_count, result.tally.against_count) for result in figures] == [
        (17, 0),
        (15, 1),
        (14, 2),
        (14, 0),
        (15, 0),
    ]
    assert all(result.is_adopted for result in figures)
    assert [result.is_unanimous for result in figures] == [True, False, False, True, True]


def test_figures_of_votes_are_unchanged_after_the_meeting_is_closed(app: Application, clock: FixedClock) -> None:
    meeting, _people, figures = play(app, clock)
    clock.instant = at(17, 0)
    app.live_meeting.close_meeting(meeting)
    assert [row.figures for row in app.voting.resolutions(meeting)] == figures


def test_too_many_votes_are_refused_and_too_few_need_an_explanation(app: Application, clock: FixedClock) -> None:
    meeting, people = prepare_board(app)
    check_in_all_and_open(app, clock, meeting, people)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"]))
    resolution = app.voting.save_resolution(SaveResolution(meeting_id=meeting, title="Budget"))
    app.voting.open_vote(resolution)

    def count(votes: int) -> None:
        counts = (GroupTally(tally=VoteTally(for_count=votes)),)
        app.voting.record_counts(RecordCounts(resolution_id=resolution, counts=counts))

    # Sixteen voters remain.
    count(17)
    with pytest.raises(TooManyVotesError):
        app.voting.proclaim(resolution)

    count(15)
    with pytest.raises(VoteCountMismatchError):
        app.voting.proclaim(resolution)
    assert app.voting.proclaim(resolution, explanation="Une personne était au téléphone.").difference == 1


@cached_setup
def hold_votes_around_giver_arrival(app: Application, clock: FixedClock) -> tuple[int, VoteFigures, VoteFigures]:
    """Return the meeting's id and the figures of a vote before and after Hugo, who gave a proxy, arrives."""
    meeting, people = prepare_board(app)
    app.proxies.record(RecordProxy(meeting_id=meeting, giver_id=people["Hugo"], holder_id=people["Léa"]))

    clock.instant = at(15, 0)
    for name, person_id in people.items():
        if name != "Hugo":
            app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=person_id))
    app.live_meeting.open_meeting(OpenLiveMeeting(meeting_id=meeting, chair_id=people["Alix"]))

    budget, scale = (
        app.voting.save_resolution(SaveResolution(meeting_id=meeting, title=title)) for title in ("Budget", "Barème")
    )

    before = vote(app, clock, budget, at(15, 5))
    clock.instant = at(15, 12)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Hugo"]))
    return meeting, before, vote(app, clock, scale, at(15, 15))


def test_giver_who_arrives_votes_in_person_and_the_proxy_lapses(app: Application, clock: FixedClock) -> None:
    meeting, before, after = hold_votes_around_giver_arrival(app, clock)
    assert (before.votes_present, before.ways[VoteChannel.ROOM].people_count) == (17, 16)
    assert (after.votes_present, after.ways[VoteChannel.ROOM].people_count) == (17, 17)
    assert [row.standing for row in app.proxies.detail(meeting).rows] == [ProxyStatus.FALLEN]


@pytest.fixture
def in_french() -> Iterator[None]:
    former = get_language()
    set_language("fr")
    yield
    set_language(former)


@pytest.mark.usefixtures("in_french")
def test_minutes_report_departures_proxies_and_results_in_order(app: Application, clock: FixedClock) -> None:
    meeting, _people, _figures = play(app, clock)
    clock.instant = at(17, 0)
    app.live_meeting.close_meeting(meeting)
    parts = re.split(r"\*\*\w+ résolution", plain(generate_minutes(app, meeting)))
    opening, first, second, third, fourth, fifth = parts

    assert "17 présents ou représentés sur 17, pour 9 requis" in opening
    assert "**adoptée** à l’unanimité (17 voix)" in first
    assert "M. Hugo Delmas quitte la séance à 15 h 20 et n’a pas pris part au vote." in first  # and before the second

    assert "**adoptée** par 15 voix pour et une contre." in second
    assert "M. Karim Khelifi quitte la séance à 15 h 48 et donne pouvoir à Mme Léa Guérin." in second

    assert "**adoptée** par 14 voix pour et 2 contre." in third
    assert "Mme Léa Guérin quitte la séance à 16 h 10" in third
    assert "le pouvoir de M. Karim Khelifi n’est plus valable." in third

    assert "Le quorum reste atteint : 14 présents ou représentés" in fourth
    assert "M. Karim Khelifi revient en séance à 16 h 20." in fourth
    assert "Le quorum reste atteint : 15 présents ou représentés" in fifth
    assert "La séance est levée à 17 h." in fifth


@pytest.mark.usefixtures("in_french")
def test_minutes_report_that_a_proxy_lapsed_when_its_giver_arrived(app: Application, clock: FixedClock) -> None:
    meeting = hold_votes_around_giver_arrival(app, clock)[0]
    clock.instant = at(16, 0)
    app.live_meeting.close_meeting(meeting)
    text = plain(generate_minutes(app, meeting))
    sentence = "M. Hugo Delmas rejoint la séance à 15 h 12 ; le pouvoir donné à Mme Léa Guérin prend fin."
    assert sentence in text.partition("Première résolution")[2].partition("Deuxième résolution")[0], text


@pytest.mark.usefixtures("in_french")
def test_minutes_mention_no_missed_vote_for_a_departure_after_the_last_vote(
    app: Application, clock: FixedClock
) -> None:
    meeting, people, _figures = play(app, clock)
    clock.instant = at(16, 50)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Maud"]))
    clock.instant = at(17, 0)
    app.live_meeting.close_meeting(meeting)
    assert "Mme Maud Texier quitte la séance à 16 h 50." in plain(generate_minutes(app, meeting))


def plain(text: str) -> str:
    """Replace non-breaking spaces with ordinary ones."""
    return text.replace("\u00a0", " ").replace("\u202f", " ")

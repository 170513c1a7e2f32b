"""Play a board meeting in which members leave and come back between five votes."""

from __future__ import annotations

from datetime import datetime

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, MeetingCheckOut
from secretariat.features.meetings.voting.commands import RecordCounts, SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteFigures
from tests.helpers.services.board_sample import at, check_in_all_and_open, prepare_board
from tests.helpers.setup_cache import cached_setup

TITLES = ("Ordre du jour", "Budget", "Barème", "Convention", "Calendrier")


def vote(app: Application, clock: FixedClock, resolution: int, when: datetime, against: int = 0) -> VoteFigures:
    """Hold a vote in which all but ``against`` vote in favour, and return its figures."""
    clock.instant = when
    app.voting.open_vote(resolution)
    votes = app.voting.vote_detail(resolution).votes_present
    app.voting.record_counts(
        RecordCounts(
            resolution_id=resolution,
            counts=(GroupTally(tally=VoteTally(for_count=votes - against, against_count=against)),),
        )
    )
    return app.voting.proclaim(resolution)


@cached_setup
def play(app: Application, clock: FixedClock) -> tuple[int, dict[str, int], list[VoteFigures]]:
    """Run the board meeting; return its id, person ids by first name and the figures of the five votes."""
    meeting, people = prepare_board(app)
    resolutions = [
        app.voting.save_resolution(SaveResolution(meeting_id=meeting, title=title, text=f"{title} : adopté."))
        for title in TITLES
    ]

    check_in_all_and_open(app, clock, meeting, people)
    figures = [vote(app, clock, resolutions[0], at(15, 10))]

    clock.instant = at(15, 20)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Hugo"]))
    figures.append(vote(app, clock, resolutions[1], at(15, 30), against=1))

    clock.instant = at(15, 48)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Karim"], holder_id=people["Léa"]))
    figures.append(vote(app, clock, resolutions[2], at(15, 55), against=2))

    clock.instant = at(16, 10)
    app.live_meeting.check_out(MeetingCheckOut(meeting_id=meeting, party_id=people["Léa"]))
    figures.append(vote(app, clock, resolutions[3], at(16, 15)))

    clock.instant = at(16, 20)
    app.live_meeting.check_in(MeetingCheckIn(meeting_id=meeting, party_id=people["Karim"]))
    figures.append(vote(app, clock, resolutions[4], at(16, 30)))
    return meeting, people, figures

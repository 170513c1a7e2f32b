"""Hold a vote at a given time, for the tests of a meeting's chronology."""

from __future__ import annotations

from datetime import datetime

from secretariat.core.clock import FixedClock
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.voting_sample import VotingSample


def decide(board: VotingSample, clock: FixedClock, hour: datetime, resolution: int | None = None) -> None:
    """Adopt a resolution unanimously at ``hour``, by default the sample's."""
    clock.instant = hour
    board.app.voting.open_vote(resolution or board.resolution)
    vote_all_for(board.app, resolution or board.resolution)
    board.app.voting.proclaim(resolution or board.resolution)

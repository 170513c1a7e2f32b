"""Provide shared test setup: voting methods."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.meetings.voting.commands import RecordCounts
from secretariat.features.meetings.voting.rules.enums import VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.resolution_question_types import VoteQuestion
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from tests.helpers.services.voting_sample import VotingSample, board_in_session

VERSIONS = VoteQuestion(
    way=VotingMethod.VERSIONS, proposals=("Trois collèges.", "Deux *collèges*.", "Un seul collège.")
)
HOURS = VoteQuestion(way=VotingMethod.MENTIONS, proposals=("7 h à 20 h", "7 h à 22 h", "Avec un badge"))


def opened(app: Application, clock: FixedClock, question: VoteQuestion, **rules: object) -> VotingSample:
    board = board_in_session(app, clock, **rules)
    app.voting.set_question(board.resolution, question)
    app.voting.open_vote(board.resolution)
    return board


def count(board: VotingSample, tally: VoteTally) -> None:
    board.app.voting.record_counts(RecordCounts(resolution_id=board.resolution, counts=(GroupTally(tally=tally),)))

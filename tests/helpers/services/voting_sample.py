"""Provide a sample open meeting of a board of seventeen, with resolutions to vote on."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.rules.vote_enums import VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.commands import RecordCounts, SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from tests.helpers.services.board_sample import check_in_all_and_open, prepare_board
from tests.helpers.setup_cache import cached_setup


@dataclass(frozen=True, slots=True, kw_only=True)
class VotingSample:
    """Hold the ids of the meeting, of the board members by first name, and of one resolution."""

    app: Application
    meeting: int
    people: dict[str, int]
    resolution: int

    def vote(self, *votes: int, resolution: int | None = None, way: VoteChannel = VoteChannel.ALL) -> None:
        """Record vote counts, in this order: for, against, abstentions, blank, null."""
        names = ("for_count", "against_count", "abstention_count", "blank_count", "null_count")
        tally = VoteTally(**dict(zip(names, votes, strict=False)))
        self.app.voting.record_counts(
            RecordCounts(resolution_id=resolution or self.resolution, counts=(GroupTally(tally=tally, counted_as=way),))
        )


def set_rule(app: Application, name: str, value: object, kind: MeetingKind = MeetingKind.BOARD) -> None:
    app.association.set_statute(
        SetStatute(meeting_kind=kind, name=name, value=value, article="art. 9", effective_on=date(2020, 1, 1))
    )


def add_resolution(app: Application, meeting: int, title: str = "Budget 2028", **changes: object) -> int:
    values: dict[str, object] = {"meeting_id": meeting, "title": title, **changes}
    return app.voting.save_resolution(SaveResolution(**values))  # type: ignore[arg-type]


def board_in_session(app: Application, clock: FixedClock, **rules: object) -> VotingSample:
    """Open a board meeting at 15:00 with everybody present; ``rules`` are statute rules set beforehand."""
    meeting, people, resolution = _open_board_meeting(app, clock, **rules)
    return VotingSample(app=app, meeting=meeting, people=people, resolution=resolution)


@cached_setup
def _open_board_meeting(app: Application, clock: FixedClock, **rules: object) -> tuple[int, dict[str, int], int]:
    meeting, people = prepare_board(app)
    for name, value in rules.items():
        set_rule(app, name, value)
    resolution = add_resolution(app, meeting)
    check_in_all_and_open(app, clock, meeting, people)
    return meeting, people, resolution


def open_vote_by(board: VotingSample, method: VoteProcedure = VoteProcedure.ROLL_CALL) -> int:
    """Open the vote with the given voting method and return the resolution id."""
    board.app.voting.set_method(board.resolution, method)
    board.app.voting.open_vote(board.resolution)
    return board.resolution

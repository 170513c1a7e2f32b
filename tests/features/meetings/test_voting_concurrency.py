"""Test one vote run from several workstations at once: nobody votes twice, and one result is proclaimed."""

from __future__ import annotations

import threading
from collections.abc import Callable

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError
from secretariat.db.store import Store
from secretariat.features.meetings.rules.vote_enums import ResolutionState, VoteProcedure
from secretariat.features.meetings.voting.commands import MarkVoted
from secretariat.features.meetings.voting.service.service_base import AlreadyVotedError, VoteStateError
from tests.helpers.meetings import vote_all_for
from tests.helpers.services.voting_sample import board_in_session, open_vote_by

pytestmark = pytest.mark.both_databases


def run_concurrently(
    app: Application, target: str, clock: FixedClock, *actions: Callable[[Application], object]
) -> list[UserError]:
    """Run each action on its own workstation, all at the same time, and return the errors of those refused."""
    others = [
        Application(Store.open(target, clock=clock, actor="X", workstation=f"seat-{rank}")) for rank in range(2, 4)
    ]
    refused: list[UserError] = []
    unexpected: list[BaseException] = []
    start = threading.Barrier(len(actions))

    def run(workstation: Application, action: Callable[[Application], object]) -> None:
        start.wait()
        try:
            action(workstation)
        except UserError as user_error:
            refused.append(user_error)
        except BaseException as error:
            unexpected.append(error)

    threads = [
        threading.Thread(target=run, args=(workstation, action))
        for workstation, action in zip((app, *others), actions, strict=False)
    ]

    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    for other in others:
        other.close_without_backup()

    assert unexpected == []
    return refused


def test_voters_marked_from_three_workstations_at_once_are_marked_once(
    app: Application, target: str, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    open_vote_by(board, VoteProcedure.SECRET)
    marks = MarkVoted(resolution_id=board.resolution, party_ids=tuple(board.people.values()))
    refused = run_concurrently(app, target, clock, *[lambda workstation: workstation.voting.mark_voted(marks)] * 3)
    assert [type(error) for error in refused] == [AlreadyVotedError, AlreadyVotedError]
    assert app.voting.vote_detail(board.resolution).voted_votes == 17


def test_result_proclaimed_from_two_workstations_at_once_is_proclaimed_once(
    app: Application, target: str, clock: FixedClock
) -> None:
    board = board_in_session(app, clock)
    app.voting.open_vote(board.resolution)
    vote_all_for(app, board.resolution)
    refused = run_concurrently(
        app, target, clock, *[lambda workstation: workstation.voting.proclaim(board.resolution)] * 2
    )
    assert [type(error) for error in refused] == [VoteStateError]
    assert app.voting.resolutions(board.meeting)[0].state is ResolutionState.ADOPTED

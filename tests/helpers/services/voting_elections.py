"""Add an election and its candidates to the sample board meeting, and count its rounds."""

from __future__ import annotations

from secretariat.features.committees.commands import SaveCommittee
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.voting.commands import RecordRound, SaveCandidate, SaveElection
from tests.helpers.services.voting_sample import VotingSample


def add_bureau(board: VotingSample) -> int:
    return board.app.committees.save_committee(SaveCommittee(name="Bureau", kind=CommitteeKind.BUREAU, seats=2))


def add_election(board: VotingSample, body: int | None = None, **changes: object) -> int:
    body = body or add_bureau(board)
    values: dict[str, object] = {"meeting_id": board.meeting, "body_id": body, "seats": 2, **changes}
    return board.app.voting.save_election(SaveElection(**values))  # type: ignore[arg-type]


def stand(board: VotingSample, election: int, *names: str, **changes: object) -> tuple[int, ...]:
    """Add candidates by first name, and return their ids."""
    return tuple(
        board.app.voting.save_candidate(
            SaveCandidate(election_id=election, person_id=board.people[name], **changes)  # type: ignore[arg-type]
        )
        for name in names
    )


def count(
    board: VotingSample, round_id: int, votes: dict[int, int], ballots: int = 17, blanks: int = 0, nulls: int = 0
) -> None:
    """Record a round of an election; ``votes`` maps a candidate's id to a number of votes."""
    board.app.voting.record_round(
        RecordRound(round_id=round_id, ballot_count=ballots, blank_count=blanks, null_count=nulls, votes=votes)
    )

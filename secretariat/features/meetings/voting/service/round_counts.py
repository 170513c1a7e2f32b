"""Load, merge and store the counts of an election round."""

from __future__ import annotations

from dataclasses import replace

from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.meetings.models.voting import CandidateVotes, ElectionRound
from secretariat.features.meetings.voting.commands import RecordRound, RoundCountKey, RoundCountKind
from secretariat.features.meetings.voting.queries import elections as election_queries
from secretariat.features.meetings.voting.rules.concurrent_count_merge import merge_edited_numbers
from secretariat.features.meetings.voting.rules.election_winners import (
    InconsistentCountsError,
    RoundCount,
)


def check_only_candidates_counted(count: RoundCount, candidate_ids: set[int]) -> None:
    """Raise ``InconsistentCountsError`` if votes are counted for an id outside ``candidate_ids``."""
    if not {*count.votes, *count.against} <= candidate_ids:
        raise InconsistentCountsError(
            N_("Votes were entered for someone who is not a candidate in this round. Correct them.")
        )


def save_round_count(unit: WriteUnit, round_: ElectionRound, count: RoundCount) -> None:
    """Replace the stored counts of an election round."""
    former = {row.candidate_id: row for row in election_queries.load_candidate_votes(unit.session, round_.id)}
    round_.ballot_count = count.ballot_count
    round_.blank_count = count.blank_count
    round_.null_count = count.null_count

    for candidate_id in {**count.votes, **count.against}:
        row = former.pop(candidate_id, None) or CandidateVotes(round_id=round_.id, candidate_id=candidate_id)
        row.votes = count.votes.get(candidate_id, 0)
        row.against = count.against.get(candidate_id, 0)
        unit.add(row)

    for row in former.values():
        unit.delete(row)
    unit.touch(round_)


def load_round_count(unit: ReadUnit, round_: ElectionRound) -> RoundCount:
    """Load the stored counts of an election round."""
    counted = election_queries.load_candidate_votes(unit.session, round_.id)
    return RoundCount(
        ballot_count=round_.ballot_count,
        blank_count=round_.blank_count,
        null_count=round_.null_count,
        votes={row.candidate_id: row.votes for row in counted},
        against={row.candidate_id: row.against for row in counted if row.against},
    )


def merge_concurrent_counts(edited: RecordRound, before: RecordRound, count: RoundCount) -> RecordRound:
    """Merge the numbers edited by the user with those saved meanwhile from another window."""
    saved = RecordRound.from_count(edited.round_id, count)
    merged = merge_edited_numbers(before.flatten_counts(), edited.flatten_counts(), saved.flatten_counts())

    def get_numbers(kind: RoundCountKind) -> dict[int, int]:
        return {key.candidate_id: votes for key, votes in merged.items() if key.kind is kind}

    return replace(
        edited,
        ballot_count=merged[RoundCountKey(RoundCountKind.BALLOTS)],
        blank_count=merged[RoundCountKey(RoundCountKind.BLANK)],
        null_count=merged[RoundCountKey(RoundCountKind.NULL)],
        votes=get_numbers(RoundCountKind.FOR),
        against=get_numbers(RoundCountKind.AGAINST),
    )

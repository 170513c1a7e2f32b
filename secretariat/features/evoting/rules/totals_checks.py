"""Compare the totals of a poll with the votes that its voters hold."""

from __future__ import annotations

from collections.abc import Mapping

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, Reason
from secretariat.features.evoting.rules.polls import Poll
from secretariat.features.meetings.voting.rules.election_winners import (
    check_round_count,
)
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import (
    BALLOT_COUNT_KEY,
    build_round_count,
)


def compute_remaining_votes(poll: Poll, counts: Mapping[str, int], key: str, votes: int) -> int:
    """Compute the count of answer ``key`` if it receives all ``votes`` not given to other answers."""
    # In a vote by approval, each candidate's yes and no share all the votes.
    subject = next((option for option in poll.subjects if key in poll.get_yes_no_labels(option)), None)
    answers = poll.count_labels if subject is None else poll.get_yes_no_labels(subject)
    rivals = {*answers, *poll.neutral_choices} - {key}
    return max(0, votes - sum(counts.get(rival, 0) for rival in rivals))


def find_totals_mismatch(
    poll: Poll, counts: Mapping[str, int], votes: int, *, is_at_most: bool = False
) -> Reason | None:
    """Return a message if a poll's totals do not fit the voters' ``votes``, else None."""
    if poll.seats is not None:
        try:
            check_round_count(build_round_count({**counts, BALLOT_COUNT_KEY: votes}), poll.seats.kind, poll.seats.seats)
        except UserError as error:
            return error.message, error.values
        return None

    tally = VoteTally.from_json(counts)
    if tally.total > votes or (tally.total < votes and not is_at_most):
        message = N_("The totals add up to {total} votes, but the voters have {votes}.")
        return message, {"total": tally.total, "votes": votes}
    return None

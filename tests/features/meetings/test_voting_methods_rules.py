"""Test the arithmetic of approval elections, in which each candidate gets a yes or a no."""

from __future__ import annotations

import pytest

from secretariat.features.association.rules import TieBreak
from secretariat.features.meetings.rules.vote_enums import ElectionKind
from secretariat.features.meetings.voting.rules.election_winners import (
    Contender,
    InconsistentCountsError,
    RoundCount,
    check_round_count,
    compute_round_outcome,
)

pytestmark = pytest.mark.quick


def test_approved_candidates_with_the_most_yes_votes_take_the_seats() -> None:
    yes = dict(enumerate((49, 46, 41, 33, 31, 22, 27)))
    no = dict(enumerate((4, 6, 11, 17, 20, 29, 27)))
    count = RoundCount(ballot_count=56, blank_count=1, null_count=0, votes=yes, against=no)
    check_round_count(count, ElectionKind.APPROVAL, 4, 56)

    for seats, elected in ((4, (0, 1, 2, 3)), (7, (0, 1, 2, 3, 4))):
        outcome = compute_round_outcome(
            [Contender(id=candidate_id, name=str(candidate_id)) for candidate_id in yes],
            count,
            kind=ElectionKind.APPROVAL,
            seats=seats,
            number=1,
            rounds=2,
            is_first_absolute=True,
            tie_break=TieBreak.LOT,
        )
        assert (outcome.elected, outcome.needs_next) == (elected, seats == 7)

    with pytest.raises(InconsistentCountsError):
        check_round_count(count, ElectionKind.SEVERAL, 7)
    with pytest.raises(InconsistentCountsError):
        check_round_count(
            RoundCount(ballot_count=56, blank_count=4, null_count=0, votes=yes, against=no), ElectionKind.APPROVAL, 4
        )

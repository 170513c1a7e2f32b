"""Define the keys and summaries under which ballots cast online or by post are stored."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteChannel
from secretariat.features.meetings.voting.rules.election_winners import RoundCount
from secretariat.features.meetings.voting.rules.for_against_majority import COUNT_KEYS

CHOICES_BY_COUNT_KEY = {key: choice for choice, key in COUNT_KEYS.items()}
"""The choices, keyed by the name of their count in a tally."""
FOR = COUNT_KEYS[BallotChoice.FOR]
AGAINST = COUNT_KEYS[BallotChoice.AGAINST]
ABSTENTION = COUNT_KEYS[BallotChoice.ABSTENTION]
BLANK = COUNT_KEYS[BallotChoice.BLANK]
NULL = COUNT_KEYS[BallotChoice.NULL]
BALLOT_COUNT_KEY = "ballot_count"


def build_poll_key(id_: int, *, is_election: bool) -> str:
    """Build a poll's key from its id: « r12 » for a resolution, « e3 » for an election."""
    return f"{'e' if is_election else 'r'}{id_}"


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteImportSummary:
    """Summarise an imported vote file with the keys of its open ``polls``.

    ``waiting`` maps the voters whose totals are still missing to the party that cast their votes.
    """

    id: int
    taken_at: datetime
    counted_as: VoteChannel
    file_name: str
    first_at: datetime | None
    last_at: datetime | None
    voter_count: int
    votes: int
    aside_count: int
    polls: frozenset[str]
    waiting: Mapping[int, int]


def build_round_count(counts: Mapping[str, int]) -> RoundCount:
    """Convert the counts stored in an ``OnlineBox`` to a ``RoundCount``.

    In that JSON format, the key « 12 » holds the votes for candidate 12, and « -12 » the votes against.
    """
    return RoundCount(
        ballot_count=counts.get(BALLOT_COUNT_KEY, 0),
        blank_count=counts.get(BLANK, 0),
        null_count=counts.get(NULL, 0),
        votes={int(key): votes for key, votes in counts.items() if key.isdecimal()},
        against={int(key.removeprefix("-")): votes for key, votes in counts.items() if key.startswith("-")},
    )

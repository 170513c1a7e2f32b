"""Hold the figures of a vote or a round as they were last decided, which are stored and printed."""

from __future__ import annotations

from collections.abc import Mapping
from fractions import Fraction
from typing import Any

import msgspec

from secretariat.core.structs import Struct, to_json_values
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.vote_enums import BallotChoice, VoteChannel
from secretariat.features.meetings.voting.rules.college_weighting import CollegesOutcome
from secretariat.features.meetings.voting.rules.electorate import Electorate
from secretariat.features.meetings.voting.rules.for_against_majority import (
    MajorityOutcome,
    MajorityRule,
    Verdict,
    VoteTally,
    serialize_fraction,
)

NO_COLLEGE = ""
"""The name under which counts are stored when they are not broken down by college."""


class GroupTally(Struct, frozen=True, kw_only=True):
    """Hold the tally of one college or voting channel, or of all voters if not broken down."""

    tally: VoteTally
    counted_as: VoteChannel = VoteChannel.ALL
    college: str = NO_COLLEGE


class ChannelTurnout(Struct, frozen=True, kw_only=True):
    """Hold the number of people and votes in one voting channel."""

    people_count: int
    votes: int


class QuorumSnapshot(Struct, frozen=True, kw_only=True):
    """Hold the quorum at the time of a vote; ``threshold`` is None if the statutes set none."""

    base: int
    threshold: int | None
    counted: int
    counts_votes: bool = False
    reason: str = ""  # why the vote was held without a quorum

    @classmethod
    def from_count(cls, count: QuorumCount) -> QuorumSnapshot:
        return cls(
            base=count.base,
            threshold=count.threshold,
            counted=count.counted,
            counts_votes=count.counts_votes,
        )


class RecusalSnapshot(Struct, frozen=True, kw_only=True):
    """Hold a voter recused from a proclaimed vote, with the reason."""

    party_id: int
    name: str
    reason: str


class CollegeSnapshot(Struct, frozen=True, kw_only=True):
    """Hold one college's result with exact fractions as text; ``share`` is empty if it cast no vote."""

    college: str
    weight: str
    share: str
    tally: VoteTally


class VoteFigures(Struct, frozen=True, kw_only=True):
    """Hold the result of a vote with the voters and the rule that gave it.

    ``explanation`` justifies a difference between ``votes_present`` and ``tally``. ``base_count`` and ``needed`` are
    votes; with colleges they are 0 and ``score`` decides.
    """

    ways: Mapping[VoteChannel, ChannelTurnout]
    votes_present: int
    quorum: QuorumSnapshot
    tally: VoteTally
    by_way: Mapping[VoteChannel, VoteTally]
    by_college: tuple[CollegeSnapshot, ...]
    rule: MajorityRule
    base_count: int
    needed: int
    score: str
    verdict: Verdict
    is_adopted: bool
    is_tie: bool
    is_unanimous: bool
    casting: BallotChoice | None
    recused: tuple[RecusalSnapshot, ...]
    explanation: str

    @property
    def difference(self) -> int:
        """Return the number of votes that were present but not counted."""
        return self.votes_present - self.tally.total

    def to_json(self) -> dict[str, Any]:
        """Serialise the figures, with fractions as text."""
        return to_json_values(self, serialize_fraction) | {"rule": self.rule.to_json()}

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> VoteFigures:
        return msgspec.convert({**data, "rule": MajorityRule.from_json(data["rule"])}, cls)


class VoteDecision(Struct, frozen=True, kw_only=True):
    """Hold the result of a count, weighted or not. ``awaits_casting`` is true until a tie is settled."""

    is_adopted: bool
    verdict: Verdict
    base_count: int
    needed: int
    score: Fraction | None
    is_tie: bool
    is_unanimous: bool
    awaits_casting: bool
    by_college: tuple[CollegeSnapshot, ...] = ()


def build_majority_decision(outcome: MajorityOutcome) -> VoteDecision:
    """Convert the outcome of a vote without college weights to a ``VoteDecision``."""
    return VoteDecision(
        is_adopted=outcome.is_adopted,
        verdict=outcome.verdict,
        base_count=outcome.base_count,
        needed=outcome.needed,
        score=None,
        is_tie=outcome.is_tie,
        is_unanimous=outcome.is_unanimous,
        awaits_casting=outcome.awaits_casting,
    )


def build_college_decision(outcome: CollegesOutcome) -> VoteDecision:
    """Convert the outcome of a vote weighted by college to a ``VoteDecision``."""
    tally = sum((result.tally for result in outcome.shares), VoteTally())
    return VoteDecision(
        is_adopted=outcome.is_adopted,
        verdict=outcome.verdict,
        base_count=0,
        needed=0,
        score=outcome.score,
        is_tie=outcome.is_tie,
        is_unanimous=tally.is_unanimous,
        awaits_casting=outcome.awaits_casting,
        by_college=tuple(
            CollegeSnapshot(
                college=result.college,
                weight=serialize_fraction(result.weight),
                share=serialize_fraction(result.share),
                tally=result.tally,
            )
            for result in outcome.shares
        ),
    )


def compute_turnout_by_channel(electorate: Electorate) -> dict[VoteChannel, ChannelTurnout]:
    """Count the people and votes of each voting channel in use."""
    return {
        channel: ChannelTurnout(
            people_count=electorate.count_channel_voters(channel), votes=electorate.count_channel_votes(channel)
        )
        for channel in VoteChannel
        if electorate.count_channel_voters(channel)
    }


class RoundFigures(Struct, frozen=True, kw_only=True):
    """Hold the result of a round. Candidates are ids, ``elected`` ordered by votes.

    ``expressed`` excludes blank and null votes; ``needed`` is the threshold. ``by_tie_break`` won a tie-break.
    """

    ways: Mapping[VoteChannel, ChannelTurnout]
    votes_present: int
    quorum: QuorumSnapshot
    expressed: int
    needed: int
    is_absolute: bool
    seats: int
    elected: tuple[int, ...]
    by_tie_break: tuple[int, ...]
    staying: tuple[int, ...]
    vacant: int
    needs_next: bool

    def to_json(self) -> dict[str, Any]:
        return to_json_values(self)

    @classmethod
    def from_json(cls, data: Mapping[str, Any]) -> RoundFigures:
        return msgspec.convert(data, cls)

"""Define the commands that change resolutions, votes and elections."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from typing import NamedTuple

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.association.rules import TieBreak
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ElectionKind, VoteChannel, VoteProcedure
from secretariat.features.meetings.voting.rows import RoundRow
from secretariat.features.meetings.voting.rules.election_winners import RoundCount
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally

_NO_CANDIDATE = 0  # no record has this id


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveResolution:
    """Add a resolution, or update the one with ``resolution_id``. ``text`` is Markdown.

    Without ``rule`` or ``method``, a new resolution follows the meeting's statutes and an existing one keeps its own.
    ``explanation`` justifies voting on a resolution that was not on the agenda sent (AG-10).
    """

    meeting_id: int
    title: str
    text: str = ""
    agenda_item_id: int | None = None
    part: AssemblyPart = AssemblyPart.ORDINARY
    method: VoteProcedure | None = None
    rule: MajorityRule | None = None
    explanation: str = ""
    resolution_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if not self.title.strip():
            check.add_error("title", N_("Give the resolution a title."))
        fraction = self.rule.fraction if self.rule is not None else None
        if self.rule is not None and fraction is not None:
            if not 0 < fraction <= 1:
                check.add_error("rule", N_("Enter the majority as a fraction between 0 and 1, such as 2/3."))
            elif fraction == 1 and self.rule.is_strict:
                check.add_error("rule", N_("A majority cannot exceed all the votes. For unanimity, choose “at least”."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCounts:
    """Replace the manually entered counts of a vote in progress; imported counts are kept.

    ``before`` holds the counts when editing began, so that concurrent changes are preserved.
    """

    resolution_id: int
    counts: tuple[GroupTally, ...]
    before: tuple[GroupTally, ...] | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        keys = [(count.college, count.counted_as) for count in self.counts]
        channels = {count.counted_as for count in self.counts}
        if len(set(keys)) < len(keys):
            raise ValidationError(
                {"counts": UserError(N_("The same votes are counted twice. Remove the duplicate line."))}
            )
        if VoteChannel.ALL in channels and channels & {VoteChannel.ROOM, VoteChannel.REMOTE, VoteChannel.PROXY}:
            raise ValidationError(
                {"counts": UserError(N_("Enter either the total votes or the breakdown by attendance mode."))}
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordNamedVotes:
    """Record a roll call. Represented members follow their proxy holder unless they are listed too."""

    resolution_id: int
    choices: Mapping[int, BallotChoice]

    def __post_init__(self) -> None:
        if not self.choices:
            raise ValidationError({"choices": UserError(N_("Name at least one voter."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkVoted:
    """Record that voters cast their own and their proxies' ballots, without recording their choices."""

    party_ids: tuple[int, ...]
    resolution_id: int | None = None
    round_id: int | None = None

    def __post_init__(self) -> None:
        if (self.resolution_id is None) == (self.round_id is None):
            raise ValueError("a mark belongs to one resolution or to one round")


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveElection:
    """Add an election, or update the one with ``election_id``. Fields left None follow the statutes.

    ``mandate_ends_on`` defaults to the committee's usual term; ``lot`` is the renewal group of the seats (CA-3).
    ``body_id`` may be the kind of a committee to create. ``term_months`` sets the term of the new or existing
    committee, 0 meaning no limit.
    """

    meeting_id: int
    body_id: int | CommitteeKind
    seats: int
    title: str = ""
    agenda_item_id: int | None = None
    kind: ElectionKind | None = None
    rounds: int = 2
    tie_break: TieBreak | None = None
    is_secret: bool | None = None
    mandate_ends_on: date | None = None
    lot: int | None = None
    term_months: int | None = None
    election_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.seats < 1:
            check.add_error("seats", N_("Enter at least one seat to fill."))
        if not self.body_id:
            check.add_error("body_id", N_("Choose the committee to elect."))
        if self.rounds not in (1, 2, 3):
            check.add_error("rounds", N_("Choose one, two or three rounds."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCandidate:
    """Add a candidate, or update the one with ``candidate_id``; a person may stand for an organisation.

    Omitted names and dates are taken from the party's record. ``position`` is the rank on a list.
    """

    election_id: int
    person_id: int | None = None
    organisation_id: int | None = None
    name: str = ""
    list_name: str = ""
    position: int = 0
    received_on: date | None = None
    born_on: date | None = None
    joined_on: date | None = None
    statement: str = ""
    candidate_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        if self.person_id is None and self.organisation_id is None and not self.name.strip():
            raise ValidationError({"name": UserError(N_("Choose a candidate or enter a name."))})


class RoundCountKind(enum.Enum):
    BALLOTS = enum.auto()
    BLANK = enum.auto()
    NULL = enum.auto()
    FOR = enum.auto()
    AGAINST = enum.auto()


class RoundCountKey(NamedTuple):
    """Identify one number of an election round."""

    kind: RoundCountKind
    candidate_id: int = _NO_CANDIDATE  # only the votes for and against have one


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordRound:
    """Record the counts of an election round, in votes.

    ``votes`` is keyed by candidate id (for a list, its first candidate). ``against`` holds the no votes of an approval
    election. ``before`` holds the counts when editing began, so that concurrent changes are preserved.
    """

    round_id: int
    ballot_count: int
    blank_count: int = 0
    null_count: int = 0
    votes: Mapping[int, int]
    against: Mapping[int, int] = field(default_factory=dict)
    version: int | None = None
    before: RecordRound | None = None

    @classmethod
    def from_count(cls, round_id: int, count: RoundCount | RoundRow) -> RecordRound:
        return cls(
            round_id=round_id,
            ballot_count=count.ballot_count,
            blank_count=count.blank_count,
            null_count=count.null_count,
            votes=count.votes,
            against=count.against,
        )

    @classmethod
    def from_row(cls, row: RoundRow) -> RecordRound:
        return replace(cls.from_count(row.id, row), version=row.version)

    def to_count(self) -> RoundCount:
        return RoundCount(
            ballot_count=self.ballot_count,
            blank_count=self.blank_count,
            null_count=self.null_count,
            votes=self.votes,
            against=self.against,
        )

    def flatten_counts(self) -> dict[RoundCountKey, int]:
        """Return all the numbers of the round in one dict."""
        counts = {
            RoundCountKey(RoundCountKind.BALLOTS): self.ballot_count,
            RoundCountKey(RoundCountKind.BLANK): self.blank_count,
            RoundCountKey(RoundCountKind.NULL): self.null_count,
        }
        for candidate_id, votes in self.votes.items():
            counts[RoundCountKey(RoundCountKind.FOR, candidate_id)] = votes
        for candidate_id, votes in self.against.items():
            counts[RoundCountKey(RoundCountKind.AGAINST, candidate_id)] = votes
        return counts

"""What screens and papers receive about resolutions, votes and elections."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime

from secretariat.association.rules import TieBreak
from secretariat.meetings.rules import Part, Reason
from secretariat.meetings.sitting.rules import QuorumNow
from secretariat.meetings.voting.rules.deciding import Scales
from secretariat.meetings.voting.rules.elections import RoundCount
from secretariat.meetings.voting.rules.figures import Counted, Decision, Figures, WayFigures
from secretariat.meetings.voting.rules.majority import MajorityRule, Tally
from secretariat.meetings.voting.rules.questions import Question, Stage
from secretariat.meetings.voting.rules.round_figures import RoundFigures
from secretariat.meetings.voting.rules.words import (
    Choice,
    CountedAs,
    ElectionKind,
    ResolutionState,
    RoundState,
    VoteMethod,
    Way,
)
from secretariat.members.rules import Gender


@dataclass(frozen=True, slots=True, kw_only=True)
class RecusalRow:
    """A voter who takes no part in one vote, and why (CA-8)."""

    party_id: int
    name: str
    reason: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ResolutionRow:
    """A resolution with its rule; ``figures`` are those of its proclamation, None before.

    ``is_late`` tells that it was not on the agenda sent (AG-10); ``explanation`` why it is put all the same, or why
    it was withdrawn or not put. ``stage`` is what is put to the vote now, or was last, after the ``earlier`` rounds;
    ``settled`` the letter preferred in a tie. With ``election_id`` it elects a whole list.
    """

    id: int
    version: int
    meeting_id: int
    agenda_item_id: int | None
    number: int
    part: Part
    title: str
    text: str
    method: VoteMethod
    rule: MajorityRule
    is_late: bool
    state: ResolutionState
    opened_at: datetime | None
    closed_at: datetime | None
    figures: Figures | None
    explanation: str
    recused: tuple[RecusalRow, ...]
    stage: Stage
    earlier: tuple[Figures, ...]
    settled: str
    election_id: int | None

    @property
    def question(self) -> Question:
        return self.stage.question


@dataclass(frozen=True, slots=True, kw_only=True)
class VoterRow:
    """One voter of a vote: own ``votes``, the channel, who votes for them when represented.

    ``choice`` is set in an open vote by names only; ``has_voted`` whenever a vote or a mark was recorded.
    """

    party_id: int
    number: str
    name: str
    sort_key: str
    representative: str
    college: str
    votes: int
    way: CountedAs
    holder_id: int | None
    holder: str
    choice: Choice | None
    has_voted: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class VoteSheet:
    """A vote as it stands at ``at``: who may vote, what was counted, what that would decide.

    ``difference`` votes are present and not counted; ``obstacle`` says why the result cannot be proclaimed as it is,
    and ``needs_explanation`` that an explanation is enough to lift it. ``voted_votes`` were put into the box.
    ``secret_if_asked_by`` voters may impose a secret ballot by ``secret_article``; None: nobody may (AG-26).
    """

    resolution: ResolutionRow
    at: datetime
    quorum: QuorumNow
    ways: Mapping[CountedAs, WayFigures]
    votes_present: int
    colleges: Mapping[str, int]
    scales: Scales
    voters: tuple[VoterRow, ...]
    counts: tuple[Counted, ...]
    tally: Tally
    voted_votes: int
    cast: frozenset[int] = frozenset()
    has_ended: bool = False
    """Whether it is still open, and stands as it did at ``at``, before voters who are counted left."""
    difference: int
    decision: Decision | None
    casting: Choice | None
    obstacle: Reason | None
    needs_explanation: bool
    secret_if_asked_by: int | None
    secret_article: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Doubt:
    """``votes`` cast in advance on a text that changed since, or for a ``giver`` whose pouvoir fell since.

    ``poll`` is the key of their vote. ``set_aside`` are the votes that go if they are not counted: all that came in
    files, where a choice cannot be taken out of its totals.
    """

    poll: str
    title: str
    votes: int
    set_aside: int
    giver_id: int | None = None
    giver: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundRow:
    """One round with the votes by candidate; ``voted_count`` people put ``voted_votes`` into the box."""

    id: int
    version: int
    number: int
    state: RoundState
    opened_at: datetime
    closed_at: datetime | None
    ballot_count: int
    blank_count: int
    null_count: int
    votes: Mapping[int, int]
    against: Mapping[int, int]
    voted_count: int
    voted_votes: int
    figures: RoundFigures | None
    online: RoundCount
    """What was cast online or by post: the counts include it."""

    @property
    def online_ballots(self) -> int:
        return self.online.ballot_count


@dataclass(frozen=True, slots=True, kw_only=True)
class CandidateRow:
    """Someone who stands; ``warnings`` are what the statutes would say against it today."""

    id: int
    version: int
    person_id: int | None
    organisation_id: int | None
    name: str
    organisation: str
    list_name: str
    position: int
    received_on: date | None
    born_on: date | None
    joined_on: date | None
    drawn_rank: int | None
    statement: str
    withdrawn_at: datetime | None
    elected_in: int | None
    mandate_id: int | None
    warnings: tuple[Reason, ...]
    gender: Gender


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionRow:
    """Seats of a body to fill; ``candidates`` in the order of lists and names, ``vacant`` seats not filled yet.

    ``needs_next`` tells that a further round is due. Mandates run until ``ends_on``: ``mandate_ends_on``, or else the
    day of the meeting and the ``term_months`` of the body; None without an end.
    """

    id: int
    version: int
    meeting_id: int
    agenda_item_id: int | None
    body_id: int
    body: str
    title: str
    seats: int
    kind: ElectionKind
    rounds: int
    tie_break: TieBreak
    is_secret: bool
    mandate_ends_on: date | None
    lot: int | None
    is_closed: bool
    candidates: tuple[CandidateRow, ...]
    round_rows: tuple[RoundRow, ...]
    vacant: int
    needs_next: bool
    ends_on: date | None
    term_months: int | None

    @property
    def standing(self) -> tuple[CandidateRow, ...]:
        """Those who have not withdrawn."""
        return tuple(each for each in self.candidates if each.withdrawn_at is None)

    @property
    def fits_seats(self) -> bool:
        """Whether one vote could elect them all."""
        return 1 < len(self.standing) <= self.seats

    @property
    def way(self) -> Way:
        """Which of the five it is; names on a ballot stand in the place of the first."""
        if self.kind in (ElectionKind.TOGETHER, ElectionKind.LIST):
            return Way.WHOLE_LIST
        return Way.EACH if self.kind is ElectionKind.APPROVAL else Way.FOR_AGAINST

"""What users ask of resolutions, votes and elections."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from secretariat.association.rules import TieBreak
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.bodies.rules import BodyKind
from secretariat.interchange.shapes import VoteFile
from secretariat.meetings.rules import Part
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import MajorityRule
from secretariat.meetings.voting.rules.online.reading import Answers
from secretariat.meetings.voting.rules.questions import Question
from secretariat.meetings.voting.rules.words import Choice, CountedAs, ElectionKind, VoteMethod


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveResolution:
    """Add a resolution, or change the one with ``resolution_id``; its text as Markdown.

    Without ``rule`` and ``method`` a new one takes those of the meeting's statutes, another keeps its own;
    without ``question`` a new one is voted for or against.
    ``explanation`` says why a resolution that was not on the agenda sent is put to the vote all the same (AG-10).
    """

    meeting_id: int
    title: str
    text: str = ""
    agenda_item_id: int | None = None
    part: Part = Part.ORDINARY
    method: VoteMethod | None = None
    rule: MajorityRule | None = None
    question: Question | None = None
    explanation: str = ""
    resolution_id: int | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        if not self.title.strip():
            check.refuse("title", N_("Give the resolution a title."))
        fraction = self.rule.fraction if self.rule is not None else None
        if self.rule is not None and fraction is not None:
            if not 0 < fraction <= 1:
                check.refuse("rule", N_("A majority is a fraction between 0 and 1, such as 2/3."))
            elif fraction == 1 and self.rule.is_strict:
                check.refuse("rule", N_("Nothing is more than all the votes: choose “at least” for unanimity."))
        check.finish()
        if self.question is not None:
            object.__setattr__(self, "question", self.question.checked())


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordCounts:
    """The counts of an open vote, all at once: they replace those typed before, not what was imported.

    ``before`` are those over which they were typed: what others changed since stays.
    """

    resolution_id: int
    counts: tuple[Counted, ...]
    before: tuple[Counted, ...] | None = None
    version: int | None = None

    def __post_init__(self) -> None:
        places = [(each.college, each.counted_as) for each in self.counts]
        ways = {each.counted_as for each in self.counts}
        if len(set(places)) < len(places):
            raise Invalid({"counts": Refusal(N_("The same votes are counted twice: keep one line of each kind."))})
        if CountedAs.ALL in ways and ways & {CountedAs.ROOM, CountedAs.REMOTE, CountedAs.PROXY}:
            raise Invalid(
                {"counts": Refusal(N_("Count the votes all together, or by way of taking part: not both at once."))}
            )


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordNamedVotes:
    """A roll call: the choice of each voter, which those they represent follow unless they are named as well."""

    resolution_id: int
    choices: Mapping[int, Choice]

    def __post_init__(self) -> None:
        if not self.choices:
            raise Invalid({"choices": Refusal(N_("Nobody was called: name at least one voter."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class MarkVoted:
    """Voters who put their ballots into the box, for themselves and for those they represent; never what they chose."""

    party_ids: tuple[int, ...]
    resolution_id: int | None = None
    round_id: int | None = None

    def __post_init__(self) -> None:
        if (self.resolution_id is None) == (self.round_id is None):
            raise ValueError("a mark belongs to one resolution or to one round")


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeOnlineVotes:
    """What a voting tool wrote, read by ``open_votes``: its votes, or its list of voters and its result."""

    meeting_id: int
    files: tuple[VoteFile, ...]
    answers: Answers = field(default_factory=Answers)


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveElection:
    """Add an election, or change the one with ``election_id``; what is None follows the meeting's statutes.

    ``mandate_ends_on`` None is the body's usual term; ``lot`` is the lot of renewal of the seats (CA-3). In the
    place of ``body_id`` the kind of a body that is not recorded yet makes it, with mandates of ``term_months``;
    a recorded body takes that term too, 0 for none.
    """

    meeting_id: int
    body_id: int | BodyKind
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
        check = FieldCheck(self)
        if self.seats < 1:
            check.refuse("seats", N_("An election fills at least one seat."))
        if not self.body_id:
            check.refuse("body_id", N_("Choose the body whose seats are filled."))
        if self.rounds not in (1, 2, 3):
            check.refuse("rounds", N_("An election has one, two or three rounds."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveCandidate:
    """Add a candidate, or change the one with ``candidate_id``: a person, for an organisation where there is one.

    Names and days that are left out are those of the records; ``position`` is the rank on a list.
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
            raise Invalid({"name": Refusal(N_("Choose who stands, or give a name."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordRound:
    """What came out of the box in a round, in votes: ``votes`` by candidate (for lists, by the first of each).

    ``against`` are the noes, where each is approved. ``before`` is what it was typed over: what others
    changed since stays.
    """

    round_id: int
    ballot_count: int
    blank_count: int = 0
    null_count: int = 0
    votes: Mapping[int, int]
    against: Mapping[int, int] = field(default_factory=dict)
    version: int | None = None
    before: RecordRound | None = None

    def numbers(self) -> dict[Any, int]:
        """All that was counted, by the name of the field or by candidate; the noes by the candidate's id negated."""
        papers = {"ballot_count": self.ballot_count, "blank_count": self.blank_count, "null_count": self.null_count}
        return {**papers, **self.votes, **{-id_: votes for id_, votes in self.against.items()}}

"""Define the meeting data that minutes are written from, with formatted names."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date, time
from fractions import Fraction

from secretariat.core.structs import Struct
from secretariat.features.association.rules import MajorityBase, MeetingKind, TieBreak
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.convocation import PostponementRow
from secretariat.features.meetings.rules.states import SECOND_CONVOCATION
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.text.name_formatting import FormattedName
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.features.members.rules.members import Channel

MULTILINE = {"multiline": True}
"""Marks a text that keeps its lists, and so is escaped line by line where it is used."""


class QuorumFact(Struct, frozen=True, kw_only=True):
    """Hold the quorum at one moment, in members or votes; ``threshold`` is None if none is required."""

    base: int
    threshold: int | None
    counted: int
    is_reached: bool
    fraction: Fraction | None = None
    is_strict: bool = False
    counts_votes: bool = False
    counts_up_to_date: bool = False
    counts_represented: bool = True
    article: str = ""
    advance: int = 0
    is_plus_one: bool = False
    floor: int | None = None
    cap: int | None = None
    is_in_doubt: bool = False
    video_counts: tuple[int, int] | None = None  # with and without the members on video, under silent statutes
    video_decision: bool | None = None


class AttendanceFact(Struct, frozen=True, kw_only=True):
    """Hold the attendance at the opening. ``absent`` are only those marked so, and ``guests`` are not counted."""

    room: tuple[FormattedName, ...] = ()
    remote: tuple[FormattedName, ...] = ()
    represented: tuple[tuple[FormattedName, FormattedName], ...] = ()  # (giver, holder)
    excused: tuple[FormattedName, ...] = ()
    absent: tuple[FormattedName, ...] = ()
    guests: tuple[FormattedName, ...] = ()
    excused_guests: tuple[FormattedName, ...] = ()  # A committee has them in ``excused`` too.
    child_count: int = 0  # Children counted as present because their guardian votes.
    non_voter_count: int = 0  # Those present or represented who count for the quorum without voting.
    overruled_proxies: tuple[tuple[FormattedName, str], ...] = ()  # (giver, defect), counted despite the defect
    totals: AttendanceTotals | None = None  # Instead of the names of those present and represented.
    # (member, holder who cast her votes or None), for those who voted so without being present or represented
    online: tuple[tuple[FormattedName, FormattedName | None], ...] = ()
    postal: tuple[tuple[FormattedName, FormattedName | None], ...] = ()

    @property
    def is_recorded(self) -> bool:
        return bool(self.totals or self.room or self.remote or self.represented or self.guests)


class MovementFact(Struct, frozen=True, kw_only=True):
    """Hold who came and went after the vote with the title ``after``, which is empty before the first vote."""

    after: str
    arrived: tuple[FormattedName, ...]
    left: tuple[tuple[FormattedName, FormattedName | None], ...]  # each with the holder of her proxy
    proxies: tuple[tuple[tuple[FormattedName, ...], FormattedName | None], ...]  # (givers, new holder or None)


class CollegeFact(Struct, frozen=True, kw_only=True):
    """Hold a college's votes and weight; ``is_lost`` if it cast none and its weight was not redistributed."""

    college: str
    weight: str
    tally: VoteTally
    is_lost: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ResolutionFact:
    """Hold a resolution with its rule, counts and result. ``fraction`` None is the simple majority."""

    number: int
    title: str
    text: str = field(metadata=MULTILINE)
    state: ResolutionState
    method: VoteProcedure | None = None  # None if nobody entered it
    base: MajorityBase = MajorityBase.EXPRESSED
    fraction: Fraction | None = None
    is_strict: bool = True
    article: str = ""
    tally: VoteTally | None = None
    verdict: Verdict | None = None
    needed: int | None = None
    score: str = ""
    colleges: tuple[CollegeFact, ...] = ()
    recused: tuple[tuple[FormattedName, str], ...] = ()
    online: str = ""  # the sentence on the votes cast online or by post
    explanation: str = ""
    is_unanimous: bool = False  # The user stated it, with or without figures.
    is_partial: bool = False  # Some votes were not counted, so no unanimity is deduced.
    empty_boxes: tuple[BallotChoice, ...] = ()

    @property
    def is_voted(self) -> bool:
        """Return whether the resolution was adopted or rejected."""
        return self.state in (ResolutionState.ADOPTED, ResolutionState.REJECTED)

    @property
    def is_missing(self) -> bool:
        return self.state is ResolutionState.PENDING


class CandidateFact(Struct, frozen=True, kw_only=True, eq=False):
    """Hold a candidate with the votes of one round."""

    who: FormattedName
    votes: int
    is_elected: bool = False
    against: int | None = None
    abstentions: int | None = None


class RoundFact(Struct, frozen=True, kw_only=True):
    """Hold a round of an election. A count of zero is unknown, and candidates without a count are left out."""

    number: int
    ballot_count: int
    blank_count: int
    null_count: int
    candidates: tuple[CandidateFact, ...]
    votes_present: int = 0  # in the room or online
    needed: int = 0  # the absolute majority, if one was required
    tie_broken: tuple[FormattedName, ...] = ()
    tie_break: TieBreak = TieBreak.OLDEST
    is_approved: bool = False  # by a vote for or against each candidate
    online: str = ""  # the sentence on the ballots cast online or by post
    missing: str = ""  # the sentence on the ballots that the votes do not account for


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionFact:
    """Hold an election with its rounds. ``statement`` says who elects whom, and is empty if nobody is elected."""

    title: str
    committee: str
    seats: int
    is_secret: bool | None  # None if nothing that was entered says so
    candidates: tuple[FormattedName, ...]
    rounds: tuple[RoundFact, ...]
    elected: tuple[FormattedName, ...]
    lists: tuple[tuple[str, tuple[FormattedName, ...]], ...] = ()  # Competing lists as (name, candidates).
    mandate_ends_on: date | None = None
    is_missing: bool = False  # Nobody entered the result.
    statement: str = field(default="", metadata=MULTILINE)
    remarks: str = ""
    departures: str = ""  # The sentence on who leaves office.
    online: str = ""  # The sentence on the votes cast online, for a vote on a list that has no round.


class AnnexFact(Struct, frozen=True, kw_only=True):
    """Hold a file attached to the minutes, numbered from 1."""

    id: int
    number: int
    title: str
    file_name: str
    digest: str

    @property
    def key(self) -> str:
        return f"annex {self.id}"


class VoteFact(Struct, frozen=True, kw_only=True):
    """Hold a resolution or an election with its place in the meeting.

    ``quorum`` is set once it has a result. ``problem`` says why its figures do not fit the attendance.
    """

    key: str
    subject: ResolutionFact | ElectionFact
    is_off_agenda: bool = False
    quorum: QuorumFact | None = None
    problem: str = ""


class MeetingFacts(Struct, frozen=True, kw_only=True):
    """Hold what the program writes in the minutes (AG-34). Empty values were not entered and are omitted."""

    association: str
    registered_office: str
    has_organisations: bool = True
    kind: MeetingKind
    title: str = ""
    committee: str
    held_on: date
    starts: time | None
    rank: int = 1
    failed_on: date | None = None  # For a second meeting, the date of the first.
    place: str = ""
    is_remote_possible: bool = False
    convened_by: str = ""
    convened_on: tuple[date, ...] = ()
    postponements: tuple[PostponementRow, ...] = ()
    channels: tuple[Channel, ...] = ()
    former_ways: tuple[str, ...] = ()  # how the last date given up was announced; keys of CONVOCATION_WAYS
    is_convened_verbally: bool = False
    documents: tuple[str, ...] = ()
    agenda: tuple[str, ...] = ()  # as convened
    chair: FormattedName | None = None
    secretary: FormattedName | None = None
    scrutineers: tuple[FormattedName, ...] = ()
    attendance: AttendanceFact = AttendanceFact()
    lists_attendees: bool = False  # An assembly names them only on request.
    movements: tuple[MovementFact, ...] = ()
    quorum: QuorumFact | None = None
    second_needs_no_quorum: bool = False
    is_quorum_unknown: bool = False  # None was applied, and the user did not confirm that none is required.
    has_failed: bool = False
    went_ahead: bool = True  # Somebody recorded that the meeting went ahead, whatever its quorum.
    votes: tuple[VoteFact, ...] = ()  # in the order of the text
    annexes: tuple[AnnexFact, ...] = ()

    @property
    def is_second_convocation(self) -> bool:
        return self.rank == SECOND_CONVOCATION

    @property
    def resolutions(self) -> tuple[ResolutionFact, ...]:
        return tuple(vote.subject for vote in self.votes if isinstance(vote.subject, ResolutionFact))

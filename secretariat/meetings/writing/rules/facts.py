"""What was recorded of a meeting, ready to be told: hours are local, people are named."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from datetime import date, datetime, time
from fractions import Fraction

from secretariat.association.rules import MajorityBase, MeetingKind, TieBreak
from secretariat.meetings.rules import Part
from secretariat.meetings.voting.rules.figures import Figures
from secretariat.meetings.voting.rules.majority import Tally, Verdict
from secretariat.meetings.voting.rules.questions import Question, Stage
from secretariat.meetings.voting.rules.words import Choice, ResolutionState, VoteMethod
from secretariat.meetings.writing.rules.people import Named
from secretariat.members.rules import Channel


@dataclass(frozen=True, slots=True, kw_only=True)
class QuorumFact:
    """The quorum at one moment; ``threshold`` None when the statutes ask for none. All are members, or votes."""

    base: int
    threshold: int | None
    room: int
    remote: int
    represented: int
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


@dataclass(frozen=True, slots=True, kw_only=True)
class Pouvoirs:
    """Whose pouvoirs somebody holds."""

    holder: Named
    givers: tuple[Named, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceFact:
    """Who was there at the opening; ``guests`` have no vote and are in no count, ``advance`` voted without coming.

    ``without_vote`` members are in the base but in no list, because no quorum counts them. ``non_voter_count`` of
    those listed as present or represented count for a quorum without voting.
    """

    room: tuple[Named, ...] = ()
    remote: tuple[Named, ...] = ()
    represented: tuple[Named, ...] = ()
    excused: tuple[Named, ...] = ()
    advance: tuple[Named, ...] = ()
    absent: tuple[Named, ...] = ()
    guests: tuple[Named, ...] = ()
    pouvoirs: tuple[Pouvoirs, ...] = ()
    lists_names: bool = False
    without_vote: int = 0
    non_voter_count: int = 0
    voters_ahead: tuple[Named, ...] = ()  # all whose votes came in a file, whether they came too or not
    pouvoirs_ahead: tuple[Pouvoirs, ...] = ()  # those that were used in a file

    @property
    def is_recorded(self) -> bool:
        return bool(self.room or self.remote or self.represented)


class Moved(enum.Enum):
    """What somebody did at a minute."""

    JOINED = "joined"
    CAME_BACK = "came_back"
    PASSED = "passed"  # from the room to a remote seat, or back
    LEFT = "left"
    GAVE = "gave"  # a pouvoir, while being away already
    RECEIVED = "received"  # a pouvoir whose first holder left or had too many
    TOOK_CHAIR = "took_chair"
    TOOK_MINUTES = "took_minutes"


@dataclass(frozen=True, slots=True, kw_only=True)
class MovementFact:
    """One movement: to whom a leaver gives a pouvoir, and what becomes of those held for others.

    ``fallen_holder`` held the pouvoir of somebody who is back; ``missed_vote`` tells that no vote was cast for them
    in the vote that follows. ``key`` names it in the text.
    """

    at: time
    who: Named
    moved: Moved
    is_remote: bool = False
    gives_to: Named | None = None
    lapsed: tuple[Named, ...] = ()
    suspended: tuple[Named, ...] = ()
    to_reassign: tuple[Named, ...] = ()
    resumed: tuple[Named, ...] = ()
    brought: tuple[Named, ...] = ()  # whose pouvoirs count from this arrival on
    fallen_holder: Named | None = None
    missed_vote: bool = False
    key: str = ""
    instant: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CollegeFact:
    """The votes of one college and its weight, which is lost where nobody voted for or against and nobody has it."""

    college: str
    weight: str
    tally: Tally
    is_lost: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ResolutionFact:
    """A text put to the vote: its rule, what the room was worth, the count and what it decided.

    ``fraction`` None is the simple majority. ``quorum`` is told again when ``has_new_quorum``, with its rule when that
    is another one too. ``advance_count`` of the votes came in a file, ``postal_count`` of them
    by post. ``stage`` is what was voted
    last; ``rounds`` are those between proposals, with their figures; ``election`` is that of the list it elects.
    """

    number: int
    title: str
    text: str
    state: ResolutionState
    id: int = 0
    instant: datetime | None = None
    presented_text: str = ""  # what was read out before it was changed in the sitting
    amended_by: str = ""
    part: Part = Part.ORDINARY
    method: VoteMethod = VoteMethod.SHOW_OF_HANDS
    is_remote: bool = False
    base: MajorityBase = MajorityBase.EXPRESSED
    fraction: Fraction | None = Fraction(1, 2)
    is_strict: bool = True
    article: str = ""
    tally: Tally | None = None
    verdict: Verdict | None = None
    needed: int | None = None
    score: str = ""
    colleges: tuple[CollegeFact, ...] = ()
    quorum: QuorumFact | None = None
    has_new_quorum: bool = False
    has_new_quorum_rule: bool = False
    present_count: int = 0
    vote_count: int = 0
    advance_count: int = 0
    postal_count: int = 0
    unamended_count: int = 0  # of the votes, those cast before the sitting that changed the text
    movements: tuple[MovementFact, ...] = ()
    recused: tuple[tuple[Named, str], ...] = ()
    not_voting: tuple[Named, ...] = ()
    is_late: bool = False
    late_reason: str = ""  # why it was put though it was not on the agenda
    explanation: str = ""
    chair: Named | None = None
    stage: Stage = field(default_factory=lambda: Stage(question=Question(), letters=""))
    rounds: tuple[tuple[Stage, Figures], ...] = ()
    election: ElectionFact | None = None
    in_room: Tally | None = None  # of the tally, what was not cast in advance
    called: tuple[tuple[int, Named, Choice], ...] = ()  # each party who answered a roll call


@dataclass(frozen=True, slots=True, kw_only=True)
class CandidateFact:
    """A candidate with the votes of one round."""

    who: Named
    votes: int
    is_elected: bool = False
    against: int = 0
    id: int = 0
    person: str = ""  # without the organisation


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundFact:
    """One round of an election: ``filled`` seats of ``seats``, ties broken by ``tie_break``.

    After it those elected who ``declined`` gave their seats back, and others have ``withdrawn``.
    """

    number: int
    ballot_count: int
    blank_count: int
    null_count: int
    candidates: tuple[CandidateFact, ...]
    id: int = 0
    is_absolute: bool = False
    needed: int | None = None
    seats: int | None = None
    filled: int = 0
    needs_next: bool = False
    tie_broken: tuple[Named, ...] = ()
    tie_break: TieBreak = TieBreak.OLDEST
    declined: tuple[Named, ...] = ()
    withdrawn: tuple[Named, ...] = ()
    is_approved: bool = False  # by yes or no on each candidate
    has_quorum: bool = True
    online: tuple[str, ...] = ()  # a sentence for each channel that brought ballots
    movements: tuple[MovementFact, ...] = ()

    @property
    def expressed(self) -> int:
        return self.ballot_count - self.blank_count - self.null_count


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionFact:
    """Seats filled, round by round; those elected get their mandates once it ``is_ended``."""

    title: str
    body: str
    seats: int
    is_secret: bool
    candidates: tuple[Named, ...]
    rounds: tuple[RoundFact, ...]
    elected: tuple[Named, ...]
    id: int = 0
    instant: datetime | None = None  # of its first round
    is_ended: bool = True
    lists: tuple[tuple[str, tuple[Named, ...]], ...] = ()  # rival ones, each with its name
    mandate_ends_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PauseFact:
    """A suspension of the sitting."""

    from_at: time
    to_at: time | None
    id: int = 0
    instant: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteFact:
    """What was written down; one taken before the opening or after the closing has no ``instant``."""

    text: str
    id: int = 0
    instant: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AnnexFact:
    """A file that goes with the minutes, numbered from 1."""

    id: int
    number: int
    title: str
    file_name: str
    digest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemFact:
    """One item of the agenda as it was dealt with; ``notes`` are what was written down during it.

    One that ``is_late`` joined the agenda after the convocations; on ``told_on`` corrected ones had told everybody,
    after ``last_sending_on``, the last day of the statutes (AG-10).
    """

    number: int
    title: str
    id: int = 0
    details: str = ""
    presenter: str = ""
    is_late: bool = False
    told_on: date | None = None
    last_sending_on: date | None = None
    part: Part = Part.ORDINARY
    notes: tuple[NoteFact, ...] = ()
    resolutions: tuple[ResolutionFact, ...] = ()
    elections: tuple[ElectionFact, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionFact:
    """A decision to carry out."""

    reference: str
    text: str
    responsible: str = ""
    due_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingFacts:
    """Everything that minutes tell (AG-34); what is empty was not recorded and is left out of the text.

    ``chair`` and ``secretary`` are those of the opening, the last ones those who took over.
    """

    association: str
    seat: str
    kind: MeetingKind
    body: str
    held_on: date
    starts: time
    rank: int = 1
    failed_on: date | None = None  # the day of the first meeting, of which this is the second
    place: str = ""
    is_remote_possible: bool = False
    convened_by: str = ""
    convened_on: tuple[date, ...] = ()
    channels: tuple[Channel, ...] = ()
    documents: tuple[str, ...] = ()
    agenda: tuple[str, ...] = ()
    opened_at: time | None = None
    closed_at: time | None = None
    chair: Named | None = None
    secretary: Named | None = None
    tellers: str = ""
    attendance: AttendanceFact = AttendanceFact()
    quorum: QuorumFact | None = None
    is_quorum_unknown: bool = False  # none was applied, and nobody said that the statutes ask for none
    last_sending_on: date | None = None  # where the statutes set a notice
    has_failed: bool = False
    second_gap_days: int = 15
    notes: tuple[NoteFact, ...] = ()
    items: tuple[ItemFact, ...] = ()
    loose: ItemFact | None = None
    pauses: tuple[PauseFact, ...] = ()
    last_movements: tuple[MovementFact, ...] = ()
    decisions: tuple[DecisionFact, ...] = ()
    last_chair: Named | None = None
    last_secretary: Named | None = None
    annexes: tuple[AnnexFact, ...] = ()
    time_zone: str = "Europe/Paris"
    online: tuple[str, ...] = ()
    """A sentence for each file of votes that was taken in."""

    @property
    def all_items(self) -> tuple[ItemFact, ...]:
        """The agenda, and what was voted outside it."""
        return (*self.items, self.loose) if self.loose else self.items

    @property
    def signing_chair(self) -> Named | None:
        """Who chairs at the closing, and signs."""
        return self.last_chair or self.chair

    @property
    def signing_secretary(self) -> Named | None:
        return self.last_secretary or self.secretary

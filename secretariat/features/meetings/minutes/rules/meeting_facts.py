"""Define the meeting data that minutes are generated from, with local times and formatted names."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from datetime import date, datetime, time
from fractions import Fraction

from secretariat.features.association.rules import MajorityBase, MeetingKind, TieBreak
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.convocation import PostponementRow
from secretariat.features.meetings.rules.states import SECOND_CONVOCATION, AssemblyPart
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.text.name_formatting import FormattedName
from secretariat.features.meetings.voting.rules.for_against_majority import Verdict, VoteTally
from secretariat.features.members.rules.members import Channel

MULTILINE = {"multiline": True}
"""Marks a text that keeps its lists, and so is escaped line by line where it is used."""

OFF_AGENDA_NUMBER = 0
"""The number of the item that groups the votes held outside the agenda. Agenda items count from 1."""


@dataclass(frozen=True, slots=True, kw_only=True)
class QuorumFact:
    """Hold the quorum at one moment, in members or votes; ``threshold`` is None if none is required."""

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
    is_in_doubt: bool = False
    video_counts: tuple[int, int] | None = None  # with and without the members on video, under silent statutes
    video_decision: bool | None = None
    reason: str = ""  # why the chair went on although the quorum was missing or in doubt


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldProxiesFact:
    """Hold a proxy holder and the givers represented."""

    holder: FormattedName
    givers: tuple[FormattedName, ...]


@dataclass(frozen=True, slots=True)
class VoidProxyFact:
    """Describe a proxy that does not count; ``defect`` is translated."""

    giver_id: int
    giver: FormattedName
    defect: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AttendanceFact:
    """Hold the attendance at the opening. ``guests`` are not counted; ``advance`` voted without attending.

    ``without_vote`` members are in the base but in no list, because no quorum counts them. ``non_voter_count`` of those
    listed as present or represented count for the quorum without voting.
    """

    room: tuple[FormattedName, ...] = ()
    remote: tuple[FormattedName, ...] = ()
    represented: tuple[FormattedName, ...] = ()
    excused: tuple[FormattedName, ...] = ()
    advance: tuple[FormattedName, ...] = ()
    absent: tuple[FormattedName, ...] = ()
    guests: tuple[FormattedName, ...] = ()
    held_proxies: tuple[HeldProxiesFact, ...] = ()
    child_count: int = 0  # Children counted as present because their guardian votes.
    void_proxies: tuple[VoidProxyFact, ...] = ()
    overruled_proxies: tuple[tuple[FormattedName, str], ...] = ()  # (giver, defect), counted despite the defect
    absent_officers: tuple[str, ...] = ()  # The meeting's chair or secretary, if counted as absent.
    vote_count: int = 0
    lists_names: bool = False
    without_vote: int = 0
    non_voter_count: int = 0
    imported_voters: tuple[FormattedName, ...] = ()  # Whether or not they also attended.
    imported_proxies: tuple[HeldProxiesFact, ...] = ()  # Proxies used in imported votes.
    roll_changes: tuple[MovementFact, ...] = ()  # Corrections of the roll before the opening.
    totals: AttendanceTotals | None = None  # Instead of the names of those present, represented and absent.

    @property
    def is_recorded(self) -> bool:
        return bool(self.totals or self.room or self.remote or self.represented)


class MovementFactKind(enum.Enum):
    """List the kinds of attendance event reported in the minutes."""

    JOINED = "joined"
    CAME_BACK = "came_back"
    PASSED = "passed"  # switched between room and remote
    LEFT = "left"
    GAVE = "gave"  # gave a proxy after leaving
    RECEIVED = "received"  # a proxy whose first holder left or had too many
    TOOK_CHAIR = "took_chair"
    TOOK_MINUTES = "took_minutes"
    ENROLLED = "enrolled"  # was added to the roll
    ADMITTED = "admitted"  # was given the right to vote
    BARRED = "barred"  # lost the right to vote


@dataclass(frozen=True, slots=True, kw_only=True)
class MovementFact:
    """Hold one attendance event, with the proxy given on leaving and the effects on proxies held.

    ``fallen_holder`` held the proxy of the person arriving. ``missed_vote`` means that no vote was cast for the person
    in the next vote. ``key`` is the entry's key.
    """

    at: time
    who: FormattedName
    moved: MovementFactKind
    is_remote: bool = False
    gives_to: FormattedName | None = None
    lapsed: tuple[FormattedName, ...] = ()
    suspended: tuple[FormattedName, ...] = ()
    to_reassign: tuple[FormattedName, ...] = ()
    resumed: tuple[FormattedName, ...] = ()
    brought: tuple[FormattedName, ...] = ()  # Givers whose proxies count from this arrival on.
    fallen_holder: FormattedName | None = None
    missed_vote: bool = False
    reason: str = ""
    key: str = ""
    instant: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class CollegeFact:
    """Hold a college's votes and weight; ``is_lost`` if it cast none and its weight was not redistributed."""

    college: str
    weight: str
    tally: VoteTally
    is_lost: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ResolutionFact:
    """Hold a resolution for the minutes: rule, attendance, counts and result.

    ``fraction`` None is the simple majority. The ``quorum`` is restated if ``has_new_quorum``, with its rule if that
    changed too. ``advance_count`` votes were imported, ``postal_count`` of them postal. ``election`` is set for a
    slate vote.
    """

    number: int
    title: str
    text: str = field(metadata=MULTILINE)
    state: ResolutionState
    id: int = 0
    instant: datetime | None = None
    presented_text: str = field(default="", metadata=MULTILINE)  # The text before amendment at the meeting.
    amended_by: str = ""
    part: AssemblyPart = AssemblyPart.ORDINARY
    method: VoteProcedure | None = VoteProcedure.SHOW_OF_HANDS  # None if nobody entered it
    is_remote: bool = False
    base: MajorityBase = MajorityBase.EXPRESSED
    fraction: Fraction | None = Fraction(1, 2)
    is_strict: bool = True
    is_rule_assumed: bool = False  # Nobody entered a majority, so none is printed.
    article: str = ""
    tally: VoteTally | None = None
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
    unamended_count: int = 0  # Advance votes cast before the text was amended.
    movements: tuple[MovementFact, ...] = ()
    recused: tuple[tuple[FormattedName, str], ...] = ()
    not_voting: tuple[FormattedName, ...] = ()
    is_late: bool = False
    late_reason: str = ""  # Why it was voted although not on the agenda.
    explanation: str = ""
    chair: FormattedName | None = None
    election: ElectionFact | None = None
    in_room: VoteTally | None = None  # The tally without advance votes.
    roll_call: tuple[tuple[int, FormattedName, BallotChoice], ...] = ()  # (party id, name, choice)
    # Typed up afterwards: ``tally``, ``method`` and ``instant`` may be None, and the voters of that time are unknown.
    is_typed_up: bool = False
    is_unanimous: bool = False  # The user stated it, with or without figures.
    has_excess_votes: bool = False  # the attendance was reduced after the figures were typed
    count_problem: str = ""  # Why a result without figures does not fit the attendance, which was corrected since.
    is_partial: bool = False  # Empty boxes hide some votes: print the counts above zero, and deduce no unanimity.
    empty_boxes: tuple[BallotChoice, ...] = ()
    is_missing: bool = False  # Nobody entered the result: do not say that the vote did not take place.

    @property
    def is_voted(self) -> bool:
        """Return whether the resolution was adopted or rejected."""
        return self.state in (ResolutionState.ADOPTED, ResolutionState.REJECTED)


@dataclass(frozen=True, slots=True, kw_only=True)
class CandidateFact:
    """Hold a candidate with the votes of one round."""

    who: FormattedName
    votes: int
    is_elected: bool = False
    against: int = 0
    id: int = 0
    person: str = ""  # without the organisation


@dataclass(frozen=True, slots=True, kw_only=True)
class RoundFact:
    """Hold an election round that filled ``filled`` of ``seats`` seats.

    ``declined`` are winners that gave up their seat after it; ``withdrawn`` are other candidates that withdrew.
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
    tie_broken: tuple[FormattedName, ...] = ()
    tie_break: TieBreak = TieBreak.OLDEST
    declined: tuple[FormattedName, ...] = ()
    withdrawn: tuple[FormattedName, ...] = ()
    is_approved: bool = False  # by yes or no on each candidate
    has_quorum: bool = True
    no_quorum_reason: str = ""
    online: tuple[str, ...] = ()  # a sentence for each channel that brought ballots
    movements: tuple[MovementFact, ...] = ()
    # Typed up afterwards: a ballot, blank or null count of zero is unknown, and uncounted candidates are left out.
    is_typed_up: bool = False

    @property
    def expressed(self) -> int:
        return self.ballot_count - self.blank_count - self.null_count


@dataclass(frozen=True, slots=True, kw_only=True)
class ElectionFact:
    """Hold an election with its rounds; the winners get their mandates once it ``is_ended``."""

    title: str
    body: str
    seats: int
    is_secret: bool | None  # None if nothing that was entered says so
    candidates: tuple[FormattedName, ...]
    rounds: tuple[RoundFact, ...]
    elected: tuple[FormattedName, ...]
    id: int = 0
    instant: datetime | None = None  # of its first round
    is_ended: bool = True
    lists: tuple[tuple[str, tuple[FormattedName, ...]], ...] = ()  # Competing lists as (name, candidates).
    mandate_ends_on: date | None = None
    # Typed up afterwards: winners may have no ``rounds``, and ``seats`` says nothing unless above their number.
    is_typed_up: bool = False
    is_unanimous: bool = False  # The user stated it, with or without figures.
    elected_to: str = ""  # « au conseil d’administration »
    is_missing: bool = False  # Nobody entered the result: do not say that the election did not take place.
    is_accepted: bool = False
    ends_at_next_assembly: bool = False
    statement: str = field(default="", metadata=MULTILINE)  # Who elects whom, for an election entered as a result.
    remarks: str = ""
    departures: str = ""  # The sentence on who leaves office.
    count_problem: str = ""  # Why the typed figures do not fit the attendance, which was corrected since.

    @property
    def key(self) -> str:
        return f"election {self.id}"


@dataclass(frozen=True, slots=True, kw_only=True)
class PauseFact:
    """Hold a suspension of the meeting."""

    from_at: time
    to_at: time | None
    id: int = 0
    instant: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class NoteFact:
    """Hold a note; one taken before the opening or after the closing has no ``instant``."""

    text: str = field(metadata=MULTILINE)
    id: int = 0
    instant: datetime | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AnnexFact:
    """Hold a file attached to the minutes, numbered from 1."""

    id: int
    number: int
    title: str
    file_name: str
    digest: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AwaitedFact:
    """Hold an agenda item whose vote or election has no record yet, in a meeting that was not run live."""

    item_id: int
    title: str
    is_election: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class ItemFact:
    """Hold an agenda item with its notes and votes.

    ``is_late`` means that it was added after the convocations. A corrected convocation announced it on
    ``announced_on``, after the statutes' deadline ``last_sending_on`` (AG-10).
    """

    number: int
    title: str
    id: int = 0
    details: str = field(default="", metadata=MULTILINE)
    presenter: str = ""
    is_late: bool = False
    announced_on: date | None = None
    last_sending_on: date | None = None
    part: AssemblyPart = AssemblyPart.ORDINARY
    notes: tuple[NoteFact, ...] = ()
    resolutions: tuple[ResolutionFact, ...] = ()
    elections: tuple[ElectionFact, ...] = ()
    awaited: AwaitedFact | None = None

    @property
    def is_on_agenda(self) -> bool:
        """Return False for the item that groups the votes held outside the agenda."""
        return self.number != OFF_AGENDA_NUMBER


@dataclass(frozen=True, slots=True, kw_only=True)
class DecisionFact:
    """Hold a decision to carry out."""

    reference: str
    text: str
    responsible: str = ""
    due_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingFacts:
    """Hold all the content of the minutes (AG-34). Empty values were not recorded and are omitted.

    ``chair`` and ``secretary`` are those of the opening; ``last_chair`` and ``last_secretary`` their successors.
    """

    association: str
    registered_office: str
    has_organisations: bool = True
    kind: MeetingKind
    title: str = ""
    body: str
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
    agenda: tuple[str, ...] = ()
    opened_at: time | None = None
    closed_at: time | None = None
    chair: FormattedName | None = None
    secretary: FormattedName | None = None
    tellers: str = ""
    attendance: AttendanceFact = AttendanceFact()
    quorum: QuorumFact | None = None
    second_needs_no_quorum: bool = False
    is_quorum_unknown: bool = False  # None was applied, and the user did not confirm that none is required.
    notice_warning: str = ""  # for the checks; it is not printed
    has_failed: bool = False
    is_held: bool = True  # Marked as held, which finishing the minutes also does.
    went_ahead: bool = True  # Somebody recorded that the meeting went ahead, whatever its quorum.
    notes: tuple[NoteFact, ...] = ()
    items: tuple[ItemFact, ...] = ()
    off_agenda_item: ItemFact | None = None
    pauses: tuple[PauseFact, ...] = ()
    last_movements: tuple[MovementFact, ...] = ()
    decisions: tuple[DecisionFact, ...] = ()
    last_chair: FormattedName | None = None
    last_secretary: FormattedName | None = None
    annexes: tuple[AnnexFact, ...] = ()
    time_zone: str = "Europe/Paris"
    online: tuple[str, ...] = ()
    """One description per imported vote file."""

    @property
    def is_typed_up(self) -> bool:
        """Return whether the meeting was never opened as a live meeting, so that its record is typed afterwards."""
        return self.opened_at is None

    @property
    def is_second_convocation(self) -> bool:
        return self.rank == SECOND_CONVOCATION

    @property
    def all_items(self) -> tuple[ItemFact, ...]:
        """Return the agenda items, followed by an item for any votes outside the agenda."""
        return (*self.items, self.off_agenda_item) if self.off_agenda_item else self.items

    @property
    def resolutions(self) -> tuple[ResolutionFact, ...]:
        """Return all resolutions, by number."""
        return tuple(
            sorted((fact for item in self.all_items for fact in item.resolutions), key=lambda fact: fact.number)
        )

    @property
    def signing_chair(self) -> FormattedName | None:
        """Return the chair at the closing, who signs the minutes."""
        return self.last_chair or self.chair

    @property
    def signing_secretary(self) -> FormattedName | None:
        return self.last_secretary or self.secretary

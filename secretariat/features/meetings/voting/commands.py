"""Define the commands that change resolutions, votes and elections."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction

import msgspec

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import name_key
from secretariat.features.association.rules import MajorityBase
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.attendance_totals import AttendanceTotals
from secretariat.features.meetings.rules.vote_enums import (
    BallotChoice,
    ElectionKind,
    ResolutionState,
    VoteProcedure,
)
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult


class RecordVote(Struct, frozen=True, kw_only=True):
    """Prepare a vote for or against, record its result, or correct the one with ``resolution_id``.

    Without figures, unanimity or ``outcome``, the vote is still to come. A new vote without a ``title`` is the agenda
    item's own. None keeps the item, the text, the subject, the majority, the recusals and the explanation.

    Attributes:
        subject: What the user says that the vote changes, among what must be declared; ``OTHER`` for nothing.
        counts: The votes of the room, by college if colleges are weighted. Online votes are added to them.
        empty_boxes: The counts that are unknown, although ``counts`` holds zero.
        casting: The chair's choice in a tie.
        majority: The share of the votes, and whether it must be exceeded.
        recusals: The reason of each voter who takes no part, by party id.
        recused_proxy_votes: The votes of the proxies that they hold, if the meeting only has totals.
        totals: The attendance at this vote, if it differs from the totals of the meeting.
        explanation: Why the vote did not take place, or took place although it was not on the agenda (AG-10).
        position: Where its block goes in the minutes, as a number of paragraphs; None leaves it.
    """

    meeting_id: int
    resolution_id: int | None = None
    version: int | None = None
    agenda_item_id: int | None = None
    is_off_agenda: bool = False
    title: str = ""
    text: str | None = None
    subject: AgendaSubject | None = None
    counts: tuple[GroupTally, ...] = ()
    empty_boxes: tuple[BallotChoice, ...] = ()
    is_unanimous: bool = False
    outcome: ResolutionState | None = None
    method: VoteProcedure | None = None
    casting: BallotChoice | None = None
    majority: tuple[Fraction, bool] | None = None
    base: MajorityBase | None = None
    recusals: Mapping[int, str] | None = None
    recused_proxy_votes: int = 0
    totals: AttendanceTotals | None = None
    explanation: str | None = None
    position: int | None = None

    @property
    def tally(self) -> VoteTally:
        return sum((count.tally for count in self.counts), VoteTally())

    @property
    def has_figures(self) -> bool:
        """Return whether a count was typed, even a zero."""
        return bool(self.counts) and len(self.empty_boxes) < len(BallotChoice)

    @property
    def has_result(self) -> bool:
        return self.has_figures or self.is_unanimous or self.outcome is not None

    def __post_init__(self) -> None:
        if self.resolution_id is None and self.agenda_item_id is None and not self.title.strip():
            raise ValidationError({"title": UserError(N_("Give the resolution a title."))})


@dataclass(frozen=True, slots=True, kw_only=True)
class StatedCandidate:
    """Describe a candidate of an election.

    ``person`` is a party id, or the full name of somebody to add. ``votes`` has one count per round, None if unknown;
    those of a list are on its first candidate. ``against`` and ``abstentions`` are for a vote on each candidate.
    ``ElectedPerson`` explains the fields about offices.
    """

    person: int | str
    organisation_id: int | None = None
    votes: tuple[int | None, ...] = ()
    against: int | None = None
    abstentions: int | None = None
    list_name: str = ""
    is_elected: bool = True
    offices: tuple[MandateFunction, ...] = ()
    title: str = ""
    replaces_offices: bool = False
    is_newcomer: bool = False
    is_reelected: bool = False  # read only for somebody who is not known to be in office


class StatedBallots(Struct, frozen=True, kw_only=True):
    """Hold the ballots of one round of an election; None is unknown."""

    ballot_count: int | None = None
    blank_count: int | None = None
    null_count: int | None = None


class RecordElection(Struct, frozen=True, kw_only=True):
    """Record the result of an election, prepare it if not ``is_held``, or correct the one with ``election_id``.

    ``committee_id`` may be the kind of a committee to create. Without ``seats``, no seat is shown as vacant. The counts
    are those of one vote on the whole list; if every candidate has a score instead, the scores decide. All figures
    are those of the room: online votes are added to them. ``ElectionResult`` explains the answers on the others.
    """

    meeting_id: int
    committee_id: int | CommitteeKind
    candidates: tuple[StatedCandidate, ...]
    election_id: int | None = None
    version: int | None = None
    agenda_item_id: int | None = None
    is_off_agenda: bool = False  # without it or an item, an election keeps its item
    is_held: bool = True
    kind: ElectionKind | None = None  # None keeps it, or follows the statutes
    seats: int | None = None
    rounds: tuple[StatedBallots, ...] = (StatedBallots(),)
    stated: StatedResult = msgspec.field(default_factory=StatedResult)
    for_count: int | None = None
    against_count: int | None = None
    abstention_count: int | None = None
    college_counts: tuple[GroupTally, ...] = ()  # instead of the three counts, where colleges are weighted
    casting: BallotChoice | None = None
    leaving_ids: frozenset[int] = frozenset()
    staying_ids: frozenset[int] = frozenset()
    sharing_ids: frozenset[int] = frozenset()
    board_seats: Mapping[int, bool] = msgspec.field(default_factory=dict)
    keeps_named_winners: bool | None = None  # although the scores elect others; None asks
    is_by_board: bool = False
    is_accepted: bool = False
    ends_on: date | None = None
    ends_at_next_assembly: bool = False
    lot: int | None = None  # the renewal group of the seats (CA-3)
    totals: AttendanceTotals | None = None  # if they differ from those of the meeting
    position: int | None = None  # of its block in the minutes; None leaves it

    def answer(self, person_id: int, *, stays: bool, seat: Seat | None = None) -> RecordElection:
        """Return the election with another answer about a person: she stays, takes ``seat``, or else has no answer."""
        staying_ids = self.staying_ids - {person_id}
        leaving_ids = self.leaving_ids - {person_id}
        board_seats = {id_: sits for id_, sits in self.board_seats.items() if id_ != person_id}
        if stays:
            staying_ids |= {person_id}
        elif seat is Seat.BUREAU:
            leaving_ids |= {person_id}
        elif seat is not None:
            board_seats[person_id] = seat is Seat.BOARD
        return replace(self, staying_ids=staying_ids, leaving_ids=leaving_ids, board_seats=board_seats)

    @property
    def has_list_counts(self) -> bool:
        return self.for_count is not None or bool(self.college_counts)

    @property
    def list_tally(self) -> VoteTally:
        """Add up the votes for and against the whole list, and the abstentions."""
        tally = VoteTally(
            for_count=self.for_count or 0,
            against_count=self.against_count or 0,
            abstention_count=self.abstention_count or 0,
        )
        return sum((count.tally for count in self.college_counts), tally)

    @property
    def is_scored(self) -> bool:
        """Return whether every candidate has a score, or a list that has one."""
        scored = [row for row in self.candidates if any(votes is not None for votes in row.votes)]
        scored_lists = {row.list_name for row in scored if row.list_name}
        return bool(scored) and all(row in scored or row.list_name in scored_lists for row in self.candidates)

    def __post_init__(self) -> None:
        check = FieldValidator(self)

        people = [candidate.person for candidate in self.candidates]
        elected = [candidate for candidate in self.candidates if candidate.is_elected]
        keys = {name_key(person) if isinstance(person, str) else person for person in people}
        if self.is_held and not (people or self.leaving_ids or self.board_seats):
            check.add_error("person_0", N_("Type the name of at least one candidate."))
        elif len(keys) < len(people):
            check.add_error("person_0", N_("The same person is listed twice. Remove one of the two lines."))

        if self.is_held and self.seats is not None and len(elected) > self.seats and not self.is_scored:
            check.add_error("seats", N_("More people are elected than there are seats. Say who was not elected."))
        elif not (self.is_held or self.seats or people):
            check.add_error("seats", N_("Enter at least one seat to fill."))
        if self.kind is ElectionKind.LIST and not all(candidate.list_name for candidate in self.candidates):
            check.add_error("kind", N_("This election is between lists. Enter the name of the candidate’s list."))
        if self.ends_on and self.ends_at_next_assembly:
            check.add_error("ends_on", N_("Choose either a date or the next assembly."))

        scores = [votes for candidate in self.candidates for votes in candidate.votes if votes is not None]
        if min(self.for_count or 0, self.against_count or 0, self.abstention_count or 0, *scores) < 0:
            check.add_error("for_count", N_("A number of votes cannot be negative."))
        elif self.stated.is_unanimous and self.list_tally.for_count < self.list_tally.total:
            check.add_error("is_unanimous", N_("A vote with votes against or abstentions is not unanimous."))
        elif self.for_count is None and (self.against_count or self.abstention_count):
            check.add_error("for_count", N_("Also enter the number of votes in favour."))
        elif self.has_list_counts and scores:
            check.add_error("for_count", N_("Enter either one vote for the whole list or each candidate’s votes."))

        check.finish()

"""Define the command that enters an election as a result."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import name_key
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.meetings.rules.minutes_structure import MinutesPosition
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from secretariat.features.meetings.voting.rules.stated_result import StatedResult


@dataclass(frozen=True, slots=True, kw_only=True)
class StatedCandidate:
    """Describe a candidate of an election typed up afterwards.

    ``person`` is a party id, or the full name of somebody to add. ``votes`` has one count per round, None if unknown.
    ``ElectedPerson`` explains the fields about offices.
    """

    person: int | str
    organisation_id: int | None = None
    votes: tuple[int | None, ...] = ()
    is_elected: bool = True
    offices: tuple[MandateFunction, ...] = ()
    title: str = ""
    replaces_offices: bool = False
    is_newcomer: bool = False
    is_reelected: bool = False  # read only for somebody who is not known to be in office


@dataclass(frozen=True, slots=True, kw_only=True)
class StatedBallots:
    """Hold the ballots of one round of an election typed up afterwards; None is unknown."""

    ballot_count: int | None = None
    blank_count: int | None = None
    null_count: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class TypeUpElection:
    """Record the result of an election, or correct the one with ``election_id``.

    ``body_id`` may be the kind of a committee to create. Without ``seats``, no seat is reported as vacant. The counts
    are those of one vote on the whole list; if every candidate has a score instead, the scores decide. ``leaving_ids``
    and ``staying_ids`` are people in office. An election counted live keeps its figures.
    """

    meeting_id: int
    body_id: int | CommitteeKind
    candidates: tuple[StatedCandidate, ...]
    election_id: int | None = None
    version: int | None = None
    agenda_item_id: int | None = None
    seats: int | None = None
    rounds: tuple[StatedBallots, ...] = (StatedBallots(),)
    stated: StatedResult = field(default_factory=StatedResult)
    for_count: int | None = None
    against_count: int | None = None
    abstention_count: int | None = None
    college_counts: tuple[GroupTally, ...] = ()  # instead of the three counts, where colleges are weighted
    casting: BallotChoice | None = None
    leaving_ids: frozenset[int] = frozenset()
    staying_ids: frozenset[int] = frozenset()
    is_by_board: bool = False
    is_accepted: bool = False
    ends_on: date | None = None
    ends_at_next_assembly: bool = False
    spot: MinutesPosition | None = None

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
        """Return whether every candidate has a score."""
        if not self.candidates:
            return False
        return all(any(votes is not None for votes in candidate.votes) for candidate in self.candidates)

    def __post_init__(self) -> None:
        check = FieldValidator(self)

        people = [candidate.person for candidate in self.candidates]
        elected = [candidate for candidate in self.candidates if candidate.is_elected]
        keys = {name_key(person) if isinstance(person, str) else person for person in people}
        if not people and not self.leaving_ids:
            check.add_error("person_0", N_("Type the name of at least one candidate."))
        elif len(keys) < len(people) or any(candidate.person in self.leaving_ids for candidate in elected):
            check.add_error("person_0", N_("The same person is listed twice. Remove one of the two lines."))

        if self.seats is not None and len(elected) > self.seats and not self.is_scored:
            check.add_error("seats", N_("More people are elected than there are seats. Say who was not elected."))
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

"""Total a file's ballots per poll, and check whether unresolved lines could change the result."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from secretariat.core.errors import UserError
from secretariat.features.evoting.rules.ballot_parsing_and_validity import (
    BallotLine,
    BallotStatus,
    build_ballot_keys,
    group_givers_by_holder,
    may_cast,
)
from secretariat.features.evoting.rules.import_context import Poll, VoteImportContext
from secretariat.features.meetings.voting.rules.election_winners import RoundOutcome, compute_round_outcome
from secretariat.features.meetings.voting.rules.enums import BallotChoice
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import (
    BALLOT_COUNT_KEY,
    CHOICES_BY_COUNT_KEY,
    build_round_count,
)
from secretariat.features.meetings.voting.rules.resolution_outcome import decide_stage
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteDecision


@dataclass(slots=True, kw_only=True, eq=False)
class BallotBox:
    """Hold the votes that a file brings to one poll.

    ``counts`` is by college and answer key; ``voters`` maps each party id to the caster's id; ``votes`` totals their
    votes by college. ``choices`` is by voter, only for a non-secret for-or-against vote. ``before`` holds the poll's
    other counts. ``is_final`` means that no further votes follow.
    """

    poll: Poll
    counts: dict[str, Counter[str]] = field(default_factory=lambda: defaultdict(Counter))
    voters: dict[int, int] = field(default_factory=dict)
    choices: dict[int, BallotChoice] = field(default_factory=dict)
    votes: Counter[str] = field(default_factory=Counter)
    before: tuple[GroupTally, ...] = ()
    is_final: bool = False

    @property
    def total_counts(self) -> Counter[str]:
        """Return the counts by answer, summed over all colleges."""
        return sum(self.counts.values(), Counter())

    def compute_outcome(
        self, extra_votes: Mapping[str, int] | None = None, college: str = ""
    ) -> VoteDecision | RoundOutcome | None:
        """Compute the poll's result, optionally with extra votes in a college; None if weights are invalid."""
        poll = self.poll
        if poll.seats is not None:
            seats = poll.seats
            return compute_round_outcome(
                seats.contenders,
                build_round_count(self.total_counts + Counter(extra_votes)),
                kind=seats.kind,
                seats=seats.seats,
                number=poll.round,
                rounds=seats.rounds,
                is_first_absolute=seats.is_first_absolute,
                tie_break=seats.tie_break,
            )
        assert poll.stage is not None
        assert poll.scales is not None
        college_counts = (*self.counts.items(), *([(college, extra_votes)] if extra_votes else ()))
        counted = (
            *self.before,
            *(GroupTally(college=name, tally=VoteTally.from_json(counts)) for name, counts in college_counts),
        )
        bases = replace(poll.scales.bases, present=sum(count.tally.total for count in counted), represented=0)
        try:
            return decide_stage(poll.stage, counted, replace(poll.scales, bases=bases))
        except UserError:
            return None

    def could_outcome_change(self, votes: int) -> bool:
        """Return whether ``votes`` more votes could change the result, by trying each extreme ballot."""
        current = _get_outcome_key(self.compute_outcome())
        for ballot in _iter_extreme_ballots(self.poll):
            extra_votes = dict.fromkeys((*ballot, *([BALLOT_COUNT_KEY] if self.poll.seats else ())), votes)
            if any(
                _get_outcome_key(self.compute_outcome(extra_votes, college)) != current
                for college in self.poll.colleges
            ):
                return True
        return False


def build_ballot_box(
    poll: Poll, lines: Sequence[BallotLine], context: VoteImportContext, voted: set[int], *, has_choices: bool
) -> BallotBox:
    """Build a poll's ballot box from the counted lines of a file, including each voter's proxies."""
    counted = [(line.party_id, line) for line in lines if line.status is BallotStatus.COUNTED and line.party_id]
    givers_by_holder = group_givers_by_holder(context, (party_id for party_id, _line in counted))
    ticks: dict[int, list[str]] = {}
    for party_id, line in counted:
        if line.ballots.get(poll.key) or not has_choices:
            ticks.setdefault(party_id, []).extend(line.ballots.get(poll.key, ()))
    carried = {party_id for party_id, line in counted if line.is_by_proxy}
    box = BallotBox(poll=poll)
    for party_id, party_ticks in ticks.items():
        if party_id in poll.recused:
            continue
        ballot = build_ballot_keys(poll, party_ticks) if has_choices else ()
        for voter_id in (party_id, *givers_by_holder.get(party_id, ())):
            if may_cast(poll, voter_id, voted, context):
                add_voter_to_box(
                    box, voter_id, context.holders[voter_id] if voter_id in carried else party_id, context, ballot
                )
    return box


def add_voter_to_box(
    box: BallotBox, party_id: int, cast_by: int, context: VoteImportContext, ballot: Sequence[str] = ()
) -> None:
    """Add one voter's votes to a ballot box; without a ``ballot``, record only the participation."""
    poll, elector = box.poll, context.electors[party_id]
    college = "" if poll.colleges == ("",) else elector.college
    box.voters[party_id] = cast_by
    box.votes[college] += elector.votes
    if ballot:
        box.counts[college].update(dict.fromkeys((*ballot, *([BALLOT_COUNT_KEY] if poll.seats else ())), elector.votes))
        if poll.is_for_or_against and not poll.is_secret:
            box.choices[party_id] = CHOICES_BY_COUNT_KEY[ballot[0]]


def _iter_extreme_ballots(poll: Poll) -> Iterator[tuple[str, ...]]:
    for subject in poll.subjects:
        best = next(iter(poll.get_grades(subject)), subject)
        yield (
            best,
            *(list(grades)[-1] for other in poll.subjects if other != subject and (grades := poll.get_grades(other))),
        )
    if poll.seats is not None:
        yield tuple(list(grades)[-1] for other in poll.subjects if (grades := poll.get_grades(other)))


def _get_outcome_key(outcome: VoteDecision | RoundOutcome | None) -> object:
    if isinstance(outcome, RoundOutcome):
        return set(outcome.elected), outcome.tie
    if outcome is None or outcome.ranking is None:
        return outcome and (outcome.is_adopted, outcome.awaits_casting)
    return outcome.ranking.retained, outcome.ranking.staying

"""Gather the votes that a file brings to one poll, and compute the result that they give."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from secretariat.core.errors import UserError
from secretariat.features.evoting.rules.ballot_lines import BallotLine, BallotStatus
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.line_counting import build_ballot_keys, group_givers_by_holder, may_cast
from secretariat.features.evoting.rules.polls import NO_COLLEGE, Poll, build_against_key
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.voting.rules.election_winners import (
    RoundOutcome,
    compute_round_outcome,
)
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import (
    BALLOT_COUNT_KEY,
    CHOICES_BY_COUNT_KEY,
    build_round_count,
)
from secretariat.features.meetings.voting.rules.resolution_outcome import (
    decide_resolution,
)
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
        self, extra_votes: Mapping[str, int] | None = None, college: str = NO_COLLEGE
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

        assert poll.scales is not None
        counted = list(self.before)
        for name, counts in self.counts.items():
            counted.append(GroupTally(college=name, tally=VoteTally.from_json(counts)))
        if extra_votes:
            counted.append(GroupTally(college=college, tally=VoteTally.from_json(extra_votes)))

        bases = replace(poll.scales.bases, present=sum(count.tally.total for count in counted), represented=0)
        try:
            return decide_resolution(counted, replace(poll.scales, bases=bases))
        except UserError:
            return None

    def could_outcome_change(self, votes: int) -> bool:
        """Return whether ``votes`` more votes could change the result, by trying each extreme ballot."""
        present_outcome = _get_outcome_key(self.compute_outcome())
        for ballot in _iter_extreme_ballots(self.poll):
            extra_votes = _count_ballot(self.poll, ballot, votes)
            for college in self.poll.colleges:
                if _get_outcome_key(self.compute_outcome(extra_votes, college)) != present_outcome:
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

    by_proxy_ids = {party_id for party_id, line in counted if line.is_by_proxy}
    box = BallotBox(poll=poll)
    for party_id, party_ticks in ticks.items():
        if party_id in poll.recused:
            continue

        ballot = build_ballot_keys(poll, party_ticks) if has_choices else ()
        for voter_id in (party_id, *givers_by_holder.get(party_id, ())):
            if may_cast(poll, voter_id, voted, context):
                cast_by = context.holders[voter_id] if voter_id in by_proxy_ids else party_id
                add_voter_to_box(box, voter_id, cast_by, context, ballot)
    return box


def add_voter_to_box(
    box: BallotBox, party_id: int, cast_by: int, context: VoteImportContext, ballot: Sequence[str] = ()
) -> None:
    """Add one voter's votes to a ballot box; without a ``ballot``, record only the participation."""
    poll = box.poll
    elector = context.electors[party_id]
    college = elector.college if poll.is_by_college else NO_COLLEGE
    box.voters[party_id] = cast_by
    box.votes[college] += elector.votes

    if ballot:
        box.counts[college].update(_count_ballot(poll, ballot, elector.votes))
        if not poll.is_election and not poll.is_secret:
            box.choices[party_id] = CHOICES_BY_COUNT_KEY[ballot[0]]


def _count_ballot(poll: Poll, ballot: Sequence[str], votes: int) -> dict[str, int]:
    """Return what a ballot worth ``votes`` adds to each count. An election also counts its ballots."""
    counts = dict.fromkeys(ballot, votes)
    if poll.is_election:
        counts[BALLOT_COUNT_KEY] = votes
    return counts


def _iter_extreme_ballots(poll: Poll) -> Iterator[tuple[str, ...]]:
    """Yield the ballot that favours each option most and then, in an election, one that favours nobody."""
    against_keys = {subject: build_against_key(subject) for subject in poll.subjects} if poll.is_by_approval else {}
    for subject in poll.subjects:
        yield (subject, *(key for other, key in against_keys.items() if other != subject))
    if poll.is_election:
        yield tuple(against_keys.values())


def _get_outcome_key(outcome: VoteDecision | RoundOutcome | None) -> object:
    """Return the part of an outcome that says who wins, without the counts."""
    if outcome is None:
        return None
    if isinstance(outcome, RoundOutcome):
        return set(outcome.elected), outcome.tie
    return outcome.is_adopted, outcome.awaits_casting

"""What a file puts into the box of each vote, what that decides, and whether lines that wait could change it."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from secretariat.base.errors import Refusal
from secretariat.meetings.voting.rules.deciding import decided
from secretariat.meetings.voting.rules.elections import RoundOutcome, round_outcome
from secretariat.meetings.voting.rules.figures import Counted, Decision
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.online.lines import Line, Standing, ballot_of, givers_of, may_cast
from secretariat.meetings.voting.rules.online.polls import BALLOTS, CHOICES, Ground, Poll
from secretariat.meetings.voting.rules.online.totals import round_count
from secretariat.meetings.voting.rules.words import Choice


@dataclass(slots=True, kw_only=True, eq=False)
class Box:
    """What one poll receives: ``counts`` by college and key, and ``voters`` with who cast their votes.

    ``choices`` are by voter, of an open vote for or against only; ``votes`` are those of the voters, by college.
    ``before`` is what the poll holds besides. It ``is_final`` when nobody votes after it.
    """

    poll: Poll
    counts: dict[str, Counter[str]] = field(default_factory=lambda: defaultdict(Counter))
    voters: dict[int, int] = field(default_factory=dict)
    choices: dict[int, Choice] = field(default_factory=dict)
    votes: Counter[str] = field(default_factory=Counter)
    before: tuple[Counted, ...] = ()
    is_final: bool = False

    @property
    def whole(self) -> Counter[str]:
        """The counts of all colleges together."""
        return sum(self.counts.values(), Counter())

    def outcome(self, more: Mapping[str, int] | None = None, college: str = "") -> Decision | RoundOutcome | None:
        """What it decides with ``more`` votes in a college; None for colleges without weights."""
        poll = self.poll
        if poll.seats is not None:
            seats = poll.seats
            return round_outcome(
                seats.contenders,
                round_count(self.whole + Counter(more)),
                kind=seats.kind,
                seats=seats.seats,
                number=poll.round,
                rounds=seats.rounds,
                is_first_absolute=seats.is_first_absolute,
                tie_break=seats.tie_break,
            )
        assert poll.stage is not None
        assert poll.scales is not None
        own = (*self.counts.items(), *([(college, more)] if more else ()))
        counted = (*self.before, *(Counted(college=name, tally=Tally.from_json(each)) for name, each in own))
        bases = replace(poll.scales.bases, present=sum(each.tally.total for each in counted), represented=0)
        try:
            return decided(poll.stage, counted, replace(poll.scales, bases=bases))
        except Refusal:
            return None

    def may_change(self, votes: int) -> bool:
        """Whether so many more votes could decide otherwise: they are tried all for, all against, for each in turn."""
        now = _gist(self.outcome())
        for ballot in _extremes(self.poll):
            more = dict.fromkeys((*ballot, *([BALLOTS] if self.poll.seats else ())), votes)
            if any(_gist(self.outcome(more, college)) != now for college in self.poll.colleges):
                return True
        return False


def fill(poll: Poll, lines: Sequence[Line], ground: Ground, voted: set[int], *, has_choices: bool) -> Box:
    """The box of a poll with the lines that count, each with the pouvoirs that its voter holds."""
    counted = [(line.party_id, line) for line in lines if line.standing is Standing.COUNTED and line.party_id]
    held = givers_of(ground, (party_id for party_id, _line in counted))
    ticks: dict[int, list[str]] = {}
    for party_id, line in counted:
        if line.ballots.get(poll.key) or not has_choices:
            ticks.setdefault(party_id, []).extend(line.ballots.get(poll.key, ()))
    carried = {party_id for party_id, line in counted if line.is_carried}
    box = Box(poll=poll)
    for party_id, own in ticks.items():
        if party_id in poll.recused:
            continue
        ballot = ballot_of(poll, own) if has_choices else ()
        for each in (party_id, *held.get(party_id, ())):
            if may_cast(poll, each, voted, ground):
                put(box, each, ground.holders[each] if each in carried else party_id, ground, ballot)
    return box


def put(box: Box, party_id: int, cast_by: int, ground: Ground, ballot: Sequence[str] = ()) -> None:
    """Add the votes of one voter; without a ``ballot`` only that they were cast."""
    poll, elector = box.poll, ground.electors[party_id]
    college = "" if poll.colleges == ("",) else elector.college
    box.voters[party_id] = cast_by
    box.votes[college] += elector.votes
    if ballot:
        box.counts[college].update(dict.fromkeys((*ballot, *([BALLOTS] if poll.seats else ())), elector.votes))
        if poll.is_plain and not poll.is_secret:
            box.choices[party_id] = CHOICES[ballot[0]]


def _extremes(poll: Poll) -> Iterator[tuple[str, ...]]:
    for subject in poll.subjects:
        best = next(iter(poll.grades(subject)), subject)
        yield best, *(list(grades)[-1] for each in poll.subjects if each != subject and (grades := poll.grades(each)))
    if poll.seats is not None:
        yield tuple(list(grades)[-1] for each in poll.subjects if (grades := poll.grades(each)))


def _gist(outcome: Decision | RoundOutcome | None) -> object:
    if isinstance(outcome, RoundOutcome):
        return set(outcome.elected), outcome.tie
    if outcome is None or outcome.ranking is None:
        return outcome and (outcome.is_adopted, outcome.awaits_casting)
    return outcome.ranking.retained, outcome.ranking.staying

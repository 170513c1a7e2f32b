"""Total the votes of each poll, from a file's ballots or from anonymous totals, and check them."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, Reason, _
from secretariat.features.evoting.rules.ballot_lines import BallotLine, BallotStatus
from secretariat.features.evoting.rules.import_context import Poll, VoteImportContext, build_against_key
from secretariat.features.evoting.rules.line_counting import build_ballot_keys, group_givers_by_holder, may_cast
from secretariat.features.evoting.rules.poll_titles import PollTitleResolver
from secretariat.features.evoting.rules.value_matching import (
    VoteAnswerParser,
    build_topic_title,
    normalize_phrase,
    parse_poll_target,
    parse_vote_choice,
)
from secretariat.features.meetings.rules.vote_enums import BallotChoice
from secretariat.features.meetings.voting.rules.election_winners import (
    RoundOutcome,
    check_round_count,
    compute_round_outcome,
)
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.imported_ballots import (
    BALLOT_COUNT_KEY,
    BLANK,
    CHOICES_BY_COUNT_KEY,
    build_round_count,
)
from secretariat.features.meetings.voting.rules.resolution_outcome import (
    decide_resolution,
)
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteDecision
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_types import VoteFile, VoteFileQuestion

_TOPIC_HEADERS = split_header_words("résolution, question, motion, scrutin, sujet, titre")
_ANSWER_HEADERS = split_header_words("réponse, answer, choix, candidat, option")
_TOTAL_HEADERS = split_header_words("total, voix, votes, suffrages, count")
_MAX_COUNT_DIGITS = 7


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
        current = _get_outcome_key(self.compute_outcome())
        for ballot in _iter_extreme_ballots(self.poll):
            extra_votes = _count_ballot(self.poll, ballot, votes)
            for college in self.poll.colleges:
                if _get_outcome_key(self.compute_outcome(extra_votes, college)) != current:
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
    college = "" if poll.colleges == ("",) else elector.college
    box.voters[party_id] = cast_by
    box.votes[college] += elector.votes

    if ballot:
        box.counts[college].update(_count_ballot(poll, ballot, elector.votes))
        if poll.is_for_or_against and not poll.is_secret:
            box.choices[party_id] = CHOICES_BY_COUNT_KEY[ballot[0]]


def _count_ballot(poll: Poll, ballot: Sequence[str], votes: int) -> dict[str, int]:
    """Return what a ballot worth ``votes`` adds to each count. An election also counts its ballots."""
    counts = dict.fromkeys(ballot, votes)
    if poll.seats is not None:
        counts[BALLOT_COUNT_KEY] = votes
    return counts


def _iter_extreme_ballots(poll: Poll) -> Iterator[tuple[str, ...]]:
    """Yield the ballot that favours each option most and then, in an election, one that favours nobody."""
    against_keys = {subject: build_against_key(subject) for subject in poll.subjects} if poll.is_by_approval else {}
    for subject in poll.subjects:
        yield (subject, *(key for other, key in against_keys.items() if other != subject))
    if poll.seats is not None:
        yield tuple(against_keys.values())


def _get_outcome_key(outcome: VoteDecision | RoundOutcome | None) -> object:
    """Return the part of an outcome that says who wins, without the counts."""
    if outcome is None:
        return None
    if isinstance(outcome, RoundOutcome):
        return set(outcome.elected), outcome.tie
    return outcome.is_adopted, outcome.awaits_casting


class AnswerTotal(NamedTuple):
    """Hold the votes for one answer to a question. ``shown`` labels an answer known only by position."""

    topic: str
    answer: str
    votes: int
    shown: str = ""


def parse_table_totals(file: VoteFile) -> list[AnswerTotal] | None:
    """Parse a table of vote totals with one line per question or answer; None for a table of voters."""
    headers = [normalize_phrase(header) for header in file.headers]
    topic = next((headers.index(word) for word in _TOPIC_HEADERS if word in headers), None)
    if topic is None or not file.rows:
        return None

    numbers = [index for index in range(len(headers)) if _is_count_column(file, index)]
    lines = ((build_topic_title(file.headers[topic], row.cells[topic]), row.cells) for row in file.rows)

    # One line per question, with a column for each choice.
    choices = [index for index in numbers if parse_vote_choice(file.headers[index])]
    if len(choices) > 1 and len({row.cells[topic] for row in file.rows}) == len(file.rows):
        totals = []
        for title, cells in lines:
            totals += [AnswerTotal(title, file.headers[index], int(cells[index] or 0)) for index in choices]
        return totals

    # One line per answer, with three columns: the question, the answer and its total.
    answer = next((index for index, header in enumerate(headers) if header in _ANSWER_HEADERS), None)
    total = next((index for index in numbers if headers[index] in _TOTAL_HEADERS), None)
    if answer is None or total is None or len(headers) > 3:
        return None
    return [AnswerTotal(title, cells[answer], int(cells[total] or 0)) for title, cells in lines]


def _is_count_column(file: VoteFile, index: int) -> bool:
    cells = (row.cells[index] or "0" for row in file.rows)
    return all(cell.isdecimal() and len(cell) <= _MAX_COUNT_DIGITS for cell in cells)


def parse_result_totals(
    results: Sequence[Sequence[int]], questions: Sequence[VoteFileQuestion]
) -> list[AnswerTotal] | None:
    """Parse the totals of a Belenios or Helios result; None if they do not match the questions."""
    if questions and len(questions) != len(results):
        return None

    totals: list[AnswerTotal] = []
    for number, result in enumerate(results, start=1):
        question = questions[number - 1] if questions else None
        topic = question.text if question else _("Question {number}", number=number)

        if question is None:
            for index, votes in enumerate(result, start=1):
                shown = _("{question}, answer {rank} ({votes})", question=topic, rank=index, votes=votes)
                totals.append(AnswerTotal(topic, str(index), votes, shown))
        elif result:
            answers = list(question.answers)
            if question.has_blank:
                answers.insert(0, "blank")
            if len(answers) != len(result):
                return None
            totals += [AnswerTotal(topic, answer, votes) for answer, votes in zip(answers, result, strict=True)]
    return totals


def map_totals_to_polls(
    totals: Sequence[AnswerTotal], context: VoteImportContext, parser: VoteAnswerParser, topics: PollTitleResolver
) -> dict[str, Counter[str]]:
    """Group the recognised totals by poll key and answer key, skipping the others."""
    counts: dict[str, Counter[str]] = defaultdict(Counter)
    for total in totals:
        key, subject = parse_poll_target(topics.resolve_title(total.topic) or "")
        if not key:
            continue

        poll = context.polls_by_key[key]
        ticks: set[str] = set()
        if total.votes and poll.is_open:
            ticks = set(parser.parse_cell(poll, subject, total.answer, label=total.shown) or ())
        if subject:
            ticks.discard(BLANK)  # Having no opinion on one candidate does not make the ballot blank.
        counts[key].update(dict.fromkeys(ticks, total.votes))
    return dict(counts)


def compute_remaining_votes(poll: Poll, counts: Mapping[str, int], key: str, votes: int) -> int:
    """Compute the count of answer ``key`` if it receives all ``votes`` not given to other answers."""
    # In a vote by approval, each candidate's yes and no share all the votes.
    subject = next((option for option in poll.subjects if key in poll.get_yes_no_labels(option)), None)
    answers = poll.count_labels if subject is None else poll.get_yes_no_labels(subject)
    rivals = {*answers, *poll.neutral_choices} - {key}
    return max(0, votes - sum(counts.get(rival, 0) for rival in rivals))


def find_totals_mismatch(
    poll: Poll, counts: Mapping[str, int], votes: int, *, is_at_most: bool = False
) -> Reason | None:
    """Return a message if a poll's totals do not fit the voters' ``votes``, else None."""
    if poll.seats is not None:
        try:
            check_round_count(build_round_count({**counts, BALLOT_COUNT_KEY: votes}), poll.seats.kind, poll.seats.seats)
        except UserError as error:
            return error.message, error.values
        return None

    tally = VoteTally.from_json(counts)
    if tally.total > votes or (tally.total < votes and not is_at_most):
        message = N_("The totals add up to {total} votes, but the voters have {votes}.")
        return message, {"total": tally.total, "votes": votes}
    return None

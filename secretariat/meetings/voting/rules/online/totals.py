"""Totals without names: those of a result file, or those that the user types."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.interchange.layout import folded_words
from secretariat.interchange.shapes import Asked, VoteFile
from secretariat.meetings.rules import Reason
from secretariat.meetings.voting.rules.deciding import uneven
from secretariat.meetings.voting.rules.elections import RoundCount, check_count
from secretariat.meetings.voting.rules.figures import Counted
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.online.lines import Topics
from secretariat.meetings.voting.rules.online.polls import BALLOTS, BLANK, NULL, Ground, Poll
from secretariat.meetings.voting.rules.online.words import Translator, choice_of, folded, topic_of

_OF_TOPICS = folded_words("résolution, question, motion, scrutin, sujet, titre")
_OF_ANSWERS = folded_words("réponse, answer, choix, candidat, option")
_OF_TOTALS = folded_words("total, voix, votes, suffrages, count")


class Total(NamedTuple):
    """So many ``votes`` gave an ``answer`` on a ``topic``; an answer known by its place only is ``shown`` otherwise."""

    topic: str
    answer: str
    votes: int
    shown: str = ""


def table_totals(file: VoteFile) -> list[Total] | None:
    """The totals of a table with one line for each question, or for each answer; None for a table of people."""
    headers = [folded(each) for each in file.headers]
    topic = next((at for word in _OF_TOPICS for at, each in enumerate(headers) if each == word), None)
    if topic is None or not file.rows:
        return None
    numbers = [at for at in range(len(headers)) if all(_is_count(row.cells[at] or "0") for row in file.rows)]
    choices = [at for at in numbers if choice_of(file.headers[at])]
    lines = ((topic_of(file.headers[topic], row.cells[topic]), row.cells) for row in file.rows)
    if len(choices) > 1 and len({row.cells[topic] for row in file.rows}) == len(file.rows):
        return [Total(title, file.headers[at], int(cells[at] or 0)) for title, cells in lines for at in choices]
    answer = next((at for at, each in enumerate(headers) if each in _OF_ANSWERS), None)
    total = next((at for at in numbers if headers[at] in _OF_TOTALS), None)
    if answer is None or total is None or len(headers) > 3:
        return None
    return [Total(title, cells[answer], int(cells[total] or 0)) for title, cells in lines]


def _is_count(cell: str) -> bool:
    return cell.isdecimal() and len(cell) < 8


def result_totals(results: Sequence[Sequence[Any]], questions: Sequence[Asked]) -> list[Total] | None:
    """The totals of a result of Belenios or Helios; None when the questions are those of another election."""
    if questions and len(questions) != len(results):
        return None
    found: list[Total] = []
    for number, result in enumerate(results, start=1):
        asked = questions[number - 1] if questions else None
        topic = asked.text if asked else _("Question {number}", number=number)
        if result and isinstance(result[0], list):
            found += _graded(topic, result, asked)
        elif asked is None:
            for at, votes in enumerate(result, start=1):
                shown = _("{question}, answer {rank} ({votes})", question=topic, rank=at, votes=votes)
                found.append(Total(topic, str(at), votes, shown))
        elif result:
            answers = ["blank"] * asked.has_blank + list(asked.answers)
            if len(answers) != len(result):
                return None
            found += [Total(topic, answer, votes) for answer, votes in zip(answers, result, strict=True)]
    return found


def _graded(topic: str, ballots: Sequence[Sequence[int]], asked: Asked | None) -> Iterator[Total]:
    """As Belenios counts them: a ballot of zeros is blank, one with a grade missing or unknown is null."""
    names = asked.answers if asked else [chr(ord("A") + at) for at in range(len(ballots[0]))]
    grades = asked.grades if asked else ()
    counts: Counter[tuple[str, str]] = Counter()
    for ballot in ballots:
        if len(ballot) == len(names) and all(0 < grade <= (len(grades) or grade) for grade in ballot):
            for name, grade in zip(names, ballot, strict=True):
                counts[f"{topic} [{name}]", grades[grade - 1] if grades else str(grade)] += 1
        else:
            counts[topic, "null" if any(ballot) else "blank"] += 1
    return (Total(*place, votes) for place, votes in sorted(counts.items()))


def counts_of(totals: Sequence[Total], ground: Ground, words: Translator, topics: Topics) -> dict[str, Counter[str]]:
    """The totals that are understood, by poll and by the key under which they are counted."""
    found: dict[str, Counter[str]] = defaultdict(Counter)
    for total in totals:
        key, _colon, subject = (topics.target(total.topic) or "").partition(":")
        if not key:
            continue
        poll = ground.by_key[key]
        ticks = words.keys(poll, subject, total.answer, shown=total.shown) if total.votes and poll.is_open else ()
        # Who has no opinion on one candidate casts no blank ballot.
        found[key].update(dict.fromkeys(set(ticks or ()) - ({BLANK} if subject else set()), total.votes))
    return dict(found)


def round_count(counts: Mapping[str, int]) -> RoundCount:
    """The counts of an election: « 12 » are the votes of that candidate, « -12 » the noes."""
    return RoundCount(
        ballot_count=counts.get(BALLOTS, 0),
        blank_count=counts.get(BLANK, 0),
        null_count=counts.get(NULL, 0),
        votes={int(key): votes for key, votes in counts.items() if key.isdecimal()},
        against={int(key[1:]): votes for key, votes in counts.items() if key.startswith("-")},
    )


def rest_for(poll: Poll, counts: Mapping[str, int], key: str, votes: int) -> int:
    """What one box holds when it takes all the ``votes`` that are nowhere else."""
    subject = next((each for each in poll.subjects if key in poll.grades(each)), None)
    if subject is None and poll.stage is not None:
        return max(0, votes - Tally.from_json({**counts, key: 0}).total)
    rivals = {*(poll.boxes if subject is None else poll.grades(subject)), *poll.others} - {key}
    return max(0, votes - sum(counts.get(each, 0) for each in rivals))


def disagreement(poll: Poll, counts: Mapping[str, int], votes: int, *, is_at_most: bool = False) -> Reason | None:
    """Why totals cannot be those of voters who have so many ``votes``."""
    if poll.seats is not None:
        try:
            check_count(round_count({**counts, BALLOTS: votes}), poll.seats.kind, poll.seats.seats)
        except Refusal as refusal:
            return refusal.message, refusal.values
        return None
    assert poll.stage is not None
    tally = Tally.from_json(counts)
    if tally.total > votes or (tally.total < votes and not is_at_most):
        return N_("The totals make {total} votes and the voters have {votes}."), {"total": tally.total, "votes": votes}
    return uneven(poll.stage, (Counted(tally=tally),))

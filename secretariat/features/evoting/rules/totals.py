"""Read the anonymous totals of a result file, and group them by poll."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.features.evoting.rules.choice_words import normalize_phrase, parse_vote_choice
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.poll_matching import build_topic_title, parse_poll_target
from secretariat.features.evoting.rules.poll_titles import PollTitleResolver
from secretariat.features.evoting.rules.value_matching import VoteAnswerParser
from secretariat.features.meetings.voting.rules.imported_ballots import (
    BLANK,
)
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_types import VoteFile, VoteFileQuestion

_TOPIC_HEADERS = split_header_words("résolution, question, motion, scrutin, sujet, titre")
_ANSWER_HEADERS = split_header_words("réponse, answer, choix, candidat, option")
_TOTAL_HEADERS = split_header_words("total, voix, votes, suffrages, count")
_MAX_COUNT_DIGITS = 7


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

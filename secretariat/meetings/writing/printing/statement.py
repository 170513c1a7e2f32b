"""The statement of votes that minutes and extracts hold as data: a table with one line for each number counted."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from secretariat.base.i18n import _, pgettext
from secretariat.documents.metadata import Held
from secretariat.interchange.writers import csv_bytes
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.questions import Stage
from secretariat.meetings.voting.rules.words import Choice, Way
from secretariat.meetings.writing.rules.facts import ElectionFact, ResolutionFact, RoundFact


class _Count(NamedTuple):
    """The votes of one ``choice``, on a version, proposal or candidate (``option``) or on the whole."""

    round: int | None
    option: str
    choice: str
    votes: int | None
    result: str = ""


def statement_of_votes(
    reference: str, held_on: date, resolutions: Sequence[ResolutionFact], elections: Sequence[ElectionFact]
) -> Held | None:
    """The CSV of these votes, with totals only and never who chose what; None when there is none."""
    lines = [
        (each.number, each.title, count._replace(result=count.result or _(each.state.label)))
        for each in resolutions
        for count in _of_resolution(each)
    ] + [(None, each.title, count) for each in elections for held in each.rounds for count in _of_round(held)]
    if not lines:
        return None
    headers = (
        _("Meeting"),
        _("Date"),
        _("No."),
        pgettext("statement", "Subject"),
        pgettext("statement", "Round"),
        _("Proposal or candidate"),
        pgettext("statement", "Choice"),
        _("Votes"),
        _("Result of the vote"),
    )
    rows = [(reference, held_on, number, title, *count) for number, title, count in lines]
    return Held("votes.csv", "text/csv", _("Statement of votes"), csv_bytes(headers, rows))


def _of_resolution(fact: ResolutionFact) -> Iterator[_Count]:
    for stage, figures in fact.rounds:
        yield from _of_tally(stage, figures.tally, figures.ranking.retained if figures.ranking else "")
    if not fact.stage.boxes and fact.tally is not None:
        yield from _of_tally(fact.stage, fact.tally, "")
    elif not fact.rounds:
        yield _Count(None, "", "", None)


def _of_tally(stage: Stage, tally: Tally, retained: str) -> Iterator[_Count]:
    for letter in stage.letters if stage.boxes else "":
        words = stage.question.mentions if stage.way is Way.MENTIONS else (_(Choice.FOR.label),)
        result = pgettext("proposal", "Retained") if letter == retained else pgettext("proposal", "Not retained")
        for word, votes in zip(words, stage.profile(tally, letter), strict=True):
            yield _Count(stage.number, f"{letter}. {stage.question.text_of(letter)}", word, votes, result)
    for choice in Choice:
        if not stage.boxes or choice not in (Choice.FOR, Choice.AGAINST):
            yield _Count(stage.number, stage.letters if stage.is_final else "", _(choice.label), tally.of(choice))


def _of_round(held: RoundFact) -> Iterator[_Count]:
    for each in held.candidates:
        result = pgettext("statement", "Obtains a seat") if each.is_elected else ""
        yield _Count(held.number, each.who.text, _(Choice.FOR.label), each.votes, result)
        if held.is_approved:
            yield _Count(held.number, each.who.text, _(Choice.AGAINST.label), each.against, result)
    yield _Count(held.number, "", _(Choice.BLANK.label), held.blank_count)
    yield _Count(held.number, "", _(Choice.NULL.label), held.null_count)
    yield _Count(held.number, "", pgettext("statement", "All ballots"), held.ballot_count)

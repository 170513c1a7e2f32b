"""From the recorded rules back to the sentences that they fill."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from secretariat.association.rules import PARAMETER_OF, MeetingKind
from secretariat.association.rules.statutes import DatedParameter, article_name, in_force
from secretariat.meetings.statutes.rules import UNSAID, Answer, Blank, Line, Question, Value


def rules_of(question: Question, recorded: Sequence[DatedParameter]) -> list[DatedParameter]:
    """Of the recorded rules, those of a question."""
    slots = {(line.kind, name) for line in question.lines for name in line.names}
    return [each for each in recorded if (each.meeting_kind, each.name) in slots]


def answer_of(question: Question, recorded: Sequence[DatedParameter], on: date, board: Mapping[str, Any]) -> Answer:
    """What stood recorded of a question on a day; ``board`` gives the seats and the term, which its body keeps."""
    lines, articles, days = {}, {}, []
    ours = rules_of(question, recorded)
    for line in question.lines:
        found = {name: each for name, each in in_force(ours, line.kind, on).items() if name in line.names}
        said = {name: each.value for name, each in found.items() if not each.is_silent}
        if line is question.main or said:
            days += [each.effective_on for each in found.values()]
        if said:
            known = {**board, **said}
            lines[line.key] = {key: _value(blank, known, line.kind) for key, blank in line.blanks.items()}
            articles[line.key] = next((article_name(each.article) for each in found.values() if each.article), "")
    is_answered = any(each.name in question.main.names for each in in_force(ours, question.main.kind, on).values())
    return Answer(lines=lines, articles=articles, since=max(days) if is_answered else None)


def proposed(line: Line, board: Mapping[str, Any]) -> dict[str, Value]:
    """What the blanks of a sentence show before anybody chose: the usual, and of the board what is known of it."""
    return {
        key: tuple(board[name] for name in blank.names) if board.keys() >= set(blank.names) else blank.usual
        for key, blank in line.blanks.items()
    }


def _value(blank: Blank, said: Mapping[str, Any], kind: MeetingKind) -> Value:
    """The option that says these rules; where some were never recorded, the law's values stand for them."""
    told = tuple(said.get(name, UNSAID) for name in blank.names)
    if told in blank.options:
        return told
    whole = tuple(
        PARAMETER_OF[name].default_for(kind) if value is UNSAID and name in PARAMETER_OF else value
        for name, value in zip(blank.names, told, strict=True)
    )
    plain = tuple(None if each in (None, UNSAID) else each if isinstance(each, int) else str(each) for each in whole)
    if plain in blank.options or not blank.is_closed:
        return plain
    return next((each for each in blank.options if each[0] == plain[0]), blank.usual)

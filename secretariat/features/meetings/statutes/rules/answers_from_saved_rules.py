"""Rebuild interview answers from the recorded rules of the statutes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from secretariat.features.association.rules import PARAMETERS_BY_NAME, MeetingKind
from secretariat.features.association.rules.statutes_in_force import (
    DatedParameter,
    format_article,
    select_rules_in_force,
)
from secretariat.features.meetings.statutes.rules import (
    UNSPECIFIED,
    BlankValue,
    FillInSentence,
    SentenceBlank,
    StatuteAnswer,
    StatuteQuestion,
)


def filter_question_rules(question: StatuteQuestion, recorded: Sequence[DatedParameter]) -> list[DatedParameter]:
    """Return the recorded rules that belong to a question."""
    slots = {(line.kind, name) for line in question.lines for name in line.names}
    return [rule for rule in recorded if (rule.meeting_kind, rule.name) in slots]


def build_answer(
    question: StatuteQuestion, recorded: Sequence[DatedParameter], on: date, board: Mapping[str, Any]
) -> StatuteAnswer:
    """Build the answer in force on a date; ``board`` gives the seats and term stored on the board."""
    lines, articles, days = {}, {}, []
    question_rules = filter_question_rules(question, recorded)
    for line in question.lines:
        current = {
            name: rule
            for name, rule in select_rules_in_force(question_rules, line.kind, on).items()
            if name in line.names
        }
        values = {name: rule.value for name, rule in current.items() if not rule.is_silent}
        if line is question.main or values:
            days += [rule.effective_on for rule in current.values()]
        if values:
            all_values = {**board, **values}
            lines[line.key] = {
                key: _find_blank_value(blank, all_values, line.kind) for key, blank in line.blanks.items()
            }
            articles[line.key] = next((format_article(rule.article) for rule in current.values() if rule.article), "")
    is_answered = any(
        rule.name in question.main.names
        for rule in select_rules_in_force(question_rules, question.main.kind, on).values()
    )
    return StatuteAnswer(lines=lines, articles=articles, since=max(days) if is_answered else None)


def build_initial_values(line: FillInSentence, board: Mapping[str, Any]) -> dict[str, BlankValue]:
    """Return the initial value of each blank of a sentence: from the board if known, else the default."""
    return {
        key: tuple(board[name] for name in blank.names) if board.keys() >= set(blank.names) else blank.default
        for key, blank in line.blanks.items()
    }


def _find_blank_value(blank: SentenceBlank, values: Mapping[str, Any], kind: MeetingKind) -> BlankValue:
    """Return the value of a blank that matches the rules, using legal defaults for missing ones."""
    recorded = tuple(values.get(name, UNSPECIFIED) for name in blank.names)
    if recorded in blank.options:
        return recorded
    completed = tuple(
        PARAMETERS_BY_NAME[name].default_for(kind) if value is UNSPECIFIED and name in PARAMETERS_BY_NAME else value
        for name, value in zip(blank.names, recorded, strict=True)
    )
    plain = tuple(
        None if value in (None, UNSPECIFIED) else value if isinstance(value, int) else str(value) for value in completed
    )
    if plain in blank.options or not blank.is_closed:
        return plain
    return next((option for option in blank.options if option[0] == plain[0]), blank.default)

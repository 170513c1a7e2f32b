"""Model interview questions as sentences whose blanks set rules of the statutes."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.association.rules import PARAMETERS_BY_NAME, MeetingKind
from secretariat.features.association.rules.statutes_in_force import (
    DatedParameter,
    prefix_article_number,
    select_rules_in_force,
)

UNSPECIFIED: Any = ...
"""Marker for a rule that the statutes leave to the law."""
BlankValue = tuple[Any, ...]
"""The content of a blank: one stored value for each of its rules."""
FilledBlanks = Mapping[str, BlankValue]
"""The values of a sentence, by blank name."""
_BLANK = re.compile(r"\{(\w+)\}")


@dataclass(frozen=True, slots=True, kw_only=True)
class SentenceBlank:
    """Describe a blank: its rule names, options (none for free text) and default.

    ``format_value`` labels a value. ``cue`` returns the regular expression that finds it in lower-case, unaccented
    statutes.
    """

    names: tuple[str, ...]
    options: tuple[BlankValue, ...]
    default: BlankValue
    format_value: Callable[[BlankValue], str]
    cue: Callable[[BlankValue], str] = lambda _value: ""
    is_closed: bool = False  # Only the listed options can be formatted.


@dataclass(frozen=True, slots=True, kw_only=True)
class FillInSentence:
    """Describe one sentence about one kind of meeting; ``add_label`` names it if it is optional.

    ``otherwise`` maps some values of the first blank to another text with fewer blanks.
    """

    key: str
    text: str
    blanks: Mapping[str, SentenceBlank]
    kind: MeetingKind = MeetingKind.ORDINARY
    add_label: str = ""
    otherwise: Mapping[BlankValue, str] = field(default_factory=dict)

    @property
    def names(self) -> tuple[str, ...]:
        """Return the names of all rules that the blanks of the sentence set."""
        return tuple(name for blank in self.blanks.values() for name in blank.names)

    def iter_pieces(self, filled: FilledBlanks) -> Iterator[tuple[str, str]]:
        """Yield the sentence as ``(text, blank name)`` pieces; the name is empty for fixed text."""
        # Splitting alternates fixed texts and the names of blanks.
        for index, piece in enumerate(_BLANK.split(_(self._select_text(filled)))):
            if index % 2:
                yield self.blanks[piece].format_value(filled[piece]), piece
            elif piece:
                yield piece, ""

    def to_rule_values(self, filled: FilledBlanks) -> dict[str, Any]:
        """Return the rule values that a filled sentence sets, by name. Hidden blanks set none."""
        values = {}
        for key in _BLANK.findall(self._select_text(filled)):
            pairs = zip(self.blanks[key].names, filled[key], strict=True)
            values.update({name: value for name, value in pairs if value is not UNSPECIFIED})
        return values

    def _select_text(self, filled: FilledBlanks) -> str:
        first_key = next(iter(self.blanks))
        return self.otherwise.get(filled[first_key], self.text)


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteQuestion:
    """Describe an interview question: a main sentence followed by optional ones.

    ``silence`` states the rule that applies if the statutes are silent. ``effect`` is the key of the effect that the
    answer changes. ``cue`` is the pattern that finds its passage, and ``sequel`` that of sentences continuing the
    passage in the same article. ``is_scattered`` means that the answer spans several sentences of an article. ``links``
    lists the visible additions as ``(label, sentence keys)``. With ``has_equal_lines``, any sentence answers
    the question.
    """

    key: str
    chapter: str
    title: str
    lines: Sequence[FillInSentence]
    silence: str
    effect: str
    cue: str
    is_scattered: bool = False
    sequel: str = ""
    links: Sequence[tuple[str, Sequence[str]]] = ()
    has_equal_lines: bool = False

    @property
    def main(self) -> FillInSentence:
        """Return the first, mandatory sentence of the question."""
        return self.lines[0]

    @property
    def rule_keys(self) -> set[tuple[MeetingKind, str]]:
        """Return the (meeting kind, rule name) pairs that the question records."""
        return {(line.kind, name) for line in self.lines for name in line.names}

    def is_covered_by(self, answer: StatuteAnswer) -> bool:
        """Return whether an answer states a rule, rather than that the statutes are silent."""
        return self.main.key in answer.lines or (self.has_equal_lines and bool(answer.lines))

    def line(self, key: str) -> FillInSentence:
        """Return the sentence of the question that has the given key."""
        return next(line for line in self.lines if line.key == key)


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteAnswer:
    """Hold the filled sentences and articles recorded for a question, effective from ``since``.

    A missing main sentence means that the statutes are silent; ``since`` is None if unanswered.
    """

    lines: Mapping[str, FilledBlanks] = field(default_factory=dict)
    articles: Mapping[str, str] = field(default_factory=dict)
    since: date | None = None


def filter_question_rules(question: StatuteQuestion, recorded: Sequence[DatedParameter]) -> list[DatedParameter]:
    """Return the recorded rules that belong to a question."""
    rule_keys = question.rule_keys
    return [rule for rule in recorded if (rule.meeting_kind, rule.name) in rule_keys]


def build_answer(
    question: StatuteQuestion, recorded: Sequence[DatedParameter], on: date, board: Mapping[str, Any]
) -> StatuteAnswer:
    """Build the answer in force on a date; ``board`` gives the seats and term stored on the board."""
    lines = {}
    articles = {}
    days = []
    question_rules = filter_question_rules(question, recorded)

    for line in question.lines:
        in_force = select_rules_in_force(question_rules, line.kind, on)
        line_rules = {name: rule for name, rule in in_force.items() if name in line.names}
        values = {name: rule.value for name, rule in line_rules.items() if not rule.is_silent}
        if line is question.main or values:
            days += [rule.effective_on for rule in line_rules.values()]
        if not values:
            continue

        all_values = {**board, **values}
        lines[line.key] = {key: _find_blank_value(blank, all_values, line.kind) for key, blank in line.blanks.items()}
        articles[line.key] = next(
            (prefix_article_number(rule.article) for rule in line_rules.values() if rule.article), ""
        )

    main_rules = select_rules_in_force(question_rules, question.main.kind, on)
    is_answered = any(rule.name in question.main.names for rule in main_rules.values())
    return StatuteAnswer(lines=lines, articles=articles, since=max(days) if is_answered else None)


def build_initial_values(line: FillInSentence, board: Mapping[str, Any]) -> dict[str, BlankValue]:
    """Return the initial value of each blank of a sentence: from the board if known, else the default."""
    return {
        key: tuple(board[name] for name in blank.names) if board.keys() >= set(blank.names) else blank.default
        for key, blank in line.blanks.items()
    }


def _to_plain_value(value: object) -> int | str | None:
    if value in (None, UNSPECIFIED):
        return None
    return value if isinstance(value, int) else str(value)


def _find_blank_value(blank: SentenceBlank, values: Mapping[str, Any], kind: MeetingKind) -> BlankValue:
    """Return the value of a blank that matches the rules, using legal defaults for missing ones."""
    recorded = tuple(values.get(name, UNSPECIFIED) for name in blank.names)
    if recorded in blank.options:
        return recorded

    completed = tuple(
        PARAMETERS_BY_NAME[name].default_for(kind) if value is UNSPECIFIED and name in PARAMETERS_BY_NAME else value
        for name, value in zip(blank.names, recorded, strict=True)
    )
    plain = tuple(_to_plain_value(value) for value in completed)
    if plain in blank.options or not blank.is_closed:
        return plain

    # The blank can show only its own options, so take the one that agrees on the first rule.
    return next((option for option in blank.options if option[0] == plain[0]), blank.default)

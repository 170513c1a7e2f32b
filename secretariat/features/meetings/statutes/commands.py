"""Define the command that answers a question of the statutes interview."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import PARAMETERS_BY_NAME
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.meetings.statutes.rules.interview import FilledBlanks, FillInSentence
from secretariat.features.meetings.statutes.rules.questions import QUESTIONS_BY_KEY


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerQuestion:
    """Record the sentences of a question that the statutes contain, effective from a date or since always.

    The statutes are recorded as silent on the other sentences. ``lines`` and ``articles`` are keyed by sentence; a
    sentence without an article takes that of the first.
    """

    question: str
    effective_on: date = SINCE_ALWAYS
    lines: Mapping[str, FilledBlanks] = field(default_factory=dict)
    articles: Mapping[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        question = QUESTIONS_BY_KEY.get(self.question)
        blanks = {line.key: line.blanks.keys() for line in question.lines} if question else {}
        if question is None or any(filled.keys() != blanks.get(key) for key, filled in self.lines.items()):
            check.add_error("question", N_("The statutes have no such rule for this kind of meeting."))
            check.finish()

        for line in QUESTIONS_BY_KEY[self.question].lines:
            values = self._get_rule_values(line)
            bounds = [values.get(name) for name in line.names if name.endswith(("floor", "cap", "seats"))]
            if len(bounds) != 2:
                continue
            minimum, maximum = bounds
            if minimum and maximum and minimum > maximum:
                check.add_error("lines", N_("The minimum is greater than the maximum. Change one of them."))
        check.finish()

    def iter_rule_commands(self) -> Iterator[SetStatute]:
        """Yield a command for each rule of the question, set or silent.

        Raises ``ValidationError`` if a rule does not accept its value.
        """
        question = QUESTIONS_BY_KEY[self.question]
        for line in question.lines:
            values = self._get_rule_values(line)
            article = self.articles.get(line.key, "").strip() or self.articles.get(question.main.key, "")
            for name in line.names:
                if name not in PARAMETERS_BY_NAME:
                    continue
                yield SetStatute(
                    meeting_kind=line.kind,
                    name=name,
                    value=values.get(name),
                    effective_on=self.effective_on,
                    article=article if name in values else "",
                    is_silent=name not in values,
                )

    def board_values(self) -> dict[str, Any]:
        """Return the answered seats and term of the board, which are stored on the committee itself."""
        values = self._get_rule_values(QUESTIONS_BY_KEY[self.question].main)
        return {name: value for name, value in values.items() if name not in PARAMETERS_BY_NAME}

    def _get_rule_values(self, line: FillInSentence) -> Mapping[str, Any]:
        """Return the rule values of a sentence; empty if the statutes do not contain it."""
        return line.to_rule_values(self.lines[line.key]) if line.key in self.lines else {}

"""What may be asked of the interview about the statutes."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any

from secretariat.association.commands import SetStatute
from secretariat.association.rules import PARAMETER_OF
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.meetings.statutes.rules import Filled
from secretariat.meetings.statutes.rules.questions import QUESTION_OF


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerQuestion:
    """Record from a day on the sentences of a question that the statutes say; of the others, they say nothing.

    ``lines`` and ``articles`` are by the key of each sentence; one without an article has that of the first.
    """

    question: str
    effective_on: date
    lines: Mapping[str, Filled] = field(default_factory=dict)
    articles: Mapping[str, str] = field(default_factory=dict)

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        asked = QUESTION_OF.get(self.question)
        blanks = {line.key: line.blanks.keys() for line in asked.lines} if asked else {}
        if asked is None or any(filled.keys() != blanks.get(key) for key, filled in self.lines.items()):
            check.refuse("question", N_("The statutes have no such rule for this kind of meeting."))
            check.finish()
        for line in QUESTION_OF[self.question].lines:
            said = line.said(self.lines[line.key]) if line.key in self.lines else {}
            bounds = [said.get(name) for name in line.names if name.endswith(("floor", "cap", "seats"))]
            if len(bounds) == 2 and bounds[0] and bounds[1] and bounds[0] > bounds[1]:
                check.refuse("lines", N_("The minimum is above the maximum: change one of them."))
        check.finish()

    def rules(self) -> Iterator[SetStatute]:
        """Every rule of the question, said or silent. Raises ``Invalid``."""
        question = QUESTION_OF[self.question]
        for line in question.lines:
            said = line.said(self.lines[line.key]) if line.key in self.lines else {}
            article = self.articles.get(line.key, "").strip() or self.articles.get(question.main.key, "")
            for name in filter(PARAMETER_OF.__contains__, line.names):
                yield SetStatute(
                    meeting_kind=line.kind,
                    name=name,
                    value=said.get(name),
                    effective_on=self.effective_on,
                    article=article if name in said else "",
                    is_silent=name not in said,
                )

    def of_board(self) -> dict[str, Any]:
        """The seats and the term of the board, where they are what is answered: its body keeps them."""
        line = QUESTION_OF[self.question].main
        said = line.said(self.lines[line.key]) if line.key in self.lines else {}
        return {name: value for name, value in said.items() if name not in PARAMETER_OF}

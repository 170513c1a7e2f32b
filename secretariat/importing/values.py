"""Read the cells that decide something, such as « coming » or « paid », and list those to ask about."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import split_words
from secretariat.importing.fields import CellTest

ValueAnswers = Mapping[tuple[int, str], str]
"""The user's choice keys, by ``ValueQuestion.key``."""


class ValueChoice(Struct, frozen=True):
    """Hold one meaning of a cell: its key, its ``N_`` title and the normalized texts that are known to mean it.

    ``test`` recognises the other cells that mean it. A meaning that is not ``is_offered`` is read, but left out of
    questions.
    """

    key: str
    title: str
    texts: frozenset[str] = frozenset()
    test: CellTest | None = None
    is_offered: bool = True


class ValueQuestion(Struct, frozen=True, kw_only=True):
    """Hold a value of a column that is not understood, with the number of lines that have it.

    ``wording`` replaces the usual text of the question.
    """

    column: int
    header: str
    value: str
    count: int
    choices: tuple[ValueChoice, ...]
    wording: str = ""

    @property
    def key(self) -> tuple[int, str]:
        return self.column, normalize_value(self.value)

    @property
    def text(self) -> str:
        return self.wording or ngettext(
            "{value} in the column “{column}” ({count} line)",
            "{value} in the column “{column}” ({count} lines)",
            self.count,
            value=_("“{value}”", value=self.value) if self.value.strip() else _("Empty cell"),
            column=self.header,
        )


def normalize_value(cell: str) -> str:
    """Return a cell in lower case without accents or punctuation; a cell of symbols only is kept."""
    return " ".join(split_words(cell)) or cell.strip()


def read_choice(column: int, cell: str, choices: Iterable[ValueChoice], answers: ValueAnswers) -> str | None:
    """Return the key of the choice that a cell means, or None if it must be asked. There is no default."""
    text = normalize_value(cell)
    known = (choice.key for choice in choices if text in choice.texts or (choice.test and choice.test(cell)))
    return answers.get((column, text)) or next(known, None)


def check_answer(answer: str | None, choices: Iterable[ValueChoice]) -> None:
    """Raise ``UserError`` if an answer typed on the command line is none of the choices."""
    keys = [choice.key for choice in choices]
    if answer and answer not in keys:
        raise UserError(
            N_("“{text}” is not a valid value. Choose from: {choices}."), text=answer, choices=", ".join(keys)
        )


def list_value_questions(
    column: int, header: str, cells: Iterable[str], choices: tuple[ValueChoice, ...]
) -> list[ValueQuestion]:
    """Return one question per distinct value that no choice knows, the most frequent first."""
    unknown = [cell for cell in cells if read_choice(column, cell, choices, {}) is None]
    spellings = {normalize_value(cell): cell for cell in reversed(unknown)}
    offered = tuple(choice for choice in choices if choice.is_offered)
    return [
        ValueQuestion(column=column, header=header, value=spellings[text], count=count, choices=offered)
        for text, count in Counter(map(normalize_value, unknown)).most_common()
    ]


def parse_value_answers(questions: Sequence[ValueQuestion], options: Iterable[str]) -> ValueAnswers:
    """Return the answers given as ``--value N:VALUE=KEY``, where the column number may be left out.

    Raises a ``UserError`` that lists the questions left.
    """
    keys = {}
    for option in options:
        value, _sign, key = option.rpartition("=")
        keys[normalize_value(value)] = key

    answers = {}
    unanswered = []
    for question in questions:
        numbered = f"{question.column + 1}:{question.value}"
        key = keys.get(normalize_value(numbered)) or keys.get(normalize_value(question.value), "")
        if any(choice.key == key for choice in question.choices):
            answers[question.key] = key
        else:
            choices = ", ".join(f"{choice.key} ({_(choice.title)})" for choice in question.choices)
            unanswered.append(f'{question.text}\n  --value "{numbered}=…"  {choices}')

    if unanswered:
        message = N_("Nothing was imported. Say what these values mean with --value:\n{questions}")
        raise UserError(message, questions="\n".join(unanswered))
    return answers

"""Describe the columns of sums or counts of an imported table, each with its total and its meaning."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_number
from secretariat.core.structs import Struct
from secretariat.importing.headers import normalize_header


class FigureMeaning(Struct, frozen=True):
    """One thing that a column can be: a stable key, and an ``N_`` or translated title. Money unless ``is_count``."""

    key: str
    title: str
    is_count: bool = False


NOT_IMPORTED = FigureMeaning("skip", N_("Do not import"))


class FigureColumn(Struct, frozen=True, kw_only=True):
    """A column of sums or counts.

    Attributes:
        meanings: What the column can be. ``NOT_IMPORTED`` is always offered as well.
        meaning: Key of the user's answer, or of the meaning that the title makes sure. Empty while the column waits.
        is_count: The cells look like counts. It only decides how the total is written until the column has a meaning.
        is_fixed: The file's format gives the meaning, so there is no other to choose.
    """

    position: int
    header: str
    total: Decimal
    meanings: tuple[FigureMeaning, ...]
    meaning: str = ""
    is_count: bool = False
    is_fixed: bool = False

    @property
    def is_open(self) -> bool:
        return not self.meaning

    @property
    def choices(self) -> tuple[FigureMeaning, ...]:
        return self.meanings if self.is_fixed else (*self.meanings, NOT_IMPORTED)

    def format_total(self, currency: str) -> str:
        is_count = next((meaning.is_count for meaning in self.meanings if meaning.key == self.meaning), self.is_count)
        return format_number(self.total) if is_count else format_money(self.total, currency)

    def format_question(self, currency: str) -> str:
        total = self.format_total(currency)
        return _("The column “{column}” comes to {total}. What is it?", column=self.header, total=total)


def parse_figure_answers(columns: Sequence[FigureColumn], options: Iterable[str]) -> dict[int, str]:
    """Return the answers given as ``--figure COLUMN=KEY``, where a column is named by its title or its number from 1.

    Raises ``UserError`` for a column that holds no figures, or a meaning that it cannot have.
    """
    answers = {}
    for option in options:
        name, _sign, key = option.rpartition("=")
        column = _find_column(columns, name or option)
        keys = [choice.key for choice in column.choices]
        if key not in keys:
            raise UserError(
                N_("“{text}” is not a valid value. Choose from: {choices}."), text=key, choices=", ".join(keys)
            )
        answers[column.position] = key
    return answers


def _find_column(columns: Sequence[FigureColumn], name: str) -> FigureColumn:
    numbered = [column for column in columns if name == str(column.position + 1)]
    titled = [column for column in columns if normalize_header(name) == normalize_header(column.header)]
    if not numbered and len(titled) != 1:
        raise UserError(N_("“{name}” does not name one column of sums or counts. Give its number."), name=name)
    return (numbered or titled)[0]


def format_open_figures(columns: Iterable[FigureColumn], currency: str) -> list[str]:
    """Return the question about each column that waits, with the option that answers it on the command line."""
    texts = []
    for column in columns:
        if column.is_open:
            choices = ", ".join(f"{choice.key} ({_(choice.title)})" for choice in column.choices)
            texts.append(f'{column.format_question(currency)}\n  --figure "{column.position + 1}=…"  {choices}')
    return texts


def check_figures_answered(columns: Iterable[FigureColumn], currency: str) -> None:
    """Raise a ``UserError`` that lists the columns that still wait for a meaning, if there are any."""
    if questions := format_open_figures(columns, currency):
        message = N_("Nothing was imported. Say what these columns are with --figure:\n{questions}")
        raise UserError(message, questions="\n".join(questions))

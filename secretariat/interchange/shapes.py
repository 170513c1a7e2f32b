"""What a table file becomes once read: its headers, its rows with their line numbers, and how it was understood."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from itertools import chain
from typing import Any, NamedTuple

from secretariat.base.errors import Refusal

_BETWEEN = "`"  # JSON writes it as it is, and hardly any list holds it


class UnreadableFile(Refusal):
    """The file is not, or not wholly, a table that can be read; the sentence says what to do about it."""


class Row(NamedTuple):
    """One row: its line in the file (from 1, as an editor or a spreadsheet shows it) and its trimmed cells."""

    line: int
    cells: tuple[str, ...]


def packed(rows: Sequence[Row]) -> tuple[list[int], str | list[str]]:
    """Rows of one width for another process: their lines, and all cells as one text unless one holds the separator."""
    lines, cells = zip(*rows, strict=True)
    joined = _BETWEEN.join(map(_BETWEEN.join, cells))
    is_whole = joined.count(_BETWEEN) == sum(map(len, cells)) - 1
    return list(lines), joined if is_whole else [*chain.from_iterable(cells)]


def unpacked(lines: Sequence[int], cells: str | list[str]) -> Iterator[Row]:
    """The rows that :func:`packed` sent."""
    cells = cells.split(_BETWEEN) if isinstance(cells, str) else cells
    rows = zip(*[iter(cells)] * (len(cells) // len(lines)), strict=True)
    return map(partial(tuple.__new__, Row), zip(lines, rows, strict=False))


@dataclass(frozen=True, kw_only=True)
class Table:
    """A table as the file holds it; every row has as many cells as there are headers.

    ``headers`` keep their order and their duplicates; of a headerless file they are « Colonne 1 »…
    ``encoding`` is a Python codec name and ``delimiter`` one character, both empty for workbooks.
    ``format`` is ``csv``, ``xlsx``, ``xls``, ``ods``, ``spreadsheetml`` or ``html``.
    ``preamble_count`` counts the filled lines above the headers that were left out, ``title`` is the first.
    ``warnings`` are sentences, already translated.
    """

    headers: tuple[str, ...]
    has_header: bool
    rows: Sequence[Row]
    encoding: str
    delimiter: str
    format: str
    sheet: str
    sheets: tuple[str, ...]
    preamble_count: int
    warnings: tuple[str, ...]
    title: str = ""

    @property
    def is_long(self) -> bool:
        """Whether the rows are too many to be held in memory: what is made of them should not be either."""
        return not isinstance(self.rows, list | tuple)

    @cached_property
    def first_filled(self) -> dict[int, Row]:
        """The first row that fills each column, by position; empty columns have none."""
        found: dict[int, Row] = {}
        empty = list(range(len(self.headers)))
        for row in self.rows:
            if any(map(row.cells.__getitem__, empty)):
                found |= {at: row for at in empty if row.cells[at]}
                if not (empty := [at for at in empty if at not in found]):
                    break
        return found


class Asked(NamedTuple):
    """One question of an election file; ``has_blank`` ballots are counted first, ``grades`` go from the best."""

    text: str
    answers: Sequence[str]
    has_blank: bool
    grades: Sequence[str]


@dataclass(frozen=True, kw_only=True)
class VoteFile:
    """What a voting tool wrote: a table, the ``questions`` of an election, or its ``results``.

    ``tool`` is empty when none is recognised. Every row has as many cells as there are ``headers``, which may stand
    above other columns than their own when it ``is_shifted``. A result is the votes of each answer, or the ballots of
    a question by grades, each with a grade from 1 for each answer. ``warnings`` are sentences, already translated.
    """

    name: str
    content: bytes = field(repr=False)
    tool: str = ""
    headers: Sequence[str] = ()
    rows: Sequence[Row] = ()
    is_shifted: bool = False
    questions: Sequence[Asked] = ()
    results: Sequence[Sequence[Any]] = ()
    warnings: Sequence[str] = ()

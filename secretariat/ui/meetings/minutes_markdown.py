"""One paragraph of Markdown as lines and tables, and back; what is written reads as it was typed."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cache, lru_cache
from itertools import groupby
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token

from secretariat.meetings.writing.rules.plain import inline

BULLET = 0
_BREAK = "\u2028"
_EDGES = (re.compile(r"(\s*)(.*?)(\s*)", re.DOTALL), re.compile(r"(\W*)(.*?)(\W*)", re.DOTALL))


class Run(NamedTuple):
    """Letters of one face; ``tone`` marks those of a text that was changed: ``bad`` are struck, ``ok`` are new."""

    text: str
    is_bold: bool = False
    is_italic: bool = False
    tone: str = ""


Runs = tuple[Run, ...]


class Line(NamedTuple):
    """A paragraph, a ``heading`` of level 1 to 3, or an item of a list: its ``number``, or ``BULLET``."""

    runs: Runs
    heading: int = 0
    number: int | None = None


class Grid(NamedTuple):
    """A table whose first row is its header; ``right`` tells the columns of figures."""

    rows: tuple[tuple[Runs, ...], ...]
    right: tuple[bool, ...]


def tidy(runs: Iterable[Run]) -> Runs:
    """Neighbours of one face as one run, without spaces at both ends."""
    made = [Run("".join(run.text for run in same), *face) for face, same in groupby(runs, key=lambda run: run[1:])]
    while made and not made[0].text.strip():
        del made[0]
    while made and not made[-1].text.strip():
        del made[-1]
    if made:
        made[0] = made[0]._replace(text=made[0].text.lstrip())
        made[-1] = made[-1]._replace(text=made[-1].text.rstrip())
    return tuple(made)


def words_of(runs: Runs) -> str:
    return "".join(run.text for run in runs)


@cache
def _parser() -> MarkdownIt:
    return MarkdownIt("commonmark", {"html": False}).enable("table")


@lru_cache(maxsize=4096)
def read(paragraph: str) -> tuple[Line | Grid, ...]:
    """What a paragraph holds; a web page in it is text, a link and a picture are their words."""
    made: list[Line | Grid] = []
    rows: list[list[Runs]] = []
    right: list[bool] = []
    heading, number = 0, None
    for token in _parser().parse(paragraph):
        if token.type == "heading_open":
            heading = min(3, int(token.tag[1]))
        elif token.type == "list_item_open":
            number = int(token.info) if token.info else BULLET
        elif token.type == "tr_open":
            rows.append([])
        elif token.type == "th_open":
            right.append("right" in str(token.attrs.get("style", "")))
        elif token.type == "table_close":
            made.append(Grid(tuple(map(tuple, rows)), tuple(right)))
            rows, right = [], []
        elif token.type == "inline" and rows:
            rows[-1].append(tidy(_runs(token)))
        elif token.type == "inline":
            runs = tidy(run._replace(is_bold=False) if heading else run for run in _runs(token))
            made.append(Line(runs, heading, number))
            heading, number = 0, None
        elif token.content.strip():
            made.append(Line((Run(token.content.strip().replace("\n", _BREAK)),)))
    return tuple(made)


def _runs(inside: Token) -> Iterator[Run]:
    bold = italic = 0
    for token in inside.children or ():
        bold += token.nesting if token.tag == "strong" else 0
        italic += token.nesting if token.tag == "em" else 0
        if text := {"softbreak": " ", "hardbreak": _BREAK}.get(token.type, token.content):
            yield Run(text, bool(bold), bool(italic))


def written(part: Line | Grid) -> str:
    """One paragraph of Markdown; empty where nothing is said."""
    if isinstance(part, Grid):
        rows = [f"| {' | '.join(_marked(cell).replace(chr(92) + chr(10), ' ') for cell in row)} |" for row in part.rows]
        rule = f"|{'|'.join('---:' if is_right else '---' for is_right in part.right)}|"
        return "\n".join((rows[0], rule, *rows[1:]))
    if not part.runs:
        return ""
    if part.heading:
        return f"{'#' * part.heading} {_marked(part.runs)}"
    return {None: "", BULLET: "- "}.get(part.number, f"{part.number}. ") + _marked(part.runs)


def _marked(runs: Runs) -> str:
    """Markdown takes stars for marks at some places only: they move inwards, or go, before a star is printed."""
    if any(run.is_bold or run.is_italic for run in runs):
        for edges in _EDGES:
            text = "".join(_starred(run, edges) for run in runs)
            if [words_of(each.runs) for each in read(text) if isinstance(each, Line)] == [words_of(runs)]:
                return text
    return _escaped(words_of(runs))


def _starred(run: Run, edges: re.Pattern[str]) -> str:
    stars = "*" * (2 * run.is_bold + run.is_italic)
    found = edges.fullmatch(run.text)
    if not stars or found is None or not found[2]:
        return _escaped(run.text)
    return f"{_escaped(found[1])}{stars}{_escaped(found[2])}{stars}{_escaped(found[3])}"


def _escaped(text: str) -> str:
    return "\\\n".join(inline(line).replace("~~", "\\~\\~") for line in text.split(_BREAK))

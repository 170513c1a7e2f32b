"""Convert a Markdown paragraph to formatted lines and tables, and back without altering the typed text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import cache, lru_cache
from itertools import groupby
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token

from secretariat.features.meetings.minutes.rules.markdown_escaping import escape_markdown_inline

BULLET = 0
_BREAK = "\u2028"
_EDGES = (re.compile(r"(\s*)(.*?)(\s*)", re.DOTALL), re.compile(r"(\W*)(.*?)(\W*)", re.DOTALL))


class MarkdownRun(NamedTuple):
    """Hold characters of one style. In an amended text, ``tone`` is ``bad`` if removed and ``ok`` if added."""

    text: str
    is_bold: bool = False
    is_italic: bool = False
    tone: str = ""


Runs = tuple[MarkdownRun, ...]


class MarkdownLine(NamedTuple):
    """Hold a paragraph, a ``heading`` of level 1 to 3, or a list item with its ``number`` or ``BULLET``."""

    runs: Runs
    heading: int = 0
    number: int | None = None


class MarkdownTable(NamedTuple):
    """Hold a table whose first row is the header. ``right`` flags the right-aligned columns."""

    rows: tuple[tuple[Runs, ...], ...]
    right: tuple[bool, ...]


def normalize_runs(runs: Iterable[MarkdownRun]) -> Runs:
    """Merge adjacent runs of the same style and strip leading and trailing whitespace."""
    merged = [
        MarkdownRun("".join(run.text for run in group), *style)
        for style, group in groupby(runs, key=lambda run: run[1:])
    ]
    while merged and not merged[0].text.strip():
        del merged[0]
    while merged and not merged[-1].text.strip():
        del merged[-1]
    if merged:
        merged[0] = merged[0]._replace(text=merged[0].text.lstrip())
        merged[-1] = merged[-1]._replace(text=merged[-1].text.rstrip())
    return tuple(merged)


def join_run_texts(runs: Runs) -> str:
    """Return the plain text of a sequence of formatted runs."""
    return "".join(run.text for run in runs)


@cache
def _get_parser() -> MarkdownIt:
    return MarkdownIt("commonmark", {"html": False}).enable("table")


@lru_cache(maxsize=4096)
def parse_markdown_paragraph(paragraph: str) -> tuple[MarkdownLine | MarkdownTable, ...]:
    """Parse a Markdown paragraph into lines and tables.

    HTML is treated as plain text; links and images are reduced to their text.
    """
    parts: list[MarkdownLine | MarkdownTable] = []
    rows: list[list[Runs]] = []
    right: list[bool] = []
    heading, number = 0, None
    for token in _get_parser().parse(paragraph):
        if token.type == "heading_open":
            heading = min(3, int(token.tag[1]))
        elif token.type == "list_item_open":
            number = int(token.info) if token.info else BULLET
        elif token.type == "tr_open":
            rows.append([])
        elif token.type == "th_open":
            right.append("right" in str(token.attrs.get("style", "")))
        elif token.type == "table_close":
            parts.append(MarkdownTable(tuple(map(tuple, rows)), tuple(right)))
            rows, right = [], []
        elif token.type == "inline" and rows:
            rows[-1].append(normalize_runs(_iter_runs(token)))
        elif token.type == "inline":
            runs = normalize_runs(run._replace(is_bold=False) if heading else run for run in _iter_runs(token))
            parts.append(MarkdownLine(runs, heading, number))
            heading, number = 0, None
        elif token.content.strip():
            parts.append(MarkdownLine((MarkdownRun(token.content.strip().replace("\n", _BREAK)),)))
    return tuple(parts)


def _iter_runs(inline_token: Token) -> Iterator[MarkdownRun]:
    bold = italic = 0
    for token in inline_token.children or ():
        bold += token.nesting if token.tag == "strong" else 0
        italic += token.nesting if token.tag == "em" else 0
        if text := {"softbreak": " ", "hardbreak": _BREAK}.get(token.type, token.content):
            yield MarkdownRun(text, bool(bold), bool(italic))


def format_markdown_paragraph(part: MarkdownLine | MarkdownTable) -> str:
    """Format a line or a table as one Markdown paragraph. An empty line gives an empty string."""
    if isinstance(part, MarkdownTable):
        rows = [
            f"| {' | '.join(_format_runs(cell).replace(chr(92) + chr(10), ' ') for cell in row)} |" for row in part.rows
        ]
        rule = f"|{'|'.join('---:' if is_right else '---' for is_right in part.right)}|"
        return "\n".join((rows[0], rule, *rows[1:]))
    if not part.runs:
        return ""
    if part.heading:
        return f"{'#' * part.heading} {_format_runs(part.runs)}"
    return {None: "", BULLET: "- "}.get(part.number, f"{part.number}. ") + _format_runs(part.runs)


def _format_runs(runs: Runs) -> str:
    """Format runs as Markdown with emphasis markers.

    Markdown accepts ``*`` as a marker only in some positions, so markers are moved inwards, or dropped, rather than
    printed literally.
    """
    if any(run.is_bold or run.is_italic for run in runs):
        for edges in _EDGES:
            text = "".join(_add_emphasis(run, edges) for run in runs)
            if [
                join_run_texts(part.runs) for part in parse_markdown_paragraph(text) if isinstance(part, MarkdownLine)
            ] == [join_run_texts(runs)]:
                return text
    return _escape(join_run_texts(runs))


def _add_emphasis(run: MarkdownRun, edges: re.Pattern[str]) -> str:
    stars = "*" * (2 * run.is_bold + run.is_italic)
    match = edges.fullmatch(run.text)
    if not stars or match is None or not match[2]:
        return _escape(run.text)
    return f"{_escape(match[1])}{stars}{_escape(match[2])}{stars}{_escape(match[3])}"


def _escape(text: str) -> str:
    return "\\\n".join(escape_markdown_inline(line).replace("~~", "\\~\\~") for line in text.split(_BREAK))

"""Convert Markdown to formatted lines and tables, and back without altering the typed text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, lru_cache
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import quote, unquote

from secretariat.core.tones import OptionalTone

if TYPE_CHECKING:
    from markdown_it import MarkdownIt
    from markdown_it.token import Token

BULLET = 0
MAX_LIST_DEPTH = 5
LINE_BREAK = "\u2028"
_MARKS = re.compile(r"([\\`*_\[\]<>#|]|&(?=#?\w+;)|\{(?=\{))")
_NUMBER = re.compile(r"^(\d+)([.)])(?=\s|$)")
_RULE = re.compile(r"^([-=+]|:(?=-))(?=[-=+:\s]*$|\s)")
_LINK = re.compile(r"(https?://|mailto:)\S.*", re.IGNORECASE)
# Markdown accepts « * » as a marker only next to a space or a sign. An empty link provides signs and prints nothing.
_SEPARATOR = "[]()"


class MarkdownRun(NamedTuple):
    """Hold characters of one style. In an amended text, ``tone`` is ``bad`` if removed and ``ok`` if added.

    ``link`` is a web or e-mail address. With ``image``, the name of a picture, the text is its caption.
    """

    text: str
    is_bold: bool = False
    is_italic: bool = False
    tone: OptionalTone = ""
    link: str = ""
    image: str = ""


Runs = tuple[MarkdownRun, ...]


class MarkdownLine(NamedTuple):
    """Hold a paragraph, a ``heading`` of level 1 to 3, or a list item with its ``number`` or ``BULLET``.

    ``depth`` is the number of list items that enclose this one.
    """

    runs: Runs
    heading: int = 0
    number: int | None = None
    depth: int = 0


class MarkdownTable(NamedTuple):
    """Hold a table whose first row is the header. ``right`` flags the right-aligned columns."""

    rows: tuple[tuple[Runs, ...], ...]
    right: tuple[bool, ...]


MarkdownPart = MarkdownLine | MarkdownTable


def normalize_runs(runs: Iterable[MarkdownRun]) -> Runs:
    """Merge adjacent runs of the same style and strip leading and trailing whitespace."""
    merged = [
        MarkdownRun("".join(run.text for run in group), *style)
        for style, group in groupby((run for run in runs if run.text or run.image), key=lambda run: run[1:])
    ]
    for edge in (0, -1):
        while merged and not merged[edge].text.strip() and not merged[edge].image:
            del merged[edge]
    if merged:
        merged[0] = merged[0]._replace(text=merged[0].text.lstrip())
        merged[-1] = merged[-1]._replace(text=merged[-1].text.rstrip())
    return tuple(merged)


def join_run_texts(runs: Runs) -> str:
    """Return the plain text of a sequence of formatted runs."""
    return "".join(run.text for run in runs)


def clean_link(address: str) -> str:
    """Return an http, https or mailto address percent-encoded, and an empty string for any other."""
    match = _LINK.fullmatch(address.strip())
    return quote(match[0], safe=":/?#@!$&'*+,;=%~", errors="replace") if match else ""


def format_printed_address(text: str, link: str) -> str:
    """Return « (address) » to print after the text of a link, or nothing if that text is the address."""
    address = unquote(link).removeprefix("mailto:")
    bare_text, bare_address = (
        re.sub(r"^(https?://)?(www\.)?|/$", "", unquote(value).strip().lower()) for value in (text, address)
    )
    if bare_text == bare_address:
        return ""
    return f" ({link if ' ' in address else address})"


@cache
def get_markdown_parser() -> MarkdownIt:
    """Return the parser of stored texts: CommonMark with tables, in which HTML is plain text."""
    from markdown_it import MarkdownIt

    class Parser(MarkdownIt):
        def normalizeLink(self, url: str) -> str:  # noqa: N802
            return url

    return Parser("commonmark", {"html": False}).enable("table")


@lru_cache(maxsize=4096)
def parse_markdown(text: str) -> tuple[MarkdownPart, ...]:
    """Parse Markdown into lines and tables. Links that ``clean_link`` refuses are reduced to their text."""
    parts: list[MarkdownPart] = []
    rows: list[list[Runs]] = []
    right: list[bool] = []
    heading = 0
    number = None
    open_items = 0
    for token in get_markdown_parser().parse(text):
        if token.type == "heading_open":
            heading = min(3, int(token.tag[1]))
        elif token.type == "list_item_open":
            number = int(token.info) if token.info else BULLET
            open_items = open_items + 1
        elif token.type == "list_item_close":
            number = None
            open_items = open_items - 1
        elif token.type == "tr_open":
            rows.append([])
        elif token.type == "th_open":
            right.append("right" in str(token.attrs.get("style", "")))
        elif token.type == "table_close":
            parts.append(MarkdownTable(tuple(map(tuple, rows)), tuple(right)))
            rows = []
            right = []
        elif token.type == "inline" and rows:
            rows[-1].append(normalize_runs(iter_inline_runs(token)))
        elif token.type == "inline":
            runs = normalize_runs(run._replace(is_bold=False) if heading else run for run in iter_inline_runs(token))
            parts.append(MarkdownLine(runs, heading, number, 0 if number is None else open_items - 1))
            heading = 0
            number = None
        elif token.content.strip():
            parts.append(MarkdownLine((MarkdownRun(token.content.strip().replace("\n", LINE_BREAK)),)))
    return tuple(parts)


def iter_inline_runs(inline_token: Token) -> Iterator[MarkdownRun]:
    """Yield the formatted runs of a parsed paragraph, heading or cell."""
    bold = 0
    italic = 0
    link = ""
    for token in inline_token.children or ():
        bold += token.nesting if token.tag == "strong" else 0
        italic += token.nesting if token.tag == "em" else 0
        if token.tag == "a":
            link = clean_link(str(token.attrs.get("href", "")))
        if token.type == "image":
            yield MarkdownRun(join_run_texts(tuple(iter_inline_runs(token))), image=str(token.attrs["src"]))
        elif text := {"softbreak": " ", "hardbreak": LINE_BREAK}.get(token.type, token.content):
            yield MarkdownRun(text.replace("\n", LINE_BREAK), bool(bold), bool(italic), link=link)


def format_markdown(parts: Iterable[MarkdownPart]) -> str:
    """Format lines and tables as Markdown, leaving out empty lines.

    Parts are separated by blank lines, except that nested items stay in the paragraph of their outermost item: every
    paragraph can then be parsed, merged or moved on its own.
    """
    paragraphs: list[str] = []
    markers: list[str] = []  # of the last item at each depth
    for part in parts:
        if isinstance(part, MarkdownTable):
            paragraphs.append(_format_table(part))
            markers = []
        elif not part.runs:
            continue
        elif part.heading or part.number is None:
            text = _format_runs(part.runs, is_one_line=bool(part.heading))
            paragraphs.append(f"{'#' * part.heading} {text}" if part.heading else text)
            markers = []
        else:
            depth = min(part.depth, len(markers), MAX_LIST_DEPTH)
            number = part.number
            if depth and number and (depth == len(markers) or markers[depth] == "- "):
                number = 1  # Markdown starts a nested list at no other number
            markers[depth:] = [f"{number}. " if number else "- "]
            line = " " * len("".join(markers[:depth])) + markers[depth] + _format_runs(part.runs)
            paragraphs.append(f"{paragraphs.pop()}\n{line}" if depth else line)
    return "\n\n".join(paragraphs)


def compute_column_weights(rows: Sequence[Sequence[Runs]]) -> list[float]:
    """Return relative column widths from each column's longest text, damped so that none is too narrow."""
    longest = [max(len(join_run_texts(row[rank])) for row in rows) for rank in range(len(rows[0]))]
    most = max(longest) or 1
    return [max(length, most * 0.16, 6.0) ** 0.7 for length in longest]


def escape_markdown_inline(text: str) -> str:
    """Escape a text and put it on one line, for use in a Markdown heading, sentence or cell."""
    marked = _MARKS.sub(r"\\\1", " ".join(text.splitlines()))
    return _RULE.sub(r"\\\1", _NUMBER.sub(r"\1\\\2", marked))


def _format_table(table: MarkdownTable) -> str:
    rows = [f"| {' | '.join(_format_runs(cell, is_one_line=True) for cell in row)} |" for row in table.rows]
    rule = f"|{'|'.join('---:' if is_right else '---' for is_right in table.right)}|"
    return "\n".join((rows[0], rule, *rows[1:]))


def _format_runs(runs: Runs, *, is_one_line: bool = False) -> str:
    """Format runs with emphasis markers and links. Spaces at the edges of a run go outside its markers."""
    text = ""
    for link, group in groupby(normalize_runs(_split_edges(runs)), key=lambda run: run.link):
        address = re.sub(r"&(?=#?\w+;)", r"\\&", link)
        separator = f"]({address})[" if link else _SEPARATOR  # links cannot be nested
        inner = ""
        had_stars = False
        for run in group:
            stars = "**" if run.is_bold else ""
            if run.is_italic:
                stars += "*"
            escaped = _escape(run.text)
            if stars and inner and (had_stars or _is_ambiguous(escaped[0], inner[-1])):
                inner = _append_bracket(inner, separator)
            elif had_stars and _is_ambiguous(inner.rstrip("*")[-1], escaped[0]):
                inner += separator
            inner = f"{inner}{stars}{escaped}{stars}"
            had_stars = bool(stars)
        text = _append_bracket(text, f"[{inner}]({address})") if link else text + inner
    return text.replace("\\\n", "&#10;") if is_one_line else text


def _split_edges(runs: Runs) -> Iterator[MarkdownRun]:
    """Yield the runs with the spaces at their edges unstyled, and without spaces after a line break."""
    is_after_break = False
    for run in runs:
        text = re.sub(f"(?<={LINE_BREAK})[^\\S{LINE_BREAK}]+", "", LINE_BREAK * is_after_break + run.text)
        text = text[is_after_break:]
        is_after_break = text.endswith(LINE_BREAK) if text else is_after_break
        core = text.strip()
        before, _core, after = text.partition(core) if core else (text, "", "")
        yield MarkdownRun(before, link=run.link)
        yield MarkdownRun(core, run.is_bold, run.is_italic, link=run.link)
        yield MarkdownRun(after, link=run.link)


def _is_ambiguous(inside: str, outside: str) -> bool:
    """Return whether Markdown might print a marker that stands between these two characters."""
    from markdown_it.common.utils import isMdAsciiPunct, isPunctChar, isWhiteSpace

    is_free = isWhiteSpace(ord(outside)) or isMdAsciiPunct(ord(outside)) or isPunctChar(outside)
    return not inside.isalnum() and not is_free


def _append_bracket(text: str, bracketed: str) -> str:
    """Append a link, escaping a final « ! » that would turn it into a picture."""
    return f"{text[:-1]}\\!{bracketed}" if text.endswith("!") else text + bracketed


def _escape(text: str) -> str:
    return "\\\n".join(escape_markdown_inline(line).replace("~~", "\\~\\~") for line in text.split(LINE_BREAK))

"""Convert Markdown to formatted lines and tables, and back without altering the typed text."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, lru_cache
from itertools import groupby
from typing import TYPE_CHECKING, NamedTuple
from urllib.parse import quote, unquote

from secretariat.core.i18n import _
from secretariat.core.text_pictures import PICTURE_NAME, PictureWidth
from secretariat.core.tones import OptionalTone

if TYPE_CHECKING:
    from markdown_it import MarkdownIt
    from markdown_it.token import Token

BULLET = 0  # the ``number`` of an item in an unnumbered list
MAX_LIST_DEPTH = 5
LINE_BREAK = "\u2028"
_MAX_HEADING_LEVEL = 3
_BREAK_TEXTS = {"softbreak": " ", "hardbreak": LINE_BREAK}
_LEADING_SPACES = re.compile(rf"^[^\S{LINE_BREAK}]+")
_SPACES_AFTER_BREAK = re.compile(rf"(?<={LINE_BREAK})[^\S{LINE_BREAK}]+")
_MARKS = re.compile(r"([\\`*_\[\]<>#|]|&(?=#?\w+;)|\{(?=\{))")
_NUMBER = re.compile(r"^(\d+)([.)])(?=\s|$)")
_RULE = re.compile(r"^([-=+]|:(?=-))(?=[-=+:\s]*$|\s)")
_LINK = re.compile(r"(https?://|mailto:)\S.*", re.IGNORECASE)
# Markdown accepts « * » as a marker only next to a space or a sign. An empty link provides signs and prints nothing.
_SEPARATOR = "[]()"

_MIN_COLUMN_SHARE = 0.16  # of the longest column
_MIN_COLUMN_LENGTH = 6.0  # in characters
_COLUMN_DAMPING = 0.7


class MarkdownRun(NamedTuple):
    """Hold characters of one style. In an amended text, ``tone`` is ``bad`` if removed and ``ok`` if added.

    ``link`` is a web or e-mail address. With ``image``, the name of a picture, the text is its caption or, if the
    picture has a ``width``, its description, which is not printed.
    Only the editor of templates sets the last two: ``field`` is the source of an object drawn in place of each
    character, and ``passage`` tells under which conditions the text is printed.
    """

    text: str
    is_bold: bool = False
    is_italic: bool = False
    tone: OptionalTone = ""
    link: str = ""
    image: str = ""
    width: PictureWidth | None = None
    field: str = ""
    passage: str = ""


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
    visible_runs = (run for run in runs if run.text or run.image)
    merged: list[MarkdownRun] = []
    for style, group in groupby(visible_runs, key=lambda run: run._replace(text="")):
        same = tuple(group)
        merged += same if style.image else [style._replace(text=join_run_texts(same))]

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


def get_picture(part: MarkdownPart) -> MarkdownRun | None:
    """Return the picture of a line that holds nothing else, or None."""
    if isinstance(part, MarkdownLine) and len(part.runs) == 1 and part.runs[0].width:
        return part.runs[0]
    return None


def get_shown_text(run: MarkdownRun) -> str:
    """Return a run's text or, for a picture, the words that stand for it where it cannot be shown."""
    if not run.width:
        return run.text
    return _("[Picture: {description}]", description=run.text) if run.text else _("[Picture]")


def isolate_pictures(parts: Iterable[MarkdownPart]) -> Iterator[MarkdownPart]:
    """Yield the parts with each picture in a paragraph of its own. Those of a table come after it."""
    for part in parts:
        if isinstance(part, MarkdownTable):
            rows = tuple(tuple(tuple(run for run in cell if not run.width) for cell in row) for row in part.rows)
            yield part._replace(rows=rows)
            yield from (MarkdownLine((run,)) for row in part.rows for cell in row for run in cell if run.width)
        elif any(run.width for run in part.runs):
            yield from _split_at_pictures(part)
        else:
            yield part


def _split_at_pictures(line: MarkdownLine) -> Iterator[MarkdownLine]:
    for is_picture, group in groupby(line.runs, key=lambda run: bool(run.width)):
        if is_picture:
            yield from (MarkdownLine((run,)) for run in group)
        elif runs := normalize_runs(group):
            yield line._replace(runs=runs)
            line = MarkdownLine(())  # only the first text is the heading or the item


def clean_link(address: str) -> str:
    """Return an http, https or mailto address percent-encoded, and an empty string for any other."""
    match = _LINK.fullmatch(address.strip())
    return quote(match[0], safe=":/?#@!$&'*+,;=%~", errors="replace") if match else ""


def format_printed_address(text: str, link: str) -> str:
    """Return « (address) » to print after the text of a link, or nothing if that text is the address."""
    address = unquote(link).removeprefix("mailto:")
    if _simplify_address(text) == _simplify_address(address):
        return ""
    printed = link if " " in address else address
    return f" ({printed})"


def _simplify_address(address: str) -> str:
    return re.sub(r"^(https?://)?(www\.)?|/$", "", unquote(address).strip().lower())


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
    # The heading level and the item number wait for the text that follows their opening token.
    heading = 0
    number = None
    open_items = 0

    tokens = iter(get_markdown_parser().parse(text))
    for token in tokens:
        if token.type == "heading_open":
            heading = min(_MAX_HEADING_LEVEL, int(token.tag.removeprefix("h")))
        elif token.type == "list_item_open":
            number = int(token.info) if token.info else BULLET
            open_items += 1
        elif token.type == "list_item_close":
            number = None
            open_items -= 1
        elif token.type == "table_open":
            parts.append(_parse_table(tokens))
        elif token.type == "inline":
            runs = normalize_runs(run._replace(is_bold=False) if heading else run for run in iter_inline_runs(token))
            depth = 0 if number is None else open_items - 1
            parts.append(MarkdownLine(runs, heading, number, depth))
            heading = 0
            number = None
        elif token.content.strip():  # a code block
            parts.append(MarkdownLine((MarkdownRun(token.content.strip().replace("\n", LINE_BREAK)),)))
    return tuple(parts)


def _parse_table(tokens: Iterator[Token]) -> MarkdownTable:
    """Consume the tokens up to the end of the table that was just opened."""
    rows: list[list[Runs]] = []
    right: list[bool] = []
    for token in tokens:
        if token.type == "table_close":
            break
        if token.type == "tr_open":
            rows.append([])
        elif token.type == "th_open":
            right.append("right" in str(token.attrs.get("style", "")))
        elif token.type == "inline":
            rows[-1].append(normalize_runs(iter_inline_runs(token)))
    return MarkdownTable(tuple(map(tuple, rows)), tuple(right))


def iter_inline_runs(inline_token: Token) -> Iterator[MarkdownRun]:
    """Yield the formatted runs of a parsed paragraph, heading or cell."""
    bold = 0
    italic = 0
    link = ""
    for token in inline_token.children or ():
        # ``nesting`` is 1 for an opening tag and -1 for a closing one.
        if token.tag == "strong":
            bold += token.nesting
        elif token.tag == "em":
            italic += token.nesting
        elif token.tag == "a":
            link = clean_link(str(token.attrs.get("href", "")))

        if token.type == "image":
            yield _read_picture(token)
        elif text := _BREAK_TEXTS.get(token.type, token.content):
            yield MarkdownRun(text.replace("\n", LINE_BREAK), bool(bold), bool(italic), link=link)


def _read_picture(token: Token) -> MarkdownRun:
    name = str(token.attrs["src"])
    width = None
    if PICTURE_NAME.fullmatch(name):
        width = next((width for width in PictureWidth if width == token.attrs.get("title")), PictureWidth.FULL)
    return MarkdownRun(join_run_texts(tuple(iter_inline_runs(token))), image=name, width=width)


def format_markdown(parts: Iterable[MarkdownPart]) -> str:
    """Format lines and tables as Markdown, leaving out empty lines.

    Parts are separated by blank lines, except that nested items stay in the paragraph of their outermost item: every
    paragraph can then be parsed, merged or moved on its own.
    """
    paragraphs: list[str] = []
    markers: list[str] = []  # of the last item at each depth

    for part in isolate_pictures(parts):
        if isinstance(part, MarkdownTable):
            paragraphs.append(_format_table(part))
            markers = []
        elif picture := get_picture(part):
            paragraphs.append(f'![{escape_markdown_inline(picture.text)}]({picture.image} "{picture.width}")')
            markers = []
        elif not part.runs:
            continue
        elif part.heading or part.number is None:
            text = _format_runs(part.runs, is_one_line=bool(part.heading))
            paragraphs.append(f"{'#' * part.heading} {text}" if part.heading else text)
            markers = []
        else:
            depth = min(part.depth, len(markers), MAX_LIST_DEPTH)
            markers[depth:] = [_choose_marker(part.number, depth, markers)]
            indent = " " * len("".join(markers[:depth]))
            line = indent + markers[depth] + _format_runs(part.runs)
            if depth:
                paragraphs[-1] += f"\n{line}"
            else:
                paragraphs.append(line)
    return "\n\n".join(paragraphs)


def _choose_marker(number: int, depth: int, previous_markers: Sequence[str]) -> str:
    """Return the bullet or the number that starts a list item."""
    if number == BULLET:
        return "- "
    if depth and (depth == len(previous_markers) or previous_markers[depth] == "- "):
        return "1. "  # Markdown starts a nested list at no other number
    return f"{number}. "


def flatten_parts(parts: Iterable[MarkdownPart]) -> Runs:
    """Return lines and tables as one paragraph, with a line for each of them and for each row."""
    runs: list[MarkdownRun] = []
    for part in parts:
        if isinstance(part, MarkdownTable):
            for row in part.rows:
                for rank, cell in enumerate(row):
                    runs += [MarkdownRun("\t" if rank else LINE_BREAK), *cell]
        else:
            runs.append(MarkdownRun(LINE_BREAK))
            if part.number is not None:
                runs.append(MarkdownRun("• " if part.number == BULLET else f"{part.number}. "))
            runs += part.runs
    return tuple(runs[1:])


def compute_column_weights(rows: Sequence[Sequence[Runs]]) -> list[float]:
    """Return relative column widths from each column's longest text, damped so that none is too narrow."""
    longest = [max(len(join_run_texts(row[rank])) for row in rows) for rank in range(len(rows[0]))]
    min_length = max((max(longest) or 1) * _MIN_COLUMN_SHARE, _MIN_COLUMN_LENGTH)
    return [max(length, min_length) ** _COLUMN_DAMPING for length in longest]


def escape_markdown_inline(text: str) -> str:
    """Escape a text and put it on one line, for use in a Markdown heading, sentence or cell."""
    marked = _MARKS.sub(r"\\\1", " ".join(text.splitlines()))
    return _RULE.sub(r"\\\1", _NUMBER.sub(r"\1\\\2", marked))


def _format_table(table: MarkdownTable) -> str:
    rows = []
    for row in table.rows:
        cells = " | ".join(_format_runs(cell, is_one_line=True) for cell in row)
        rows.append(f"| {cells} |")

    alignments = "|".join("---:" if is_right else "---" for is_right in table.right)
    return "\n".join((rows[0], f"|{alignments}|", *rows[1:]))


def _format_runs(runs: Runs, *, is_one_line: bool = False) -> str:
    """Format runs with emphasis markers and links. Spaces at the edges of a run go outside its markers."""
    text = ""
    for link, group in groupby(normalize_runs(_split_edges(runs)), key=lambda run: run.link):
        address = re.sub(r"&(?=#?\w+;)", r"\\&", link)
        separator = f"]({address})[" if link else _SEPARATOR  # links cannot be nested
        inner = _format_emphasis(group, separator)
        text = _append_bracket(text, f"[{inner}]({address})") if link else text + inner
    return text.replace("\\\n", "&#10;") if is_one_line else text


def _format_emphasis(runs: Iterable[MarkdownRun], separator: str) -> str:
    """Put stars around bold and italic runs, and ``separator`` where Markdown would not read them as markers."""
    text = ""
    had_stars = False
    for run in runs:
        stars = "**" if run.is_bold else ""
        if run.is_italic:
            stars += "*"
        escaped = _escape(run.text)

        if stars and text and (had_stars or _is_ambiguous(escaped[0], text[-1])):
            text = _append_bracket(text, separator)
        elif had_stars and _is_ambiguous(text.rstrip("*")[-1], escaped[0]):
            text += separator

        text = f"{text}{stars}{escaped}{stars}"
        had_stars = bool(stars)
    return text


def _split_edges(runs: Runs) -> Iterator[MarkdownRun]:
    """Yield the runs with the spaces at their edges unstyled, and without spaces after a line break."""
    is_after_break = False
    for run in runs:
        text = _SPACES_AFTER_BREAK.sub("", run.text)
        if is_after_break:
            text = _LEADING_SPACES.sub("", text)
        if text:
            is_after_break = text.endswith(LINE_BREAK)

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

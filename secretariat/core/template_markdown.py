"""Read and write the Markdown of letter templates, whose Jinja tags are set aside meanwhile.

A tag that is set aside is a word in which Markdown finds no marker. It holds the tag's own text, in hexadecimal.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator

from secretariat.core.rich_text import (
    MarkdownLine,
    MarkdownPart,
    MarkdownRun,
    Runs,
    format_markdown,
    normalize_runs,
    parse_markdown,
)

TAG = re.compile(r"(\{\{.*?\}\}|\{%.*?%\}|\{#.*?#\})", re.S)
# A paragraph that is switched off stays in the text as a comment, which is not printed.
OFF_START = "{#éteint "
OFF_END = "#}"
BRACE_TAGS = {"{": "{{ '{' }}", "}": "{{ '}' }}"}
"""The tags that print a typed brace, where Jinja would take it for the start or the end of a tag."""

_AMBIGUOUS_BRACE = re.compile(r"\{(?![\w ])|(?<=#)\}|\{(?=x\ufde0)")
_HIDDEN_TAG = re.compile(r"[x%]\ufde0([0-9a-f]*)\ufde1[x%]")
_LEGACY_BLOCK = re.compile(r"^[ \t]*(\[[^\W_](?:[^\W_]|[ '’])*\])[ \t]*$", re.M)
_LEGACY_BLANK_LINE = re.compile(r"^[ \t]*(?:%\ufde0[0-9a-f]*\ufde1%[ \t]*)+$", re.M)


def hide_tag(tag: str) -> str:
    """Return the word that stands for a tag. Beside a star, a field counts as a letter and the rest as a sign."""
    edge = "x" if tag.startswith("{{") else "%"
    return f"{edge}\ufde0{tag.encode(errors='replace').hex()}\ufde1{edge}"


def hide_tags(source: str) -> str:
    """Set the tags of a template aside. The text of a paragraph that is switched off stays visible."""

    def hide(match: re.Match[str]) -> str:
        tag = match[0]
        if tag.startswith(OFF_START):
            return hide_tag(OFF_START) + hide_tags(tag[len(OFF_START) : -len(OFF_END)]) + hide_tag(OFF_END)
        return hide_tag(tag)

    return TAG.sub(hide, source)


def restore_tags(text: str) -> str:
    return _HIDDEN_TAG.sub(lambda match: bytes.fromhex(match[1]).decode(), text)


def split_at_tags(runs: Iterable[MarkdownRun]) -> Iterator[tuple[MarkdownRun, str]]:
    """Yield (run of text, "") and (empty run in the tag's style, tag) pairs, from runs with tags set aside."""
    for run in runs:
        pieces = _HIDDEN_TAG.split(run.text)
        for rank, piece in enumerate(pieces):
            if rank % 2:
                yield run._replace(text=""), bytes.fromhex(piece).decode()
            elif piece or len(pieces) == 1:
                yield run._replace(text=piece), ""


def map_runs(part: MarkdownPart, convert: Callable[[Runs], Runs]) -> MarkdownPart:
    """Convert the runs of a line, or of each cell of a table."""
    if isinstance(part, MarkdownLine):
        return part._replace(runs=convert(part.runs))
    return part._replace(rows=tuple(tuple(map(convert, row)) for row in part.rows))


def format_template(parts: Iterable[MarkdownPart]) -> str:
    """Format lines and tables whose tags are set aside as a template.

    Emphasis and links end before each statement, so that every case of a condition can be read on its own.
    """
    return restore_tags(format_markdown(map_runs(part, _prepare_runs) for part in parts))


def _prepare_runs(runs: Runs) -> Runs:
    prepared = []
    for run in normalize_runs(runs):
        text = _AMBIGUOUS_BRACE.sub(lambda brace: hide_tag(BRACE_TAGS[brace[0]]), run.text)
        if "%\ufde0" not in text:
            prepared.append(run._replace(text=text))
            continue
        for piece, tag in split_at_tags((run._replace(text=text),)):
            style = piece if not tag or tag.startswith("{{") else MarkdownRun("")
            prepared.append(style._replace(text=hide_tag(tag) if tag else piece.text))
    return tuple(prepared)


def format_phrase(runs: Runs) -> str:
    """Format runs as a part of a paragraph, on one line and with the spaces at their edges."""
    edge = MarkdownRun(hide_tag(""))
    return format_template((MarkdownLine((edge, *runs, edge)),)).replace("\\\n", "&#10;")


def parse_phrase(source: str) -> Runs:
    """Parse what ``format_phrase`` wrote into runs with tags set aside."""
    edge = hide_tag("")
    lines = [part for part in parse_markdown(edge + hide_tags(source) + edge) if isinstance(part, MarkdownLine)]
    runs = (run._replace(text=run.text.replace(edge, "")) for line in lines for run in line.runs)
    return tuple(run for run in runs if run.text)


def convert_legacy_body(body: str) -> str:
    """Rewrite as Markdown a template from when ``**`` was its only marker. A migration depends on this function."""
    paragraphs = []
    for rank, section in enumerate(_LEGACY_BLOCK.split(body)):
        if rank % 2:
            paragraphs.append(section)
            continue
        # A line of statements printed nothing, and so ended a paragraph.
        text = _LEGACY_BLANK_LINE.sub(r"\n\g<0>\n", hide_tags(section))
        for paragraph in re.split(r"\n\s*\n", text):
            runs = _read_legacy_bold(" ".join(line.strip() for line in paragraph.splitlines()))
            paragraphs.append(format_template((MarkdownLine(normalize_runs(runs)),)))
    return "\n\n".join(filter(None, paragraphs)) + body[len(body.rstrip("\n")) :]


def convert_legacy_subject(subject: str) -> str:
    """Remove the marks of bold, which a subject never printed."""
    return restore_tags(hide_tags(subject).replace("**", ""))


def _read_legacy_bold(paragraph: str) -> list[MarkdownRun]:
    runs = []
    is_bold = False
    bold_at_conditions = []
    for run, tag in split_at_tags((MarkdownRun(paragraph),)):
        keyword = tag[2:].strip(" -+").partition(" ")[0] if tag.startswith("{%") else ""
        if keyword == "if":
            bold_at_conditions.append(is_bold)
        elif keyword in ("elif", "else") and bold_at_conditions:
            is_bold = bold_at_conditions[-1]
        elif keyword == "endif" and bold_at_conditions:
            bold_at_conditions.pop()

        for rank, text in enumerate([hide_tag(tag)] if tag else run.text.split("**")):
            is_bold ^= rank > 0
            runs.append(MarkdownRun(text, is_bold))
    # A paragraph with an odd number of marks had no bold at all.
    return [MarkdownRun(run.text) for run in runs] if is_bold else runs

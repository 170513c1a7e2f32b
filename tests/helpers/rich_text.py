"""Generate formatted documents full of characters that mean something in Markdown, and compare them."""

from __future__ import annotations

import re
from collections.abc import Iterable

from hypothesis import strategies as st

from secretariat.core.rich_text import (
    BULLET,
    LINE_BREAK,
    MarkdownLine,
    MarkdownPart,
    MarkdownRun,
    MarkdownTable,
    Runs,
    join_run_texts,
    normalize_runs,
    parse_markdown,
)
from secretariat.core.text_pictures import PictureWidth

_PIECES = [*"ab é1.-*_`~#|[]<>&{}\\!()+=:«’€😀\u00a0", LINE_BREAK, "&amp;", "1. ", "- ", "--", "<b>", "~~~"]
_RUNS = st.lists(
    st.builds(
        MarkdownRun,
        st.lists(st.sampled_from(_PIECES), min_size=1, max_size=4).map("".join),
        st.booleans(),
        st.booleans(),
        tone=st.just(""),
        image=st.just(""),
        width=st.none(),
        field=st.just(""),
        passage=st.just(""),
        link=st.sampled_from(["", "", "https://a.example/?b=*c*&copy;_%28", "mailto:a@b.example"]),
    ),
    max_size=4,
).map(normalize_runs)
_TEXTS = _RUNS.filter(bool)


@st.composite
def _draw_list(draw: st.DrawFn, depth: int = 0) -> list[MarkdownPart]:
    first = draw(st.sampled_from([BULLET, 1] if depth else [BULLET, 1, 9]))
    lines: list[MarkdownPart] = []
    for rank in range(draw(st.integers(1, 2))):
        number = BULLET if first == BULLET else first + rank
        lines.append(MarkdownLine(draw(_TEXTS), number=number, depth=depth))
        if depth < 2 and draw(st.booleans()):
            lines += draw(_draw_list(depth + 1))
    return lines


_HEADINGS = st.builds(
    lambda runs, level: MarkdownLine(tuple(run._replace(is_bold=False) for run in runs), level),
    _TEXTS,
    st.integers(1, 3),
)
_TABLES = st.builds(
    MarkdownTable,
    st.lists(st.tuples(_RUNS, _RUNS), min_size=1, max_size=2).map(tuple),
    st.tuples(st.booleans(), st.booleans()),
)
_PICTURES = st.builds(
    lambda words, width: MarkdownLine((MarkdownRun(words, image=f"picture:{'0' * 64}", width=width),)),
    st.lists(st.sampled_from(_PIECES), max_size=4).map(lambda pieces: " ".join("".join(pieces).split())),
    st.sampled_from(PictureWidth),
)
DOCUMENTS = st.lists(
    st.one_of(
        _draw_list(),
        st.one_of(_TEXTS.map(lambda runs: MarkdownLine(runs)), _HEADINGS, _TABLES, _PICTURES).map(lambda part: [part]),
    ),
    max_size=3,
).map(lambda groups: [part for group in groups for part in group])


def parse_line(markdown: str) -> MarkdownLine:
    """Return the one paragraph of a Markdown text."""
    (line,) = parse_markdown(markdown)
    assert isinstance(line, MarkdownLine)
    return line


def describe_parts(parts: Iterable[MarkdownPart]) -> list[object]:
    """Return what a reader sees: the style of a space and the spaces that start a line do not count."""
    return [_describe_part(part) for part in parts]


def _describe_part(part: MarkdownPart) -> object:
    if isinstance(part, MarkdownLine):
        return (_describe_runs(part.runs), part.heading, part.number, part.depth)
    return ([[_describe_runs(cell) for cell in row] for row in part.rows], part.right)


def _describe_runs(runs: Runs) -> object:
    text = re.sub(f"(?<={LINE_BREAK})[^\\S{LINE_BREAK}]+", "", join_run_texts(runs))

    styles = []
    for run in runs:
        style = (run.is_bold, run.is_italic, run.tone, run.link, run.image)
        styles += [style for character in run.text if not character.isspace()]
    return text, styles, [(run.image, run.width) for run in runs if run.image]

"""The parts of a yearly report: large figures, bars with the mark of another year, facts with their definitions.

Bars repeat what the cells beside them say: they are ornaments, and who hears the paper hears a table.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from secretariat.documents.blocks import Strip, gap, paragraph
from secretariat.documents.flow import break_lines, fit_line
from secretariat.documents.fonts import Face, width
from secretariat.documents.ink import ORNAMENT, Ink
from secretariat.documents.structure import CELLS, FIRST_CHOICE, HEADINGS, NEXT_CHOICE, Mark
from secretariat.documents.styles import (
    ACCENT,
    HAIRLINE,
    INK,
    INK_FAINT,
    INK_SOFT,
    MARGIN,
    MM,
    PANEL,
    RIGHT,
    TEXT_WIDTH,
    WHITE,
)

_STACK_FILLS = ("#B5780C", "#858A94", "#2F7CAD", ACCENT)
_PITCH, _ASIDE_X, _BAR_X, _VALUE_X = 6.0, 74.0, 78.0, 174.0


class Tile(NamedTuple):
    """A large figure, what it counts, and what it was before."""

    figure: str
    noun: str
    before: str


class Bar(NamedTuple):
    """``value`` and ``before`` give the lengths; all that is read is given as text."""

    label: str
    aside: str
    value: int
    before: int | None
    figure: str
    change: str


class Fact(NamedTuple):
    label: str
    definition: str
    figure: str
    before: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Chart:
    """``headings`` name the four columns; ``years`` are those of the bar and of its mark."""

    title: str
    headings: tuple[str, str, str, str]
    years: tuple[str, str] | None
    bars: tuple[Bar, ...]
    sentence: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Stack:
    """One bar of four parts at most, each a size and its words."""

    title: str
    parts: tuple[tuple[int, str], ...]
    sentence: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Facts:
    title: str
    years: tuple[str, str]
    facts: tuple[Fact, ...]
    sentence: str


Part = Chart | Stack | Facts


def tiles_strip(tiles: Sequence[Tile]) -> Strip:
    """Side by side, over the width of the text."""

    def draw(ink: Ink, top: float) -> None:
        wide = min(42.0, (TEXT_WIDTH + 2.5) / len(tiles) - 2.5)
        size = min(fit_line(tile.figure, Face.BOLD, (17.0, 15.0, 13.5, 12.0), wide - 5.5).size for tile in tiles)
        for rank, tile in enumerate(tiles):
            x = MARGIN + rank * (wide + 2.5)
            ink.box(x, top, wide, 22.0, radius=2.5, fill=PANEL)
            ink.tag(NEXT_CHOICE if rank else FIRST_CHOICE)
            _fit(ink, x + 3, top + 9.0, f"{tile.figure} ", wide - 4, size, face=Face.BOLD, fill=ACCENT)
            _fit(ink, x + 3, top + 14.0, f"{tile.noun} ", wide - 4, 8.0)
            _fit(ink, x + 3, top + 18.3, tile.before, wide - 4.5, 7.5, fill=INK_FAINT)

    return Strip(22.0, draws=draw)


def part_strips(part: Part, heading: Mark) -> list[Strip]:
    """Its title, its lines, its sentence."""
    title = paragraph(part.title, size=11.5, pitch=6.0, face=Face.BOLD, keeps_with_next=True, mark=heading)
    strips = [gap(5.0), *title]
    if isinstance(part, Stack):
        strips.append(Strip(14.0, draws=partial(_draw_stack, part), keeps_with_next=bool(part.sentence)))
    elif isinstance(part, Facts):
        strips.append(Strip(4.5, draws=partial(_draw_years, part), keeps_with_next=True))
        strips += map(_fact_strip, part.facts)
    elif part.bars:
        most = max(max(bar.value, bar.before or 0) for bar in part.bars) or 1
        end = _VALUE_X - 4 - max(width(bar.figure, Face.BOLD, 9.0) for bar in part.bars) / MM
        strips.append(Strip(4.0, draws=partial(_draw_headings, part), keeps_with_next=True))
        strips += (
            Strip(_PITCH, draws=partial(_draw_bar, bar, (end - _BAR_X) / most), keeps_with_next=len(part.bars) <= 12)
            for bar in part.bars
        )
        strips[-1] = strips[-1]._replace(keeps_with_next=bool(part.sentence))
    if part.sentence:
        strips += (gap(1.5, keeps_with_next=True), *paragraph(part.sentence, size=9.5, pitch=4.8, fill=INK_SOFT))
    return strips


def _fit(
    ink: Ink,
    x: float,
    y: float,
    text: str,
    room: float,
    size: float,
    *,
    face: Face = Face.REGULAR,
    fill: str = INK,
    align: str = "left",
) -> None:
    fitted = fit_line(text, face, (size, size - 0.5, size - 1.0), room)
    ink.line(x, y, fitted.lines[0], size=fitted.size, scale=fitted.scale, fill=fill, align=align)


def _draw_headings(chart: Chart, ink: Ink, top: float) -> None:
    _title, aside, value, change = chart.headings
    cells = ((MARGIN, ""), (_ASIDE_X, aside), (_VALUE_X, value.lower()), (RIGHT, change if chart.years else ""))
    for rank, (x, text) in enumerate(cells):
        ink.tag(HEADINGS[rank > 0])
        ink.text(x, top + 2.6, text, size=6.5, fill=INK_FAINT, align="right" if rank else "left")
    if chart.years:
        with ink.aside(ORNAMENT):
            this, other = chart.years
            x = _BAR_X + 8.5 + width(this, Face.REGULAR, 7.0) / MM
            ink.box(_BAR_X, top + 0.7, 3.6, 2.0, radius=0.6, fill=ACCENT)
            ink.text(_BAR_X + 4.8, top + 2.6, this, size=7.0, fill=INK_SOFT)
            ink.box(x, top, 0.6, 3.4, fill=INK)
            ink.text(x + 1.8, top + 2.6, other, size=7.0, fill=INK_SOFT)


def _draw_bar(bar: Bar, scale: float, ink: Ink, top: float) -> None:
    middle = top + _PITCH / 2
    if bar.value > 0:
        long = max(0.5, bar.value * scale)
        ink.box(_BAR_X, middle - 1.5, long, 3.0, radius=min(1.0, long / 2), fill=ACCENT)
    if bar.before:
        at = _BAR_X + bar.before * scale
        ink.box(at - 0.8, middle - 2.4, 1.6, 4.8, fill=WHITE)
        ink.box(at - 0.3, middle - 2.4, 0.6, 4.8, fill=INK)
    y = middle + 1.1
    ink.tag(CELLS[0])
    _fit(ink, MARGIN, y, bar.label, _ASIDE_X - MARGIN - 2 - width(bar.aside, Face.REGULAR, 8.0) / MM, 9.0)
    ink.tag(CELLS[1])
    ink.text(_ASIDE_X, y, bar.aside, size=8.0, fill=INK_FAINT, align="right")
    ink.tag(CELLS[1])
    ink.text(_VALUE_X, y, bar.figure, size=9.0, face=Face.BOLD, align="right")
    ink.tag(CELLS[1])
    _fit(ink, RIGHT, y, bar.change, RIGHT - _VALUE_X - 2, 8.0, fill=INK_SOFT, align="right")


def _draw_stack(stack: Stack, ink: Ink, top: float) -> None:
    whole, left, legend = sum(size for size, _words in stack.parts) or 1, MARGIN, MARGIN
    for rank, ((size, words), fill) in enumerate(zip(stack.parts, _STACK_FILLS, strict=False)):
        wide = TEXT_WIDTH * size / whole
        if size:
            ink.box(left, top + 2.0, max(0.3, wide - 0.5), 3.8, fill=fill)
        ink.box(legend, top + 8.7, 2.6, 2.6, radius=0.6, fill=fill)
        ink.tag(NEXT_CHOICE if rank else FIRST_CHOICE)
        ink.text(legend + 4.0, top + 11.0, words, size=8.5, fill=INK_SOFT)
        left, legend = left + wide, legend + 12.0 + width(words, Face.REGULAR, 8.5) / MM


def _draw_years(facts: Facts, ink: Ink, top: float) -> None:
    for rank, (x, text) in enumerate(((MARGIN, ""), (160.0, facts.years[0]), (RIGHT, facts.years[1]))):
        ink.tag(HEADINGS[rank > 0])
        ink.text(x, top + 2.8, text, size=8.0, face=Face.SEMIBOLD, fill=INK_SOFT, align="right" if rank else "left")


def _fact_strip(fact: Fact) -> Strip:
    lines = break_lines(fact.definition, 7.5, 112.0)
    height = 6.6 + 3.3 * len(lines)

    def draw(ink: Ink, top: float) -> None:
        ink.rule(MARGIN, top, RIGHT, top, stroke=HAIRLINE, weight=0.4)
        ink.tag(CELLS[0])
        _fit(ink, MARGIN, top + 4.4, f"{fact.label} ", 112.0, 9.0)
        for rank, line in enumerate(lines):
            ink.line(MARGIN, top + 8.0 + 3.3 * rank, line, size=7.5, fill=INK_FAINT)
        ink.tag(CELLS[1])
        _fit(ink, 160.0, top + 4.6, fact.figure, 27.0, 10.0, face=Face.BOLD, align="right")
        ink.tag(CELLS[1])
        _fit(ink, RIGHT, top + 4.6, fact.before, 27.0, 9.0, fill=INK_SOFT, align="right")

    return Strip(height, draws=draw)

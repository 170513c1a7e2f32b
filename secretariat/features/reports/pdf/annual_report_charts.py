"""Draw the parts of the annual report: key figures, bar charts and tables of indicators.

Bars only repeat the cells beside them, so they are tagged as decoration and a screen reader reads a table.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from secretariat.pdf.accessibility_tags import CELLS, FIRST_CHOICE, HEADINGS, NEXT_CHOICE, StructureMark
from secretariat.pdf.block_layout import Strip, gap, paragraph
from secretariat.pdf.canvas import ARTIFACT, PdfCanvas
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.styles import (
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
from secretariat.pdf.text_wrapping import break_lines, fit_line

_STACK_FILLS = ("#B5780C", "#858A94", "#2F7CAD", ACCENT)
_PITCH, _ASIDE_X, _BAR_X, _VALUE_X = 6.0, 74.0, 78.0, 174.0


class KeyFigureTile(NamedTuple):
    """Hold a key figure, its caption and its previous value."""

    figure: str
    noun: str
    before: str


class PdfChartBar(NamedTuple):
    """Hold one bar of a chart: ``value`` and ``before`` set the lengths, the other fields are printed text."""

    label: str
    aside: str
    value: int
    before: int | None
    figure: str
    change: str


class PdfIndicator(NamedTuple):
    label: str
    definition: str
    figure: str
    before: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PdfBarChart:
    """Hold a bar chart: ``headings`` name its four columns, ``years`` label the bars and the comparison marks."""

    title: str
    headings: tuple[str, str, str, str]
    years: tuple[str, str] | None
    bars: tuple[PdfChartBar, ...]
    sentence: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PdfStackedBar:
    """Hold a stacked bar of at most four (size, label) segments."""

    title: str
    parts: tuple[tuple[int, str], ...]
    sentence: str


@dataclass(frozen=True, slots=True, kw_only=True)
class PdfIndicatorTable:
    title: str
    years: tuple[str, str]
    facts: tuple[PdfIndicator, ...]
    sentence: str


AnnualReportPart = PdfBarChart | PdfStackedBar | PdfIndicatorTable


def build_tiles_strip(tiles: Sequence[KeyFigureTile]) -> Strip:
    """Lay out key figure tiles side by side across the text width."""

    def draw(ink: PdfCanvas, top: float) -> None:
        wide = min(42.0, (TEXT_WIDTH + 2.5) / len(tiles) - 2.5)
        size = min(fit_line(tile.figure, Face.BOLD, (17.0, 15.0, 13.5, 12.0), wide - 5.5).size for tile in tiles)
        for index, tile in enumerate(tiles):
            x = MARGIN + index * (wide + 2.5)
            ink.draw_rect(x, top, wide, 22.0, radius=2.5, fill=PANEL)
            ink.tag(NEXT_CHOICE if index else FIRST_CHOICE)
            _draw_fitted_text(ink, x + 3, top + 9.0, f"{tile.figure} ", wide - 4, size, face=Face.BOLD, fill=ACCENT)
            _draw_fitted_text(ink, x + 3, top + 14.0, f"{tile.noun} ", wide - 4, 8.0)
            _draw_fitted_text(ink, x + 3, top + 18.3, tile.before, wide - 4.5, 7.5, fill=INK_FAINT)

    return Strip(22.0, draws=draw)


def build_part_strips(part: AnnualReportPart, heading: StructureMark) -> list[Strip]:
    """Lay out a chart or indicator table of the annual report, with its title and closing sentence."""
    title = paragraph(part.title, size=11.5, pitch=6.0, face=Face.BOLD, keeps_with_next=True, mark=heading)
    strips = [gap(5.0), *title]
    if isinstance(part, PdfStackedBar):
        strips.append(Strip(14.0, draws=partial(_draw_stack, part), keeps_with_next=bool(part.sentence)))
    elif isinstance(part, PdfIndicatorTable):
        strips.append(Strip(4.5, draws=partial(_draw_years, part), keeps_with_next=True))
        strips += map(_build_indicator_strip, part.facts)
    elif part.bars:
        max_value = max(max(bar.value, bar.before or 0) for bar in part.bars) or 1
        end = _VALUE_X - 4 - max(measure_text(bar.figure, Face.BOLD, 9.0) for bar in part.bars) / MM
        strips.append(Strip(4.0, draws=partial(_draw_headings, part), keeps_with_next=True))
        strips += (
            Strip(
                _PITCH, draws=partial(_draw_bar, bar, (end - _BAR_X) / max_value), keeps_with_next=len(part.bars) <= 12
            )
            for bar in part.bars
        )
        strips[-1] = strips[-1]._replace(keeps_with_next=bool(part.sentence))
    if part.sentence:
        strips += (gap(1.5, keeps_with_next=True), *paragraph(part.sentence, size=9.5, pitch=4.8, fill=INK_SOFT))
    return strips


def _draw_fitted_text(
    ink: PdfCanvas,
    x: float,
    y: float,
    text: str,
    max_width: float,
    size: float,
    *,
    face: Face = Face.REGULAR,
    fill: str = INK,
    align: str = "left",
) -> None:
    fitted = fit_line(text, face, (size, size - 0.5, size - 1.0), max_width)
    ink.draw_spans(x, y, fitted.lines[0], size=fitted.size, scale=fitted.scale, fill=fill, align=align)


def _draw_headings(chart: PdfBarChart, ink: PdfCanvas, top: float) -> None:
    _title, aside, value, change = chart.headings
    cells = ((MARGIN, ""), (_ASIDE_X, aside), (_VALUE_X, value.lower()), (RIGHT, change if chart.years else ""))
    for index, (x, text) in enumerate(cells):
        ink.tag(HEADINGS[index > 0])
        ink.draw_text(x, top + 2.6, text, size=6.5, fill=INK_FAINT, align="right" if index else "left")
    if chart.years:
        with ink.artifact(ARTIFACT):
            year, other_year = chart.years
            x = _BAR_X + 8.5 + measure_text(year, Face.REGULAR, 7.0) / MM
            ink.draw_rect(_BAR_X, top + 0.7, 3.6, 2.0, radius=0.6, fill=ACCENT)
            ink.draw_text(_BAR_X + 4.8, top + 2.6, year, size=7.0, fill=INK_SOFT)
            ink.draw_rect(x, top, 0.6, 3.4, fill=INK)
            ink.draw_text(x + 1.8, top + 2.6, other_year, size=7.0, fill=INK_SOFT)


def _draw_bar(bar: PdfChartBar, scale: float, ink: PdfCanvas, top: float) -> None:
    middle = top + _PITCH / 2
    if bar.value > 0:
        length = max(0.5, bar.value * scale)
        ink.draw_rect(_BAR_X, middle - 1.5, length, 3.0, radius=min(1.0, length / 2), fill=ACCENT)
    if bar.before:
        mark_x = _BAR_X + bar.before * scale
        ink.draw_rect(mark_x - 0.8, middle - 2.4, 1.6, 4.8, fill=WHITE)
        ink.draw_rect(mark_x - 0.3, middle - 2.4, 0.6, 4.8, fill=INK)
    y = middle + 1.1
    ink.tag(CELLS[0])
    _draw_fitted_text(
        ink, MARGIN, y, bar.label, _ASIDE_X - MARGIN - 2 - measure_text(bar.aside, Face.REGULAR, 8.0) / MM, 9.0
    )
    ink.tag(CELLS[1])
    ink.draw_text(_ASIDE_X, y, bar.aside, size=8.0, fill=INK_FAINT, align="right")
    ink.tag(CELLS[1])
    ink.draw_text(_VALUE_X, y, bar.figure, size=9.0, face=Face.BOLD, align="right")
    ink.tag(CELLS[1])
    _draw_fitted_text(ink, RIGHT, y, bar.change, RIGHT - _VALUE_X - 2, 8.0, fill=INK_SOFT, align="right")


def _draw_stack(stack: PdfStackedBar, ink: PdfCanvas, top: float) -> None:
    total, left, legend = sum(size for size, _label in stack.parts) or 1, MARGIN, MARGIN
    for index, ((size, label), fill) in enumerate(zip(stack.parts, _STACK_FILLS, strict=False)):
        wide = TEXT_WIDTH * size / total
        if size:
            ink.draw_rect(left, top + 2.0, max(0.3, wide - 0.5), 3.8, fill=fill)
        ink.draw_rect(legend, top + 8.7, 2.6, 2.6, radius=0.6, fill=fill)
        ink.tag(NEXT_CHOICE if index else FIRST_CHOICE)
        ink.draw_text(legend + 4.0, top + 11.0, label, size=8.5, fill=INK_SOFT)
        left, legend = left + wide, legend + 12.0 + measure_text(label, Face.REGULAR, 8.5) / MM


def _draw_years(facts: PdfIndicatorTable, ink: PdfCanvas, top: float) -> None:
    for index, (x, text) in enumerate(((MARGIN, ""), (160.0, facts.years[0]), (RIGHT, facts.years[1]))):
        ink.tag(HEADINGS[index > 0])
        ink.draw_text(
            x, top + 2.8, text, size=8.0, face=Face.SEMIBOLD, fill=INK_SOFT, align="right" if index else "left"
        )


def _build_indicator_strip(fact: PdfIndicator) -> Strip:
    lines = break_lines(fact.definition, 7.5, 112.0)
    height = 6.6 + 3.3 * len(lines)

    def draw(ink: PdfCanvas, top: float) -> None:
        ink.draw_rule(MARGIN, top, RIGHT, top, stroke=HAIRLINE, weight=0.4)
        ink.tag(CELLS[0])
        _draw_fitted_text(ink, MARGIN, top + 4.4, f"{fact.label} ", 112.0, 9.0)
        for index, line in enumerate(lines):
            ink.draw_spans(MARGIN, top + 8.0 + 3.3 * index, line, size=7.5, fill=INK_FAINT)
        ink.tag(CELLS[1])
        _draw_fitted_text(ink, 160.0, top + 4.6, fact.figure, 27.0, 10.0, face=Face.BOLD, align="right")
        ink.tag(CELLS[1])
        _draw_fitted_text(ink, RIGHT, top + 4.6, fact.before, 27.0, 9.0, fill=INK_SOFT, align="right")

    return Strip(height, draws=draw)

"""The report of a year: large figures, then a page for each chapter, with its definitions at the foot (design 39c)."""

from __future__ import annotations

from dataclasses import dataclass, replace

from secretariat.documents.blocks import Block, Run, Strip, gap, paginate, paragraph
from secretariat.documents.emblem import draw_demonstration_tag, draw_emblem
from secretariat.documents.flow import fit_line
from secretariat.documents.fonts import Face
from secretariat.documents.ink import Ink
from secretariat.documents.letterhead import Letterhead, draw_footer, draw_running_head
from secretariat.documents.page import Paper, new_paper
from secretariat.documents.stacked import NEXT_TOP
from secretariat.documents.structure import CHAPTER, PARAGRAPH, PART, TITLE
from secretariat.documents.styles import ACCENT, FOOTER_HEIGHT, INK, INK_FAINT, INK_SOFT, MARGIN, PAGE_HEIGHT, RIGHT
from secretariat.documents.target import Target
from secretariat.documents.year_parts import Part, Tile, part_strips, tiles_strip

_FIRST_TOP, _BOTTOM = 35.0, PAGE_HEIGHT - FOOTER_HEIGHT - 3.0


@dataclass(frozen=True, slots=True, kw_only=True)
class Chapter:
    """It begins a page; the first one has no title, and follows the large figures."""

    title: str
    parts: tuple[Part, ...]
    foot: str


@dataclass(frozen=True, slots=True, kw_only=True)
class YearReport:
    """``year`` and ``occasion`` stand at the top right, ``lead`` under the title, ``standing`` ends the first page.

    What ``is_one_page`` loses its last parts, then its lead, until it fits.
    """

    letterhead: Letterhead
    title: str
    year: str
    occasion: str
    lead: tuple[str, ...] = ()
    tiles: tuple[Tile, ...]
    chapters: tuple[Chapter, ...]
    standing: str
    contact: str = ""
    is_one_page: bool = False


def write_year_report(target: Target, report: YearReport) -> int:
    """Write it, and return its number of pages; raises ``CannotWrite``."""
    pages = _laid_out(report)
    while report.is_one_page and len(pages) > 1:
        (chapter,) = report.chapters
        if len(chapter.parts) > 1 or not report.lead:
            report = replace(report, chapters=(replace(chapter, parts=chapter.parts[:-1]),))
        else:
            report = replace(report, lead=report.lead[1:])
        pages = _laid_out(report)
    with new_paper(target, title=report.title, author=report.letterhead.name) as paper:
        for number, (strips, runs) in enumerate(pages, start=1):
            ink = paper.ink()
            if number == 1:
                _draw_head(paper, ink, report)
            else:
                draw_running_head(ink, report.letterhead, report.title)
            for run in runs:
                top = run.top
                for strip in strips[run.start : run.end]:
                    strip.draw(ink, top)
                    top += strip.height
            draw_footer(ink, report.letterhead, page=number, page_count=len(pages))
            paper.page(ink)
    return len(pages)


def _laid_out(report: YearReport) -> list[tuple[tuple[Strip, ...], list[Run]]]:
    pages: list[tuple[tuple[Strip, ...], list[Run]]] = []
    for rank, chapter in enumerate(report.chapters):
        if rank:
            strips = [gap(3.0), *paragraph(chapter.title, size=15.0, pitch=7.0, face=Face.BOLD, mark=CHAPTER)]
        else:
            strips = [*paragraph(report.title, size=18.0, pitch=9.0, face=Face.BOLD, mark=TITLE), gap(3.0)]
            for text in report.lead:
                strips += (*paragraph(text), gap(2.5))
            if report.tiles:
                strips.append(tiles_strip(report.tiles))
        for part in chapter.parts:
            strips += part_strips(part, PART if rank else CHAPTER)
        if report.contact:
            strips += (gap(5.0), *paragraph(report.contact, size=9.0, face=Face.SEMIBOLD))
        if foot := " ".join(filter(None, (chapter.foot, "" if rank else report.standing))):
            strips[-1] = strips[-1]._replace(keeps_with_next=True)
            strips += (gap(4.0, keeps_with_next=True), *paragraph(foot, size=7.0, pitch=3.3, fill=INK_FAINT))
        block = Block(tuple(strips))
        found = paginate([block], first_top=NEXT_TOP if rank else _FIRST_TOP, next_top=NEXT_TOP, bottom=_BOTTOM)
        pages += ((block.strips, runs) for runs in found)
    return pages


def _draw_head(paper: Paper, ink: Ink, report: YearReport) -> None:
    head = report.letterhead
    used = draw_emblem(paper, ink, name=head.name, logo=head.logo, accent=head.accent, x=MARGIN, y=15.0, side=13.0)
    left = MARGIN + used + 4.0
    for y, text, face, sizes in (
        (20.4, head.name, Face.BOLD, (14.0, 12.0, 10.0)),
        (26.2, head.tagline, Face.REGULAR, (8.5, 7.5)),
    ):
        if text:
            fitted = fit_line(text, face, sizes, RIGHT - left - 50.0)
            ink.tag(PARAGRAPH)
            fill = INK if face is Face.BOLD else INK_SOFT
            ink.line(left, y, fitted.lines[0], size=fitted.size, scale=fitted.scale, fill=fill)
    ink.tag(PARAGRAPH)
    ink.text(RIGHT, 20.4, report.year, face=Face.BOLD, size=14.0, fill=ACCENT, align="right")
    if report.occasion:
        ink.tag(PARAGRAPH)
        ink.text(RIGHT, 26.2, report.occasion, size=8.5, fill=INK_SOFT, align="right")
    if head.is_demonstration:
        draw_demonstration_tag(ink, x=RIGHT, y=7.5, size=7.0, align="right")

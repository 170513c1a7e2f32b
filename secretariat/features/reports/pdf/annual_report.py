"""Write the annual report PDF: key figures, then one page per chapter with definitions at the foot."""

from __future__ import annotations

from dataclasses import dataclass, replace

from secretariat.features.reports.pdf.annual_report_charts import (
    AnnualReportPart,
    KeyFigureTile,
    build_part_strips,
    build_tiles_strip,
)
from secretariat.pdf.accessibility_tags import CHAPTER, PARAGRAPH, PART, TITLE
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, BlockSlice, Strip, gap, paginate, paragraph
from secretariat.pdf.canvas import PdfCanvas
from secretariat.pdf.fonts import Face
from secretariat.pdf.letterhead import Letterhead, draw_footer, draw_running_head
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.multipage_document import NEXT_TOP
from secretariat.pdf.styles import ACCENT, FOOTER_HEIGHT, INK, INK_FAINT, INK_SOFT, MARGIN, PAGE_HEIGHT, RIGHT
from secretariat.pdf.text_wrapping import fit_line
from secretariat.pdf.writer import PdfWriter, create_pdf

_FIRST_TOP, _BOTTOM = 35.0, PAGE_HEIGHT - FOOTER_HEIGHT - 3.0


@dataclass(frozen=True, slots=True, kw_only=True)
class PdfReportChapter:
    """Hold a chapter, which starts a new page; the first one has no title and follows the key figures."""

    title: str
    parts: tuple[AnnualReportPart, ...]
    foot: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AnnualReportDocument:
    """Hold the content of the annual report PDF.

    ``year`` and ``occasion`` go at the top right, ``lead`` under the title, ``status_note`` at the end of the first
    chapter. With ``is_one_page``, the last parts and then the lead are dropped until the report fits.
    """

    letterhead: Letterhead
    title: str
    year: str
    occasion: str
    lead: tuple[str, ...] = ()
    tiles: tuple[KeyFigureTile, ...]
    chapters: tuple[PdfReportChapter, ...]
    status_note: str
    contact: str = ""
    is_one_page: bool = False


def write_annual_report(target: Target, report: AnnualReportDocument) -> int:
    """Write the annual report as a PDF and return the page count.

    Raises ``PdfWriteError`` if the file cannot be written.
    """
    pages = _lay_out_pages(report)
    while report.is_one_page and len(pages) > 1:
        (chapter,) = report.chapters
        if len(chapter.parts) > 1 or not report.lead:
            report = replace(report, chapters=(replace(chapter, parts=chapter.parts[:-1]),))
        else:
            report = replace(report, lead=report.lead[1:])
        pages = _lay_out_pages(report)
    with create_pdf(target, title=report.title, author=report.letterhead.name) as document:
        for number, (strips, runs) in enumerate(pages, start=1):
            ink = document.new_canvas()
            if number == 1:
                _draw_header(document, ink, report)
            else:
                draw_running_head(ink, report.letterhead, report.title)
            for run in runs:
                top = run.top
                for strip in strips[run.start : run.end]:
                    strip.draw(ink, top)
                    top += strip.height
            draw_footer(ink, report.letterhead, page=number, page_count=len(pages))
            document.add_page(ink)
    return len(pages)


def _lay_out_pages(report: AnnualReportDocument) -> list[tuple[tuple[Strip, ...], list[BlockSlice]]]:
    pages: list[tuple[tuple[Strip, ...], list[BlockSlice]]] = []
    for index, chapter in enumerate(report.chapters):
        if index:
            strips = [gap(3.0), *paragraph(chapter.title, size=15.0, pitch=7.0, face=Face.BOLD, mark=CHAPTER)]
        else:
            strips = [*paragraph(report.title, size=18.0, pitch=9.0, face=Face.BOLD, mark=TITLE), gap(3.0)]
            for text in report.lead:
                strips += (*paragraph(text), gap(2.5))
            if report.tiles:
                strips.append(build_tiles_strip(report.tiles))
        for part in chapter.parts:
            strips += build_part_strips(part, PART if index else CHAPTER)
        if report.contact:
            strips += (gap(5.0), *paragraph(report.contact, size=9.0, face=Face.SEMIBOLD))
        if foot := " ".join(filter(None, (chapter.foot, "" if index else report.status_note))):
            strips[-1] = strips[-1]._replace(keeps_with_next=True)
            strips += (gap(4.0, keeps_with_next=True), *paragraph(foot, size=7.0, pitch=3.3, fill=INK_FAINT))
        block = Block(tuple(strips))
        chapter_pages = paginate(
            [block], first_top=NEXT_TOP if index else _FIRST_TOP, next_top=NEXT_TOP, bottom=_BOTTOM
        )
        pages += ((block.strips, runs) for runs in chapter_pages)
    return pages


def _draw_header(document: PdfWriter, ink: PdfCanvas, report: AnnualReportDocument) -> None:
    head = report.letterhead
    used = draw_emblem(document, ink, name=head.name, logo=head.logo, accent=head.accent, x=MARGIN, y=15.0, side=13.0)
    left = MARGIN + used + 4.0
    for y, text, face, sizes in (
        (20.4, head.name, Face.BOLD, (14.0, 12.0, 10.0)),
        (26.2, head.tagline, Face.REGULAR, (8.5, 7.5)),
    ):
        if text:
            fitted = fit_line(text, face, sizes, RIGHT - left - 50.0)
            ink.tag(PARAGRAPH)
            fill = INK if face is Face.BOLD else INK_SOFT
            ink.draw_spans(left, y, fitted.lines[0], size=fitted.size, scale=fitted.scale, fill=fill)
    ink.tag(PARAGRAPH)
    ink.draw_text(RIGHT, 20.4, report.year, face=Face.BOLD, size=14.0, fill=ACCENT, align="right")
    if report.occasion:
        ink.tag(PARAGRAPH)
        ink.draw_text(RIGHT, 26.2, report.occasion, size=8.5, fill=INK_SOFT, align="right")
    if head.is_demonstration:
        draw_demonstration_tag(ink, x=RIGHT, y=7.5, size=7.0, align="right")

"""Build and draw the printed annual report for the assembly, and the one-page public portrait."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import NamedTuple

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.reports import text as reports_text
from secretariat.features.reports.rows import AnnualReport, IndicatorFigure
from secretariat.features.reports.rules import FACT_CARDS, ReportCard
from secretariat.pdf.accessibility_tags import (
    CELLS,
    CHAPTER,
    FIRST_CHOICE,
    HEADINGS,
    NEXT_CHOICE,
    PARAGRAPH,
    PART,
    TITLE,
    StructureMark,
)
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Block, BlockSlice, Strip, gap, paginate, paragraph
from secretariat.pdf.canvas import ARTIFACT, PdfCanvas
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import Letterhead, draw_footer, draw_running_head
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.multipage_document import NEXT_TOP
from secretariat.pdf.styles import (
    ACCENT,
    FOOTER_HEIGHT,
    HAIRLINE,
    INK,
    INK_FAINT,
    INK_SOFT,
    MARGIN,
    MM,
    PAGE_HEIGHT,
    PANEL,
    RIGHT,
    TEXT_WIDTH,
    WHITE,
)
from secretariat.pdf.text_wrapping import break_lines, fit_line
from secretariat.pdf.writer import PdfWriter, create_pdf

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


_CHAPTERS = (
    ("", (ReportCard.KINDS, ReportCard.AREAS, ReportCard.COMERS)),
    (N_("The members"), (ReportCard.MEMBERS, ReportCard.YEARS, ReportCard.CATEGORIES)),
    (N_("The territory and the firms"), (ReportCard.PLACES, ReportCard.JOBS, ReportCard.SIZES, ReportCard.DOMAINS)),
    (N_("The events"), (ReportCard.MONTHS, ReportCard.AUDIENCE, ReportCard.FIRMS)),
    (N_("The bodies and the network"), (ReportCard.BODIES, ReportCard.MEETINGS, ReportCard.NETWORK)),
    (N_("The money"), (ReportCard.MONEY, ReportCard.DUES, ReportCard.FUNDERS)),
)
_MAX_BARS = {ReportCard.FIRMS: 5, ReportCard.DOMAINS: 10}
_PORTRAIT_MAX_BARS = {ReportCard.PLACES: 5, ReportCard.DOMAINS: 5, ReportCard.KINDS: 5}


def build_full_report(report: AnnualReport, association: AssociationDetail, logo: bytes | None) -> AnnualReportDocument:
    """Build the printable activity report, with a page per chapter that has figures."""
    chapters = []
    for title, cards in _CHAPTERS:
        filled_cards = [card for card in cards if report.get_card_figures(card)]
        if ReportCard.FIRMS in filled_cards and not report.member_kind.has_organisations:
            filled_cards.remove(ReportCard.FIRMS)  # it would be empty, since the PDF names no person
        figures_to_define = [report.get_card_figures(card)[0] for card in filled_cards if card not in FACT_CARDS]
        in_tables = {
            figure.indicator.definition
            for card in filled_cards
            if card in FACT_CARDS
            for figure in report.get_card_figures(card)
        }
        figures_to_define = [figure for figure in figures_to_define if figure.indicator.definition not in in_tables]
        heading = N_("The territory") if filled_cards == [ReportCard.PLACES] else title
        if filled_cards or not title:
            chapters.append(
                PdfReportChapter(
                    title=reports_text.translate_for_report(report, heading) if heading else "",
                    parts=tuple(_build_card_part(report, card, _MAX_BARS.get(card)) for card in filled_cards),
                    foot=_format_definitions(
                        report, figures_to_define if title else (*_select_headline_figures(report), *figures_to_define)
                    ),
                )
            )
    assembly = report.assembly_on and _("Assembly of {day}", day=locale_formatting.format_date(report.assembly_on))
    return AnnualReportDocument(
        letterhead=build_letterhead(association, logo),
        title=_("Activity report {year}", year=reports_text.format_report_period_name(report)),
        year=report.label,
        occasion=assembly or ("" if report.frozen_on else _("Draft")),
        lead=() if report.figures else (reports_text.format_no_figures_notice(report),),
        tiles=_build_tiles(report),
        chapters=tuple(chapters),
        status_note=_format_status_note(report),
    )


def build_portrait(report: AnnualReport, association: AssociationDetail, logo: bytes | None) -> AnnualReportDocument:
    """Build a one-page profile of the association's purpose and key figures that names nobody."""
    parts = tuple(
        _build_card_part(report, card, max_bars, with_sentence=False)
        for card, max_bars in _PORTRAIT_MAX_BARS.items()
        if report.get_card_figures(card)
    )
    members = report.sentences.get(ReportCard.MEMBERS)
    contact_details = (
        association.email,
        locale_formatting.format_phone(association.phone) if association.phone else "",
        association.website.removeprefix("https://"),
    )
    return AnnualReportDocument(
        letterhead=build_letterhead(association, logo),
        title=reports_text.translate_for_report(
            report, N_("The network in {year}"), year=reports_text.format_report_period_name(report)
        ),
        year=report.label,
        occasion=_("Portrait in figures"),
        lead=tuple(
            filter(None, (association.purpose, members and members.text, reports_text.format_no_figures_notice(report)))
        ),
        tiles=_build_tiles(report),
        chapters=(
            PdfReportChapter(
                title="", parts=parts, foot=_format_definitions(report, _select_headline_figures(report)[:4])
            ),
        ),
        status_note=_format_status_note(report),
        contact=_("To learn more: {contact}", contact=" · ".join(filter(None, contact_details)))
        if any(contact_details)
        else "",
        is_one_page=True,
    )


def _format_status_note(report: AnnualReport) -> str:
    same_days = (
        ""
        if report.is_whole or not report.has_comparison
        else _("Compared with the same days of {year}.", year=report.compared_label)
    )
    return " ".join(
        filter(
            None,
            (f"{reports_text.format_report_period(report)}.", same_days, reports_text.format_report_status(report)),
        )
    )


def _select_headline_figures(report: AnnualReport) -> list[IndicatorFigure]:
    """Return the headline figures, omitting zeros other than members and events."""
    return [
        figure
        for figure in report.get_card_figures(ReportCard.HEAD)
        if figure.value or figure.key in ("members", "events")
    ]


def _build_tiles(report: AnnualReport) -> tuple[KeyFigureTile, ...]:
    return tuple(
        KeyFigureTile(
            reports_text.format_headline_value(report, figure),
            _(figure.indicator.caption or figure.indicator.label).lower(),
            reports_text.format_compared_value_with_year(report, figure),
        )
        for figure in _select_headline_figures(report)
    )


def _format_definitions(report: AnnualReport, figures: Iterable[IndicatorFigure]) -> str:
    definitions = dict.fromkeys(reports_text.format_figure_definition(report, figure) for figure in figures)
    return " ".join((_("Definitions."), *definitions)) if definitions else ""


def _build_card_part(
    report: AnnualReport, card: ReportCard, max_bars: int | None, *, with_sentence: bool = True
) -> AnnualReportPart:
    figures, title = report.get_card_figures(card), reports_text.format_card_title(report, card)
    sentence = report.sentences[card].text if with_sentence and card in report.sentences else ""
    compared = report.compared_label if any(figure.before is not None for figure in figures) else ""
    if card is ReportCard.COMERS:
        parts = tuple(
            (figure.value, f"{locale_formatting.format_number(figure.value)} {figure.name}") for figure in figures
        )
        return PdfStackedBar(title=title, parts=parts, sentence=sentence)
    if card in FACT_CARDS:
        facts = tuple(
            PdfIndicator(
                reports_text.format_figure_label(report, figure),
                reports_text.format_figure_definition(report, figure),
                reports_text.format_figure_value(report, figure),
                reports_text.format_compared_value(report, figure),
            )
            for figure in figures
        )
        return PdfIndicatorTable(title=title, years=(report.label, compared), facts=facts, sentence=sentence)
    bars = [
        PdfChartBar(
            figure.name,
            aside,
            figure.value,
            figure.before,
            reports_text.format_figure_value(report, figure),
            reports_text.format_figure_change(figure),
        )
        for figure, aside in zip(figures, reports_text.format_secondary_values(card, figures), strict=True)
        if card is not ReportCard.FIRMS or (report.names_firms and figure.value and figure.key not in report.persons)
    ]
    if max_bars is not None and len(bars) > max_bars:
        title = _("{title}: the first {most} of {count}", title=title, most=max_bars, count=len(figures))
    headings = (title, reports_text.format_secondary_title(card), _(figures[0].indicator.label), _("Change (%)"))
    years = (report.label, compared) if compared else None
    return PdfBarChart(title=title, headings=headings, years=years, bars=tuple(bars[:max_bars]), sentence=sentence)

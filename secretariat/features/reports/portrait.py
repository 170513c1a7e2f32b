"""Build and draw the one-page public portrait of a year."""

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
from secretariat.features.reports.rules import ReportCard
from secretariat.pdf.accessibility_tags import (
    CELLS,
    CHAPTER,
    FIRST_CHOICE,
    HEADINGS,
    NEXT_CHOICE,
    PARAGRAPH,
    TITLE,
)
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.block_layout import Strip, gap, paragraph, sum_strip_heights
from secretariat.pdf.canvas import ARTIFACT, PdfCanvas
from secretariat.pdf.fonts import Face, measure_text
from secretariat.pdf.letterhead import Letterhead, draw_footer
from secretariat.pdf.logo import draw_demonstration_tag, draw_emblem
from secretariat.pdf.styles import (
    ACCENT,
    FOOTER_HEIGHT,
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
from secretariat.pdf.text_wrapping import fit_line
from secretariat.pdf.writer import PdfWriter, create_pdf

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


@dataclass(frozen=True, slots=True, kw_only=True)
class PdfBarChart:
    """Hold a bar chart: ``headings`` name its four columns, ``years`` label the bars and the comparison marks."""

    title: str
    headings: tuple[str, str, str, str]
    years: tuple[str, str] | None
    bars: tuple[PdfChartBar, ...]


def _build_tiles_strip(tiles: Sequence[KeyFigureTile]) -> Strip:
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


def _build_chart_strips(chart: PdfBarChart) -> list[Strip]:
    max_value = max(max(bar.value, bar.before or 0) for bar in chart.bars) or 1
    end = _VALUE_X - 4 - max(measure_text(bar.figure, Face.BOLD, 9.0) for bar in chart.bars) / MM
    return [
        gap(5.0),
        *paragraph(chart.title, size=11.5, pitch=6.0, face=Face.BOLD, mark=CHAPTER),
        Strip(4.0, draws=partial(_draw_headings, chart)),
        *(Strip(_PITCH, draws=partial(_draw_bar, bar, (end - _BAR_X) / max_value)) for bar in chart.bars),
    ]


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


_TOP, _BOTTOM = 35.0, PAGE_HEIGHT - FOOTER_HEIGHT - 3.0


@dataclass(frozen=True, slots=True, kw_only=True)
class PortraitDocument:
    """Hold the content of the portrait. ``year`` goes at the top right, ``lead`` under the title, ``foot`` last."""

    letterhead: Letterhead
    title: str
    year: str
    lead: tuple[str, ...]
    tiles: tuple[KeyFigureTile, ...]
    charts: tuple[PdfBarChart, ...]
    contact: str
    foot: str


def write_portrait(target: Target, portrait: PortraitDocument) -> int:
    """Write the portrait as a PDF, dropping the last charts and then the lead until it fits on one page.

    Returns the page count. Raises ``PdfWriteError`` if the file cannot be written.
    """
    while sum_strip_heights(strips := _lay_out(portrait)) > _BOTTOM - _TOP and (portrait.charts or portrait.lead):
        if len(portrait.charts) > 1 or not portrait.lead:
            portrait = replace(portrait, charts=portrait.charts[:-1])
        else:
            portrait = replace(portrait, lead=portrait.lead[1:])
    with create_pdf(target, title=portrait.title, author=portrait.letterhead.name) as document:
        ink, top = document.new_canvas(), _TOP
        _draw_header(document, ink, portrait)
        for strip in strips:
            strip.draw(ink, top)
            top += strip.height
        draw_footer(ink, portrait.letterhead, page=1, page_count=1)
        document.add_page(ink)
    return 1


def _lay_out(portrait: PortraitDocument) -> list[Strip]:
    strips = [*paragraph(portrait.title, size=18.0, pitch=9.0, face=Face.BOLD, mark=TITLE), gap(3.0)]
    for text in portrait.lead:
        strips += (*paragraph(text), gap(2.5))
    if portrait.tiles:
        strips.append(_build_tiles_strip(portrait.tiles))
    for chart in portrait.charts:
        strips += _build_chart_strips(chart)
    if portrait.contact:
        strips += (gap(5.0), *paragraph(portrait.contact, size=9.0, face=Face.SEMIBOLD))
    return [*strips, gap(4.0), *paragraph(portrait.foot, size=7.0, pitch=3.3, fill=INK_FAINT)]


def _draw_header(document: PdfWriter, ink: PdfCanvas, portrait: PortraitDocument) -> None:
    head = portrait.letterhead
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
    ink.draw_text(RIGHT, 20.4, portrait.year, face=Face.BOLD, size=14.0, fill=ACCENT, align="right")
    ink.tag(PARAGRAPH)
    ink.draw_text(RIGHT, 26.2, _("One-page summary"), size=8.5, fill=INK_SOFT, align="right")
    if head.is_demonstration:
        draw_demonstration_tag(ink, x=RIGHT, y=7.5, size=7.0, align="right")


_CHARTED_CARDS, _MAX_BARS = (ReportCard.PLACES, ReportCard.DOMAINS, ReportCard.KINDS), 5


def build_portrait(report: AnnualReport, association: AssociationDetail, logo: bytes | None) -> PortraitDocument:
    """Build a one-page profile of the association's purpose and key figures that names nobody."""
    definitions = _format_definitions(report, _select_headline_figures(report)[:4])
    members = report.sentences.get(ReportCard.MEMBERS)
    contact_details = (
        association.email,
        locale_formatting.format_phone(association.phone) if association.phone else "",
        association.website.removeprefix("https://"),
    )
    return PortraitDocument(
        letterhead=build_letterhead(association, logo),
        title=reports_text.translate_for_report(
            report, N_("The network in {year}"), year=reports_text.format_report_period_name(report)
        ),
        year=report.label,
        lead=tuple(
            filter(None, (association.purpose, members and members.text, reports_text.format_no_figures_notice(report)))
        ),
        tiles=_build_tiles(report),
        charts=tuple(_build_chart(report, card) for card in _CHARTED_CARDS if report.get_card_figures(card)),
        foot=" ".join(filter(None, (definitions, reports_text.format_figures_note(report)))),
        contact=_("To learn more: {contact}", contact=" · ".join(filter(None, contact_details)))
        if any(contact_details)
        else "",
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


def _build_chart(report: AnnualReport, card: ReportCard) -> PdfBarChart:
    figures, title = report.get_card_figures(card), reports_text.format_card_title(report, card)
    compared = report.compared_label if any(figure.before is not None for figure in figures) else ""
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
    ]
    if len(bars) > _MAX_BARS:
        title = _("{title}: the first {most} of {count}", title=title, most=_MAX_BARS, count=len(figures))
    headings = (title, reports_text.format_secondary_title(card), _(figures[0].indicator.label), _("Change (%)"))
    years = (report.label, compared) if compared else None
    return PdfBarChart(title=title, headings=headings, years=years, bars=tuple(bars[:_MAX_BARS]))

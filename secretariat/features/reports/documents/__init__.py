"""Build the printed annual report for the assembly and the one-page public portrait."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core import locale_formatting
from secretariat.core.i18n import N_, _
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.reports import text as reports_text
from secretariat.features.reports.pdf.annual_report import AnnualReportDocument, PdfReportChapter
from secretariat.features.reports.pdf.annual_report_charts import (
    AnnualReportPart,
    KeyFigureTile,
    PdfBarChart,
    PdfChartBar,
    PdfIndicator,
    PdfIndicatorTable,
    PdfStackedBar,
)
from secretariat.features.reports.rows import AnnualReport, IndicatorFigure
from secretariat.features.reports.rules import FACT_CARDS, ReportCard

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
                    title=_(heading) if heading else "",
                    parts=tuple(_build_card_part(report, card, _MAX_BARS.get(card)) for card in filled_cards),
                    foot=_format_definitions(
                        figures_to_define if title else (*_select_headline_figures(report), *figures_to_define)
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
        title=_("The network in {year}", year=reports_text.format_report_period_name(report)),
        year=report.label,
        occasion=_("Portrait in figures"),
        lead=tuple(
            filter(None, (association.purpose, members and members.text, reports_text.format_no_figures_notice(report)))
        ),
        tiles=_build_tiles(report),
        chapters=(
            PdfReportChapter(title="", parts=parts, foot=_format_definitions(_select_headline_figures(report)[:4])),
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


def _format_definitions(figures: Iterable[IndicatorFigure]) -> str:
    definitions = dict.fromkeys(_(figure.indicator.definition) for figure in figures)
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
                _(figure.indicator.definition),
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

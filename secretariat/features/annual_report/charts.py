"""Choose the charts of a report, from its own figures. A chart needs two bars at least."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from textwrap import shorten

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_number, format_short_month
from secretariat.features.annual_report import text as reports_text
from secretariat.features.annual_report.rows import AnnualReport, IndicatorFigure
from secretariat.features.annual_report.rules import CHARTED_YEARS, ReportCard
from secretariat.pdf.booklet import BarChart, ChartSeries

_MAX_ROWS = 10
_LONGEST_LABEL = 80  # characters; a chart is never split over two pages
_SUBJECTS = {
    ReportCard.SIZES: N_("Size"),
    ReportCard.AGE_BANDS: N_("Age"),
    ReportCard.AGES: N_("Age"),
    ReportCard.KINDS: N_("Kind"),
    ReportCard.MONTHS: N_("Month"),
    ReportCard.INCOME: N_("Origin"),
}
_EVENT_TITLES = {ReportCard.KINDS: N_("Events by type"), ReportCard.MONTHS: N_("Events by month")}
"""The cards whose ``aside`` counts events, with their titles for a year in which no attendance was recorded."""


def build_charts(report: AnnualReport) -> dict[ReportCard, BarChart]:
    """Build by card the charts for which the report has figures."""
    charts = {card: chart for card in _SUBJECTS if (chart := _build_breakdown(report, card))}
    if ReportCard.AGE_BANDS in charts:
        charts.pop(ReportCard.AGES, None)
    if trend := _build_trend(report):
        charts[ReportCard.YEARS] = trend
    return charts


def _build_trend(report: AnnualReport) -> BarChart | None:
    keys = (f"year:{year}" for year in range(report.year - CHARTED_YEARS + 1, report.year + 1))
    figures = [figure for key in keys if (figure := report.get(key))]
    if sum(figure.value > 0 for figure in figures) < 2:
        return None
    return BarChart(
        title=reports_text.format_card_title(report, ReportCard.YEARS),
        subject=_("Year"),
        labels=tuple(figure.name for figure in figures),
        series=(_build_series(report, _("Members"), figures),),
        is_vertical=True,
    )


def _build_breakdown(report: AnnualReport, card: ReportCard) -> BarChart | None:
    figures = list(report.get_card_figures(card))
    title = reports_text.format_card_title(report, card)
    has_events = card in _EVENT_TITLES
    if has_events and not any(figure.value for figure in figures):
        figures = [replace(figure, value=figure.aside or 0, before=figure.before_aside) for figure in figures]
        title = _(_EVENT_TITLES[card])
        has_events = False
        if card is ReportCard.KINDS:
            figures.sort(key=lambda figure: -figure.value)
    if sum(figure.value > 0 and not figure.key.endswith(":unknown") for figure in figures) < 2:
        return None

    is_by_month = card is ReportCard.MONTHS
    if is_by_month:
        labels = [format_short_month(int(figure.key.partition(":")[2])) for figure in figures]
    else:
        figures = _merge_last_rows(figures)
        labels = [shorten(figure.name, _LONGEST_LABEL, placeholder="…") for figure in figures]

    series = [_build_series(report, report.label, figures)]
    if any(figure.before for figure in figures):
        earlier = [replace(figure, value=figure.before or 0) for figure in figures]
        series.append(_build_series(report, report.compared_label, earlier))
    if has_events:
        series.append(ChartSeries(_("Events"), tuple(format_number(figure.aside or 0) for figure in figures)))
    return BarChart(
        title=title, subject=_(_SUBJECTS[card]), labels=tuple(labels), series=tuple(series), is_vertical=is_by_month
    )


def _build_series(report: AnnualReport, title: str, figures: Sequence[IndicatorFigure]) -> ChartSeries:
    texts = tuple(reports_text.format_figure_value(report, figure) for figure in figures)
    return ChartSeries(title, texts, tuple(figure.value for figure in figures))


def _merge_last_rows(figures: list[IndicatorFigure]) -> list[IndicatorFigure]:
    """Add up the figures for which a chart has no room, so that its columns keep their totals."""
    if len(figures) <= _MAX_ROWS:
        return figures
    rest = figures[_MAX_ROWS - 1 :]
    others = replace(
        rest[0],
        name=_("Others"),
        value=sum(figure.value for figure in rest),
        aside=sum(figure.aside or 0 for figure in rest),
        before=sum(figure.before or 0 for figure in rest),
    )
    return [*figures[: _MAX_ROWS - 1], others]

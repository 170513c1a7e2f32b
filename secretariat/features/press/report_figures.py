"""Quote the annual report’s figures in press releases, and count press mentions in that report."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy.orm import Session

from secretariat.core.i18n import N_
from secretariat.features.association.queries import load_time_zone
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.press import FEATURE
from secretariat.features.press.queries import load_coverage
from secretariat.features.press.routes import COVERAGE_PART, PressRoute
from secretariat.features.press.rows import PressFigures
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.features.reports.queries.counted_records import load_year_span
from secretariat.features.reports.queries.figure_builders import CountedFigure, build_count_figure
from secretariat.features.reports.queries.headlines import compute_current_headlines, load_frozen_headlines
from secretariat.features.reports.queries.report_context import ReportContext
from secretariat.features.reports.rules import FigureSourceLine, Indicator, ReportCard
from secretariat.features.reports.text import format_report_year

_YEARS_BACK = 3  # an older report no longer describes the association
_COVERAGE_LINK = "press"  # the key of the link that the lines of the figure open


def load_press_release_figures(session: Session, now: datetime) -> tuple[PressFigures, PressFigures | None]:
    """Return today's key figures and the year-end figures of the last frozen report (None if none)."""
    today = now.astimezone(ZoneInfo(load_time_zone(session))).date()
    seasons = [load_year_span(session, today.year - years_back) for years_back in range(_YEARS_BACK + 1)]
    begun_seasons = [season for season in seasons if season.first_on <= today]  # the current one first
    current = _build_figures(compute_current_headlines(session, now), today, begun_seasons[0])

    for season in begun_seasons:
        if season.last_on > today:
            continue
        headlines = load_frozen_headlines(session, season.first_on.year)
        if headlines and "members" in headlines:
            return current, _build_figures(headlines, season.last_on, season)
    return current, None


def _build_figures(headlines: Mapping[str, int], on: date, season: AccountingPeriod) -> PressFigures:
    return PressFigures(
        on=on,
        year=format_report_year(season.first_on),
        members=headlines.get("members", 0),
        jobs=headlines.get("jobs", 0),
        areas=headlines.get("areas", 0),
        events=headlines.get("events", 0),
    )


def count_press(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of press mentions in a period."""
    lines = [
        FigureSourceLine(f"{article.medium} · {article.title}", _COVERAGE_LINK, article.id, article.published_on)
        for article in load_coverage(context.session, span.first_on, span.last_on)
    ]
    yield build_count_figure("press", lines)


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "press": Indicator(
            ReportCard.NETWORK,
            N_("Articles and broadcasts"),
            N_("Number of different articles and broadcasts about the association during the period."),
        ),
    },
    sources=(count_press,),
    links={_COVERAGE_LINK: (N_("See the coverage"), lambda _id: PressRoute(COVERAGE_PART))},
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION)

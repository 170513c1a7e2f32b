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
from secretariat.features.press.records import PressFigures
from secretariat.features.press.routes import PressRoute
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.features.reports.queries.counted_records import load_year_span
from secretariat.features.reports.queries.figure_builders import CountedFigure, ReportContext, build_count_figure
from secretariat.features.reports.rules import FigureSourceLine, Indicator, ReportCard
from secretariat.features.reports.service import compute_current_headlines, load_frozen_headlines
from secretariat.features.reports.text import format_report_year

_YEARS_BACK = 3  # an older report no longer describes the association


def load_press_release_figures(session: Session, now: datetime) -> tuple[PressFigures, PressFigures | None]:
    """Return today's key figures and the year-end figures of the last frozen report (None if none)."""
    today = now.astimezone(ZoneInfo(load_time_zone(session))).date()
    spans = (load_year_span(session, today.year - back) for back in range(_YEARS_BACK + 1))
    begun = [span for span in spans if span.first_on <= today]
    present = _build_figures(compute_current_headlines(session, now), today, begun[0])
    for span in begun:
        if (
            span.last_on <= today
            and (frozen := load_frozen_headlines(session, span.first_on.year))
            and "members" in frozen
        ):
            return present, _build_figures(frozen, span.last_on, span)
    return present, None


def _build_figures(figures: Mapping[str, int], on: date, span: AccountingPeriod) -> PressFigures:
    year = format_report_year(span.first_on)
    return PressFigures(
        on=on, year=year, **{key: figures.get(key, 0) for key in ("members", "jobs", "areas", "events")}
    )


def count_press(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of press mentions in a period."""
    rows = load_coverage(context.session, *span)
    yield build_count_figure(
        "press",
        (
            FigureSourceLine(f"{article.medium} · {article.title}", "press", article.id, article.published_on)
            for article in rows
        ),
    )


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "press": Indicator(
            ReportCard.NETWORK,
            N_("Articles and broadcasts"),
            N_("Number of different articles and broadcasts about the association during the period."),
        ),
    },
    sources=(count_press,),
    links={"press": (N_("See the coverage"), lambda _id: PressRoute("coverage"))},
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION)

"""Count the media coverage for the activity report."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import N_
from secretariat.core.routes import PressRoute
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.press.queries import load_coverage
from secretariat.features.reports.hookspecs import ReportContribution
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    ReportContext,
    build_count_figure,
)
from secretariat.features.reports.rules import FigureSourceLine, Indicator, ReportCard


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
            N_("The different articles and broadcasts that spoke of the association in the period."),
        ),
    },
    sources=(count_press,),
    links={"press": (N_("See the coverage"), lambda _id: PressRoute("coverage"))},
)

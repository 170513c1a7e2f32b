"""Count the volunteer hours for the activity report."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import N_
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.features.reports.queries.figure_builders import CountedFigure, build_sum_figure, to_hundredths
from secretariat.features.reports.queries.report_context import ReportContext
from secretariat.features.reports.rules import FigureSourceLine, FigureUnit, Indicator, ReportCard
from secretariat.features.volunteering import FEATURE
from secretariat.features.volunteering.queries import load_hours_between
from secretariat.features.volunteering.routes import VolunteerHoursRoute


def count_hours(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield a period's volunteer time, its full-time equivalent and its monetary value."""
    rows = load_hours_between(context.session, *span)[::-1]
    lines = [FigureSourceLine(row.person, "hours", row.id, row.given_on, row.minutes) for row in rows]
    yield build_sum_figure("hours", lines)
    yield build_sum_figure("full_time", lines)
    valued = [
        line._replace(amount=to_hundredths(row.worth)) for row, line in zip(rows, lines, strict=True) if row.worth
    ]
    if valued:
        yield build_sum_figure("worth", valued)


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "hours": Indicator(
            ReportCard.HEAD,
            N_("Volunteer hours"),
            N_("Volunteer hours: the total time recorded for the period."),
            FigureUnit.MINUTES,
            caption=N_("volunteered"),
        ),
        "full_time": Indicator(
            ReportCard.NETWORK,
            N_("Volunteering, in full-time equivalents"),
            N_("Volunteer hours divided by the 1,607 hours of a working year."),
            FigureUnit.FULL_TIME,
            order=10,
        ),
        "worth": Indicator(
            ReportCard.NETWORK,
            N_("Value of volunteer hours"),
            N_("Each hour is valued at the rate in force on its date. Hours without a rate are not valued."),
            FigureUnit.MONEY,
            order=10,
        ),
    },
    sources=(count_hours,),
    links={"hours": (N_("See the hours"), lambda _id: VolunteerHoursRoute())},
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION)

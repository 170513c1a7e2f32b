"""Count the volunteer hours for the activity report."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import N_
from secretariat.features.annual_report.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.features.annual_report.queries.figure_builders import CountedFigure, build_sum_figure, to_hundredths
from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.rules import FigureSourceLine, FigureUnit, Indicator, ReportCard
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.volunteering import FEATURE
from secretariat.features.volunteering.queries import load_hours
from secretariat.features.volunteering.routes import VolunteerHoursRoute
from secretariat.features.volunteering.rules import compute_entry_values


def count_hours(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield a period's volunteer time and, if some of it has a rate, its value."""
    rows = load_hours(context.session, *span)[::-1]
    lines = {row.id: FigureSourceLine(row.person, "hours", row.id, row.given_on, row.minutes) for row in rows}
    yield build_sum_figure("hours", lines.values())

    values = compute_entry_values(rows)
    if valued := [line._replace(amount=to_hundredths(values[id_])) for id_, line in lines.items() if id_ in values]:
        yield build_sum_figure("worth", valued)


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "hours": Indicator(
            ReportCard.HEAD,
            N_("Volunteer hours"),
            N_("Volunteer hours: the total time recorded for the period."),
            FigureUnit.MINUTES,
        ),
        "full_time": Indicator(
            ReportCard.NETWORK,
            N_("Volunteering, in full-time equivalents"),
            N_("Volunteer hours divided by the 1,607 hours of a working year."),
            FigureUnit.FULL_TIME,
            order=10,
            is_retired=True,
        ),
        "worth": Indicator(
            ReportCard.NETWORK,
            N_("Value of volunteer hours"),
            N_("Each entry is valued at its own hourly rate. Hours without a rate are not valued."),
            FigureUnit.MONEY,
            order=10,
        ),
    },
    sources=(count_hours,),
    links={"hours": (N_("See the hours"), lambda _id: VolunteerHoursRoute())},
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION)

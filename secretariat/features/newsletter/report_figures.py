"""Count the issues sent for the activity report."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import func, select

from secretariat.core.i18n import N_
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.newsletter import FEATURE
from secretariat.features.newsletter.text import NEWSLETTER
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.features.reports.queries.figure_builders import CountedFigure, build_count_figure
from secretariat.features.reports.queries.report_context import ReportContext
from secretariat.features.reports.rules import FigureSourceLine, Indicator, ReportCard, SourceLineKind


def count_newsletters(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of newsletter issues sent in a period; a resent issue counts once."""
    first_sent_on = func.min(Message.sent_on)
    query = select(func.min(Mailing.title), func.min(Mailing.id), first_sent_on, func.count()).join(Message)
    query = query.where(Mailing.kind == NEWSLETTER.name, Message.sent_on.between(*span)).group_by(Mailing.about_id)
    rows = context.session.execute(query.order_by(first_sent_on))
    yield build_count_figure(
        "letters",
        (FigureSourceLine(title, SourceLineKind.MAILING, id_, on, readers) for title, id_, on, readers in rows),
    )


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "letters": Indicator(
            ReportCard.AUDIENCE,
            N_("Newsletters sent"),
            N_("Newsletters sent to at least one recipient during the period."),
        ),
    },
    sources=(count_newsletters,),
    links={},
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION)

"""Count the signatories of charters in the annual report."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import name_key
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.charters.queries import load_signatory_organisations
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.reports.hookspecs import ReportContribution
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    ReportContext,
    build_count_figure,
    group_by_key,
)
from secretariat.features.reports.rules import FigureSourceLine, Indicator, ReportCard


def count_signatories(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the number of distinct organisations with a valid charter signature at the period's end."""
    signed = group_by_key(
        load_signatory_organisations(context.session, span.last_on),
        lambda signatory: signatory.party_id or name_key(signatory.name),
    )
    yield build_count_figure(
        "signatories",
        (FigureSourceLine(signatures[0].name, "pledge", signatures[0].pledge_id) for signatures in signed.values()),
    )


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "signatories": Indicator(
            ReportCard.NETWORK,
            N_("Signatories of the charters"),
            N_("Those who had signed, on the last day, the version in force of one text at least."),
        ),
    },
    sources=(count_signatories,),
    links={"pledge": (N_("See the signatories"), ChartersRoute)},
)

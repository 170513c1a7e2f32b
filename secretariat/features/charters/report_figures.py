"""List the charters and count their signatories in the annual report."""

from __future__ import annotations

from collections.abc import Iterator

from secretariat.core.i18n import N_, ngettext
from secretariat.core.text_normalization import name_key
from secretariat.features.charters import FEATURE
from secretariat.features.charters.queries import load_charter_detail, load_charters, load_signatory_organisations
from secretariat.features.charters.routes import ChartersRoute
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.reports.hookspecs import REPORT_FIGURES, ChapterSource, ReportContribution
from secretariat.features.reports.queries.figure_builders import CountedFigure, build_count_figure, group_by_key
from secretariat.features.reports.queries.report_context import ReportContext
from secretariat.features.reports.rules import FigureSourceLine, Indicator, ReportCard
from secretariat.features.reports.text import format_bullets, format_entry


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


def list_charters(context: ReportContext, span: AccountingPeriod) -> str:
    """List the charters and manifestos in force at the period's end, with their numbers of signatories."""
    entries = []
    for charter in load_charters(context.session):
        if charter.editions[0].dated_on <= span.last_on:
            count = len(load_charter_detail(context.session, charter.id, span.last_on).signatories)
            signatories = ngettext("{count} signatory", "{count} signatories", count) if count else ""
            entries.append(format_entry(charter.title, signatories))
    return format_bullets(entries)


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "signatories": Indicator(
            ReportCard.NETWORK,
            N_("Signatories of the charters"),
            N_("Signatories of the current version of at least one charter, at the end of the period."),
        ),
    },
    sources=(count_signatories,),
    links={"pledge": (N_("See the signatories"), ChartersRoute)},
    chapters=(ChapterSource("charters", N_("Charters and manifestos"), list_charters, order=50),),
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION, order=20)

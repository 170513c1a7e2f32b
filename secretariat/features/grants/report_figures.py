"""Count grants for the activity report, and quote the figures of that report to funders."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from datetime import datetime
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_list, format_short_money
from secretariat.features.association.queries import load_association
from secretariat.features.finance.rules.periods import AccountingPeriod
from secretariat.features.grants.models import Expense, Grant
from secretariat.features.grants.queries import load_received_instalments
from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.reports.hookspecs import ChapterSource, ReportContribution
from secretariat.features.reports.queries.attendance_and_membership_sql import (
    load_held_events,
    load_membership_periods,
    load_participations,
    load_year_span,
    members_on,
)
from secretariat.features.reports.queries.draft_and_frozen_reports import to_association_date
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    ReportContext,
    build_sum_figure,
    group_by_key,
    to_hundredths,
)
from secretariat.features.reports.queries.figures import count_dues
from secretariat.features.reports.rules import FigureSourceLine, FigureUnit, Indicator, ReportCard
from secretariat.features.reports.service import load_frozen_headlines
from secretariat.features.reports.text import format_bullets, format_entry


def load_grant_year_figures(session: Session, year: int, now: datetime) -> tuple[bool, Mapping[str, int]]:
    """Return ``(is_frozen, figures)`` for the annual report of a year.

    The figures include ``came`` (members who attended an event), ``events`` and ``participations``.
    """
    frozen = load_frozen_headlines(session, year)
    if frozen is not None and "came" in frozen:
        return True, frozen
    span = load_year_span(session, year)
    attendances = load_participations(session, span, now)
    # like the report, count the members on the last date
    last_on = min(span.last_on, to_association_date(session, now))
    members = {attendance.member_id for attendance in attendances} & members_on(
        load_membership_periods(session), last_on
    ).keys()
    counts = {
        "came": len(members),
        "events": len(load_held_events(session, span, now)),
        "participations": len(attendances),
    }
    return frozen is not None, counts | (frozen or {})


def count_grants(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the grants received in a period: total, share relative to dues, and by funder."""
    received = [receipt for receipt in load_received_instalments(context.session, *span) if receipt.aid.is_counted]
    lines = {
        receipt.id: FigureSourceLine(
            f"{receipt.funder} · {receipt.title}",
            "subsidy",
            receipt.subsidy_id,
            receipt.on,
            to_hundredths(receipt.amount),
        )
        for receipt in received
    }
    grants = build_sum_figure("subsidies", lines.values())
    yield grants
    if received:
        dues = next(figure for figure in count_dues(context, span) if figure.key == "collected")
        if dues.value:  # with no dues in the file, the share would always be 100 %
            yield grants._replace(key="funding", whole=grants.value + dues.value)
    funders = dict(context.session.execute(select(Grant.id, Grant.funder_id)).all())
    for funder_id, receipts in group_by_key(received, lambda receipt: funders[receipt.subsidy_id]).items():
        yield build_sum_figure(
            f"funder:{funder_id}", (lines[receipt.id] for receipt in receipts), name=receipts[0].funder
        )


def count_budget(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the total expenses, for a whole year only, since expenses have a year but no date."""
    if span == AccountingPeriod.from_months(span.first_on, 12):
        query = select(Expense.label, Expense.paid).where(Expense.year == span.first_on.year).order_by(Expense.id)
        if lines := [
            FigureSourceLine(label, amount=to_hundredths(paid))
            for label, paid in context.session.execute(query)
            if paid
        ]:
            yield build_sum_figure("budget", lines)


def list_funders(context: ReportContext, span: AccountingPeriod) -> str:
    """List the funders who paid in a period, the largest first, with the amounts received and what they were for."""
    received = [receipt for receipt in load_received_instalments(context.session, *span) if receipt.aid.is_counted]
    by_funder, currency = (
        group_by_key(received, lambda receipt: receipt.funder),
        load_association(context.session).currency,
    )
    totals = {funder: sum((receipt.amount for receipt in paid), Decimal(0)) for funder, paid in by_funder.items()}
    return format_bullets(
        format_entry(
            funder,
            format_short_money(totals[funder], currency),
            note=format_list(list(dict.fromkeys(receipt.title for receipt in by_funder[funder]))),
        )
        for funder in sorted(totals, key=totals.__getitem__, reverse=True)
    )


_RECEIVED = N_("Subsidies received: the instalments that came in the period, whatever year they were granted for.")
REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "subsidies": Indicator(ReportCard.MONEY, N_("Subsidies received"), _RECEIVED, FigureUnit.MONEY),
        "funding": Indicator(
            ReportCard.MONEY,
            N_("Share of the subsidies"),
            N_("Subsidies received, out of subsidies and dues together; other income is in the accounts, not here."),
            FigureUnit.RATE,
            FigureUnit.MONEY,
        ),
        "budget": Indicator(
            ReportCard.MONEY,
            N_("Budget: expenses noted"),
            N_(
                "The expenses of a whole year that were noted for subsidies, each once; "
                "other charges are in the accounts."
            ),
            FigureUnit.MONEY,
        ),
        "funder": Indicator(ReportCard.FUNDERS, N_("Subsidies received"), _RECEIVED, FigureUnit.MONEY),
    },
    sources=(count_grants, count_budget),
    links={"subsidy": (N_("See the subsidy"), GrantsRoute)},
    chapters=(ChapterSource("grants", N_("Subsidies received"), list_funders, order=55, card=ReportCard.FUNDERS),),
)

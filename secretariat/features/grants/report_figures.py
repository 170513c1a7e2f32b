"""Count the grants received, for the activity report."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_list, format_short_money, join_details
from secretariat.features.annual_report.hookspecs import REPORT_FIGURES, ChapterSource, ReportContribution
from secretariat.features.annual_report.queries.figure_builders import (
    CountedFigure,
    build_sum_figure,
    group_by_key,
    to_hundredths,
)
from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.rules import FigureSourceLine, FigureUnit, Indicator, ReportCard
from secretariat.features.annual_report.text import format_bullets, format_entry
from secretariat.features.association.queries import load_association
from secretariat.features.grants import FEATURE
from secretariat.features.grants.models import Funder, Grant
from secretariat.features.grants.queries import load_grant_income
from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.grants.rows import GrantPaymentRow
from secretariat.features.grants.rules import AidType
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.entries import load_entries, load_period_basis
from secretariat.features.ledger.queries.financial_report import load_category_totals
from secretariat.features.ledger.rules.entries import PostingTarget, TargetKind
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, CategoryKind
from secretariat.features.ledger.rules.periods import AccountingPeriod

_OTHER_FUNDERS_ID = 0  # in the key of the figure for the income that is tied to no grant
_RECEIVED = N_("Grants received: the payments received during the period, whichever year they were granted for.")


def _load_received(session: Session, span: AccountingPeriod) -> list[GrantPaymentRow]:
    """Load the public money received in a period. What is linked to no grant is named by its payer and its label."""
    public_ids = set(session.scalars(select(Grant.id).filter_by(aid=AidType.MONEY)))

    received = []
    for payment in load_grant_income(session):
        if not span.contains(payment.paid_on):
            continue
        if not payment.grant:
            funder = payment.payer or _("Other funders")
            received.append(replace(payment, funder=funder, grant=payment.description))
        elif payment.grant_id in public_ids:
            received.append(payment)
    return received


def _count_share(session: Session, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the share of public grants in a period's income, both on the basis of the financial report."""
    category_id = load_category_id(session, CategoryKey.GRANTS)
    basis = load_period_basis(session, span.last_on)
    earned: defaultdict[int | None, Decimal] = defaultdict(Decimal)  # by grant id
    for entry in load_entries(session, basis, span.last_on, first_on=span.first_on, category_ids=(category_id,)):
        for posting in entry.postings:
            if posting.target == PostingTarget(TargetKind.CATEGORY, category_id):
                earned[posting.grant_id] -= posting.amount

    public = select(Grant.id, Funder.name, Grant.purpose).join(Funder).where(Grant.aid == AidType.MONEY)
    lines = [
        FigureSourceLine(join_details(funder, purpose), "subsidy", grant_id, amount=to_hundredths(earned[grant_id]))
        for grant_id, funder, purpose in session.execute(public.order_by(Grant.id))
        if earned[grant_id]
    ]
    if earned[None]:
        lines.append(FigureSourceLine(_("Other funders"), amount=to_hundredths(earned[None])))
    if not lines:
        return

    share = build_sum_figure("grant_share", lines)
    totals = load_category_totals(session, span)
    income = to_hundredths(sum((amount for row, amount in totals.items() if row.kind is CategoryKind.INCOME), ZERO))
    if 0 < share.value < income:  # with no other income in the file, the share would always be 100 %
        yield share._replace(whole=income)


def count_grants(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the grants received in a period: total, share of all income, and by funder."""
    received = _load_received(context.session, span)
    lines = {
        receipt: FigureSourceLine(
            join_details(receipt.funder, receipt.grant),
            "subsidy" if receipt.grant_id else None,
            receipt.grant_id,
            receipt.paid_on,
            to_hundredths(receipt.amount),
        )
        for receipt in received
    }
    yield build_sum_figure("subsidies", lines.values())
    yield from _count_share(context.session, span)

    funder_ids = dict(context.session.execute(select(Grant.id, Grant.funder_id)).all())

    def get_funder_id(receipt: GrantPaymentRow) -> int:
        if receipt.grant_id is None:
            return _OTHER_FUNDERS_ID
        return funder_ids.get(receipt.grant_id, _OTHER_FUNDERS_ID)

    for funder_id, receipts in group_by_key(received, get_funder_id).items():
        name = _("Other funders") if funder_id == _OTHER_FUNDERS_ID else receipts[0].funder
        yield build_sum_figure(f"funder:{funder_id}", (lines[receipt] for receipt in receipts), name=name)


def list_funders(context: ReportContext, span: AccountingPeriod) -> str:
    """List the funders who paid in a period, the largest first, with the amounts received and what they were for."""
    received = _load_received(context.session, span)
    by_funder = group_by_key(received, lambda receipt: receipt.funder)
    currency = load_association(context.session).currency
    totals = {funder: sum((receipt.amount for receipt in paid), Decimal(0)) for funder, paid in by_funder.items()}

    entries = []
    for funder in sorted(totals, key=lambda funder: totals[funder], reverse=True):
        purposes = dict.fromkeys(receipt.grant for receipt in by_funder[funder] if receipt.grant)
        entries.append(
            format_entry(funder, format_short_money(totals[funder], currency), note=format_list(list(purposes)))
        )
    return format_bullets(entries)


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        "subsidies": Indicator(ReportCard.MONEY, N_("Grants received"), _RECEIVED, FigureUnit.MONEY),
        "grant_share": Indicator(
            ReportCard.MONEY,
            N_("Share of grants"),
            N_("Public grants as a share of all income, both counted as in the financial report."),
            FigureUnit.RATE,
            FigureUnit.MONEY,
        ),
        "funder": Indicator(ReportCard.FUNDERS, N_("Grants received"), _RECEIVED, FigureUnit.MONEY),
    },
    sources=(count_grants,),
    links={"subsidy": (N_("View the grant"), GrantsRoute)},
    chapters=(ChapterSource("grants", N_("Grants received"), list_funders, order=55, card=ReportCard.FUNDERS),),
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION)

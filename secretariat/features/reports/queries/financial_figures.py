"""Sum the dues requested and collected, grants received and expenses (domain 10.1)."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.grants.models import Expense, Grant
from secretariat.features.grants.queries import load_received_instalments
from secretariat.features.members.models import Category
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    ReportContext,
    build_sum_figure,
    group_by_key,
    to_hundredths,
)
from secretariat.features.reports.rows import FigureSourceLine
from secretariat.features.reports.rules import SourceLineKind


def count_dues(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the dues called and collected in the year's campaign, as of the period's last day."""
    day = span.last_on
    ledger = DuesBalanceSql(day, Due.campaign_id.in_(select(Campaign.id).where(Campaign.year == span.first_on.year)))
    query = ledger.select_dues(Due.party_id, Due.category_id, ledger.amount, ledger.paid)
    rows = context.session.execute(query.where(is_due_active(day), Due.called_on <= day)).all()
    dues = [
        (
            category,
            context.build_member_line(id_, amount=to_hundredths(paid), whole=to_hundredths(called))._replace(
                lead=SourceLineKind.DUES
            ),
        )
        for id_, category, called, paid in sorted(rows, key=lambda row: context.parties[row.party_id].sort_key)
        if called or paid
    ]
    paid = [(category, line._replace(whole=None)) for category, line in dues if line.amount]
    yield build_sum_figure("called", (line._replace(amount=line.whole, whole=None) for _category, line in dues))
    yield build_sum_figure("collected", (line for _category, line in paid))
    yield build_sum_figure("collection", (line for _category, line in dues))
    names = dict(context.session.execute(select(Category.id, Category.name)).all())
    for category, pairs in group_by_key(paid, lambda pair: pair[0]).items():
        yield build_sum_figure(f"due:{category}", (line for _category, line in pairs), name=names[category])


def count_grants(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the grants received in a period: total, share relative to dues, and by funder."""
    received = [receipt for receipt in load_received_instalments(context.session, *span) if receipt.aid.is_counted]
    lines = {
        receipt.id: FigureSourceLine(
            f"{receipt.funder} · {receipt.title}",
            SourceLineKind.SUBSIDY,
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

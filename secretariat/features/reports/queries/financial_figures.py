"""Sum the dues requested and collected (domain 10.1)."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.members.models import Category
from secretariat.features.reports.queries.figure_builders import (
    CountedFigure,
    ReportContext,
    build_sum_figure,
    group_by_key,
    to_hundredths,
)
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

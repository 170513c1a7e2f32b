"""Count the dues called and collected in a period."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence

from sqlalchemy import select

from secretariat.features.annual_report.queries.figure_builders import CountedFigure, build_sum_figure, to_hundredths
from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.rules import DUE_LINE_PREFIX, SourceLineKind
from secretariat.features.association.queries import load_currency
from secretariat.features.dues.queries.due_balances import load_year_dues
from secretariat.features.dues.queries.due_shares import load_due_shares
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.shares import spread_over_lines
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.models import Category
from secretariat.features.members.queries.dues_options import load_activity_names


def count_dues(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the dues called and collected in the year's campaign, as of the period's last day."""
    day = span.last_on
    lines = []
    paid_by_category = defaultdict(list)
    paid_lines = []
    paid_dues = []
    for due in load_year_dues(context.session, span.first_on.year, day):
        if due.is_cancelled or due.called_on > day or not (due.called or due.paid):
            continue
        line = context.build_member_line(due.party_id, amount=to_hundredths(due.paid), whole=to_hundredths(due.called))
        line = line._replace(lead=SourceLineKind.DUES)
        lines.append(line)
        if line.amount:
            paid_line = line._replace(whole=None)
            paid_lines.append(paid_line)
            paid_dues.append(due)
            paid_by_category[due.category].append(paid_line)

    yield build_sum_figure("called", (line._replace(amount=line.whole, whole=None) for line in lines))
    yield build_sum_figure("collected", paid_lines)
    yield build_sum_figure("collection", lines)

    # One bar for the only rate would repeat the total.
    if len(paid_by_category) == 1 and (figures := _split_by_activity(context, paid_dues)):
        yield from figures
        return

    category_ids = dict(context.session.execute(select(Category.name, Category.id)).all())
    for category, category_lines in paid_by_category.items():
        yield build_sum_figure(f"due:{category_ids[category]}", category_lines, name=category)


def _split_by_activity(context: ReportContext, dues: Sequence[DueRow]) -> list[CountedFigure]:
    """Spread what was paid of dues of one rate over their lines, in proportion. Return nothing without activities."""
    names = load_activity_names(context.session)
    if not names:
        return []

    shares_by_due = load_due_shares(context.session, [due.id for due in dues])
    currency = load_currency(context.session)
    lines_by_activity = defaultdict(list)
    for due in dues:
        for key, amount in spread_over_lines(due.paid, due.party_id, shares_by_due[due.id], currency).items():
            if amount:
                line = context.build_member_line(key.party_id, amount=to_hundredths(amount))
                lines_by_activity[key.activity_id].append(line._replace(lead=SourceLineKind.DUES))

    if lines_by_activity.keys() == {None}:
        return []
    return [
        build_sum_figure(f"{DUE_LINE_PREFIX}{id_ or 0}", lines, name=names[id_] if id_ else dues[0].category)
        for id_, lines in lines_by_activity.items()
    ]

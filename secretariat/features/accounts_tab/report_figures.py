"""Quote the financial report in the activity report."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.features.accounts_tab import FEATURE
from secretariat.features.annual_report.hookspecs import REPORT_FIGURES, ReportContribution
from secretariat.features.annual_report.queries.figure_builders import (
    CountedFigure,
    build_sum_figure,
    sort_by_amount,
    to_hundredths,
)
from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.rules import FigureSourceLine, FigureUnit, Indicator, ReportCard
from secretariat.features.association.queries import load_association_detail
from secretariat.features.ledger.queries.financial_report import load_category_totals
from secretariat.features.ledger.routes import FinancialReportRoute
from secretariat.features.ledger.rows.book import FinanceCategoryRow
from secretariat.features.ledger.rules.kinds import CategoryKey, CategoryKind
from secretariat.features.ledger.rules.periods import AccountingPeriod

_LINK = "financial_report"
_INCOME_DEFINITION = N_("The income of the period, as in the financial report.")


def count_income_and_expenses(context: ReportContext, span: AccountingPeriod) -> Iterator[CountedFigure]:
    """Yield the totals of the financial report; nothing if only dues were entered, since the result is then unknown."""
    totals = load_category_totals(context.session, span)
    if all(category.key in (CategoryKey.DUES, CategoryKey.BAD_DEBTS) for category in totals):
        return

    year = load_association_detail(context.session).financial_years.find(span.first_on)
    income = _list_source_lines(totals, CategoryKind.INCOME, year.key)
    expenses = _list_source_lines(totals, CategoryKind.EXPENSE, year.key)
    deducted = [line._replace(amount=-(line.amount or 0)) for line in expenses]
    yield build_sum_figure("income", income)
    yield build_sum_figure("expenses", expenses)
    yield build_sum_figure("result", [*income, *deducted])
    for category in totals:
        lines = _list_source_lines({category: totals[category]}, CategoryKind.INCOME, year.key)
        if lines:
            yield build_sum_figure(f"source:{category.id}", lines, name=category.name)


def _list_source_lines(
    totals: Mapping[FinanceCategoryRow, Decimal], kind: CategoryKind, year_key: int
) -> Sequence[FigureSourceLine]:
    return sort_by_amount(
        FigureSourceLine(category.name, _LINK, year_key, amount=to_hundredths(amount))
        for category, amount in totals.items()
        if category.kind is kind
    )


REPORT_CONTRIBUTION = ReportContribution(
    indicators={
        key: Indicator(ReportCard.MONEY, label, definition, FigureUnit.MONEY, order=10)
        for key, label, definition in (
            ("income", N_("Total income"), _INCOME_DEFINITION),
            ("expenses", N_("Total expenses"), N_("The expenses of the period, as in the financial report.")),
            ("result", N_("Result"), N_("Income less expenses, as in the financial report.")),
        )
    }
    | {"source": Indicator(ReportCard.INCOME, N_("Income"), _INCOME_DEFINITION, FigureUnit.MONEY)},
    sources=(count_income_and_expenses,),
    links={_LINK: (N_("See the financial report"), FinancialReportRoute)},
)
REPORT_FIGURES.add(FEATURE, REPORT_CONTRIBUTION)

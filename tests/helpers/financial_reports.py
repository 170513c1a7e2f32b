"""Read and check the tables of a financial report."""

from decimal import Decimal

from secretariat.application import Application
from secretariat.features.ledger.report_tables import build_printed_tables
from secretariat.features.ledger.rows.book import ReceivableFilter
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import CategoryKind
from tests.helpers.histories.position import check_report_balances

# Positions among the printed tables.
EXPENSES_TABLE = 1
ACCOUNTS_TABLE = 3


def read_table_lines(report: FinancialReport, title: str) -> dict[str, tuple[Decimal | None, ...]]:
    """Return by label the amounts of the printed table that has a title."""
    (table,) = (table for table in build_printed_tables(report) if table.title == title)
    return {line.label: tuple(cell.amount for cell in line.cells) for line in table.lines}


def assert_figures_equal_their_lists(app: Application, report: FinancialReport) -> None:
    """Check that the report balances, and that each amount is the total of the list that a click on it opens."""
    check_report_balances(app, report)
    for index, table in enumerate(build_printed_tables(report)):
        for line in table.lines:
            # An account's list adds up to its closing balance only.
            cells = line.cells[-1:] if index == ACCOUNTS_TABLE else line.cells
            for cell in cells:
                if isinstance(cell.filter, ReceivableFilter):
                    total = sum(row.balance for row in app.ledger.receivables(cell.filter))
                    assert (-total if cell.filter.side is CategoryKind.EXPENSE else total) == cell.amount, line.label
                elif cell.filter is not None:
                    total = sum(row.share for row in app.ledger.transactions(cell.filter))
                    is_expense = index == EXPENSES_TABLE or cell.filter.category_kind is CategoryKind.EXPENSE
                    assert (-total if is_expense else total) == (cell.amount or 0), line.label

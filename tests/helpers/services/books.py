"""Read a year's figures from the financial report and from the FEC, so that tests can compare them."""

from datetime import timedelta
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

from secretariat.application import Application
from secretariat.features.closing.rows import AccountingDocumentKind
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind
from secretariat.features.ledger.rules.periods import AccountingPeriod
from tests.helpers.services.accounting_sample import fec_rows, files_in


class YearFigures(NamedTuple):
    """Hold a year's income and expenses, and the balances at its end."""

    income: Decimal
    expenses: Decimal
    advance: Decimal
    bank: Decimal
    cash: Decimal
    online: Decimal


def read_report_figures(app: Application, year: int) -> YearFigures:
    """Read the figures of the financial year that starts in ``year`` from its report."""
    report = app.ledger.report(year)
    kinds = {account.id: account.kind for account in app.ledger.accounts()}
    balances = [
        sum((account.closing for account in report.accounts if kinds[account.id] is kind), ZERO)
        for kind in (AccountKind.BANK, AccountKind.CASH, AccountKind.ONLINE)
    ]
    return YearFigures(report.income, report.expenses, report.advance_dues, *balances)


def read_fec_figures(app: Application, year: int, folder: Path) -> YearFigures:
    """Export the FEC of the financial year that starts in ``year``, check that it balances, and add up its lines."""
    archive = folder / "accounts.zip"
    first_on = app.ledger.report(year).period.first_on
    period = AccountingPeriod(first_on, first_on.replace(year=year + 1) - timedelta(days=1))
    app.closing.export_archive(archive, period, [AccountingDocumentKind.JOURNAL])
    (content,) = (content for name, content in files_in(archive).items() if content.startswith(b"JournalCode\t"))
    rows = fec_rows(content)

    def sum_accounts(prefix: str) -> Decimal:
        return sum((row["net"] for row in rows if row["CompteNum"].startswith(prefix)), ZERO)

    assert sum_accounts("") == 0
    return YearFigures(
        income=-sum_accounts("7"),
        expenses=sum_accounts("6"),
        advance=-sum_accounts("487"),
        bank=sum_accounts("512"),
        cash=sum_accounts("53"),
        online=sum_accounts("5115"),
    )

"""Check that a year's financial position and parts agree with its result and with the accountant's export."""

from collections import defaultdict
from decimal import Decimal

from secretariat.application import Application
from secretariat.features.closing.queries.booked_parties import load_booked_parties
from secretariat.features.closing.queries.journal import JournalBuilder
from secretariat.features.closing.queries.period_accounts import load_account_numbers
from secretariat.features.dues.queries.dues_to_collect import load_later_call_ids
from secretariat.features.ledger.report_tables import build_balance_tables
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis


def check_report_balances(app: Application, report: FinancialReport) -> None:
    """Check a report against itself, then against the balances of the accountant's journal, by account number."""
    opening = report.opening
    closing = report.closing
    parts = report.breakdown.parts
    assert (opening.assets, closing.assets) == (opening.liabilities, closing.liabilities)
    assert closing.result == report.result
    assert (sum(row.income for row in parts), sum(row.expenses for row in parts)) == (report.income, report.expenses)

    _accounts, _position, cash_flow, *_unpaid = build_balance_tables(report)
    *steps, change_in_cash = (line.cells[0].amount or ZERO for line in cash_flow.lines)
    assert sum(steps) == change_in_cash

    is_accrual = report.basis is AccountingBasis.ACCRUAL
    assert (closing.receivables, closing.payables) == ((report.owed, report.to_pay) if is_accrual else (0, 0))

    debits = _read_journal_balances(app, report)
    expected = {
        ("5",): closing.cash,
        ("411", "441"): closing.receivables,
        ("486",): closing.prepaid,
        ("110", "119"): -closing.reserves,
        ("401",): -closing.payables,
        ("445",): -closing.vat,
        ("419", "471"): -closing.credits,
        ("487",): -closing.advance_dues - closing.deferred,
        ("6",): sum(row.expenses for row in parts),
        ("7",): -sum(row.income for row in parts),
    }
    in_journal = {
        prefixes: sum(amount for number, amount in debits.items() if number.startswith(prefixes))
        for prefixes in expected
    }
    assert in_journal == expected, report.financial_year.label


def _read_journal_balances(app: Application, report: FinancialReport) -> dict[str, Decimal]:
    """Add up the lines that the export writes to the FEC, without the cost of its other lists."""
    with app.store.read() as unit:
        session = unit.session
        builder = JournalBuilder(session, load_account_numbers(session), load_booked_parties(session))
        entries = builder.build(report.basis, report.period, app.today, load_later_call_ids(session, app.today))

    debits: defaultdict[str, Decimal] = defaultdict(Decimal)
    for entry in entries:
        for line in entry.lines:
            debits[line.account] += line.amount
    return debits

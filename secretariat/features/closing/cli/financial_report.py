"""Define the command that prints the financial report."""

from __future__ import annotations

from argparse import Namespace

from secretariat.cli.arguments import check_document_path, parse_financial_year_argument
from secretariat.cli.command_context import CommandContext, add_command, add_command_group
from secretariat.cli.console import echo, echo_error, echo_json
from secretariat.core.i18n import _
from secretariat.features.ledger.cli import echo_report_tables
from secretariat.features.ledger.report_tables import build_printed_tables
from secretariat.features.ledger.report_text import describe_basis, format_report_dates, format_report_title
from secretariat.features.ledger.rows.financial_report import FinancialReport
from secretariat.features.ledger.rules.kinds import AccountingBasis
from secretariat.hookspecs.cli import Subparsers


def add_report_command(commands: Subparsers) -> None:
    """Register ``finance report``, which prints the ledger's report with the warnings of the closing checks."""
    finance = add_command_group(commands, "finance", _("accounts, income, expenses and the financial report"))
    report = add_command(finance, "report", print_report, _("show the financial report of a year"), has_json=True)
    report.add_argument(
        "--year",
        type=parse_financial_year_argument,
        metavar="Y",
        help=_("the year in which the financial year starts, or YYYY-MM if two start in it"),
    )
    report.add_argument("--basis", choices=[basis.value for basis in AccountingBasis])
    report.add_argument("--pdf", metavar=_("FILE"))
    report.add_argument("--xlsx", metavar=_("FILE"))


def print_report(context: CommandContext, arguments: Namespace) -> None:
    ledger = context.app.ledger
    report = ledger.report(arguments.year, AccountingBasis(arguments.basis) if arguments.basis else None)
    if arguments.pdf:
        ledger.write_report_pdf(report, check_document_path(arguments.pdf, ending=".pdf"))
    if arguments.xlsx:
        ledger.write_report_workbook(report, check_document_path(arguments.xlsx, ending=".xlsx"))

    warnings = context.app.closing.balance_warnings(report.period)
    if arguments.json:
        echo_json(_build_report_json(report) | {"warnings": warnings})
        return

    for line in (format_report_title(report), format_report_dates(report), describe_basis(report)):
        echo(line)
    echo_report_tables(build_printed_tables(report), report.currency)

    if report.comment:
        echo("")
        for text in report.comment.splitlines():
            echo(text)
    for warning in warnings:
        echo_error(warning)


def _build_report_json(report: FinancialReport) -> dict[str, object]:
    totals = {
        "income": report.income,
        "expenses": report.expenses,
        "result": report.result,
        "owed": report.owed,
        "to_pay": report.to_pay,
        "credits": report.credits,
        "vat": report.vat,
        "deferred": report.deferred,
        "advance_dues": report.advance_dues,
        "reserves": report.closing.reserves,
        "assets": report.closing.assets,
    }
    return {
        "year": report.period.first_on.year,
        "basis": report.basis.value,
        "currency": report.currency,
        "comment": report.comment,
        **{name: f"{amount:.2f}" for name, amount in totals.items()},
        "categories": [
            {"name": row.name, "kind": row.kind.value, "amount": f"{row.amount:.2f}"}
            for row in report.categories
            if row.amount
        ],
        "accounts": [
            {"name": row.name, "opening": f"{row.opening:.2f}", "closing": f"{row.closing:.2f}"}
            for row in report.accounts
        ],
        "parts": [
            {"name": row.name, "income": f"{row.income:.2f}", "expenses": f"{row.expenses:.2f}"}
            for row in report.breakdown.parts
        ],
        "supplements": [
            {"name": row.name, "count": row.count, "collected": f"{row.collected:.2f}"}
            for row in report.breakdown.supplements
        ],
    }

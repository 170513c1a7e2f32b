"""Arrange the financial report as tables, which the page, the PDF, the workbook and the command line all show."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_short_date
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rows.financial_report import CategoryFigures, FinancialReport
from secretariat.features.ledger.rules.kinds import ZERO, BookFigure, CategoryKind

# Columns of the tables of income, expenses and result. The two budgets follow them.
_CURRENT_COLUMN = 0
_PREVIOUS_COLUMN = 1


class ReportCell(NamedTuple):
    """Hold an amount with the ``filter`` that lists it, or the ``(category id, financial year key)`` of its budget."""

    amount: Decimal | None
    filter: TransactionFilter | ReceivableFilter | None = None
    budget_key: tuple[int, int] | None = None


class ReportLine(NamedTuple):
    label: str
    cells: tuple[ReportCell, ...]
    is_total: bool = False


class ReportTable(NamedTuple):
    title: str
    headers: tuple[str, ...]
    lines: tuple[ReportLine, ...]


def build_result_tables(report: FinancialReport, shown_ids: Collection[int] = ()) -> list[ReportTable]:
    """Build the tables of income, expenses and result, with the categories in use and those of ``shown_ids``.

    Last year has a column only if it has figures.
    """
    headers = (
        report.financial_year.label,
        report.previous_year.label,
        _("Budget {year}", year=report.financial_year.label),
        _("Budget {year}", year=report.next_year.label),
    )

    tables = []
    total_lines = {}
    for kind, title, total_label in (
        (CategoryKind.INCOME, pgettext("financial report", "Income"), _("Total income")),
        (CategoryKind.EXPENSE, pgettext("financial report", "Expenses"), _("Total expenses")),
    ):
        lines = _build_category_lines(report, kind, shown_ids)
        totals = [_add_up(line.cells[column].amount for line in lines) for column in range(len(headers))]
        cells = _build_cells(report, TransactionFilter(category_kind=kind), totals)
        total_lines[kind] = ReportLine(total_label, cells, is_total=True)
        tables.append(ReportTable(title, headers, (*lines, total_lines[kind])))

    result_line = _build_result_line(report, total_lines[CategoryKind.INCOME], total_lines[CategoryKind.EXPENSE])
    tables.append(ReportTable("", headers, (result_line,)))

    if any(row.previous for row in report.categories):
        return tables
    return _keep_columns(tables, [column for column in range(len(headers)) if column != _PREVIOUS_COLUMN])


def _build_category_lines(report: FinancialReport, kind: CategoryKind, shown_ids: Collection[int]) -> list[ReportLine]:
    rows = [row for row in report.categories if row.kind is kind and (row.is_used or row.id in shown_ids)]
    return [_build_category_line(report, row) for row in rows]


def _build_result_line(report: FinancialReport, income_total: ReportLine, expense_total: ReportLine) -> ReportLine:
    results = []
    for income, expense in zip(income_total.cells, expense_total.cells, strict=True):
        deducted = None if expense.amount is None else -expense.amount
        results.append(_add_up((income.amount, deducted)))

    if report.result > 0:
        label = _("Result (surplus)")
    elif report.result:
        label = _("Result (deficit)")
    else:
        label = _("Result")
    return ReportLine(label, _build_cells(report, TransactionFilter(figure=BookFigure.RESULT), results), is_total=True)


def build_balance_tables(report: FinancialReport) -> list[ReportTable]:
    """Build the tables of the accounts and advances at both ends of the year, and of what is unsettled at its end."""
    headers = tuple(_("On {day}", day=format_short_date(day)) for day in report.period)
    _start_header, end_header = headers
    return [
        ReportTable(_("Account balances"), headers, _build_account_lines(report)),
        *_iter_advance_tables(report, headers),
        ReportTable(_("To receive and to pay"), (end_header,), _build_unsettled_lines(report)),
    ]


def _build_account_lines(report: FinancialReport) -> tuple[ReportLine, ...]:
    """Build a line with the opening and closing balances of each account, then their total."""
    first_on, last_on = report.period
    lines = []
    for account in report.accounts:
        chosen = TransactionFilter(first_on=first_on, last_on=last_on, account_id=account.id, figure=BookFigure.BALANCE)
        cells = (ReportCell(account.opening, chosen), ReportCell(account.closing, chosen))
        lines.append(ReportLine(account.name, cells))

    opening = sum((account.opening for account in report.accounts), ZERO)
    closing = sum((account.closing for account in report.accounts), ZERO)
    return (*lines, ReportLine(_("Total"), (ReportCell(opening), ReportCell(closing)), is_total=True))


def _build_unsettled_lines(report: FinancialReport) -> tuple[ReportLine, ...]:
    """Build the line of what is still owed, then those of the other unsettled amounts that are not zero."""
    last_on = report.period.last_on
    owed = ReportCell(report.owed, ReceivableFilter(on=last_on, side=CategoryKind.INCOME))
    lines = [ReportLine(_("Still owed to the association"), (owed,))]

    to_pay = ReceivableFilter(on=last_on, side=CategoryKind.EXPENSE)
    until_end = TransactionFilter(last_on=last_on, basis=report.basis)
    other_cells = {
        _("of which cheques received, to be deposited later"): ReportCell(report.held_cheques),
        _("Bills and expense claims to pay"): ReportCell(report.to_pay, to_pay),
        _("VAT invoiced"): ReportCell(report.vat, replace(until_end, figure=BookFigure.VAT)),
        _("Income for a later period"): ReportCell(report.deferred, replace(until_end, figure=BookFigure.DEFERRED)),
    }
    lines += [ReportLine(label, (cell,)) for label, cell in other_cells.items() if cell.amount]
    return tuple(lines)


def _iter_advance_tables(report: FinancialReport, headers: tuple[str, ...]) -> Iterator[ReportTable]:
    """Yield the table of the money that is in the accounts but is no income yet, if there is any."""
    lines = []
    for label, figure, opening, closing in (
        (_("Dues received in advance"), BookFigure.ADVANCE_DUES, report.opening_advance_dues, report.advance_dues),
        (_("Credits and advances received"), BookFigure.CREDITS, report.opening_credits, report.credits),
    ):
        if opening or closing:
            at_end = TransactionFilter(last_on=report.period.last_on, basis=report.basis, figure=figure)
            at_start = replace(at_end, last_on=report.period.day_before)
            lines.append(ReportLine(label, (ReportCell(opening, at_start), ReportCell(closing, at_end))))
    if lines:
        yield ReportTable(_("Received in advance"), headers, tuple(lines))


def build_printed_tables(report: FinancialReport) -> list[ReportTable]:
    """Build all the tables without the columns that are empty, such as a budget that nobody typed."""
    tables = build_result_tables(report)
    lines = [line for table in tables for line in table.lines]

    columns = []
    for column in range(len(tables[0].headers)):
        if column == _CURRENT_COLUMN or any(line.cells[column].amount for line in lines):
            columns.append(column)
    return [*_keep_columns(tables, columns), *build_balance_tables(report)]


def _keep_columns(tables: Iterable[ReportTable], columns: Sequence[int]) -> list[ReportTable]:
    narrowed = []
    for table in tables:
        headers = tuple(table.headers[column] for column in columns)
        lines = tuple(line._replace(cells=tuple(line.cells[column] for column in columns)) for line in table.lines)
        narrowed.append(ReportTable(table.title, headers, lines))
    return narrowed


def _build_category_line(report: FinancialReport, row: CategoryFigures) -> ReportLine:
    actual = _build_cells(report, TransactionFilter(category_id=row.id), (row.amount, row.previous or None))
    budgets = (
        ReportCell(row.budget, budget_key=(row.id, report.year)),
        ReportCell(row.next_budget, budget_key=(row.id, report.next_year.key)),
    )
    return ReportLine(row.name, (*actual, *budgets))


def _build_cells(
    report: FinancialReport, chosen: TransactionFilter, amounts: Sequence[Decimal | None]
) -> tuple[ReportCell, ...]:
    """Build the cells of this year and last year, which open ``chosen``, then plain cells for any further amounts."""
    current_amount, previous_amount, *budgets = amounts
    current = replace(chosen, first_on=report.period.first_on, last_on=report.period.last_on, basis=report.basis)
    first_on, last_on = report.previous_period
    previous = replace(chosen, first_on=first_on, last_on=last_on, basis=report.previous_basis)
    return ReportCell(current_amount or ZERO, current), ReportCell(previous_amount, previous), *map(ReportCell, budgets)


def _add_up(amounts: Iterable[Decimal | None]) -> Decimal | None:
    known = [amount for amount in amounts if amount is not None]
    return sum(known, ZERO) if known else None

"""Arrange the financial report as tables, which the page, the PDF, the workbook and the command line all show."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_date, format_short_date
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rows.financial_report import CategoryFigures, FinancialReport
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, BookFigure, CategoryKind


class ReportCell(NamedTuple):
    """Hold an amount with the ``filter`` that lists it, or with the ``(category id, year)`` of its budget."""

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


def format_report_title(report: FinancialReport) -> str:
    return _("Financial report {past_year}", past_year=report.financial_year.label)


def format_report_dates(report: FinancialReport) -> str:
    first, last = map(format_date, report.period)
    return _("From {first} to {last} included", first=first, last=last)


def describe_basis(report: FinancialReport) -> str:
    """Say in plain words when income and expenses count, and which years are shorter or longer."""
    if report.basis is AccountingBasis.CASH:
        rule = _("Income and expenses count on the day when they are paid (cash basis).")
    else:
        rule = _("Income and expenses count as soon as they are owed, even if unpaid (accrual basis).")
    sentences = [rule]
    for year in (report.previous_year, report.financial_year):
        if year.month_count != 12:
            length = ngettext("{count} month", "{count} months", year.month_count)
            sentences.append(_("The financial year {year} covers {length}.", year=year.label, length=length))
    if report.previous_basis is not report.basis and any(row.previous for row in report.categories):
        sentences.append(_("The previous year was locked with the other method, and keeps its figures."))
    if report.opening_advance_dues or report.advance_dues or report.deferred:
        sentences.append(_("Dues for a later period count only when that period starts."))
    if report.opening_credits or report.credits:
        sentences.append(_("A credit counts only once it is used."))
    return " ".join(sentences)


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
    for kind, title, total_label in (
        (CategoryKind.INCOME, pgettext("financial report", "Income"), _("Total income")),
        (CategoryKind.EXPENSE, pgettext("financial report", "Expenses"), _("Total expenses")),
    ):
        rows = [row for row in report.categories if row.kind is kind and (row.is_used or row.id in shown_ids)]
        lines = [_build_category_line(report, row) for row in rows]
        totals = [_add_up(line.cells[index].amount for line in lines) for index in range(len(headers))]
        cells = _build_cells(report, TransactionFilter(category_kind=kind), totals)
        tables.append(ReportTable(title, headers, (*lines, ReportLine(total_label, cells, is_total=True))))
    results = [
        _add_up((income.amount, expense.amount and -expense.amount))
        for income, expense in zip(*(table.lines[-1].cells for table in tables), strict=True)
    ]
    if report.result > 0:
        label = _("Result (surplus)")
    elif report.result:
        label = _("Result (deficit)")
    else:
        label = _("Result")
    cells = _build_cells(report, TransactionFilter(figure=BookFigure.RESULT), results)
    tables.append(ReportTable("", headers, (ReportLine(label, cells, is_total=True),)))
    return tables if any(row.previous for row in report.categories) else _keep_columns(tables, (0, 2, 3))


def build_balance_tables(report: FinancialReport) -> list[ReportTable]:
    """Build the tables of the accounts and advances at both ends of the year, and of what is unsettled at its end."""
    first_on, last_on = report.period
    headers = tuple(_("On {day}", day=format_short_date(day)) for day in report.period)
    lines = []
    for account in report.accounts:
        chosen = TransactionFilter(first_on=first_on, last_on=last_on, account_id=account.id, figure=BookFigure.BALANCE)
        lines.append(
            ReportLine(account.name, (ReportCell(account.opening, chosen), ReportCell(account.closing, chosen)))
        )
    totals = tuple(ReportCell(_add_up(line.cells[index].amount for line in lines) or ZERO) for index in (0, 1))
    held = TransactionFilter(last_on=last_on, basis=report.basis)
    owed, to_pay = (ReceivableFilter(on=last_on, side=side) for side in (CategoryKind.INCOME, CategoryKind.EXPENSE))
    cells = {
        _("Still owed to the association"): ReportCell(report.owed, owed),
        _("of which cheques received, to be deposited later"): ReportCell(report.held_cheques),
        _("Bills and expense claims to pay"): ReportCell(report.to_pay, to_pay),
        _("VAT invoiced"): ReportCell(report.vat, replace(held, figure=BookFigure.VAT)),
        _("Income for a later period"): ReportCell(report.deferred, replace(held, figure=BookFigure.DEFERRED)),
    }
    unsettled = tuple(ReportLine(label, (cell,)) for label, cell in cells.items() if cell.amount or cell.filter is owed)
    return [
        ReportTable(_("Account balances"), headers, (*lines, ReportLine(_("Total"), totals, is_total=True))),
        *_iter_advance_tables(report, headers),
        ReportTable(_("To receive and to pay"), headers[1:], unsettled),
    ]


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
    kept = [
        index for index in range(len(tables[0].headers)) if not index or any(ln.cells[index].amount for ln in lines)
    ]
    return [*_keep_columns(tables, kept), *build_balance_tables(report)]


def _keep_columns(tables: Iterable[ReportTable], kept: Sequence[int]) -> list[ReportTable]:
    return [
        ReportTable(
            table.title,
            tuple(table.headers[index] for index in kept),
            tuple(line._replace(cells=tuple(line.cells[index] for index in kept)) for line in table.lines),
        )
        for table in tables
    ]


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
    current, previous = (
        replace(chosen, first_on=period.first_on, last_on=period.last_on, basis=basis)
        for period, basis in ((report.period, report.basis), (report.previous_period, report.previous_basis))
    )
    return ReportCell(amounts[0] or ZERO, current), ReportCell(amounts[1], previous), *map(ReportCell, amounts[2:])


def _add_up(amounts: Iterable[Decimal | None]) -> Decimal | None:
    known = [amount for amount in amounts if amount is not None]
    return sum(known, ZERO) if known else None

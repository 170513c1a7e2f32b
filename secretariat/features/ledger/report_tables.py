"""Arrange the financial report as tables, which the page, the PDF, the workbook and the command line all show."""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from decimal import Decimal
from typing import NamedTuple

from secretariat.core.i18n import _, pgettext
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rows.financial_report import (
    CategoryFigures,
    FinancialPosition,
    FinancialReport,
    PartFigures,
)
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, BookFigure, CategoryKind

# Columns of the tables of income, expenses and result. This year's budget, its gap and the next budget follow.
_CURRENT_COLUMN = 0
_PREVIOUS_COLUMN = 1
_BUDGET_COLUMN = 2


class CellStyle(enum.Enum):
    """The ways of writing a number."""

    MONEY = enum.auto()
    CHANGE = enum.auto()  # money, with a plus sign too
    COUNT = enum.auto()


class ReportCell(NamedTuple):
    """Hold an amount with the ``filter`` that lists it, or the ``(category id, financial year key)`` of its budget."""

    amount: Decimal | None
    filter: TransactionFilter | ReceivableFilter | None = None
    budget_key: tuple[int, int] | None = None
    style: CellStyle = CellStyle.MONEY

    def format(self, currency: str) -> str:
        if self.amount is None:
            return ""
        if self.style is CellStyle.COUNT:
            return str(self.amount)
        sign = "+" if self.style is CellStyle.CHANGE and self.amount > 0 else ""
        return sign + format_money(self.amount, currency)


class ReportLine(NamedTuple):
    label: str
    cells: tuple[ReportCell, ...]
    is_total: bool = False


class ReportTable(NamedTuple):
    title: str
    headers: tuple[str, ...]
    lines: tuple[ReportLine, ...]
    note: str = ""


def build_result_tables(report: FinancialReport, shown_ids: Collection[int] = ()) -> list[ReportTable]:
    """Build the tables of income, expenses and result, with the categories in use and those of ``shown_ids``.

    Last year has a column only if it has figures.
    """
    headers = (
        report.financial_year.label,
        report.previous_year.label,
        _("Budget {year}", year=report.financial_year.label),
        pgettext("budget", "Variance"),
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
    has_budget = any(row.budget for row in report.categories)
    return [_build_category_line(report, row, has_budget=has_budget) for row in rows]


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
    """Build the tables of the accounts, the position and the change in cash, then any unpaid debts outside them."""
    headers = tuple(_("On {day}", day=format_short_date(day)) for day in report.period)
    _start_header, end_header = headers
    tables = [
        ReportTable(_("Account balances"), headers, _build_account_lines(report)),
        ReportTable(_("Simplified financial position"), headers, _build_position_lines(report)),
        ReportTable(_("From the result to the cash"), (report.financial_year.label,), _build_cash_flow_lines(report)),
    ]
    if report.basis is AccountingBasis.CASH and (lines := _build_unpaid_lines(report)):
        tables.append(ReportTable(_("Unpaid amounts, outside the totals"), (end_header,), lines))
    return tables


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


def _build_position_lines(report: FinancialReport) -> tuple[ReportLine, ...]:
    """Build the assets, then the reserves and the debts, at both ends of the year. Most empty lines are left out."""
    opening = report.opening
    closing = report.closing
    eve = report.period.day_before
    last_on = report.period.last_on

    def build(label: str, get: Callable[[FinancialPosition], Decimal], *, is_total: bool = False) -> ReportLine:
        return ReportLine(label, (ReportCell(get(opening)), ReportCell(get(closing))), is_total)

    def build_if_used(
        label: str, get: Callable[[FinancialPosition], Decimal], listed: BookFigure | CategoryKind | None
    ) -> list[ReportLine]:
        cells = []
        for position, day in ((opening, eve), (closing, last_on)):
            chosen: TransactionFilter | ReceivableFilter | None = None
            if isinstance(listed, BookFigure):
                chosen = TransactionFilter(last_on=day, basis=report.basis, figure=listed)
            elif listed is not None:
                chosen = ReceivableFilter(on=day, side=listed)
            cells.append(ReportCell(get(position), chosen))
        return [ReportLine(label, tuple(cells))] if any(cell.amount for cell in cells) else []

    owed = build_if_used(_("Still owed to the association"), lambda one: one.receivables, CategoryKind.INCOME)
    if owed and report.held_cheques:
        cells = (ReportCell(None), ReportCell(report.held_cheques))
        owed.append(ReportLine(_("of which cheques received, to be deposited later"), cells))

    return (
        build(_("Cash and bank"), lambda one: one.cash),
        *owed,
        *build_if_used(_("Prepaid expenses"), lambda one: one.prepaid, None),
        build(_("Total assets"), lambda one: one.assets, is_total=True),
        build(_("Reserves"), lambda one: one.reserves),
        ReportLine(_("Result of the year"), (ReportCell(None), ReportCell(closing.result))),
        *build_if_used(_("Bills and expense claims to pay"), lambda one: one.payables, CategoryKind.EXPENSE),
        *build_if_used(_("VAT invoiced"), lambda one: one.vat, BookFigure.VAT),
        *build_if_used(_("Dues received in advance"), lambda one: one.advance_dues, BookFigure.ADVANCE_DUES),
        *build_if_used(_("Credits and advances received"), lambda one: one.credits, BookFigure.CREDITS),
        *build_if_used(_("Income for a later period"), lambda one: one.deferred, BookFigure.DEFERRED),
        build(_("Total liabilities"), lambda one: one.liabilities, is_total=True),
    )


def _build_cash_flow_lines(report: FinancialReport) -> tuple[ReportLine, ...]:
    """Build the result, the changes of the position that moved the cash too, and the change in cash."""
    opening = report.opening
    closing = report.closing
    changes = {
        _("Change in amounts to receive"): opening.receivables - closing.receivables,
        _("Change in prepaid expenses"): opening.prepaid - closing.prepaid,
        _("Change in amounts to pay"): closing.payables - opening.payables,
        _("Change in VAT to pay"): closing.vat - opening.vat,
        _("Change in advances and deferred income"): closing.received_ahead - opening.received_ahead,
    }

    def build(label: str, amount: Decimal, *, is_total: bool = False) -> ReportLine:
        return ReportLine(label, (ReportCell(amount, style=CellStyle.CHANGE),), is_total)

    return (
        build(_("Result of the year"), closing.result),
        *(build(label, amount) for label, amount in changes.items() if amount),
        build(_("Change in cash"), closing.cash - opening.cash, is_total=True),
    )


def _build_unpaid_lines(report: FinancialReport) -> tuple[ReportLine, ...]:
    owed = ReceivableFilter(on=report.period.last_on, side=CategoryKind.INCOME)
    cells = {
        _("Still owed to the association"): ReportCell(report.owed, owed),
        _("of which cheques received, to be deposited later"): ReportCell(report.held_cheques),
        _("Bills and expense claims to pay"): ReportCell(report.to_pay, replace(owed, side=CategoryKind.EXPENSE)),
    }
    return tuple(ReportLine(label, (cell,)) for label, cell in cells.items() if cell.amount)


def build_breakdown_tables(report: FinancialReport) -> list[ReportTable]:
    """Build the tables of the result by class or event and of the supplements, each only if there are some."""
    tables = []
    parts = report.breakdown.parts
    if len(parts) > 1:
        totals = tuple(map(ReportCell, (report.income, report.expenses, report.result)))
        title = _("Result by event")
        note = ""
        if any(row.part.activity_id for row in parts):
            title = _("Result by class or event")
            note = _("A due is shared in proportion to its prices. Rates and supplements count in the general running.")
        sides = (pgettext("financial report", "Income"), pgettext("financial report", "Expenses"), _("Result"))
        part_lines = (*(_build_part_line(report, row) for row in parts), ReportLine(_("Total"), totals, is_total=True))
        tables.append(ReportTable(title, sides, part_lines, note))

    if lines := tuple(
        ReportLine(row.name, (ReportCell(Decimal(row.count), style=CellStyle.COUNT), ReportCell(row.collected)))
        for row in report.breakdown.supplements
    ):
        headers = (pgettext("supplements", "Number taken"), pgettext("supplements", "Sum collected"))
        tables.append(ReportTable(_("Supplements"), headers, lines))
    return tables


def _build_part_line(report: FinancialReport, row: PartFigures) -> ReportLine:
    first_on, last_on = report.period
    chosen = TransactionFilter(first_on=first_on, last_on=last_on, basis=report.basis, part=row.part)
    # A list would share the dues of a locked year by their lines of today, unlike the stored figure.
    has_income_list = row.part.event_id is not None or not report.breakdown.is_stored
    cells = (
        ReportCell(row.income, replace(chosen, category_kind=CategoryKind.INCOME) if has_income_list else None),
        ReportCell(row.expenses, replace(chosen, category_kind=CategoryKind.EXPENSE)),
        ReportCell(row.result),
    )
    return ReportLine(row.name or _("General running"), cells)


def build_printed_tables(report: FinancialReport) -> list[ReportTable]:
    """Build all the tables without the columns that are empty, such as a budget that nobody typed."""
    tables = build_result_tables(report)
    lines = [line for table in tables for line in table.lines]

    columns = []
    for column in range(len(tables[0].headers)):
        if column == _CURRENT_COLUMN or any(line.cells[column].amount for line in lines):
            columns.append(column)
    return [*_keep_columns(tables, columns), *build_balance_tables(report), *build_breakdown_tables(report)]


def _keep_columns(tables: Iterable[ReportTable], columns: Sequence[int]) -> list[ReportTable]:
    narrowed = []
    for table in tables:
        headers = tuple(table.headers[column] for column in columns)
        lines = tuple(line._replace(cells=tuple(line.cells[column] for column in columns)) for line in table.lines)
        narrowed.append(ReportTable(table.title, headers, lines))
    return narrowed


def _build_category_line(report: FinancialReport, row: CategoryFigures, *, has_budget: bool) -> ReportLine:
    """Build a category's line. Once the year has a budget, a line without one has a gap too, so that gaps add up."""
    gap = row.amount - (row.budget or ZERO) if has_budget and (row.amount or row.budget) else None
    amounts = (row.amount, row.previous or None, row.budget, gap, row.next_budget)
    cells = list(_build_cells(report, TransactionFilter(category_id=row.id), amounts))
    cells[_BUDGET_COLUMN] = ReportCell(row.budget, budget_key=(row.id, report.year))
    cells[-1] = ReportCell(row.next_budget, budget_key=(row.id, report.next_year.key))
    return ReportLine(row.name, tuple(cells))


def _build_cells(
    report: FinancialReport, chosen: TransactionFilter, amounts: Sequence[Decimal | None]
) -> tuple[ReportCell, ...]:
    """Build the cells of this year and last year, which open ``chosen``, then those of the budgets and the gap."""
    current_amount, previous_amount, budget, gap, next_budget = amounts
    current = replace(chosen, first_on=report.period.first_on, last_on=report.period.last_on, basis=report.basis)
    first_on, last_on = report.previous_period
    previous = replace(chosen, first_on=first_on, last_on=last_on, basis=report.previous_basis)
    return (
        ReportCell(current_amount or ZERO, current),
        ReportCell(previous_amount, previous),
        ReportCell(budget),
        ReportCell(gap, style=CellStyle.CHANGE),
        ReportCell(next_budget),
    )


def _add_up(amounts: Iterable[Decimal | None]) -> Decimal | None:
    known = [amount for amount in amounts if amount is not None]
    return sum(known, ZERO) if known else None

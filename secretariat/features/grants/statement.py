"""Build a grant's statement for its funder: what was granted and received, and the expenses charged to it."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_date, format_short_date, join_details
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.features.association.queries import load_financial_years
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.grants.queries import load_grant
from secretariat.features.grants.rows import GrantRow
from secretariat.features.ledger.queries.accounts import load_category_rows
from secretariat.features.ledger.queries.entries import load_entries, load_period_basis
from secretariat.features.ledger.queries.receivables import load_receivable_rows
from secretariat.features.ledger.queries.result_parts import load_charged_entries
from secretariat.features.ledger.report_tables import ReportCell, ReportLine, ReportTable
from secretariat.features.ledger.rows.book import ReceivableFilter, TransactionFilter
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, BookFigure, CategoryKind
from secretariat.features.members.models import Party

_MAX_YEAR_COLUMNS = 3


class ChargedExpense(Struct, frozen=True, kw_only=True):
    """The part of an entry that is charged to a grant in one category. A refund is negative."""

    on: date
    year: FinancialYear
    label: str
    category: str
    amount: Decimal


class GrantStatement(Struct, frozen=True, kw_only=True):
    """A grant with all its expenses up to the day ``on``, oldest first, even those dated outside its years."""

    grant: GrantRow
    on: date
    basis: AccountingBasis
    expenses: tuple[ChargedExpense, ...]

    @property
    def title(self) -> str:
        return _("Financial statement: {grant}", grant=self.grant.title)

    @property
    def spent(self) -> Decimal:
        return sum((expense.amount for expense in self.expenses), ZERO)

    @property
    def expense_filter(self) -> TransactionFilter:
        """Return the filter that lists the expenses among the transactions."""
        return TransactionFilter(
            last_on=self.on,
            basis=self.basis,
            figure=BookFigure.RESULT,
            category_kind=CategoryKind.EXPENSE,
            charged_grant_id=self.grant.id,
        )


def load_grant_statement(session: Session, grant_id: int, today: date) -> GrantStatement:
    """Load a grant's statement. All its years take the basis of the last, so that no expense counts twice."""
    grant = load_grant(session, grant_id)
    basis = load_period_basis(session, grant.period.ends_on)
    years = load_financial_years(session)
    categories = {row.id: row.name for row in load_category_rows(session) if row.kind is CategoryKind.EXPENSE}
    entries = load_charged_entries(session, load_entries(session, basis, today, category_ids=categories), grant_id)

    party_ids = {entry.party_id for entry in entries}
    names: dict[int | None, str] = dict(
        session.execute(select(Party.id, Party.name).where(Party.id.in_(party_ids))).all()
    )
    bill_rows = load_receivable_rows(session, ReceivableFilter(is_open=False, grant_id=grant_id))
    bills = {bill.id: bill for bill in bill_rows}

    expenses = []
    for entry in entries:
        for posting in entry.postings:
            if bill := bills.get(posting.receivable_id or 0):
                label = join_details(bill.description, bill.name)
            else:
                label = join_details(entry.description, names.get(entry.party_id, entry.name))
            category = categories[posting.target.id or 0]
            expenses.append(
                ChargedExpense(
                    on=entry.on, year=years.find(entry.on), label=label, category=category, amount=posting.amount
                )
            )
    return GrantStatement(grant=grant, on=today, basis=basis, expenses=tuple(expenses))


def list_statement_notes(statement: GrantStatement) -> list[str]:
    """List the lines under the title: the funder, the dates, and when an expense counts."""
    period = statement.grant.period
    if statement.basis is AccountingBasis.CASH:
        rule = _("Figures as of {date}. Expenses count on the day when they are paid.", date=format_date(statement.on))
    else:
        rule = _("Figures as of {date}. Expenses count as soon as they are owed.", date=format_date(statement.on))
    return [
        _("Funder: {name}", name=statement.grant.funder),
        _("From {first} to {last} included", first=format_date(period.starts_on), last=format_date(period.ends_on)),
        rule,
    ]


def build_statement_tables(statement: GrantStatement) -> list[ReportTable]:
    """Build the summary, the payments received, the expenses by category and year, and each expense."""
    grant = statement.grant
    tables = [_build_table(_("Summary"), _list_summary_lines(statement))]
    if grant.payments:
        payments = [_build_line(format_short_date(payment.paid_on), payment.amount) for payment in grant.payments]
        tables.append(_build_table(_("Grant payments"), payments))
    if not statement.expenses:
        return tables

    details = [
        _build_line(join_details(format_short_date(expense.on), expense.label, expense.category), expense.amount)
        for expense in statement.expenses
    ]
    details.append(_build_line(_("Total expenses"), statement.spent, is_total=True))
    return [*tables, *_build_category_tables(statement), _build_table(_("List of the expenses"), details)]


def _list_summary_lines(statement: GrantStatement) -> list[ReportLine]:
    grant = statement.grant
    amounts = {
        _("Amount requested"): grant.asked,
        _("Amount granted"): grant.granted,
        _("Remainder given up"): grant.given_up,
        _("Received"): grant.received,
        _("Still to receive"): grant.awaited,
    }
    lines = [_build_line(label, amount) for label, amount in amounts.items() if amount]
    lines.append(_build_line(_("Total expenses"), statement.spent, is_total=True))

    if grant.is_owed and (rest := (grant.granted or ZERO) - grant.given_up - statement.spent):
        label = _("Part of the grant not yet spent") if rest > 0 else _("Expenses paid from other resources")
        lines.append(_build_line(label, abs(rest), is_total=True))
    return lines


def _build_category_tables(statement: GrantStatement) -> list[ReportTable]:
    """Build the expenses by category, with a column for each year, or a table of the years if there are many."""
    by_category: defaultdict[str, list[ChargedExpense]] = defaultdict(list)
    by_year: defaultdict[FinancialYear, Decimal] = defaultdict(lambda: ZERO)
    for expense in statement.expenses:
        by_category[expense.category].append(expense)
        by_year[expense.year] += expense.amount
    years = list(by_year) if 1 < len(by_year) <= _MAX_YEAR_COLUMNS else []

    def build(label: str, expenses: Sequence[ChargedExpense], *, is_total: bool = False) -> ReportLine:
        groups = (*([expense for expense in expenses if expense.year == year] for year in years), expenses)
        cells = tuple(ReportCell(sum((expense.amount for expense in group), ZERO)) for group in groups)
        return ReportLine(label, cells, is_total)

    lines = [build(name, by_category[name]) for name in sorted(by_category, key=normalize)]
    lines.append(build(_("Total expenses"), statement.expenses, is_total=True))
    tables = [ReportTable(_("Expenses by category"), (*(year.title for year in years), _("Total")), tuple(lines))]
    if len(by_year) > _MAX_YEAR_COLUMNS:
        year_lines = [_build_line(year.title, amount) for year, amount in by_year.items()]
        tables.append(_build_table(_("Expenses by year"), year_lines))
    return tables


def _build_line(label: str, amount: Decimal, *, is_total: bool = False) -> ReportLine:
    return ReportLine(label, (ReportCell(amount),), is_total)


def _build_table(title: str, lines: Sequence[ReportLine]) -> ReportTable:
    return ReportTable(title, (_("Amount"),), tuple(lines))

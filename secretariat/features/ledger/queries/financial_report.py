"""Add up the entries of a financial year for the report that the assembly votes on."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_currency, load_financial_years
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.ledger.models import Budget, Receivable, Transaction, TreasurerComment
from secretariat.features.ledger.queries.accounts import (
    load_account_balances,
    load_account_rows,
    load_category_rows,
    load_opening_total,
)
from secretariat.features.ledger.queries.entries import load_entries, load_period_basis
from secretariat.features.ledger.queries.receivables import load_unsettled_rows
from secretariat.features.ledger.queries.result_parts import load_locked_breakdown, load_result_breakdown
from secretariat.features.ledger.rows.book import FinanceCategoryRow
from secretariat.features.ledger.rows.financial_report import (
    AccountFigures,
    CategoryFigures,
    FinancialPosition,
    FinancialReport,
)
from secretariat.features.ledger.rules.entries import FIGURE_TARGETS, VAT_TARGET, BookEntry, PostingTarget, TargetKind
from secretariat.features.ledger.rules.kinds import ZERO, AccountingBasis, AccountKind, BookFigure, CategoryKind
from secretariat.features.ledger.rules.periods import AccountingPeriod


def load_book_years(session: Session, today: date) -> list[FinancialYear]:
    """Load the financial years from the current one back to the first that has a transaction or a receivable."""
    first_days = [session.scalar(select(func.min(day))) for day in (Transaction.booked_on, Receivable.called_on)]
    first_on = min((day for day in first_days if day), default=today)
    return load_financial_years(session).list_between(first_on, today)


def load_financial_report(
    session: Session, key: int, today: date, basis: AccountingBasis | None = None
) -> FinancialReport:
    """Load the report of the financial year whose key is ``key``, by default on that year's basis.

    The running year stops today.
    """
    years = load_financial_years(session)
    year = years.get(key)
    previous_year = years.find_previous(year)
    next_year = years.find_next(year)

    period = AccountingPeriod.from_year(year)
    previous_basis = basis or load_period_basis(session, period.day_before)
    own_basis = load_period_basis(session, period.last_on)
    basis = basis or own_basis
    previous_period = AccountingPeriod.from_year(previous_year)
    if period.contains(today):
        period = period._replace(last_on=today)

    entries = load_entries(session, basis, period.last_on)
    previous_entries = entries if previous_basis is basis else load_entries(session, previous_basis, period.day_before)
    in_year = _sum_by_target(entries, period)
    in_previous_year = _sum_by_target(previous_entries, previous_period)
    until_start = _sum_by_target(entries, AccountingPeriod(date.min, period.day_before))
    accounts = _load_account_figures(session, period, in_year)
    opening_balances = load_opening_total(session, period.last_on)

    breakdown = load_locked_breakdown(session, period) if basis is own_basis else None
    if breakdown is None:
        breakdown = load_result_breakdown(session, period, basis, entries)

    budgets = {
        (budget.category_id, budget.year): budget.amount
        for budget in session.scalars(
            select(Budget).where(Budget.year.in_((previous_year.key, year.key, next_year.key)))
        )
    }
    receivables = load_unsettled_rows(session, period.last_on)
    unsettled = [row.balance for row in receivables]

    return FinancialReport(
        financial_year=year,
        previous_year=previous_year,
        next_year=next_year,
        period=period,
        previous_period=previous_period,
        basis=basis,
        previous_basis=previous_basis,
        comment=session.scalar(select(TreasurerComment.text).filter_by(year=year.key)) or "",
        currency=load_currency(session).code,
        categories=tuple(
            CategoryFigures(
                id=row.id,
                name=row.name,
                key=row.key,
                kind=row.kind,
                is_hidden=row.is_hidden,
                amount=_get_category_total(in_year, row),
                previous=_get_category_total(in_previous_year, row),
                previous_budget=budgets.get((row.id, previous_year.key)),
                budget=budgets.get((row.id, year.key)),
                next_budget=budgets.get((row.id, next_year.key)),
            )
            for row in load_category_rows(session)
        ),
        accounts=accounts,
        owed=sum((balance for balance in unsettled if balance > 0), ZERO),
        held_cheques=sum((min(row.held, row.balance) for row in receivables if row.balance > 0), ZERO),
        to_pay=sum((-balance for balance in unsettled if balance < 0), ZERO),
        has_tax=VAT_TARGET in in_year or VAT_TARGET in in_previous_year,
        opening=_build_position(sum((row.opening for row in accounts), ZERO), opening_balances, until_start, {}),
        closing=_build_position(sum((row.closing for row in accounts), ZERO), opening_balances, until_start, in_year),
        breakdown=breakdown,
    )


def load_category_totals(session: Session, period: AccountingPeriod) -> dict[FinanceCategoryRow, Decimal]:
    """Load the report's non-zero income and expenses of any period, on that period's basis."""
    entries = load_entries(
        session, load_period_basis(session, period.last_on), period.last_on, first_on=period.first_on
    )
    totals = _sum_by_target(entries, period)
    amounts = {row: _get_category_total(totals, row) for row in load_category_rows(session)}
    return {row: amount for row, amount in amounts.items() if amount}


def _sum_by_target(entries: Iterable[BookEntry], period: AccountingPeriod) -> dict[PostingTarget, Decimal]:
    totals: defaultdict[PostingTarget, Decimal] = defaultdict(lambda: ZERO)
    first_on, last_on = period
    for entry in entries:
        if first_on <= entry.on <= last_on:
            for posting in entry.postings:
                totals[posting.target] += posting.amount
    return totals


def _build_position(
    cash: Decimal,
    opening_balances: Decimal,
    earlier: Mapping[PostingTarget, Decimal],
    in_year: Mapping[PostingTarget, Decimal],
) -> FinancialPosition:
    """Build a position from the totals of the earlier years and those of the year so far."""

    def sum_debits(*kinds: TargetKind) -> Decimal:
        return _sum_kinds(earlier, kinds) + _sum_kinds(in_year, kinds)

    return FinancialPosition(
        cash=cash,
        receivables=sum_debits(TargetKind.RECEIVABLE, TargetKind.GRANT_RECEIVABLE),
        prepaid=sum_debits(TargetKind.PREPAID_EXPENSE),
        reserves=opening_balances - _sum_kinds(earlier, FIGURE_TARGETS[BookFigure.RESULT]),
        result=ZERO - _sum_kinds(in_year, FIGURE_TARGETS[BookFigure.RESULT]),
        payables=ZERO - sum_debits(TargetKind.PAYABLE),
        vat=ZERO - sum_debits(*FIGURE_TARGETS[BookFigure.VAT]),
        credits=ZERO - sum_debits(*FIGURE_TARGETS[BookFigure.CREDITS]),
        advance_dues=ZERO - sum_debits(*FIGURE_TARGETS[BookFigure.ADVANCE_DUES]),
        deferred=ZERO - sum_debits(*FIGURE_TARGETS[BookFigure.DEFERRED]),
    )


def _sum_kinds(totals: Mapping[PostingTarget, Decimal], kinds: Collection[TargetKind]) -> Decimal:
    return sum((amount for target, amount in totals.items() if target.kind in kinds), ZERO)


def _get_category_total(totals: Mapping[PostingTarget, Decimal], category: FinanceCategoryRow) -> Decimal:
    debit = totals.get(PostingTarget(TargetKind.CATEGORY, category.id), ZERO)
    return debit if category.kind is CategoryKind.EXPENSE else ZERO - debit


def _load_account_figures(
    session: Session, period: AccountingPeriod, movements: Mapping[PostingTarget, Decimal]
) -> tuple[AccountFigures, ...]:
    """Load the accounts worth showing: cheques in hand only if there are some, an unnamed account only if used."""
    openings = load_account_balances(session, period.day_before, period.last_on)
    closings = load_account_balances(session, period.last_on)

    figures = []
    for row in load_account_rows(session):
        has_balance = bool(openings[row.id] or closings[row.id])
        has_movements = PostingTarget(TargetKind.ACCOUNT, row.id) in movements
        is_in_use = has_movements or (row.is_named and not row.is_closed)
        if has_balance or (is_in_use and row.kind is not AccountKind.CHEQUES):
            figures.append(AccountFigures(id=row.id, name=row.name, opening=openings[row.id], closing=closings[row.id]))
    return tuple(figures)

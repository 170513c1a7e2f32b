"""Read from the ledger what was granted, what was received and what an action cost."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import accumulate, pairwise
from typing import NamedTuple

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.money import round_half_up
from secretariat.db.column_types import Cents
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.grants.models import ActionBudget, ExpenseShare
from secretariat.features.grants.rows import (
    ExpenseShareRow,
    GrantExpenseRow,
    GrantIncomeRow,
    GrantRow,
    GrantStatementLine,
)
from secretariat.features.grants.rules import ZERO, compute_overclaimed_amount, find_grant_year, split_expense
from secretariat.features.ledger.models import (
    FinanceCategory,
    GrantReceivable,
    Receivable,
    ReceivableAdjustment,
    Split,
    Transaction,
)
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.conditions import is_booked, select_splits
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.rows.book import TransactionFilter, TransactionRow
from secretariat.features.ledger.rules.kinds import CategoryKey, CategoryKind
from secretariat.features.members.models import Party
from secretariat.features.tasks.models import Task

_LATE_PAYMENT_MONTHS = 6  # a bill of the last year may be paid until the financial report is due


class GrantAward(NamedTuple):
    """Hold the amount granted, and the part of it that is no longer awaited."""

    granted: Decimal = ZERO
    given_up: Decimal = ZERO


def load_awards(session: Session) -> dict[int | None, GrantAward]:
    """Load the awards by grant id, or under None without a grant. An automatic adjustment is a part given up."""
    granted: defaultdict[int | None, Decimal] = defaultdict(lambda: ZERO)
    for grant_id, amount in session.execute(select(GrantReceivable.grant_id, GrantReceivable.amount)):
        granted[grant_id] += amount

    given_up: defaultdict[int | None, Decimal] = defaultdict(lambda: ZERO)
    changes = select(GrantReceivable.grant_id, ReceivableAdjustment).join_from(ReceivableAdjustment, GrantReceivable)
    for grant_id, change in session.execute(changes):
        if change.is_automatic:
            given_up[grant_id] -= change.amount
        else:
            granted[grant_id] += change.amount
    return {grant_id: GrantAward(amount, given_up[grant_id]) for grant_id, amount in granted.items() if amount}


def load_grant_income(session: Session) -> list[GrantIncomeRow]:
    """Load what settles a grant or is in the category of grants, oldest first; a bounced cheque is negative."""
    columns = (
        Transaction.id,
        Transaction.payment_id,
        Receivable.grant_id.label("subsidy_id"),
        Transaction.account_id,
        Transaction.booked_on.label("on"),
        Transaction.description,
        func.coalesce(Party.name, Transaction.payer).label("name"),
    )

    of_grants = select(GrantReceivable.id).correlate(None)
    query = (
        select_splits(*columns, func.sum(Split.amount, type_=Cents).label("amount"))
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .outerjoin(Party, Party.id == Transaction.party_id)
        .where(
            Split.receivable_id.in_(of_grants) | (Split.category_id == load_category_id(session, CategoryKey.GRANTS))
        )
        .where(is_booked())
        .group_by(*columns)
        .order_by(Transaction.booked_on, Transaction.id)
    )

    return [
        GrantIncomeRow(
            id=row.id,
            payment_id=row.payment_id,
            subsidy_id=row.subsidy_id,
            account_id=row.account_id,
            on=row.on,
            amount=row.amount,
            name=row.name,
            description=row.description,
        )
        for row in session.execute(query)
    ]


def load_grant_payments(session: Session) -> dict[int | None, list[GrantIncomeRow]]:
    """Load the payments that stand, less their refunds, by grant id; those tied to no grant are under None."""
    totals: dict[tuple[int | None, int], GrantIncomeRow] = {}
    for income in load_grant_income(session):
        key = (income.subsidy_id, income.payment_id or income.id)
        first = totals.get(key)
        totals[key] = replace(first, amount=first.amount + income.amount) if first else income

    payments = defaultdict(list)
    for payment in totals.values():
        if payment.amount:
            payments[payment.subsidy_id].append(payment)
    return payments


def load_year_expenses(session: Session, period: FinancialYear) -> Decimal:
    """Load the total paid for expenses in a financial year, those of an earlier version included."""
    query = (
        select_splits(func.sum(Split.amount, type_=Cents))
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .join(FinanceCategory, FinanceCategory.id == func.coalesce(Split.category_id, Receivable.finance_category_id))
        .where(FinanceCategory.kind == CategoryKind.EXPENSE)
        .where(Transaction.booked_on.between(period.starts_on, period.ends_on))
    )
    return ZERO - (session.scalar(query) or ZERO)


def load_costs(session: Session, row: GrantRow) -> tuple[tuple[GrantExpenseRow, ...], tuple[GrantExpenseRow, ...]]:
    """Load, oldest first, the expenses charged to a grant's action for its years, then those that could be."""
    shares_by_expense: defaultdict[int, list[ExpenseShare]] = defaultdict(list)
    action_names = {}
    for share, name in session.execute(select(ExpenseShare, Task.text).join(Task).order_by(ExpenseShare.id)):
        shares_by_expense[share.expense_id].append(share)
        action_names[share.action_id] = name

    starts_on = row.financial_years.get(row.year_from).starts_on
    category_ids = set(session.scalars(select(FinanceCategory.id).filter_by(kind=CategoryKind.EXPENSE)))
    of_years = select(ExpenseShare.expense_id).where(ExpenseShare.year.between(row.year_from, row.year_to))
    expenses = _load_expenses(session, starts_on, row.closed_on, set(session.scalars(of_years)))

    costs: list[GrantExpenseRow] = []
    other_costs: list[GrantExpenseRow] = []
    for expense in expenses:
        records = shares_by_expense[expense.id]
        booked_year = find_grant_year(row.financial_years, row.year_from, expense.booked_on)
        year = records[0].year if records else min(booked_year, row.year_to)
        if not row.year_from <= year <= row.year_to:
            continue

        parts = _sum_by_category(expense, category_ids)
        cost = _build_expense_row(row, expense, records, action_names, number=len(costs) + 1, year=year, parts=parts)
        if any(record.action_id == row.action_id for record in records):
            costs.append(cost)
        else:
            other_costs.append(cost)
    return tuple(costs), tuple(other_costs)


def _sum_by_category(expense: TransactionRow, category_ids: set[int]) -> dict[int, Decimal]:
    """Return what a transaction spends in each of these categories, as positive amounts."""
    parts: dict[int, Decimal] = {}
    for split in expense.splits:
        if split.category_id is not None and split.category_id in category_ids:
            parts[split.category_id] = parts.get(split.category_id, ZERO) - split.amount
    return parts


def _build_expense_row(
    row: GrantRow,
    expense: TransactionRow,
    records: Sequence[ExpenseShare],
    action_names: Mapping[int, str],
    *,
    number: int,
    year: int,
    parts: dict[int, Decimal],
) -> GrantExpenseRow:
    paid = -expense.share
    percents = [record.percent for record in records]
    shares = tuple(
        ExpenseShareRow(
            action_id=record.action_id, action=action_names[record.action_id], percent=record.percent, charged=amount
        )
        for record, amount in zip(records, split_expense(paid, percents, row.currency), strict=True)
    )
    empty_share = ExpenseShareRow(action_id=row.action_id, action=row.action, percent=0, charged=ZERO)

    return GrantExpenseRow(
        id=expense.id,
        version=expense.version,
        number=number,
        label=expense.description or expense.destinations,
        year=year,
        on=expense.booked_on,
        category=expense.destinations,
        paid=paid,
        parts=parts,
        shares=shares,
        action_share=next((share for share in shares if share.action_id == row.action_id), empty_share),
        overclaimed=compute_overclaimed_amount(paid, percents, row.currency),
    )


def _load_expenses(session: Session, first_on: date, closed_on: date, shared_ids: set[int]) -> list[TransactionRow]:
    """Load, oldest first, the expenses paid during a grant or soon after, and those with these ids."""
    last_on = add_months(closed_on, _LATE_PAYMENT_MONTHS)
    chosen = TransactionFilter(category_kind=CategoryKind.EXPENSE)
    rows = load_transaction_rows(session, replace(chosen, first_on=first_on, last_on=last_on))

    if ids := shared_ids.difference(row.id for row in rows):
        rows += load_transaction_rows(session, replace(chosen, ids=tuple(ids)))
    return sorted((row for row in rows if row.share), key=lambda row: (row.booked_on, row.id))


def load_statement_lines(
    session: Session, row: GrantRow, costs: Sequence[GrantExpenseRow]
) -> tuple[GrantStatementLine, ...]:
    """Load the budget of a grant's action beside its costs, by category, in the order of account numbers."""
    budgets: defaultdict[int, dict[int, Decimal]] = defaultdict(dict)
    query = select(ActionBudget).where(ActionBudget.year.between(row.year_from, row.year_to))
    for budget in session.scalars(query.filter_by(action_id=row.action_id)):
        budgets[budget.category_id][budget.year] = budget.amount

    charged: defaultdict[int, Decimal] = defaultdict(lambda: ZERO)
    for cost in costs:
        running = accumulate(cost.parts.values(), initial=ZERO)  # rounding running totals loses no cent
        totals = (round_half_up(total * cost.action_share.charged / cost.paid, row.currency) for total in running)
        for category_id, (before, after) in zip(cost.parts, pairwise(totals), strict=True):
            charged[category_id] += after - before

    used = select(FinanceCategory).where(FinanceCategory.id.in_([*budgets, *charged]))
    return tuple(
        GrantStatementLine(
            id=category.id,
            label=category.display_name,
            ledger_number=category.ledger_number,
            budgets=budgets[category.id],
            charged=charged[category.id],
        )
        for category in session.scalars(used.order_by(FinanceCategory.ledger_number, FinanceCategory.id))
    )


def load_receipts(session: Session, row: GrantRow) -> Mapping[int, tuple[str, str]]:
    """Load (file name, digest) of the receipts of the expenses charged to a grant's action, by transaction id."""
    query = (
        select(Transaction.id, Transaction.receipt_name, Transaction.receipt_digest)
        .join(ExpenseShare, ExpenseShare.expense_id == Transaction.id)
        .where(ExpenseShare.action_id == row.action_id, ExpenseShare.year.between(row.year_from, row.year_to))
    )
    of_claims = (
        select(Split.transaction_id, Receivable.receipt_name, Receivable.receipt_digest)
        .join(Receivable, Receivable.id == Split.receivable_id)
        .where(Split.transaction_id.in_(query.with_only_columns(Transaction.id)))
    )
    # A payment that has no file of its own takes that of the claim that it settles.
    files = (*session.execute(of_claims), *session.execute(query))
    return {id_: (name, digest) for id_, name, digest in files if digest}

"""Find a period's issues that are still unresolved; a December cheque deposited in January is not one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import (
    load_enabled_features,
    load_financial_years,
    load_first_unlocked_date,
)
from secretariat.features.closing.hookspecs import BALANCE_CHECKS
from secretariat.features.closing.queries.uninvoiced_income import iter_uninvoiced_issues
from secretariat.features.closing.rows import ClosingIssue, ClosingIssueKind, PeriodAccounts
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries import load_unpaid_dues
from secretariat.features.dues.queries.deposits import is_awaiting_deposit
from secretariat.features.dues.queries.marked_dues import load_marks
from secretariat.features.dues.queries.payments import is_undated_by_list
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.queries.accounts import (
    iter_daily_movements,
    load_account_balances,
    load_account_rows,
)
from secretariat.features.ledger.queries.allocations import UNKNOWN_PAYER_ID, load_credits
from secretariat.features.ledger.queries.conditions import is_held
from secretariat.features.ledger.rows.book import AccountRow, TransactionFilter
from secretariat.features.ledger.rules.kinds import LATEST, STATEMENT_ACCOUNT_KINDS, ZERO, AccountKind
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod


def find_closing_issues(session: Session, accounts: PeriodAccounts) -> tuple[ClosingIssue, ...]:
    """Return the issues to resolve before closing a period, most serious first."""
    return (*find_balance_issues(session, accounts.span, accounts.today), *_iter_payment_issues(session, accounts))


def find_balance_issues(session: Session, span: AccountingPeriod, today: date) -> tuple[ClosingIssue, ...]:
    """Return the reasons to doubt the balances of a period, most serious first."""
    issues = list(_iter_account_issues(session, span))
    overdue = select(Payment.amount).where(is_held(), _is_overdue(span, today))
    issues += summarise_amounts(ClosingIssueKind.OVERDUE_CHEQUES, session.scalars(overdue).all())
    issues += _find_marked_dues(session, span)
    issues += iter_uninvoiced_issues(session, span)
    for find_issues in BALANCE_CHECKS.enabled(load_enabled_features(session)):
        issues += find_issues(session, span, today)
    return tuple(sorted(issues, key=_get_rank))


def _is_overdue(span: AccountingPeriod, today: date) -> ColumnElement[bool]:
    """Build the SQL condition that a cheque was to be deposited before today, and by the end of a period."""
    return is_awaiting_deposit(min(span.last_on, today - DAY))


def _get_rank(issue: ClosingIssue) -> int:
    """Rank an issue by its kind; missing and contradictory statements share a rank, to stay grouped by account."""
    kind = ClosingIssueKind.STATEMENT if issue.lack is ClosingIssueKind.DISAGREEING else issue.lack
    return [*ClosingIssueKind].index(kind)


def summarise_amounts(kind: ClosingIssueKind, amounts: Sequence[Decimal]) -> list[ClosingIssue]:
    """Return one issue for amounts of one kind, or none without an amount."""
    if not amounts:
        return []
    spent = -sum((amount for amount in amounts if amount < 0), ZERO)
    return [ClosingIssue(lack=kind, count=len(amounts), amount=sum(amounts, ZERO), spent=spent)]


def _find_marked_dues(session: Session, span: AccountingPeriod) -> list[ClosingIssue]:
    """Find what no payment has yet replaced of a period's dues that were settled before the import."""
    marks = load_marks(session, Due.called_on.between(span.first_on, span.last_on))
    if not marks:
        return []

    year = session.scalar(select(Campaign.year).join(Due).where(Due.id == min(marks)))
    return [
        ClosingIssue(lack=ClosingIssueKind.MARKS, count=len(marks), amount=sum(marks.values(), ZERO), season_year=year)
    ]


def _iter_payment_issues(session: Session, accounts: PeriodAccounts) -> Iterator[ClosingIssue]:
    """Yield the cheques not deposited, the payments from unknown payers, and the debts of members who left."""
    last_on = accounts.span.last_on
    waiting = select(Payment.amount).where(is_awaiting_deposit(LATEST), Payment.booked_on <= last_on)
    yield from summarise_amounts(ClosingIssueKind.CHEQUES, session.scalars(waiting).all())

    held = select(Payment.amount).where(is_held(), Payment.paid_on <= last_on)
    held = held.where(~_is_overdue(accounts.span, accounts.today))
    yield from summarise_amounts(ClosingIssueKind.KEPT, session.scalars(held).all())

    unknown_credits = load_credits(session).get(UNKNOWN_PAYER_ID, ())
    unknown = [credit.amount for credit in unknown_credits if credit.paid_on <= last_on]
    yield from summarise_amounts(ClosingIssueKind.CREDITS, unknown)

    unpaid = load_unpaid_dues(session, accounts.today, Due.called_on <= last_on)
    yield from summarise_amounts(ClosingIssueKind.LEFT, [row.balance for row in unpaid if row.has_left])


def _iter_account_issues(session: Session, span: AccountingPeriod) -> Iterator[ClosingIssue]:
    """Yield the accounts that lack an opening balance, and those that cannot be below zero but are."""
    is_open = span.last_on >= load_first_unlocked_date(session)
    movements: defaultdict[int, defaultdict[date, Decimal]] = defaultdict(lambda: defaultdict(lambda: ZERO))
    for account_id, day, amount in iter_daily_movements(session):
        if span.contains(day):
            movements[account_id][day] += amount

    # Money that a list did not date bears the day of its import, but may have come at any time before.
    for account_id, day, amount in iter_daily_movements(session, is_undated_by_list()):
        if span.contains(day):
            movements[account_id][day] -= amount
            movements[account_id][span.first_on] += amount

    openings = load_account_balances(session, span.day_before, span.last_on)
    for account in load_account_rows(session):
        by_day = movements[account.id]
        balance = openings[account.id]
        needs_opening = account.kind in (*STATEMENT_ACCOUNT_KINDS, AccountKind.CASH)
        if needs_opening and account.opened_on is None and by_day and is_open:
            yield ClosingIssue(lack=ClosingIssueKind.NO_OPENING, account=account.name)

        if account.kind is AccountKind.CASH:
            for day in sorted({span.first_on, *by_day}):
                balance += by_day[day]
                if balance < 0:
                    yield _build_negative_issue(session, ClosingIssueKind.NEGATIVE_CASH, account, day, balance)
                    break
        elif account.kind in (AccountKind.ONLINE, AccountKind.VOUCHERS):
            # Only the last day counts: a refund just after a payout may leave the account below zero for a while.
            balance += sum(by_day.values())
            if balance < 0:
                yield _build_negative_issue(session, ClosingIssueKind.NEGATIVE_ONLINE, account, span.last_on, balance)


def _build_negative_issue(
    session: Session, kind: ClosingIssueKind, account: AccountRow, on: date, balance: Decimal
) -> ClosingIssue:
    year = AccountingPeriod.from_year(load_financial_years(session).find(on))
    transactions = TransactionFilter(first_on=year.first_on, last_on=year.last_on, account_id=account.id)
    return replace(build_balance_issue(kind, account.name, on, balance), transactions=transactions)


def build_balance_issue(kind: ClosingIssueKind, account: str, on: date, amount: Decimal) -> ClosingIssue:
    return ClosingIssue(lack=kind, account=account, days=AccountingPeriod(on, on), amount=amount)

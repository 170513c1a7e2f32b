"""Find a period's issues that are still unresolved; a December cheque deposited in January is not one."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal

from sqlalchemy import exists, func, select
from sqlalchemy.orm import Session

from secretariat.features.closing.hookspecs import CLOSING_CHECKS
from secretariat.features.closing.rows import ClosingIssue, ClosingIssueKind, PeriodAccounts
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries import load_unpaid_dues
from secretariat.features.dues.queries.deposit_slips_and_batches import is_awaiting_deposit
from secretariat.features.ledger.bank_models import BankLine, BankMatch, BankStatement
from secretariat.features.ledger.models import Account, Payment, Transaction
from secretariat.features.ledger.queries.accounts import (
    iter_daily_movements,
    load_account_balances,
    load_account_rows,
)
from secretariat.features.ledger.queries.allocations import is_held, load_credits
from secretariat.features.ledger.rows import AccountRow
from secretariat.features.ledger.rules import LATEST, ZERO, AccountKind
from secretariat.features.ledger.rules.periods import AccountingPeriod

_TRANSIT = timedelta(days=7)
"""Time allowed for a recorded transaction to appear on a statement."""
_BANK_KINDS = (AccountKind.BANK, AccountKind.SAVINGS)


def find_closing_issues(session: Session, accounts: PeriodAccounts) -> tuple[ClosingIssue, ...]:
    """Return the issues to resolve before closing a period, most serious first."""
    issues = [*_iter_account_issues(session, accounts), *_iter_payment_issues(session, accounts)]
    if "bank" in accounts.features:
        issues += _summarise(ClosingIssueKind.LINES, [line.amount for line in accounts.lines if line.is_waiting])
        issues += _iter_unseen_transactions(session, accounts)
    for find_issues in CLOSING_CHECKS.enabled(accounts.features):
        issues += find_issues(session, accounts)
    return tuple(sorted(issues, key=_get_rank))


def _get_rank(issue: ClosingIssue) -> int:
    """Rank an issue by its kind; missing and contradictory statements share a rank, to stay grouped by account."""
    kind = ClosingIssueKind.STATEMENT if issue.lack is ClosingIssueKind.DISAGREEING else issue.lack
    return [*ClosingIssueKind].index(kind)


def _summarise(lack: ClosingIssueKind, amounts: Sequence[Decimal]) -> list[ClosingIssue]:
    """Return one issue for amounts of one kind, or none without an amount."""
    spent = -sum((amount for amount in amounts if amount < 0), ZERO)
    return [ClosingIssue(lack=lack, count=len(amounts), amount=sum(amounts, ZERO), spent=spent)] if amounts else []


def _iter_payment_issues(session: Session, accounts: PeriodAccounts) -> Iterator[ClosingIssue]:
    """Yield the cheques not deposited, the payments from unknown payers, and the debts of members who left."""
    last_on = accounts.span.last_on
    waiting = select(Payment.amount).where(is_awaiting_deposit(LATEST), Payment.booked_on <= last_on)
    yield from _summarise(ClosingIssueKind.CHEQUES, session.scalars(waiting).all())
    held = select(Payment.amount).where(is_held(), Payment.paid_on <= last_on)
    yield from _summarise(ClosingIssueKind.KEPT, session.scalars(held).all())
    unknown = [credit.amount for credit in load_credits(session).get(0, ()) if credit.paid_on <= last_on]
    yield from _summarise(ClosingIssueKind.CREDITS, unknown)
    unpaid = load_unpaid_dues(session, accounts.today, Due.called_on <= last_on)
    yield from _summarise(ClosingIssueKind.LEFT, [row.balance for row in unpaid if row.has_left])


def _iter_account_issues(session: Session, accounts: PeriodAccounts) -> Iterator[ClosingIssue]:
    """Yield the accounts that lack an opening balance, the cash boxes below zero, and the wrong bank balances."""
    span = accounts.span
    movements: defaultdict[int, defaultdict[date, Decimal]] = defaultdict(lambda: defaultdict(lambda: ZERO))
    for account_id, day, amount in iter_daily_movements(session):
        if span.contains(day):
            movements[account_id][day] += amount
    openings = load_account_balances(session, span.day_before, span.last_on)
    for account in load_account_rows(session):
        by_day, opening = movements[account.id], openings[account.id]
        if account.opened_on is None and account.kind in (*_BANK_KINDS, AccountKind.CASH):
            if by_day and accounts.locking is None:
                yield ClosingIssue(lack=ClosingIssueKind.NO_OPENING, account=account.name)
        elif account.kind is AccountKind.CASH:
            balance = opening
            for day in sorted({span.first_on, *by_day}):
                if (balance := balance + by_day[day]) < 0:
                    yield _build_balance_issue(ClosingIssueKind.NEGATIVE_CASH, account, day, balance)
                    break
        elif account.kind in _BANK_KINDS and (stated := _load_expected_balance(session, account.id, span)):
            on, expected = stated
            if difference := sum((amount for day, amount in by_day.items() if day <= on), opening) - expected:
                yield _build_balance_issue(ClosingIssueKind.BANK_DIFFERENCE, account, on, difference)


def _build_balance_issue(lack: ClosingIssueKind, account: AccountRow, on: date, amount: Decimal) -> ClosingIssue:
    return ClosingIssue(lack=lack, account=account.name, days=AccountingPeriod(on, on), amount=amount)


def _load_expected_balance(session: Session, account_id: int, span: AccountingPeriod) -> tuple[date, Decimal] | None:
    """Load the date of a period's last stated balance, and what the book should hold then.

    Transactions that the bank dates on the other side of that day are allowed for. Returns None without a stated
    balance, or while a line of the period up to that day is unexplained, which is an issue of its own.
    """
    closing_on = func.coalesce(BankStatement.closing_on, BankStatement.last_on)
    stated = select(closing_on, BankStatement.closing).where(
        BankStatement.account_id == account_id, BankStatement.closing.is_not(None), closing_on.between(*span)
    )
    if (row := session.execute(stated.order_by(closing_on.desc(), BankStatement.id.desc()).limit(1)).first()) is None:
        return None
    on, closing, is_of_account = row[0], row[1] or ZERO, BankLine.account_id == account_id
    is_waiting = BankLine.booked_on.between(span.first_on, on) & ~exists().where(BankMatch.line_id == BankLine.id)
    if session.scalar(select(BankLine.id).where(is_of_account, is_waiting).limit(1)):
        return None
    matched = select(BankMatch.transaction_id).join(BankLine).where(is_of_account)
    early = Transaction.id.in_(matched.where(BankLine.booked_on > on)) & (Transaction.booked_on <= on)
    late = Transaction.id.in_(matched.where(BankLine.booked_on <= on)) & (Transaction.booked_on > on)
    for id_, day, amount in iter_daily_movements(session, early | late):
        if id_ == account_id:
            closing += amount if day <= on else -amount
    return on, closing


def _iter_unseen_transactions(session: Session, accounts: PeriodAccounts) -> Iterator[ClosingIssue]:
    """Yield an issue for the transactions that imported statements should show, and that equal no unexplained line."""
    covered = select(BankLine.account_id, func.min(BankLine.booked_on), func.max(BankLine.booked_on))
    covered = covered.join(Account).where(Account.kind.in_(_BANK_KINDS)).group_by(BankLine.account_id)
    unticked = select(Transaction.amount).where(~Transaction.is_cleared, Transaction.booked_on.between(*accounts.span))
    amounts = Counter[Decimal]()
    for account_id, first_on, last_on in session.execute(covered).all():
        is_overdue = Transaction.booked_on.between(first_on, last_on - _TRANSIT)
        amounts.update(session.scalars(unticked.where(Transaction.account_id == account_id, is_overdue)))
    amounts -= Counter(line.amount for line in accounts.lines if line.is_waiting)
    yield from _summarise(ClosingIssueKind.UNSEEN, list(amounts.elements()))

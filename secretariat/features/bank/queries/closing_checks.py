"""Find the statements that a period lacks, and what its reconciliation leaves unexplained."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import date, timedelta

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.features.bank.queries.reconciliation import load_reconciliations
from secretariat.features.bank.queries.statements import iter_statement_issues, load_bank_accounts, load_bank_statements
from secretariat.features.bank.rows import StatementRow
from secretariat.features.bank.rules.statement_checks import FindingKind, StatementFinding, find_opening_balance
from secretariat.features.closing.queries.closing_checks import build_balance_issue, summarise_amounts
from secretariat.features.closing.queries.period_lists import list_period_bank_lines
from secretariat.features.closing.rows import ClosingIssue, ClosingIssueKind
from secretariat.features.dues.queries.deposits import is_undeposited
from secretariat.features.ledger.bank_models import BankStatement
from secretariat.features.ledger.models import Account, DepositSlip, Payment, Transaction
from secretariat.features.ledger.queries.accounts import iter_daily_movements
from secretariat.features.ledger.rules.kinds import AccountKind
from secretariat.features.ledger.rules.periods import DAY, AccountingPeriod

_QUIET_DAYS = timedelta(days=7)
"""A bank file runs from its first transaction to its last, so this many days around it may simply have had none."""
_STATEMENT_DELAY = timedelta(days=40)
"""Time allowed for the statement of the current month to arrive."""
_DEPOSIT_DELAY = timedelta(days=60)
"""Time allowed for a member's cheque to reach the bank."""


def _iter_period_statement_issues(session: Session, span: AccountingPeriod, today: date) -> Iterator[ClosingIssue]:
    """Yield a period's missing and contradictory statements, for each account known by its end."""
    all_findings = list(iter_statement_issues(session))
    for account in load_bank_accounts(session):
        statements = load_bank_statements(session, account.id)
        if account.is_online or not _start_by(statements, span.last_on):
            continue

        findings = [item.finding for item in all_findings if item.account.id == account.id]
        for finding in findings:
            is_in_period = finding.first_on <= span.last_on and finding.last_on >= span.first_on
            if finding.kind is FindingKind.DIFFERENT and is_in_period:
                days = AccountingPeriod(finding.first_on, finding.last_on)
                yield ClosingIssue(lack=ClosingIssueKind.DISAGREEING, days=days, account=account.name)

        for gap in _find_gaps(session, statements, findings, span, today):
            within = AccountingPeriod(max(gap.first_on, span.first_on), min(gap.last_on, span.last_on))
            if within.first_on <= within.last_on:
                yield ClosingIssue(lack=ClosingIssueKind.STATEMENT, days=within, account=account.name)


def _start_by(statements: Sequence[StatementRow], day: date) -> bool:
    """Return whether the first of an account's statements starts on or before a day."""
    return bool(statements) and statements[0].first_on <= day


def _find_gaps(
    session: Session,
    statements: Sequence[StatementRow],
    findings: Sequence[StatementFinding],
    span: AccountingPeriod,
    today: date,
) -> list[AccountingPeriod]:
    """Return the days missing before, between and after one account's statements; they may exceed the period."""
    gaps = []
    first = statements[0]
    account = session.get_one(Account, first.account_id)
    # From an opening balance that leads to the bank's last one, days without lines had no transactions.
    reconciliation = load_reconciliations(session).get(account.id)
    is_proven = reconciliation is not None and reconciliation.has_two_balances and reconciliation.difference == 0

    covered_from = first.first_on
    if account.opened_on and (is_proven or find_opening_balance(first) == (first.first_on, account.opening_balance)):
        covered_from = min(account.opened_on, first.first_on)
    if covered_from - span.first_on > _QUIET_DAYS:
        gaps.append(AccountingPeriod(span.first_on, covered_from - DAY))

    for finding in findings:
        if finding.kind is not FindingKind.DIFFERENT:
            gaps.append(AccountingPeriod(finding.first_on, finding.last_on))

    reached = max(statement.last_on for statement in statements)
    balance_dates = sorted(
        statement.closing_on or statement.last_on for statement in statements if statement.closing is not None
    )
    # Two balances prove that nothing moved until the later one.
    if balance_dates and (is_proven or balance_dates[0] <= reached) and not findings:
        reached = max(reached, balance_dates[-1])

    is_expected = span.last_on < today or today - reached > _STATEMENT_DELAY
    if is_expected and reached < span.last_on and not _is_quiet_end(session, first.account_id, reached, span):
        gaps.append(AccountingPeriod(reached + DAY, today))
    return gaps


def _is_quiet_end(session: Session, account_id: int, reached: date, span: AccountingPeriod) -> bool:
    """Return whether the statements stop just before a period's end, and the ledger has nothing in between."""
    if span.last_on - reached > _QUIET_DAYS:
        return False
    movements = iter_daily_movements(session, Transaction.booked_on.between(reached + DAY, span.last_on))
    return all(moved_id != account_id for moved_id, _day, _amount in movements)


def _iter_no_statement_issue(session: Session, span: AccountingPeriod) -> Iterator[ClosingIssue]:
    """Yield an issue if a bank transaction is not ticked and no statement starts by the end of the period."""
    unticked = select(Transaction.id).join(Account).where(Account.kind == AccountKind.BANK, ~Transaction.is_cleared)
    if session.scalar(unticked.where(Transaction.booked_on.between(*span)).limit(1)):
        statements_by_account = (
            load_bank_statements(session, account.id)
            for account in load_bank_accounts(session)
            if not account.is_online
        )
        if not any(_start_by(statements, span.last_on) for statements in statements_by_account):
            yield ClosingIssue(lack=ClosingIssueKind.NO_STATEMENT)


def _iter_reconciliation_issues(session: Session, span: AccountingPeriod) -> Iterator[ClosingIssue]:
    waiting = [line for line in list_period_bank_lines(session, span) if line.is_waiting]
    yield from summarise_amounts(ClosingIssueKind.LINES, [line.amount for line in waiting])

    for reconciliation in load_reconciliations(session, span.last_on).values():
        overdue = [item.amount for item in reconciliation.overdue if span.contains(item.booked_on)]
        yield from summarise_amounts(ClosingIssueKind.UNSEEN, overdue)

        on = reconciliation.on
        is_under_way = any(line.account == reconciliation.account and line.on <= on for line in waiting)
        if reconciliation.difference and span.contains(on) and not is_under_way:
            yield build_balance_issue(
                ClosingIssueKind.BANK_DIFFERENCE, reconciliation.account, on, reconciliation.difference
            )


def _find_overdue_cheques(session: Session, span: AccountingPeriod) -> list[ClosingIssue]:
    """Find old unmatched cheques, whose deposit may have been classed as other income."""
    covered_until = select(func.max(BankStatement.last_on)).join(Account).where(Account.kind == AccountKind.BANK)
    last_on = session.scalar(covered_until)
    if last_on is None:
        return []

    # A slip that was made late may have kept the day of typing.
    later_slip_ids = select(DepositSlip.id).where(DepositSlip.paid_on > span.last_on, ~DepositSlip.is_cleared)
    overdue = select(Payment.amount).where(
        is_undeposited() | Payment.slip_id.in_(later_slip_ids.correlate(None)),
        Payment.deposit_from <= last_on - _DEPOSIT_DELAY,
        Payment.booked_on.between(*span),
    )
    return summarise_amounts(ClosingIssueKind.UNSEEN_CHEQUES, session.scalars(overdue).all())


def find_bank_issues(session: Session, span: AccountingPeriod, today: date) -> list[ClosingIssue]:
    """Return the warnings of the bank page that concern a period."""
    return [
        *_iter_no_statement_issue(session, span),
        *_iter_period_statement_issues(session, span, today),
        *_iter_reconciliation_issues(session, span),
        *_find_overdue_cheques(session, span),
    ]

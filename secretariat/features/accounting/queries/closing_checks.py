"""Find a period's issues that are still unresolved; a December cheque deposited in January is not one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal

from sqlalchemy.orm import Session

from secretariat.features.accounting.hookspecs import CLOSING_CHECKS
from secretariat.features.accounting.queries.money_history import MoneyHistory
from secretariat.features.accounting.rows import ClosingIssue, ClosingIssueKind, PeriodAccounts
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries import load_unpaid_dues
from secretariat.features.dues.queries.deposit_slips_and_batches import load_held_cheques
from secretariat.features.finance.rules import LATEST, ZERO
from secretariat.features.finance.rules.periods import AccountingPeriod


def _collect_open_amounts(
    session: Session, history: MoneyHistory, span: AccountingPeriod, today: date
) -> dict[ClosingIssueKind, list[Decimal]]:
    """Return the amounts of cheques not deposited, of unused credits, and of the debts of members who left."""
    received = [payment for payment in history.payments.values() if payment.amount_on(span.last_on)]
    in_hand = [payment for payment in received if payment.held_in is LedgerAccount.CHEQUES and payment.banking is None]
    return {
        ClosingIssueKind.CHEQUES: [cheque.amount for cheque in in_hand if cheque.amount_on(LATEST) or cheque.refunds],
        ClosingIssueKind.KEPT: [
            cheque.amount for cheque in load_held_cheques(session) if cheque.paid_on <= span.last_on
        ],
        ClosingIssueKind.CREDITS: [
            min(payment.credit_on(span.last_on), payment.credit_on(LATEST)) for payment in received
        ],
        ClosingIssueKind.LEFT: [
            row.balance for row in load_unpaid_dues(session, today, Due.called_on <= span.last_on) if row.has_left
        ],
    }


def build_closing_issue(
    lack: ClosingIssueKind, amounts: Sequence[Decimal], pieces: tuple[str, ...] = ()
) -> ClosingIssue:
    """Summarise amounts of one kind; ``pieces`` are their payment numbers."""
    spent = -sum((amount for amount in amounts if amount < 0), ZERO)
    return ClosingIssue(lack=lack, count=len(amounts), amount=sum(amounts, ZERO), spent=spent, pieces=pieces)


def iter_amount_issues(amounts_by_kind: Mapping[ClosingIssueKind, Sequence[Decimal]]) -> Iterator[ClosingIssue]:
    """Yield an issue for each kind that has an amount other than zero."""
    for kind, amounts in amounts_by_kind.items():
        if nonzero := [amount for amount in amounts if amount]:
            yield build_closing_issue(kind, nonzero)


def find_closing_issues(session: Session, history: MoneyHistory, accounts: PeriodAccounts) -> tuple[ClosingIssue, ...]:
    """Return the issues to resolve before closing a period, most serious first."""
    issues = list(iter_amount_issues(_collect_open_amounts(session, history, accounts.span, accounts.today)))
    for find_issues in CLOSING_CHECKS.enabled(accounts.features):
        issues += find_issues(session, history, accounts)
    return tuple(sorted(issues, key=_get_rank))


def _get_rank(issue: ClosingIssue) -> int:
    """Rank an issue by its kind; missing and contradictory statements share a rank, to stay grouped by account."""
    kind = ClosingIssueKind.STATEMENT if issue.lack is ClosingIssueKind.DISAGREEING else issue.lack
    return [*ClosingIssueKind].index(kind)

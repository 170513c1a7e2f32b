"""Check the accounts of a period against the bank statements."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Container, Iterator, Sequence
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

from sqlalchemy.orm import Session

from secretariat.core.text_normalization import normalize
from secretariat.features.accounting.queries.closing_checks import build_closing_issue, iter_amount_issues
from secretariat.features.accounting.queries.money_history import MoneyHistory
from secretariat.features.accounting.rows import ClosingIssue, ClosingIssueKind, PeriodAccounts
from secretariat.features.accounting.rules.bank_lines import MatchKind
from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.accounting.rules.journal_entries import AccountingEntry, BankLineHistory, RecordedMovement
from secretariat.features.bank import queries as bank
from secretariat.features.bank.queries.reconciliation_lines import find_already_recorded_lines
from secretariat.features.bank.rules import FindingKind
from secretariat.features.bank.rules.line_text_parsing import BOUNCE_PATTERN
from secretariat.features.finance.rules import LATEST, ZERO, PaymentMethod
from secretariat.features.finance.rules.periods import DAY, AccountingPeriod


def compute_bank_discrepancy(
    entries: Sequence[AccountingEntry],
    lines: Collection[BankLineHistory],
    unmatched: Sequence[RecordedMovement],
    span: AccountingPeriod,
) -> Decimal:
    """Return a period's bank movement in the entries minus that in the statements, excluding transit.

    Correcting an amount that an earlier locked period counted twice is not a discrepancy.
    """
    in_entries = sum((entry.net_amount(LedgerAccount.BANK) for entry in entries if span.contains(entry.on)), ZERO)
    in_statements = sum(
        (line.amount for line in lines if line.account is LedgerAccount.BANK and span.contains(line.on)), ZERO
    )
    before = [
        *unmatched,
        *(movement for line in lines if line.is_unmatched_on(span.day_before) for movement in line.movements),
    ]
    coming = (line for line in lines if line.is_unmatched_on(span.last_on))
    after = [
        *unmatched,
        *(movement for line in coming if not _is_on_statement(line, span.last_on) for movement in line.movements),
    ]
    return (
        in_entries
        - in_statements
        - _sum_bank_movements(after, span.last_on)
        + _sum_bank_movements(before, span.day_before)
    )


def _is_on_statement(line: BankLineHistory, on: date) -> bool:
    return line.account is LedgerAccount.BANK and line.on <= on


def _sum_bank_movements(movements: Sequence[RecordedMovement], on: date) -> Decimal:
    return sum(
        (
            movement.amount
            for movement in movements
            if movement.account is LedgerAccount.BANK and movement.is_effective_on(on)
        ),
        ZERO,
    )


_START_TOLERANCE = timedelta(days=7)
"""A bank file starts at its first transaction, so this many earlier days may simply have had none."""
_TRANSIT = timedelta(days=7)
"""Time allowed for a recorded payment to appear on a statement."""
_STATEMENT_DELAY = timedelta(days=40)
"""Time allowed for the statement of the current month to arrive."""


def _collect_unmatched_lines(
    session: Session, history: MoneyHistory, span: AccountingPeriod
) -> dict[ClosingIssueKind, list[Decimal]]:
    """Return the amounts of the period's unmatched bank lines: those already typed, bounced payments, and the rest."""
    unmatched = [row for line_id, row in history.line_rows.items() if line_id not in history.matches]
    unmatched = [row for row in unmatched if span.contains(history.lines[row.id].on)]
    typed_ids = find_already_recorded_lines(session) if unmatched else set()
    amounts: dict[ClosingIssueKind, list[Decimal]] = {
        ClosingIssueKind.TWICE: [],
        ClosingIssueKind.BOUNCES: [],
        ClosingIssueKind.LINES: [],
    }
    for row in unmatched:
        if row.id in typed_ids:
            amounts[ClosingIssueKind.TWICE].append(row.amount)
        elif row.amount < 0 and BOUNCE_PATTERN.search(normalize(row.text)):
            amounts[ClosingIssueKind.BOUNCES].append(-row.amount)
        else:
            amounts[ClosingIssueKind.LINES].append(row.amount)
    return amounts


def _collect_late_lines(history: MoneyHistory, span: AccountingPeriod) -> dict[ClosingIssueKind, list[Decimal]]:
    """Return the amounts of the period's bank lines that enter the accounts, or are explained, only after its end."""
    late = [row for line_id, row in history.line_rows.items() if history.lines[line_id].on > span.last_on]
    matched_lines = [line for line in history.lines.values() if line.matched_on and span.contains(line.on)]
    return {
        ClosingIssueKind.LATE_LINES: [row.amount for row in late if span.contains(row.booked_on)],
        ClosingIssueKind.LATER: [
            line.amount
            if line.is_unmatched_on(span.last_on)
            else sum(
                (movement.amount for movement in line.movements if not movement.is_effective_on(span.last_on)), ZERO
            )
            for line in matched_lines
        ],
    }


def _collect_unmatched_deposit_slips(
    history: MoneyHistory, span: AccountingPeriod, matched_ids: Container[int | None]
) -> list[Decimal]:
    """Return the totals of the period's unmatched deposit slips, up to the date of the last imported bank line."""
    last_booked_on = max((row.booked_on for row in history.line_rows.values() if not row.is_online), default=date.min)
    return [
        row.total
        for slip_id, row in history.deposit_slip_rows.items()
        if slip_id not in matched_ids and span.contains(row.deposited_on) and row.deposited_on <= last_booked_on
    ]


def _find_missing_from_statements(
    history: MoneyHistory, span: AccountingPeriod, missing: Sequence[AccountingPeriod | None], reported: Container[str]
) -> Iterator[ClosingIssue]:
    """Yield an issue for payments and refunds overdue on the statements and equal to no unmatched line."""
    if not (days := [row.booked_on for row in history.line_rows.values() if not row.is_online]):
        return
    covered = AccountingPeriod(max(days[0], span.first_on), days[-1] - _TRANSIT)
    unmatched_amounts = Counter(row.amount for id_, row in history.line_rows.items() if id_ not in history.matches)
    net: dict[str, Decimal] = {}
    overdue: set[str] = set()
    for movement in history.unmatched:
        if (
            movement.account is LedgerAccount.BANK
            and movement.on
            and movement.on <= span.last_on
            and movement.piece not in reported
        ):
            net[movement.piece] = net.get(movement.piece, ZERO) + movement.amount
            if covered.contains(movement.on) and not any(hole and hole.contains(movement.on) for hole in missing):
                unmatched_amounts[movement.amount] -= 1
                overdue.update([movement.piece] if unmatched_amounts[movement.amount] < 0 else ())
    if pieces := tuple(sorted(piece for piece in overdue if net[piece])):
        yield build_closing_issue(ClosingIssueKind.UNSEEN, [net[piece] for piece in pieces], pieces)


def _check_has_statement(session: Session, history: MoneyHistory, span: AccountingPeriod) -> Iterator[ClosingIssue]:
    """Yield an issue if there are non-cash payments but no statement starts by the end of the period."""
    if any(
        span.contains(row.paid_on) and row.method is not PaymentMethod.CASH for row in history.payment_rows.values()
    ):
        statements_by_account = (
            bank.load_bank_statements(session, account.id)
            for account in bank.load_bank_accounts(session)
            if not account.is_online
        )
        if not any(statements and statements[0].first_on <= span.last_on for statements in statements_by_account):
            yield ClosingIssue(lack=ClosingIssueKind.NO_STATEMENT)


def _iter_cancelled_still_at_bank(history: MoneyHistory, slip_ids: Container[int | None]) -> Iterator[Any]:
    """Yield the cancelled payments that have an incoming bank line but no outgoing one."""
    kinds = {(match.payment_id, match.kind) for matches in history.matches.values() for match in matches}
    for id_, row in history.payment_rows.items():
        has_receipt = (id_, MatchKind.PAYMENT) in kinds or (row.slip_id is not None and row.slip_id in slip_ids)
        has_reversal = (id_, MatchKind.BOUNCE) in kinds or (id_, MatchKind.REFUND) in kinds
        if row.cancelled_on is not None and has_receipt and not has_reversal:
            yield row


def _find_statement_issues(session: Session, span: AccountingPeriod, today: date) -> Iterator[ClosingIssue]:
    """Yield a period's missing and contradictory statements, for each account known by its end."""
    all_findings = list(bank.iter_statement_issues(session))
    for account in bank.load_bank_accounts(session):
        statements = bank.load_bank_statements(session, account.id)
        if account.is_online or not statements or statements[0].first_on > span.last_on:
            continue
        account_findings = [item.finding for item in all_findings if item.account.id == account.id]
        days = [
            AccountingPeriod(finding.first_on, finding.last_on)
            for finding in account_findings
            if finding.kind is not FindingKind.DIFFERENT
        ]
        for finding in account_findings:
            if (
                finding.kind is FindingKind.DIFFERENT
                and finding.first_on <= span.last_on
                and finding.last_on >= span.first_on
            ):
                yield ClosingIssue(
                    lack=ClosingIssueKind.DISAGREEING,
                    days=AccountingPeriod(finding.first_on, finding.last_on),
                    account=account.name,
                )
        if statements[0].first_on - span.first_on > _START_TOLERANCE:
            days.insert(0, AccountingPeriod(span.first_on, statements[0].first_on - DAY))
        reached = max(statement.last_on for statement in statements)
        closed = sorted(
            statement.closing_on or statement.last_on for statement in statements if statement.closing is not None
        )
        if (
            closed and closed[0] <= reached and not account_findings
        ):  # two balances prove that nothing moved until the later one
            reached = max(reached, closed[-1])
        if span.last_on < today or today - reached > _STATEMENT_DELAY:
            days.append(AccountingPeriod(reached + DAY, today))
        for first_on, last_on in days:
            within = AccountingPeriod(max(first_on, span.first_on), min(last_on, span.last_on))
            if within.first_on <= within.last_on:
                yield ClosingIssue(lack=ClosingIssueKind.STATEMENT, days=within, account=account.name)


def find_bank_issues(session: Session, history: MoneyHistory, accounts: PeriodAccounts) -> list[ClosingIssue]:
    """Return what is missing from a period's statements, and where they disagree with its accounts."""
    span = accounts.span
    matched_slip_ids = {match.slip_id for matches in history.matches.values() for match in matches}
    unmatched_slips = _collect_unmatched_deposit_slips(history, span, matched_slip_ids) if accounts.lines else []
    money_gaps = list(
        iter_amount_issues(
            {
                **_collect_unmatched_lines(session, history, span),
                **_collect_late_lines(history, span),
                ClosingIssueKind.SLIPS: unmatched_slips,
            }
        )
    )
    cancelled = [
        row for row in _iter_cancelled_still_at_bank(history, matched_slip_ids) if span.contains(row.cancelled_on)
    ]
    if cancelled:
        unrefunded = [row.amount - history.payments[row.id].refunded_by(LATEST) for row in cancelled]
        money_gaps.append(
            build_closing_issue(ClosingIssueKind.GONE_BACK, unrefunded, tuple(row.number for row in cancelled))
        )
    statement_gaps = list(_find_statement_issues(session, span, accounts.today))
    missing_periods = [gap.days for gap in statement_gaps if gap.lack is ClosingIssueKind.STATEMENT]
    checked_numbers = {row.number for row in (*history.deposit_slip_rows.values(), *cancelled)}
    money_gaps += _find_missing_from_statements(history, span, missing_periods, checked_numbers)
    if difference := compute_bank_discrepancy(accounts.entries, history.lines.values(), history.unmatched, span):
        money_gaps.append(ClosingIssue(lack=ClosingIssueKind.BANK_DIFFERENCE, amount=difference))
    return [*_check_has_statement(session, history, span), *statement_gaps, *money_gaps]

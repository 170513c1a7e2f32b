"""Compare the ledger's bank account with the statements; only money in transit should differ."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from datetime import date
from decimal import Decimal

from secretariat.features.accounting.rules.chart_of_accounts import LedgerAccount
from secretariat.features.accounting.rules.journal_entries import AccountingEntry, BankLineHistory, RecordedMovement
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.dues.rules import ZERO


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

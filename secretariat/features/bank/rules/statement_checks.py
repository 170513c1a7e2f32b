"""Compare account numbers, and check that bank statements are continuous and consistent."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from itertools import pairwise
from typing import Protocol

_MIN_NUMBER_LENGTH = 6
_MAX_INACTIVITY = timedelta(days=31)
"""Longest plausible time without transactions. Without balances, a longer interval is reported as a gap."""
_COMMON_TEXT = """
    achat avis bancaire carte cheque cheques commission compte emis facture faveur frais inst instantane numero
    operation paiement par prelevement prlv recu reference remise retrait sepa transfer transfert versement vir virement
    virements votre
"""
COMMON_BANK_WORDS = frozenset(_COMMON_TEXT.split())
"""Generic words that all banks use in transaction texts."""


class FindingKind(enum.StrEnum):
    """List the kinds of issues found in bank statements."""

    GAP = "gap"
    """Days or money missing between two statements."""
    SUM = "sum"
    """A file whose lines do not lead from its opening balance to its closing balance."""
    DIFFERENT = "different"
    """Files that disagree on the same dates, one being truncated or reworded, so that a line is duplicated."""


@dataclass(frozen=True, slots=True, kw_only=True)
class StatementFinding:
    """Describe an issue in bank statements: its date range and, if balances are known, the amount."""

    kind: FindingKind
    first_on: date
    last_on: date
    amount: Decimal | None = None


class StatementSummary(Protocol):
    """Describe the period, total and balances of a statement."""

    @property
    def first_on(self) -> date: ...
    @property
    def last_on(self) -> date: ...
    @property
    def total(self) -> Decimal: ...
    @property
    def opening(self) -> Decimal | None: ...
    @property
    def closing(self) -> Decimal | None: ...
    @property
    def closing_on(self) -> date | None: ...


def is_same_account(one: str, other: str) -> bool:
    """Return whether two numbers identify the same account; each may be an IBAN, a part of one, or masked."""
    short, long = sorted((re.sub(r"[^0-9A-Z]", "", number.upper()) for number in (one, other)), key=len)
    if "*" in one + other:  # masked: only the last digits are known, and an IBAN adds a two-digit key
        end = min((number.rpartition("*")[2] for number in (one, other) if "*" in number), key=len)
        return len(end) > 2 and all(number.endswith(end) or number[:-2].endswith(end) for number in (one, other))
    return short == long or (len(short) >= _MIN_NUMBER_LENGTH and short in long)


def find_statement_gaps(
    statements: Sequence[StatementSummary], sums: Mapping[date, Decimal]
) -> Iterator[StatementFinding]:
    """Yield the gaps and balance mismatches in an account's statements.

    ``sums`` holds the total of the account's lines by date.
    """
    period_findings = list(_find_period_gaps(statements, sums))
    yield from period_findings
    closed = sorted(
        (statement.closing_on or statement.last_on, statement.closing, _has_period_end_balance(statement))
        for statement in statements
        if statement.closing is not None
    )
    for (first, before, is_end), (last, after, is_end_too) in pairwise(closed):
        if not (is_end and is_end_too) and not any(
            first <= finding.last_on and finding.first_on <= last for finding in period_findings
        ):
            # A balance taken on the download date may lack that day's later transactions.
            difference = after - before - sum(amount for day, amount in sums.items() if first < day <= last)
            if difference not in {a - b for a in (0, sums.get(first, 0)) for b in (0, sums.get(last, 0))}:
                yield _build_gap(last, last, difference)


def _find_period_gaps(
    statements: Sequence[StatementSummary], sums: Mapping[date, Decimal]
) -> Iterator[StatementFinding]:
    previous: StatementSummary | None = None
    covered_until: date | None = None
    for current in sorted(statements, key=lambda statement: (statement.first_on, statement.last_on)):
        if current.opening is not None and current.closing is not None and _has_period_end_balance(current):
            difference = current.closing - current.opening - current.total
            if difference:
                yield StatementFinding(
                    kind=FindingKind.SUM, first_on=current.first_on, last_on=current.last_on, amount=difference
                )
        opening = _compute_opening_balance(current)
        if previous is not None and opening is not None:
            expected = (_compute_opening_balance(previous) or Decimal(0)) + sum(
                (amount for day, amount in sums.items() if previous.first_on <= day < current.first_on), Decimal(0)
            )
            if opening not in (expected, _compute_closing_balance(previous)):
                yield _build_gap(
                    covered_until or previous.last_on,
                    current.first_on,
                    opening - (_compute_closing_balance(previous) or expected),
                )
        elif covered_until is not None and current.first_on - covered_until > _MAX_INACTIVITY:
            yield _build_gap(covered_until, current.first_on)
        previous = current if opening is not None else previous
        covered_until = max(covered_until or current.last_on, current.last_on)


def find_statement_contradictions(
    statements: Sequence[StatementSummary], sums: Mapping[date, Decimal]
) -> Iterator[StatementFinding]:
    """Yield the periods covered by several files whose stored lines add up to none of the files' totals."""
    for first, last in sorted({(statement.first_on, statement.last_on) for statement in statements}):
        overlapping = [
            statement for statement in statements if statement.first_on <= last and statement.last_on >= first
        ]
        if (
            first < last
            and len(overlapping) > 1
            and all(first <= statement.first_on and statement.last_on <= last for statement in overlapping)
        ):
            total = sum(amount for day, amount in sums.items() if first <= day <= last)
            if all(statement.total != total for statement in overlapping):
                yield StatementFinding(kind=FindingKind.DIFFERENT, first_on=first, last_on=last)


def _build_gap(after: date, before: date, amount: Decimal | None = None) -> StatementFinding:
    """Build a gap for the dates strictly between two dates, or for the later one if there are none."""
    one_day = timedelta(days=1)
    first, last = (after + one_day, before - one_day) if before - after > one_day else (before, before)
    return StatementFinding(kind=FindingKind.GAP, first_on=first, last_on=last, amount=amount)


def _has_period_end_balance(statement: StatementSummary) -> bool:
    """Return whether the closing balance is that of the period's end rather than of a later download date."""
    return statement.closing_on is None or statement.closing_on <= statement.last_on


def _compute_opening_balance(statement: StatementSummary) -> Decimal | None:
    if statement.opening is not None:
        return statement.opening
    if statement.closing is not None and _has_period_end_balance(statement):
        return statement.closing - statement.total
    return None


def find_opening_balance(statement: StatementSummary) -> tuple[date, Decimal] | None:
    """Return the earliest date on whose morning a statement gives the account's balance, with that balance."""
    if (opening := _compute_opening_balance(statement)) is not None:
        return statement.first_on, opening
    if statement.closing is None or statement.closing_on is None:
        return None
    return statement.closing_on + timedelta(days=1), statement.closing


def _compute_closing_balance(statement: StatementSummary) -> Decimal | None:
    if statement.closing is not None and _has_period_end_balance(statement):
        return statement.closing
    return statement.opening + statement.total if statement.opening is not None else None

"""Read the amount columns of a statement and check them against its running balance."""

from __future__ import annotations

import enum
from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from itertools import pairwise
from typing import NamedTuple

from secretariat.formats.cell_readers import is_empty_cell
from secretariat.formats.statements.cell_parsing import parse_amount_cell


class AmountDirection(enum.Enum):
    """The meaning of the amounts of a column, which decides their sign."""

    SIGNED = enum.auto()  # the file's signs are right
    CREDIT = enum.auto()  # money received; the file's signs are kept
    DEBIT = enum.auto()  # money spent; always negative
    DEDUCTED = enum.auto()  # fees; the file's signs are reversed


class AmountColumn(NamedTuple):
    """An amount column of a statement. ``mark`` is its decimal mark."""

    position: int
    mark: str
    direction: AmountDirection = AmountDirection.SIGNED

    def read(self, cells: Sequence[str]) -> int | None:
        """Return a row's signed amount in hundredths: 0 for an empty cell or a dash, None if unreadable."""
        if self.position >= len(cells) or not cells[self.position]:
            return 0
        amount = parse_amount_cell(cells[self.position], self.mark)
        if amount is None:
            return 0 if is_empty_cell(cells[self.position]) else None
        if self.direction is AmountDirection.DEBIT:
            return -abs(amount)
        if self.direction is AmountDirection.DEDUCTED:
            return -amount
        return amount


AmountColumns = Sequence[AmountColumn]


class NumericColumn(NamedTuple):
    """The parsed amounts of a column, one per row."""

    position: int
    mark: str
    values: list[int | None]

    def as_amount_column(self, direction: AmountDirection = AmountDirection.SIGNED) -> AmountColumn:
        return AmountColumn(self.position, self.mark, direction)

    def as_fee_column(self) -> AmountColumn:
        """Return this column as fees to deduct, whichever sign the file uses for them."""
        positive_count = sum(1 for value in self.values if value and value > 0)
        negative_count = sum(1 for value in self.values if value and value < 0)
        if positive_count >= negative_count:
            return self.as_amount_column(AmountDirection.DEDUCTED)
        return self.as_amount_column()


def sum_amount_columns(columns: AmountColumns, cells: Sequence[str]) -> int | None:
    """Return the sum of a row's amount columns in hundredths; None if a cell is unreadable."""
    amounts = [column.read(cells) for column in columns]
    return None if None in amounts else sum(value or 0 for value in amounts)


def are_debit_credit_pair(first: NumericColumn, second: NumericColumn) -> bool:
    """Return whether each row fills exactly one of two columns, and both columns are used."""
    both = list(zip(first.values, second.values, strict=True))
    is_split = first.position != second.position and all(bool(a) != bool(b) for a, b in both)
    return is_split and any(first.values) and any(second.values)


def score_running_balance(balances: Sequence[int | None], amounts: Sequence[int | None], min_steps: int) -> float:
    """Return the share of balances that equal the previous balance plus the amount.

    Negative if the newest row is first; 0 if below 80 % or with fewer than ``min_steps`` comparisons.
    """
    step_count = forward_count = backward_count = 0
    for before, after, amount, next_amount in zip(balances, balances[1:], amounts, amounts[1:], strict=False):
        if before is None or after is None or not amount or not next_amount:
            continue
        step_count += 1
        if after - before == next_amount:
            forward_count += 1
        if after - before == -amount:
            backward_count += 1

    if step_count < min_steps or max(forward_count, backward_count) * 5 < step_count * 4:
        return 0
    if forward_count >= backward_count:
        return forward_count / step_count
    return -backward_count / step_count


def do_balances_contradict(
    days: Sequence[date | None], balances: Sequence[int | None], amounts: Sequence[int | None]
) -> bool:
    """Return whether, on some date, no balance follows from a balance of the previous date.

    Row order is ignored. A constant balance is that of the download date and contradicts nothing.
    """
    if len(set(balances) - {None}) <= 1:
        return False

    balances_by_date: defaultdict[date, set[int]] = defaultdict(set)
    sums: defaultdict[date, int] = defaultdict(int)
    for day, balance, amount in zip(days, balances, amounts, strict=True):
        if day is None:
            continue
        sums[day] += amount or 0
        if balance is not None:
            balances_by_date[day].add(balance)

    for previous_day, day in pairwise(sorted(sums)):
        expected = {balance + sums[day] for balance in balances_by_date[previous_day]}
        if expected and balances_by_date[day] and expected.isdisjoint(balances_by_date[day]):
            return True
    return False

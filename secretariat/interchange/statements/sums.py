"""What the figures of a list prove of each other: balances that follow, and fees between a gross and a net amount."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from itertools import pairwise
from typing import NamedTuple

from secretariat.interchange.statements.cells import amount_of


class Money(NamedTuple):
    """A column of amounts: the sign before its decimals, and whether it holds what went ``out`` or came ``in``.

    What is ``less`` is taken off, and given back where it is below zero.
    """

    at: int
    mark: str
    way: str = ""

    def read(self, cells: Sequence[str]) -> int | None:
        """What it adds to the account; nothing when the cell cannot be read."""
        amount = amount_of(cells[self.at], self.mark) if self.at < len(cells) and cells[self.at] else 0
        if amount is None:
            return None
        return -abs(amount) if self.way == "out" else -amount if self.way == "less" else amount


Moves = Sequence[Money]


class Numbers(NamedTuple):
    """The amounts of a column, line by line."""

    at: int
    mark: str
    values: list[int | None]

    def money(self, way: str = "") -> Money:
        return Money(self.at, self.mark, way)

    def fee(self) -> Money:
        """As what is kept of each amount, whichever sign the file gives to that."""
        return self.money("less" if sum((each > 0) - (each < 0) for each in self.values if each) >= 0 else "")


def sum_of(moves: Moves, cells: Sequence[str]) -> int | None:
    """The movement of a line; nothing when one of its cells cannot be read."""
    read = [each.read(cells) for each in moves]
    return None if None in read else sum(value or 0 for value in read)


def are_apart(first: Numbers, second: Numbers) -> bool:
    """Whether each line fills one of two columns, and both are used."""
    both = list(zip(first.values, second.values, strict=True))
    is_split = first.at != second.at and all(bool(a) != bool(b) for a, b in both)
    return is_split and any(first.values) and any(second.values)


def meets(balances: Sequence[int | None], moves: Sequence[int | None], least: int) -> float:
    """The share of balances that are the one before and the movement: below zero from the newest on, 0 if too few.

    ``least`` is how many of them are no chance.
    """
    steps = [
        (after - before, two, -one)
        for before, after, one, two in zip(balances, balances[1:], moves, moves[1:], strict=False)
        if before is not None and after is not None and one and two
    ]
    if len(steps) < least:
        return 0
    met = [sum(1 for step in steps if step[0] == step[way]) for way in (1, 2)]
    return 0 if max(met) * 5 < len(steps) * 4 else (met[0] if met[0] >= met[1] else -met[1]) / len(steps)


def denies(days: Sequence[date | None], balances: Sequence[int | None], moves: Sequence[int | None]) -> bool:
    """Whether no balance of some day follows from one of the day before, in whatever order their lines stand.

    One balance on all lines is that of the day of the download, and denies nothing.
    """
    told: defaultdict[date, set[int]] = defaultdict(set)
    sums: defaultdict[date, int] = defaultdict(int)
    for day, balance, move in zip(days, balances, moves, strict=True):
        if day is not None:
            sums[day] += move or 0
            told[day] |= set() if balance is None else {balance}
    return len(set(balances) - {None}) > 1 and any(
        told[before] and told[day] and told[day].isdisjoint(each + sums[day] for each in told[before])
        for before, day in pairwise(sorted(told))
    )

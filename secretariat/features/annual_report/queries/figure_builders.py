"""Build each figure from the rows that it counts, so that both agree."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from decimal import Decimal
from typing import NamedTuple, TypeVar

from secretariat.features.annual_report.queries.report_context import ReportContext
from secretariat.features.annual_report.rules import FigureSourceLine
from secretariat.features.ledger.rules.periods import AccountingPeriod

T = TypeVar("T")
K = TypeVar("K")


class CountedFigure(NamedTuple):
    """Hold a figure for one period, with the rows that it was computed from."""

    key: str
    value: int
    lines: tuple[FigureSourceLine, ...]
    name: str = ""
    whole: int | None = None
    aside: int | None = None
    is_typed: bool = False


def build_count_figure(
    key: str, lines: Iterable[FigureSourceLine], *, name: str = "", whole: int | None = None, aside: int | None = None
) -> CountedFigure:
    """Build a figure whose value is the number of lines."""
    rows = tuple(lines)
    return CountedFigure(key, len(rows), rows, name=name, whole=whole, aside=aside)


def build_sum_figure(
    key: str, lines: Iterable[FigureSourceLine], *, name: str = "", aside: int | None = None
) -> CountedFigure:
    """Build a figure that sums the lines' amounts, and their denominators if they have any."""
    rows = tuple(lines)
    value = sum(line.amount or 0 for line in rows)
    whole = sum(line.whole or 0 for line in rows)
    return CountedFigure(key, value, rows, name=name, whole=whole or None, aside=aside)


def build_balance_figure(arrivals: Iterable[FigureSourceLine], departures: Iterable[FigureSourceLine]) -> CountedFigure:
    """Build the net change in members: each arrival counts for 1, and each departure for -1."""
    changes = [line._replace(amount=1) for line in arrivals] + [line._replace(amount=-1) for line in departures]
    return build_sum_figure("balance", changes)


def iter_recorded_movements(
    joined: Sequence[FigureSourceLine], left: Sequence[FigureSourceLine]
) -> Iterator[CountedFigure]:
    """Yield the arrivals and departures of a period that is known only in part, where none does not mean zero."""
    if joined:
        yield build_count_figure("joined", joined)
    if left:
        yield build_count_figure("left", left)


def group_by_key(items: Iterable[T], key: Callable[[T], K]) -> dict[K, list[T]]:
    """Group items into lists by key, preserving their order."""
    groups: dict[K, list[T]] = defaultdict(list)
    for item in items:
        groups[key(item)].append(item)
    return dict(groups)


def sort_by_amount(lines: Iterable[FigureSourceLine]) -> list[FigureSourceLine]:
    """Sort lines by descending amount; ties keep their order."""
    return sorted(lines, key=lambda line: -(line.amount or 0))


def to_hundredths(amount: Decimal) -> int:
    """Convert an amount of money to the integer that a figure stores."""
    return int(amount * 100)


FigureSource = Callable[[ReportContext, AccountingPeriod], Iterator[CountedFigure]]
"""Figure generator. If it finds nothing in a year, that year counts as unrecorded and is not compared with."""

"""Search among the records that a bank line may stand for."""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from itertools import combinations
from operator import attrgetter
from typing import TypeVar

from secretariat.features.bank.rules.matchers.scores import (
    MAX_CANDIDATES,
)
from secretariat.features.bank.rules.matching_types import (
    MatchablePayment,
)

T = TypeVar("T")


def iter_groups(items: Sequence[T]) -> Iterator[tuple[T, ...]]:
    """Yield every combination of two items or more, the smallest first."""
    for size in range(2, len(items) + 1):
        yield from combinations(items, size)


_PAID_ON = attrgetter("paid_on")


def sort_by_date(payments: Iterable[MatchablePayment]) -> list[MatchablePayment]:
    return sorted(payments, key=_PAID_ON)


def find_payments_near(
    payments: Sequence[MatchablePayment], day: date, before: int, after: int
) -> list[MatchablePayment]:
    """Return the last few payments around a date, latest first. ``payments`` must be sorted by date."""
    first = bisect_left(payments, day - timedelta(days=before), key=_PAID_ON)
    last = bisect_right(payments, day + timedelta(days=after), key=_PAID_ON)
    return list(reversed(payments[max(first, last - MAX_CANDIDATES) : last]))

"""Speed is tested beside a plain way to do the same, never in seconds: one computer is twice as slow as another."""

from __future__ import annotations

from collections.abc import Callable
from statistics import median
from time import perf_counter


def times_as_long(work: Callable[[], object], plain: Callable[[], object], *, turns: int = 5) -> float:
    """How many times as long ``work`` takes as ``plain``: the median of so many turns, in each of which both run."""
    return median(_seconds(work) / _seconds(plain) for _turn in range(turns))


def _seconds(work: Callable[[], object]) -> float:
    start = perf_counter()
    work()
    return perf_counter() - start

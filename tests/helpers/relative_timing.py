"""Measure speed against a baseline, because absolute times vary between machines."""

from __future__ import annotations

from collections.abc import Callable
from statistics import median
from time import perf_counter


def measure_time_ratio(work: Callable[[], object], baseline: Callable[[], object], *, turns: int = 5) -> float:
    """Return the median, over ``turns`` runs, of the time of ``work`` divided by that of ``baseline``."""
    return median(_measure_seconds(work) / _measure_seconds(baseline) for _turn in range(turns))


def _measure_seconds(work: Callable[[], object]) -> float:
    start = perf_counter()
    work()
    return perf_counter() - start

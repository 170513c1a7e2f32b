"""The convocations of an assembly, each with its pouvoir, printed and entered in the register, beside typst."""

from __future__ import annotations

from benchmarks.measure import Bench, Result
from benchmarks.papers import against_typst


def measure(bench: Bench) -> tuple[Result, ...]:
    """An association as most are, and a large one."""
    return (
        against_typst(bench, "convene", members=bench.size(184, 60), target=4),
        against_typst(bench, "convene", members=bench.size(1_000, 184), target=10),
    )

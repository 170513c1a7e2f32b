"""Whether the minutes of a sitting of three hours, with sixty typed paragraphs, open, scroll and take a key at once."""

from __future__ import annotations

import shutil
from statistics import median

from benchmarks.files import demonstration
from benchmarks.measure import Bench, Result

# The page shows more than the former editor did (plan, hours, cards, what is missing): it may cost more, within these.
_WORKS = (
    ("open", 0.33, "read from the file and painted"),
    ("scroll", 0.33, "half a screen further, painted"),
    ("key", 0.33, "a letter in the middle of the text, painted"),
)


def measure(bench: Bench) -> tuple[Result, ...]:
    """Both editors in one process, in turns."""
    file = shutil.copy(demonstration(bench, bench.size(184, 60)), bench.folder / "minutes.secretariat")
    taken = bench.child("benchmarks.ours.minutes:compare", str(file), bench.size(5, 1)).answer
    return tuple(
        Result(
            name=f"minutes {work}",
            value=median(taken[work]["ours"]) * 1_000,
            unit="ms",
            baseline=median(taken[work]["former"]) * 1_000,
            ratio=median(taken[work]["former"]) / median(taken[work]["ours"]),
            target=target,
            note=f"{note}, against the former editor of plain text; at worst {max(taken[work]['ours']) * 1_000:.0f} ms",
        )
        for work, target, note in _WORKS
    )

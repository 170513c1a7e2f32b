"""« Votre année avec nous » of every member in one PDF, beside one Platypus story per page."""

from __future__ import annotations

from statistics import median

from benchmarks.files import demonstration
from benchmarks.measure import Bench, Result


def measure(bench: Bench) -> Result:
    """Both are given the same words; processor time, in one process, in turns."""
    file = demonstration(bench, bench.size(184, 60))
    taken = bench.child("benchmarks.ours.member_years:compare", str(file), bench.size(5, 1)).answer
    ours, story, before = (median(taken[side]) for side in ("ours", "platypus", "reading"))
    return Result(
        name="member_years",
        value=ours * 1_000,
        unit="ms",
        baseline=story * 1_000,
        ratio=story / ours,
        target=10,
        note=f"{taken['pages']} pages from their words to the file; with the {before * 1_000:.0f} ms that both need to "
        f"read and word them, {(story + before) / (ours + before):.1f} ×",
    )

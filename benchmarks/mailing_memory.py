"""Whether writing to thousands takes no more memory than writing to hundreds."""

from __future__ import annotations

import shutil

from benchmarks.files import demonstration
from benchmarks.measure import Bench, Result


def measure(bench: Bench) -> Result:
    """What a process takes more once it gives everybody's convocation to the outbox, each with its paper."""
    few, many = bench.size(500, 60), bench.size(5_000, 184)

    def written(members: int) -> tuple[float, float]:
        file = shutil.copy(demonstration(bench, members), bench.folder / "written.secretariat")
        added, peak = bench.child("benchmarks.ours.mailing:write", file).answer
        return added, peak

    (hundreds, least), (thousands, most) = written(few), written(many)
    return Result(
        name="mailing_memory",
        value=thousands,
        unit="MiB",
        baseline=hundreds,
        ratio=hundreds / thousands,
        target=0.8,
        note=f"writing to {many} against writing to {few}; with the list of readers the process holds {most:.0f} MiB"
        f" at most against {least:.0f}",
    )

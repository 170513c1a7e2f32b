"""Whether the sheet of one member costs the same among 100 000 as among 1 000."""

from __future__ import annotations

import random
import time
from statistics import median

from benchmarks import samples
from benchmarks.files import demonstration
from benchmarks.measure import Bench, Result


def measure(bench: Bench) -> Result:
    """Both associations open in one process, in turns."""
    few, many = bench.size(1_000, 60), bench.size(100_000, 184)
    files = [str(demonstration(bench, members)) for members in (few, many)]
    answer = bench.child("benchmarks.one_record:sheets", files, bench.size(200, 20)).answer
    among_few, among_many = map(median, answer)
    return Result(
        name="one_record",
        value=among_many * 1_000,
        unit="ms",
        baseline=among_few * 1_000,
        ratio=among_few / among_many,
        target=0.8,
        note=f"everything of one member, read among {many} members against among {few}",
    )


def sheets(files: list[str], count: int) -> list[list[float]]:
    """Seconds of each sheet, by file."""
    from secretariat.base.settings import Settings
    from secretariat.bootstrap import open_association

    apps = [open_association(file, Settings()) for file in files]
    chance = random.Random(samples.SEED)
    asked = [chance.sample([row.id for row in app.directory.rows()], count) for app in apps]
    found: list[list[float]] = [[] for _file in files]
    for party_ids in zip(*asked, strict=True):
        for app, party_id, taken in zip(apps, party_ids, found, strict=True):
            start = time.perf_counter()
            app.directory.sheet(party_id)
            taken.append(time.perf_counter() - start)
    for app in apps:
        app.store.close()
    return found

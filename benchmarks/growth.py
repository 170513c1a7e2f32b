"""Whether each member costs the same among 100 000 as among 10 000, in the works that concern all of them.

The large works take a minute, in which others may begin or end theirs: processor time is compared.
"""

from __future__ import annotations

import gc
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from statistics import median

from benchmarks import samples
from benchmarks.files import demonstration
from benchmarks.measure import Bench, Result, processor_seconds

WORKS = ("import", "campaign", "roll", "letters", "copy")


def measure(bench: Bench) -> tuple[Result, ...]:
    """All works in one process for each size, in turns."""
    few, many = bench.size(10_000, 60), bench.size(100_000, 184)
    found: dict[int, list[dict[str, float]]] = {few: [], many: []}

    def work(members: int) -> float:
        source = bench.folder / f"members-{members}.csv"
        if not source.exists():
            samples.write_members_csv(source, members)
        file = shutil.copy(demonstration(bench, members), bench.folder / "growth.secretariat")
        found[members].append(bench.child("benchmarks.growth:works", file, source).answer)
        return 0.0

    bench.in_turns(bench.size(3, 1), {str(members): partial(work, members) for members in found})
    a_member = {
        members: {name: median(each[name] for each in rounds) / members * 1e6 for name in WORKS}
        for members, rounds in found.items()
    }
    return tuple(
        Result(
            name=f"growth {name}",
            value=a_member[many][name],
            unit="µs",
            baseline=a_member[few][name],
            ratio=a_member[few][name] / a_member[many][name],
            target=0.8,
            note=f"processor time of one member among {many} against among {few}",
        )
        for name in WORKS
    )


def works(name: str, source: str) -> dict[str, float]:
    """Processor seconds of each work on an association and on a file of as many members."""
    from benchmarks.ours import imports
    from secretariat.base.settings import Settings
    from secretariat.bootstrap import open_association
    from secretariat.dues.commands import CallDues

    gc.set_threshold(100_000)  # as a command does
    file = Path(name)
    taken = {"import": float(imports.run(source, str(file.with_name("imported.secretariat")))["processor"])}

    @contextmanager
    def timed(work: str) -> Iterator[None]:
        start = processor_seconds()
        yield
        taken[work] = processor_seconds() - start

    # What writes comes last: a file that rests afterwards is read whole and copied, beside the work.
    app = open_association(file, Settings())
    reference = app.next_assembly_reference()
    draft = app.dues.campaign_draft()
    assert draft.scale_id is not None
    with timed("roll"):
        app.meetings.sheet_and_roll(app.meetings.find(reference))
    with timed("letters"):
        app.print_convocations(reference, file.with_suffix(".pdf"))
    copy = file.with_suffix(".copy")
    copy.unlink(missing_ok=True)
    with timed("copy"):
        app.copy_to(copy)
    with timed("campaign"):
        app.dues.call_dues(
            CallDues(
                year=draft.year,
                starts_on=draft.starts_on,
                ends_on=draft.ends_on,
                called_on=draft.called_on,
                due_on=draft.due_on,
                scale_id=draft.scale_id,
                prorata=draft.prorata,
            )
        )
    app.store.close()
    return taken

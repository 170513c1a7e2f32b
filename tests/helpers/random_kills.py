"""Kill a process at random moments while it works on a file.

The worker reports the start of each stage. A stage is picked at random, then a moment within its normal duration, so
that short stages, which could leave partial data, are hit as often as long ones.
"""

from __future__ import annotations

import random
import shutil
from collections import Counter
from collections.abc import Callable, Sequence
from concurrent.futures import ProcessPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from itertools import pairwise
from multiprocessing import get_all_start_methods, get_context
from multiprocessing.connection import Connection
from multiprocessing.process import BaseProcess
from pathlib import Path
from time import monotonic, sleep
from typing import NamedTuple

from sqlalchemy import event
from sqlalchemy.engine import Engine

from secretariat.application import Application
from secretariat.core import sandbox
from secretariat.core.clock import FixedClock
from secretariat.core.encryption import register_key
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.store import Store
from tests.helpers.sql_cache import share_compiled_statements
from tests.helpers.tables import dump_tables
from tests.helpers.writer_process import PROCESSES

Step = Callable[[Application], object]
BEFORE = "before"
READING = "reading"
WRITING = "writing"
COMMITTING = "committing"
AFTER = "after"
_DURING = (READING, WRITING, COMMITTING)
_CHILDREN = get_context("fork") if "fork" in get_all_start_methods() else PROCESSES


class _StageReport(NamedTuple):
    """Tell that the worker starts a stage."""

    finished_steps: int
    stage: str
    started_at: float


def open_with_fixed_clock(file: Path) -> Application:
    """Open the file with the clock fixed on 1 June 2028, so that the same steps give the same rows."""
    clock = FixedClock(datetime(2028, 6, 1, 10, tzinfo=UTC))
    return Application(Store.open(file, clock=clock, actor="Camille Morel", workstation="seat-1"))


def _take_snapshot(app: Application) -> object:
    return dump_tables(app.store), [row.message for row in app.history(limit=1_000)]


def kill_during(steps: Sequence[Step], model: Path, times: int, take_snapshot: Step = _take_snapshot) -> str:
    """Run ``steps`` (one action each) on copies of ``model`` until ``times`` kills have hit a step.

    After each kill, the snapshot taken by ``take_snapshot`` (by default all rows and the history) must match that of
    the finished steps, and the remaining steps must give the same result as an uninterrupted run. Returns a summary of
    the stages hit.
    """
    with ProcessPoolExecutor(1, PROCESSES) as pool:
        if key := read_file_key(model):
            pool.submit(register_key, key).result()
        return pool.submit(_run_kill_rounds, steps, model, times, take_snapshot).result()


@sandbox.reuse_sandbox_processes()
def _run_kill_rounds(steps: Sequence[Step], model: Path, times: int, take_snapshot: Step) -> str:
    """Run the kills from a windowless process, after one normal run so that its forks start warm."""
    share_compiled_statements()
    snapshots = _run_uninterrupted(_copy(model), steps, take_snapshot)
    durations = _measure_stages(_copy(model), steps)

    rng = random.Random(13)
    kill_counts = Counter[str]()
    while sum(kill_counts[stage] for stage in _DURING) < times:
        assert kill_counts.total() < 10 * times + 50, f"the ends miss the work: {kill_counts}"
        file = _copy(model)
        rank = rng.randrange(len(durations))
        report = _run_and_kill(file, steps, rank, durations[rank] * rng.random())
        _check_killed_file(file, report, steps, take_snapshot, snapshots)
        kill_counts[report.stage] += 1

    during = ", ".join(f"{kill_counts[stage]} {stage}" for stage in _DURING)
    return f"killed {times} times during the work ({during}), {kill_counts[BEFORE]} before, {kill_counts[AFTER]} after"


def _run_uninterrupted(file: Path, steps: Sequence[Step], take_snapshot: Step) -> list[object]:
    """Return the snapshots before the first step and after each step."""
    app = open_with_fixed_clock(file)
    snapshots = [take_snapshot(app)]
    for step in steps:
        step(app)
        snapshots.append(take_snapshot(app))
    app.close_without_backup()

    assert all(earlier != later for earlier, later in pairwise(snapshots)), "a step changes nothing"
    return snapshots


def _check_killed_file(
    file: Path, report: _StageReport, steps: Sequence[Step], take_snapshot: Step, snapshots: list[object]
) -> None:
    """Check that the file holds whole steps only, and that the remaining steps lead to the normal result."""
    app = open_with_fixed_clock(file)
    assert (app.store.check_integrity(), app.store.is_altered) == ("ok", False)

    snapshot = take_snapshot(app)
    finished = report.finished_steps
    if report.stage == COMMITTING and snapshot != snapshots[finished]:
        finished += 1  # the commit ended before the worker could report it
    assert snapshot == snapshots[finished], f"a half: killed {report.stage}, {finished} steps finished"

    for step in steps[finished:]:
        step(app)
    assert take_snapshot(app) == snapshots[-1], f"a gap or a double: killed {report.stage}, {finished} steps finished"
    app.close_without_backup()


def _start_worker(file: Path, steps: Sequence[Step]) -> tuple[BaseProcess, Connection]:
    """Start a process that runs the steps; return it with the pipe on which it reports its stages."""
    pipe, child_pipe = _CHILDREN.Pipe()
    process = _CHILDREN.Process(target=_work, args=(file, steps, child_pipe), daemon=True)
    process.start()
    child_pipe.close()
    return process, pipe


def _copy(model: Path) -> Path:
    folder = model.parent / "killed"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    return Path(shutil.copy(model, folder))


def _measure_stages(file: Path, steps: Sequence[Step]) -> list[float]:
    """Return the duration of each stage in seconds."""
    process, pipe = _start_worker(file, steps)
    reports = [pipe.recv() for _stage in range(len(steps) * len(_DURING) + 2)]
    process.kill()
    process.join()

    assert [report.stage for report in reports] == [BEFORE, *_DURING * len(steps), AFTER]
    return [later.started_at - earlier.started_at for earlier, later in pairwise(reports)]


def _run_and_kill(file: Path, steps: Sequence[Step], rank: int, seconds: float) -> _StageReport:
    """Kill the worker ``seconds`` into stage number ``rank``, and return its last report."""
    process, pipe = _start_worker(file, steps)
    reports = [pipe.recv() for _stage in range(rank + 1)]
    sleep(seconds)
    assert process.is_alive(), "it ended by itself"
    process.kill()
    process.join()

    with suppress(EOFError, OSError):
        while pipe.poll():
            reports.append(pipe.recv())
    return reports[-1]


def _work(file: Path, steps: Sequence[Step], pipe: Connection) -> None:
    finished = 0
    current_stage = BEFORE

    def begin(stage: str) -> None:
        nonlocal current_stage
        current_stage = stage
        pipe.send(_StageReport(finished, stage, monotonic()))

    @event.listens_for(Engine, "before_cursor_execute")
    def on_execute(_connection: object, _cursor: object, statement: str, *_more: object) -> None:
        if current_stage == READING and statement.startswith(("INSERT", "UPDATE", "DELETE")):
            begin(WRITING)

    @event.listens_for(Engine, "commit")
    def on_commit(_connection: object) -> None:
        if current_stage == WRITING:
            begin(COMMITTING)

    sandbox._idle_processes.clear()  # the inherited sandbox belongs to the parent process
    begin(BEFORE)
    app = open_with_fixed_clock(file)
    for step in steps:
        begin(READING)
        step(app)
        finished += 1
    begin(AFTER)
    pipe.recv()  # waits to be killed

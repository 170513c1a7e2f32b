"""Work on a file, ended by force at a moment drawn by chance.

The process that works tells each stage as it begins. A stage is drawn, then a moment within the time that it took when
it was left alone: so the short ones, where a half could stay, get as many ends as the long ones.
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
from pathlib import Path
from time import monotonic, sleep

from sqlalchemy import event
from sqlalchemy.engine import Engine

from secretariat.application import Application
from secretariat.base import apart
from secretariat.base.clock import FixedClock
from secretariat.store.store import Store
from tests.helpers.at_work import PROCESSES
from tests.helpers.statements import share_compiled_statements
from tests.helpers.tables import tables_of

Step = Callable[[Application], object]
BEFORE, READING, WRITING, COMMITTING, AFTER = "before", "reading", "writing", "committing", "after"
_DURING = (READING, WRITING, COMMITTING)
_CHILDREN = get_context("fork") if "fork" in get_all_start_methods() else PROCESSES


def opened(file: Path) -> Application:
    """The file on 1 June 2028, whenever it is opened: the same work gives the same rows."""
    clock = FixedClock(datetime(2028, 6, 1, 10, tzinfo=UTC))
    return Application(Store.open(file, clock=clock, actor="Camille Morel", seat="seat-1"))


def _content(app: Application) -> object:
    return tables_of(app.store), [row.message for row in app.history(limit=1_000)]


def kill_during(steps: Sequence[Step], model: Path, times: int, look: Step = _content) -> str:
    """End a process that does ``steps``, one action each, on a copy of ``model``, until ``times`` ends fell inside one.

    After each end the file must ``look`` as the steps that were finished leave it, by default row for row and with its
    history; the rest is then done, and must give what undisturbed work gives. Tells where the ends fell.
    """
    with ProcessPoolExecutor(1, PROCESSES) as pool:
        return pool.submit(_rounds, steps, model, times, look).result()


@apart.kept()
def _rounds(steps: Sequence[Step], model: Path, times: int, look: Step) -> str:
    """In a process without windows, which does the work once: its forks have all loaded and compiled."""
    share_compiled_statements()
    chance, fell, wholes = random.Random(13), Counter[str](), list[object]()
    app = opened(_copy(model))
    for step in steps:
        wholes.append(look(app))
        step(app)
    wholes.append(look(app))
    app.let_go()
    assert all(earlier != later for earlier, later in pairwise(wholes)), "a step changes nothing"
    lengths = _lengths(_copy(model), steps)
    while sum(fell[stage] for stage in _DURING) < times:
        assert fell.total() < 10 * times + 50, f"the ends miss the work: {fell}"
        file, rank = _copy(model), chance.randrange(len(lengths))
        finished, stage = _killed(file, steps, rank, lengths[rank] * chance.random())
        app = opened(file)
        assert (app.store.integrity(), app.store.is_altered) == ("ok", False)
        found = look(app)
        finished += stage == COMMITTING and found != wholes[finished]
        assert found == wholes[finished], f"a half: killed {stage}, {finished} steps finished"
        for step in steps[finished:]:
            step(app)
        assert look(app) == wholes[-1], f"a gap or a double: killed {stage}, {finished} steps finished"
        app.let_go()
        fell[stage] += 1
    during = ", ".join(f"{fell[stage]} {stage}" for stage in _DURING)
    return f"killed {times} times during the work ({during}), {fell[BEFORE]} before, {fell[AFTER]} after"


def _copy(model: Path) -> Path:
    folder = model.parent / "killed"
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    return Path(shutil.copy(model, folder))


def _lengths(file: Path, steps: Sequence[Step]) -> list[float]:
    """The seconds that each stage takes here."""
    line, theirs = _CHILDREN.Pipe()
    process = _CHILDREN.Process(target=_work, args=(file, steps, theirs), daemon=True)
    process.start()
    theirs.close()
    told = [line.recv() for _stage in range(len(steps) * len(_DURING) + 2)]
    process.kill()
    process.join()
    assert [stage for _finished, stage, _moment in told] == [BEFORE, *_DURING * len(steps), AFTER]
    return [later[2] - earlier[2] for earlier, later in pairwise(told)]


def _killed(file: Path, steps: Sequence[Step], rank: int, seconds: float) -> tuple[int, str]:
    """End the work so long after its stage of this rank began; how many steps it had finished, and its last stage."""
    line, theirs = _CHILDREN.Pipe()
    process = _CHILDREN.Process(target=_work, args=(file, steps, theirs), daemon=True)
    process.start()
    theirs.close()
    told = [line.recv() for _stage in range(rank + 1)]
    sleep(seconds)
    assert process.is_alive(), "it ended by itself"
    process.kill()
    process.join()
    with suppress(EOFError, OSError):
        while line.poll():
            told.append(line.recv())
    return told[-1][0], told[-1][1]


def _work(file: Path, steps: Sequence[Step], line: Connection) -> None:
    finished, now = 0, BEFORE

    def begin(stage: str) -> None:
        nonlocal now
        now = stage
        line.send((finished, stage, monotonic()))

    @event.listens_for(Engine, "before_cursor_execute")
    def writes(_connection: object, _cursor: object, statement: str, *_more: object) -> None:
        if now == READING and statement.startswith(("INSERT", "UPDATE", "DELETE")):
            begin(WRITING)

    @event.listens_for(Engine, "commit")
    def commits(_connection: object) -> None:
        if now == WRITING:
            begin(COMMITTING)

    apart._kept.clear()  # the reader of foreign files that a fork finds is not its own
    begin(BEFORE)
    app = opened(file)
    for step in steps:
        begin(READING)
        step(app)
        finished += 1
    begin(AFTER)
    line.recv()

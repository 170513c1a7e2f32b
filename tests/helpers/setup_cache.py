"""Run common test setups once and restore their database snapshots afterwards."""

from __future__ import annotations

import copy
import os
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from datetime import datetime
from functools import wraps
from pathlib import Path
from typing import Any, ParamSpec, TypeVar

import pytest
from sqlalchemy import Engine

from secretariat.core.clock import FixedClock
from secretariat.db import migrate, new_schema
from tests.helpers.reusable_database import NAME, get_reusable_database

P = ParamSpec("P")
R = TypeVar("R")
RestoreSnapshot = Callable[[Engine], None]


@dataclass(frozen=True)
class _SetupResult:
    """Hold what a setup leaves behind: the database, the store's plain attributes, the time and its return value."""

    restore_database: RestoreSnapshot
    store_state: dict[str, Any]
    instant: datetime
    returned: Any


def cached_setup(prepare: Callable[P, R]) -> Callable[P, R]:
    """Cache the result of ``prepare(app, …)`` per kind of database and set of arguments.

    The cache is bypassed if the store was already written to. The return value is deep-copied, so it must not refer to
    ``app``.
    """
    results: dict[object, _SetupResult] = {}

    @wraps(prepare)
    def run_or_restore(*arguments: P.args, **named: P.kwargs) -> R:
        app: Any = arguments[0]
        store = app.store
        clock = app.store.clock
        is_own_server = store.is_server and store.engine.url.database != NAME
        if store.has_written or is_own_server or not isinstance(clock, FixedClock):
            return prepare(*arguments, **named)

        others = [argument for argument in arguments[1:] if argument is not clock]
        key = (store.is_server, clock.instant, store.actor, store.workstation, repr(others), repr(named))
        if key in results:
            result = results[key]
            clock.instant = result.instant
            result.restore_database(store.engine)
            vars(store).update(copy.deepcopy(result.store_state))
            return copy.deepcopy(result.returned)

        returned = prepare(*arguments, **named)
        state = {name: value for name, value in vars(store).items() if isinstance(value, bool | int | set)}
        results[key] = _SetupResult(
            snapshot_database(store.engine), copy.deepcopy(state), clock.instant, copy.deepcopy(returned)
        )
        return copy.deepcopy(returned)

    return run_or_restore


def build_file_once(folders: pytest.TempPathFactory, name: str, make: Callable[[Path], None]) -> Path:
    """Return a file that ``make`` writes once for all workers of a run and for nested runs."""
    base_folder = folders.getbasetemp()
    shared = os.environ.setdefault(
        "SECRETARIAT_MADE", str(base_folder.parent if "PYTEST_XDIST_WORKER" in os.environ else base_folder)
    )
    folder = Path(shared, f"made-{name}")
    folder.mkdir(exist_ok=True)
    file = folder / "demo.secretariat"
    done_marker = folder / "whole"

    # An exclusive SQLite transaction serves as a lock between processes.
    with closing(sqlite3.connect(folder / "lock", timeout=600)) as lock:
        lock.execute("BEGIN EXCLUSIVE")
        if not done_marker.exists():
            file.unlink(missing_ok=True)
            make(file)
            done_marker.touch()
    return file


def cache_new_schema() -> None:
    """Patch ``create_schema`` so that it builds only the first new file, and later ones are copied from it."""
    create_schema = new_schema.create_schema
    snapshots: list[RestoreSnapshot] = []

    @wraps(create_schema)
    def create_or_restore(engine: Engine) -> None:
        if engine.dialect.name != "sqlite":
            create_schema(engine)
        elif snapshots:
            snapshots[0](engine)
        else:
            create_schema(engine)
            snapshots.append(snapshot_database(engine))

    new_schema.create_schema = create_or_restore


@contextmanager
def skip_file_checks() -> Iterator[None]:
    """Open or close a store without checking or sealing its file; each of these steps parses the whole schema.

    Only for a fixture that opens an untouched copy of a template, or closes a file that nothing will read again.
    """
    with pytest.MonkeyPatch.context() as patch:
        for name in ("check_database_file", "_detect_alteration", "write_checksum"):
            patch.setattr(f"secretariat.db.store.{name}", lambda _file: False)
        patch.setattr(migrate, "needs_migration", lambda _engine, _name: False)
        yield


def snapshot_database(engine: Engine) -> RestoreSnapshot:
    """Take a snapshot of a database and return a function that restores it into another."""
    if engine.dialect.name == "sqlite":
        memory = sqlite3.connect(":memory:", check_same_thread=False)
        _copy_file(_get_driver_connection(engine), memory)
        return lambda other: _copy_file(memory, _get_driver_connection(other))

    database = get_reusable_database(str(engine.url.query["host"]))
    contents = database.take_snapshot()
    return lambda _other: database.restore(contents)


def _get_driver_connection(engine: Engine) -> sqlite3.Connection:
    connection = engine.raw_connection()
    try:
        driver = connection.driver_connection
        assert isinstance(driver, sqlite3.Connection)
        return driver
    finally:
        connection.close()  # back to the pool, still open


def _copy_file(source: sqlite3.Connection, target: sqlite3.Connection) -> None:
    source.backup(target)

"""Where many tests begin: made once by the program itself, afterwards put in place as it stood, byte for byte."""

from __future__ import annotations

import copy
import os
import sqlite3
from collections.abc import Callable
from contextlib import closing
from functools import wraps
from pathlib import Path
from typing import Any, ParamSpec, TypeVar

import pytest
from sqlalchemy import Engine, inspect

from secretariat.base.clock import FixedClock
from secretariat.store import migrate
from tests.helpers.lent_database import NAME, lent_database

P = ParamSpec("P")
R = TypeVar("R")
Put = Callable[[Engine], None]


def remembered(prepare: Callable[P, R]) -> Callable[P, R]:
    """A preparation ``prepare(app, …)`` that is played once for each kind of database and each set of arguments.

    It is played again where the association holds something already. What it returns is copied: it names no ``app``.
    """
    kept: dict[object, tuple[Put, dict[str, Any], Any, R]] = {}

    @wraps(prepare)
    def put_in_place(*arguments: P.args, **named: P.kwargs) -> R:
        app: Any = arguments[0]
        store, clock = app.store, app.store.clock
        is_own_server = store.is_server and store.engine.url.database != NAME
        if store.has_written or is_own_server or not isinstance(clock, FixedClock):
            return prepare(*arguments, **named)
        others = [each for each in arguments[1:] if each is not clock]
        key = (store.is_server, clock.instant, store.actor, store.seat, repr(others), repr(named))
        if key in kept:
            put, state, clock.instant, returned = kept[key]
            put(store.engine)
            vars(store).update(copy.deepcopy(state))
        else:
            returned = prepare(*arguments, **named)
            state = {name: value for name, value in vars(store).items() if isinstance(value, bool | int | set)}
            kept[key] = keep(store.engine), copy.deepcopy(state), clock.instant, copy.deepcopy(returned)
        return copy.deepcopy(returned)

    return put_in_place


def made_once(folders: pytest.TempPathFactory, name: str, make: Callable[[Path], None]) -> Path:
    """A file that ``make`` writes once for all the processes of a run, and for the runs that they start."""
    own = folders.getbasetemp()
    shared = os.environ.setdefault("SECRETARIAT_MADE", str(own.parent if "PYTEST_XDIST_WORKER" in os.environ else own))
    folder = Path(shared, f"made-{name}")
    folder.mkdir(exist_ok=True)
    file, whole = folder / "demo.secretariat", folder / "whole"
    with closing(sqlite3.connect(folder / "lock", timeout=600)) as lock:
        lock.execute("BEGIN EXCLUSIVE")
        if not whole.exists():
            file.unlink(missing_ok=True)
            make(file)
            whole.touch()
    return file


def remember_new_files() -> None:
    """Let the migrations make the first new file of a run, and every other one be a copy of it."""
    played, own = migrate.migrate, migrate.scripts
    made: list[Put] = []

    def migrated(engine: Engine, before: Callable[[], None] | None = None, *, name: str = "") -> None:
        is_new = engine.dialect.name == "sqlite" and not inspect(engine).get_table_names()
        if not is_new or migrate.scripts is not own:  # tests of migrations have scripts of their own
            played(engine, before, name=name)
        elif made:
            made[0](engine)
        else:
            played(engine, before, name=name)
            made.append(keep(engine))

    migrate.migrate = migrated


def keep(engine: Engine) -> Put:
    """Remember what a database holds now; the answer puts it into another one."""
    if engine.dialect.name == "sqlite":
        memory = sqlite3.connect(":memory:", check_same_thread=False)
        _copy_file(_driver(engine), memory)
        return lambda other: _copy_file(memory, _driver(other))
    lent = lent_database(str(engine.url.query["host"]))
    contents = lent.contents()
    return lambda _other: lent.fill(contents)


def _driver(engine: Engine) -> sqlite3.Connection:
    connection = engine.raw_connection()
    try:
        driver = connection.driver_connection
        assert isinstance(driver, sqlite3.Connection)
        return driver
    finally:
        connection.close()  # back to the pool, still open


def _copy_file(source: sqlite3.Connection, target: sqlite3.Connection) -> None:
    source.backup(target)

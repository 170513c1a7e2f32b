"""Test that an interrupted upgrade leaves the file of 1.0.0 or the upgraded one, whole."""

from __future__ import annotations

import shutil
import sqlite3
from collections import Counter
from contextlib import closing
from multiprocessing.connection import Connection
from pathlib import Path

import pytest

from tests.helpers.random_kills import open_with_fixed_clock
from tests.helpers.stored_formats import unpack_stored_file
from tests.helpers.stress_rounds import long_timeout
from tests.helpers.tables import dump_tables
from tests.helpers.writer_process import run_then_kill

INTERRUPTION_COUNT = 30
pytestmark = [pytest.mark.release, long_timeout]


def _upgrade_in_child(file: Path, pipe: Connection) -> None:
    pipe.send("begun")
    app = open_with_fixed_clock(file)
    pipe.send("done")
    app.store.close()


def _read_layout(file: Path, scratch: Path) -> dict[str, tuple[set[str], int]]:
    """Return the definition and the row count of each table, from a copy, so that the file is not recovered yet."""
    scratch.mkdir()
    for part in file.parent.glob(f"{file.name}*"):
        shutil.copy(part, scratch)

    with closing(sqlite3.connect(scratch / file.name)) as connection:
        assert connection.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
        tables = connection.execute("SELECT name, sql FROM sqlite_master WHERE type = 'table'").fetchall()

        layout = {}
        for name, definition in tables:
            clauses = {line.strip(", \t") for line in definition.splitlines()}  # constraints come in any order
            (row_count,) = connection.execute(f'SELECT count(*) FROM "{name}"').fetchone()
            layout[name] = (clauses, row_count)
        return layout


def _open_and_dump(file: Path) -> object:
    with closing(open_with_fixed_clock(file).store) as store:
        assert not store.is_altered
        return dump_tables(store)


def _unpack(folder: Path) -> Path:
    folder.mkdir()
    return unpack_stored_file("cluster-0041", folder)


def test_interrupted_upgrade_leaves_the_old_file_or_the_new_one(tmp_path: Path) -> None:
    reference = _unpack(tmp_path / "reference")
    old_layout = _read_layout(reference, tmp_path / "old")
    full_duration = run_then_kill(_upgrade_in_child, reference, seconds=600)
    new_layout = _read_layout(reference, tmp_path / "new")
    upgraded_rows = _open_and_dump(reference)
    assert old_layout != new_layout

    outcomes: Counter[str] = Counter()
    for number in range(1, INTERRUPTION_COUNT + 1):
        file = _unpack(tmp_path / str(number))
        run_then_kill(_upgrade_in_child, file, seconds=full_duration * 1.1 * number / INTERRUPTION_COUNT)

        layout = _read_layout(file, file.parent / "copy")
        assert layout in (old_layout, new_layout), f"interruption {number}"
        assert _open_and_dump(file) == upgraded_rows, f"interruption {number}"
        outcomes["old" if layout == old_layout else "new"] += 1

    assert outcomes["old"]
    print(f"{INTERRUPTION_COUNT} upgrades broken off: {dict(outcomes)}")

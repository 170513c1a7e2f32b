"""Open the minute books that were written before 1.2.0. ``tests/data/README.md`` describes the files."""

from __future__ import annotations

import lzma
import sqlite3
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.db.checksum import write_checksum
from secretariat.db.store import Store

OpenEarly = Callable[..., Application]

FIRST_CLUSTER = "formats/cluster-0004"
CLUSTER_OF_1_0_0 = "formats/cluster-0041"
CLUB_OF_1_0_0 = "1.0.0/minutes"

# The meetings of FIRST_CLUSTER, whose seals are of format 1.
FIRST_ASSEMBLY = 1
BOARD_WITH_ERRATUM = 2
BOARD_WITHOUT_PDF = 4
SUBMITTED_BOARD = 5
DRAFT_ASSEMBLY = 10
SEALED_LISTED_BOARD = 11
DRAFT_LISTED_BOARD = 13

# The assemblies of CLUB_OF_1_0_0. An erratum to the first says that the treasurer is Étienne, not Bruno.
SIGNED_ASSEMBLY = 1
SEALED_ASSEMBLY = 2

_DATA = Path(__file__).parents[1] / "data"
_READ_AT = datetime(2027, 6, 17, 14, tzinfo=UTC)
_upgraded_files: dict[tuple[str, ...], bytes] = {}


def unpack_early_file(name: str, file: Path, *statements: str) -> Path:
    """Write a file as its version left it, and run SQL statements on it."""
    file.write_bytes(lzma.decompress((_DATA / f"{name}.secretariat.xz").read_bytes()))
    if statements:
        with closing(sqlite3.connect(file)) as connection, connection:
            for statement in statements:
                assert connection.execute(statement).rowcount, statement
            connection.execute("PRAGMA user_version=0")  # otherwise the former checksum is taken to be up to date
        write_checksum(file)
    return file


def write_upgraded_file(name: str, folder: Path, *statements: str) -> Path:
    """Write the upgrade of a file that the statements changed first. Each is upgraded only once."""
    key = (name, *statements)
    if key not in _upgraded_files:
        original = unpack_early_file(name, folder / "original.secretariat", *statements)
        Store.open(original, clock=FixedClock(_READ_AT)).close()
        _upgraded_files[key] = original.read_bytes()

    file = folder / "upgraded.secretariat"
    file.write_bytes(_upgraded_files[key])
    return file


@pytest.fixture
def open_early(tmp_path: Path) -> Iterator[OpenEarly]:
    """Yield a function that opens a file by its name, after running SQL statements on its former tables."""
    with ExitStack() as stack:

        def open_file(name: str, *statements: str) -> Application:
            file = write_upgraded_file(name, tmp_path, *statements)
            app = Application(Store.open(file, clock=FixedClock(_READ_AT), workstation="seat-1"))
            stack.callback(app.close_without_backup)
            return app

        yield open_file

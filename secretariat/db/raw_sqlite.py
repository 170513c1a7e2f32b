"""Open direct ``sqlite3`` connections for work done outside the SQLAlchemy engine."""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from secretariat.core.lock_preserving_file_reads import check_not_device

BUSY_MS = 8_000


@contextmanager
def raw_connection(file: Path, *, mode: str = "ro") -> Iterator[sqlite3.Connection]:
    """Open a ``sqlite3`` connection that is closed at the end of the block.

    A statement that would run a trigger or a view raises ``sqlite3.DatabaseError``: files are identified and compared
    through this connection before they are checked, and a view may never end.
    """
    check_not_device(file)
    connection = sqlite3.connect(f"{file.resolve().as_uri()}?mode={mode}", uri=True, timeout=BUSY_MS / 1000)
    connection.set_authorizer(_deny_triggers_and_views)
    try:
        yield connection
    finally:
        connection.close()


def _deny_triggers_and_views(_action: int, *details: str | None) -> int:
    trigger_or_view = details[-1]
    return sqlite3.SQLITE_OK if trigger_or_view is None else sqlite3.SQLITE_DENY


def has_trigger_or_view(connection: sqlite3.Connection) -> bool:
    """Return whether a file contains a trigger or a view; this program creates neither."""
    # SQLite also accepts the type in capitals, as a blob, or followed by a NUL.
    types = connection.execute("SELECT CAST(type AS BLOB) FROM sqlite_master WHERE type IS NOT NULL").fetchall()
    return any(kind.lower().startswith((b"trigger", b"view")) for (kind,) in types)

"""Open connections to a file: through ``sqlite3`` if it is plain, through SQLCipher if it is encrypted.

Both raise the exceptions of ``sqlite3``. Never connect to a file in another way: see ``lock_preserving_file_reads``.
"""

from __future__ import annotations

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from secretariat.core.encryption import EncryptionKey, KeyRequiredError, find_key, is_encryption_available
from secretariat.core.lock_preserving_file_reads import (
    PROBE_LOCK,
    build_sqlite_uri,
    check_not_device,
    read_encrypted_header,
)

BUSY_MS = 8_000


def read_file_key(file: Path) -> EncryptionKey | None:
    """Return the key of a database, even an open one; None if it is plain or missing. Raises ``KeyRequiredError``."""
    header = read_encrypted_header(file)
    if header is None:
        return None
    _check_driver(header)
    return find_key(header)


def _check_driver(header: bytes) -> None:
    """Treat every key as unknown without SQLCipher, so that callers neither replace the file nor call it damaged."""
    if not is_encryption_available():
        raise KeyRequiredError(header)


def connect_to_file(
    file: Path, *, mode: str = "rw", new_key: EncryptionKey | None = None, **options: Any
) -> sqlite3.Connection:
    """Connect to an existing file; an empty one is encrypted with ``new_key``. Raises ``KeyRequiredError``."""
    uri = build_sqlite_uri(file.resolve(), mode)
    options = {"uri": True, "timeout": BUSY_MS / 1000} | options
    with PROBE_LOCK:
        header = read_encrypted_header(file) if new_key is None else new_key.identifier
        if header is None:
            return sqlite3.connect(uri, **options)

        _check_driver(header)
        key = new_key or find_key(header)
        from secretariat.db.sqlcipher_connection import EncryptedConnection

        return EncryptedConnection(uri, **options).unlock(file, header, key)


def is_encrypted(connection: sqlite3.Connection) -> bool:
    """Return whether a connection is SQLCipher's, which only imitates the class of ``sqlite3``."""
    return not isinstance(connection, sqlite3.Connection)


def check_pages_read(connection: sqlite3.Connection) -> None:
    """Raise ``sqlite3.DatabaseError`` if a connection has read a damaged encrypted page; ends any transaction.

    SQLCipher returns zeros for such a page, which goes unnoticed at the end of a long value or during a copy, and for
    every page after it. So the first page is read again.
    """
    if is_encrypted(connection):
        connection.rollback()
        connection.execute("PRAGMA shrink_memory")
        if not connection.execute("PRAGMA application_id").fetchone()[0]:
            raise sqlite3.DatabaseError("an encrypted page is corrupt")


@contextmanager
def raw_connection(file: Path, *, mode: str = "ro") -> Iterator[sqlite3.Connection]:
    """Open a connection that is closed at the end of the block. Raises ``KeyRequiredError``.

    A statement that would run a trigger or a view raises ``sqlite3.DatabaseError``: files are identified and compared
    through this connection before they are checked, and a view may never end.
    """
    check_not_device(file)
    connection = connect_to_file(file, mode=mode)
    connection.set_authorizer(_deny_triggers_and_views)
    try:
        yield connection
        check_pages_read(connection)
    finally:
        connection.close()


def _deny_triggers_and_views(_action: int, *details: str | None) -> int:
    *_names, trigger_or_view = details
    return sqlite3.SQLITE_OK if trigger_or_view is None else sqlite3.SQLITE_DENY


def has_trigger_or_view(connection: sqlite3.Connection) -> bool:
    """Return whether a file contains a trigger or a view; this program creates neither."""
    # SQLite also accepts the type in capitals, as a blob, or followed by a NUL.
    types = connection.execute("SELECT CAST(type AS BLOB) FROM sqlite_master WHERE type IS NOT NULL").fetchall()
    return any(kind.lower().startswith((b"trigger", b"view")) for (kind,) in types)

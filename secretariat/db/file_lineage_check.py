"""Use the journal to identify a file's association, and whether one file descends from another."""

from __future__ import annotations

import hashlib
import os
import re
import sqlite3
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from secretariat.core.encryption import KeyRequiredError
from secretariat.core.errors import UserError
from secretariat.core.lock_preserving_file_reads import read_encrypted_header, read_user_file
from secretariat.db.raw_sqlite import raw_connection

_FIRST_ENTRY = "SELECT id, at, seat, message, message_values FROM journal_entry ORDER BY id LIMIT 1"
_FIRST_KEY = "SELECT id, at, seat FROM journal_entry ORDER BY id LIMIT 1"
_LAST_KEY = "SELECT id, at, seat FROM journal_entry ORDER BY id DESC LIMIT 1"
_FINGERPRINT = re.compile(rb"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6}|[0-9a-f]{64}")
_MAX_SCAN_SIZE = 1 << 30  # the file is read into memory
_KEY_BY_ID = "SELECT id, at, seat FROM journal_entry WHERE id = ?"


class JournalEntryKey(NamedTuple):
    """Identify a journal entry across the copies of a database; diverged copies give one id to different entries."""

    id: int
    at: str
    workstation: str

    @classmethod
    def from_json(cls, values: list[Any] | None) -> JournalEntryKey | None:
        """Return the key that was stored as a JSON list, or None if none was."""
        if not values:
            return None
        entry_id, at, workstation = values
        return cls(int(entry_id), str(at), str(workstation))


def read_association_identity(file: Path) -> str:
    """Return a 16-character hash of the first journal entry, the same for all copies of a database.

    Raises ``sqlite3.Error`` if the file is unreadable.
    """
    return _read_identity_cached(file, get_file_signature(file), get_file_signature(f"{file}-wal"))


def get_file_signature(file: Path | str) -> tuple[int, ...]:
    """Return (inode, size, modification time), or an empty tuple for a missing or empty file."""
    try:
        stat = os.stat(file)
    except OSError:
        return ()
    return (stat.st_ino, stat.st_size, stat.st_mtime_ns) if stat.st_size else ()


@lru_cache(1)  # called six times per backup, and each new connection parses the whole schema
def _read_identity_cached(file: Path, *_signatures: tuple[int, ...]) -> str:
    """Read a file's identity. The signatures only key the cache, so that a changed file is read again."""
    with raw_connection(file) as connection:
        return hash_first_entry(connection.execute(_FIRST_ENTRY).fetchone())


def hash_first_entry(entry: tuple[object, ...] | None) -> str:
    """Return the identity of the association whose journal starts with this row."""
    return hashlib.sha256(repr(entry).encode()).hexdigest()[:16]


def hash_name(value: object) -> str:
    """Return 16 characters that stand for a journal key or a path in a file name."""
    if isinstance(value, JournalEntryKey):
        value = tuple(value)  # the hashes that are already stored were made from plain tuples
    return hashlib.sha256(ascii(value).encode()).hexdigest()[:16]


def hash_path(file: Path) -> str:
    return hash_name(os.path.normcase(os.path.realpath(file)))


def are_different_associations(file: Path, other: Path) -> bool:
    """Return whether two files hold different associations. Raises ``sqlite3.Error`` if one is unreadable."""
    with raw_connection(file) as first, raw_connection(other) as second:
        first_key = read_first_entry_key(first)
        second_key = read_first_entry_key(second)
        return first_key is not None and second_key is not None and first_key != second_key


def may_hold_association(file: Path, identity: str) -> bool:
    """Return whether a file exists and holds this association, or is too damaged or protected to tell."""
    if not os.path.isfile(file):
        return False
    try:
        with raw_connection(file, mode="ro&immutable=1") as connection:  # creates no file beside it
            return hash_first_entry(connection.execute(_FIRST_ENTRY).fetchone()) == identity
    except (sqlite3.Error, KeyRequiredError):
        return True


def scan_file_fingerprints(file: Path) -> set[bytes]:
    """Return the timestamps, keys and digests found in a file's bytes, to identify even a damaged plain file."""
    content = b""
    with suppress(OSError, UserError):
        if file.stat().st_size <= _MAX_SCAN_SIZE and read_encrypted_header(file) is None:
            try:
                with raw_connection(file, mode="ro&immutable=1") as connection:
                    content = connection.serialize()
            except sqlite3.Error:
                content = read_user_file(file, _MAX_SCAN_SIZE)
    return set(_FINGERPRINT.findall(content))


def read_first_entry_key(connection: sqlite3.Connection) -> JournalEntryKey | None:
    """Return the key of the first journal entry, or None."""
    row = connection.execute(_FIRST_KEY).fetchone()
    return JournalEntryKey(*row) if row is not None else None


def read_last_entry_key(connection: sqlite3.Connection) -> JournalEntryKey | None:
    """Return the key of the last journal entry, or None."""
    row = connection.execute(_LAST_KEY).fetchone()
    return JournalEntryKey(*row) if row is not None else None


def has_journal_entry(connection: sqlite3.Connection, entry: JournalEntryKey | None) -> bool:
    """Return whether the database contains exactly this journal entry; always true for None."""
    return entry is None or read_entry_key(connection, entry.id) == entry


def read_entry_key(connection: sqlite3.Connection, entry_id: int) -> JournalEntryKey | None:
    """Return the key of the journal entry with this id, or None."""
    row = connection.execute(_KEY_BY_ID, (entry_id,)).fetchone()
    return JournalEntryKey(*row) if row is not None else None

"""Which association a file holds, and whether one file has all that was done in another: told by their journals."""

from __future__ import annotations

import hashlib
import os
import re
import sqlite3
from contextlib import suppress
from functools import lru_cache
from pathlib import Path

from secretariat.base.databases import read_chosen
from secretariat.base.errors import Refusal
from secretariat.store.plain import raw_connection

Entry = tuple[int, str, str]  # id, instant, seat

_FIRST = "SELECT id, at, seat, message, message_values FROM journal_entry ORDER BY id LIMIT 1"
_FOUNDED = "SELECT id, at, seat FROM journal_entry ORDER BY id LIMIT 1"
_LAST = "SELECT id, at, seat FROM journal_entry ORDER BY id DESC LIMIT 1"
_MARK = re.compile(rb"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6}|[0-9a-f]{64}")
_LARGEST = 1 << 30  # read into memory
_NUMBERED = "SELECT id, at, seat FROM journal_entry WHERE id = ?"


def identity_of(file: Path) -> str:
    """Sixteen signs that stay the same for all copies of an association, whatever their names: those of its founding.

    Raises ``sqlite3.Error`` for a file that cannot be read.
    """
    return _identity(file, _state(file), _state(f"{file}-wal"))


def _state(file: Path | str) -> tuple[int, ...]:
    """What changes whenever a file is written or replaced; nothing of one that is missing."""
    try:
        found = os.stat(file)
    except OSError:
        return ()
    return (found.st_ino, found.st_size, found.st_mtime_ns) if found.st_size else ()


@lru_cache(1)  # one backup asks six times, and each new connection reads the description of all tables
def _identity(file: Path, *_states: tuple[int, ...]) -> str:
    with raw_connection(file) as connection:
        return hashlib.sha256(repr(connection.execute(_FIRST).fetchone()).encode()).hexdigest()[:16]


def are_strangers(one: Path, other: Path) -> bool:
    """Whether two files hold different associations. Raises ``sqlite3.Error`` for a file that cannot be read."""
    with raw_connection(one) as first, raw_connection(other) as second:
        founded = first.execute(_FOUNDED).fetchone(), second.execute(_FOUNDED).fetchone()
        return None not in founded and founded[0] != founded[1]


def marks_of(file: Path) -> set[bytes]:
    """What tells one association from another in any piece of its file: moments to the microsecond, keys and digests.

    They are looked for in the bytes: a damaged file has some as long as anything is left of it.
    """
    content = b""
    with suppress(OSError, Refusal):
        if file.stat().st_size <= _LARGEST:
            try:
                with raw_connection(file, mode="ro&immutable=1") as connection:
                    content = connection.serialize()
            except sqlite3.Error:
                content = read_chosen(file, _LARGEST)
    return set(_MARK.findall(content))


def last_entry(connection: sqlite3.Connection) -> Entry | None:
    """The last action that a file holds."""
    found = connection.execute(_LAST).fetchone()
    return tuple(found) if found is not None else None


def has_entry(connection: sqlite3.Connection, entry: Entry | None) -> bool:
    """Whether a file holds an action of another; all files hold « none »."""
    return entry is None or entry_numbered(connection, entry[0]) == entry


def entry_numbered(connection: sqlite3.Connection, number: int) -> Entry | None:
    """The action that a file holds under a number: in a copy that went its own way it is another."""
    found = connection.execute(_NUMBERED, (number,)).fetchone()
    return tuple(found) if found is not None else None

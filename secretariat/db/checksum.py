"""Detect damage or outside changes to a database file with a checksum of its pages.

The checksum is stored in the ``user_version`` field of the header. A positive value is the checksum of the whole file.
The first write negates it, so that until the next idle period it identifies the file that the write-ahead log (WAL)
belongs to. Zero means that no checksum was ever written. Because the file may be open, only SQLite or another process
reads the pages. See docs/design/storage.md#integrity.

In an encrypted file SQLCipher checks each page, and the "checksum" is a random mark that only ties the file to its WAL.
"""

from __future__ import annotations

import logging
import random
import sqlite3
import sys
import zlib
from collections.abc import Callable, Iterator
from contextlib import nullcontext, suppress
from enum import Enum
from io import BytesIO
from pathlib import Path
from typing import Any, BinaryIO

from secretariat.core.error_trace import suppress_and_log
from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox
from secretariat.db.raw_sqlite import BUSY_MS, is_encrypted, raw_connection

logger = logging.getLogger(__name__)


_FORMAT_VERSIONS_OFFSET = 18
_USER_VERSION_OFFSET = 60
# Header bytes left out of the checksum, as (start, end).
_EXCLUDED_RANGES = (
    (_FORMAT_VERSIONS_OFFSET, 20),  # write and read versions
    (24, 28),  # change counter
    (40, 44),  # schema cookie
    (_USER_VERSION_OFFSET, 64),  # the checksum itself
    (92, 100),  # version-valid-for number and library version
)
HEADER_SIZE = 100
NO_CHECKSUM = 0  # as stored in a header that never had one, and as computed for a file that is too large
_ALTERED = -1
_MAX_FILE_SIZE = 1 << 30
_MAX_IN_MEMORY_SIZE = 1 << 26  # serialize() holds all pages in memory twice: larger files are read in chunks
_CHUNK_SIZE = 1 << 18
_MARK_RANGE = 1 << 15


class ChecksumStatus(Enum):
    """Result of comparing a file with its stored checksum."""

    UNCHANGED = "unchanged"  # every byte is as it was left
    ALTERED = "altered"  # damaged, changed by another program, or next to the WAL of another file
    UNKNOWN = "unknown"  # being written to, now or when the computer stopped


def compute_database_checksum(connection: sqlite3.Connection, copy_to: Path | None = None) -> int:
    """Compute the checksum of all pages visible to the connection.

    Returns a value from 2 to 2³¹ − 1, or ``NO_CHECKSUM`` if the file is too large. The pages of a plain file that is
    not too large are also written to ``copy_to``, if given. Raises ``sqlite3.Error`` and ``OSError``.
    """
    if is_encrypted(connection):
        return _draw_mark(_read_user_version(connection))
    size = _read_size(connection)
    if size > _MAX_FILE_SIZE:
        return NO_CHECKSUM

    _index, _name, file = connection.execute("PRAGMA database_list").fetchone()
    if size > _MAX_IN_MEMORY_SIZE and _is_wal_empty(file):  # the file cannot change during this read
        with suppress_and_log("the checksum worker failed", WorkerDiedError, OSError):
            into = str(copy_to) if copy_to else None
            (checksum,) = run_in_sandbox(f"{__name__}:compute_checksum_in_worker", b"", file=file, size=size, into=into)
            return int(checksum)
    return compute_stream_checksum(BytesIO(connection.serialize()), size, copy_to)


def _draw_mark(previous: int) -> int:
    """Return a new mark for an encrypted file: the random half of the previous one, then a new random half."""
    return abs(previous) % _MARK_RANGE * _MARK_RANGE + random.SystemRandom().randrange(2, _MARK_RANGE)


def _has_intact_pages(connection: Any) -> bool:
    """Return whether every byte of an encrypted file is sound, unused pages included. This ignores the WAL."""
    return connection.has_intact_header and not connection.execute("PRAGMA cipher_integrity_check").fetchall()


def compute_checksum_in_worker(_data: bytes, file: str, size: int, into: str | None) -> Iterator[int]:
    """Yield the checksum of an open database file.

    Runs in a worker process, which holds no lock on the file and so cannot lose one by closing it.
    """
    with open(file, "rb") as pages:
        yield compute_stream_checksum(pages, size, Path(into) if into else None)


def compute_stream_checksum(file: BinaryIO, size: int = sys.maxsize, copy_to: Path | None = None) -> int:
    """Compute the checksum of the first ``size`` bytes of a database file, optionally copying them."""
    with copy_to.open("wb") if copy_to else nullcontext() as copy:
        chunk = file.read(HEADER_SIZE)
        header = bytearray(chunk)
        for start, end in _EXCLUDED_RANGES:
            header[start:end] = bytes(end - start)
        crc = zlib.crc32(header)

        while chunk:
            if copy:
                copy.write(chunk)
            size -= len(chunk)
            chunk = file.read(min(_CHUNK_SIZE, size))
            crc = zlib.crc32(chunk, crc)

    # The value must be positive, and differ from ``NO_CHECKSUM`` and, once negated, from ``_ALTERED``.
    return max(crc & 0x7FFFFFFF, 2)


def _read_size(connection: sqlite3.Connection) -> int:
    pages, size = (connection.execute(f"PRAGMA {name}").fetchone()[0] for name in ("page_count", "page_size"))
    return int(pages) * int(size)  # SQLCipher gives the page size as text


def _is_wal_empty(file: str) -> bool:
    try:
        return Path(f"{file}-wal").stat().st_size == 0
    except FileNotFoundError:
        return True


def mark_copy_standalone(copy: Path, checksum: int | None) -> None:
    """Turn off WAL mode in the header of a database copy, and store ``checksum`` there if it is given."""
    with copy.open("rb+") as file:
        file.seek(_FORMAT_VERSIONS_OFFSET)
        file.write(b"\x01\x01")
        if checksum is not None:
            file.seek(_USER_VERSION_OFFSET)
            file.write(checksum.to_bytes(4, "big"))


def write_checksum(file: Path, copy_to: Path | None = None) -> int | None:
    """Store a new checksum in a changed database file, without blocking writers, and return it.

    Returns None if the file is unchanged, flagged as altered or too large, or if another connection is writing, which
    stores the checksum later. With a checksum, the pages of a plain file are also written to ``copy_to``, if given.
    """
    checksum = None
    with raw_connection(file, mode="rw") as connection:
        connection.isolation_level = None
        connection.execute("PRAGMA wal_autocheckpoint=0")

        try:
            if _read_size(connection) > _MAX_IN_MEMORY_SIZE:
                # waiting would block writers, here and again below
                connection.execute("PRAGMA busy_timeout=0")
                _checkpoint_wal(connection)
                connection.execute(f"PRAGMA busy_timeout={BUSY_MS}")

            connection.execute("BEGIN")
            mark = _read_user_version(connection)
            if not _is_up_to_date(mark) and mark != _ALTERED:
                checksum = compute_database_checksum(connection, copy_to)
                # SQLite rejects this if another connection wrote since the transaction began.
                connection.execute(f"PRAGMA user_version={checksum}")
            connection.execute("COMMIT")
        except sqlite3.OperationalError:
            logger.info("the checksum was not written", exc_info=True)
            checksum = None
            if connection.in_transaction:
                connection.execute("ROLLBACK")

        _checkpoint_wal(connection)
    return None if checksum == NO_CHECKSUM else checksum


def _is_up_to_date(mark: int) -> bool:
    """Return whether a ``user_version`` is the checksum of the whole file, with nothing written since."""
    return mark > 0


def _checkpoint_wal(connection: sqlite3.Connection) -> None:
    # on a full disk the data stays in the WAL and can still be copied
    with suppress(sqlite3.OperationalError):
        mode = "TRUNCATE" if _read_size(connection) > _MAX_IN_MEMORY_SIZE else "FULL"
        connection.execute(f"PRAGMA wal_checkpoint({mode})")


def invalidate_checksum(execute: Callable[[str], Any], file: Path) -> None:
    """Mark the stored checksum as out of date, from within a write transaction."""
    mark = execute("PRAGMA user_version").fetchone()[0]
    if _is_up_to_date(mark):
        execute(f"PRAGMA user_version={-abs(_read_user_version_without_wal(file, mark))}")


def mark_altered(file: Path) -> None:
    """Flag a file as damaged or changed by another program, so that it never gets a checksum again."""
    with raw_connection(file, mode="rw") as connection:
        connection.execute(f"PRAGMA user_version={_ALTERED}")


def is_unaltered(connection: sqlite3.Connection, checksum: int) -> bool:
    """Return whether the file is not flagged as altered and its stored checksum, if any, matches."""
    mark = _read_user_version(connection)
    if is_encrypted(connection):
        return mark != _ALTERED and _has_intact_pages(connection)
    return mark != _ALTERED and (not _is_up_to_date(mark) or mark == checksum)


def is_marked_altered(connection: sqlite3.Connection) -> bool:
    return _read_user_version(connection) == _ALTERED


def has_checksum(connection: sqlite3.Connection, checksum: int) -> bool:
    """Return whether the file's header holds this valid checksum."""
    if is_encrypted(connection):
        return _is_up_to_date(_read_user_version(connection)) and _has_intact_pages(connection)
    return checksum != NO_CHECKSUM and _read_user_version(connection) == checksum


def needs_checksum(file: Path) -> bool:
    """Return whether this program changed a file since its checksum was written.

    False if the WAL next to it belongs to another file, because writing would merge that WAL into the file.
    """
    with suppress(sqlite3.Error), raw_connection(file) as connection:
        return not _is_up_to_date(_read_user_version(connection)) and verify_checksum(file) is ChecksumStatus.UNKNOWN
    return False


def verify_checksum(file: Path) -> ChecksumStatus:
    """Read the whole file and compare it with its stored checksum.

    Raises ``sqlite3.Error`` if the file cannot be read.
    """
    with raw_connection(file) as connection:
        connection.isolation_level = None
        while True:
            connection.execute("BEGIN")
            mark = _read_user_version(connection)

            # With an empty WAL, this transaction keeps checkpoints from changing the file.
            if is_encrypted(connection) and _is_wal_empty(str(file.resolve())):
                if not _has_intact_pages(connection):
                    raise sqlite3.DatabaseError("an encrypted page is corrupt")
                if _is_up_to_date(mark):
                    return ChecksumStatus.UNCHANGED
            if _is_up_to_date(mark) and not is_encrypted(connection):
                checksum = compute_database_checksum(connection)
                return ChecksumStatus.UNCHANGED if checksum == mark else ChecksumStatus.ALTERED
            if mark == _ALTERED:
                return ChecksumStatus.ALTERED

            # No checksum applies: check at least that the WAL belongs to this file.
            main_file_mark = abs(_read_user_version_without_wal(file, mark))
            connection.execute("COMMIT")
            # See ``_draw_mark``.
            is_next_mark = _is_up_to_date(mark) and main_file_mark % _MARK_RANGE == mark // _MARK_RANGE
            if main_file_mark == abs(mark) or is_next_mark:
                return ChecksumStatus.UNKNOWN
            if mark == _read_user_version(connection):  # otherwise a checksum was written between the two reads
                return ChecksumStatus.ALTERED


def _read_user_version(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA user_version").fetchone()[0])


def _read_user_version_without_wal(file: Path, mark: int) -> int:
    """Read ``user_version`` from the main file, ignoring the WAL.

    Returns ``mark`` if a checkpoint was interrupted, because the pages are then only readable with the WAL.
    """
    try:
        with raw_connection(file, mode="ro&immutable=1") as connection:
            return _read_user_version(connection)
    except sqlite3.OperationalError:
        raise
    except sqlite3.DatabaseError:
        return mark

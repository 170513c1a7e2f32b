"""Detect that the open database file or its WAL was replaced, overwritten or deleted, which SQLite cannot notice.

On Linux and macOS, reading the file without SQLite releases the process's locks. The next program to close the file
then deletes the WAL, and later writes are lost.
"""

from __future__ import annotations

import os
import shutil
import sqlite3
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import event

from secretariat.core.encryption import KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError, ReopenRequiredError
from secretariat.core.file_names import ensure_folder
from secretariat.core.i18n import N_
from secretariat.core.user_dirs import versions_root
from secretariat.db.checksum import (
    ChecksumStatus,
    compute_database_checksum,
    has_checksum,
    is_marked_altered,
    verify_checksum,
)
from secretariat.db.error_translation import MISSING_FILE_MESSAGE, is_corruption_error
from secretariat.db.file_lineage_check import (
    JournalEntryKey,
    get_file_signature,
    has_journal_entry,
    hash_path,
    read_last_entry_key,
)
from secretariat.db.raw_sqlite import connect_to_file, raw_connection

if TYPE_CHECKING:
    from sqlalchemy import Engine

_REPLACED = N_("“{name}” was replaced while it was open. Nothing was saved. Open it again.")
_BUSY = N_("“{name}” is being written by another window. Wait a moment, then try again.")
_TIMEOUT_S = 8.0
_WITHOUT_WAL = "ro&immutable=1"

FileIdentity = tuple[int, int] | None


class FileAbandonedError(ReopenRequiredError):
    """Raised once an open file was replaced, or taken over by another computer."""


class OpenFileGuard:
    """Track the identity and the journal of the database file and WAL that an engine's connections use."""

    def __init__(self, file: Path, engine: Engine) -> None:
        self.file = file
        self._engine = engine
        self._wal = Path(f"{file}-wal")
        self._file_identity = _get_identity(file)
        self._wal_identity = _get_identity(self._wal)
        self._abandoned: FileAbandonedError | None = None
        self._lock = threading.RLock()
        self._watcher: sqlite3.Connection | None = None
        self._signature: tuple[int, ...] = ()
        self._main_entry: JournalEntryKey | None = None  # the last entry of the file without its WAL
        self._last_entry: JournalEntryKey | None = None
        self._data_version: int | None = None  # SQLite's count of commits, read just before ``_last_entry``

        event.listen(engine, "connect", lambda _connection, _record: self._check_connectable(), insert=True)
        event.listen(engine, "connect", lambda _connection, _record: self._remember_wal())
        event.listen(engine, "engine_disposed", lambda _engine: self._close_watcher())

    @contextmanager
    def connection(self) -> Iterator[sqlite3.Connection]:
        """Lend the guard's own read-only connection."""
        with self._lock:
            self._check_connectable()
            if self._watcher is None:
                self._watcher = connect_to_file(self.file, mode="ro", check_same_thread=False)
                self._watcher.execute("PRAGMA user_version")
                self._remember_wal()
            yield self._watcher

    def _close_watcher(self) -> None:
        with self._lock:
            if self._watcher is not None:
                self._watcher.close()
            self._watcher = self._data_version = None

    def _remember_wal(self) -> None:
        self._wal_identity = _get_identity(self._wal)

    def is_wal_current(self) -> bool:
        """Return whether the WAL on disk is the one that the connections write to."""
        return self._wal_identity == _get_identity(self._wal)

    def close_connections(self) -> None:
        """Close all connections; the last one, which can write, flushes the WAL into the database file."""
        self._close_watcher()
        self._engine.dispose()
        self._wal_identity = None  # a later WAL may get the same number

    def recover_deleted_wal(self) -> None:
        """Close all connections if their WAL was deleted.

        Raises ``InfrastructureError`` if connections stay in use for too long.
        """
        if self._abandoned is not None or self.is_wal_current():
            return
        deadline = time.monotonic() + _TIMEOUT_S
        while self._engine.pool.checkedout():  # type: ignore[attr-defined]
            if time.monotonic() > deadline:
                raise InfrastructureError(_BUSY, name=self.file.name)
            time.sleep(0.01)
        self.close_connections()

    def abandon(self, error: FileAbandonedError) -> None:
        """Close all connections without flushing the WAL, and raise ``error`` for any new one."""
        with self._lock:
            if self._abandoned is None:
                self._abandoned = error
                self._engine.dispose()  # before the read-only connection, as only the last one to close flushes

    def check_same_file(self) -> None:
        """Check that the file is still the one that was opened, since writes would succeed in any case.

        Raises ``InfrastructureError`` if it was moved or deleted, ``FileAbandonedError`` if replaced or overwritten.
        """
        if self._abandoned is None and _get_identity(self.file) is None:
            raise InfrastructureError(MISSING_FILE_MESSAGE, name=self.file.name)
        if not self._is_renamed_over():
            self.recover_deleted_wal()

        with self._lock:
            if self._abandoned is None and (self._is_renamed_over() or self._detect_overwriting()):
                if self.is_wal_current():
                    put_wal_aside(self.file)
                self.abandon(FileAbandonedError(_REPLACED, name=self.file.name))
            self._check_connectable()

    def _check_connectable(self) -> None:
        if self._abandoned is not None:
            raise self._abandoned.with_traceback(None)
        if self._is_renamed_over():
            raise FileAbandonedError(_REPLACED, name=self.file.name)

    def _is_renamed_over(self) -> bool:
        identity = _get_identity(self.file)
        return None not in (identity, self._file_identity) and identity != self._file_identity

    def note_last_entry(self) -> None:
        """Remember how far the journal goes; call it after each commit."""
        with suppress_and_log("the last journal entry cannot be read", sqlite3.Error), self.connection() as connection:
            version = _read_data_version(connection)
            self._last_entry = read_last_entry_key(connection)
            self._data_version = version

    def _detect_overwriting(self) -> bool:
        """Return whether the file changed other than by a checkpoint; if that cannot be told yet, it has not.

        The state of a file that is found not to be overwritten is remembered for the next comparison.
        """
        signature = get_file_signature(self.file)
        if signature != self._signature:
            try:
                with raw_connection(self.file, mode=_WITHOUT_WAL) as main:
                    main_entry = read_last_entry_key(main)
                    if not self._is_checkpoint(main, main_entry):
                        # Without its WAL, a file in the middle of a checkpoint is not sound.
                        is_sound = main.execute("PRAGMA quick_check(1)").fetchone()[0] == "ok"
                        return is_sound and signature == get_file_signature(self.file)
            except KeyRequiredError:
                return True
            except sqlite3.Error:
                return False
            self._signature = signature
            self._main_entry = main_entry
        self.note_last_entry()
        return False

    def _is_checkpoint(self, main: sqlite3.Connection, main_entry: JournalEntryKey | None) -> bool:
        """Return whether the file without its WAL lies between what it held before and what the connections see."""
        if not has_journal_entry(main, self._main_entry):
            return False
        try:
            with self.connection() as connection:
                last_id = self._last_entry.id if self._last_entry else 0
                is_ahead = main_entry is not None and main_entry.id > last_id
                if is_ahead and _read_data_version(connection) == self._data_version:
                    return False  # nobody committed these entries here
                return has_journal_entry(connection, main_entry) and has_journal_entry(connection, self._last_entry)
        except sqlite3.DatabaseError as error:
            if is_corruption_error(error):  # the pages of two files, if the new one is sound by itself
                return self._data_version is None
            raise


def _read_data_version(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA data_version").fetchone()[0])


def get_former_wal(file: Path) -> Path:
    """Return where the WAL of the last file that was replaced at this path is kept."""
    return versions_root() / f"{hash_path(file)}.wal"


def put_wal_aside(file: Path) -> None:
    """Take away the WAL of a former file, and empty it so that no connection still open can flush it."""
    wal = Path(f"{file.resolve()}-wal")
    with suppress_and_log("a foreign write-ahead log was not kept", OSError, InfrastructureError):
        ensure_folder(versions_root())
        shutil.copy(wal, get_former_wal(file))
    with suppress_and_log("a foreign write-ahead log was not emptied", OSError):
        os.truncate(wal, 0)
        wal.unlink()
        Path(f"{file.resolve()}-shm").unlink()


def has_foreign_wal(file: Path) -> bool:
    """Return whether a sound, closed file lies beside the WAL of another, as when it is put back after a crash."""
    if not get_file_signature(f"{file.resolve()}-wal"):
        return False

    try:
        with raw_connection(file, mode=_WITHOUT_WAL) as main:
            mark = main.execute("PRAGMA user_version").fetchone()[0]
            with raw_connection(file) as connection:
                mark_with_wal = connection.execute("PRAGMA user_version").fetchone()[0]
                if abs(mark_with_wal) == mark or is_marked_altered(connection):
                    return False
            is_sound = mark > 0 and has_checksum(main, compute_database_checksum(main))
        return is_sound and verify_checksum(file) is ChecksumStatus.ALTERED
    except sqlite3.Error:
        return False


def _get_identity(file: Path) -> FileIdentity:
    try:
        stat = file.stat()
    except OSError:
        return None
    return stat.st_dev, stat.st_ino

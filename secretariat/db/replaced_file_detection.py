"""Detect that the open database file or its WAL was replaced or deleted, which SQLite cannot notice.

On Linux and macOS, reading the file without SQLite releases the process's locks. The next program to close the file
then deletes the WAL, and later writes are lost.
"""

from __future__ import annotations

import time
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import event

from secretariat.core.errors import InfrastructureError, ReopenRequiredError
from secretariat.core.i18n import N_

if TYPE_CHECKING:
    from sqlalchemy import Engine

_MISSING = N_("“{name}” is no longer in its place. Put it back, or plug its disk in again, then try again.")
_REPLACED = N_("Another file was put in the place of “{name}” while it was open: nothing was recorded. Open it again.")
_BUSY = N_("“{name}” is being written by another window. Wait a moment, then try again.")
_TIMEOUT_S = 8.0

FileIdentity = tuple[int, int] | None


class OpenFileGuard:
    """Track the identity of the database file and WAL that an engine's connections use."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self._wal = Path(f"{file}-wal")
        self._identities: tuple[FileIdentity, FileIdentity] = (None, None)
        self._is_replaced = False

    def watch(self, engine: Engine) -> None:
        """Record the identity of the files, and reject new connections once the database is replaced."""
        self._identities = (_get_identity(self.file), _get_identity(self._wal))
        event.listen(engine, "connect", lambda _connection, _record: self._check_not_replaced(), insert=True)
        event.listen(engine, "connect", lambda _connection, _record: self._remember_wal())

    def _remember_wal(self) -> None:
        self._identities = (self._identities[0], _get_identity(self._wal))

    def is_wal_current(self) -> bool:
        """Return whether the WAL on disk is the one that the connections write to."""
        return self._identities[1] == _get_identity(self._wal)

    def recover_deleted_wal(self, engine: Engine) -> None:
        """Close all connections if their WAL was deleted, which flushes it into the database file.

        Raises ``InfrastructureError`` if connections stay in use for too long.
        """
        if self.is_wal_current():
            return
        deadline = time.monotonic() + _TIMEOUT_S
        while engine.pool.checkedout():  # type: ignore[attr-defined]
            if time.monotonic() > deadline:
                raise InfrastructureError(_BUSY, name=self.file.name)
            time.sleep(0.01)
        engine.dispose()

    def check_same_file(self) -> None:
        """Raise an error if the file was deleted, moved or replaced; on Linux writes would still succeed."""
        self._check_not_replaced()
        if _get_identity(self.file) is None:
            raise InfrastructureError(_MISSING, name=self.file.name)

    def is_replaced(self) -> bool:
        """Return whether another file was ever seen at this path, after which the database must be reopened."""
        current, original = _get_identity(self.file), self._identities[0]
        self._is_replaced = self._is_replaced or (None not in (current, original) and current != original)
        return self._is_replaced

    def _check_not_replaced(self) -> None:
        if self.is_replaced():
            raise ReopenRequiredError(_REPLACED, name=self.file.name)


def _get_identity(file: Path) -> FileIdentity:
    try:
        stat = file.stat()
    except OSError:
        return None
    return stat.st_dev, stat.st_ino

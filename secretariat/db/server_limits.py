"""Keep a computer that stops in the middle of an action from blocking the others on a server.

See docs/design/sharing.md#servers.
"""

from __future__ import annotations

from typing import Any

from sqlalchemy import Connection, Engine, event, func, select

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.db.raw_sqlite import BUSY_MS

LOCK_WAIT_MS = BUSY_MS  # as long as for a file
# How long a write unit may send no statement before the server ends it.
ACTION_SILENCE_MS = 60_000
LONG_WORK_SILENCE_MS = 30 * 60_000

# A computer that is awake answers these probes however long it computes; one that sleeps is dropped in about 40 s.
# Their number is left alone, since a server on Windows cannot change it.
_KEEPALIVES = "SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 3"
_IMPORT_LOCK = 0x53435249  # "SCRI"
_IMPORT_RETRY_S = 0.2


def limit_waiting(engine: Engine) -> None:
    """Limit how long a server's connections wait for a lock, and how long its write units may stay silent.

    Backups, copies and upgrades are no write units, and may be silent for as long as their computer is awake.
    """

    @event.listens_for(engine, "connect")
    def _on_connect(connection: Any, _record: object) -> None:
        connection.execute(f"SET lock_timeout = {LOCK_WAIT_MS}; {_KEEPALIVES}")
        connection.commit()

    @event.listens_for(engine, "begin")
    def _on_begin(connection: Connection) -> None:
        if connection.get_execution_options().get("secretariat_write"):
            _limit_silence(connection, ACTION_SILENCE_MS)


def allow_long_work(connection: Connection) -> None:
    """Let a write unit compute for minutes between two statements. Does nothing on a file."""
    if connection.dialect.name == "postgresql":
        _limit_silence(connection, LONG_WORK_SILENCE_MS)


def wait_for_other_imports(connection: Connection, progress: Progress | None = None) -> None:
    """Begin an import: wait until no other is running, and keep the next ones waiting until this unit ends.

    Call it before reading anything, so that what the other import added is compared too. It allows long work, and can
    be cancelled. Does nothing on a file, which has one writer at a time.
    """
    if connection.dialect.name != "postgresql":
        return

    progress = progress or Progress()
    allow_long_work(connection)
    while not connection.scalar(select(func.pg_try_advisory_xact_lock(_IMPORT_LOCK))):
        progress.update(0, 0, _("Waiting for the end of an import on another computer"))
        progress.sleep(_IMPORT_RETRY_S)


def _limit_silence(connection: Connection, milliseconds: int) -> None:
    connection.exec_driver_sql(f"SET LOCAL idle_in_transaction_session_timeout = {milliseconds}")

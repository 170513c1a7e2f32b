"""Erase deleted data from the database's free pages, write-ahead log and statistics."""

from __future__ import annotations

import logging
import sqlite3
import time
from pathlib import Path

from sqlalchemy import Engine
from sqlalchemy.exc import DBAPIError

from secretariat.db.checksum import invalidate_checksum
from secretariat.db.model_base import Base
from secretariat.db.raw_sqlite import BUSY_MS, raw_connection
from secretariat.db.server_logins import read_login_rights

logger = logging.getLogger(__name__)


def wipe_file(file: Path) -> bool:
    """Rewrite a SQLite file and empty its WAL to erase all traces of deleted data.

    Returns False if the disk is full or another window holds a lock.
    """
    try:
        with raw_connection(file, mode="rw") as connection:
            connection.isolation_level = None
            connection.execute("PRAGMA secure_delete=ON")
            # otherwise a copy is left in the temporary folder
            connection.execute("PRAGMA temp_store=MEMORY")
            invalidate_checksum(connection.execute, file)
            connection.execute("VACUUM")
            invalidate_checksum(connection.execute, file)  # another window may have written a checksum meanwhile
            return _truncate_wal(connection)
    except sqlite3.OperationalError:
        logger.info("the free pages of the file were not wiped", exc_info=True)
        return False


def _truncate_wal(connection: sqlite3.Connection) -> bool:
    """Truncate the WAL; return False on timeout.

    Retries because SQLite waits for readers but not for a concurrent checkpoint, such as the idle-time one.
    """
    limit = time.monotonic() + BUSY_MS / 1000
    while connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]:
        if time.monotonic() > limit:
            return False
        time.sleep(0.02)
    return True


def wipe_server(engine: Engine) -> bool:
    """Rewrite all PostgreSQL tables and their statistics to erase all traces of deleted data.

    Returns False if another workstation holds a lock, or if the login does not own the tables.
    """
    tables = ", ".join(f'"{name}"' for name in Base.metadata.tables)
    try:
        with engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
            if (rights := read_login_rights(connection)) is None or not rights.is_owner:
                return False  # VACUUM would skip every table with a mere warning

            connection.exec_driver_sql(f"VACUUM (FULL, ANALYZE) {tables}")
            connection.exec_driver_sql("VACUUM FULL pg_statistic")
    except DBAPIError:
        logger.info("the erased rows of the server were not wiped", exc_info=True)
        return False
    return True

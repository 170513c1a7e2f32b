"""What was deleted, taken off the disk too: a database keeps it in free room, in its journal and in its statistics."""

from __future__ import annotations

import sqlite3
import time
from pathlib import Path

from sqlalchemy import Engine
from sqlalchemy.exc import DBAPIError

from secretariat.store.base import Base
from secretariat.store.plain import BUSY_MS, raw_connection
from secretariat.store.seal import break_seal


def wipe_file(file: Path) -> bool:
    """Write the file anew and empty its journal; false when the disk is full, or another window does not let go."""
    try:
        with raw_connection(file, mode="rw") as connection:
            connection.isolation_level = None
            connection.execute("PRAGMA secure_delete=ON")
            connection.execute("PRAGMA temp_store=MEMORY")  # or a copy would lie among the temporary files
            break_seal(connection.execute, file)
            connection.execute("VACUUM")
            break_seal(connection.execute, file)  # another window may have sealed it in between
            return _empty_journal(connection)
    except sqlite3.OperationalError:
        return False


def _empty_journal(connection: sqlite3.Connection) -> bool:
    """SQLite waits for those who read, but not for another who empties it, as the program does at each rest."""
    limit = time.monotonic() + BUSY_MS / 1000
    while connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()[0]:
        if time.monotonic() > limit:
            return False
        time.sleep(0.02)
    return True


def wipe_server(engine: Engine) -> bool:
    """Write every table anew, and the samples that the server keeps of them; false while another seat holds one."""
    tables = ", ".join(f'"{name}"' for name in Base.metadata.tables)
    try:
        with engine.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
            connection.exec_driver_sql(f"SET lock_timeout = {BUSY_MS}")
            try:
                connection.exec_driver_sql(f"VACUUM (FULL, ANALYZE) {tables}")
                connection.exec_driver_sql("VACUUM FULL pg_statistic")
            finally:
                connection.exec_driver_sql("RESET lock_timeout")
    except DBAPIError:
        return False
    return True

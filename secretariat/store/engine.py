"""Connections to an association's database: a SQLite file of one seat, or PostgreSQL for several."""

from __future__ import annotations

import os
import re
import sqlite3
from contextlib import suppress
from pathlib import Path
from typing import Any

from sqlalchemy import Engine, create_engine, event
from sqlalchemy.engine import make_url

from secretariat.base.errors import EnvironmentFault
from secretariat.base.i18n import N_
from secretariat.base.servers import password_of
from secretariat.store.faults import DamagedFile, WrongFile, obstacle_of
from secretariat.store.plain import BUSY_MS, has_trigger_or_view, raw_connection
from secretariat.store.seal import break_seal

APPLICATION_ID = 0x53435254  # "SCRT"
SUFFIX = ".secretariat"
# 16 MiB: an import of ten thousand members is on the disk once it stands in the log, before it is copied to the file.
_LOG_PAGES = 4_096


_ADDRESS = re.compile(r"[a-z]{2,}(\+\w+)?:[/\\]")  # Windows turns the strokes round


def whole_name(target: str | Path) -> str:
    """The same wherever the program is started: an address, or the full path of a file."""
    return str(target) if _ADDRESS.match(str(target)) else os.path.abspath(target)


def is_server(target: str | Path) -> bool:
    """Whether a target names a PostgreSQL database and not a file."""
    return bool(re.match(r"postgres(ql)?(\+\w+)?://", str(target)))


def sqlite_engine(file: Path, *, read_only: bool = False) -> Engine:
    """An engine on a SQLite file whose transactions we begin ourselves (``BEGIN IMMEDIATE`` for writing)."""
    uri = f"{file.resolve().as_uri()}?mode={'ro' if read_only else 'rw'}"
    engine = create_engine(
        "sqlite://",
        creator=lambda: sqlite3.connect(uri, uri=True, check_same_thread=False, timeout=BUSY_MS / 1000),
        pool_size=5,
        query_cache_size=2_000,  # the usual 500 are fewer than the statements of the program
        poolclass=_queue_pool(),
        hide_parameters=True,  # an error that is logged shows no personal data
    )

    @event.listens_for(engine, "connect")
    def _connect(connection: Any, _record: object) -> None:
        connection.isolation_level = None
        cursor = connection.cursor()
        cursor.execute("PRAGMA foreign_keys=ON")
        cursor.execute(f"PRAGMA busy_timeout={BUSY_MS}")
        cursor.execute("PRAGMA cache_size")  # looks into the file: what is wrong with it is told here, not in _begin
        if not read_only:
            cursor.execute("PRAGMA journal_mode=WAL")
            cursor.execute("PRAGMA synchronous=FULL")
            cursor.execute("PRAGMA secure_delete=ON")  # on Windows, what is deleted would stay readable in the file
            cursor.execute(f"PRAGMA wal_autocheckpoint={_LOG_PAGES}")
        cursor.close()

    @event.listens_for(engine, "begin")
    def _begin(connection: Any) -> None:
        is_writing = connection.get_execution_options().get("secretariat_write")
        # In KiB: large imports keep their indexes in memory, whoever reads goes through a file once.
        connection.connection.driver_connection.execute(f"PRAGMA cache_size=-{32_768 if is_writing else 4_096}")
        if is_writing:
            connection.exec_driver_sql("BEGIN IMMEDIATE")
            break_seal(connection.exec_driver_sql, file)
        else:
            connection.exec_driver_sql("BEGIN")

    @event.listens_for(engine, "checkin")
    def _end(connection: Any, _record: object) -> None:
        if connection is not None and connection.in_transaction:
            connection.rollback()  # a commit that was refused leaves its transaction open

    return engine


def _queue_pool() -> Any:
    from sqlalchemy.pool import QueuePool

    return QueuePool


def server_engine(target: str) -> Engine:
    """An engine on PostgreSQL, whose address holds no password."""
    import ssl  # noqa: F401  # in the Windows program libpq finds its libraries, and has none of its own

    url = make_url(re.sub(r"^postgres(ql)?(\+\w+)?://", "postgresql+psycopg://", target))
    url = url.set(password=password_of(target))
    try:
        import psycopg  # noqa: F401
    except ImportError as error:
        raise EnvironmentFault(
            N_("PostgreSQL support is not installed. Run: python -m pip install “secretariat[postgresql]”.")
        ) from error
    return create_engine(
        url, pool_pre_ping=True, pool_size=5, hide_parameters=True, connect_args={"connect_timeout": 8}
    )


def check_file(file: Path) -> None:
    """Refuse a file that is missing, foreign, or contains a trigger or a view, without touching it."""
    is_there = os.path.exists(file)  # without an error where a share does not answer, or a folder is closed to us
    if _ADDRESS.match(str(file)) and not is_there:
        raise WrongFile(
            N_("“{name}” is an address this program does not know. Use postgresql://… or the name of a file."),
            name=str(file).split(":", 1)[0],
        )
    if not is_there:
        raise WrongFile(N_("The file “{name}” does not exist. Choose another one."), name=file.name)
    if file.is_dir():
        raise WrongFile(N_("“{name}” is a folder. Choose a file inside it."), name=file.name)
    mark = _application_of(file)
    if mark is None:
        if file.suffix.casefold() == ".secretariat":
            raise DamagedFile(
                N_("“{name}” is damaged, or was not written by Secrétariat. Choose another file, or a backup."),
                name=file.name,
            )
        raise WrongFile(N_("“{name}” is not a Secrétariat file. Choose a file ending in .secretariat."), name=file.name)
    if mark != APPLICATION_ID:
        raise WrongFile(N_("“{name}” belongs to another program. Choose the file of an association."), name=file.name)
    _take_back(file)
    _refuse_triggers_and_views(file)


def _refuse_triggers_and_views(file: Path) -> None:
    try:
        with raw_connection(file) as connection:  # not immutable: they may be in the write-ahead log only
            connection.execute("PRAGMA writable_schema=ON")  # reads the schema of a damaged file too
            is_unsafe = has_trigger_or_view(connection)
    except sqlite3.Error as error:
        if obstacle := obstacle_of(error, file.name):
            raise obstacle from error
        return  # the caller reports the damage when it reads the file
    if is_unsafe:
        raise WrongFile(
            N_(
                "“{name}” is refused: another program added instructions to it (a trigger or a view) that could"
                " falsify your data. Choose another file, or a backup."
            ),
            name=file.name,
        )


def _take_back(file: Path) -> None:
    """Take back what was broken off while the file changed the way of its journal: only who may write can."""
    if Path(f"{file}-journal").exists():
        with suppress(sqlite3.Error), raw_connection(file, mode="rw") as connection:
            _pragma(connection, "user_version")


def _application_of(file: Path) -> int | None:
    """The mark of the program that a database belongs to; nothing when the file holds no database."""
    try:
        # Immutable: no lock is asked for, and no journal appears beside a file that is not ours.
        with raw_connection(file, mode="ro&immutable=1") as connection:
            mark, pages = (_pragma(connection, name) for name in ("application_id", "page_count"))
    except sqlite3.OperationalError as error:
        raise EnvironmentFault(
            N_("The file “{name}” cannot be read. Check its rights, or close the program that uses it."), name=file.name
        ) from error
    except sqlite3.DatabaseError as error:
        # A database that is damaged is told by whoever reads it whole.
        return None if error.sqlite_errorname == "SQLITE_NOTADB" else APPLICATION_ID
    return mark if pages else None


def _pragma(connection: sqlite3.Connection, name: str) -> int:
    return int(connection.execute(f"PRAGMA {name}").fetchone()[0])


def is_unused_copy(file: Path) -> bool:
    """Whether a file was made by a backup, a restoring or a repair, and not worked in since: it has no journal yet."""
    with suppress(sqlite3.Error), raw_connection(file) as connection:
        connection.execute("PRAGMA user_version")  # looks into the file, which opens its journal
        return not Path(f"{file.resolve()}-wal").exists()
    return False


def is_sound(file: Path) -> bool:
    """SQLite's own check of the whole file, read only; a file that is busy or out of reach is a fault, not damage."""
    try:
        with raw_connection(file) as connection:
            return bool(connection.execute("PRAGMA integrity_check(1)").fetchone()[0] == "ok")
    except sqlite3.DatabaseError as error:
        if obstacle := obstacle_of(error, file.name):
            raise obstacle from error
        return False


def refuse_open_file(file: Path) -> None:
    """Raise when anybody has the file open, this program included: only then may it be replaced or removed."""
    try:
        with raw_connection(file, mode="rw") as connection:
            # Only the last connection may give the journal up. It is emptied into the file before.
            connection.execute("PRAGMA journal_mode=DELETE")
    except sqlite3.OperationalError as error:
        raise EnvironmentFault(
            N_("“{name}” is open in another window. Close it there, then try again."), name=file.name
        ) from error
    except sqlite3.DatabaseError:
        pass  # a damaged file is replaced like another


def new_file(file: Path) -> None:
    """Make an empty database file of ours; a file that is already there is never overwritten."""
    if file.exists():
        raise WrongFile(N_("“{name}” already exists. Choose another name, or open it."), name=file.name)
    fault = EnvironmentFault(
        N_("The file “{name}” cannot be created here. Check the rights of the folder and the space left."),
        name=file.name,
    )
    try:
        make_private(file)
    except OSError as error:
        raise fault from error
    try:
        with raw_connection(file, mode="rw") as connection:
            connection.execute(f"PRAGMA application_id={APPLICATION_ID}")
            connection.execute("PRAGMA journal_mode=WAL")
    except sqlite3.Error as error:
        file.unlink(missing_ok=True)
        raise fault from error


def make_private(file: Path) -> None:
    """An empty file that only its owner may read: it will hold personal data."""
    os.close(os.open(file, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))

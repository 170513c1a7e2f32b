"""Create databases and their engines: SQLite for one workstation, PostgreSQL for several."""

from __future__ import annotations

import os
import re
import sqlite3
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from sqlalchemy import Connection, Engine, create_engine, event, func, select
from sqlalchemy.engine import URL
from sqlalchemy.exc import InternalError, ProgrammingError
from sqlalchemy.pool import QueuePool

from secretariat.core.credentials import get_password
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_
from secretariat.db.checksum import invalidate_checksum
from secretariat.db.errors import WrongFileError
from secretariat.db.raw_sqlite import BUSY_MS, connect_to_file, raw_connection

APPLICATION_ID = 0x53435254  # "SCRT"
SUFFIX = ".secretariat"
# 16 MiB, so that an import of ten thousand members commits to the WAL without waiting for a checkpoint.
_WAL_CHECKPOINT_PAGES = 4_096
# Large imports need their indexes in memory, while reads scan the file only once.
_WRITE_CACHE_KIB = 32_768
_READ_CACHE_KIB = 4_096
# Home alone runs more different statements than the 128 that the driver keeps by default.
_PREPARED_STATEMENTS = 512


URL_PATTERN = re.compile(r"[a-z]{2,}(\+\w+)?:[/\\]")  # Windows turns slashes into backslashes


def normalize_database_target(target: str | Path) -> str:
    """Return a server URL unchanged, or the absolute path of a database file."""
    return str(target) if URL_PATTERN.match(str(target)) else os.path.abspath(target)


def is_server(target: str | Path) -> bool:
    """Return whether a target is a PostgreSQL URL rather than a file."""
    return bool(re.match(r"postgres(ql)?(\+\w+)?://", str(target)))


def get_database_name(target: str) -> str:
    """Return the name of a server's database, or of a file without its extension."""
    return unquote(urlsplit(target).path[1:]) if is_server(target) else Path(target).stem


def create_sqlite_engine(file: Path, *, read_only: bool = False) -> Engine:
    """Create a SQLite engine that begins transactions explicitly (``BEGIN IMMEDIATE`` for writes)."""
    resolved = file.resolve()
    mode = "ro" if read_only else "rw"
    engine = create_engine(
        "sqlite://",
        creator=lambda: connect_to_file(
            resolved, mode=mode, check_same_thread=False, cached_statements=_PREPARED_STATEMENTS
        ),
        pool_size=5,
        pool_use_lifo=True,  # the last connection used has the statements prepared and the pages in memory
        query_cache_size=2_000,  # the program has more statements than the default of 500
        poolclass=QueuePool,
        hide_parameters=True,  # keep personal data out of logged errors
    )

    @event.listens_for(engine, "connect")
    def _on_connect(connection: sqlite3.Connection, _record: object) -> None:
        connection.isolation_level = None
        cursor = connection.cursor()
        cursor.execute("PRAGMA foreign_keys=ON")
        cursor.execute(f"PRAGMA busy_timeout={BUSY_MS}")
        # reads the file, so that errors surface here and not in _on_begin
        cursor.execute("PRAGMA cache_size")
        if not read_only:
            cursor.execute("PRAGMA journal_mode=WAL")
            cursor.execute("PRAGMA synchronous=FULL")
            cursor.execute("PRAGMA secure_delete=ON")  # otherwise deleted data stays readable on Windows
            cursor.execute(f"PRAGMA wal_autocheckpoint={_WAL_CHECKPOINT_PAGES}")
        cursor.close()

    @event.listens_for(engine, "begin")
    def _on_begin(connection: Any) -> None:
        is_writing = connection.get_execution_options().get("secretariat_write")
        cache_kib = _WRITE_CACHE_KIB if is_writing else _READ_CACHE_KIB
        connection.connection.driver_connection.execute(f"PRAGMA cache_size=-{cache_kib}")
        if is_writing:
            connection.exec_driver_sql("BEGIN IMMEDIATE")
            invalidate_checksum(connection.exec_driver_sql, file)
        else:
            connection.exec_driver_sql("BEGIN")

    @event.listens_for(engine, "checkin")
    def _on_checkin(connection: sqlite3.Connection | None, _record: object) -> None:
        if connection is not None and connection.in_transaction:
            connection.rollback()  # a failed commit leaves its transaction open

    return engine


def create_server_engine(target: str, password: str = "") -> Engine:
    """Create a PostgreSQL engine from a URL without a password, which is looked up unless it is given.

    TLS is required unless the server is this computer or the URL has an ``sslmode``.

    Raises ``InfrastructureError`` if the driver is not installed, and ``UserError`` for a malformed URL.
    """
    import ssl  # noqa: F401  # in the Windows program libpq finds its libraries, and has none of its own

    from secretariat.core.server_address import ServerAddress
    from secretariat.db.server_limits import limit_waiting

    try:
        from secretariat.db.server_connection import CONNECT_TIMEOUT_S, connect_to_server
    except ImportError as error:
        raise InfrastructureError(
            N_("PostgreSQL support is not installed. Run: python -m pip install “secretariat[postgresql]”.")
        ) from error

    address = ServerAddress.parse(target)
    options = {"connect_timeout": str(CONNECT_TIMEOUT_S), **address.authentication_options, **address.options}
    options |= {"host": address.host, "sslmode": address.tls_mode}
    url = URL.create(
        "postgresql+psycopg",
        username=address.user or None,
        port=address.port,
        database=address.database or None,
        query={name: value for name, value in options.items() if value},
    )
    engine = create_engine(url, pool_pre_ping=True, pool_size=5, hide_parameters=True)
    limit_waiting(engine)

    @event.listens_for(engine, "do_connect")
    def _on_connect(_dialect: object, _record: object, _arguments: object, parameters: dict[str, Any]) -> Any:
        try:
            return connect_to_server(**parameters, password=password or get_password(target))  # it may have changed
        except UnicodeError as error:  # a name such as « a..fr » cannot even be looked up
            raise UserError(N_("This server address is not valid. Check its name and its port.")) from error

    return engine


def check_server_tables(connection: Connection) -> str:
    """Read every row on a server; return ``ok``, or the name of a table that lacks a column or cannot be read."""
    from secretariat.db.model_base import Base

    for name, table in Base.metadata.tables.items():
        try:
            connection.execute(select(func.count(func.md5(func.concat(*table.c)))))
        except (InternalError, ProgrammingError):
            return name
    return "ok"


def create_database_file(file: Path) -> None:
    """Create an empty database with our application id.

    Raises ``WrongFileError`` if the file exists, and ``InfrastructureError`` if it cannot be created.
    """
    if file.exists():
        raise WrongFileError(N_("“{name}” already exists. Choose another name, or open it."), name=file.name)

    fault = InfrastructureError(
        N_("The file “{name}” cannot be created in this folder. Choose another folder, or free some space."),
        name=file.name,
    )
    try:
        create_private_file(file)
    except OSError as error:
        raise fault from error

    try:
        with raw_connection(file, mode="rw") as connection:
            connection.execute(f"PRAGMA application_id={APPLICATION_ID}")
            connection.execute("PRAGMA journal_mode=WAL")
    except sqlite3.Error as error:
        file.unlink(missing_ok=True)
        raise fault from error


def create_private_file(file: Path) -> None:
    """Create an empty file readable only by its owner, since it will hold personal data."""
    os.close(os.open(file, os.O_CREAT | os.O_EXCL | os.O_WRONLY, 0o600))

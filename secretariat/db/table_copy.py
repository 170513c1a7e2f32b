"""Copy an association table by table, between any two of a file and a PostgreSQL server.

See docs/design/storage.md#copies.
"""

from __future__ import annotations

import hashlib
import os
import sqlite3
from collections.abc import Generator, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager, suppress
from dataclasses import replace
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from typing import Any
from uuid import uuid4

import msgspec
from sqlalchemy import Connection, Engine, MetaData, Table, func, inspect, select, text
from sqlalchemy.exc import DataError, DBAPIError, IntegrityError, OperationalError

from secretariat.core.atomic_write import build_write_error
from secretariat.core.credentials import extract_passwords, get_password
from secretariat.core.encryption import EncryptionKey
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_, _
from secretariat.core.progress import Progress
from secretariat.core.server_address import ServerAddress
from secretariat.core.structs import Struct
from secretariat.core.tempfiles import register_temp_path
from secretariat.db import migrate
from secretariat.db.backups.server_key import find_server_key
from secretariat.db.backups.verified_copy import is_intact, move_database_into_place, translate_copy_error
from secretariat.db.checksum import ChecksumStatus, verify_checksum, write_checksum
from secretariat.db.column_types import Cents
from secretariat.db.engines import (
    APPLICATION_ID,
    create_private_file,
    create_server_engine,
    create_sqlite_engine,
    get_database_name,
    is_server,
    normalize_database_target,
)
from secretariat.db.error_translation import DAMAGED_FILE_MESSAGE, translating_database_errors
from secretariat.db.errors import DamagedFileError, WrongFileError
from secretariat.db.file_checks import check_database_file, passes_integrity_check
from secretariat.db.former_names import get_current_column_name, get_current_table_name
from secretariat.db.model_base import Base
from secretariat.db.new_schema import create_revision_table, create_tables, load_declared_tables
from secretariat.db.raw_sqlite import check_pages_read, connect_to_file, read_file_key
from secretariat.db.schema_reflection import build_portable_schema
from secretariat.db.server_lineage import identify_server, mark_server_as_copy, mark_server_key

_BATCH_SIZE = 500
_ATTACHMENT_BATCH_SIZE = 2  # one may weigh 25 MB
_FOREIGN_KEYS = """SELECT conrelid::regclass::text, quote_ident(conname), pg_get_constraintdef(oid)
    FROM pg_constraint WHERE contype = 'f' AND connamespace = current_schema()::regnamespace"""
_SEQUENCES = """SELECT relname, pg_get_serial_sequence(attrelid::regclass::text, 'id')
    FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid
    WHERE attname = 'id' AND relkind = 'r' AND relnamespace = current_schema()::regnamespace"""

_EXISTS = N_("“{name}” already exists. Choose another name, or open it.")
_UNCOPYABLE = N_(
    "Nothing was copied: the table “{table}” holds a value that cannot be copied, such as an invisible character or"
    " a text that is too long. Correct it, then try again."
)
_DIFFERENT = N_("The copy was cancelled because the table “{table}” differed from the original. Try again.")


class DestinationNotEmptyError(WrongFileError):
    """Raised when the destination of a copy already holds data, which a copy never replaces."""


class TableSummary(Struct, kw_only=True):
    """Hold what is compared between a table and its copy; ``totals`` is the sum of each money column."""

    row_count: int = 0
    totals: dict[str, Decimal] = msgspec.field(default_factory=dict)
    digest: int = 0  # the sum of the rows' hashes, because the two databases sort text differently

    def add(self, rows: Sequence[Mapping[str, Any]]) -> None:
        self.row_count += len(rows)
        for column in self.totals:
            self.totals[column] += Decimal(sum(row[column] or 0 for row in rows)).scaleb(-2)
        for row in rows:
            values = [hashlib.sha256(value).digest() if type(value) is bytes else value for value in row.values()]
            self.digest += int.from_bytes(hashlib.sha256(repr(values).encode()).digest())


class CopyReport(Struct, frozen=True, kw_only=True):
    """Describe a verified copy.

    Attributes:
        destination: Its absolute path, or its URL without a password.
        is_password_lost: An encrypted file went to a server, which the file's password does not protect.
    """

    destination: str
    tables: Mapping[str, TableSummary]
    is_password_lost: bool = False

    @property
    def row_count(self) -> int:
        return sum(summary.row_count for summary in self.tables.values())


def copy_tables(source: str, destination: str, progress: Progress | None = None) -> CopyReport:
    """Copy one snapshot of an association to a new file or an empty database, and verify it by reading it back.

    The source may be in use, and is not changed. The copy has the source's tables and revision, and a file its key.
    A server remembers the key of its file for the files copied from it, and ``KeyRequiredError`` is raised without it.
    A missing database is created. After an error, a cancellation or a crash, the destination is absent or empty.
    Raises ``DestinationNotEmptyError`` if it holds data, ``UserError`` if the source is damaged or holds a value that
    cannot be copied, and ``InfrastructureError`` if the copy cannot be written or differs from the source.
    """
    source, destination = (extract_passwords(normalize_database_target(target)) for target in (source, destination))
    progress = progress or Progress()

    with _read_snapshot(source) as origin:
        revision = migrate.read_revision(origin) or ""
        key = None if is_server(source) else read_file_key(Path(source))
        originals = _select_originals(origin, revision)
        schema = build_portable_schema(originals.values(), origin.dialect)
        last_ids = _read_last_ids(origin)

        server = identify_server(origin, source) if is_server(source) else None
        if is_server(destination):
            file_identifier = key.identifier if key else b""
            filling = _fill_server(destination, schema, revision, server.key_identifier if server else file_identifier)
        else:
            filling = _fill_file(Path(destination), schema, revision, find_server_key(server) if server else key)

        with translating_database_errors(destination), filling as copy:
            reflected = _reflect_tables(copy)
            tables = {name: reflected[name] for name in originals}
            summaries = _copy_rows(origin, originals, source, copy, tables, progress)
            _write_last_ids(copy, {name: last_ids.get(name, 0) for name in tables if "id" in tables[name].c})

            _verify_rows(copy, tables, destination, summaries, progress)
            if key is not None:
                _check_encrypted_pages(origin, Path(source))
            # A table that a server's upgrade rewrites looks empty to an earlier snapshot.
            if migrate.read_current_revision(origin.engine) != revision:
                raise InfrastructureError(N_("Nothing was copied: the association was being upgraded. Try again."))
            progress.update(2 * len(tables), 2 * len(tables), _("Verifying the copy"))

    return CopyReport(
        destination=destination, tables=summaries, is_password_lost=key is not None and is_server(destination)
    )


def _select_originals(origin: Connection, revision: str) -> dict[str, Table]:
    """Return the tables to copy. Raises ``UserError`` if a current schema lacks a column or has one too many."""
    declared = load_declared_tables()
    tables = _reflect_tables(origin)
    if revision != migrate.get_head_revision():  # the models do not describe it
        return tables

    for name, table in declared.items():
        if name not in tables or set(tables[name].c.keys()) != set(table.c.keys()):
            raise UserError(
                N_("Nothing was copied: another program changed the columns of the table “{table}”."), table=name
            )
    return {name: table for name, table in tables.items() if name in declared}


def _copy_rows(
    origin: Connection,
    originals: Mapping[str, Table],
    source: str,
    copy: Connection,
    tables: Mapping[str, Table],
    progress: Progress,
) -> dict[str, TableSummary]:
    """Fill the copy's ``tables`` from the ``originals``, as the first half of the progress; summarise what was read."""
    summaries = {}
    for done, (name, table) in enumerate(tables.items()):
        summaries[name] = _start_summary(table)
        copy.execute(table.delete())  # the first rows of a database that was created but never used
        with _naming_table(name), closing(_iter_batches(origin, originals[name], source)) as batches:
            for rows in batches:
                progress.update(done, 2 * len(tables), _("Copying"))
                summaries[name].add(rows)
                copy.execute(table.insert(), rows)
    return summaries


def _verify_rows(
    copy: Connection,
    tables: Mapping[str, Table],
    destination: str,
    expected: Mapping[str, TableSummary],
    progress: Progress,
) -> None:
    """Read the copy back, as the second half of the progress. Raises ``InfrastructureError`` if a table differs."""
    for done, (name, table) in enumerate(tables.items(), len(tables)):
        written = _start_summary(table)
        with closing(_iter_batches(copy, table, destination)) as batches:
            for rows in batches:
                progress.update(done, 2 * len(tables), _("Verifying the copy"))
                written.add(rows)
        if written != expected[name]:
            raise InfrastructureError(_DIFFERENT, table=name)


@contextmanager
def _read_snapshot(source: str) -> Iterator[Connection]:
    """Yield a read-only transaction on an association. One that is damaged, too old or newer is refused."""
    if is_server(source):
        engine = create_server_engine(source)
        options: dict[str, Any] = {"isolation_level": "REPEATABLE READ", "postgresql_readonly": True}
    else:
        file = Path(source)
        check_database_file(file)
        try:
            if verify_checksum(file) is ChecksumStatus.ALTERED or not passes_integrity_check(file):
                raise DamagedFileError(DAMAGED_FILE_MESSAGE, name=file.name)
        except sqlite3.Error as error:
            raise translate_copy_error(error, file, file) from error
        engine = create_sqlite_engine(file, read_only=True)
        options = {}

    try:
        with translating_database_errors(source):
            migrate.needs_migration(engine, source)  # only for its errors: an older schema is copied as it is
            with engine.connect().execution_options(**options) as connection:
                yield connection
    finally:
        engine.dispose()


def _check_encrypted_pages(origin: Connection, file: Path) -> None:
    raw: Any = origin.connection.driver_connection
    try:
        check_pages_read(raw)
    except sqlite3.Error as error:
        raise translate_copy_error(error, file, file) from error


@contextmanager
def _fill_file(file: Path, schema: MetaData, revision: str, key: EncryptionKey | None) -> Iterator[Connection]:
    """Yield a transaction on a new database with foreign keys off, and name it ``file`` once it is complete."""
    if os.path.exists(file):
        raise DestinationNotEmptyError(_EXISTS, name=file.name)

    partial = register_temp_path(file.with_name(f"{file.name}.{uuid4().hex[:8]}.partial"))
    engine = None
    try:
        create_private_file(partial)
        with closing(connect_to_file(partial, new_key=key)) as new_file:
            new_file.execute(f"PRAGMA application_id={APPLICATION_ID}")
        engine = create_sqlite_engine(partial)

        with engine.connect() as connection:
            raw: Any = connection.connection.driver_connection
            raw.execute("PRAGMA foreign_keys=OFF")
            raw.execute("PRAGMA journal_mode=DELETE")  # marks an unused copy, whose queued mail is held
            with connection.begin():
                create_tables(connection, schema)
                create_revision_table(connection, revision)
                yield connection
                if (orphan := connection.exec_driver_sql("PRAGMA foreign_key_check").first()) is not None:
                    raise UserError(_UNCOPYABLE, table=orphan.table)

        engine.dispose()
        write_checksum(partial)
        if not is_intact(partial):
            raise InfrastructureError(
                N_("The copy “{name}” contained errors and was deleted. Try another disk."),
                name=file.name,
            )

        if os.path.exists(file):
            raise DestinationNotEmptyError(_EXISTS, name=file.name)
        move_database_into_place(partial, file)
    except OSError as error:
        raise build_write_error(error, file) from error
    except sqlite3.Error as error:
        raise translate_copy_error(error, file, file) from error
    finally:
        if engine is not None:
            engine.dispose()
        for ending in ("", "-wal", "-shm", "-journal"):
            with suppress(OSError):
                Path(f"{partial}{ending}").unlink()


@contextmanager
def _fill_server(url: str, schema: MetaData, revision: str, key_identifier: bytes) -> Iterator[Connection]:
    """Yield the one transaction that creates the tables and fills them; foreign keys are checked at its end."""
    engine = create_server_engine(url)
    try:
        _create_database_if_missing(engine, url)
        with engine.begin() as connection:
            migrate.lock_server_schema(connection)
            connection.exec_driver_sql("SET LOCAL TIME ZONE 'UTC'")  # instants are passed without their zone
            if not inspect(connection).get_table_names():
                create_tables(connection, schema)
                create_revision_table(connection, revision)
            elif not _is_blank(connection, revision):
                raise DestinationNotEmptyError(
                    N_("The database “{name}” is not empty, and a copy never replaces data. Choose a new database."),
                    name=get_database_name(url),
                )

            # Tables refer to each other in cycles, and only a superuser may switch the checks off.
            foreign_keys = connection.exec_driver_sql(_FOREIGN_KEYS).all()
            for table, name, _definition in foreign_keys:
                connection.exec_driver_sql(f"ALTER TABLE {table} DROP CONSTRAINT {name}")
            yield connection

            for table, name, definition in foreign_keys:
                with _naming_table(table):
                    connection.exec_driver_sql(f"ALTER TABLE {table} ADD CONSTRAINT {name} {definition}")
            mark_server_as_copy(connection)
            if key_identifier:
                mark_server_key(connection, key_identifier)
    except DBAPIError as error:
        if getattr(error.orig, "sqlstate", "") != "42501":  # insufficient_privilege
            raise
        raise UserError(
            N_("This login may not create the database “{name}” or its tables. Ask the server’s administrator."),
            name=get_database_name(url),
        ) from error
    finally:
        engine.dispose()


def _is_blank(connection: Connection, revision: str) -> bool:
    """Return whether a server has the tables of ``revision`` and no action yet; if so, keep writers out."""
    if migrate.read_revision(connection) != revision:
        return False
    is_used = text("SELECT EXISTS (SELECT FROM journal_entry) OR EXISTS (SELECT FROM association)")
    if connection.scalar(is_used):  # before locking, so that a refused copy disturbs nobody
        return False
    connection.exec_driver_sql("LOCK TABLE journal_entry IN EXCLUSIVE MODE")
    return not connection.scalar(is_used)


def _create_database_if_missing(engine: Engine, url: str) -> None:
    try:
        engine.connect().close()
    except OperationalError as error:
        address = ServerAddress.parse(url)
        if getattr(error.orig, "sqlstate", "") != "3D000" or not address.database:  # invalid_catalog_name
            raise
        maintenance = create_server_engine(replace(address, database="postgres").url, get_password(url) or "")
        try:
            with maintenance.connect().execution_options(isolation_level="AUTOCOMMIT") as connection:
                quoted = connection.dialect.identifier_preparer.quote_identifier(address.database)
                connection.exec_driver_sql(f"CREATE DATABASE {quoted} TEMPLATE template0 ENCODING 'UTF8'")
        finally:
            maintenance.dispose()


def _reflect_tables(connection: Connection) -> dict[str, Table]:
    """Return the tables as the database has them, since its schema may be older than the program's."""
    metadata = MetaData()
    metadata.reflect(connection, resolve_fks=False)
    return {name: table for name, table in sorted(metadata.tables.items()) if name != "alembic_version"}


def _start_summary(table: Table) -> TableSummary:
    declared = Base.metadata.tables.get(get_current_table_name(table.name), table)
    stored_names = {get_current_column_name(table.name, column.name): column.name for column in table.c}
    money = (
        stored_names[column.name]
        for column in declared.c
        if isinstance(column.type, Cents) and column.name in stored_names
    )
    return TableSummary(totals=dict.fromkeys(money, Decimal("0.00")))


def _iter_batches(connection: Connection, table: Table, target: str) -> Generator[list[dict[str, Any]]]:
    """Yield a table's rows a few at a time, with the same values and order of columns on both databases."""
    names = sorted(table.c.keys())
    size = _ATTACHMENT_BATCH_SIZE if table.name == "attachment" else _BATCH_SIZE
    query = select(*(table.c[name] for name in names)).order_by(*table.primary_key)
    with translating_database_errors(target), connection.execute(query.execution_options(yield_per=size)) as result:
        for rows in result.partitions(size):
            yield [dict(zip(names, map(_drop_time_zone, row), strict=True)) for row in rows]


def _drop_time_zone(value: Any) -> Any:
    return value.astimezone(UTC).replace(tzinfo=None) if type(value) is datetime and value.tzinfo else value


@contextmanager
def _naming_table(name: str) -> Iterator[None]:
    """Report a value that SQLite stored although its column's type forbids it, without showing the value."""
    try:
        yield
    except (DataError, IntegrityError, ValueError, TypeError) as error:
        raise UserError(_UNCOPYABLE, table=name) from error


def _read_last_ids(connection: Connection) -> dict[str, int]:
    """Return the highest id ever given in each table, which may be that of a deleted row."""
    if connection.dialect.name == "sqlite":
        return migrate.read_sequences(connection)
    return {
        table: connection.exec_driver_sql(f"SELECT last_value - (NOT is_called)::int FROM {sequence}").scalar_one()
        for table, sequence in connection.exec_driver_sql(_SEQUENCES).all()
        if sequence
    }


def _write_last_ids(connection: Connection, last_ids: Mapping[str, int]) -> None:
    for name, last in last_ids.items():
        quoted = connection.dialect.identifier_preparer.quote(name)
        highest_present = connection.scalar(select(func.max(text("id"))).select_from(text(quoted))) or 0
        if connection.dialect.name == "sqlite":
            connection.execute(text("DELETE FROM sqlite_sequence WHERE name = :name"), {"name": name})
            statement = "INSERT INTO sqlite_sequence (name, seq) VALUES (:name, :last)"
        else:
            statement = "SELECT setval(pg_get_serial_sequence(quote_ident(:name), 'id'), greatest(:last, 1), :last > 0)"
        connection.execute(text(statement), {"last": max(last, highest_present), "name": name})

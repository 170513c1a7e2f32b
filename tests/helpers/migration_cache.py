"""Run each series of migrations on an empty SQLite file once per process, and replay its result afterwards.

Every backup of a server and every file of an older revision starts this way, and takes seconds. A file that has tables,
or a server, is always migrated by the scripts themselves.
"""

from __future__ import annotations

from functools import wraps
from typing import Any

from sqlalchemy import Connection, inspect

from secretariat.db import migrate

Statement = tuple[str, tuple[Any, ...]]


def cache_empty_file_migrations() -> None:
    """Patch ``run_migrations``. The replay stays in the caller's transaction, and works on an encrypted file."""
    run_migrations = migrate.run_migrations
    dumps: dict[tuple[bytes, ...], list[Statement]] = {(): []}

    @wraps(run_migrations)
    def run_or_replay(connection: Connection, revision: str = "head") -> None:
        scripts = _read_scripts(revision)
        if not scripts or connection.dialect.name != "sqlite" or inspect(connection).get_table_names():
            run_migrations(connection, revision)
            return

        cached_prefix = max((known for known in dumps if scripts[: len(known)] == known), key=len)
        for sql, parameters in dumps[cached_prefix]:
            connection.exec_driver_sql(sql, parameters)
        if cached_prefix != scripts:
            run_migrations(connection, revision)
            dumps[scripts] = _dump_database(connection)

    migrate.run_migrations = run_or_replay


def _read_scripts(revision: str) -> tuple[bytes, ...]:
    """Return the scripts that lead to a revision, or none if it is unknown. Some tests add or remove scripts."""
    scripts = []
    for file in sorted((migrate.get_migrations_folder() / "versions").glob("*.py")):
        scripts.append(file.read_bytes())
        if file.name.startswith(f"{revision}_"):
            return tuple(scripts)
    return tuple(scripts) if revision == "head" else ()


def _dump_database(connection: Connection) -> list[Statement]:
    schema = connection.exec_driver_sql("SELECT sql FROM sqlite_schema WHERE name NOT LIKE 'sqlite_%' ORDER BY rowid")
    statements: list[Statement] = [(sql, ()) for sql in schema.scalars()]
    for table in inspect(connection).get_table_names():
        statements += _dump_rows(connection, table)
    statements.append(("DELETE FROM sqlite_sequence", ()))  # the inserts above have moved the counters
    return statements + _dump_rows(connection, "sqlite_sequence")


def _dump_rows(connection: Connection, table: str) -> list[Statement]:
    rows = connection.exec_driver_sql(f'SELECT * FROM "{table}"')
    placeholders = ", ".join("?" * len(rows.keys()))
    return [(f'INSERT INTO "{table}" VALUES ({placeholders})', tuple(row)) for row in rows]

"""Reuse one PostgreSQL database for all tests: emptying it is ten times faster than creating one."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache

import psycopg

NAME = "lent"
_FILLED_TABLES = """SELECT quote_ident(relname) FROM pg_class
    WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace AND pg_relation_size(oid) > 0"""
_SEQUENCES = """SELECT seqrelid, coalesce(pg_sequence_last_value(seqrelid), seqstart),
    pg_sequence_last_value(seqrelid) IS NOT NULL FROM pg_sequence"""
# Any schema change alters the row count or the latest transaction id of these catalogues.
_SCHEMA_STATE = " UNION ALL ".join(
    f"SELECT count(*), max(xmin::text::bigint) FROM {catalogue}"
    for catalogue in ("pg_class", "pg_attribute", "pg_trigger", "pg_constraint", "pg_db_role_setting")
)


@dataclass(frozen=True, slots=True)
class DatabaseSnapshot:
    """Hold the rows of non-empty tables in ``COPY`` format, and the state of each sequence."""

    rows: dict[str, bytes]
    sequences: frozenset[tuple[int, int, bool]]


class ReusableDatabase:
    """Manage a copy of the ``empty`` database on the server whose socket is in ``folder``."""

    def __init__(self, folder: str) -> None:
        self._folder = folder
        self._recreate()
        self._empty = self.take_snapshot()

    def clear(self) -> None:
        """Disconnect other clients and reset the rows; recreate the database if a test changed its schema."""
        try:
            self._connection.execute(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                "WHERE datname = current_database() AND pid <> pg_backend_pid()"
            )
            is_unchanged = self._connection.execute(_SCHEMA_STATE).fetchall() == self._schema_state
        except psycopg.OperationalError:  # a test closed every connection
            is_unchanged = False

        if is_unchanged:
            self.restore(self._empty)
        else:
            self._connection.close()
            self._recreate()

    def take_snapshot(self) -> DatabaseSnapshot:
        """Return the current rows and sequence values."""
        rows = {}
        for (table,) in self._connection.execute(_FILLED_TABLES).fetchall():
            with self._connection.cursor().copy(f"COPY {table} TO STDOUT") as copy:
                rows[table] = b"".join(copy)
        return DatabaseSnapshot(rows, frozenset(self._connection.execute(_SEQUENCES)))

    def restore(self, contents: DatabaseSnapshot) -> None:
        """Replace the rows and sequence values with those of a snapshot."""
        connection = self._connection
        if filled := [table for (table,) in connection.execute(_FILLED_TABLES)]:
            connection.execute("; ".join(f"DELETE FROM {table}" for table in filled), prepare=False)
            connection.execute(f"VACUUM {', '.join(filled)}", prepare=False)  # same row order as in a new table

        for table, rows in contents.rows.items():
            with connection.cursor().copy(f"COPY {table} FROM STDIN") as copy:
                copy.write(rows)

        if moved := contents.sequences - frozenset(connection.execute(_SEQUENCES)):
            connection.execute(
                "; ".join("SELECT setval({}, {}, {})".format(*sequence) for sequence in moved), prepare=False
            )

    def _recreate(self) -> None:
        with self._connect("postgres") as server:
            server.execute(f"DROP DATABASE IF EXISTS {NAME} WITH (FORCE)")
            server.execute(f"CREATE DATABASE {NAME} TEMPLATE empty")
        self._connection = self._connect(NAME)
        self._connection.execute("SET session_replication_role = replica")  # tables are filled in any order
        self._schema_state = self._connection.execute(_SCHEMA_STATE).fetchall()

    def _connect(self, name: str) -> psycopg.Connection:
        return psycopg.connect(host=self._folder, user="postgres", dbname=name, autocommit=True)


@cache
def get_reusable_database(folder: str) -> ReusableDatabase:
    """Return the shared database of the server whose socket is in ``folder``."""
    return ReusableDatabase(folder)

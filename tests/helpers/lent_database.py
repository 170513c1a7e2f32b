"""One database of the server, lent to each test in turn: emptying its tables costs a tenth of making a new one."""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache

import psycopg

NAME = "lent"
_FILLED = """SELECT quote_ident(relname) FROM pg_class
    WHERE relkind = 'r' AND relnamespace = 'public'::regnamespace AND pg_relation_size(oid) > 0"""
_SERIES = """SELECT seqrelid, coalesce(pg_sequence_last_value(seqrelid), seqstart),
    pg_sequence_last_value(seqrelid) IS NOT NULL FROM pg_sequence"""
# Each object that a test could add, alter or drop has its row there, which tells the transaction that wrote it.
_SHAPE = " UNION ALL ".join(
    f"SELECT count(*), max(xmin::text::bigint) FROM {catalogue}"
    for catalogue in ("pg_class", "pg_attribute", "pg_trigger", "pg_constraint", "pg_db_role_setting")
)


@dataclass(frozen=True, slots=True)
class Contents:
    """The rows of each table that has some, as ``COPY`` writes them, and where each series of ids stands."""

    rows: dict[str, bytes]
    series: frozenset[tuple[int, int, bool]]


class LentDatabase:
    """A copy of the database ``empty`` of the server whose socket is in ``folder``."""

    def __init__(self, folder: str) -> None:
        self._folder = folder
        self._make()
        self._empty = self.contents()

    def clear(self) -> None:
        """As if it were new, with nobody connected; it is made anew where a test changed more than its rows."""
        try:
            self._link.execute(
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity "
                "WHERE datname = current_database() AND pid <> pg_backend_pid()"
            )
            is_unchanged = self._link.execute(_SHAPE).fetchall() == self._shape
        except psycopg.OperationalError:  # a test cut every line to it
            is_unchanged = False
        if is_unchanged:
            self.fill(self._empty)
        else:
            self._link.close()
            self._make()

    def contents(self) -> Contents:
        """What it holds now."""
        rows = {}
        for (table,) in self._link.execute(_FILLED).fetchall():
            with self._link.cursor().copy(f"COPY {table} TO STDOUT") as copy:
                rows[table] = b"".join(copy)
        return Contents(rows, frozenset(self._link.execute(_SERIES)))

    def fill(self, contents: Contents) -> None:
        """Put this in the place of what it holds."""
        link = self._link
        if filled := [table for (table,) in link.execute(_FILLED)]:
            link.execute("; ".join(f"DELETE FROM {table}" for table in filled), prepare=False)
            link.execute(f"VACUUM {', '.join(filled)}", prepare=False)  # rows come to lie as in a new table
        for table, rows in contents.rows.items():
            with link.cursor().copy(f"COPY {table} FROM STDIN") as copy:
                copy.write(rows)
        if moved := contents.series - frozenset(link.execute(_SERIES)):
            link.execute("; ".join("SELECT setval({}, {}, {})".format(*each) for each in moved), prepare=False)

    def _make(self) -> None:
        with self._connect("postgres") as server:
            server.execute(f"DROP DATABASE IF EXISTS {NAME} WITH (FORCE)")
            server.execute(f"CREATE DATABASE {NAME} TEMPLATE empty")
        self._link = self._connect(NAME)
        self._link.execute("SET session_replication_role = replica")  # tables are filled in any order
        self._shape = self._link.execute(_SHAPE).fetchall()

    def _connect(self, name: str) -> psycopg.Connection:
        return psycopg.connect(host=self._folder, user="postgres", dbname=name, autocommit=True)


@cache
def lent_database(folder: str) -> LentDatabase:
    """The one of the server whose socket is in ``folder``."""
    return LentDatabase(folder)

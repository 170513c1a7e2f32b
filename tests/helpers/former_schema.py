"""Fill an empty database of a former revision row by row, then upgrade it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, date, datetime, time
from pathlib import Path
from typing import Any

import sqlalchemy as sa
from alembic import command
from alembic.config import Config

from secretariat.db.change_journal import pack_row_values
from secretariat.db.engines import create_database_file, create_server_engine, create_sqlite_engine
from secretariat.db.migrate import get_migrations_folder
from secretariat.db.store import Store

_DEFAULTS_BY_TYPE = {
    bool: False,
    int: 1,
    str: "",
    date: date(2025, 1, 1),
    time: time(9),
    datetime: datetime(2025, 1, 1, tzinfo=UTC),
}
_DEFAULTS_BY_TABLE: dict[str, dict[str, Any]] = {
    "association": {"time_zone": "Europe/Paris", "currency": "EUR"},
    "party": {"kind": "person", "channel": "email", "extra": "{}"},
    "journal_entry": {"kind": "do", "message_values": "{}"},
}


class FormerDatabase:
    """A database that has the tables of a former revision."""

    def __init__(self, connection: sa.Connection) -> None:
        self._connection = connection

    def insert(self, name: str, /, **given: Any) -> int:
        """Insert a row and return its id. The required columns that are not given get any value of their type."""
        table = sa.Table(name, sa.MetaData(), autoload_with=self._connection, resolve_fks=False)
        values = {
            column.name: _DEFAULTS_BY_TYPE[column.type.python_type]
            for column in table.columns
            if not (column.nullable or column.server_default or column.primary_key)
        }
        values |= _DEFAULTS_BY_TABLE.get(name, {}) | given
        return self._connection.execute(table.insert().values(values).returning(table.c.id)).scalar_one()

    def journal(self, table: str, row_id: int, before: Any, after: Any, **entry: Any) -> None:
        """Record an action that updated a row, or deleted it if ``after`` is None."""
        self.insert(
            "journal_change",
            entry_id=self.insert("journal_entry", **entry),
            table_name=table,
            first_id=row_id,
            last_id=row_id,
            operation="delete" if after is None else "update",
            before=pack_row_values(before),
            after=pack_row_values(after),
        )


@contextmanager
def create_at_revision(revision: str, target: Path | str) -> Iterator[FormerDatabase]:
    """Give a new file, or an empty database of a server, the tables of a revision."""
    if isinstance(target, Path):
        create_database_file(target)
    engine = create_sqlite_engine(target) if isinstance(target, Path) else create_server_engine(target)

    with engine.execution_options(secretariat_write=True).begin() as connection:
        config = Config()
        config.set_main_option("script_location", str(get_migrations_folder()))
        config.attributes["connection"] = connection
        command.upgrade(config, revision)
        yield FormerDatabase(connection)
    engine.dispose()


def read_upgraded(target: Path | str, query: str) -> list[tuple[Any, ...]]:
    """Open a database, which upgrades it, and return the rows of a query."""
    with closing(Store.open(target)) as store, store.read() as unit:
        return [tuple(row) for row in unit.session.execute(sa.text(query))]

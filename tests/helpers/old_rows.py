"""Fill a database of an earlier revision row by row, then upgrade it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
import sqlalchemy as sa

from secretariat.application import Application
from secretariat.db.store import Store
from tests.helpers.revisions import create_at_revision

_DEFAULTS_BY_TYPE = {bool: False, int: 0, str: "", date: date(2025, 1, 1), datetime: datetime(2025, 1, 1, tzinfo=UTC)}


def insert_row(connection: sa.Connection, name: str, /, **given: Any) -> None:
    """Insert a row in a table; the required columns that are not given get any valid value."""
    table = sa.Table(name, sa.MetaData(), autoload_with=connection, resolve_fks=False)
    needed = [
        column for column in table.columns if not (column.nullable or column.server_default or column.primary_key)
    ]
    values = {column.name: _DEFAULTS_BY_TYPE[column.type.python_type] for column in needed}
    values |= {column.name: 1 for column in needed if column.foreign_keys or column.name == "version"}
    connection.execute(table.insert().values(values | given))


def open_upgraded(
    revision: str, fill: Callable[[sa.Connection], None], tmp_path: Path, request: pytest.FixtureRequest
) -> Iterator[Application]:
    """Yield an application whose database was filled at ``revision``, then upgraded.

    ``request.param`` chooses between SQLite and PostgreSQL.
    """
    target = str(tmp_path / "old.secretariat")
    if request.param == "postgresql":
        import psycopg

        name = f"old{uuid4().hex}"
        server = request.getfixturevalue("server")
        target = server.format(name=name)
        with psycopg.connect(server.format(name="postgres"), autocommit=True) as connection:
            connection.execute(f"CREATE DATABASE {name} TEMPLATE template0")

    with pytest.MonkeyPatch.context() as patch:
        create_at_revision(revision, target, tmp_path, patch)
        store = Store.open(target)
        with store.engine.execution_options(secretariat_write=True).begin() as connection:
            fill(connection)
        store.close()

    app = Application(Store.open(target))
    yield app
    app.close_without_backup()

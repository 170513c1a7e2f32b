"""Fill a database of revision 0032, the last before the single book, row by row, then upgrade it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import UTC, date, datetime
from pathlib import Path
from typing import Any
from uuid import uuid4

import pytest
import sqlalchemy as sa
from alembic import command
from alembic.config import Config

from secretariat.application import Application
from secretariat.core.clock import Clock
from secretariat.db.engines import create_database_file, create_server_engine, create_sqlite_engine
from secretariat.db.migrate import get_migrations_folder
from secretariat.db.store import Store
from tests.helpers import postgresql

DATABASES = ("sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql))

_BLANKS = {bool: False, int: 0, str: "", date: date(2025, 1, 1), datetime: datetime(2025, 1, 1, tzinfo=UTC)}


def insert_row(connection: sa.Connection, name: str, /, **given: Any) -> int:
    """Insert a row and return its id; the required columns that are not given get any valid value."""
    table = sa.Table(name, sa.MetaData(), autoload_with=connection, resolve_fks=False)
    needed = [column for column in table.c if not (column.nullable or column.server_default or column.primary_key)]
    values = {column.name: _BLANKS[column.type.python_type] for column in needed}
    values |= {column.name: 1 for column in needed if column.foreign_keys or column.name == "version"}
    return connection.execute(table.insert().values(values | given)).inserted_primary_key[0]


@contextmanager
def open_upgraded_book(
    fill: Callable[[sa.Connection], None], database: str, request: pytest.FixtureRequest, clock: Clock
) -> Iterator[Application]:
    """Open the upgraded association, in one of ``DATABASES``."""
    if database == "postgresql":
        server = request.getfixturevalue("server")
        name = f"book_{uuid4().hex[:8]}"
        postgresql.execute_on(server.format(name="postgres"), f"CREATE DATABASE {name} TEMPLATE template0")
        target = server.format(name=name)
        engine = create_server_engine(target)
    else:
        target = str(request.getfixturevalue("tmp_path") / "old.secretariat")
        create_database_file(Path(target))
        engine = create_sqlite_engine(Path(target))

    config = Config()
    config.set_main_option("script_location", str(get_migrations_folder()))
    with engine.execution_options(secretariat_write=True).begin() as connection:
        config.attributes["connection"] = connection
        command.upgrade(config, "0032")
        fill(connection)
    engine.dispose()

    with closing(Store.open(target, clock=clock)) as store:
        yield Application(store)

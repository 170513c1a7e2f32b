"""Check that the tests' cache of migrations gives the file that the scripts give."""

from __future__ import annotations

import inspect
from collections.abc import Callable

import pytest
from sqlalchemy import Connection, create_engine

from secretariat.db import migrate


def dump_new_database(run_migrations: Callable[[Connection, str], None], revision: str) -> list[str]:
    """Return sorted lines, because Alembic writes the constraints of a rebuilt table in no fixed order."""
    engine = create_engine("sqlite://")
    with engine.begin() as connection:
        run_migrations(connection, revision)
        dump = "\n".join(connection.connection.iterdump())
    engine.dispose()
    return sorted(line.rstrip(", ") for line in dump.splitlines())


@pytest.mark.release
@pytest.mark.parametrize("revision", ["0010", "head"])
def test_a_replayed_file_has_the_schema_and_rows_of_a_migrated_one(revision: str) -> None:
    dump_new_database(migrate.run_migrations, "0005")  # later revisions continue from its replay
    dump_new_database(migrate.run_migrations, revision)  # fills the cache
    replayed = dump_new_database(migrate.run_migrations, revision)
    assert replayed == dump_new_database(inspect.unwrap(migrate.run_migrations), revision)

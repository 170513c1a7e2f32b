"""Test that a database created from the models equals one of version 1.2.0 that was upgraded.

See docs/design/storage.md#schema.
"""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store
from tests.helpers.postgresql import execute_on
from tests.helpers.schemas import describe_file, describe_server, list_differences
from tests.helpers.version_1_2_0 import restore_dump, unpack_file

pytestmark = pytest.mark.gate(postgresql=True)

CREATE_IN_NEW_PROCESS = """
import sys
from secretariat.db.store import Store
Store.create(sys.argv[1]).close()
print("alembic" in sys.modules)
"""


def describe_rows(file: Path) -> set[str]:
    """Return one line for each row and each last id, whatever the order of columns."""
    with raw_connection(file) as connection:
        lines = {repr(row) for row in connection.execute("SELECT name, seq FROM sqlite_sequence WHERE seq > 0")}
        tables = connection.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND name != 'sqlite_sequence'")
        for (table,) in tables.fetchall():
            rows = connection.execute(f'SELECT * FROM "{table}"')
            names = [column[0] for column in rows.description]
            lines.update(f"{table}: {sorted(zip(names, row, strict=True))}" for row in rows)
    return lines


def create_on_server(server: str, name: str) -> str:
    execute_on(server.format(name="postgres"), f"CREATE DATABASE {name} TEMPLATE template0")
    url = server.format(name=name)
    Store.create(url).close()
    return url


@pytest.fixture(scope="module")
def first_creation(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, str]:
    """Create a file in a process that has imported no model; return it with what the process printed."""
    file = tmp_path_factory.mktemp("created") / "new.secretariat"
    command = [sys.executable, "-c", CREATE_IN_NEW_PROCESS, str(file)]
    return file, subprocess.run(command, capture_output=True, text=True, check=True).stdout


def test_a_created_file_equals_an_upgraded_one(first_creation: tuple[Path, str], tmp_path: Path) -> None:
    created, _printed = first_creation
    upgraded = unpack_file("empty", tmp_path)
    Store.open(upgraded).close()

    assert not list_differences(describe_file(created), describe_file(upgraded))
    assert not list_differences(describe_rows(created), describe_rows(upgraded))


def test_creating_a_file_does_not_import_alembic(first_creation: tuple[Path, str]) -> None:
    _file, printed = first_creation
    assert printed.strip() == "False"


@pytest.mark.postgresql
def test_a_created_server_database_equals_an_upgraded_one(server: str) -> None:
    created = create_on_server(server, "schema_created")
    upgraded = restore_dump(server)
    Store.open(upgraded).close()

    assert not list_differences(describe_server(created), describe_server(upgraded))


@pytest.mark.postgresql
def test_creating_again_on_a_server_keeps_its_tables(server: str) -> None:
    url = create_on_server(server, "schema_twice")
    execute_on(url, "UPDATE account SET name = 'Caisse du club' WHERE kind = 'cash'")

    store = Store.create(url)
    with store.engine.connect() as connection:
        names = connection.exec_driver_sql("SELECT name FROM account").scalars().all()
    store.close()
    assert "Caisse du club" in names

"""Test that a database created from the models equals one that the migrations built (decision 082)."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from sqlalchemy import Connection, Engine

from secretariat.db.engines import create_database_file, create_server_engine, create_sqlite_engine
from secretariat.db.migrate import migrate
from secretariat.db.new_schema import create_schema
from secretariat.db.store import Store

pytestmark = pytest.mark.gate(postgresql=True)

CREATE_IN_NEW_PROCESS = """
import sys
from secretariat.db.store import Store
Store.create(sys.argv[1]).close()
print("alembic" in sys.modules)
"""
FILE_QUERIES = (
    """SELECT m.name, c.name, c.type, c."notnull", c.dflt_value, c.pk, c.hidden
        FROM sqlite_master m, pragma_table_xinfo(m.name) c WHERE m.type = 'table'""",
    """SELECT m.name, k."from", k."table", k."to", k.on_update, k.on_delete
        FROM sqlite_master m, pragma_foreign_key_list(m.name) k WHERE m.type = 'table'""",
    # Unique constraints and primary keys, by their columns.
    """SELECT m.name, i.origin, group_concat(c.name)
        FROM sqlite_master m, pragma_index_list(m.name) i, pragma_index_info(i.name) c
        WHERE m.type = 'table' AND i.origin != 'c' GROUP BY i.name""",
    "SELECT type, name, sql FROM sqlite_master WHERE type != 'table' AND sql IS NOT NULL",
    "SELECT name, seq FROM sqlite_sequence WHERE seq > 0",
)
# What SQLite tells only in a table's statement.
FILE_CLAUSE = re.compile(
    r"CONSTRAINT \S+ (?:FOREIGN KEY|UNIQUE|PRIMARY KEY) ?\([^)]*\)|(?:CONSTRAINT \S+ )?CHECK .*\)"
    r"|AUTOINCREMENT|COLLATE \w+|DEFERRABLE|ON CONFLICT \w+|WITHOUT ROWID|STRICT\b"
)
SERVER_QUERIES = (
    """SELECT table_name, column_name, udt_name, character_maximum_length, numeric_precision, numeric_scale,
        collation_name, is_nullable, column_default, is_identity
        FROM information_schema.columns WHERE table_schema = 'public'""",
    # PostgreSQL 18 lists NOT NULL as constraints, and names them itself.
    """SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid)
        FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND contype != 'n'""",
    "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'",
    "SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal",
    "SELECT viewname, definition FROM pg_views WHERE schemaname = 'public'",
    """SELECT sequencename, data_type::text, increment_by, coalesce(last_value + increment_by, start_value)
        FROM pg_sequences WHERE schemaname = 'public'""",
)


def describe(connection: Connection, queries: tuple[str, ...], tables: list[str]) -> set[str]:
    """Return one line for each result of the queries and each row of the tables, whatever the order of columns."""
    lines = {repr(tuple(row)) for query in queries for row in connection.exec_driver_sql(query)}
    for table in tables:
        for row in connection.exec_driver_sql(f'SELECT * FROM "{table}"').mappings():
            lines.add(f"{table}: {sorted(row.items())}")
    return lines


def describe_file(file: Path) -> set[str]:
    engine = create_sqlite_engine(file, read_only=True)
    with engine.connect() as connection:
        query = "SELECT name, sql FROM sqlite_master WHERE type = 'table' AND name != 'sqlite_sequence'"
        statements = {row.name: row.sql for row in connection.exec_driver_sql(query)}
        lines = describe(connection, FILE_QUERIES, list(statements))
    engine.dispose()

    for name, sql in statements.items():
        lines.update(f"{name}: {clause}" for clause in FILE_CLAUSE.findall(sql))
    return lines


def create_migrated_file(file: Path) -> Path:
    create_database_file(file)
    engine = create_sqlite_engine(file)
    migrate(engine)
    engine.dispose()
    return file


def build_server(server: str, name: str, build: Callable[[Engine], None]) -> set[str]:
    """Build the schema of a new database on the server, and describe it."""
    import psycopg

    with psycopg.connect(server.format(name="postgres"), autocommit=True) as maintenance:
        maintenance.execute(f"CREATE DATABASE {name} TEMPLATE template0")

    engine = create_server_engine(server.format(name=name))
    build(engine)
    with engine.connect() as connection:
        tables = connection.exec_driver_sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
        lines = describe(connection, SERVER_QUERIES, list(tables.scalars()))
    engine.dispose()
    return lines


def list_differences(created: set[str], migrated: set[str]) -> str:
    lines = [f"only created: {line}" for line in sorted(created - migrated)]
    lines += [f"only migrated: {line}" for line in sorted(migrated - created)]
    return "\n".join(lines)


@pytest.fixture(scope="module")
def first_creation(tmp_path_factory: pytest.TempPathFactory) -> tuple[Path, str]:
    """Create a file in a process that has imported no model; return it with what the process printed."""
    file = tmp_path_factory.mktemp("created") / "new.secretariat"
    command = [sys.executable, "-c", CREATE_IN_NEW_PROCESS, str(file)]
    return file, subprocess.run(command, capture_output=True, text=True, check=True).stdout


def test_a_created_file_equals_a_migrated_one(first_creation: tuple[Path, str], tmp_path: Path) -> None:
    file, _printed = first_creation
    created = describe_file(file)
    migrated = describe_file(create_migrated_file(tmp_path / "migrated.secretariat"))
    assert created == migrated, list_differences(created, migrated)


def test_creating_a_file_does_not_import_alembic(first_creation: tuple[Path, str]) -> None:
    _file, printed = first_creation
    assert printed.strip() == "False"


@pytest.mark.postgresql
def test_a_created_server_database_equals_a_migrated_one(server: str) -> None:
    created = build_server(server, "schema_created", create_schema)
    migrated = build_server(server, "schema_migrated", migrate)
    assert created == migrated, list_differences(created, migrated)


@pytest.mark.postgresql
def test_creating_again_on_a_server_keeps_its_tables(server: str) -> None:
    def create_twice(engine: Engine) -> None:
        create_schema(engine)
        with engine.begin() as connection:
            connection.exec_driver_sql("UPDATE bank_account SET name = 'Caisse du club' WHERE kind = 'cash'")
        Store.create(server.format(name="schema_twice")).close()

    assert any("Caisse du club" in line for line in build_server(server, "schema_twice", create_twice))

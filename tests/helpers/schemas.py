"""Describe the schema of a file or of a server as lines that can be compared, whatever the order of columns."""

from __future__ import annotations

import re
from pathlib import Path

from secretariat.db.engines import create_server_engine
from secretariat.db.raw_sqlite import raw_connection

_FILE_QUERIES = (
    """SELECT m.name, c.name, c.type, c."notnull", c.dflt_value, c.pk, c.hidden
        FROM sqlite_master m, pragma_table_xinfo(m.name) c WHERE m.type = 'table'""",
    """SELECT m.name, k."from", k."table", k."to", k.on_update, k.on_delete
        FROM sqlite_master m, pragma_foreign_key_list(m.name) k WHERE m.type = 'table'""",
    # Unique constraints and primary keys, by their columns.
    """SELECT m.name, i.origin, group_concat(c.name)
        FROM sqlite_master m, pragma_index_list(m.name) i, pragma_index_info(i.name) c
        WHERE m.type = 'table' AND i.origin != 'c' GROUP BY i.name""",
    "SELECT type, name, sql FROM sqlite_master WHERE type != 'table' AND sql IS NOT NULL",
)
# What SQLite tells only in a table's statement.
_FILE_CLAUSE = re.compile(
    r"CONSTRAINT \S+ (?:FOREIGN KEY|UNIQUE|PRIMARY KEY) ?\([^)]*\)|(?:CONSTRAINT \S+ )?CHECK .*\)"
    r"|AUTOINCREMENT|COLLATE \w+|DEFERRABLE|ON CONFLICT \w+|WITHOUT ROWID|STRICT\b"
)
_SERVER_QUERIES = (
    """SELECT table_name, column_name, udt_name, character_maximum_length, numeric_precision, numeric_scale,
        collation_name, is_nullable, column_default, is_identity
        FROM information_schema.columns WHERE table_schema = 'public'""",
    # PostgreSQL 18 lists NOT NULL as constraints, and names them itself.
    """SELECT conrelid::regclass::text, conname, pg_get_constraintdef(oid)
        FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND contype != 'n'""",
    "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'",
    "SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal",
    "SELECT viewname, definition FROM pg_views WHERE schemaname = 'public'",
    "SELECT sequencename, data_type::text, increment_by FROM pg_sequences WHERE schemaname = 'public'",
)


def describe_file(file: Path) -> set[str]:
    with raw_connection(file) as connection:
        lines = {repr(row) for query in _FILE_QUERIES for row in connection.execute(query)}
        for name, sql in connection.execute("SELECT name, sql FROM sqlite_master WHERE type = 'table'"):
            lines.update(f"{name}: {clause}" for clause in _FILE_CLAUSE.findall(sql))
    return lines


def describe_server(url: str) -> set[str]:
    engine = create_server_engine(url)
    with engine.connect() as connection:
        lines = {repr(tuple(row)) for query in _SERVER_QUERIES for row in connection.exec_driver_sql(query)}
    engine.dispose()
    return lines


def list_differences(expected: set[str], actual: set[str]) -> list[str]:
    missing = [f"missing: {line}" for line in sorted(expected - actual)]
    return missing + [f"unexpected: {line}" for line in sorted(actual - expected)]

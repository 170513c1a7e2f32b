"""Insert rows through a raw SQLite connection, to fill a file of an earlier revision."""

from __future__ import annotations

import sqlite3


def insert_raw_row(connection: sqlite3.Connection, table: str, **values: object) -> None:
    """Insert a row, filling missing required columns with placeholders."""
    columns = connection.execute(f'PRAGMA table_info("{table}")').fetchall()
    for _cid, name, kind, is_needed, default, is_key in columns:
        if is_needed and default is None and not is_key and name not in values:
            if "INT" in kind or "BOOL" in kind:
                values[name] = 1
            elif "DATE" in kind:
                values[name] = "2027-06-17"
            else:
                values[name] = ""

    names = ", ".join(f'"{name}"' for name in values)
    marks = ", ".join("?" * len(values))
    connection.execute(f'INSERT INTO "{table}" ({names}) VALUES ({marks})', tuple(values.values()))

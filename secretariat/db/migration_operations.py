"""Drop tables and columns in a migration, with what the journal holds of them.

Erasure knows only the current columns, so a value left in the journal would outlive its owner's erasure.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import sqlalchemy as sa
from alembic import op

from secretariat.db.change_journal import pack_row_values, unpack_row_values

_changes = sa.table(
    "journal_change",
    sa.column("id"),
    sa.column("table_name"),
    sa.column("operation"),
    sa.column("before", sa.LargeBinary),
    sa.column("after", sa.LargeBinary),
)


def drop_tables(*names: str) -> None:
    """Drop tables in the order given, so name each one before those that it refers to. The history keeps its lines."""
    op.execute(sa.delete(_changes).where(_changes.c.table_name.in_(names)))
    for name in names:
        op.drop_table(name)


def drop_columns(table: str, *names: str) -> None:
    """Drop columns of a table, with the indexes and the unique constraints that cover one of them."""
    inspector = sa.inspect(op.get_bind())
    constraints = [entry for entry in inspector.get_unique_constraints(table) if set(entry["column_names"]) & {*names}]
    indexes = [entry for entry in inspector.get_indexes(table) if set(entry["column_names"]) & {*names}]

    # SQLite rebuilds the table, and would otherwise reuse the ids of deleted rows.
    with op.batch_alter_table(table, table_kwargs={"sqlite_autoincrement": True}) as batch:
        for constraint in constraints:
            batch.drop_constraint(str(constraint["name"]), type_="unique")
        for index in indexes:
            if "duplicates_constraint" not in index:  # PostgreSQL drops that index with its constraint
                batch.drop_index(str(index["name"]))
        for name in names:
            batch.drop_column(name)

    _filter_journal_values(table, lambda column: column not in names)


def drop_obsolete_journal_values() -> None:
    """Drop what the journal holds of tables and columns that are gone. The migrations before 0063 left it there."""
    connection = op.get_bind()
    inspector = sa.inspect(connection)
    tables = inspector.get_table_names()
    op.execute(sa.delete(_changes).where(_changes.c.table_name.not_in(tables)))

    for table in connection.scalars(sa.select(_changes.c.table_name).distinct()).all():
        _filter_journal_values(table, {column["name"] for column in inspector.get_columns(table)}.__contains__)


def _filter_journal_values(table: str, is_kept: Callable[[str], bool]) -> None:
    connection = op.get_bind()
    for change in connection.execute(sa.select(_changes).where(_changes.c.table_name == table)).all():
        before = pack_row_values(_filter_columns(unpack_row_values(change.before), change.operation, is_kept))
        after = pack_row_values(_filter_columns(unpack_row_values(change.after), change.operation, is_kept))
        if (before, after) != (change.before, change.after):
            connection.execute(sa.update(_changes).where(_changes.c.id == change.id).values(before=before, after=after))


def _filter_columns(values: Any, operation: str, is_kept: Callable[[str], bool]) -> Any:
    """Return the journal's values for a row, or for a block of rows, with only the kept columns."""
    if values is None:
        return None
    if operation != "block":
        return {name: value for name, value in values.items() if is_kept(name)}

    kept = [index for index, name in enumerate(values["columns"]) if is_kept(name)]
    return {
        "columns": [values["columns"][index] for index in kept],
        "rows": [[row[index] for index in kept] for row in values["rows"]],
    }

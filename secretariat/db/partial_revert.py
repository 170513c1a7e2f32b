"""Revert the parts of an old action that were not changed since.

Undo is all or nothing, and fails once a later action depends on the undone one. Here each row change is handled
separately, and the revert is a new action, journaled like any other.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from typing import Any

from sqlalchemy import Table, UniqueConstraint, inspect, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import RowChange, from_journal_value, journal_change
from secretariat.db.model_base import Base, Record
from secretariat.db.unit_of_work import WriteUnit


@cache
def get_model_class(table: str) -> type[Record]:
    """Return the ORM class mapped to a table name; for a table that classes share, their base class."""
    return next(kind for kind in Record.__subclasses__() if kind.__tablename__ == table)


def find_inserting_entry(session: Session, kind: type[Record], row_id: int) -> int | None:
    """Return the id of the journal entry that first inserted a row, or None. Bulk inserts are ignored."""
    change = journal_change.c
    conditions = (change.table_name == kind.__tablename__, change.first_id == row_id, change.operation == "insert")
    return session.scalar(select(change.entry_id).where(*conditions).order_by(change.id).limit(1))


def violates_unique_constraint(session: Session, table: Table, values: Mapping[str, Any]) -> bool:
    """Return whether a row with these values (by column name) would break a unique constraint.

    Constraints with a missing or None value are skipped.
    """
    for constraint in table.constraints:
        if not isinstance(constraint, UniqueConstraint):
            continue
        if any(values.get(column.name) is None for column in constraint.columns):
            continue
        conditions = (column == values[column.name] for column in constraint.columns)
        if session.scalar(select(table.c.id).where(*conditions, table.c.id != values["id"]).limit(1)) is not None:
            return True
    return False


def get_row_values(row: Record) -> dict[str, Any]:
    """Return the values of a row by column name, without the columns of other classes in the same table."""
    return {column.name: getattr(row, column.name) for column in inspect(type(row)).columns}


def is_change_current(session: Session, change: RowChange) -> bool:
    """Return whether an inserted or updated row still holds the values that the change wrote."""
    row = session.get(get_model_class(change.table), change.first_id)
    if row is None or change.after is None:
        return False
    return all(getattr(row, name) == value for name, value in _deserialize_values(change.table, change.after).items())


def restore_row(unit: WriteUnit, change: RowChange) -> None:
    """Restore the former values of an updated row, or insert a deleted row again.

    Does nothing if these values changed since, if a unique or foreign key constraint would break, or if the row was
    deleted before an upgrade gave its table a required column.
    """
    session = unit.session
    kind = get_model_class(change.table)
    if not change.before or (change.operation == "update" and not is_change_current(session, change)):
        return

    table = Base.metadata.tables[change.table]
    before = _deserialize_values(change.table, change.before)
    row = session.get(kind, change.first_id)
    was_deleted = change.operation == "delete"
    if (row is None) != was_deleted:
        return

    current_values = get_row_values(row) if row else {}
    if violates_unique_constraint(session, table, current_values | before) or _lacks_parent(session, table, before):
        return

    if row is None:
        required = (column for column in table.columns if not column.nullable and column.default is None)
        if any(column.name not in before for column in required):
            return
        base_mapper = inspect(kind)
        row = base_mapper.polymorphic_map.get(before.get("kind"), base_mapper).class_()

    for name, value in before.items():
        setattr(row, name, value)
    unit.add(row)
    session.expire(row)  # enum values were set as plain strings


def _lacks_parent(session: Session, table: Table, values: Mapping[str, Any]) -> bool:
    """Return whether these values refer to a row that does not exist."""
    for key in table.foreign_keys:
        referenced_id = values.get(key.parent.name)
        if referenced_id is not None and session.get(get_model_class(key.column.table.name), referenced_id) is None:
            return True
    return False


def delete_inserted_rows(unit: WriteUnit, changes: Sequence[RowChange]) -> None:
    """Delete the rows that these changes inserted.

    A row that was changed since, or that a later row references, is kept along with its child rows.
    """
    inserted = {(change.table, change.first_id) for change in changes}
    rows_to_keep: set[tuple[str, int]] = set()
    for change in changes:
        row = change.table, change.first_id
        keys = Base.metadata.tables[change.table].foreign_keys
        owners = {(key.column.table.name, (change.after or {}).get(key.parent.name)) for key in keys}
        if owners & rows_to_keep or not is_change_current(unit.session, change):
            rows_to_keep.add(row)
            continue
        later_references = set(iter_referencing_rows(unit.session, *row)) - inserted
        if later_references:
            rows_to_keep.add(row)

    for change in reversed(changes):
        if (change.table, change.first_id) not in rows_to_keep:
            unit.delete(unit.get(get_model_class(change.table), change.first_id))


def iter_referencing_rows(session: Session, table_name: str, row_id: int) -> Iterator[tuple[str, int]]:
    """Yield (table name, id) for each row that has a foreign key to the given row."""
    for table in Base.metadata.sorted_tables:
        for key in (foreign_key for foreign_key in table.foreign_keys if foreign_key.column.table.name == table_name):
            for id_ in session.scalars(select(table.c.id).where(key.parent == row_id)):
                yield table.name, id_


def _deserialize_values(table: str, values: Mapping[str, Any]) -> dict[str, Any]:
    columns = Base.metadata.tables[table].c
    column_names = (name for name in values if name in columns and name != "version")
    return {name: from_journal_value(columns[name], values[name]) for name in column_names}

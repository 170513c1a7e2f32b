"""Read deleted rows and former values from the journal."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import Table, select
from sqlalchemy.orm import Session

from secretariat.db.change_journal import journal_change, journal_entry, unpack_row_values
from secretariat.db.id_chunks import chunk_ids

Values = Mapping[str, Any]
_IS_DELETION = journal_change.c.operation.in_(("delete", "block")) & journal_change.c.before.is_not(None)


def load_tables_with_deletions(session: Session) -> set[str]:
    """Load the names of the only tables for which :func:`load_deleted_rows` may find rows."""
    return set(session.scalars(select(journal_change.c.table_name).where(_IS_DELETION).distinct()))


def load_deleted_rows(session: Session, table: Table) -> dict[int, tuple[Values, datetime]]:
    """Load from the journal a table's rows that are still deleted: {id: (values, deletion time)}."""
    change = journal_change.c
    deleted: dict[int, tuple[Values, datetime]] = {}
    query = (
        select(change.first_id, change.operation, change.before, journal_entry.c.at)
        .join(journal_entry, journal_entry.c.id == change.entry_id)
        .where(change.table_name == table.name, _IS_DELETION)
        .order_by(change.id)
    )

    for row_id, operation, packed, deleted_at in session.execute(query):
        before = unpack_row_values(packed)
        rows = [before | {"id": row_id}] if operation == "delete" else unpack_block_rows(before)
        deleted |= {row["id"]: (row, deleted_at) for row in rows}

    if not deleted:
        return {}
    existing_ids = set(session.scalars(select(table.c.id).where(table.c.id >= min(deleted))))
    return {row_id: entry for row_id, entry in deleted.items() if row_id not in existing_ids}


def load_creation_times(session: Session, table: Table) -> dict[int, datetime]:
    """Load by id when each row of a table was first inserted. A row that a migration wrote is left out."""
    change = journal_change.c
    query = (
        select(change.first_id, change.last_id, journal_entry.c.at)
        .join(journal_entry, journal_entry.c.id == change.entry_id)
        .where(change.table_name == table.name, change.operation.in_(("insert", "block")), change.before.is_(None))
        .order_by(change.id.desc())  # an undo may insert a row again
    )
    return {row_id: at for first_id, last_id, at in session.execute(query) for row_id in range(first_id, last_id + 1)}


def unpack_block_rows(snapshot: Values) -> list[dict[str, Any]]:
    """Convert the journal snapshot of a bulk change into one dict per row."""
    return [dict(zip(snapshot["columns"], row, strict=True)) for row in snapshot["rows"]]


def iter_former_values(session: Session, table: Table, ids: Collection[int]) -> Iterator[tuple[int, Values, datetime]]:
    """Yield (row id, replaced values, time) for each journaled update of these rows, oldest first."""
    change = journal_change.c
    query = (
        select(change.first_id, change.before, journal_entry.c.at)
        .join(journal_entry, journal_entry.c.id == change.entry_id)
        .where(change.table_name == table.name, change.operation == "update")
        .order_by(change.id)
    )
    for chunk in chunk_ids(ids):
        for row_id, packed, changed_at in session.execute(query.where(change.first_id.in_(chunk))).all():
            yield row_id, unpack_row_values(packed) or {}, changed_at


def iter_updates_since(session: Session, table_name: str, since: datetime) -> Iterator[tuple[int, Values, datetime]]:
    """Yield (row id, replaced values, time) for each update of a table journaled from an instant on, oldest first."""
    change = journal_change.c
    query = (
        select(change.first_id, change.before, journal_entry.c.at)
        .join(journal_entry, journal_entry.c.id == change.entry_id)
        .where(change.table_name == table_name, change.operation == "update", journal_entry.c.at >= since)
        .order_by(change.id)
    )
    for row_id, packed, changed_at in session.execute(query).all():
        yield row_id, unpack_row_values(packed) or {}, changed_at

"""What only the journal still holds: rows that were deleted, and the values that rows had before."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from datetime import datetime
from typing import Any

from sqlalchemy import Table, select
from sqlalchemy.orm import Session

from secretariat.store.journal import journal_change, journal_entry, unpack

Values = Mapping[str, Any]
CHUNK = 500


def gone_rows(session: Session, table: Table) -> dict[int, tuple[Values, datetime]]:
    """The deleted rows of a table that nothing brought back, by id: their plain values, and when they went."""
    change = journal_change.c
    found: dict[int, tuple[Values, datetime]] = {}
    query = (
        select(change.first_id, change.operation, change.before, journal_entry.c.at)
        .join(journal_entry, journal_entry.c.id == change.entry_id)
        .where(change.table_name == table.name, change.operation.in_(("delete", "block")), change.before.is_not(None))
        .order_by(change.id)
    )
    for row_id, operation, packed, at in session.execute(query):
        before = unpack(packed)
        rows = [before | {"id": row_id}] if operation == "delete" else block_rows(before)
        found |= {row["id"]: (row, at) for row in rows}
    there = set(session.scalars(select(table.c.id).where(table.c.id >= min(found)))) if found else set()
    return {row_id: each for row_id, each in found.items() if row_id not in there}


def block_rows(image: Values) -> list[dict[str, Any]]:
    """The rows that the undoing of a block kept."""
    return [dict(zip(image["columns"], row, strict=True)) for row in image["rows"]]


def former_values(session: Session, table: Table, ids: Collection[int]) -> Iterator[tuple[int, Values, datetime]]:
    """Each change of these rows, the oldest first: the row, the plain values that were replaced, and when."""
    change = journal_change.c
    query = (
        select(change.first_id, change.before, journal_entry.c.at)
        .join(journal_entry, journal_entry.c.id == change.entry_id)
        .where(change.table_name == table.name, change.operation == "update")
        .order_by(change.id)
    )
    for some in chunks(ids):
        for row_id, packed, at in session.execute(query.where(change.first_id.in_(some))).all():
            yield row_id, unpack(packed) or {}, at


def chunks(ids: Collection[Any]) -> Iterator[list[Any]]:
    """As many at a time as one statement takes."""
    ordered = sorted(ids)
    return (ordered[start : start + CHUNK] for start in range(0, len(ordered), CHUNK))

"""Handle edits of an outdated record version: allow this window's own changes, reject those of others."""

from __future__ import annotations

from collections.abc import Container
from typing import TYPE_CHECKING, Any, TypeVar

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import StaleRecordError
from secretariat.db.change_journal import journal_change, unpack_row_values

if TYPE_CHECKING:
    from secretariat.db.model_base import Record

T = TypeVar("T")


def check_value_unchanged(expected: T | None, current: T) -> None:
    """Raise ``StaleRecordError`` if unversioned data changed since a form loaded it; None skips the check."""
    if expected is not None and expected != current:
        raise StaleRecordError


def load_own_changes_since(
    session: Session, row: Record, version: int, own_entry_ids: Container[int]
) -> dict[str, Any]:
    """Return the columns that this window changed since ``version``, with their JSON values at that version.

    Raises ``StaleRecordError`` if any change is not among this window's journal entries.
    """
    change = journal_change
    steps = row.version - version
    if steps < 0:
        raise StaleRecordError

    updates = session.execute(
        select(change.c.entry_id, change.c.before)
        .where(
            change.c.table_name == row.__tablename__,
            change.c.first_id == row.id,
            change.c.operation == "update",
        )
        .order_by(change.c.id.desc())
        .limit(steps)
    ).all()
    if len(updates) < steps or any(update.entry_id not in own_entry_ids for update in updates):
        raise StaleRecordError

    old_values: dict[str, Any] = {}
    for update in updates:  # newest first, so the oldest value wins
        old_values |= unpack_row_values(update.before) or {}
    return old_values

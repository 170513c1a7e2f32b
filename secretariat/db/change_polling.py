"""Read from the journal the changes that other workstations committed since the last poll."""

from __future__ import annotations

import json

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.db.change_feed import Changes
from secretariat.db.change_journal import collect_changed_ids, journal_entry, load_row_changes

# PostgreSQL does not assign ids in commit order, so the last entries are read again.
POLL_OVERLAP = 100
_MAX_NEW_ENTRIES = 1_000  # per poll


def load_changes_since(session: Session, last_seen: int, seen_ids: set[int]) -> tuple[list[Changes], int]:
    """Load the unseen journal entries after ``last_seen``, or shortly before it.

    Returns (changes, id of the last entry read); the next poll starts from that id.
    """
    entry = journal_entry
    query = (
        select(journal_entry)
        .where(entry.c.id > last_seen - POLL_OVERLAP)
        .order_by(entry.c.id)
        .limit(_MAX_NEW_ENTRIES + POLL_OVERLAP)
    )
    rows = session.execute(query).all()

    changes = [
        Changes(
            entry_id=row.id,
            message=row.message,
            values=json.loads(row.message_values),
            tables=collect_changed_ids(load_row_changes(session, row.id)),
            workstation=row.seat,
            kind=row.kind,
            is_undoable=row.is_undoable,
        )
        for row in rows
        if row.id not in seen_ids and row.kind != "merged"
    ]
    return changes, max(last_seen, rows[-1].id if rows else 0)


def load_recent_entry_ids(session: Session) -> set[int]:
    """Load the ids of the latest journal entries, which count as seen when the database is opened."""
    query = select(journal_entry.c.id).order_by(journal_entry.c.id.desc()).limit(2 * POLL_OVERLAP)
    return {int(row) for row in session.scalars(query)}

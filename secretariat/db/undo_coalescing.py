"""Merge successive autosaves of a text into one journal entry and one undo step."""

from __future__ import annotations

from datetime import datetime, timedelta

from sqlalchemy import delete, select, update
from sqlalchemy.orm import Session

from secretariat.db.change_journal import RowChange, journal_change, journal_entry, load_row_changes

_TIME_SLOT = timedelta(minutes=5)  # longest period of typing that is undone in one step


def coalesce_with_last_entry(
    session: Session, change: RowChange, *, message: str, workstation: str, now: datetime
) -> None:
    """Merge an autosave into the previous journal entry, so that both are undone in one step.

    Does nothing unless the newest entry has the same message and workstation, updates only the same row, and lies in
    the same five-minute slot. Mutates ``change`` and empties the previous entry, which is not deleted because copies of
    the file are compared by their entries.
    """
    last = session.execute(select(journal_entry).order_by(journal_entry.c.id.desc()).limit(1)).first()
    if last is None or (last.message, last.seat, last.kind, last.is_undoable) != (message, workstation, "do", True):
        return
    if _compute_time_slot(last.at) != _compute_time_slot(now):
        return

    last_changes = load_row_changes(session, last.id)
    if len(last_changes) != 1:
        return
    (previous,) = last_changes
    if (previous.table, previous.first_id, previous.operation) != (change.table, change.first_id, "update"):
        return

    change.before = change.before | previous.before
    change.after = previous.after | change.after
    session.execute(delete(journal_change).where(journal_change.c.entry_id == last.id))
    emptied = {"kind": "merged", "message": "", "message_values": "{}", "is_undoable": False}
    session.execute(update(journal_entry).where(journal_entry.c.id == last.id).values(emptied))


def _compute_time_slot(instant: datetime) -> float:
    return instant.timestamp() // _TIME_SLOT.total_seconds()

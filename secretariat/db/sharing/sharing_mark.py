"""Mark an association as shared in its own journal, so that a copy taken out of the folder knows it.

See docs/design/sharing.md#shared-folders.
"""

from __future__ import annotations

import json
import sqlite3
from contextlib import suppress
from pathlib import Path

from sqlalchemy import text

from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.store import Store

_LAST_MARK = (
    "SELECT message_values FROM journal_entry"
    """ WHERE message = '' AND message_values LIKE '{"is_shared"%' ORDER BY id DESC LIMIT 1"""
)


def is_marked_shared(file: Path) -> bool:
    """Return whether a file was shared through a folder when it was last worked in; false if it is unreadable."""
    with suppress(sqlite3.Error), raw_connection(file, mode="ro&immutable=1") as connection:  # creates no other file
        row = connection.execute(_LAST_MARK).fetchone()
        return _parse_mark(row[0] if row else None)
    return False


def update_sharing_mark(store: Store, *, is_shared: bool) -> bool:
    """Add an automatic entry to the journal unless it already says so, and return whether one was added."""
    with store.read() as reading:
        if _parse_mark(reading.session.scalar(text(_LAST_MARK))) == is_shared:
            return False

    with store.write_upkeep("", is_shared=is_shared) as unit:
        unit.is_undoable = False
        unit.workstation = ""  # so that Ctrl+Z passes over it
        unit.journal_entry_id = unit.write_journal()
    return True


def _parse_mark(values: str | None) -> bool:
    return values is not None and bool(json.loads(values)["is_shared"])

"""Read from the journal of a file, whatever its schema, when people were erased."""

from __future__ import annotations

import json
import sqlite3
from datetime import UTC, datetime
from typing import NamedTuple

from secretariat.db.file_lineage_check import JournalEntryKey
from secretariat.db.journal_actions import ERASED_MESSAGE, MANY_ERASED_MESSAGE

REPEATED_ENTRY = "repeats"  # among the values of a repeated erasure: the key of the entry that first made it
_ENTRIES = "SELECT id, at, seat, message_values FROM journal_entry WHERE message IN (?, ?) ORDER BY id"


class ErasureEntry(NamedTuple):
    """The journal entry of an erasure. ``origin`` differs from ``key`` if a restore repeated it."""

    key: JournalEntryKey
    origin: JournalEntryKey
    people_count: int

    @property
    def erased_at(self) -> datetime:
        return datetime.fromisoformat(self.origin.at).replace(tzinfo=UTC)


def read_erasure_entries(connection: sqlite3.Connection) -> list[ErasureEntry]:
    """Return the erasures of a file, oldest first. Raises ``sqlite3.Error``, or ``ValueError`` if one is damaged."""
    entries = []
    for entry_id, at, workstation, text in connection.execute(_ENTRIES, (ERASED_MESSAGE, MANY_ERASED_MESSAGE)):
        values = json.loads(text)
        key = JournalEntryKey(entry_id, at, workstation)
        origin = JournalEntryKey.from_json(values.get(REPEATED_ENTRY)) or key
        entries.append(ErasureEntry(key, origin, int(values.get("count", 1))))
    return entries

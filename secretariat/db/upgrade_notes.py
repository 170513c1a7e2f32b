"""Note in the database what an upgrade changed, so that the user can be told once."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from sqlalchemy import Connection, bindparam, inspect, text, update

from secretariat.db.change_journal import ENDED_BY_UPGRADE, journal_entry

# A note's code, the migration that it is about, and a query that finds the rows which that migration changes.
_CHANGES = (
    ("upgrade_minutes", "0024", "meeting", "minutes_state IN ('submitted', 'approved')"),
    ("upgrade_actions", "0029", "action", "TRUE"),
    ("upgrade_charters", "0030", "party", "extra LIKE '%charter_signed_on%'"),
    ("upgrade_book", "0033", "payment", "TRUE"),
    ("upgrade_quorum", "0044", "attendance", "TRUE"),
)
_INSERT_NOTE = text(
    "INSERT INTO conversion_note (version, code, subject, amount, is_read) VALUES (1, :code, :subject, 0, FALSE)"
)


def _list_notes(connection: Connection, revision: str, copy: Path | None) -> list[dict[str, str]]:
    """Return the notes for an upgrade from ``revision``; call it before the migrations change the rows."""
    notes = []
    if copy:
        notes.append({"code": "upgrade_copy", "subject": str(copy)})
    elif connection.dialect.name != "sqlite":
        notes.append({"code": "upgrade_server", "subject": ""})

    for code, migration, table, condition in _CHANGES:
        if revision >= migration or not inspect(connection).has_table(table):
            continue
        if connection.execute(text(f"SELECT 1 FROM {table} WHERE {condition} LIMIT 1")).first():
            notes.append({"code": code, "subject": ""})
    return notes


@contextmanager
def noting_upgrade(connection: Connection, revision: str | None, copy: Path | None) -> Iterator[None]:
    """Compare the database before and after the migrations of the block, and add conversion notes.

    Args:
        revision: The schema revision before; None for a new database, which gets no note.
        copy: The copy made before, if any.
    """
    if revision is None:
        yield
        return

    notes = _list_notes(connection, revision, copy)
    undoable = text("SELECT id FROM journal_entry WHERE is_undoable")
    undoable_ids = set(connection.scalars(undoable))

    yield

    if ended_ids := undoable_ids - set(connection.scalars(undoable)):
        mark = update(journal_entry).where(journal_entry.c.id == bindparam("entry_id")).values(counter=ENDED_BY_UPGRADE)
        connection.execute(mark, [{"entry_id": entry_id} for entry_id in ended_ids])
    if notes and inspect(connection).has_table("conversion_note"):
        connection.execute(_INSERT_NOTE, notes)

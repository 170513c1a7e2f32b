"""Journal what follows from the date alone, and take it back if the clock was ahead.

See docs/design/storage.md#doubtful-dates.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import contextmanager

from sqlalchemy import func, select

from secretariat.core.errors import UserError
from secretariat.db.change_journal import RowChange, journal_entry, load_row_changes
from secretariat.db.date_guard import CLOCK_TOLERANCE
from secretariat.db.store import Store
from secretariat.db.undo import revert_entry
from secretariat.db.unit_of_work import WriteUnit

_VALUES = {"follows_date": True}
_RECENT_COUNT = 1000  # the journal has no index on its times, and every opening comes here


@contextmanager
def write_calendar_entry(store: Store) -> Iterator[WriteUnit]:
    """Open a write unit without label or workstation, which Ctrl+Z passes over and no user is told about."""
    with store.write_upkeep("", **_VALUES) as unit:
        unit.is_undoable = False
        unit.workstation = ""
        yield unit


def revert_premature_entries(store: Store) -> list[RowChange]:
    """Undo the calendar entries dated in the future. Return the changes of those that later actions depend on."""
    remaining: list[RowChange] = []
    for entry_id in _load_premature_ids(store):
        try:
            with write_calendar_entry(store) as unit:
                revert_entry(unit, entry_id)
        except UserError:
            with store.read() as reading:
                remaining += load_row_changes(reading.session, entry_id)
    return remaining


def _load_premature_ids(store: Store) -> list[int]:
    """Return the ids of the calendar entries to undo, newest first."""
    entry = journal_entry.c
    latest = store.clock.now() + CLOCK_TOLERANCE
    follows_date = entry.message_values == json.dumps(_VALUES)
    is_recent = entry.id > select(func.max(entry.id) - _RECENT_COUNT).scalar_subquery()
    query = select(entry.id).where(is_recent, entry.at > latest, entry.kind == "do", entry.undone_by.is_(None))

    with store.read() as unit:
        premature = []
        for entry_id in unit.session.scalars(query.where(follows_date).order_by(entry.id.desc())).all():
            earlier = select(entry.at).where(entry.id < entry_id, entry.message != "", ~follows_date)
            acted_at = unit.session.scalar(earlier.order_by(entry.id.desc()).limit(1))
            # If the user's action before it is in the future too, it is more likely this clock that is behind.
            if acted_at is None or acted_at <= latest:
                premature.append(entry_id)
        return premature

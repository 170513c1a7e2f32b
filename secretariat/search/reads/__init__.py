"""Everything that is searched, source by source; and what the journal says has changed since they were read."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date, datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.directory.places import OneEvent, OneMeeting, OneMember, Place
from secretariat.events.records import Event
from secretariat.meetings.records import Meeting
from secretariat.members.records import Party
from secretariat.search.reads import meetings, people, works, written
from secretariat.search.rows import Passage
from secretariat.store.journal import journal_change, journal_entry
from secretariat.store.watch import WINDOW

Reader = Callable[[Session, datetime, date], Iterable[Passage]]
"""Reads one source at an instant, on the association's day. Nobody lists its tables: the store notes them."""

# What is asked for while the telephone rings comes first, what takes long last.
SOURCES: tuple[Reader, ...] = (
    people.parties,
    meetings.decisions,
    meetings.plain_minutes,
    meetings.meetings,
    written.events,
    written.notes,
    people.guests,
    works.works,
    written.payments,
    written.paid_places,
    written.mailings,
    meetings.woven_minutes,
)
_RECORDS: dict[str, Callable[[int], Place]] = {
    Party.__tablename__: OneMember,
    Event.__tablename__: OneEvent,
    Meeting.__tablename__: OneMeeting,
}
_LATELY = 200  # changes


def latest_entries(session: Session, seen: frozenset[int]) -> frozenset[int]:
    """The entries of the journal since a little before the last one ``seen``: a server commits them in any order."""
    last = max(seen) if seen else session.scalar(select(func.max(journal_entry.c.id))) or 0
    return frozenset(session.scalars(select(journal_entry.c.id).where(journal_entry.c.id > last - WINDOW)))


def tables_changed(session: Session, entries: frozenset[int]) -> set[str]:
    """The tables that were written by the first of these entries, or since."""
    since = journal_change.c.entry_id >= min(entries)
    return set(session.scalars(select(journal_change.c.table_name).where(since).distinct()))


def lately_changed(session: Session) -> list[Place]:
    """The members, events and meetings that were last worked on, the latest first."""
    change = journal_change.c
    latest = select(change.entry_id, change.table_name, change.first_id).order_by(change.id.desc()).limit(_LATELY)
    # Of an action on many records, one is enough.
    first = {entry: _RECORDS[table](id_) for entry, table, id_ in session.execute(latest) if table in _RECORDS}
    return list(first.values())

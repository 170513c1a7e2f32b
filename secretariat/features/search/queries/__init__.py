"""List the sources of the search index, and detect their changes in the journal."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from datetime import date, datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.routes import EventRoute, MeetingRoute, MemberRoute, Route
from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.change_polling import POLL_OVERLAP
from secretariat.features.events.models import Event
from secretariat.features.meetings.models import Meeting
from secretariat.features.members.models import Party
from secretariat.features.search.queries import (
    activity_payment_document_entries,
    meeting_and_minutes_entries,
    member_and_guest_entries,
    project_grant_charter_entries,
)
from secretariat.features.search.rows import SearchEntry

SearchSourceLoader = Callable[[Session, datetime, date], Iterable[SearchEntry]]
"""Load one source, given the time and the association's date. The store records which tables it reads."""

# Sources needed during a phone call come first, slow ones last.
SOURCES: tuple[SearchSourceLoader, ...] = (
    member_and_guest_entries.iter_party_entries,
    meeting_and_minutes_entries.iter_decision_entries,
    meeting_and_minutes_entries.iter_stored_minutes_entries,
    meeting_and_minutes_entries.iter_meeting_entries,
    activity_payment_document_entries.iter_event_entries,
    activity_payment_document_entries.iter_note_entries,
    member_and_guest_entries.iter_guest_entries,
    project_grant_charter_entries.iter_project_and_grant_entries,
    activity_payment_document_entries.iter_payment_entries,
    activity_payment_document_entries.iter_ticket_payment_entries,
    activity_payment_document_entries.iter_mailing_entries,
    meeting_and_minutes_entries.iter_generated_minutes_entries,
)
_ROUTES_BY_TABLE: dict[str, Callable[[int], Route]] = {
    Party.__tablename__: MemberRoute,
    Event.__tablename__: EventRoute,
    Meeting.__tablename__: MeetingRoute,
}
_RECENT_CHANGES = 200


def load_recent_journal_ids(session: Session, seen: frozenset[int]) -> frozenset[int]:
    """Load the journal entry ids from shortly before the last one ``seen``.

    The overlap is needed because a server may commit entries out of order.
    """
    last = max(seen) if seen else session.scalar(select(func.max(journal_entry.c.id))) or 0
    return frozenset(session.scalars(select(journal_entry.c.id).where(journal_entry.c.id > last - POLL_OVERLAP)))


def load_changed_tables(session: Session, entries: frozenset[int]) -> set[str]:
    """Load the names of the tables written by the oldest of these journal entries or later."""
    since = journal_change.c.entry_id >= min(entries)
    return set(session.scalars(select(journal_change.c.table_name).where(since).distinct()))


def load_recently_changed_routes(session: Session) -> list[Route]:
    """Load routes to the most recently changed members, events and meetings, newest first."""
    change = journal_change.c
    latest = (
        select(change.entry_id, change.table_name, change.first_id).order_by(change.id.desc()).limit(_RECENT_CHANGES)
    )
    # One record per journal entry is enough.
    route_by_entry = {
        entry: _ROUTES_BY_TABLE[table](id_)
        for entry, table, id_ in session.execute(latest)
        if table in _ROUTES_BY_TABLE
    }
    return list(route_by_entry.values())

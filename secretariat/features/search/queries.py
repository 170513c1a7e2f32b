"""Detect what to index again, and load the entries of stored documents."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from itertools import chain

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_long_date, join_details
from secretariat.core.routes import EventRoute, MemberRoute, Route
from secretariat.db.attachments import attachment_text
from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.change_polling import POLL_OVERLAP
from secretariat.features.events.models import Event
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.members.models import Party
from secretariat.hookspecs.search import STORED_FILES, SearchEntry, SearchEntrySource, SearchGroup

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
    last = max(seen) if seen else (session.scalar(select(func.max(journal_entry.c.id))) or 0)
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


def load_extracted_texts(session: Session) -> dict[str, list[str]]:
    """Load the page texts already extracted from documents, by digest."""
    return dict(session.execute(select(attachment_text.c.digest, attachment_text.c.pages)).all())


def iter_document_entries(
    session: Session, features: Collection[str], texts: Mapping[str, Sequence[str]]
) -> Iterator[SearchEntry]:
    """Yield a search entry for each document's title, and for each of its pages in ``texts`` (by digest)."""
    for file, title, route, owner, day in chain.from_iterable(load(session) for load in STORED_FILES.enabled(features)):
        pages = texts.get(file.digest)
        is_unreadable = pages is not None and not any(pages)  # None means that it is still to be extracted
        detail = join_details(owner)
        if is_unreadable:
            detail = join_details(owner, _("text cannot be read (picture)") if pages else _("text cannot be read"))
        source = SearchEntrySource(title, join_details(owner, format_long_date(day)))

        yield SearchEntry(
            SearchGroup.DOCUMENTS,
            route,
            source,
            title,
            detail=detail,
            day=day,
            facts=file.name,
            about=owner,
            after=pages[0] if pages else "",
            file=file,
        )
        if not pages:
            continue

        for number, text in enumerate(pages, start=1):
            page = _("page {number}", number=number) if len(pages) > 1 else ""
            if text:
                yield SearchEntry(
                    SearchGroup.DOCUMENTS,
                    route,
                    source,
                    text=text,
                    detail=join_details(title, page),
                    day=day,
                    about=f"{title} {owner}",
                    heading=page,
                    file=file._replace(page=number),
                )

"""Detect what to index again, and load the entries of stored documents and the facts to know about a caller."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from datetime import date, datetime
from itertools import chain
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_long_date, format_money, format_short_day_month, join_details
from secretariat.core.routes import EventRoute, MemberRoute, Route
from secretariat.core.text_normalization import collapse_spaces
from secretariat.core.tones import Tone
from secretariat.db.attachments import attachment_text
from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.db.change_polling import POLL_OVERLAP
from secretariat.features.association.queries import load_currency, load_time_zone
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.dues.queries import load_member_dues
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.tickets import load_party_registration_balances
from secretariat.features.events.rules.events import EXPECTED, NOT_COUNTED, RegistrationState
from secretariat.features.events.text import format_ticket_balance
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.meetings.routes import MeetingRoute
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.rules.members import State
from secretariat.features.search.rows import CallerBriefingLine
from secretariat.features.tasks.models import Note
from secretariat.features.tasks.queries import load_tasks
from secretariat.features.tasks.rules.tasks import NoteKind
from secretariat.hookspecs.search import STORED_FILES, SearchEntry, SearchEntrySource, SearchGroup

_ROUTES_BY_TABLE: dict[str, Callable[[int], Route]] = {
    Party.__tablename__: MemberRoute,
    Event.__tablename__: EventRoute,
    Meeting.__tablename__: MeetingRoute,
}
_RECENT_CHANGES = 200
_MAX_BRIEFING_EVENTS = 2
_MAX_BRIEFING_TASKS = 2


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
        detail = join_details(owner)
        if pages is not None and not any(pages):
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


def load_caller_briefing(
    session: Session, party_id: int, person_id: int | None, now: datetime, today: date
) -> tuple[CallerBriefingLine, ...]:
    """Load the facts to know when a member phones; ``person_id`` is the calling contact, if any.

    The result is empty for a deleted member.
    """
    return (
        *_iter_task_lines(session, party_id, today),
        *_iter_dues_lines(session, party_id, today),
        *_iter_ticket_lines(session, party_id, person_id or party_id, today),
        *_iter_registration_lines(session, party_id, person_id or party_id, now, today),
        *_iter_proxy_lines(session, party_id, today),
        *_iter_note_lines(session, party_id, today),
    )


def _iter_dues_lines(session: Session, party_id: int, today: date) -> Iterator[CallerBriefingLine]:
    dues = [due for due in load_member_dues(session, party_id, today) if not due.is_cancelled]
    if owed := [due for due in dues if due.unpaid > 0]:
        amount = format_money(sum((due.unpaid for due in owed), ZERO), load_currency(session))
        is_late = any(due.overdue for due in owed)
        day = format_short_day_month(min(due.due_on for due in owed), today)
        when = _("since {day}", day=day) if is_late else _("before {day}", day=day)
        yield CallerBriefingLine("euro", "bad" if is_late else "warn", _("{amount} left to pay", amount=amount), when)
    elif any(due.held for due in dues):
        yield CallerBriefingLine("euro", "ok", _("Cheques handed in"), dues[0].label)
    elif dues:
        yield CallerBriefingLine("euro", "ok", _("Dues paid"), dues[0].label)


def _iter_ticket_lines(session: Session, party_id: int, caller_id: int, today: date) -> Iterator[CallerBriefingLine]:
    """Yield the ticket amounts still to pay or refund, the caller's first."""
    unsettled = load_party_registration_balances(session, party_id, today)
    for ticket in sorted(unsettled, key=lambda ticket: caller_id not in ticket.party_ids)[:_MAX_BRIEFING_EVENTS]:
        yield CallerBriefingLine(
            "euro", "warn", format_ticket_balance(ticket), format_short_day_month(ticket.held_on, today)
        )


def _iter_task_lines(session: Session, party_id: int, today: date) -> Iterator[CallerBriefingLine]:
    for task in load_tasks(session, party_id)[:_MAX_BRIEFING_TASKS]:
        tone: Tone = "bad" if task.due_on and task.due_on < today else "warn"
        when = format_short_day_month(task.due_on, today) if task.due_on else ""
        yield CallerBriefingLine("check", tone, _("To do: {text}", text=task.text), when)


def _iter_registration_lines(
    session: Session, party_id: int, caller_id: int, now: datetime, today: date
) -> Iterator[CallerBriefingLine]:
    """Yield upcoming event registrations, the caller's first, then those of named colleagues."""
    query = (
        select(
            Event.title, Event.starts_at, Event.time_zone, Registration.state, Registration.person_id, Registration.name
        )
        .join(Event, Event.id == Registration.event_id)
        .where((Registration.organisation_id == party_id) | (Registration.person_id == caller_id))
        .where(Event.ends_at >= now, Event.state.not_in(NOT_COUNTED))
        .where(Registration.state.in_(EXPECTED | {RegistrationState.WAITING}))
        .order_by(Event.starts_at, Registration.id)
    )

    first_by_event: dict[object, Any] = {}
    for row in sorted(session.execute(query), key=lambda row: row.person_id != caller_id):
        first_by_event.setdefault((row.title, row.starts_at), row)

    for row in list(first_by_event.values())[:_MAX_BRIEFING_EVENTS]:
        text = _format_registration(row, is_caller=row.person_id == caller_id)
        day = row.starts_at.astimezone(ZoneInfo(row.time_zone)).date()
        yield CallerBriefingLine("calendar", "info", text, format_short_day_month(day, today))


def _format_registration(row: Any, *, is_caller: bool) -> str:
    is_expected = row.state in EXPECTED
    if is_caller and is_expected:
        return _("Registered for “{title}”", title=row.title)
    if is_caller:
        return _("On the waiting list for “{title}”", title=row.title)
    if is_expected:
        return _("{name} is attending “{title}”", name=row.name, title=row.title)
    return _("{name} is on the waiting list for “{title}”", name=row.name, title=row.title)


def _iter_proxy_lines(session: Session, party_id: int, today: date) -> Iterator[CallerBriefingLine]:
    convened = select(Meeting).where(
        Meeting.kind.in_(ASSEMBLIES), Meeting.state == MeetingState.CONVENED, Meeting.held_on >= today
    )
    if (meeting := session.scalar(convened.order_by(Meeting.held_on).limit(1))) is None:
        return

    proxies = select(Proxy.id).where(Proxy.meeting_id == meeting.id, Proxy.giver_id == party_id)
    active = select(Membership.id).where(Membership.party_id == party_id, Membership.state == State.ACTIVE)
    if session.scalar(proxies.where(Proxy.withdrawn_at.is_(None)).limit(1)):
        yield CallerBriefingLine(
            "sign", "plum", _("Proxy received for the assembly"), format_short_day_month(meeting.held_on, today)
        )
    elif session.scalar(active.limit(1)):
        until = format_short_day_month(meeting.proxies_due_on or meeting.held_on, today)
        yield CallerBriefingLine("sign", "plum", _("No proxy for the assembly"), _("before {day}", day=until))


def _iter_note_lines(session: Session, party_id: int, today: date) -> Iterator[CallerBriefingLine]:
    latest = select(Note).where(Note.party_id == party_id).order_by(Note.at.desc(), Note.id.desc()).limit(1)
    if (call := session.scalar(latest.where(Note.kind == NoteKind.CALL))) is not None:
        day = call.at.astimezone(ZoneInfo(load_time_zone(session))).date()
        yield CallerBriefingLine(
            "phone",
            "text2",
            _("Last call: {text}", text=collapse_spaces(call.text)),
            format_short_day_month(day, today),
        )

    pinned = session.scalar(latest.where(Note.is_pinned))
    if pinned is not None and pinned is not call:
        yield CallerBriefingLine("pin", "text2", collapse_spaces(pinned.text))

"""Load the facts to know about a member who phones."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import Row, select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_short_day_month
from secretariat.core.text_normalization import collapse_spaces
from secretariat.core.tones import Tone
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
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.models import Membership
from secretariat.features.members.rules.members import State
from secretariat.features.search.rows import CallerBriefingLine
from secretariat.features.tasks.models import Note
from secretariat.features.tasks.queries import load_tasks
from secretariat.features.tasks.rules.tasks import NoteKind

_MAX_BRIEFING_EVENTS = 2

_MAX_BRIEFING_TASKS = 2


def load_caller_briefing(
    session: Session, party_id: int, person_id: int | None, now: datetime, today: date
) -> tuple[CallerBriefingLine, ...]:
    """Load the facts to know when a member phones; ``person_id`` is the calling contact, if any.

    The result is empty for a deleted member.
    """
    caller_id = person_id or party_id
    return (
        *_iter_task_lines(session, party_id, today),
        *_iter_dues_lines(session, party_id, today),
        *_iter_ticket_lines(session, party_id, caller_id, today),
        *_iter_registration_lines(session, party_id, caller_id, now, today),
        *_iter_proxy_lines(session, party_id, today),
        *_iter_note_lines(session, party_id, today),
    )


def _iter_dues_lines(session: Session, party_id: int, today: date) -> Iterator[CallerBriefingLine]:
    dues = [due for due in load_member_dues(session, party_id, today) if not due.is_cancelled]
    if owed := [due for due in dues if due.unpaid > 0]:
        currency = load_currency(session)
        unpaid = sum((due.unpaid for due in owed), ZERO)
        late = sum((due.overdue for due in owed), ZERO)
        day = format_short_day_month(min(due.due_on for due in owed), today)
        if not late:
            when = _("before {day}", day=day)
        elif late < unpaid:
            when = _("{late} of it late since {day}", late=format_money(late, currency), day=day)
        else:
            when = _("since {day}", day=day)

        amount = format_money(unpaid, currency)
        yield CallerBriefingLine("euro", "bad" if late else "warn", _("{amount} left to pay", amount=amount), when)
    elif any(due.held for due in dues):
        yield CallerBriefingLine("euro", "ok", _("Deferred cheques"), dues[0].label)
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

    first_by_event: dict[tuple[str, datetime], Row[*tuple[Any, ...]]] = {}
    for row in sorted(session.execute(query), key=lambda row: row.person_id != caller_id):
        first_by_event.setdefault((row.title, row.starts_at), row)

    for row in list(first_by_event.values())[:_MAX_BRIEFING_EVENTS]:
        text = _format_registration(row, is_caller=row.person_id == caller_id)
        day = row.starts_at.astimezone(ZoneInfo(row.time_zone)).date()
        yield CallerBriefingLine("calendar", "info", text, format_short_day_month(day, today))


def _format_registration(row: Row[*tuple[Any, ...]], *, is_caller: bool) -> str:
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

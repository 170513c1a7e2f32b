"""What to know before answering somebody: what was promised, dues, registrations, the pouvoir, the last call."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.association.rules import ASSEMBLIES
from secretariat.base.formats import day_month, money
from secretariat.base.i18n import N_, _
from secretariat.base.text import squeeze
from secretariat.dues.reads import dues_of
from secretariat.dues.reads.scales import currency_of
from secretariat.dues.rules import ZERO
from secretariat.events.phrases import place_left_text
from secretariat.events.reads.places import places_of
from secretariat.events.records import Event, Registration
from secretariat.events.rules import EXPECTED, NOT_COUNTED, RegistrationState
from secretariat.meetings.proxies.records import Proxy
from secretariat.meetings.records import Meeting
from secretariat.meetings.rules import MeetingState
from secretariat.members.records import Membership
from secretariat.members.rules import State
from secretariat.notes.reads import tasks
from secretariat.notes.records import Note
from secretariat.notes.rules import NoteKind
from secretariat.search.rows import ToKnow

_EVENTS = _TASKS = 2


def to_know(session: Session, party_id: int, person_id: int | None, now: datetime, today: date) -> tuple[ToKnow, ...]:
    """Of a member, for which ``person_id`` calls; nothing of one that is gone."""
    return (
        *_promised(session, party_id, today),
        *_dues(session, party_id, today),
        *_places(session, party_id, person_id or party_id, today),
        *_registrations(session, party_id, person_id or party_id, now, today),
        *_proxy(session, party_id, today),
        *_notes(session, party_id, today),
    )


def _dues(session: Session, party_id: int, today: date) -> Iterator[ToKnow]:
    dues = [due for due in dues_of(session, party_id, today) if not due.is_cancelled]
    if owed := [due for due in dues if due.balance > 0]:
        amount = money(sum((due.balance for due in owed), ZERO), currency_of(session))
        is_late, day = any(due.overdue for due in owed), day_month(min(due.due_on for due in owed), today)
        when = _("since {day}", day=day) if is_late else _("before {day}", day=day)
        yield ToKnow("euro", "bad" if is_late else "warn", _("{amount} left to pay", amount=amount), when)
    elif dues:
        yield ToKnow("euro", "ok", _("Dues paid"), dues[0].label)


def _places(session: Session, party_id: int, caller_id: int, today: date) -> Iterator[ToKnow]:
    """What is left to pay for places, or to give back; those of the caller first."""
    unsettled = (each for each in places_of(session, party_id) if each.left)
    for place in sorted(unsettled, key=lambda each: caller_id not in each.party_ids)[:_EVENTS]:
        yield ToKnow("euro", "warn", place_left_text(place), day_month(place.held_on, today))


def _promised(session: Session, party_id: int, today: date) -> Iterator[ToKnow]:
    for task in tasks(session, party_id)[:_TASKS]:
        tone = "bad" if task.due_on and task.due_on < today else "warn"
        when = day_month(task.due_on, today) if task.due_on else ""
        yield ToKnow("check", tone, _("To do: {text}", text=task.text), when)


def _registrations(session: Session, party_id: int, caller_id: int, now: datetime, today: date) -> Iterator[ToKnow]:
    """Those of the caller first; a colleague is named."""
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
    first: dict[object, Any] = {}
    for row in sorted(session.execute(query), key=lambda row: row.person_id != caller_id):
        first.setdefault(row[:2], row)
    for title, starts_at, zone, state, person_id, name in list(first.values())[:_EVENTS]:
        said = _(N_("Registered for “{title}”") if state in EXPECTED else N_("Waits for “{title}”"), title=title)
        if person_id != caller_id:
            other = N_("{name} comes to “{title}”") if state in EXPECTED else N_("{name} waits for “{title}”")
            said = _(other, name=name, title=title)
        yield ToKnow("calendar", "info", said, day_month(starts_at.astimezone(ZoneInfo(zone)).date(), today))


def _proxy(session: Session, party_id: int, today: date) -> Iterator[ToKnow]:
    convened = select(Meeting).where(
        Meeting.kind.in_(ASSEMBLIES), Meeting.state == MeetingState.CONVENED, Meeting.held_on >= today
    )
    if (meeting := session.scalar(convened.order_by(Meeting.held_on).limit(1))) is None:
        return
    given = select(Proxy.id).where(Proxy.meeting_id == meeting.id, Proxy.giver_id == party_id)
    active = select(Membership.id).where(Membership.party_id == party_id, Membership.state == State.ACTIVE)
    if session.scalar(given.where(Proxy.withdrawn_at.is_(None)).limit(1)):
        yield ToKnow("sign", "plum", _("Proxy received for the assembly"), day_month(meeting.held_on, today))
    elif session.scalar(active.limit(1)):
        until = day_month(meeting.proxies_due_on or meeting.held_on, today)
        yield ToKnow("sign", "plum", _("No proxy for the assembly"), _("before {day}", day=until))


def _notes(session: Session, party_id: int, today: date) -> Iterator[ToKnow]:
    latest = select(Note).where(Note.party_id == party_id).order_by(Note.at.desc(), Note.id.desc()).limit(1)
    if (call := session.scalar(latest.where(Note.kind == NoteKind.CALL))) is not None:
        day = call.at.astimezone(ZoneInfo(time_zone(session))).date()
        yield ToKnow("phone", "text2", _("Last call: {text}", text=squeeze(call.text)), day_month(day, today))
    if (pinned := session.scalar(latest.where(Note.is_pinned))) is not None and pinned is not call:
        yield ToKnow("pin", "text2", squeeze(pinned.text))

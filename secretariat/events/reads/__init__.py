"""Reads events, registrations and their counts into rows."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, Select, and_, func, or_, select
from sqlalchemy.orm import Session, aliased

from secretariat.association.records import Association
from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_, _
from secretariat.base.near import near_names
from secretariat.base.text import bare, search_key, search_words
from secretariat.events.reads.tickets import moneys, prices_of
from secretariat.events.records import Event, NamedKind, Registration
from secretariat.events.rows import (
    Comer,
    EventRow,
    EventSheet,
    PersonChoice,
    RegistrationCounts,
    RegistrationRow,
    YearCounts,
)
from secretariat.events.rules import EXPECTED, NOT_COUNTED, EventState, RegistrationState, instant, status_at
from secretariat.events.rules.tickets import ZERO, left_of, paid_of
from secretariat.members.records import Contact, Membership, Party, PartyName
from secretariat.members.rules import Gender, PartyKind, State, gender_of
from secretariat.store.statements import Query, built_once

_ORGANISATION = aliased(Party)
_NAMED = (Party.id, Party.name, Party.email)


def zone_and_currency(session: Session) -> tuple[str, str]:
    """The association's time zone and currency; those of mainland France before it is described."""
    row = session.execute(select(Association.time_zone, Association.currency).limit(1)).first()
    return ("Europe/Paris", "EUR") if row is None else (row.time_zone, row.currency)


def year_span(year: int, zone: str) -> tuple[datetime, datetime]:
    """The instants at which a calendar year begins and ends in a zone."""
    return instant(date(year, 1, 1), time(), zone), instant(date(year + 1, 1, 1), time(), zone)


def event_rows(session: Session, starts: date, ends: date, *, now: datetime) -> tuple[EventRow, ...]:
    """The events that touch the days from ``starts`` to ``ends`` included, in order of start."""
    zone, _currency = zone_and_currency(session)
    first = instant(starts, time(), zone)
    last = instant(ends + timedelta(days=1), time(), zone)
    query = _events().where(Event.starts_at < last, Event.ends_at > first).order_by(Event.starts_at, Event.id)
    return tuple(_row(found, now) for found in session.execute(query))


def rows_of_body(session: Session, body_id: int, *, now: datetime) -> tuple[EventRow, ...]:
    """All events of a club or a commission, in order of start."""
    query = _events().where(Event.body_id == body_id).order_by(Event.starts_at, Event.id)
    return tuple(_row(found, now) for found in session.execute(query))


def comers(session: Session, event_ids: Iterable[int]) -> tuple[Comer, ...]:
    """Who was present at some events, those who came most often first; guests are told apart by their names."""
    query = select(Registration).where(
        Registration.event_id.in_(list(event_ids)), Registration.state == RegistrationState.PRESENT
    )
    found: dict[object, Comer] = {}
    for row in session.scalars(query.order_by(Registration.id)):
        key = row.person_id or row.folded_name
        found[key] = made_from(Comer, row, count=found[key].count + 1 if key in found else 1)
    return tuple(sorted(found.values(), key=lambda each: (-each.count, each.name)))


def event_row(session: Session, event_id: int, *, now: datetime) -> EventRow:
    """One event. Raises ``NotFound``."""
    found = session.execute(_events().where(Event.id == event_id)).first()
    if found is None:
        raise NotFound(N_("This event no longer exists: it was deleted elsewhere."))
    return _row(found, now)


def event_sheet(session: Session, event_id: int, *, now: datetime) -> EventSheet:
    """Everything about one event. Raises ``NotFound``."""
    row = event_row(session, event_id, now=now)
    event = session.get_one(Event, event_id)
    return made_from(
        EventSheet,
        event,
        row=row,
        currency=zone_and_currency(session)[1],
        registrations=registration_rows(session, event_id),
        offers=prices_of(session, event).offers,
    )


def registration_rows(session: Session, event_id: int) -> tuple[RegistrationRow, ...]:
    """The people of an event, withdrawn ones included, in order of name."""
    query = (
        select(Registration, Party.civility, Party.sort_key, Event.time_zone, Event.starts_at, Event.state)
        .join(Event, Event.id == Registration.event_id)
        .outerjoin(Party, Party.id == Registration.person_id)
        .where(Registration.event_id == event_id)
        .order_by(Registration.folded_name, Registration.id)
    )
    found = session.execute(query).all()
    if not found:
        return ()
    _row, _civility, _key, zone, starts_at, state = found[0]
    local = ZoneInfo(zone)
    numbers = _numbers(session, event_id, starts_at.astimezone(local).date())
    rows, money = [], moneys(session, Registration.event_id == event_id)
    for row, civility, sort_key, *_event in found:
        paid = paid_of(money[row.id]) if row.id in money else ZERO
        rows.append(
            made_from(
                RegistrationRow,
                row,
                registered_at=row.registered_at.astimezone(local),
                arrived_at=row.arrived_at.astimezone(local) if row.arrived_at else None,
                is_feminine=gender_of(civility or "") is Gender.WOMAN,
                member_number=numbers.get(row.organisation_id, numbers.get(row.person_id, "")),
                search_key=search_key(row.name, row.organisation_name),
                sort_key=sort_key or "",
                options=tuple((row.options or {}).items()),
                moneys=tuple(money[row.id]),
                paid=paid,
                left=left_of(row.price, paid, row.kept, row.state, state),
            )
        )
    return tuple(rows)


def event_counts(session: Session, year: int, *, now: datetime) -> YearCounts:
    """The events of a calendar year: drafts, cancelled and postponed without a date never count (domain 10.3)."""
    first, last = year_span(year, zone_and_currency(session)[0])
    is_held = or_(Event.ends_at <= now, Event.state == EventState.HELD)
    query = select(func.count(), func.count().filter(is_held)).where(
        Event.starts_at >= first, Event.starts_at < last, Event.state.not_in(NOT_COUNTED)
    )
    total, held = session.execute(query).one()
    return YearCounts(year=year, total=total, held=held)


def states_of(session: Session, event_id: int) -> list[RegistrationState]:
    """The states of all registrations of an event, in order of arrival on its list."""
    query = select(Registration.state).where(Registration.event_id == event_id)
    return list(session.scalars(query.order_by(Registration.registered_at, Registration.id)))


def waiting_ids(session: Session, event_id: int, limit: int | None) -> list[int]:
    """The registrations on the waiting list, first come first (``limit`` of them, or all)."""
    query = (
        select(Registration.id)
        .where(Registration.event_id == event_id, Registration.state == RegistrationState.WAITING)
        .order_by(Registration.registered_at, Registration.id)
        .limit(limit)
    )
    return list(session.scalars(query))


def is_member(session: Session, *party_ids: int | None) -> bool:
    """Whether one of the parties is an active member."""
    query = select(Membership.id).where(
        Membership.party_id.in_([party_id for party_id in party_ids if party_id is not None]),
        Membership.state == State.ACTIVE,
    )
    return session.scalar(query.limit(1)) is not None


def phone_of(session: Session, row: Registration) -> str:
    """Where to call somebody who registered: their own number, else that of the organisation; empty for a guest."""
    numbers: list[str] = []
    if row.person_id is not None:
        person = session.get_one(Party, row.person_id)
        query = select(Contact.phone).where(
            Contact.person_id == row.person_id, Contact.organisation_id == row.organisation_id, Contact.until.is_(None)
        )
        numbers += [person.mobile, *session.scalars(query), person.phone]
    if row.organisation_id is not None:
        numbers.append(session.get_one(Party, row.organisation_id).phone)
    return next(filter(None, numbers), "")


def member_named(session: Session, name: str) -> int | None:
    """The one active member organisation of this name, however it is written, else the one that bore it; ``None``
    when two do."""
    found = {*session.scalars(_member_organisations(Party.id).where(Party.folded_name == name).limit(2))}
    if not found:
        former = _member_organisations(Party.id, PartyName.name).join(PartyName, PartyName.party_id == Party.id)
        found = {id_ for id_, borne in session.execute(former) if bare(borne) == bare(name)}
    return found.pop() if len(found) == 1 else None


def people(session: Session, text: str, limit: int) -> tuple[PersonChoice, ...]:
    """The persons of the directory whose name or organisation has every typed word, in order of name, then the
    member organisations of which nobody is known."""
    found = _persons(session, text, limit)
    return (*found, *_without_people(session, text, limit - len(found)))


def people_near(session: Session, text: str, limit: int) -> tuple[PersonChoice, ...]:
    """The same for a name that was mistyped: who bears one of the names nearest to it."""
    names = near_names(text, session.scalars(select(Party.name).where(Party.is_archived.is_(False)).order_by(Party.id)))
    found = (each for name in names for each in people(session, name, limit))
    near = (each for each in dict.fromkeys(found) if each.name in names or each.organisation_name in names)
    return tuple(replace(each, is_near=True) for each in near)[:limit]


def _member_organisations(*columns: Any) -> Select[Any]:
    return (
        select(*columns)
        .join(Membership, Membership.party_id == Party.id)
        .where(Party.kind == PartyKind.ORGANISATION, Party.is_archived.is_(False), Membership.state == State.ACTIVE)
    )


def _without_people(session: Session, text: str, limit: int) -> tuple[PersonChoice, ...]:
    has_people = select(Contact.id).where(Contact.organisation_id == Party.id, Contact.until.is_(None)).exists()
    query = _member_organisations(*_NAMED).where(~has_people)
    for word in search_words(text):
        query = query.where(Party.folded_name.contains(word, autoescape=True))
    return _organisations(session, query.order_by(Party.folded_name, Party.id).limit(limit))


def _organisations(session: Session, query: Select[Any]) -> tuple[PersonChoice, ...]:
    return tuple(
        PersonChoice(person_id=None, name=row.name, organisation_id=row.id, organisation_name="", email=row.email)
        for row in session.execute(query)
    )


def _persons(session: Session, text: str, limit: int) -> tuple[PersonChoice, ...]:
    query = _person_choices().limit(limit)
    for word in search_words(text):
        query = query.where(
            or_(
                Party.folded_name.contains(word, autoescape=True),
                _ORGANISATION.folded_name.contains(word, autoescape=True),
            )
        )
    return _choices(session, query)


def _person_choices() -> Select[Any]:
    columns: list[Any] = [
        Party.id,
        Party.name,
        Contact.organisation_id,
        _ORGANISATION.name.label("organisation_name"),
        Contact.email,
        Party.email.label("own_email"),
    ]
    return (
        select(*columns)
        .outerjoin(Contact, and_(Contact.person_id == Party.id, Contact.until.is_(None)))
        .outerjoin(_ORGANISATION, _ORGANISATION.id == Contact.organisation_id)
        .where(Party.kind == PartyKind.PERSON, Party.is_archived.is_(False))
        .order_by(Party.folded_name, Party.id, Contact.id)
    )


def _choices(session: Session, query: Select[Any]) -> tuple[PersonChoice, ...]:
    return tuple(
        PersonChoice(
            person_id=row.id,
            name=row.name,
            organisation_id=row.organisation_id,
            organisation_name=row.organisation_name or "",
            email=row.email or row.own_email,
        )
        for row in session.execute(query)
    )


@built_once
def _events() -> Query:
    is_its_kind = or_(NamedKind.id == Event.kind_id, and_(Event.kind_id.is_(None), NamedKind.delivered == Event.kind))
    body = Event.metadata.tables["body"]  # of the feature above: an event knows no more of it than its name
    columns: list[Any] = [
        Event,
        select(NamedKind.name).where(is_its_kind).scalar_subquery().label("kind_name"),
        select(body.c.name).where(body.c.id == Event.body_id).scalar_subquery().label("body"),
        *(_number(states).label(name) for name, states in _COUNTED.items()),
    ]
    return select(*columns).outerjoin(Registration, Registration.event_id == Event.id).group_by(Event.id)


_COUNTED: dict[str, Iterable[RegistrationState]] = {
    "present": {RegistrationState.PRESENT},
    "expected": EXPECTED,
    "excused": {RegistrationState.EXCUSED},
    "absent": {RegistrationState.ABSENT},
    "waiting": {RegistrationState.WAITING},
}


def _number(states: Iterable[RegistrationState]) -> ColumnElement[int]:
    return func.count(Registration.id).filter(Registration.state.in_(sorted(states)))


def _row(found: Any, now: datetime) -> EventRow:
    event: Event = found.Event
    counts = RegistrationCounts(**{name: getattr(found, name) for name in _COUNTED})
    zone = ZoneInfo(event.time_zone)
    return made_from(
        EventRow,
        event,
        status=status_at(
            now,
            state=event.state,
            starts_at=event.starts_at,
            ends_at=event.ends_at,
            capacity=event.capacity,
            taken_count=counts.taken,
        ),
        starts_at=event.starts_at.astimezone(zone),
        ends_at=event.ends_at.astimezone(zone),
        counts=counts,
        kind_name=found.kind_name or _(event.kind.label),
        body=found.body or "",
    )


def _numbers(session: Session, event_id: int, on: date) -> dict[int | None, str]:
    """Member numbers by party, of the registered parties that have not left before the day; the latest wins."""
    query = (
        select(Membership.party_id, Membership.number)
        .join(
            Registration,
            or_(Registration.organisation_id == Membership.party_id, Registration.person_id == Membership.party_id),
        )
        .where(Registration.event_id == event_id, or_(Membership.left_on.is_(None), Membership.left_on >= on))
        .order_by(Membership.id)
    )
    return {row.party_id: row.number for row in session.execute(query)}

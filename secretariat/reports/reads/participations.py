"""The one definition of an event held, of a participation and of a member on a day (domain 10.1, decision 058)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_row, time_zone
from secretariat.association.rules import YearKind
from secretariat.books.rules.periods import Span
from secretariat.events.reads.kinds import kinds
from secretariat.events.records import Event, Registration
from secretariat.events.rules import NOT_COUNTED, EventState, RegistrationState, instant
from secretariat.events.rules.kinds import kind_key
from secretariat.members.reads import absorbed
from secretariat.members.records import Consent, Membership, MembershipState, Party
from secretariat.members.rules import ENDED, Purpose, State
from secretariat.reports.rows.participations import HeldEvent, Participation, Stay

_APPLYING = (State.PROSPECT, State.CANDIDATE)
_WITHOUT_PLACE = (RegistrationState.CANCELLED, RegistrationState.WAITING)


def span_of(session: Session, year: int) -> Span:
    """The association's year that begins in ``year``: the calendar year, unless it has a first month of its own."""
    association = association_row(session)
    month = association.year_start_month if association.year_kind is YearKind.FIXED else 1
    return Span.of_months(date(year, month, 1), 12)


def held_events(session: Session, span: Span, now: datetime) -> tuple[HeldEvent, ...]:
    """The events that began in a period and are over, in order; no draft, none cancelled or postponed."""
    zone = ZoneInfo(time_zone(session))
    names = {kind.id: kind.name for kind in kinds(session)}
    places = select(func.count()).where(Registration.event_id == Event.id, Registration.state.not_in(_WITHOUT_PLACE))
    query = select(Event.id, Event.title, Event.starts_at, Event.kind, Event.kind_id, places.scalar_subquery())
    found = session.execute(query.where(*_held(span, str(zone), now)).order_by(Event.starts_at, Event.id))
    return tuple(
        HeldEvent(
            id=id_,
            title=title,
            held_on=at.astimezone(zone).date(),
            kind=(key := kind_key(kind, kind_id)),
            kind_name=names[key],
            expected=expected,
        )
        for id_, title, at, kind, kind_id, expected in found
    )


def participations(session: Session, span: Span, now: datetime) -> tuple[Participation, ...]:
    """Who was noted present at the :func:`held_events`, on site or on line, once per event; in order of event."""
    events = {event.id: event for event in held_events(session, span, now)}
    by_party: dict[int | None, list[Stay]] = defaultdict(list)
    for stay in stays(session):
        by_party[stay.party_id].append(stay)
    came = Registration.__table__.c
    query = select(
        came.id,
        came.event_id,
        came.person_id,
        came.folded_name,
        came.name,
        came.organisation_id,
        came.organisation_name,
        came.price,
    ).join(Event, Event.id == came.event_id)
    query = query.where(came.state == RegistrationState.PRESENT, *_held(span, time_zone(session), now))
    found: dict[object, Participation] = {}
    for id_, event_id, person_id, folded, name, firm_id, firm, price in session.execute(
        query.order_by(Event.starts_at, Event.id, came.id)
    ).all():
        event, member_id = events[event_id], None
        for stay in by_party[person_id] + by_party[firm_id]:  # the firm before the person
            if stay.covers(event.held_on):
                member_id = stay.party_id
        # Two lines of one record are one person; two guests of one name were counted at the door, and are two.
        found.setdefault(
            (event_id, person_id) if person_id else id_,
            Participation(event, person_id or folded or name, person_id, name, firm_id, firm, member_id, price),
        )
    return tuple(found.values())


def stays(session: Session) -> tuple[Stay, ...]:
    """Every period as a member, the oldest first. Who only applied has none; nor has a record that was absorbed."""
    history: dict[int, list[tuple[State, date]]] = defaultdict(list)
    told = select(MembershipState.membership_id, MembershipState.state, MembershipState.since)
    for id_, state, since in session.execute(told.order_by(MembershipState.since, MembershipState.id)):
        history[id_].append((state, since))
    query = select(Membership.__table__, Party.is_archived).join(Party, Party.id == Membership.party_id)
    query = query.where(Membership.state.not_in(_APPLYING), Party.id.not_in(absorbed())).order_by(Membership.id)
    return tuple(stay for row in session.execute(query) if (stay := _stay(row, history[row.id])) is not None)


def members_on(periods: Iterable[Stay], day: date) -> dict[int, Stay]:
    """Who was a member on a day, and not suspended, by party."""
    return {stay.party_id: stay for stay in periods if stay.counts_on(day)}


def objecting(session: Session) -> set[int]:
    """Who took back, or refused, that the name be published, and has not agreed since."""
    asked = session.execute(
        select(Consent.party_id, Consent.withdrawn_on).where(Consent.purpose == Purpose.PUBLICATION.value)
    ).all()
    return {party_id for party_id, _on in asked} - {party_id for party_id, on in asked if on is None}


def _stay(row: Any, history: list[tuple[State, date]]) -> Stay | None:
    states = {state for state, _since in history}
    left_on = (row.left_on or row.state_since) if row.state in ENDED else None
    if row.state in ENDED:
        if left_on is None or (State.ACTIVE not in states and not states.isdisjoint(_APPLYING)):
            return None
    elif row.is_archived:
        return None
    if row.state is State.SUSPENDED and State.SUSPENDED not in states:
        history = [*history, (State.SUSPENDED, row.state_since or date.min)]
    ends = [*(since for _state, since in history[1:]), date.max]
    periods = zip(history, ends, strict=False)
    pauses = tuple((since, over) for (state, since), over in periods if state is State.SUSPENDED)
    return Stay(
        party_id=row.party_id,
        category_id=row.category_id,
        joined_on=row.joined_on,
        left_on=left_on,
        pauses=pauses,
        first_state_on=history[0][1] if history else date.min,
    )


def _held(span: Span, zone: str, now: datetime) -> tuple[Any, ...]:
    return (
        Event.starts_at >= instant(span.first_on, time(), zone),
        Event.starts_at < instant(span.last_on + timedelta(days=1), time(), zone),
        Event.state.not_in(NOT_COUNTED),
        or_(Event.ends_at <= now, Event.state == EventState.HELD),
    )

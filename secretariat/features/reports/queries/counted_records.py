"""Load the events, participations and memberships that reports and summaries count."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any, NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import func, or_, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_association, load_time_zone
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.events import load_event_kinds
from secretariat.features.events.rules.events import (
    NOT_COUNTED,
    EventState,
    RegistrationState,
    build_kind_key,
    local_time_to_utc,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.models import Membership, MembershipState, Party
from secretariat.features.members.queries.members import select_absorbed_ids
from secretariat.features.members.rules.members import ENDED, State


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldEvent:
    """Hold an event that took place, with its kind's key and the association's name for that kind.

    ``expected`` counts registrations, present or not, except cancelled and wait-listed ones.
    """

    id: int
    title: str
    held_on: date
    kind: str
    kind_name: str
    expected: int


class EventParticipation(NamedTuple):
    """Hold one person's presence at an event; ``member_id`` is None for a guest.

    ``who`` identifies the person: a party id, or the normalised name if there is no record.
    """

    event: HeldEvent
    who: int | str
    person_id: int | None
    name: str
    organisation_id: int | None
    organisation_name: str
    member_id: int | None
    price: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class MembershipSpan:
    """Hold a membership period from ``joined_on`` (unbounded if None) to the day before ``left_on``.

    ``pauses`` are suspensions as (first day, exclusive end). ``first_state_on`` is the date of the first state: the
    date of data entry for a member without a joining date.
    """

    party_id: int
    category_id: int
    joined_on: date | None
    left_on: date | None
    pauses: tuple[tuple[date, date], ...] = ()
    first_state_on: date = date.min

    def covers(self, day: date) -> bool:
        """Return whether the membership had begun and not ended on a date."""
        return (self.joined_on or date.min) <= day < (self.left_on or date.max)

    def is_active_on(self, day: date) -> bool:
        """Return whether the membership covers a date and is not suspended then."""
        return self.covers(day) and not any(first <= day < end for first, end in self.pauses)


_APPLYING = (State.PROSPECT, State.CANDIDATE)
_NOT_EXPECTED = (RegistrationState.CANCELLED, RegistrationState.WAITING)


def load_year_span(session: Session, year: int) -> AccountingPeriod:
    """Return the dates of the association year starting in ``year``; by default the calendar year."""
    association = load_association(session)
    month = association.year_start_month if association.year_kind is MembershipYearKind.FIXED else 1
    return AccountingPeriod.from_months(date(year, month, 1), 12)


def load_held_events(session: Session, span: AccountingPeriod, now: datetime) -> tuple[HeldEvent, ...]:
    """Load, by date, the finished events begun in a period, except draft, cancelled or postponed."""
    zone = ZoneInfo(load_time_zone(session))
    names = {kind.id: kind.name for kind in load_event_kinds(session)}
    expected_count = select(func.count()).where(
        Registration.event_id == Event.id, Registration.state.not_in(_NOT_EXPECTED)
    )
    query = select(Event.id, Event.title, Event.starts_at, Event.kind, Event.kind_id, expected_count.scalar_subquery())
    rows = session.execute(
        query.where(*_build_held_conditions(span, str(zone), now)).order_by(Event.starts_at, Event.id)
    )
    events = []
    for id_, title, starts_at, kind, kind_id, expected in rows:
        key = build_kind_key(kind, kind_id)
        held_on = starts_at.astimezone(zone).date()
        events.append(
            HeldEvent(id=id_, title=title, held_on=held_on, kind=key, kind_name=names[key], expected=expected)
        )
    return tuple(events)


def load_participations(session: Session, span: AccountingPeriod, now: datetime) -> tuple[EventParticipation, ...]:
    """Load one participation per person present, on site or online, at each event held in a period."""
    events = {event.id: event for event in load_held_events(session, span, now)}
    by_party: dict[int | None, list[MembershipSpan]] = defaultdict(list)
    for period in load_membership_periods(session):
        by_party[period.party_id].append(period)
    registration = Registration.__table__.c
    query = select(
        registration.id,
        registration.event_id,
        registration.person_id,
        registration.folded_name,
        registration.name,
        registration.organisation_id,
        registration.organisation_name,
        registration.price,
    ).join(Event, Event.id == registration.event_id)
    query = query.where(
        registration.state == RegistrationState.PRESENT, *_build_held_conditions(span, load_time_zone(session), now)
    )
    by_key: dict[object, EventParticipation] = {}
    for id_, event_id, person_id, folded, name, firm_id, firm, price in session.execute(
        query.order_by(Event.starts_at, Event.id, registration.id)
    ).all():
        event = events[event_id]
        member_id = None
        # the organisation's membership takes precedence
        for period in by_party[person_id] + by_party[firm_id]:
            if period.covers(event.held_on):
                member_id = period.party_id
        # Two registrations of one record are one person; two checked-in guests with the same name are two.
        by_key.setdefault(
            (event_id, person_id) if person_id else id_,
            EventParticipation(event, person_id or folded or name, person_id, name, firm_id, firm, member_id, price),
        )
    return tuple(by_key.values())


def load_membership_periods(session: Session) -> tuple[MembershipSpan, ...]:
    """Load all membership periods, oldest first, excluding applicants and merged records."""
    history: dict[int, list[tuple[State, date]]] = defaultdict(list)
    state_query = select(MembershipState.membership_id, MembershipState.state, MembershipState.since)
    for id_, state, since in session.execute(state_query.order_by(MembershipState.since, MembershipState.id)):
        history[id_].append((state, since))
    query = select(Membership.__table__, Party.is_archived).join(Party, Party.id == Membership.party_id)
    query = query.where(Membership.state.not_in(_APPLYING), Party.id.not_in(select_absorbed_ids())).order_by(
        Membership.id
    )
    return tuple(
        period for row in session.execute(query) if (period := _build_period(row, history[row.id])) is not None
    )


def members_on(periods: Iterable[MembershipSpan], day: date) -> dict[int, MembershipSpan]:
    """Return, by party id, the membership periods active and not suspended on a date."""
    return {period.party_id: period for period in periods if period.is_active_on(day)}


def _build_period(row: Any, history: list[tuple[State, date]]) -> MembershipSpan | None:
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
    pauses = tuple((since, end) for (state, since), end in periods if state is State.SUSPENDED)
    return MembershipSpan(
        party_id=row.party_id,
        category_id=row.category_id,
        joined_on=row.joined_on,
        left_on=left_on,
        pauses=pauses,
        first_state_on=history[0][1] if history else date.min,
    )


def _build_held_conditions(span: AccountingPeriod, zone: str, now: datetime) -> tuple[Any, ...]:
    return (
        Event.starts_at >= local_time_to_utc(span.first_on, time(), zone),
        Event.starts_at < local_time_to_utc(span.last_on + timedelta(days=1), time(), zone),
        Event.state.not_in(NOT_COUNTED),
        or_(Event.ends_at <= now, Event.state == EventState.HELD),
    )

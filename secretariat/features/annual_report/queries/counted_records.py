"""Load the events, participations and memberships that reports and summaries count."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, case, func, or_, select
from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.features.association.queries import load_association, load_time_zone
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.event_kinds import load_event_kinds
from secretariat.features.events.rules.events import (
    NOT_COUNTED,
    EventState,
    RegistrationState,
    build_kind_key,
    local_time_to_utc,
)
from secretariat.features.ledger.rules.periods import AccountingPeriod
from secretariat.features.members.models import Membership, MembershipState, Party
from secretariat.features.members.queries.merges import select_absorbed_ids
from secretariat.features.members.queries.season_members import load_membership_check
from secretariat.features.members.rules.members import AWAITING_ADMISSION, ENDED, State

_NOT_EXPECTED = (RegistrationState.CANCELLED, RegistrationState.WAITING)


class HeldEvent(Struct, frozen=True, kw_only=True):
    """Hold an event that took place, with its kind's key and the association's name for that kind.

    ``expected`` counts registrations, present or not, except cancelled and wait-listed ones. ``attendance_total`` is
    the number of people present that was typed, or 0.
    """

    id: int
    title: str
    held_on: date
    kind: str
    kind_name: str
    expected: int
    attendance_total: int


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


class MembershipDates(NamedTuple):
    """Hold when a membership began and ended. ``entered_on`` is the date of its first state."""

    party_id: int
    joined_on: date | None
    left_on: date | None
    entered_on: date


def load_year_span(session: Session, year: int) -> AccountingPeriod:
    """Return the dates of the season that starts in ``year``; without fixed seasons, those of that calendar year."""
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
    query = select(
        Event.id,
        Event.title,
        Event.starts_at,
        Event.kind,
        Event.kind_id,
        expected_count.scalar_subquery(),
        Event.attendance_total,
    )
    rows = session.execute(
        query.where(*_build_held_conditions(span, str(zone), now)).order_by(Event.starts_at, Event.id)
    )

    events = []
    for id_, title, starts_at, kind, kind_id, expected, total in rows:
        key = build_kind_key(kind, kind_id)
        held_on = starts_at.astimezone(zone).date()
        events.append(
            HeldEvent(
                id=id_,
                title=title,
                held_on=held_on,
                kind=key,
                kind_name=names[key],
                expected=expected,
                attendance_total=total or 0,
            )
        )
    return tuple(events)


def load_participations(session: Session, span: AccountingPeriod, now: datetime) -> tuple[EventParticipation, ...]:
    """Load one participation per person present, on site or online, at each event held in a period."""
    events = {event.id: event for event in load_held_events(session, span, now)}
    was_member = load_membership_check(session, span.first_on, span.last_on)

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
    rows = session.execute(query.order_by(Event.starts_at, Event.id, registration.id)).all()

    by_key: dict[object, EventParticipation] = {}
    for id_, event_id, person_id, folded_name, name, firm_id, firm_name, price in rows:
        event = events[event_id]
        member_id = None
        for party_id in (person_id, firm_id):  # the organisation comes last, so its membership takes precedence
            if party_id is not None and was_member(party_id, event.held_on):
                member_id = party_id

        who = person_id or folded_name or name
        participation = EventParticipation(event, who, person_id, name, firm_id, firm_name, member_id, price)
        # Two registrations of one record are one person; two checked-in guests with the same name are two.
        by_key.setdefault((event_id, person_id) if person_id else id_, participation)
    return tuple(by_key.values())


def count_attendance(events: Iterable[HeldEvent], participations: Iterable[EventParticipation]) -> dict[int, int]:
    """Count by event id the people present. A typed total includes those who are known by name."""
    named_counts = Counter(entry.event.id for entry in participations)
    return {event.id: max(event.attendance_total, named_counts[event.id]) for event in events}


def load_membership_dates(session: Session) -> dict[int, MembershipDates]:
    """Load by membership id, in order of name, the dates of all but applicants and merged records."""
    states = select(MembershipState.membership_id)
    was_admitted = or_(
        Membership.state.not_in(ENDED),
        Membership.id.in_(states.where(MembershipState.state == State.ACTIVE)),
        Membership.id.not_in(states.where(MembershipState.state.in_(AWAITING_ADMISSION))),
    )
    left_on = case((Membership.state.in_(ENDED), func.coalesce(Membership.left_on, Membership.state_since)))
    entered_on = select(func.min(MembershipState.since)).where(MembershipState.membership_id == Membership.id)

    query = (
        select(Membership.id, Membership.party_id, Membership.joined_on, left_on, entered_on.scalar_subquery())
        .join(Party, Party.id == Membership.party_id)
        .where(Membership.state.not_in(AWAITING_ADMISSION), was_admitted, Party.id.not_in(select_absorbed_ids()))
        .order_by(Party.sort_key, Membership.id)
    )
    return {
        id_: MembershipDates(party_id, joined, left, entered or date.min)
        for id_, party_id, joined, left, entered in session.execute(query)
    }


def _build_held_conditions(span: AccountingPeriod, zone: str, now: datetime) -> tuple[ColumnElement[bool], ...]:
    return (
        Event.starts_at >= local_time_to_utc(span.first_on, time(), zone),
        Event.starts_at < local_time_to_utc(span.last_on + timedelta(days=1), time(), zone),
        Event.state.not_in(NOT_COUNTED),
        or_(Event.ends_at <= now, Event.state == EventState.HELD),
    )

"""Load each member's activity over a year, in a constant number of queries."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import split_words
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.association.queries import load_enabled_features, load_time_zone
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.rules import is_mandate_active
from secretariat.features.dues.queries import load_year_dues
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.rules import OCCUPYING_STATES, EventState, RegistrationState
from secretariat.features.members.models import CompetenceDomain, Membership, Party, PartyDomain
from secretariat.features.members.queries import select_current_memberships
from secretariat.features.members.rules import PartyKind
from secretariat.features.reports.hookspecs import TIME_GIVEN
from secretariat.features.reports.queries.attendance_and_membership_sql import (
    load_membership_periods,
    load_participations,
    load_publication_opt_outs,
    load_year_span,
    members_on,
)
from secretariat.features.reports.rows.member_year_summary import (
    AllMembersYear,
    MemberEventVisit,
    MemberYear,
    OpenEvent,
)

_POSTAL_DELAY = timedelta(days=3)


def load_member_years(
    session: Session, year: int, now: datetime, party_ids: Collection[int] | None = None
) -> AllMembersYear:
    """Load visits, hours and dues of all or some members for the association year from ``year``."""
    zone, span = ZoneInfo(load_time_zone(session)), load_year_span(session, year)
    today, periods = now.astimezone(zone).date(), load_membership_periods(session)
    last_on = min(span.last_on, today)
    member_ids = {
        period.party_id
        for period in periods
        if period.covers(max(period.joined_on or span.first_on, span.first_on))
        and (period.joined_on or span.first_on) <= last_on
    }
    earlier_member_ids = {
        period.party_id for period in periods if period.joined_on is None or period.joined_on < span.first_on
    }
    counted, unnamed = members_on(periods, last_on), load_publication_opt_outs(session)
    visits = _load_visits(session, span, now, unnamed)
    hours, domains, groups = defaultdict(list), defaultdict(list), defaultdict(set)
    for list_time in TIME_GIVEN.enabled(load_enabled_features(session)):
        for line in list_time(session, span.first_on, last_on):
            hours[line.organisation_id or line.person_id].append(
                line._replace(person="") if line.person_id in unnamed else line
            )
    tagged = select(PartyDomain.party_id, CompetenceDomain.name).join(CompetenceDomain)
    for party_id, name in session.execute(tagged.order_by(CompetenceDomain.folded_name)):
        domains[party_id].append(name)
    for seat in session.scalars(select(Mandate)):
        if is_mandate_active(today, seat.starts_on, seat.planned_end_on, seat.ended_on):
            groups[seat.organisation_id or seat.person_id].add(seat.body_id)
    attendee_query = select(func.coalesce(Registration.organisation_id, Registration.person_id)).distinct()
    seen = set(session.scalars(attendee_query.where(Registration.state == RegistrationState.PRESENT)))
    dues = {due.party_id: due.called for due in load_year_dues(session, year, today) if not due.is_cancelled}
    member_query = select_current_memberships(Party.id, Party.name, Party.kind, Party.civility, Membership.number)
    member_query = member_query.join_from(Membership, Party, Party.id == Membership.party_id)
    members = tuple(
        MemberYear(
            party_id=id_,
            name=name,
            number=number,
            is_person=kind is PartyKind.PERSON,
            civility=civility,
            is_first_year=id_ not in earlier_member_ids,
            is_counted=id_ in counted,
            was_seen=id_ in seen,
            visits=tuple(visits.get(id_, ())),
            hours=tuple(hours[id_]),
            dues=dues.get(id_),
            domains=tuple(domains[id_]),
            groups=frozenset(groups[id_]),
        )
        for id_, name, kind, civility, number in session.execute(member_query.order_by(Party.sort_key, Party.id))
        if id_ in member_ids and (party_ids is None or id_ in party_ids)
    )
    return AllMembersYear(
        span=span,
        today=today,
        has_presences=bool(visits),
        members=members,
        coming=_load_upcoming_events(session, now, zone),
    )


def _load_visits(
    session: Session, span: AccountingPeriod, now: datetime, unnamed: set[int]
) -> dict[int | None, list[MemberEventVisit]]:
    by_member: dict[int | None, list[MemberEventVisit]] = defaultdict(list)
    attendance = load_participations(session, span, now)
    ids = {entry.event.id for entry in attendance}
    held = select(Event.id, Event.guest_price, Committee.name).outerjoin(Committee, Committee.id == Event.body_id)
    events = {id_: (price, group or "") for id_, price, group in session.execute(held.where(Event.id.in_(ids)))}
    for entry in attendance:
        event = entry.event
        guest_price, group = events[event.id]
        by_member[entry.member_id].append(
            MemberEventVisit(
                event.id,
                event.title,
                event.held_on,
                event.kind,
                event.kind_name,
                group,
                entry.who,
                "" if entry.person_id in unnamed else entry.name,
                entry.price,
                guest_price,
            )
        )
    return by_member


def _load_upcoming_events(session: Session, now: datetime, zone: ZoneInfo) -> tuple[OpenEvent, ...]:
    taken = select(func.count()).where(Registration.event_id == Event.id, Registration.state.in_(OCCUPYING_STATES))
    query = (
        select(Event, Committee.is_by_admission, taken.scalar_subquery())
        .outerjoin(Committee, Committee.id == Event.body_id)
        .where(Event.starts_at > now + _POSTAL_DELAY, Event.state == EventState.OPEN)
        .order_by(Event.starts_at, Event.id)
    )
    return tuple(
        OpenEvent(
            title=event.title,
            city=event.city,
            starts_at=event.starts_at.astimezone(zone),
            body_id=event.body_id,
            is_by_admission=bool(is_closed),
            words=f" {' '.join(split_words(f'{event.title} {event.description}'))} ",
            registered=count,
        )
        for event, is_closed, count in session.execute(query)
        if event.capacity is None or count < event.capacity
    )

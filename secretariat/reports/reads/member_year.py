"""The year of each member, in a number of statements that does not grow with them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.association.reads import time_zone
from secretariat.base.text import words
from secretariat.bodies.reads.hours import hours_between
from secretariat.bodies.records import Body, Mandate
from secretariat.bodies.rules import sits
from secretariat.books.rules.periods import Span
from secretariat.dues.reads import dues_rows
from secretariat.events.records import Event, Registration
from secretariat.events.rules import TAKES_A_PLACE, EventState, RegistrationState
from secretariat.members.reads import present_memberships
from secretariat.members.records import CompetenceDomain, Membership, Party, PartyDomain
from secretariat.members.rules import PartyKind
from secretariat.reports.reads.participations import members_on, objecting, participations, span_of, stays
from secretariat.reports.rows.member_year import MembersYear, MemberYear, OpenEvent, Visit

_IN_THE_POST = timedelta(days=3)


def members_year(session: Session, year: int, now: datetime, party_ids: Collection[int] | None = None) -> MembersYear:
    """That of all who were members in the association's year that begins in ``year``, or of these."""
    zone, span = ZoneInfo(time_zone(session)), span_of(session, year)
    today, periods = now.astimezone(zone).date(), stays(session)
    last_on = min(span.last_on, today)
    within = {
        each.party_id
        for each in periods
        if each.covers(max(each.joined_on or span.first_on, span.first_on))
        and (each.joined_on or span.first_on) <= last_on
    }
    older = {each.party_id for each in periods if each.joined_on is None or each.joined_on < span.first_on}
    counted, unnamed = members_on(periods, last_on), objecting(session)
    visits = _visits(session, span, now, unnamed)
    hours, domains, groups = defaultdict(list), defaultdict(list), defaultdict(set)
    for line in hours_between(session, span.first_on, last_on):
        hours[line.organisation_id or line.person_id].append(
            replace(line, person="") if line.person_id in unnamed else line
        )
    tagged = select(PartyDomain.party_id, CompetenceDomain.name).join(CompetenceDomain)
    for party_id, name in session.execute(tagged.order_by(CompetenceDomain.folded_name)):
        domains[party_id].append(name)
    for seat in session.scalars(select(Mandate)):
        if sits(today, seat.starts_on, seat.planned_end_on, seat.ended_on):
            groups[seat.organisation_id or seat.person_id].add(seat.body_id)
    came = select(func.coalesce(Registration.organisation_id, Registration.person_id)).distinct()
    seen = set(session.scalars(came.where(Registration.state == RegistrationState.PRESENT)))
    dues = {due.party_id: due.called for due in dues_rows(session, year, today) if not due.is_cancelled}
    listed = present_memberships(Party.id, Party.name, Party.kind, Party.civility, Membership.number)
    listed = listed.join_from(Membership, Party, Party.id == Membership.party_id)
    members = tuple(
        MemberYear(
            party_id=id_,
            name=name,
            number=number,
            is_person=kind is PartyKind.PERSON,
            civility=civility,
            is_first_year=id_ not in older,
            is_counted=id_ in counted,
            was_seen=id_ in seen,
            visits=tuple(visits.get(id_, ())),
            hours=tuple(hours[id_]),
            dues=dues.get(id_),
            domains=tuple(domains[id_]),
            groups=frozenset(groups[id_]),
        )
        for id_, name, kind, civility, number in session.execute(listed.order_by(Party.sort_key, Party.id))
        if id_ in within and (party_ids is None or id_ in party_ids)
    )
    return MembersYear(
        span=span, today=today, has_presences=bool(visits), members=members, coming=_coming(session, now, zone)
    )


def _visits(session: Session, span: Span, now: datetime, unnamed: set[int]) -> dict[int | None, list[Visit]]:
    found: dict[int | None, list[Visit]] = defaultdict(list)
    counted = participations(session, span, now)
    ids = {each.event.id for each in counted}
    held = select(Event.id, Event.guest_price, Body.name).outerjoin(Body, Body.id == Event.body_id)
    events = {id_: (price, group or "") for id_, price, group in session.execute(held.where(Event.id.in_(ids)))}
    for each in counted:
        event = each.event
        guest_price, group = events[event.id]
        found[each.member_id].append(
            Visit(
                event.id,
                event.title,
                event.held_on,
                event.kind,
                event.kind_name,
                group,
                each.who,
                "" if each.person_id in unnamed else each.name,
                each.price,
                guest_price,
            )
        )
    return found


def _coming(session: Session, now: datetime, zone: ZoneInfo) -> tuple[OpenEvent, ...]:
    taken = select(func.count()).where(Registration.event_id == Event.id, Registration.state.in_(TAKES_A_PLACE))
    query = (
        select(Event, Body.is_by_admission, taken.scalar_subquery())
        .outerjoin(Body, Body.id == Event.body_id)
        .where(Event.starts_at > now + _IN_THE_POST, Event.state == EventState.OPEN)
        .order_by(Event.starts_at, Event.id)
    )
    return tuple(
        OpenEvent(
            title=event.title,
            city=event.city,
            starts_at=event.starts_at.astimezone(zone),
            body_id=event.body_id,
            is_by_admission=bool(is_closed),
            words=f" {' '.join(words(f'{event.title} {event.description}'))} ",
            registered=count,
        )
        for event, is_closed, count in session.execute(query)
        if event.capacity is None or count < event.capacity
    )

"""Bodies, mandates and the persons who may hold one, as rows."""

from __future__ import annotations

from datetime import date
from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.base.text import search_key
from secretariat.bodies.records import Body, Mandate
from secretariat.bodies.rows import BodyRow, MandateRow, PersonChoice
from secretariat.bodies.rules import PROTOCOL_ORDER, in_office, last_day, overlap, sits
from secretariat.bodies.rules.titles import printed_title
from secretariat.members.records import Contact, Party
from secretariat.members.rules import PartyKind
from secretariat.store.statements import Query, alias, built_once, record_with


def body_rows(session: Session, on: date) -> tuple[BodyRow, ...]:
    """Every body in its order, with how many persons sit on a day."""
    of_body: dict[int, list[Any]] = {}
    periods = select(Mandate.body_id, Mandate.starts_on, Mandate.planned_end_on, Mandate.ended_on)
    for period in session.execute(periods):
        of_body.setdefault(period.body_id, []).append(period)
    return tuple(
        made_from(BodyRow, body, sitting_count=len(in_office(of_body.get(body.id, ()), on)))
        for body in session.scalars(select(Body).order_by(Body.position, Body.id))
    )


def mandate_rows(session: Session, on: date, body_id: int | None = None) -> tuple[MandateRow, ...]:
    """Mandates of one body or of all: those that run first, by protocol, then by name."""
    query = _mandates(body_id)
    rows = [
        made_from(
            MandateRow,
            mandate,
            body=body,
            person=name,
            sort_key=sort_key,
            organisation=organisation_name or "",
            title=printed_title(mandate.function, mandate.title, civility, kind),
            given_title=mandate.title,
            is_sitting=sits(on, mandate.starts_on, mandate.planned_end_on, mandate.ended_on),
            body_kind=kind,
            replaces=former_name or "",
        )
        for mandate, body, kind, name, sort_key, civility, organisation_name, former_name in session.execute(query)
    ]
    rows.sort(key=lambda row: (not row.is_sitting, PROTOCOL_ORDER[row.function], row.sort_key, row.id))
    return tuple(rows)


def sitting(session: Session, body_id: int, on: date) -> tuple[MandateRow, ...]:
    """Who sits in a body on a day, in the order of protocol."""
    return tuple(in_office(mandate_rows(session, on, body_id), on))


def colliding_mandate(
    session: Session, *, body_id: int, person_id: int, starts_on: date, end_on: date | None, but: int | None
) -> Mandate | None:
    """Another mandate of the person in the body that shares days with the given period (CA-1)."""
    query = select(Mandate).where(Mandate.body_id == body_id, Mandate.person_id == person_id)
    for mandate in session.scalars(query.order_by(Mandate.starts_on)):
        period = (mandate.starts_on, last_day(mandate.planned_end_on, mandate.ended_on))
        if mandate.id != but and overlap(period, (starts_on, end_on)):
            return mandate
    return None


def mandates_of_body(session: Session, body_id: int) -> tuple[Mandate, ...]:
    """The records of every mandate in a body."""
    return tuple(session.scalars(select(Mandate).where(Mandate.body_id == body_id)))


def is_replaced(session: Session, mandate_id: int) -> bool:
    return session.scalar(select(Mandate.id).where(Mandate.replaces_id == mandate_id).limit(1)) is not None


def body_by_name(session: Session, name: str) -> Body | None:
    return record_with(session, Body.name, name)


def has_mandates(session: Session, body_id: int) -> bool:
    return session.scalar(select(Mandate.id).where(Mandate.body_id == body_id).limit(1)) is not None


def person_choices(session: Session) -> tuple[PersonChoice, ...]:
    """Every person: once for each organisation represented, or alone."""
    person, organisation = alias(Party, "person"), alias(Party, "organisation")
    query = (
        select(person.id, person.name, organisation.id, organisation.name)
        .outerjoin(Contact, (Contact.person_id == person.id) & Contact.until.is_(None))
        .outerjoin(organisation, organisation.id == Contact.organisation_id)
        .where(person.kind == PartyKind.PERSON)
        .order_by(person.sort_key, person.id, organisation.sort_key)
    )
    return tuple(
        PersonChoice(
            person_id=person_id,
            name=name,
            organisation_id=organisation_id,
            organisation=organisation_name or "",
            search_key=search_key(name, organisation_name or ""),
        )
        for person_id, name, organisation_id, organisation_name in session.execute(query)
    )


@built_once
def _mandates(body_id: int | None) -> Query:
    person, organisation = alias(Party, "person"), alias(Party, "organisation")
    before, former = alias(Mandate, "before"), alias(Party, "former")
    query = (
        select(
            Mandate, Body.name, Body.kind, person.name, person.sort_key, person.civility, organisation.name, former.name
        )
        .join(Body, Body.id == Mandate.body_id)
        .join(person, person.id == Mandate.person_id)
        .outerjoin(organisation, organisation.id == Mandate.organisation_id)
        .outerjoin(before, before.id == Mandate.replaces_id)
        .outerjoin(former, former.id == before.person_id)
    )
    return query if body_id is None else query.where(Mandate.body_id == body_id)

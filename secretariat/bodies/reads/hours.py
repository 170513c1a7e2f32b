"""Time given without pay, as rows and per member."""

from __future__ import annotations

from collections import Counter
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.fields import made_from
from secretariat.base.text import search_key
from secretariat.bodies.records import Body, HoursGiven
from secretariat.bodies.rows import HoursRow, HoursSum
from secretariat.events.records import Event
from secretariat.members.records import Party
from secretariat.store.statements import alias


def hours_rows(session: Session, year: int) -> tuple[HoursRow, ...]:
    """The entries of a calendar year, latest first."""
    person, organisation = alias(Party, "person"), alias(Party, "organisation")
    query = (
        select(HoursGiven, person.name, organisation.name, Body.name, Event.title)
        .join(person, person.id == HoursGiven.person_id)
        .outerjoin(organisation, organisation.id == HoursGiven.organisation_id)
        .outerjoin(Body, Body.id == HoursGiven.body_id)
        .outerjoin(Event, Event.id == HoursGiven.event_id)
        .where(HoursGiven.given_on >= date(year, 1, 1), HoursGiven.given_on <= date(year, 12, 31))
        .order_by(HoursGiven.given_on.desc(), HoursGiven.id.desc())
    )
    return tuple(
        made_from(
            HoursRow,
            row,
            person=name,
            organisation=member or "",
            body=body or "",
            event=event or "",
            search_key=search_key(name, member or "", body or "", event or "", row.task),
        )
        for row, name, member, body, event in session.execute(query)
    )


def hours_sums(session: Session, year: int) -> tuple[HoursSum, ...]:
    """Per member, the organisation where the person gave time for one, most first; sums are exact minutes."""
    sums: Counter[int] = Counter()
    for row in hours_rows(session, year):
        sums[row.organisation_id or row.person_id] += row.minutes
    names = select(Party.id, Party.name, Party.sort_key).where(Party.id.in_(sums))
    found = [
        HoursSum(party_id=row.id, name=row.name, sort_key=row.sort_key, minutes=sums[row.id])
        for row in (session.execute(names) if sums else ())
    ]
    return tuple(sorted(found, key=lambda each: (-each.minutes, each.sort_key)))

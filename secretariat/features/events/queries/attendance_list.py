"""Load the list on which attendance at an event is ticked."""

from __future__ import annotations

from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import and_, or_, select
from sqlalchemy.orm import Session, aliased

from secretariat.core.field_copying_and_validation import copy_fields
from secretariat.core.text_normalization import name_key
from secretariat.features.events.models import Event
from secretariat.features.events.queries import load_registration_rows
from secretariat.features.events.rows import AttendanceListRow, last_name_sort_key
from secretariat.features.events.rules import RegistrationState
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules import PartyKind, State


def load_attendance_list(session: Session, event: Event) -> tuple[AttendanceListRow, ...]:
    """Load the people registered for an event and all other members, once each, by family name."""
    rows = [
        copy_fields(
            AttendanceListRow,
            row,
            registration_id=row.id,
            sort_key=last_name_sort_key(row)[0],
            is_member=bool(row.member_number),
            is_present=row.state is RegistrationState.PRESENT,
        )
        for row in load_registration_rows(session, event.id)
        if row.state is not RegistrationState.CANCELLED
    ]
    listed = {row.person_id or name_key(row.name) for row in rows}
    for member in _load_members(session, event.starts_at.astimezone(ZoneInfo(event.time_zone)).date()):
        if listed.isdisjoint((member.person_id, name_key(member.name))):
            listed.add(member.person_id or name_key(member.name))
            rows.append(member)
    return tuple(sorted(rows, key=lambda row: (row.sort_key, row.name)))


def _load_members(session: Session, on: date) -> list[AttendanceListRow]:
    """Load today's members and those who left after a date; an organisation is listed through its contacts, if any.

    Later arrivals are included, because their joining date is often just the day on which they were typed in.
    """
    person = aliased(Party)
    query = (
        select(Party, person, Contact.email)
        .join(Membership, Membership.party_id == Party.id)
        .outerjoin(Contact, and_(Contact.organisation_id == Party.id, Contact.until.is_(None)))
        .outerjoin(person, and_(person.id == Contact.person_id, person.is_archived.is_(False)))
        .where(Party.is_archived.is_(False), or_(Membership.state == State.ACTIVE, Membership.left_on > on))
        .order_by(Party.id, Contact.id)
    )
    return [
        AttendanceListRow(
            name=(contact or member).name,
            sort_key=(contact or member).sort_key,
            person_id=contact.id if contact else member.id if member.kind is PartyKind.PERSON else None,
            organisation_id=None if member.kind is PartyKind.PERSON else member.id,
            organisation_name=member.name if contact else "",
            email=contact_email or (contact or member).email,
            is_member=True,
        )
        for member, contact, contact_email in session.execute(query)
    ]

"""Load the list on which attendance at an event is ticked."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import NamedTuple
from zoneinfo import ZoneInfo

from sqlalchemy import and_, or_, select
from sqlalchemy.orm import Session, aliased

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import name_key
from secretariat.features.dues.models import Enrolment, EnrolmentActivity
from secretariat.features.dues.queries.rates import load_period
from secretariat.features.events.models import Event
from secretariat.features.events.queries.events import load_registration_rows
from secretariat.features.events.rows.events import AttendanceListRow, last_name_sort_key
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.members.models import Category, Contact, Membership, Party
from secretariat.features.members.queries.dues_options import load_activity_names, load_member_activity_ids
from secretariat.features.members.queries.search_details import load_search_details
from secretariat.features.members.rules.members import PartyKind, State


class _MemberGroups(NamedTuple):
    rate: str
    activity_ids: set[int]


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
    day = event.starts_at.astimezone(ZoneInfo(event.time_zone)).date()
    for member in _load_members(session, day):
        if listed.isdisjoint((member.person_id, name_key(member.name))):
            listed.add(member.person_id or name_key(member.name))
            rows.append(member)
    rows.sort(key=lambda row: (row.sort_key, row.name))
    return _add_groups(session, rows, day, event.activity_id)


def _add_groups(
    session: Session, rows: list[AttendanceListRow], on: date, activity_id: int | None
) -> tuple[AttendanceListRow, ...]:
    """Complete the members' lines with their rate, their activities and whether they are expected."""
    groups_by_party = _load_member_groups(session, on)
    activity_names = load_activity_names(session)
    search_keys = load_search_details(session)

    def complete(row: AttendanceListRow) -> AttendanceListRow:
        member_id = row.organisation_id or row.person_id
        groups = None if member_id is None else groups_by_party.get(member_id)
        if groups is None:
            return row
        activities = [name for id_, name in activity_names.items() if id_ in groups.activity_ids]
        return replace(
            row,
            is_expected=row.registration_id is not None or activity_id in (None, *groups.activity_ids),
            groups=" · ".join((groups.rate, *activities)),
            # Not an organisation's key, by which a contact's name would find all of her colleagues.
            member_search_key="" if row.person_id is None else search_keys.get(row.person_id, ""),
        )

    return tuple(map(complete, rows))


def _load_member_groups(session: Session, on: date) -> dict[int, _MemberGroups]:
    """Load by party id the rate and activities of a date's season; those on the record for a member not enrolled."""
    usual_activities = load_member_activity_ids(session)
    usual_rates = select(Membership.party_id, Category.name).join(Category, Category.id == Membership.category_id)
    usual = {
        party_id: _MemberGroups(rate, usual_activities.get(party_id, set()))
        for party_id, rate in session.execute(usual_rates.order_by(Membership.id))
    }
    enrolments = (
        select(Enrolment.party_id, Category.name, EnrolmentActivity.activity_id)
        .join(Category, Category.id == Enrolment.category_id)
        .outerjoin(EnrolmentActivity, EnrolmentActivity.enrolment_id == Enrolment.id)
        .where(Enrolment.year == load_period(session, on).year)
    )
    enrolled: dict[int, _MemberGroups] = {}
    for party_id, rate, activity_id in session.execute(enrolments):
        groups = enrolled.setdefault(party_id, _MemberGroups(rate, set()))
        if activity_id:
            groups.activity_ids.add(activity_id)
    return usual | enrolled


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
    rows = []
    for member, contact, contact_email in session.execute(query):
        attendee = contact or member
        is_person = member.kind is PartyKind.PERSON
        rows.append(
            AttendanceListRow(
                name=attendee.name,
                sort_key=attendee.sort_key,
                person_id=attendee.id if contact or is_person else None,
                organisation_id=None if is_person else member.id,
                organisation_name=member.name if contact else "",
                email=contact_email or attendee.email,
                is_member=True,
            )
        )
    return rows

"""Load the list on which attendance at an event is ticked."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date

from sqlalchemy import and_, case, select
from sqlalchemy.orm import Session, aliased

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import name_key
from secretariat.features.events.models import Event
from secretariat.features.events.queries.event_members import load_attendance_members
from secretariat.features.events.queries.registrations import load_registration_rows
from secretariat.features.events.rows.events import AttendanceListRow, last_name_sort_key
from secretariat.features.events.rules.events import RegistrationState
from secretariat.features.members.models import Category, Contact, Membership, Party
from secretariat.features.members.queries.dues_options import load_class_names
from secretariat.features.members.queries.search_details import load_search_details
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members.season_rows import SeasonMember


def load_attendance_list(session: Session, event: Event) -> tuple[AttendanceListRow, ...]:
    """Load the people registered for an event and all other members, once each, by family name."""
    rows = [
        copy_fields(
            AttendanceListRow,
            row,
            registration_id=row.id,
            sort_key=last_name_sort_key(row).name,
            is_member=bool(row.member_number),
            is_present=row.state is RegistrationState.PRESENT,
            defaulted=("is_expected", "groups", "member_search_key"),
        )
        for row in load_registration_rows(session, event.id)
        if row.state is not RegistrationState.CANCELLED
    ]

    # A person is known by her id or, outside the directory, by her name.
    listed_identities = {row.person_id or name_key(row.name) for row in rows}
    members = load_attendance_members(session, event.first_day)
    for member in _load_member_lines(session, members, event.first_day):
        member_name_key = name_key(member.name)
        if member.person_id not in listed_identities and member_name_key not in listed_identities:
            listed_identities.add(member.person_id or member_name_key)
            rows.append(member)

    rows.sort(key=lambda row: (row.sort_key, row.name))
    return _add_groups(session, rows, members, event)


def _add_groups(
    session: Session, rows: list[AttendanceListRow], members: Mapping[int, SeasonMember], event: Event
) -> tuple[AttendanceListRow, ...]:
    """Complete the members' lines with their rate, their classes and whether they are expected."""
    rate_names = {row.id: row.name for row in session.execute(select(Category.id, Category.name))}
    activity_names = load_class_names(session)
    search_keys = load_search_details(session, event.first_day)

    def complete(row: AttendanceListRow) -> AttendanceListRow:
        member_id = row.organisation_id or row.person_id
        member = None if member_id is None else members.get(member_id)
        if member is None:
            return row

        # Former pupils who have yet to renew are expected too: in September they are most of the class.
        is_concerned = event.activity_id is None or event.activity_id in member.activity_ids
        activities = [name for id_, name in activity_names.items() if id_ in member.activity_ids]
        return replace(
            row,
            is_expected=row.registration_id is not None or is_concerned,
            groups=" · ".join((rate_names[member.category_id], *activities)),
            # Not an organisation's key, by which a contact's name would find all of her colleagues.
            member_search_key="" if row.person_id is None else search_keys.get(row.person_id, ""),
        )

    return tuple(map(complete, rows))


def _load_member_lines(session: Session, member_ids: Collection[int], day: date) -> list[AttendanceListRow]:
    """Load a line for each member; an organisation is listed through its contacts on a day, if any.

    Later contacts are offered too, in case they were typed in late. They come last, so that a person who has changed
    employer since is first found with that day's.
    """
    has_not_left = Contact.until.is_(None) | (Contact.until >= day)
    person = aliased(Party)
    query = (
        select(Party, person, Contact.email)
        .select_from(Party)
        .outerjoin(Contact, and_(Contact.organisation_id == Party.id, has_not_left))
        .outerjoin(person, and_(person.id == Contact.person_id, person.is_archived.is_(False)))
        .where(Party.id.in_(select(Membership.party_id)))
        .order_by(case((Contact.since > day, 1), else_=0), Party.id, Contact.id)
    )

    rows = []
    for member, contact, contact_email in session.execute(query):
        if member.id not in member_ids:
            continue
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

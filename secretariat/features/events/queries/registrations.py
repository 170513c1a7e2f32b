"""Load the registrations of an event, and what is known of a participant."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.text_normalization import (
    search_key,
)
from secretariat.features.events.models import Event, Registration
from secretariat.features.events.queries.event_members import load_event_members
from secretariat.features.events.queries.tickets import (
    AmountLeft,
    load_amounts_left,
    load_registration_payments,
    load_settled_amounts,
    match_event,
)
from secretariat.features.events.rows.events import (
    AttendeeCount,
    RegistrationRow,
)
from secretariat.features.events.rules.events import (
    RegistrationState,
)
from secretariat.features.events.rules.tickets import ZERO
from secretariat.features.ledger.models import Receivable
from secretariat.features.ledger.queries.invoices import load_invoiced_receivable_ids
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.queries.family_directory import load_family_contact, load_family_contacts
from secretariat.features.members.queries.season_members import load_member_finder
from secretariat.features.members.rules.family_mail import NO_FAMILY_CONTACT
from secretariat.features.members.rules.members import Gender, infer_gender


def load_attendee_counts(session: Session, event_ids: Iterable[int]) -> tuple[AttendeeCount, ...]:
    """Count how many of the given events each person attended, most frequent first.

    Guests are identified by name.
    """
    query = select(Registration).where(
        Registration.event_id.in_(list(event_ids)), Registration.state == RegistrationState.PRESENT
    )

    attendees: dict[int | str, AttendeeCount] = {}
    for row in session.scalars(query.order_by(Registration.id)):
        key = row.person_id or row.folded_name
        earlier_count = attendees[key].count if key in attendees else 0
        attendees[key] = copy_fields(AttendeeCount, row, count=earlier_count + 1)
    return tuple(sorted(attendees.values(), key=lambda attendee: (-attendee.count, attendee.name)))


def load_registration_rows(
    session: Session, event_id: int | None, *, now: datetime | None = None
) -> tuple[RegistrationRow, ...]:
    """Load the registrations of an event, or of all, including cancelled ones, sorted by name.

    ``now`` tells whether the event is over, and so whether its waiting list is owed a refund.
    """
    of_event = match_event(Registration.event_id, event_id)
    query = (
        select(Registration, Event, Party.civility, Party.sort_key, Party.mobile, Party.phone)
        .select_from(Registration)
        .join(Event, Event.id == Registration.event_id)
        .outerjoin(Party, Party.id == Registration.person_id)
        .where(of_event)
        .order_by(Registration.folded_name, Registration.id)
    )
    records = session.execute(query).all()
    if not records:
        return ()

    party_ids_by_day: dict[date, set[int | None]] = defaultdict(set)
    for row, event, *_person in records:
        party_ids_by_day[event.first_day] |= {row.organisation_id, row.person_id}
    numbers_by_day = _load_member_numbers(session, of_event, party_ids_by_day)

    # The book is read only if some place has a receivable.
    has_money = any(record.Registration.receivable_id for record in records)
    payments = load_registration_payments(session, of_event) if has_money else {}
    settled = load_settled_amounts(session, event_id) if has_money else {}
    amounts_left = load_amounts_left(session, of_event, now=now) if has_money else {}
    debtor_names = _load_debtor_names(session, of_event) if has_money else {}
    invoiced_ids = load_invoiced_receivable_ids(session, list(debtor_names))

    rows = []
    for row, event, civility, sort_key, mobile, phone in records:
        zone = ZoneInfo(event.time_zone)
        numbers = numbers_by_day[event.first_day]
        left = amounts_left.get(row.id, AmountLeft())
        debtor_name = "" if row.receivable_id is None else debtor_names.get(row.receivable_id, "")
        settled_amount = ZERO if row.receivable_id is None else settled[event.id].get(row.receivable_id, ZERO)
        rows.append(
            RegistrationRow(
                id=row.id,
                version=row.version,
                event_id=row.event_id,
                person_id=row.person_id,
                organisation_id=row.organisation_id,
                name=row.name,
                organisation_name=row.organisation_name,
                email=row.email,
                state=row.state,
                registered_at=row.registered_at.astimezone(zone),
                arrived_at=row.arrived_at.astimezone(zone) if row.arrived_at else None,
                price=row.price,
                note=row.note,
                is_walk_in=row.is_walk_in,
                is_feminine=infer_gender(civility or "") is Gender.WOMAN,
                member_number=numbers.get(row.organisation_id, numbers.get(row.person_id, "")),
                search_key=search_key(row.name, row.organisation_name),
                sort_key=sort_key or "",
                phone=mobile or phone or "",
                channel=row.channel,
                ticket=row.ticket,
                ticket_type=row.ticket_type,
                debtor_name=debtor_name or row.name,
                is_invoiced=row.receivable_id in invoiced_ids,
                options=tuple((row.options or {}).items()),
                receivable_id=row.receivable_id,
                payments=tuple(payments.get(row.id, ())),
                paid=sum((payment.amount for payment in payments.get(row.id, ())), settled_amount),
                left=left.balance,
                held=left.held,
            )
        )
    return tuple(rows)


def _load_debtor_names(session: Session, of_event: ColumnElement[bool]) -> dict[int, str]:
    """Load by receivable id the name of whoever is charged for each matching place."""
    query = (
        select(Receivable.id, Receivable.counterparty, Party.name)
        .join(Registration, Registration.receivable_id == Receivable.id)
        .outerjoin(Party, Party.id == Receivable.party_id)
        .where(of_event)
    )
    return {row.id: row.name or row.counterparty for row in session.execute(query)}


def load_registration_states(session: Session, event_id: int) -> list[RegistrationState]:
    """Load the states of all registrations of an event, in order of registration."""
    query = select(Registration.state).where(Registration.event_id == event_id)
    return list(session.scalars(query.order_by(Registration.registered_at, Registration.id)))


def load_waiting_list_ids(session: Session, event_id: int) -> list[int]:
    """Load the registration ids on an event's waiting list, oldest first."""
    query = (
        select(Registration.id)
        .where(Registration.event_id == event_id, Registration.state == RegistrationState.WAITING)
        .order_by(Registration.registered_at, Registration.id)
    )
    return list(session.scalars(query))


def is_member(session: Session, row: Registration) -> bool:
    """Return whether a participant, or their organisation, is listed as a member at the event."""
    day = session.get_one(Event, row.event_id).first_day
    return bool(load_event_members(session, day, (row.organisation_id, row.person_id), with_later_arrivals=True))


def add_family_contacts(session: Session, rows: Sequence[RegistrationRow], today: date) -> tuple[RegistrationRow, ...]:
    """Return the rows with the relative's e-mail address and phone through which a participant is reached."""
    contacts = load_family_contacts(session, today) if rows else {}
    completed = []
    for row in rows:
        contact = contacts.get(row.person_id or 0, NO_FAMILY_CONTACT)
        family_email = contact.email if row.organisation_id is None else ""  # an employee is written to at work
        completed.append(replace(row, phone=contact.phone or row.phone, family_email=family_email))
    return tuple(completed)


def find_participant_phone(session: Session, row: Registration, today: date) -> str:
    """Return the phone number of a child's parent, or a participant's, or else the organisation's; may be empty."""
    numbers: list[str] = []
    if row.person_id is not None:
        person = session.get_one(Party, row.person_id)
        query = select(Contact.phone).where(
            Contact.person_id == row.person_id, Contact.organisation_id == row.organisation_id, Contact.until.is_(None)
        )
        numbers += [
            load_family_contact(session, person.id, today).phone,
            person.mobile,
            *session.scalars(query),
            person.phone,
        ]
    if row.organisation_id is not None:
        numbers.append(session.get_one(Party, row.organisation_id).phone)
    return next(filter(None, numbers), "")


def _load_member_numbers(
    session: Session, of_event: ColumnElement[bool], party_ids_by_day: Mapping[date, set[int | None]]
) -> dict[date, dict[int | None, str]]:
    """Load by day, then by party id, the number of the registered parties that are listed as members on that day."""
    organisation_ids = select(Registration.organisation_id).where(of_event)
    person_ids = select(Registration.person_id).where(of_event)
    query = select(Membership.party_id, Membership.number).where(
        Membership.party_id.in_(organisation_ids) | Membership.party_id.in_(person_ids)
    )
    numbers = {row.party_id: row.number for row in session.execute(query.order_by(Membership.id))}

    find_members = load_member_finder(session, min(party_ids_by_day)) if len(party_ids_by_day) > 1 else None
    numbers_by_day: dict[date, dict[int | None, str]] = {}
    for day, party_ids in party_ids_by_day.items():
        members = load_event_members(
            session, day, party_ids & numbers.keys(), with_later_arrivals=True, find_members=find_members
        )
        numbers_by_day[day] = {party_id: numbers[party_id] for party_id in members}
    return numbers_by_day

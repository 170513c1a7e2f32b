"""Load the recipients of letters about an event, with each participant's own address."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import alias
from secretariat.features.events.models import Event, Registration
from secretariat.features.mail.addressees import build_guest_recipient
from secretariat.features.mail.rules.recipient_ids import build_stand_in_id
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.queries.addressees import (
    AddressBook,
)
from secretariat.features.members.rows import MemberAddressee


def load_participant_recipients(session: Session, event_id: int, on: date) -> dict[int, MemberAddressee]:
    """Load the letter recipients of an event by registration id.

    Guests who are not in the directory can only be reached by e-mail. Mail about a place that stays with an
    organisation goes to that organisation once the participant has left it.
    """
    book = AddressBook(session, on)
    left_ids = _load_places_of_former_contacts(session, event_id, on)
    organisation = alias(Party, "organisation")
    query = (
        select(Registration, Party, organisation)
        .outerjoin(Party, Party.id == Registration.person_id)
        .outerjoin(organisation, organisation.id == Registration.organisation_id)
        .where(Registration.event_id == event_id)
    )

    recipients = {}
    for row, person, employer in session.execute(query):
        if person is None:
            guest_id = build_stand_in_id(row.id)
            guest = build_guest_recipient(guest_id, row.name, row.email, person=row.organisation_name, is_person=True)
            recipients[row.id] = replace(guest, sort_key=normalize(f"{guest.last_name} {guest.first_name}"))
            continue

        reader = book.find_reader(person, employer=employer, given_email=row.email)
        if employer and (row.id in left_ids or not reader.email):  # whoever booked the place passes the message on
            employer_email = book.find_reader(employer).email
            reader = book.find_reader(person, employer=employer, given_email=employer_email, is_email_final=True)
        recipients[row.id] = reader
    return recipients


def _load_places_of_former_contacts(session: Session, event_id: int, on: date) -> set[int]:
    """Load the ids of the registrations whose person left their organisation before both a date and the event."""
    day = min(on, session.get_one(Event, event_id).first_day)
    is_same_job = (Contact.person_id == Registration.person_id) & (
        Contact.organisation_id == Registration.organisation_id
    )
    query = (
        select(Registration.id)
        .join(Contact, is_same_job)
        .where(Registration.event_id == event_id)
        .group_by(Registration.id)
        .having(func.max(func.coalesce(Contact.until, day)) < day)  # she may have come back
    )
    return set(session.scalars(query))


def load_guest_emails(session: Session) -> dict[int, str]:
    """Load the e-mail addresses of the guests who are not in the directory, by the receivable id of their place."""
    query = select(Registration.receivable_id, Registration.email).filter_by(person_id=None, organisation_id=None)
    query = query.where(Registration.receivable_id.is_not(None))
    return {receivable_id: email for receivable_id, email in session.execute(query) if receivable_id}

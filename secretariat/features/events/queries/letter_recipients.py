"""Load the recipients of letters about an event, with each participant's own address."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import normalize
from secretariat.db.statement_cache import alias
from secretariat.features.events.models import Registration
from secretariat.features.mail.addressees import build_guest_recipient
from secretariat.features.mail.rules.recipient_ids import build_stand_in_id
from secretariat.features.members.models import Party
from secretariat.features.members.queries.addressees import (
    AddressBook,
)
from secretariat.features.members.rows import MemberAddressee


def load_participant_recipients(session: Session, event_id: int, on: date) -> dict[int, MemberAddressee]:
    """Load the letter recipients of an event by registration id.

    Guests who are not in the directory can only be reached by e-mail.
    """
    book = AddressBook(session, on)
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
        if employer and not reader.email:  # whoever booked the place passes the message on
            reader = book.find_reader(person, employer=employer, given_email=book.find_reader(employer).email)
        recipients[row.id] = reader
    return recipients


def load_guest_emails(session: Session) -> dict[int, str]:
    """Load the e-mail addresses of the guests who are not in the directory, by the receivable id of their place."""
    query = select(Registration.receivable_id, Registration.email).filter_by(person_id=None, organisation_id=None)
    query = query.where(Registration.receivable_id.is_not(None))
    return {receivable_id: email for receivable_id, email in session.execute(query) if receivable_id}

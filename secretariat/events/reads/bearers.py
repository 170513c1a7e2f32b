"""Whom a card or a member number names at an event."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association import reads as association_reads
from secretariat.association.rules.codes import is_card_number, member_numbers
from secretariat.base.errors import NotFound
from secretariat.base.fields import made_from
from secretariat.base.i18n import N_
from secretariat.base.text import is_same_name
from secretariat.events import reads
from secretariat.events.rows import Bearer, EventRow, PersonChoice
from secretariat.events.rules import RegistrationState
from secretariat.members import reads as member_reads
from secretariat.members.records import Contact, Party
from secretariat.members.rules import PartyKind


def bearer(session: Session, event: EventRow, text: str, today: date) -> Bearer | None:
    """The member of a scanned card or badge or of a typed number, with those registered for it; nothing for a name.

    Raises ``CodeRefused`` for a card that is not valid on the day of the event, ``NotFound`` for an unknown number.
    """
    reader = association_reads.code_reader(session, min(today, event.ends_on))
    code = replace(reader, event_id=event.id).accept(text)
    if code is not None and code.is_badge:
        return _wearer(session, event.id, int(code.number))
    if code is None and not is_card_number(text):
        return None
    numbers = member_numbers(text.strip() if code is None else code.number)
    party_id = member_reads.party_numbered(session, *numbers)
    if party_id is None:
        raise NotFound(N_("No member has the number “{number}”: look for the name."), number=numbers[0])
    party = session.get_one(Party, party_id)
    people = _people(session, party)
    contact = member_reads.contact_numbered(session, party_id, numbers[0])
    holder = next((each for each in people if contact and each.person_id == contact.person_id), None)
    rows = [
        row
        for row in reads.registration_rows(session, event.id)
        if row.state is not RegistrationState.CANCELLED and party_id in (row.organisation_id, row.person_id)
    ]
    if holder is not None:
        people = (holder,)
        rows = [row for row in rows if row.person_id == holder.person_id or is_same_name(row.name, holder.name)]
    return Bearer(
        name=party.name if holder is None else holder.name,
        organisation_name="" if holder is None else party.name,
        registration_ids=tuple(row.id for row in rows),
        people=people,
    )


def _wearer(session: Session, event_id: int, registration_id: int) -> Bearer:
    """Whom a badge was printed for; who withdrew since is no longer on the list, unless registered anew."""
    rows = reads.registration_rows(session, event_id)
    row = next((each for each in rows if each.id == registration_id), None)
    if row is None:
        raise NotFound(N_("The registration of this badge was undone: look for the name."))
    listed = [each for each in rows if each.state is not RegistrationState.CANCELLED]
    same = [each for each in listed if (each.person_id, each.search_key) == (row.person_id, row.search_key)]
    ids = (row.id,) if row in listed else tuple(each.id for each in same)
    return made_from(Bearer, row, registration_ids=ids, people=(made_from(PersonChoice, row),))


def _people(session: Session, party: Party) -> tuple[PersonChoice, ...]:
    """Who may come for a member: itself, or its present contacts, or the organisation of which nobody is known."""
    if party.kind is PartyKind.PERSON:
        return (_choice(party, None, party.email),)
    query = (
        select(Party, Contact.email)
        .join(Contact, Contact.person_id == Party.id)
        .where(Contact.organisation_id == party.id, Contact.until.is_(None))
        .order_by(Party.folded_name, Party.id)
    )
    found = tuple(_choice(person, party, email or person.email) for person, email in session.execute(query))
    nobody = PersonChoice(
        person_id=None, name=party.name, organisation_id=party.id, organisation_name="", email=party.email
    )
    return found or (nobody,)


def _choice(person: Party, organisation: Party | None, email: str) -> PersonChoice:
    return PersonChoice(
        person_id=person.id,
        name=person.name,
        organisation_id=None if organisation is None else organisation.id,
        organisation_name="" if organisation is None else organisation.name,
        email=email,
    )

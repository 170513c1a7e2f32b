"""Whose names the cards of members bear."""

from __future__ import annotations

from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.members.reads import present_memberships, ranked_contacts
from secretariat.members.records import ContactRole, Membership
from secretariat.members.rules import Role


class CardContact(NamedTuple):
    """A present contact of an organisation; its ``rank`` stays when others leave."""

    rank: int
    person_id: int
    name: str
    is_representative: bool

    def number(self, member_number: str) -> str:
        """That of the contact's own card: ``0042-02``."""
        return f"{member_number}-{self.rank:02d}"


def card_contacts(session: Session) -> dict[int, list[CardContact]]:
    """The present contacts of each organisation, by its party id."""
    is_held = (ContactRole.role == Role.REPRESENTATIVE, ContactRole.until.is_(None))
    representatives = set(session.scalars(select(ContactRole.contact_id).where(*is_held)))
    found: dict[int, list[CardContact]] = {}
    for rank, contact in ranked_contacts(session):
        if contact.until is None:
            made = CardContact(rank, contact.person_id, contact.name, contact.id in representatives)
            found.setdefault(contact.organisation_id, []).append(made)
    return found


def card_bearers(session: Session) -> dict[str, int]:
    """The party that each card names, by its number: a contact, the representative of a member, else the member."""
    contacts, bearers = card_contacts(session), dict[str, int]()
    for party_id, number in session.execute(present_memberships(Membership.party_id, Membership.number)):
        people = contacts.get(party_id, ())
        bearers |= {each.number(number): each.person_id for each in people}
        bearers[number] = next((each.person_id for each in people if each.is_representative), party_id)
    return bearers

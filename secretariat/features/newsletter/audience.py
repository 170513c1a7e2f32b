"""Find who reads the newsletter, and at which address."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select
from sqlalchemy.orm import Session

from secretariat.core.structs import Struct
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.queries.unsubscribed import SECOND_PARENT_PURPOSE, load_unsubscribed_ids
from secretariat.features.members.models import Contact, Party, PartyDomain
from secretariat.features.members.queries.addressees import AddressBook, load_addressees
from secretariat.features.members.queries.consents import load_consent_states
from secretariat.features.members.queries.readers import ReaderKind, load_readers
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import ContactRoleKind, Purpose
from secretariat.features.newsletter.text import NEWSLETTER

_ADDRESSED_TO = (ContactRoleKind.COMMUNICATION, ContactRoleKind.CONVOCATIONS)


class Audience(Struct, frozen=True, kw_only=True):
    """Hold the newsletter's readers on a date and the ids of their competence domains.

    ``subscribed_contacts`` maps each person who subscribed individually to the member they work for.
    ``without_tenders`` holds the parties who opted out of tenders.
    """

    members: frozenset[int]
    subscribed_contacts: Mapping[int, int]
    without_tenders: frozenset[int]
    domains: Mapping[int, frozenset[int]]

    @property
    def readers(self) -> frozenset[int]:
        return self.members | self.subscribed_contacts.keys()

    def domains_of(self, party_id: int) -> frozenset[int]:
        """Return the ids of a reader's competence domains. A contact has those of the employer."""
        return self.domains.get(self.subscribed_contacts.get(party_id, party_id), frozenset())

    def find_tender_readers(self, domain_ids: Collection[int]) -> frozenset[int]:
        """Return the ids of the readers who accept calls for tenders and have one of these domains, if any."""
        return frozenset(
            party_id
            for party_id in self.readers - self.without_tenders
            if not domain_ids or not self.domains_of(party_id).isdisjoint(domain_ids)
        )


def load_newsletter_audience(session: Session, on: date) -> Audience:
    """Load the newsletter's readers, opt-outs and competence domains on a date."""
    members = load_readers(session, on, ReaderKind.ACTIVE).ids
    consent_states = load_consent_states(session, Purpose.NEWSLETTER)
    opted_out = load_unsubscribed_ids(session, on)

    domains: dict[int, set[int]] = defaultdict(set)
    for party_id, domain_id in session.execute(select(PartyDomain.party_id, PartyDomain.domain_id)):
        domains[party_id].add(domain_id)

    # Somebody who subscribed without being a member reads it as the contact of a member.
    subscribed_contacts = {}
    if agreed := {party_id for party_id, agrees in consent_states.items() if agrees} - members:
        subscriber_ids = load_readers(session, on, ReaderKind.ANYBODY, agreed).ids
        works_for = select(Contact.person_id, Contact.organisation_id).where(
            Contact.person_id.in_(subscriber_ids), Contact.until.is_(None) | (Contact.until >= on)
        )
        subscribed_contacts = {person: member for person, member in session.execute(works_for) if member in members}

    return Audience(
        members=members - opted_out,
        subscribed_contacts=subscribed_contacts,
        without_tenders=frozenset(
            party_id for party_id, agrees in load_consent_states(session, Purpose.TENDERS).items() if not agrees
        ),
        domains={party_id: frozenset(domain_ids) for party_id, domain_ids in domains.items()},
    )


def load_newsletter_recipients(session: Session, on: date, audience: Audience) -> dict[int, MemberAddressee]:
    """Load the name and address of each reader, by party id.

    An organisation is addressed through its communication contact if it has one.
    """
    recipients = load_addressees(session, on, _ADDRESSED_TO, audience.members)
    for party_id, agrees in load_consent_states(session, SECOND_PARENT_PURPOSE).items():
        child = recipients.get(party_id)
        if not agrees and child and child.family:
            recipients[party_id] = replace(child, family=replace(child.family, second_parent_email=""))

    if not audience.subscribed_contacts:
        return recipients
    ids = {*audience.subscribed_contacts, *audience.subscribed_contacts.values()}
    parties = {party.id: party for party in session.scalars(select(Party).where(Party.id.in_(ids)))}
    book = AddressBook(session, on, ids)
    for person_id, member_id in audience.subscribed_contacts.items():
        recipients[person_id] = book.find_reader(parties[person_id], employer=parties[member_id])
    return recipients


def find_children_copied_to(session: Session, address: str) -> Sequence[Party]:
    """Return the children whose second parent was sent copies at an address."""
    copies = select(Message.relative_ids).where(Message.is_parent_copy, func.lower(Message.address) == address.lower())
    child_ids: set[int] = set()
    for relative_ids in session.scalars(copies):
        child_ids.update(relative_ids or ())
    return session.scalars(select(Party).where(Party.id.in_(child_ids)).order_by(Party.sort_key)).all()


def find_readers_by_email(session: Session, address: str, on: date) -> Sequence[Party]:
    """Return the parties that were sent the newsletter at an address, or else the readers who have it."""
    address = address.lower()
    past_recipients = (
        select(Message.party_id)
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Mailing.kind == NEWSLETTER.name, func.lower(Message.address) == address)
    )

    works_for = select(Contact.organisation_id).join(Party, Party.id == Contact.person_id)
    works_for = works_for.where((func.lower(Contact.email) == address) | (func.lower(Party.email) == address))
    in_order = select(Party).order_by(Party.sort_key, Party.id)
    if parties := session.scalars(in_order.where(Party.id.in_(past_recipients))).all():
        return parties

    readers = load_newsletter_audience(session, on).readers
    by_address = in_order.where((func.lower(Party.email) == address) | Party.id.in_(works_for))
    return [party for party in session.scalars(by_address) if party.id in readers]


def is_newsletter_opted_out(outgoing: PendingMessage) -> bool:
    """Return whether all recipients of a queued message have unsubscribed from the newsletter."""
    purpose = SECOND_PARENT_PURPOSE if outgoing.is_parent_copy else Purpose.NEWSLETTER
    consent_states = load_consent_states(outgoing.session, purpose)
    return all(consent_states.get(party_id) is False for party_id in outgoing.party_ids)

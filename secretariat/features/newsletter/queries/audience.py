"""Find the newsletter's readers: active members who did not opt out, and contacts who subscribed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.postal_addresses import get_address_country
from secretariat.features.association.queries import load_association_detail
from secretariat.features.members.models import Consent, Contact, Membership, Party, PartyDomain
from secretariat.features.members.queries import select_joined_members
from secretariat.features.members.queries.addressees import build_addressee, load_addressees
from secretariat.features.members.queries.preferred_email_address import MemberEmailResolver
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules import ContactRoleKind, Purpose, State

_ADDRESSED_TO = (ContactRoleKind.COMMUNICATION, ContactRoleKind.CONVOCATIONS)


@dataclass(frozen=True, slots=True, kw_only=True)
class Audience:
    """Hold the newsletter's readers on a date and the ids of their competence domains.

    ``subscribed_contacts`` maps each person who subscribed individually to the member they work for. ``refusing`` holds
    the members who opted out, and ``without_tenders`` the parties who opted out of tenders.
    """

    members: frozenset[int]
    subscribed_contacts: Mapping[int, int]
    refusing: frozenset[int]
    without_tenders: frozenset[int]
    domains: Mapping[int, frozenset[int]]

    @property
    def readers(self) -> frozenset[int]:
        return self.members | self.subscribed_contacts.keys()

    @property
    def without_domains(self) -> frozenset[int]:
        """Return the ids of the members without a competence domain, whom no call for tenders can reach."""
        return frozenset(party_id for party_id in self.members if not self.domains.get(party_id))

    def domains_of(self, party_id: int) -> frozenset[int]:
        """Return the ids of a reader's competence domains. A contact has those of the employer."""
        return self.domains.get(self.subscribed_contacts.get(party_id, party_id), frozenset())

    def find_tender_readers(self, domain_ids: Collection[int]) -> frozenset[int]:
        """Return the ids of the readers who accept calls for tenders and have one of these domains."""
        return frozenset(
            party_id
            for party_id in self.readers - self.without_tenders
            if not self.domains_of(party_id).isdisjoint(domain_ids)
        )


def load_consent_states(session: Session, purpose: Purpose) -> dict[int, bool]:
    """Return whether each party currently consents to a purpose, by id. Parties never asked are absent."""
    states: dict[int, bool] = {}
    query = select(Consent.party_id, Consent.withdrawn_on).where(Consent.purpose == purpose)
    for party_id, withdrawn_on in session.execute(query):
        states[party_id] = states.get(party_id, False) or withdrawn_on is None
    return states


def load_newsletter_audience(session: Session, on: date) -> Audience:
    """Load the newsletter's readers, opt-outs and competence domains on a date."""
    members = frozenset(
        session.scalars(select_joined_members(on, Membership.party_id).where(Membership.state == State.ACTIVE))
    )
    consent_states = load_consent_states(session, Purpose.NEWSLETTER)
    refusing = frozenset(party_id for party_id in members if consent_states.get(party_id) is False)
    agreed = {party_id for party_id, agrees in consent_states.items() if agrees} - members
    works_for = select(Contact.person_id, Contact.organisation_id).where(
        Contact.person_id.in_(agreed), Contact.until.is_(None) | (Contact.until >= on)
    )
    domains: dict[int, set[int]] = defaultdict(set)
    for party_id, domain_id in session.execute(select(PartyDomain.party_id, PartyDomain.domain_id)):
        domains[party_id].add(domain_id)
    return Audience(
        members=members - refusing,
        subscribed_contacts={person: member for person, member in session.execute(works_for) if member in members}
        if agreed
        else {},
        refusing=refusing,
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
    if not audience.subscribed_contacts:
        return recipients
    ids = {*audience.subscribed_contacts, *audience.subscribed_contacts.values()}
    parties = {party.id: party for party in session.scalars(select(Party).where(Party.id.in_(ids)))}
    mailboxes, home = (
        MemberEmailResolver(session, on, ids),
        get_address_country(load_association_detail(session).address),
    )
    for person_id, member_id in audience.subscribed_contacts.items():
        person = parties[person_id]
        recipients[person_id] = build_addressee(
            person,
            number="",
            email=mailboxes.get_person_email(person_id, person.email, member_id),
            people=(),
            postal=None,
            home=home,
            organisation=parties[member_id],
        )
    return recipients

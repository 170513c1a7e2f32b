"""Who reads the weekly letter: every active member until he says no, and whoever asked for it by himself."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.association.reads import association_sheet
from secretariat.base.addresses import country_of
from secretariat.members.reads import joined
from secretariat.members.reads.reaching import Mailboxes
from secretariat.members.reads.readers import reader_of, readers
from secretariat.members.records import Consent, Contact, Membership, Party, PartyDomain
from secretariat.members.rows import Reader
from secretariat.members.rules import Purpose, Role, State

_ADDRESSED_TO = (Role.COMMUNICATION, Role.CONVOCATIONS)


@dataclass(frozen=True, slots=True, kw_only=True)
class Audience:
    """The parties that read the letter on a day, each with the ids of its domains of competence.

    ``beside`` are persons who asked for it themselves, with the member whom they work for; ``refusing`` the members who
    no longer want it, and ``without_tenders`` whoever wants no calls for tenders.
    """

    members: frozenset[int]
    beside: Mapping[int, int]
    refusing: frozenset[int]
    without_tenders: frozenset[int]
    domains: Mapping[int, frozenset[int]]

    @property
    def readers(self) -> frozenset[int]:
        return self.members | self.beside.keys()

    @property
    def without_domains(self) -> frozenset[int]:
        """The members whom no call for tenders can reach."""
        return frozenset(each for each in self.members if not self.domains.get(each))

    def domains_of(self, party_id: int) -> frozenset[int]:
        """His own, or those of the member whom he works for."""
        return self.domains.get(self.beside.get(party_id, party_id), frozenset())

    def concerned(self, domain_ids: Collection[int]) -> frozenset[int]:
        """Who reads a call for tenders of these domains."""
        return frozenset(
            each for each in self.readers - self.without_tenders if not self.domains_of(each).isdisjoint(domain_ids)
        )


def consents(session: Session, purpose: Purpose) -> dict[int, bool]:
    """Who was ever asked about a purpose, by party: whether he agrees still."""
    found: dict[int, bool] = {}
    asked = select(Consent.party_id, Consent.withdrawn_on).where(Consent.purpose == purpose)
    for party_id, withdrawn_on in session.execute(asked):
        found[party_id] = found.get(party_id, False) or withdrawn_on is None
    return found


def audience(session: Session, on: date) -> Audience:
    """Who reads the letter on a day."""
    members = frozenset(session.scalars(joined(on, Membership.party_id).where(Membership.state == State.ACTIVE)))
    asked = consents(session, Purpose.NEWSLETTER)
    refusing = frozenset(each for each in members if asked.get(each) is False)
    agreed = {each for each, agrees in asked.items() if agrees} - members
    works_for = select(Contact.person_id, Contact.organisation_id).where(
        Contact.person_id.in_(agreed), Contact.until.is_(None) | (Contact.until >= on)
    )
    domains: dict[int, set[int]] = defaultdict(set)
    for party_id, domain_id in session.execute(select(PartyDomain.party_id, PartyDomain.domain_id)):
        domains[party_id].add(domain_id)
    return Audience(
        members=members - refusing,
        beside={person: member for person, member in session.execute(works_for) if member in members} if agreed else {},
        refusing=refusing,
        without_tenders=frozenset(each for each, agrees in consents(session, Purpose.TENDERS).items() if not agrees),
        domains={party_id: frozenset(found) for party_id, found in domains.items()},
    )


def people(session: Session, on: date, chosen: Audience) -> dict[int, Reader]:
    """Who opens the letter of each reader: in a company whoever is there for its communication."""
    found = readers(session, on, _ADDRESSED_TO, chosen.members)
    if not chosen.beside:
        return found
    ids = {*chosen.beside, *chosen.beside.values()}
    parties = {party.id: party for party in session.scalars(select(Party).where(Party.id.in_(ids)))}
    mailboxes, home = Mailboxes(session, on, ids), country_of(association_sheet(session).address)
    for person_id, member_id in chosen.beside.items():
        person = parties[person_id]
        found[person_id] = reader_of(
            person,
            number="",
            email=mailboxes.of_person(person_id, person.email, member_id),
            people=(),
            postal=None,
            home=home,
            organisation=parties[member_id],
        )
    return found

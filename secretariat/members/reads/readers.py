"""Who opens what is written to a member, and where it reaches him: one rule for every letter."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from operator import attrgetter

from sqlalchemy import Select, or_, select
from sqlalchemy.orm import Session

from secretariat.association.reads import NoAssociation, association_sheet
from secretariat.base.addresses import PostalAddress, address_lines, country_of, is_usable
from secretariat.base.fields import made_from
from secretariat.members.reads import present_memberships
from secretariat.members.reads.reaching import LETTERS_TO, Mailboxes
from secretariat.members.records import Contact, ContactRole, Membership, Party, PartyAddress
from secretariat.members.rows import Reader
from secretariat.members.rules import AddressKind, Channel, PartyKind, Role
from secretariat.members.rules.facts import SAID_FACTS
from secretariat.store.statements import Query, built_once

DUES_TO = (Role.INVOICING, Role.REPRESENTATIVE, Role.ALTERNATE)
"""Whom an organisation's dues are asked from: the first role that somebody holds."""

_facts_of = attrgetter(*SAID_FACTS)


@dataclass(frozen=True, slots=True, kw_only=True)
class ContactInfo:
    """A contact in one of the roles held in an organisation."""

    role: Role
    name: str
    civility: str
    first_name: str
    last_name: str
    function: str


def readers(
    session: Session,
    on: date,
    roles: Sequence[Role] = LETTERS_TO,
    party_ids: Collection[int] | None = None,
    *,
    contact_ids: Collection[int] = (),
) -> dict[int, Reader]:
    """The readers of these members (all of them) on a day, by party: the first of the roles that somebody holds.

    What is written about money goes to the billing address where there is one. The contacts of ``contact_ids`` read
    for their organisations, at their own e-mail address or none, as long as they are there.
    """
    people, mailboxes = contacts(session, on, party_ids), Mailboxes(session, on, party_ids)
    chosen = {}
    for contact, person in session.execute(_present(on).where(Contact.id.in_(contact_ids))) if contact_ids else ():
        people[contact.organisation_id] = (made_from(ContactInfo, person, role=roles[0], function=contact.function),)
        chosen[contact.organisation_id] = contact.id, contact.email or person.email
    kinds = (AddressKind.POSTAL, *((AddressKind.BILLING,) if Role.INVOICING in roles else ()))
    postal = {
        address.party_id: address
        for kind in kinds
        for address in session.scalars(select(PartyAddress).where(PartyAddress.kind == kind))
    }
    try:
        home = country_of(association_sheet(session).address)
    except NoAssociation:  # members can be imported, and exported, before it is named
        home = "FR"
    query = present_memberships(Party, Membership.number).join(Party, Party.id == Membership.party_id)
    if party_ids is not None:
        query = query.where(Party.id.in_(party_ids))
    found = {
        party.id: reader_of(
            party,
            number=number,
            email=(
                chosen[party.id][1]
                if party.id in chosen
                else mailboxes.of_organisation(party.id, party.email, roles)
                if party.kind is PartyKind.ORGANISATION
                else mailboxes.of_person(party.id, party.email)
            ),
            people=people.get(party.id, ()),
            postal=postal.get(party.id),
            home=home,
            roles=roles,
        )
        for party, number in session.execute(query)
    }
    return found | {each: replace(found[each], contact_id=chosen[each][0]) for each in chosen.keys() & found}


def contacts_named(session: Session, on: date, names: Mapping[int, str]) -> list[int]:
    """The ids of the contacts who bear these names, by the id of their organisation."""
    found = session.execute(_present(on).where(Contact.organisation_id.in_([*filter(names.get, names)])))
    return [contact.id for contact, person in found if person.name == names[contact.organisation_id]]


def _present(on: date) -> Select[Contact, Party]:
    query = select(Contact, Party).join(Party, Party.id == Contact.person_id)
    return query.where(Contact.until.is_(None) | (Contact.until >= on))


def reader_of(
    party: Party,
    *,
    number: str,
    email: str,
    people: Sequence[ContactInfo],
    postal: PartyAddress | None,
    home: str,
    organisation: Party | None = None,
    roles: Sequence[Role] = LETTERS_TO,
) -> Reader:
    """The reader of one member; who sits for an ``organisation`` is written to there."""
    is_organisation = party.kind is PartyKind.ORGANISATION
    person: ContactInfo | Party | None = party
    if is_organisation:
        person = of_role(people, *roles) or (people[0] if people else None)
    civility, first_name, last_name = (person.civility, person.first_name, person.last_name) if person else ("",) * 3
    address = _address(organisation or party, postal, polite_name(civility, first_name, last_name))
    refusal = is_usable(address)
    channel = Channel.PAPER if party.channel is Channel.EMAIL and not email else party.channel
    return Reader(
        party_id=party.id,
        number=number,
        name=party.name,
        sort_key=party.sort_key,
        is_organisation=is_organisation,
        civility=civility,
        first_name=first_name,
        last_name=last_name,
        function=person.function if isinstance(person, ContactInfo) else "",
        representative=person.name if isinstance(person, ContactInfo) else organisation.name if organisation else "",
        channel=channel,
        email=email,
        address=address,
        address_lines=() if refusal is not None else address_lines(address, home),
        address_problem=(
            (refusal.message, dict(refusal.values)) if refusal is not None and channel.is_posted else None
        ),
        facts=_facts_of(party),
    )


def contacts(
    session: Session, on: date, organisation_ids: Collection[int] | None = None
) -> dict[int, tuple[ContactInfo, ...]]:
    """The contacts of every organisation (or of these) that have a role on a day, in their order."""
    query = _contacts(on)
    if organisation_ids is not None:
        query = query.where(Contact.organisation_id.in_(organisation_ids))
    found: dict[int, list[ContactInfo]] = {}
    for organisation_id, role, name, civility, first_name, last_name, function in session.execute(query):
        found.setdefault(organisation_id, []).append(
            ContactInfo(
                role=role,
                name=name,
                civility=civility,
                first_name=first_name,
                last_name=last_name,
                function=function,
            )
        )
    return {key: tuple(value) for key, value in found.items()}


def of_role(people: Sequence[ContactInfo], *roles: Role) -> ContactInfo | None:
    for role in roles:
        for person in people:
            if person.role is role:
                return person
    return None


def name_of(people: Sequence[ContactInfo], *roles: Role) -> str:
    person = of_role(people, *roles)
    return person.name if person else ""


def polite_name(civility: str, first_name: str, last_name: str) -> str:
    """« Madame Claire AUBERT »."""
    return " ".join(part for part in (civility, first_name, last_name.upper()) if part)


def _address(party: Party, postal: PartyAddress | None, person: str) -> PostalAddress:
    """The postal address when there is one, else the seat, to the attention of the person."""
    is_organisation = party.kind is PartyKind.ORGANISATION
    place: Party | PartyAddress = postal or party
    return made_from(
        PostalAddress,
        place,
        name=(postal.name if postal else "") or (party.name if is_organisation else person or party.name),
        attention=(postal.attention if postal else "") or (person if is_organisation else ""),
    )


@built_once
def _contacts(on: date) -> Query:
    return (
        select(
            Contact.organisation_id,
            ContactRole.role,
            Party.name,
            Party.civility,
            Party.first_name,
            Party.last_name,
            Contact.function,
        )
        .join(Party, Party.id == Contact.person_id)
        .join(ContactRole, ContactRole.contact_id == Contact.id)
        .where(
            *(or_(column.is_(None), column <= on) for column in (Contact.since, ContactRole.since)),
            *(or_(column.is_(None), column >= on) for column in (Contact.until, ContactRole.until)),
        )
        .order_by(Contact.organisation_id, Contact.position, Contact.id)
    )

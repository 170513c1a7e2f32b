"""Determine the person and address to which a member's mail goes, by the same rule for every letter."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property
from operator import attrgetter
from typing import NamedTuple

from sqlalchemy import or_, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.postal_addresses import (
    find_address_error,
    format_address_lines,
)
from secretariat.features.members.models import (
    Contact,
    Guardianship,
    HouseholdMember,
    Membership,
    Party,
    PartyAddress,
)
from secretariat.features.members.queries.contacts import select_current_contacts
from secretariat.features.members.queries.family_directory import FamilyDirectory
from secretariat.features.members.queries.member_emails import (
    LETTER_RECIPIENT_ROLES,
    MemberEmailResolver,
)
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.queries.postal_addresses import build_postal_address, load_home_country
from secretariat.features.members.queries.readers import ReaderKind, load_readers
from secretariat.features.members.queries.role_holders import ContactInfo, find_contact_by_role, load_role_holders
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.field_definitions import TEMPLATE_FACTS
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind, PartyKind

_get_template_fields = attrgetter(*TEMPLATE_FACTS)


class _ContactChoice(NamedTuple):
    """Hold the person addressed at an organisation, and the e-mail address to use."""

    person: ContactInfo | None
    email: str
    chosen_contact_id: int | None = None  # None if the person was found by her role


class AddressBook:
    """Tell who reads a party's mail on a date, and at which addresses (docs/design/members.md#families).

    ``party_ids`` limits what is loaded, and ``kind`` and ``contact_ids`` are as in ``load_addressees``.
    """

    def __init__(
        self,
        session: Session,
        on: date,
        party_ids: Collection[int] | None = None,
        *,
        kind: ReaderKind = ReaderKind.ANYBODY,
        contact_ids: Collection[int] = (),
    ) -> None:
        self._session = session
        self._on = on
        self._refusals = load_readers(session, on, kind, party_ids).refusals
        self._home_country = load_home_country(session)
        self._role_holders = load_role_holders(session, on, party_ids)
        self._emails = MemberEmailResolver(session, on, party_ids)
        self._addresses = {(row.party_id, row.kind): row for row in session.scalars(select(PartyAddress))}

        self._chosen_contacts: dict[int, tuple[Contact, Party]] = {}
        if contact_ids:
            rows = session.execute(select_current_contacts(on).where(Contact.id.in_(contact_ids)))
            self._chosen_contacts = {contact.organisation_id: (contact, person) for contact, person in rows}

    def find_reader(
        self,
        party: Party,
        roles: Sequence[ContactRoleKind] = LETTER_RECIPIENT_ROLES,
        *,
        number: str = "",
        employer: Party | None = None,
        given_email: str = "",
        is_email_final: bool = False,
        is_private: bool = False,
    ) -> MemberAddressee:
        """Return the reader and the addresses for any letter, e-mail, label, invoice, receipt or voters' file.

        Args:
            roles: Contact roles in order of preference. With the invoicing role, a billing address takes precedence.
            employer: The organisation at which a person is written to.
            given_email: An address that the person gave for this occasion, such as an event.
            is_email_final: Write to the person at ``given_email`` or by post, and to nobody else.
            is_private: Never use a relative's address for an adult.
        """
        reader = self._find_addresses(party, roles, number, employer, given_email, is_email_final=is_email_final)
        if refusal := self._refusals.get(party.id):
            return replace(reader, refusal=refusal)
        if is_email_final or employer or party.kind is PartyKind.ORGANISATION:
            return reader

        routed = self._families.route(reader)
        is_child = routed.family is not None and bool(routed.family.children)
        if is_private and not is_child:
            return reader
        return routed

    def _find_addresses(
        self,
        party: Party,
        roles: Sequence[ContactRoleKind],
        number: str,
        employer: Party | None,
        given_email: str,
        *,
        is_email_final: bool,
    ) -> MemberAddressee:
        place = employer or party
        postal = self._addresses.get((place.id, AddressKind.POSTAL))
        if ContactRoleKind.INVOICING in roles:
            postal = self._addresses.get((place.id, AddressKind.BILLING), postal)

        if is_email_final:
            person = party if party.kind is PartyKind.PERSON else None
            return _build_addressee(party, person, number, given_email, postal, self._home_country, employer)

        if party.kind is PartyKind.ORGANISATION:
            contact, email, contact_id = self._find_contact(party, roles)
            reader = _build_addressee(
                party, contact, number, given_email or email, postal, self._home_country, employer
            )
            return replace(reader, contact_id=contact_id) if contact_id else reader

        if employer and self._emails.has_left_address(party.id, given_email, employer.id):
            given_email = ""
        email = given_email or self._emails.get_person_email(party.id, party.email, employer.id if employer else None)
        return _build_addressee(party, party, number, email, postal, self._home_country, employer)

    def _find_contact(self, party: Party, roles: Sequence[ContactRoleKind]) -> _ContactChoice:
        if party.id in self._chosen_contacts:
            contact, person = self._chosen_contacts[party.id]
            info = copy_fields(ContactInfo, person, person_id=person.id, role=roles[0], function=contact.function)
            return _ContactChoice(info, contact.email or person.email, contact.id)

        holders = self._role_holders.get(party.id, ())
        people = [holder for holder in holders if self._emails.is_contact(holder.person_id, party.id)]
        holder = find_contact_by_role(people, *roles) or next(iter(people), None)
        return _ContactChoice(holder, self._emails.get_organisation_email(party.id, party.email, roles))

    @cached_property
    def _families(self) -> FamilyDirectory:
        return FamilyDirectory(self._session, self._on)


def load_addressees(
    session: Session,
    on: date,
    roles: Sequence[ContactRoleKind] = LETTER_RECIPIENT_ROLES,
    party_ids: Collection[int] | None = None,
    *,
    kind: ReaderKind = ReaderKind.ANYBODY,
    contact_ids: Collection[int] = (),
    is_private: bool = False,
    with_non_members: bool = False,
) -> dict[int, MemberAddressee]:
    """Load the addressee of all members, or of ``party_ids``, on a date, by party id.

    Args:
        roles: Contact roles in order of preference. With the invoicing role, a billing address takes precedence.
        kind: Those whom it refuses are loaded with a ``refusal``, since an invoice or an export still names them.
        contact_ids: Contacts to use for their organisations unless they have left, at their own e-mail address or none.
        is_private: Write to each adult alone, and never at a relative's address.
        with_non_members: Also load those of ``party_ids`` who never were members; they have no number.
    """
    book = AddressBook(session, on, party_ids, kind=kind, contact_ids=contact_ids)

    query = select_current_memberships(Party, Membership.number).join(Party, Party.id == Membership.party_id)
    if party_ids is not None:
        query = query.where(Party.id.in_(party_ids))
    parties: list[tuple[Party, str]] = [(party, number) for party, number in session.execute(query)]

    if with_non_members and party_ids:
        other_ids = set(party_ids) - {party.id for party, _number in parties}
        if other_ids:
            parties += [(party, "") for party in session.scalars(select(Party).where(Party.id.in_(other_ids)))]

    return {party.id: book.find_reader(party, roles, number=number, is_private=is_private) for party, number in parties}


def load_ids_reached_elsewhere(session: Session, on: date) -> set[int]:
    """Load the ids of the parties without e-mail or main address whose mail goes to a relative or a postal address."""
    links = (HouseholdMember.party_id, Guardianship.minor_id, PartyAddress.party_id)
    query = select(Party).where(
        Party.email == "",
        (Party.postcode == "") | (Party.city == ""),
        or_(*(Party.id.in_(select(column)) for column in links)),
    )

    parties = session.scalars(query).all()
    if not parties:
        return set()
    book = AddressBook(session, on)
    readers = (book.find_reader(party) for party in parties)
    return {reader.party_id for reader in readers if reader.email or reader.address_lines}


def _build_addressee(
    party: Party,
    person: ContactInfo | Party | None,
    number: str,
    email: str,
    postal: PartyAddress | None,
    home_country: str,
    organisation: Party | None,
) -> MemberAddressee:
    """Build the addressee of one member. A person representing ``organisation`` is written to at its address."""
    civility = person.civility if person else ""
    first_name = person.first_name if person else ""
    last_name = person.last_name if person else ""
    address = build_postal_address(organisation or party, postal, format_polite_name(civility, first_name, last_name))
    error = find_address_error(address)
    channel = Channel.PAPER if party.channel is Channel.EMAIL and not email else party.channel

    if isinstance(person, ContactInfo):
        representative = person.name
    elif organisation:
        representative = organisation.name
    else:
        representative = ""

    return MemberAddressee(
        party_id=party.id,
        number=number,
        name=party.name,
        sort_key=party.sort_key,
        is_organisation=party.kind is PartyKind.ORGANISATION,
        civility=civility,
        first_name=first_name,
        last_name=last_name,
        function=person.function if isinstance(person, ContactInfo) else "",
        representative=representative,
        channel=channel,
        email=email,
        address=address,
        address_lines=() if error is not None else format_address_lines(address, home_country),
        address_problem=((error.message, dict(error.values)) if error is not None and channel.is_posted else None),
        facts=_get_template_fields(party),
    )


def format_polite_name(civility: str, first_name: str, last_name: str) -> str:
    """Format a person's name for an address, e.g. « Madame Claire AUBERT »."""
    return " ".join(part for part in (civility, first_name, last_name.upper()) if part)

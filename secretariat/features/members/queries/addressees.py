"""Determine the person and address to which a member's mail goes, by the same rule for every letter."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from operator import attrgetter
from typing import Any, NamedTuple

from sqlalchemy import Select, and_, or_, select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.email_validation import has_ascii_local_part
from secretariat.core.field_copying import copy_fields
from secretariat.core.postal_addresses import (
    PostalAddress,
    find_address_error,
    format_address_lines,
    get_address_country,
)
from secretariat.db.statement_cache import Query, cache_statement
from secretariat.features.association.queries import NoAssociationError, load_association_detail
from secretariat.features.members.models import (
    Contact,
    ContactRole,
    Guardianship,
    HouseholdMember,
    Membership,
    Party,
    PartyAddress,
)
from secretariat.features.members.queries.households import load_guardian_ids, load_household_ids, select_deceased_ids
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_adult, is_minor
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.family_mail import (
    NO_FAMILY_CONTACT,
    FamilyContact,
    FamilyMail,
    HomeKey,
    NamedPerson,
    sort_persons,
)
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS, TEMPLATE_FACTS
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind, PartyKind
from secretariat.features.members.rules.name_parsing import is_general_email

LETTER_RECIPIENT_ROLES = (ContactRoleKind.CONVOCATIONS, ContactRoleKind.REPRESENTATIVE, ContactRoleKind.ALTERNATE)
"""Contact roles that receive an organisation's letters, in order of preference."""

DUES_RECIPIENT_ROLES = (ContactRoleKind.INVOICING, ContactRoleKind.REPRESENTATIVE, ContactRoleKind.ALTERNATE)
"""Contact roles that receive an organisation's dues calls, in order of preference."""

_MIN_PARENT_AGE = 16
_get_template_fields = attrgetter(*TEMPLATE_FACTS)
_RELATIVE_COLUMNS = (
    Party.id,
    Party.kind,
    Party.civility,
    Party.first_name,
    Party.last_name,
    Party.born_on,
    Party.is_archived,
    Party.channel,
    Party.email,
    Party.phone,
    Party.mobile,
    Party.extra,
    *(getattr(Party, name) for name in ADDRESS_FACTS if name in Party.__table__.c),
)

# (person id, role held or None, e-mail address), once for each role of each contact.
_People = list[tuple[int, ContactRoleKind | None, str]]


class MemberEmailResolver:
    """Choose members' e-mail addresses from the contacts on a date, loaded once for all or some parties.

    ``own_email`` is always the address on the member's record.
    """

    def __init__(self, session: Session, on: date, party_ids: Collection[int] | None = None) -> None:
        contact = Contact.__table__.c
        role = ContactRole.__table__.c
        person = Party.__table__.c

        is_role_held = and_(
            role.contact_id == contact.id,
            role.since.is_(None) | (role.since <= on),
            role.until.is_(None) | (role.until >= on),
        )
        is_gone = (contact.until < on) | contact.person_id.in_(select_deceased_ids())
        query = (
            select(contact.organisation_id, contact.person_id, role.role, contact.email, person.email)
            .add_columns(is_gone.label("is_gone"), contact.until)
            .join(Party.__table__, person.id == contact.person_id)
            .outerjoin(ContactRole.__table__, is_role_held)
            .where(contact.since.is_(None) | (contact.since <= on))
            .order_by(contact.organisation_id, contact.position, contact.id)
        )
        if party_ids is not None:
            query = query.where(contact.organisation_id.in_(party_ids) | contact.person_id.in_(party_ids))

        self._people: dict[int, _People] = defaultdict(list)
        self._work_emails: dict[int, list[str]] = defaultdict(list)
        self._left_emails: dict[int, set[str]] = defaultdict(set)
        self._deceased_emails: dict[int, set[str]] = defaultdict(set)

        for row in session.execute(query).yield_per(1_000):
            organisation_id, person_id, held_role, work_email, private_email, has_gone, until = row
            if not has_gone:
                self._people[organisation_id].append((person_id, held_role, work_email or private_email))
                if work_email:
                    self._work_emails[person_id].append(work_email)
            elif until is not None and until < on:
                self._left_emails[organisation_id].add(work_email.casefold())
            else:  # a death recorded on the person's own membership does not end the contact
                self._deceased_emails[organisation_id] |= {work_email.casefold(), private_email.casefold()}

    def is_contact(self, person_id: int, organisation_id: int) -> bool:
        """Return whether a person is alive and still a contact of an organisation."""
        return any(id_ == person_id for id_, _role, _email in self._people.get(organisation_id, ()))

    def has_left_address(self, person_id: int, email: str, organisation_id: int) -> bool:
        """Return whether an address belongs to a job that the person no longer has."""
        is_former = email.casefold() in self._left_emails.get(organisation_id, ())
        return is_former and not self.is_contact(person_id, organisation_id)

    def get_organisation_email(
        self, party_id: int, own_email: str, roles: Sequence[ContactRoleKind] = LETTER_RECIPIENT_ROLES
    ) -> str:
        """Return the e-mail of the preferred contact, else of the organisation, else of any contact, else ``""``."""
        people = self._people.get(party_id, [])
        if own_email.casefold() in self._deceased_emails.get(party_id, ()) and not is_general_email(own_email):
            own_email = ""

        preferred = self._find_role_email(people, roles)
        return _find_first_usable((preferred, own_email, *(email for _id, _role, email in people)))

    @staticmethod
    def _find_role_email(people: _People, roles: Sequence[ContactRoleKind]) -> str:
        """Return the e-mail, even an empty one, of the holder of the first of ``roles`` that anybody holds."""
        for wanted in roles:
            for _person_id, role, email in people:
                if role is wanted:
                    return email
        return ""

    def get_person_email(self, party_id: int, own_email: str, organisation_id: int | None = None) -> str:
        """Return a person's e-mail at the given organisation, else ``own_email``, else any other work address."""
        if organisation_id and self.has_left_address(party_id, own_email, organisation_id):
            own_email = ""
        people = [] if organisation_id is None else self._people.get(organisation_id, [])
        organisation_emails = [email for id_, _role, email in people if id_ == party_id]
        return _find_first_usable((*organisation_emails, own_email, *self._work_emails.get(party_id, [])))


def _find_first_usable(addresses: Iterable[str]) -> str:
    return next((address for address in addresses if address and has_ascii_local_part(address)), "")


@dataclass(frozen=True, slots=True, kw_only=True)
class ContactInfo:
    """Hold a contact together with one of its roles in an organisation."""

    person_id: int
    role: ContactRoleKind
    name: str
    civility: str
    first_name: str
    last_name: str
    function: str


class AddressBook:
    """Tell who reads a party's mail on a date, and at which addresses (decision 068).

    ``party_ids`` limits what is loaded, and ``contact_ids`` is as in ``load_addressees``.
    """

    def __init__(
        self, session: Session, on: date, party_ids: Collection[int] | None = None, *, contact_ids: Collection[int] = ()
    ) -> None:
        self._session = session
        self._on = on
        self._home_country = _load_home_country(session)
        self._role_holders = load_role_holders(session, on, party_ids)
        self._emails = MemberEmailResolver(session, on, party_ids)
        self._addresses = {(row.party_id, row.kind): row for row in session.scalars(select(PartyAddress))}

        self._chosen_contacts: dict[int, tuple[Contact, Party]] = {}
        if contact_ids:
            rows = session.execute(_select_current_contacts(on).where(Contact.id.in_(contact_ids)))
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
        reader = _build_addressee(party, party, number, email, postal, self._home_country, employer)

        if employer:
            return reader

        routed = self._families.route(reader)
        is_child = routed.family is not None and bool(routed.family.children)
        if is_private and not is_child:
            return reader
        return routed

    def _find_contact(
        self, party: Party, roles: Sequence[ContactRoleKind]
    ) -> tuple[ContactInfo | None, str, int | None]:
        """Return (the person addressed at an organisation, the e-mail address, the contact's id if it was chosen)."""
        if party.id in self._chosen_contacts:
            contact, person = self._chosen_contacts[party.id]
            info = copy_fields(ContactInfo, person, person_id=person.id, role=roles[0], function=contact.function)
            return info, contact.email or person.email, contact.id

        holders = self._role_holders.get(party.id, ())
        people = [holder for holder in holders if self._emails.is_contact(holder.person_id, party.id)]
        holder = find_contact_by_role(people, *roles) or next(iter(people), None)
        return holder, self._emails.get_organisation_email(party.id, party.email, roles), None

    @cached_property
    def _families(self) -> FamilyDirectory:
        return FamilyDirectory(self._session, self._on)


def load_addressees(
    session: Session,
    on: date,
    roles: Sequence[ContactRoleKind] = LETTER_RECIPIENT_ROLES,
    party_ids: Collection[int] | None = None,
    *,
    contact_ids: Collection[int] = (),
    is_private: bool = False,
    with_non_members: bool = False,
) -> dict[int, MemberAddressee]:
    """Load the addressee of all members, or of ``party_ids``, on a date, by party id.

    Args:
        roles: Contact roles in order of preference. With the invoicing role, a billing address takes precedence.
        contact_ids: Contacts to use for their organisations unless they have left, at their own e-mail address or none.
        is_private: Write to each adult alone, and never at a relative's address.
        with_non_members: Also load those of ``party_ids`` who never were members; they have no number.
    """
    book = AddressBook(session, on, party_ids, contact_ids=contact_ids)

    query = select_current_memberships(Party, Membership.number).join(Party, Party.id == Membership.party_id)
    if party_ids is not None:
        query = query.where(Party.id.in_(party_ids))
    parties: list[tuple[Party, str]] = [(party, number) for party, number in session.execute(query)]

    if with_non_members and party_ids:
        other_ids = set(party_ids) - {party.id for party, _number in parties}
        if other_ids:
            parties += [(party, "") for party in session.scalars(select(Party).where(Party.id.in_(other_ids)))]

    return {party.id: book.find_reader(party, roles, number=number, is_private=is_private) for party, number in parties}


def load_family_contacts(
    session: Session, on: date, emails: MemberEmailResolver | None = None
) -> dict[int, FamilyContact]:
    """Load by party id the relative's e-mail address that a person's mail uses, and the phone of a child's parent."""
    if not session.scalar(select(select(HouseholdMember.id).exists() | select(Guardianship.id).exists())):
        return {}
    return FamilyDirectory(session, on).list_contacts(emails or MemberEmailResolver(session, on))


def load_family_contact(session: Session, party_id: int, on: date) -> FamilyContact:
    """Load what :func:`load_family_contacts` gives for one person."""
    contacts = FamilyDirectory(session, on, party_id).list_contacts(MemberEmailResolver(session, on, [party_id]))
    return contacts.get(party_id, NO_FAMILY_CONTACT)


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


def _load_home_country(session: Session) -> str:
    try:
        return get_address_country(load_association_detail(session).address)
    except NoAssociationError:  # members can be imported and exported before the association is set up
        return "FR"


@dataclass(eq=False)
class _Relative:
    """Hold what a person's own record says; ``email`` and ``street_lines`` are empty if they cannot be used.

    The postal address is built on demand, because the list of members does not need it.
    """

    person: NamedPerson
    born_on: date | None
    is_archived: bool
    channel: Channel
    email: str
    party: Any  # a row of the ``_RELATIVE_COLUMNS``
    postal: PartyAddress | None
    home_country: str

    @cached_property
    def address(self) -> PostalAddress:
        return _build_address(self.party, self.postal, "")

    @cached_property
    def street_lines(self) -> tuple[str, ...]:
        if find_address_error(self.address):
            return ()
        return format_address_lines(replace(self.address, name=""), self.home_country)

    @property
    def second_email(self) -> str:
        return _find_first_usable((str(self.party.extra.get(SECOND_EMAIL.name) or ""),))


class _Readers(NamedTuple):
    """Hold who reads a person's mail, and whose addresses it may use."""

    adults: list[_Relative]
    address_owners: list[_Relative]  # best first


class FamilyDirectory:
    """Apply the rules of households and guardians, for everybody or only for the person ``only_id``."""

    def __init__(self, session: Session, on: date, only_id: int | None = None) -> None:
        self._on = on
        self._home_country = _load_home_country(session)
        self._household_ids = load_household_ids(session)
        self._guardian_ids = load_guardian_ids(session)
        self._living = self._load_living(session, only_id)

        self._by_household: defaultdict[int, list[_Relative]] = defaultdict(list)
        self._wards: defaultdict[int, list[_Relative]] = defaultdict(list)
        for party_id, relative in self._living.items():
            if relative.is_archived:
                continue
            if party_id in self._household_ids:
                self._by_household[self._household_ids[party_id]].append(relative)
            if party_id in self._guardian_ids and self._is_child(relative):
                self._wards[self._guardian_ids[party_id]].append(relative)

    def _load_living(self, session: Session, only_id: int | None) -> dict[int, _Relative]:
        """Load by party id the living persons who are minors, or have a household, a guardian or a ward."""
        links = (HouseholdMember.party_id, Guardianship.minor_id, Guardianship.guardian_id)
        is_concerned = or_(
            Party.born_on > add_months(self._on, -12 * AGE_OF_MAJORITY - 1),
            *(Party.id.in_(select(column)) for column in links),
        )
        # Plain columns: whole records would slow the list of members.
        query = (
            select(*_RELATIVE_COLUMNS, PartyAddress)
            .select_from(Party)
            .outerjoin(PartyAddress, (PartyAddress.party_id == Party.id) & (PartyAddress.kind == AddressKind.POSTAL))
            .where(Party.kind == PartyKind.PERSON, is_concerned, Party.id.not_in(select_deceased_ids()))
        )
        if only_id is not None:
            query = query.where(Party.id.in_(self._list_family_ids(only_id)))

        living = {}
        for party in session.execute(query.order_by(Party.sort_key, Party.id)):
            living[party.id] = _Relative(
                person=NamedPerson(party.id, party.civility, party.first_name, party.last_name or party.name),
                born_on=party.born_on,
                is_archived=party.is_archived,
                channel=party.channel,
                email=_find_first_usable((party.email,)),
                party=party,
                postal=party.PartyAddress,
                home_country=self._home_country,
            )
        return living

    def route(self, addressee: MemberAddressee) -> MemberAddressee:
        """Return a person's addressee with its ``family``, and with a relative's addresses where they apply."""
        subject = self._living.get(addressee.party_id)
        if subject is None:
            return replace(addressee, family=_build_single_family(addressee))

        subject = replace(subject, email=addressee.email)
        readers, address_owners = self._find_readers(subject)
        mailbox = _find_mailbox(address_owners)
        home = next((relative for relative in (*address_owners, subject) if relative.street_lines), subject)
        family = FamilyMail(
            home_key=self._find_home_key(subject, readers),
            members=(subject.person,),
            adults=sort_persons(reader.person for reader in readers),
            street_lines=home.street_lines,
            mailbox_owner_id=None if mailbox is None or mailbox is subject else mailbox.person.party_id,
            second_parent_email=subject.second_email if self._is_child(subject) else "",
        )

        # Mail goes by post if the person or the first reader asked for it, or if there is no mailbox.
        channel = subject.channel
        if channel is Channel.EMAIL and readers:
            channel = readers[0].channel
        if channel is Channel.EMAIL and mailbox is None:
            channel = Channel.PAPER

        is_unchanged = family.is_for_one_adult and home is subject
        error = find_address_error(home.address) if channel.is_posted else None
        return replace(
            addressee,
            family=family,
            channel=channel,
            email=mailbox.email if mailbox else "",
            address=addressee.address if home is subject else home.address,
            address_lines=addressee.address_lines if is_unchanged else family.address_lines,
            address_problem=(error.message, dict(error.values)) if error else None,
        )

    def _find_home_key(self, subject: _Relative, readers: list[_Relative]) -> HomeKey:
        """Return the key of the home of the first reader, else of a housemate's guardian, else of the person."""
        heads = readers or self._list_guardians_with(subject) or [subject]
        head_id = heads[0].person.party_id
        if head_id in self._household_ids:
            return HomeKey(household_id=self._household_ids[head_id])
        return HomeKey(party_id=head_id)

    def find_mailbox_borrowers(self, owner_ids: Collection[int]) -> set[int]:
        """Return the ids of the persons whose e-mails go to the address of one of these parties."""
        borrower_ids = set()
        for party_id, relative in self._living.items():
            mailbox = _find_mailbox(self._find_readers(relative).address_owners)
            if mailbox and mailbox.person.party_id in owner_ids:
                borrower_ids.add(party_id)
        return borrower_ids

    def list_contacts(self, emails: MemberEmailResolver) -> dict[int, FamilyContact]:
        """List by party id how those who are reached through a relative are written to and called."""
        contacts = {}
        for party_id, relative in self._living.items():
            email = emails.get_person_email(party_id, relative.email)
            subject = relative if email == relative.email else replace(relative, email=email)
            readers, address_owners = self._find_readers(subject)

            mailbox = _find_mailbox(address_owners)
            parents = (reader.party for reader in readers if reader is not subject)
            parent = next((party for party in parents if party.mobile or party.phone), None)
            contact = NO_FAMILY_CONTACT
            if mailbox is not None and mailbox is not subject:
                contact = FamilyContact(email=mailbox.email, email_owner=mailbox.party.name)
            if parent is not None:
                contact = contact._replace(phone=parent.mobile or parent.phone, phone_owner=parent.name)
            if contact is not NO_FAMILY_CONTACT:
                contacts[party_id] = contact
        return contacts

    def _list_family_ids(self, party_id: int) -> set[int]:
        """List a person and all who are linked to her by households and guardians, directly or not."""
        family_ids = {party_id}
        while True:
            homes = {self._household_ids.get(id_) for id_ in family_ids}
            linked_ids = {id_ for id_, home in self._household_ids.items() if home in homes}
            for link in self._guardian_ids.items():
                if not family_ids.isdisjoint(link):
                    linked_ids.update(link)
            if linked_ids <= family_ids:
                return family_ids
            family_ids |= linked_ids

    def _find_readers(self, subject: _Relative) -> _Readers:
        guardian = self._living.get(self._guardian_ids.get(subject.person.party_id, 0))
        adults = self._list_adults_with(subject)
        if not self._is_child(subject):
            address_owners = [subject, *adults]
            if guardian is not None and not subject.email and not subject.street_lines:
                address_owners.append(guardian)
            return _Readers([subject], address_owners)

        children = [housemate for housemate in self._list_housemates(subject) if self._is_child(housemate)]
        if guardian is not None:
            wards = self._wards.get(guardian.person.party_id, ())
            address_owners = [guardian, subject, *self._list_adults_with(guardian), *adults, *wards, *children]
            return _Readers([guardian], address_owners)

        parents = [adult for adult in adults if _may_be_parent(adult.born_on, subject.born_on)] or adults
        # A list often gives a child the e-mail address of the parent to write to.
        child_email = subject.email.casefold()
        parents.sort(key=lambda parent: (not parent.email, parent.email.casefold() != child_email))
        email_owners = [parent for parent in parents if child_email and parent.email.casefold() == child_email]
        address_owners = [*email_owners, subject, *parents, *adults, *self._list_guardians_with(subject), *children]
        return _Readers(parents, address_owners)

    def _list_housemates(self, relative: _Relative) -> list[_Relative]:
        household = self._by_household.get(self._household_ids.get(relative.person.party_id, 0), ())
        return [housemate for housemate in household if housemate.person != relative.person]

    def _list_adults_with(self, relative: _Relative) -> list[_Relative]:
        """List the other adults of a person's household."""
        return [housemate for housemate in self._list_housemates(relative) if not self._is_child(housemate)]

    def _list_guardians_with(self, relative: _Relative) -> list[_Relative]:
        """List the guardians of the other children of a person's household."""
        children = filter(self._is_child, self._list_housemates(relative))
        guardian_ids = (self._guardian_ids.get(child.person.party_id, 0) for child in children)
        return [self._living[id_] for id_ in guardian_ids if id_ in self._living]

    def _is_child(self, relative: _Relative) -> bool:
        if relative.person.party_id in self._guardian_ids:
            return not is_adult(relative.born_on, self._on)
        return is_minor(relative.born_on, self._on)


def _build_single_family(addressee: MemberAddressee) -> FamilyMail:
    """Build the family of a person who has no relative on record."""
    person = NamedPerson(addressee.party_id, addressee.civility, addressee.first_name, addressee.last_name)
    return FamilyMail(
        home_key=HomeKey(party_id=person.party_id),
        members=(person,),
        adults=(person,),
        street_lines=addressee.address_lines[1:],  # the first line is the name
    )


def _find_mailbox(address_owners: Sequence[_Relative]) -> _Relative | None:
    """Return the first person with an e-mail address. One who asked for paper reads no e-mail for the others."""
    for relative in address_owners:
        if relative.email and (relative is address_owners[0] or relative.channel is Channel.EMAIL):
            return relative
    return None


def _may_be_parent(born_on: date | None, child_born_on: date | None) -> bool:
    """Return False for an adult who is too young to be anything but the child's brother or sister."""
    return born_on is None or child_born_on is None or child_born_on.year - born_on.year >= _MIN_PARENT_AGE


def find_contact_ids_by_name(session: Session, on: date, names: Mapping[int, str]) -> list[int]:
    """Return the ids of the current contacts that match ``names``, a map of organisation id to person name."""
    organisation_ids = [organisation_id for organisation_id, name in names.items() if name]
    rows = session.execute(_select_current_contacts(on).where(Contact.organisation_id.in_(organisation_ids)))
    return [contact.id for contact, person in rows if person.name == names[contact.organisation_id]]


def load_contact_emails(session: Session, organisation_id: int, on: date) -> dict[int, str]:
    """Load the lower-case e-mail address of each contact who has not left an organisation by a date, by person id."""
    rows = session.execute(_select_current_contacts(on).where(Contact.organisation_id == organisation_id))
    return {person.id: (contact.email or person.email).casefold() for contact, person in rows}


def _select_current_contacts(on: date) -> Select[Contact, Party]:
    query = select(Contact, Party).join(Party, Party.id == Contact.person_id)
    return query.where(Contact.until.is_(None) | (Contact.until >= on), Party.id.not_in(select_deceased_ids()))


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
    address = _build_address(organisation or party, postal, format_polite_name(civility, first_name, last_name))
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


def load_role_holders(
    session: Session, on: date, organisation_ids: Collection[int] | None = None
) -> dict[int, tuple[ContactInfo, ...]]:
    """Load the contacts that hold a role on a date, in display order, by organisation id."""
    query = _select_role_holders(on)
    if organisation_ids is not None:
        query = query.where(Contact.organisation_id.in_(organisation_ids))

    by_organisation: dict[int, list[ContactInfo]] = {}
    for organisation_id, person_id, role, name, civility, first_name, last_name, function in session.execute(query):
        by_organisation.setdefault(organisation_id, []).append(
            ContactInfo(
                person_id=person_id,
                role=role,
                name=name,
                civility=civility,
                first_name=first_name,
                last_name=last_name,
                function=function,
            )
        )
    return {key: tuple(value) for key, value in by_organisation.items()}


def find_contact_by_role(people: Sequence[ContactInfo], *roles: ContactRoleKind) -> ContactInfo | None:
    """Return the contact that holds the first of ``roles`` that anybody holds, or None."""
    for role in roles:
        for person in people:
            if person.role is role:
                return person
    return None


def find_contact_name_by_role(people: Sequence[ContactInfo], *roles: ContactRoleKind) -> str:
    """Return the name of the contact that holds the first of ``roles`` that anybody holds, or ``""``."""
    person = find_contact_by_role(people, *roles)
    return person.name if person else ""


def format_polite_name(civility: str, first_name: str, last_name: str) -> str:
    """Format a person's name for an address, e.g. « Madame Claire AUBERT »."""
    return " ".join(part for part in (civility, first_name, last_name.upper()) if part)


def _build_address(party: Party, postal: PartyAddress | None, person: str) -> PostalAddress:
    """Return the postal address if there is one, else the main address, for the attention of the person."""
    if party.kind is PartyKind.ORGANISATION:
        name = party.name
        attention = person
    else:
        name = person or party.name
        attention = ""
    if postal is not None:
        name = postal.name or name
        attention = postal.attention or attention

    source: Party | PartyAddress = postal or party
    return PostalAddress(
        building=source.building,
        street=source.street,
        locality=source.locality,
        postcode=source.postcode,
        city=source.city,
        country=source.country,
        name=name,
        attention=attention,
    )


@cache_statement
def _select_role_holders(on: date) -> Query:
    return (
        select(
            Contact.organisation_id,
            Contact.person_id,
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

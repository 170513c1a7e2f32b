"""Route a person's mail to the guardian or the adults of the household (docs/design/members.md#families)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property
from typing import Any, NamedTuple

from sqlalchemy import or_, select
from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.core.postal_addresses import (
    PostalAddress,
    find_address_error,
    format_address_lines,
)
from secretariat.features.members.models import (
    Guardianship,
    HouseholdMember,
    Party,
    PartyAddress,
)
from secretariat.features.members.queries.households import load_guardian_ids, load_household_ids, select_deceased_ids
from secretariat.features.members.queries.member_emails import (
    MemberEmailResolver,
    find_first_usable_email,
)
from secretariat.features.members.queries.postal_addresses import build_postal_address, load_home_country
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.age import AGE_OF_MAJORITY, is_adult, is_minor
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.families import Place, build_place
from secretariat.features.members.rules.family_mail import (
    NO_FAMILY_CONTACT,
    FamilyContact,
    FamilyMail,
    HomeKey,
    NamedPerson,
    sort_persons,
)
from secretariat.features.members.rules.field_definitions import ADDRESS_FACTS
from secretariat.features.members.rules.members import AddressKind, Channel, PartyKind

_MIN_PARENT_AGE = 16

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
        return build_postal_address(self.party, self.postal, "")

    @cached_property
    def street_lines(self) -> tuple[str, ...]:
        if find_address_error(self.address):
            return ()
        return format_address_lines(replace(self.address, name=""), self.home_country)

    @cached_property
    def place(self) -> Place:
        return build_place(self.party.street or self.party.locality, self.party.city)

    @property
    def second_email(self) -> str:
        return find_first_usable_email((str(self.party.extra.get(SECOND_EMAIL.name) or ""),))


class _Readers(NamedTuple):
    """Hold who reads a person's mail, and whose addresses it may use."""

    adults: list[_Relative]
    address_owners: list[_Relative]  # best first


class FamilyDirectory:
    """Apply the rules of households and guardians, for everybody or only for the person ``only_id``."""

    def __init__(self, session: Session, on: date, only_id: int | None = None) -> None:
        self._on = on
        self._home_country = load_home_country(session)
        self._household_ids = load_household_ids(session)
        self._guardian_ids = load_guardian_ids(session)
        self._ids_of_guardians = set(self._guardian_ids.values())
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
                email=find_first_usable_email((party.email,)),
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
            home_key=self._find_home_key(subject, readers, self._find_place(home)),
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

    def _find_home_key(self, subject: _Relative, readers: list[_Relative], place: Place) -> HomeKey:
        """Return the key of the home of the first reader, else of a housemate's guardian, else of the person."""
        head, *_others = readers or self._list_guardians_with(subject) or [subject]
        head_id = head.person.party_id
        if head_id in self._household_ids:
            return HomeKey(household_id=self._household_ids[head_id], place=place)
        return HomeKey(party_id=head_id, place=place)

    def find_housemate_ids(self, party_id: int) -> set[int]:
        """Return the ids of the relatives who live with a person, be they in her household or not."""
        subject = self._living.get(party_id)
        if subject is None:
            return set()
        return {id_ for id_, other in self._living.items() if id_ != party_id and self._live_together(subject, other)}

    def find_account_sharer_ids(self, party_id: int) -> set[int]:
        """Return the ids of a party and of the relatives whose money is shown with hers.

        A child goes with her guardian. Whoever might live in either of two homes shares with neither.
        """
        subject = self._living.get(party_id)
        if subject is None:
            return {party_id}

        payers = {id_: self._find_payer(relative) for id_, relative in self._living.items()}
        homes = {
            payer: {other for other in payers.values() if self._pay_together(payer, other)} for payer in payers.values()
        }
        return {id_ for id_, payer in payers.items() if homes[payer] == homes[payers[party_id]]}

    def live_apart(self, party_id: int | None, other_ids: Collection[int]) -> bool:
        """Return whether a party is in the household of some others, but has her account with none of them."""
        subject = self._living.get(party_id or 0)
        household_id = self._household_ids.get(party_id or 0)
        if subject is None or household_id is None:
            return False

        relative_ids = [id_ for id_ in other_ids if self._household_ids.get(id_) == household_id]
        payers = [self._find_payer(self._living[id_]) for id_ in relative_ids if id_ in self._living]
        return bool(payers) and not any(self._pay_together(self._find_payer(subject), payer) for payer in payers)

    def _find_payer(self, relative: _Relative) -> _Relative:
        guardian = self._find_guardian(relative)
        return guardian if guardian is not None and self._is_child(relative) else relative

    def _pay_together(self, first: _Relative, second: _Relative) -> bool:
        """Return whether two payers have one household and one home."""
        if first is second:
            return True
        household_id = self._household_ids.get(first.person.party_id)
        if household_id is None or household_id != self._household_ids.get(second.person.party_id):
            return False

        # A guardian without an address is written to at her child's, which may be the other parent's.
        are_guardians = self._ids_of_guardians.issuperset((first.person.party_id, second.person.party_id))
        if are_guardians and not (first.place.street and second.place.street):
            return False
        return self._live_together(first, second)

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
            # A list often gives the parent's phone on the line of one child only.
            phone_owners = (*readers, *address_owners) if self._is_child(subject) else ()
            parent = next((owner.party for owner in phone_owners if owner.party.mobile or owner.party.phone), None)
            contact = NO_FAMILY_CONTACT
            if mailbox is not None and mailbox is not subject:
                contact = FamilyContact(email=mailbox.email, email_owner=mailbox.party.name)
            if parent is not None and parent is not subject.party:
                contact = contact._replace(phone=parent.mobile or parent.phone, phone_owner=parent.name)
            if contact is not NO_FAMILY_CONTACT:
                contacts[party_id] = contact
        return contacts

    def find_parent_to_call(self, party_id: int) -> tuple[str, str] | None:
        """Return the name of a child's parent and the phone at which to try her, or None if no parent is known.

        As in the list of members, that phone may be on the record of the child or of a sibling. It may be empty.
        A child who has come of age keeps her guardian's phone until she has one.
        """
        subject = self._living.get(party_id)
        if subject is None:
            return None
        if not self._is_child(subject):
            guardian = self._find_guardian(subject)
            if guardian is None or subject.party.mobile or subject.party.phone:
                return None
            guardian_phone = guardian.party.mobile or guardian.party.phone
            return (guardian.party.name, guardian_phone) if guardian_phone else None

        readers, address_owners = self._find_readers(subject)
        if not readers:
            return None

        for owner in (*readers, *address_owners):
            if phone := owner.party.mobile or owner.party.phone:
                parent = readers[0] if self._is_child(owner) else owner
                return parent.party.name, phone
        return readers[0].party.name, ""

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
        guardian = self._find_guardian(subject)
        adults = self._list_adults_with(subject)
        if not self._is_child(subject):
            address_owners = [subject, *adults]
            if guardian is not None and not subject.email and not subject.street_lines:
                address_owners.append(guardian)
            return _Readers([subject], address_owners)

        children = [housemate for housemate in self._list_housemates(subject) if self._is_child(housemate)]
        if guardian is not None:
            wards = self._wards.get(guardian.person.party_id, ())
            # The child may live with her other parent, who must not get the guardian's mail.
            others = [housemate for housemate in (*adults, *children) if self._live_together(guardian, housemate)]
            other_adults = [housemate for housemate in others if housemate in adults]
            address_owners = [guardian, subject, *self._list_adults_with(guardian), *other_adults, *wards, *others]
            return _Readers([guardian], address_owners)

        parents = [adult for adult in adults if _may_be_parent(adult.born_on, subject.born_on)] or adults
        # A list often gives a child the e-mail address of the parent to write to.
        child_email = subject.email.casefold()
        parents.sort(key=lambda parent: (not parent.email, parent.email.casefold() != child_email))
        email_owners = [parent for parent in parents if child_email and parent.email.casefold() == child_email]
        address_owners = [*email_owners, subject, *parents, *adults, *self._list_guardians_with(subject), *children]
        return _Readers(parents, address_owners)

    def _find_guardian(self, relative: _Relative) -> _Relative | None:
        guardian_id = self._guardian_ids.get(relative.person.party_id)
        return None if guardian_id is None else self._living.get(guardian_id)

    def _list_household(self, relative: _Relative) -> list[_Relative]:
        """List the other persons of a person's household, wherever they live."""
        household_id = self._household_ids.get(relative.person.party_id)
        if household_id is None:
            return []
        household = self._by_household.get(household_id, ())
        return [other for other in household if other.person != relative.person]

    def _list_housemates(self, relative: _Relative) -> list[_Relative]:
        """List the other persons of a person's household who live with her."""
        return [other for other in self._list_household(relative) if self._live_together(relative, other)]

    def _live_together(self, first: _Relative, second: _Relative) -> bool:
        """Return whether two relatives have one home. Two guardians do only if their addresses say so."""
        place = self._find_place(first)
        other_place = self._find_place(second)
        if place.street != other_place.street or not place.may_be_in_town_of(other_place):
            return False
        return bool(place.street) or not self._have_different_guardians(first, second)

    def _find_place(self, relative: _Relative) -> Place:
        """Return where a person lives. Without a street, that is at the single address of her nearest relatives."""
        if relative.place.street:
            return relative.place

        guardian = self._find_guardian(relative)
        wards = self._wards.get((guardian or relative).person.party_id, ())
        household = self._list_household(relative)
        other_homes = {other.place for other in household if self._have_different_guardians(relative, other)}
        housemates = [other for other in household if other.place not in other_homes]

        for group in ([guardian] if guardian else [], wards, housemates):
            places = {other.place for other in group if other.place.street}
            places = set(filter(relative.place.may_be_in_town_of, places))
            if places:
                return places.pop() if len(places) == 1 else relative.place
        return relative.place

    def _have_different_guardians(self, *relatives: _Relative) -> bool:
        """Return whether persons have, or are, different guardians."""
        party_ids = [relative.person.party_id for relative in relatives]
        guardian_ids = {self._guardian_ids.get(party_id, party_id) for party_id in party_ids}
        return len(guardian_ids & self._ids_of_guardians) > 1

    def _list_adults_with(self, relative: _Relative) -> list[_Relative]:
        """List the other adults of a person's home."""
        return [housemate for housemate in self._list_housemates(relative) if not self._is_child(housemate)]

    def _list_guardians_with(self, relative: _Relative) -> list[_Relative]:
        """List the guardians of the other children of a person's home."""
        children = filter(self._is_child, self._list_housemates(relative))
        return [guardian for guardian in map(self._find_guardian, children) if guardian is not None]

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

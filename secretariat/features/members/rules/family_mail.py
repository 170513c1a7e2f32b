"""Name the adults to whom the mail of a household or of a minor is addressed (docs/design/members.md#families)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import normalize
from secretariat.features.members.rules.families import Place


class NamedPerson(NamedTuple):
    party_id: int
    civility: str
    first_name: str
    last_name: str


class HomeKey(NamedTuple):
    """Identify a home by its household or, without one, by the person who heads it. A household may have two places."""

    household_id: int | None = None
    party_id: int | None = None
    place: Place = Place()


class FamilyMail(Struct, frozen=True, kw_only=True):
    """Describe who reads the mail of one or several persons.

    Attributes:
        home_key: Equal for the persons whose letters go in one envelope.
        members: The persons whom the mail concerns.
        adults: The persons addressed and greeted; empty for a minor of whom no adult is known.
        street_lines: The postal address below the name; empty if there is no usable one.
        mailbox_owner_id: The relative whose e-mail address is used, if any.
        second_parent_email: Where a copy of a child's news and convocations goes, if anywhere.
    """

    home_key: HomeKey
    members: tuple[NamedPerson, ...]
    adults: tuple[NamedPerson, ...]
    street_lines: tuple[str, ...] = ()
    mailbox_owner_id: int | None = None
    second_parent_email: str = ""

    @property
    def is_for_one_adult(self) -> bool:
        """Return whether the mail concerns one adult, who is addressed as anybody else is."""
        return len(self.members) == 1 and self.adults == self.members

    @property
    def children(self) -> tuple[NamedPerson, ...]:
        return tuple(member for member in self.members if member not in self.adults)

    @property
    def name(self) -> str:
        """Return the name on the envelope, such as « Jean-Pierre et Monique BARBIER »."""
        if not self.adults:
            return _("{name} family", name=self.members[0].last_name.upper())
        names = format_joint_names(adult._replace(last_name=adult.last_name.upper()) for adult in self.adults)
        return f"{self.adults[0].civility} {names}".strip() if len(self.adults) == 1 else names

    @property
    def address_lines(self) -> tuple[str, ...]:
        return (self.name, *self.street_lines) if self.street_lines else ()

    @property
    def party_ids(self) -> set[int]:
        """Return the ids of all the persons whose name or e-mail address the mail shows."""
        party_ids = {person.party_id for person in (*self.members, *self.adults)}
        if self.mailbox_owner_id:
            party_ids.add(self.mailbox_owner_id)
        return party_ids


def join_family_mail(families: Sequence[FamilyMail]) -> FamilyMail:
    """Return the one mail that replaces several. It goes to the postal address of an adult member if there is one."""
    with_address = [family for family in families if family.street_lines] or families
    first = min(with_address, key=lambda family: bool(family.children))
    mailbox_owner_ids = [family.mailbox_owner_id for family in families if family.mailbox_owner_id]
    return FamilyMail(
        home_key=first.home_key,
        members=sort_persons(member for family in families for member in family.members),
        adults=sort_persons(adult for family in families for adult in family.adults),
        street_lines=first.street_lines,
        mailbox_owner_id=mailbox_owner_ids[0] if mailbox_owner_ids else None,
    )


def sort_persons(persons: Iterable[NamedPerson]) -> tuple[NamedPerson, ...]:
    """Return the distinct persons by family name, then first name."""
    return tuple(
        sorted(set(persons), key=lambda person: (normalize(person.last_name), normalize(person.first_name), person))
    )


def format_joint_names(persons: Iterable[NamedPerson]) -> str:
    """Join sorted names: « Hugo et Léa Chevalier » for one family name, else « Patrick Lemoine et Brigitte Morel »."""
    persons = list(persons)
    if len({normalize(person.last_name) for person in persons}) == 1 and all(person.first_name for person in persons):
        return f"{format_list([person.first_name for person in persons])} {persons[0].last_name}"
    return format_list([f"{person.first_name} {person.last_name}".strip() for person in persons])


class FamilyContact(NamedTuple):
    """Hold the relative's e-mail address that a person's mail uses, and the phone of a child's parent.

    Each comes with its owner's name. ``email`` is empty if the mail goes to the person's own address.
    """

    email: str = ""
    email_owner: str = ""
    phone: str = ""
    phone_owner: str = ""


NO_FAMILY_CONTACT = FamilyContact()


def format_guardian_name(civility: str, first_name: str, name: str) -> str:
    """Return a guardian's display ``name``, with her title if no first name is known: « Mme Blanchard »."""
    return name if first_name else f"{civility} {name}".strip()

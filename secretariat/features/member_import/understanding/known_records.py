"""Hold as plain values what the association's file knows, with which the lines of a list are compared."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from secretariat.core.structs import Struct
from secretariat.features.association.rules import Territory
from secretariat.features.members.commands import NewConsent
from secretariat.features.members.rows import FormerIdentities
from secretariat.features.members.rules.company_groups import GroupNameIndex
from secretariat.features.members.rules.extra_fields import ExtraField
from secretariat.features.members.rules.families import Resident
from secretariat.features.members.rules.family_mail import FamilyContact
from secretariat.features.members.rules.members import PartyKind, State


class ManualEdits(NamedTuple):
    """The manual edits of one field, oldest first: the values replaced and the values typed."""

    replaced: list[Any]
    typed: list[Any]


ManualEditsByParty = Mapping[int, Mapping[str, ManualEdits]]


class MemberIdentity(NamedTuple):
    """The fields that distinguish one member from the others, with her state and the rate on her record."""

    id: int
    kind: PartyKind
    name: str
    folded_name: str
    siret: str
    ridet: str
    email: str
    phone: str
    mobile: str
    street: str
    postcode: str
    city: str
    born_on: date | None
    number: str
    state: State
    rate: str
    former_names: Sequence[str]
    former_emails: Sequence[str]
    former_numbers: Sequence[str]
    family_emails: Sequence[str] = ()  # the relative's address that her mail uses, which a list may give her
    contact_emails: Sequence[str] = ()  # those of an organisation's contacts


class KnownContact(NamedTuple):
    """A contact of an organisation. ``folded_name`` is the person's, and ``until`` is None while she is there."""

    organisation_id: int
    organisation_name: str
    person_id: int
    folded_name: str
    email: str
    own_email: str
    until: date | None


class KnownMembers(Struct, frozen=True, kw_only=True):
    """The members before an import, and what was decided about them.

    Attributes:
        family_contacts: By party id, the relative's e-mail address and phone that a member's mail uses.
        consents: The consents and refusals, by party id.
        merged_numbers: The number of the surviving record, by the number of each record that a merge absorbed.
        deleted_names: The name keys of the deleted members.
        previous_matches: The party id that the user chose for lines of earlier imports, or ``SKIPPED_LINE``, by hash.
        undecided_keys: The keys of the possible duplicates that the last import of this file left undecided.
        groups: The companies that a line may name as its group; None if the list has no such column.
        season_starts_on: The first day of the running season.
    """

    identities: Sequence[MemberIdentity]
    former: FormerIdentities
    contacts: Sequence[KnownContact]
    family_contacts: Mapping[int, FamilyContact]
    consents: Mapping[int, Sequence[NewConsent]]
    merged_numbers: Mapping[str, str]
    deleted_names: Collection[str]
    previous_matches: Mapping[str, int]
    undecided_keys: Collection[int]
    groups: GroupNameIndex | None
    custom_fields: Sequence[ExtraField]
    territory: Territory
    season_starts_on: date


class KnownPerson(Resident, frozen=True, kw_only=True):
    """A stored person, member or not. She is not ``is_current`` once archived or merged into another record."""

    civility: str
    second_email: str
    is_current: bool


class KnownFamilies(Struct, frozen=True, kw_only=True):
    """The persons by party id, the party ids of each household, and the guardian's id by that of each child.

    ``household_rates`` are the names of the rates that a household owes once.
    """

    persons: Mapping[int, KnownPerson]
    households: Collection[Sequence[int]]
    guardian_ids: Mapping[int, int]
    household_rates: Collection[str]

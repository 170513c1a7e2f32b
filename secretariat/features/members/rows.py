"""Define the read-only member data used by screens, documents and other features."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any, NamedTuple

import msgspec

from secretariat.core.i18n import Reason, _
from secretariat.core.postal_addresses import PostalAddress
from secretariat.core.structs import Struct
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.members.card_content import CardStyle
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import ExtraField, format_extra_value
from secretariat.features.members.rules.family_mail import FamilyMail
from secretariat.features.members.rules.field_definitions import AddressFacts, PartyFacts, PersonFacts
from secretariat.features.members.rules.filter_criteria import Criterion
from secretariat.features.members.rules.members import AddressKind, Channel, ContactRoleKind, PartyKind, Purpose, State
from secretariat.features.members.rules.sizes import SizeMeasure


class CompanyGroup(NamedTuple):
    """Identify a group by the party at its head."""

    id: int
    name: str


class CategoryRow(Struct, frozen=True, kw_only=True):
    """Hold a category and its number of memberships."""

    id: int
    version: int
    name: str
    position: int
    is_voting: bool
    is_honorary: bool
    votes: int
    is_per_household: bool
    used_count: int


class CollegeRow(Struct, frozen=True, kw_only=True):
    """Hold a college and its number of memberships."""

    id: int
    version: int
    name: str
    position: int
    weight: str
    used_count: int


class CustomFieldRow(ExtraField, frozen=True, kw_only=True):
    """Hold a custom field and the number of records that use it."""

    id: int
    version: int
    position: int
    used_count: int


class DomainRow(Struct, frozen=True, kw_only=True):
    """Hold a domain of competence and the number of parties tagged with it."""

    id: int
    name: str
    used_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ContactRow(PersonFacts):
    """Hold a contact of an organisation, with the ``roles`` held on the requested date.

    ``email`` is the address used in the organisation, or else the person's own.
    """

    id: int
    version: int
    organisation_id: int
    person_id: int
    name: str
    function: str
    roles: tuple[ContactRoleKind, ...]
    position: int
    since: date | None
    until: date | None

    def is_present(self, on: date) -> bool:
        """Return whether the contact has not left the organisation by a date."""
        return self.until is None or self.until >= on


class AddressRow(AddressFacts, frozen=True, kw_only=True):
    """Hold a postal or billing address in addition to the main address."""

    id: int
    kind: AddressKind


class MemberHeadcountRow(Struct, frozen=True, kw_only=True):
    id: int
    counted_on: date
    count: int


class StateRow(Struct, frozen=True, kw_only=True):
    """Hold one state change of a membership."""

    state: State
    since: date
    decided_by: str
    reason: str


class CurrentMembershipRow(Struct, frozen=True, kw_only=True):
    """Hold the number, state and joining date of a party's latest membership."""

    party_id: int
    number: str
    state: State
    joined_on: date | None


class MembershipRow(Struct, frozen=True, kw_only=True):
    """Hold a period of membership. A party's latest period is its current one."""

    id: int
    version: int
    number: str
    category_id: int
    category: str
    college_id: int | None
    college: str
    joined_on: date | None
    left_on: date | None
    admitted_by: str
    admitted_on: date | None
    state: State
    state_since: date | None
    states: tuple[StateRow, ...]

    @property
    def scheduled_state(self) -> StateRow | None:
        """Return the state change scheduled for a future date, or None."""
        if not self.states or self.state_since is None:
            return None
        latest = self.states[0]  # the states are ordered latest first
        return latest if latest.since > self.state_since else None


class ConsentRow(Struct, frozen=True, kw_only=True):
    id: int
    purpose: str
    wording: str
    given_on: date
    withdrawn_on: date | None
    is_undated: bool = False


class RelativeRow(Struct, frozen=True, kw_only=True):
    """Hold a person of a member's household, a guardian or a child. ``phone`` is the mobile number if there is one."""

    party_id: int
    version: int
    name: str
    first_name: str
    last_name: str
    email: str
    phone: str
    is_member: bool
    is_minor: bool


class ProposedFamily(Struct, frozen=True, kw_only=True):
    """Hold the persons who seem to be one family. ``names`` are in alphabetical order, unlike ``party_ids``."""

    party_ids: tuple[int, ...]
    names: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberDetail(PartyFacts):
    """Hold a member's full record, as the editor loads it. Dated lists are ordered latest first.

    ``memberships`` begins with the current one and is empty for a person who is only a contact. ``household`` lists
    the other persons who live there. ``guardian`` and ``wards`` leave out children who have turned 18.
    """

    id: int
    version: int
    kind: PartyKind
    is_departement_manual: bool
    parent: str
    is_archived: bool
    memberships: tuple[MembershipRow, ...]
    contacts: tuple[ContactRow, ...]
    represents: tuple[ContactRow, ...]
    addresses: tuple[AddressRow, ...]
    headcounts: tuple[MemberHeadcountRow, ...]
    turnovers: tuple[MemberHeadcountRow, ...] = ()
    domains: tuple[str, ...]
    consents: tuple[ConsentRow, ...]
    former_names: tuple[str, ...] = ()
    household: tuple[RelativeRow, ...] = ()
    guardian: RelativeRow | None = None
    wards: tuple[RelativeRow, ...] = ()
    activity_ids: tuple[int, ...] = ()
    activities: tuple[str, ...] = ()  # their names, in the same order
    discount: Discount | None = None  # None too once its only season is over

    @property
    def membership(self) -> MembershipRow | None:
        """Return the current membership, or None for a party who never was a member."""
        return self.memberships[0] if self.memberships else None

    def get_latest_size(self, measure: SizeMeasure) -> MemberHeadcountRow | None:
        return next(iter(measure.pick(self.headcounts, self.turnovers)), None)

    @property
    def first_housemate(self) -> RelativeRow | None:
        """Return the person by whom forms name the household, or None without a household."""
        return self.household[0] if self.household else None

    @property
    def accepts_image(self) -> bool | None:
        """Return whether the person may appear on published photographs, or None if she has not answered."""
        answers = [consent.withdrawn_on is None for consent in self.consents if consent.purpose == Purpose.IMAGE]
        return any(answers) if answers else None

    @property
    def is_unsubscribed(self) -> bool:
        """Return whether the party refuses news and invitations by e-mail."""
        answers = [consent.withdrawn_on is None for consent in self.consents if consent.purpose == Purpose.NEWSLETTER]
        return bool(answers) and not any(answers)

    def format_extra_fields(self, fields: Sequence[ExtraField]) -> dict[str, str]:
        """Return the filled ones of ``fields`` (e.g. « Parrain ») and the former names as texts, by title."""
        texts = {}
        for field in fields:
            value = self.extra.get(field.name)
            if value not in (None, ""):
                texts[field.title] = format_extra_value(value)

        if self.former_names:
            texts[_("Formerly called")] = ", ".join(self.former_names)
        return texts


class SavedListRow(Struct, frozen=True, kw_only=True):
    """Hold a named member filter."""

    id: int
    version: int
    name: str
    criteria: tuple[Criterion, ...]


class DuplicatePairRow(Struct, frozen=True, kw_only=True):
    """Hold two members that are probably duplicates."""

    one_id: int
    other_id: int
    name: str
    other: str
    number: str
    other_number: str


class MemberAddressee(Struct, frozen=True, kw_only=True):
    """Hold the person and address to which a member's mail goes.

    The fields from ``civility`` to ``function`` describe the person and are empty if an organisation has no contact.
    ``address_problem`` explains why ``channel`` cannot be used; ``facts`` are the values of ``TEMPLATE_FACTS``.
    """

    party_id: int
    number: str
    name: str
    sort_key: str
    is_organisation: bool
    civility: str
    first_name: str
    last_name: str
    function: str
    representative: str
    channel: Channel
    email: str
    address: PostalAddress
    address_lines: tuple[str, ...]
    address_problem: Reason | None
    facts: tuple[Any, ...] = ()
    contact_id: int | None = None  # set if the user chose this contact
    family: FamilyMail | None = None  # set for a person who is written to at home
    refusal: Reason | None = None  # why ``load_readers`` forbids writing to this party


class SimilarRow(Struct, frozen=True, kw_only=True):
    """Hold a member that resembles the one being entered. ``score`` is 100 if an identifier is equal."""

    party_id: int
    number: str
    name: str
    postcode: str
    city: str
    score: int


class BulkLine(Struct, frozen=True, kw_only=True):
    """Describe a bulk change to one field: its label, the new value as shown and the members affected."""

    field: str
    label: str
    value: str
    changed_count: int
    same_count: int


class AdmissionSummary(Struct, frozen=True, kw_only=True):
    """Preview an admission by counting candidates admitted, missing decisions filled in and existing ones.

    ``refused`` names the members who cannot be admitted.
    """

    admitted_count: int
    completed_count: int
    known_count: int
    refused: tuple[str, ...]

    @property
    def changed_count(self) -> int:
        return self.admitted_count + self.completed_count


class BulkSummary(Struct, frozen=True, kw_only=True):
    """Preview a bulk change."""

    member_count: int
    changed_count: int
    lines: tuple[BulkLine, ...]


class CardRow(Struct, frozen=True, kw_only=True):
    """Hold one membership card. ``number`` is as printed: ``0042``, or ``0042-02`` for a contact.

    ``category`` is empty if the association has only one.
    """

    party_id: int
    number: str
    name: str
    holder: str
    category: str
    college: str
    year_label: str
    valid_until: date
    details: tuple[str, ...]  # one line for each chosen field that has a value
    photo: bytes | None


@dataclass(frozen=True, slots=True, kw_only=True)
class CardsDraft:
    """Hold a snapshot of the association and the membership cards to print."""

    association: AssociationDetail
    logo: bytes | None
    style: CardStyle
    year_label: str
    cards: tuple[CardRow, ...]
    field_titles: dict[str, str]  # of all the fields that a card can show, by key
    field_keys: tuple[str, ...]  # of those that it shows


class PayerRow(Struct, frozen=True, kw_only=True):
    """Hold a current or former member for the payer selector; ``people`` are an organisation's contacts."""

    party_id: int
    number: str
    name: str
    sort_key: str
    search_key: str
    people: tuple[str, ...] = ()
    has_left: bool = False
    details: str = ""  # the search key of the rest of the record


class ExistingMember(Struct, kw_only=True):
    """Hold a stored member: ``values`` by field key, contacts, and the figures of each measure by date."""

    party_id: int
    version: int
    membership_version: int
    values: dict[str, Any]
    parent_id: int | None = None
    is_departement_manual: bool = False
    former_names: tuple[str, ...] = ()
    contacts: list[ContactRow] = msgspec.field(default_factory=list)
    sizes: dict[SizeMeasure, dict[date, int]] = msgspec.field(default_factory=dict)


TextsByParty = Mapping[int, tuple[str, ...]]


class FormerIdentities(Struct, frozen=True, kw_only=True):
    """Hold former values as they were written, by the id of the current party; a party with none has no key.

    A value that is now on any party's record is left out, since it identifies that party. Only the former names shown
    on a record are always listed. Two parties may have had the same value. ``emails`` includes second addresses.
    """

    names: TextsByParty
    emails: TextsByParty
    numbers: TextsByParty

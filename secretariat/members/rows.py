"""What screens, papers and other features read of members."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import Any

from secretariat.association.rows import AssociationSheet
from secretariat.base.addresses import PostalAddress
from secretariat.base.fields import made_from
from secretariat.base.i18n import Reason, _
from secretariat.members.rules import AddressKind, Channel, PartyKind, Role, State
from secretariat.members.rules.criteria import Criterion
from secretariat.members.rules.extra import ExtraField, extra_text, extra_title
from secretariat.members.rules.facts import AddressFacts, PartyFacts, PersonFacts


@dataclass(frozen=True, slots=True, kw_only=True)
class CategoryRow:
    """A category, with how many memberships stand in it."""

    id: int
    version: int
    name: str
    position: int
    is_voting: bool
    is_honorary: bool
    votes: int
    used_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class CollegeRow:
    """A college, with how many memberships stand in it."""

    id: int
    version: int
    name: str
    position: int
    weight: str
    used_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class OwnFieldRow(ExtraField):
    """A field of the association's own, with how many records hold it."""

    id: int
    version: int
    position: int
    used_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class DomainRow:
    """A domain of competence, with how many parties carry it."""

    id: int
    name: str
    used_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ContactRow(PersonFacts):
    """A person in an organisation; ``roles`` are those held on the day asked for.

    ``email`` is the one used there, otherwise the person's own.
    """

    id: int
    version: int
    organisation_id: int
    person_id: int
    name: str
    function: str
    roles: tuple[Role, ...]
    position: int
    since: date | None
    until: date | None

    def is_present(self, on: date) -> bool:
        return self.until is None or self.until >= on


@dataclass(frozen=True, slots=True, kw_only=True)
class AddressRow(AddressFacts):
    """A postal or billing address beside the seat."""

    id: int
    kind: AddressKind


@dataclass(frozen=True, slots=True, kw_only=True)
class HeadcountRow:
    id: int
    counted_on: date
    count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class StateRow:
    """A state that the membership entered."""

    state: State
    since: date
    decided_by: str
    reason: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MembershipRow:
    """A period of membership; the latest one of a party is the present one."""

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
    def coming(self) -> StateRow | None:
        """The state recorded ahead, until its day has come."""
        latest = self.states[0] if self.states else None
        is_coming = latest is not None and self.state_since is not None and latest.since > self.state_since
        return latest if is_coming else None


@dataclass(frozen=True, slots=True, kw_only=True)
class ConsentRow:
    id: int
    purpose: str
    wording: str
    given_on: date
    withdrawn_on: date | None


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberDetail(PartyFacts):
    """Everything a member's record holds: what the editor starts from; lists are ordered, latest first for dates.

    ``memberships`` begins with the present one; it is empty for a person who is only a contact.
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
    headcounts: tuple[HeadcountRow, ...]
    domains: tuple[str, ...]
    consents: tuple[ConsentRow, ...]
    former_names: tuple[str, ...] = ()

    @property
    def membership(self) -> MembershipRow | None:
        return self.memberships[0] if self.memberships else None

    @property
    def beside(self) -> dict[str, str]:
        """By title, what is filled of the fields beside the columns (« Parrain »), then the former names."""
        filled = {extra_title(name): extra_text(value) for name, value in self.extra.items() if value not in (None, "")}
        return filled | ({_("Formerly called"): ", ".join(self.former_names)} if self.former_names else {})

    @property
    def seat(self) -> PostalAddress:
        return made_from(PostalAddress, self)


@dataclass(frozen=True, slots=True, kw_only=True)
class SavedListRow:
    """A question about the members that has a name."""

    id: int
    version: int
    name: str
    criteria: tuple[Criterion, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class TwinsRow:
    """Two members that are probably one."""

    one_id: int
    other_id: int
    name: str
    other: str
    number: str
    other_number: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Reader:
    """Who opens what is written to a member, and where it reaches him.

    ``civility`` to ``function`` are those of the person, empty where an organisation names nobody. ``address_problem``
    says why the member cannot be written to by ``channel``; ``facts`` are the values of ``SAID_FACTS``.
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
    contact_id: int | None = None  # where somebody chose him


@dataclass(frozen=True, slots=True, kw_only=True)
class SimilarRow:
    """A member that looks like the one being typed; ``score`` is 100 when an identifier is the same."""

    party_id: int
    number: str
    name: str
    postcode: str
    city: str
    score: int


@dataclass(frozen=True, slots=True, kw_only=True)
class BulkLine:
    """What a bulk change does to one field: the label, the new value as shown, and to how many members."""

    field: str
    label: str
    value: str
    changed_count: int
    same_count: int


@dataclass(frozen=True, slots=True, kw_only=True)
class AdmissionSummary:
    """What an admission would do, shown before it is made: how many candidates become members, how many members
    get the decision that was missing, how many have one already; ``refused`` names those it cannot admit."""

    admitted_count: int
    completed_count: int
    known_count: int
    refused: tuple[str, ...]

    @property
    def changed_count(self) -> int:
        return self.admitted_count + self.completed_count


@dataclass(frozen=True, slots=True, kw_only=True)
class BulkSummary:
    """What a bulk change would do, shown before it is made; ``refused`` names members whose state forbids it."""

    member_count: int
    changed_count: int
    lines: tuple[BulkLine, ...]
    refused: tuple[str, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class CardRow:
    """One card; ``number`` is as printed, ``0042`` or ``0042-02`` for a contact (decision 8)."""

    party_id: int
    number: str
    name: str
    holder: str
    category: str
    college: str
    year_label: str
    valid_until: date


@dataclass(frozen=True, slots=True, kw_only=True)
class CardsDraft:
    """The association and its cards at one moment."""

    association: AssociationSheet
    logo: bytes | None
    year_label: str
    cards: tuple[CardRow, ...]

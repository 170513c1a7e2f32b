"""Define the commands on members.

Each validates and normalizes its own fields, and raises ``ValidationError`` if one is invalid.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from secretariat.core.email_validation import check_email
from secretariat.core.field_copying import UNCHANGED, Unchanged, with_optional_fields
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import check_ape, check_iban, check_ridet, check_siret, check_vat
from secretariat.core.phone_validation import check_phone
from secretariat.core.postcode_lookup import check_postcode
from secretariat.core.structs import Struct, set_frozen_field
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.features.association.rows import CardDesign
from secretariat.features.association.rules import Territory
from secretariat.features.members.card_content import MAX_BACK_LENGTH, MAX_LINE_LENGTH
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.extra_fields import PAPER_KINDS, ExtraKind, PaperAudience, PaperValidity
from secretariat.features.members.rules.field_definitions import AddressFacts, MemberFacts, PersonFacts
from secretariat.features.members.rules.filter_criteria import Criterion
from secretariat.features.members.rules.members import (
    DECIDED,
    ENDED,
    AddressKind,
    Channel,
    ContactRoleKind,
    PartyKind,
    State,
    parse_exact_share,
)
from secretariat.features.members.rules.sizes import SizeMeasure

_MAX_CATEGORY_VOTES = 1000
_MAX_VALIDITY_YEARS = 20
_COUNTRIES_WITH_CHECKED_POSTCODES = ("", "FR", "NC")


@dataclass(frozen=True, slots=True, kw_only=True)
class NewContact(PersonFacts):
    """Describe a contact to add to an organisation, by ``person_id`` or by name.

    An existing person with the same name and e-mail is reused rather than duplicated.
    """

    person_id: int | None = None
    function: str = ""
    roles: tuple[ContactRoleKind, ...] = ()
    since: date | None = None

    @property
    def name(self) -> str:
        """Return the first name followed by the family name."""
        return f"{self.first_name} {self.last_name}".strip()


class NewAddress(AddressFacts, frozen=True, kw_only=True):
    """Hold a postal or billing address in addition to the main address."""

    kind: AddressKind

    @property
    def is_empty(self) -> bool:
        """Return whether the address has no addressee, street or town, and is therefore not worth keeping."""
        return not (self.name or self.street or self.city)


class NewConsent(Struct, frozen=True, kw_only=True):
    """Hold a consent to record with a new member."""

    purpose: str
    given_on: date
    wording: str = ""
    withdrawn_on: date | None = None
    is_undated: bool = False


def check_party(check: FieldValidator, territory: Territory) -> None:
    """Validate and normalize the identifiers and contact details of a new or edited party."""
    check.collapse_all_spaces("notes")
    check.parse("siret", check_siret)
    check.parse("ridet", check_ridet)
    check.parse("vat_number", check_vat)
    check.parse("ape", check_ape)
    check.parse("email", check_email)

    # A command that edits a party has ``UNCHANGED`` in the fields that it leaves alone.
    country = getattr(check.request, "country", "FR")
    if country is UNCHANGED or country in _COUNTRIES_WITH_CHECKED_POSTCODES:
        check.parse("postcode", lambda text: check_postcode(text, territory.value))
    postcode = getattr(check.request, "postcode", "")
    known_postcode = postcode if isinstance(postcode, str) else ""
    for phone in ("phone", "mobile"):
        check.parse(phone, lambda text: check_phone(text, territory.value, known_postcode))

    check.parse("iban", check_iban)
    check.parse_choice("channel", Channel)


def check_decision(check: FieldValidator, state: State, decided_by: str, reason: str) -> None:
    """Require the deciding committee and the reason when a member is struck off or excluded."""
    if state in DECIDED:
        if not decided_by:
            check.add_error("decided_by", N_("Enter who made the decision, for example the board."))
        if not reason:
            check.add_error("reason", N_("Enter the reason for the decision."))


def validate_contact(check: FieldValidator, prefix: str, contact: NewContact, territory: Territory) -> NewContact:
    """Return a normalized copy of a contact, adding its errors to ``check`` under ``prefix``."""
    contact = replace(contact)  # the validator changes its object in place

    inner = FieldValidator(contact)
    inner.collapse_all_spaces()
    if contact.person_id is None:
        inner.require("last_name", N_("Enter the family name."))
    inner.parse("email", check_email)
    for phone in ("phone", "mobile"):
        inner.parse(phone, lambda text: check_phone(text, territory.value))

    check.merge_errors(prefix, inner)
    return contact


def validate_addresses(
    check: FieldValidator, addresses: Sequence[NewAddress], territory: Territory
) -> tuple[NewAddress, ...]:
    """Return normalized copies of addresses, adding their errors to ``check`` under names like ``addresses.0.city``."""
    copies = tuple(replace(address) for address in addresses)
    for index, address in enumerate(copies):
        inner = FieldValidator(address)
        inner.collapse_all_spaces()
        if address.country in _COUNTRIES_WITH_CHECKED_POSTCODES:
            inner.parse("postcode", lambda text: check_postcode(text, territory.value))
        check.merge_errors(f"addresses.{index}.", inner)
    return copies


@dataclass(frozen=True, slots=True, kw_only=True)
class NewMemberData(MemberFacts):
    """Hold a complete, already validated member for bulk insertion.

    An empty ``number`` is taken from the counter. An empty ``departement`` is computed from the address; a given one
    counts as set by hand. ``left_on`` and ``state`` can describe a membership that has already ended.
    """

    kind: PartyKind = PartyKind.ORGANISATION
    headcount: int | None = None
    headcount_on: date | None = None
    turnover: int | None = None
    turnover_on: date | None = None
    left_on: date | None = None
    state: State = State.ACTIVE
    state_since: date | None = None
    domains: tuple[str, ...] = ()
    contacts: tuple[NewContact, ...] = ()
    addresses: tuple[NewAddress, ...] = ()
    consents: tuple[NewConsent, ...] = ()
    former_names: tuple[str, ...] = ()
    parent_name: str = ""  # instead of ``parent_id``; an unknown group is created
    activity_ids: tuple[int, ...] = ()
    discount: Discount | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AddMember(NewMemberData):
    """Add one member with its contacts.

    Raises ``ValidationError``, in which contact fields are named like ``contacts.0.email``. A person joins the
    household of ``housemate_id``; ``guardian`` is a party id or a new person, whose household she joins unless
    ``joins_guardian_family`` is false. In a club, she is enrolled for the season that starts in ``season_year``, by
    default the running one. With it, ``amount`` replaces the total of her due, or of her household's.
    """

    territory: Territory = Territory.METROPOLE
    housemate_id: int | None = None
    guardian: int | NewGuardian | None = None
    joins_guardian_family: bool = True
    season_year: int | None = None
    amount: Decimal | None = None
    guardian_details: GuardianDetails | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.parse_choice("kind", PartyKind)
        check_party(check, self.territory)
        check.parse_choice("state", State)

        if self.kind is PartyKind.PERSON:
            check.require("last_name", N_("Enter the family name."))
        else:
            check.require("name", N_("Enter the organisation’s name."))
        for measure in SizeMeasure:
            check.check_range(measure.value, 0, measure.largest)
        if self.amount is not None and self.amount < 0:
            check.add_error("amount", N_("Dues cannot be negative. Enter 0 if they are free."))
        if self.left_on and self.joined_on and self.left_on < self.joined_on:
            check.add_error("left_on", N_("The leaving date must be after the joining date."))

        contacts = tuple(
            validate_contact(check, f"contacts.{index}.", contact, self.territory)
            for index, contact in enumerate(self.contacts)
        )
        set_frozen_field(self, "contacts", contacts)
        set_frozen_field(self, "addresses", validate_addresses(check, self.addresses, self.territory))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
@with_optional_fields(MemberFacts)
class EditMember:
    """Change the given fields of a party and of its current membership.

    ``domains``, ``former_names`` and ``addresses`` replace the existing ones. A given ``departement`` is kept; an empty
    one is recomputed. The versions are those that the user saw. Raises ``ValidationError``.
    """

    party_id: int
    version: int
    membership_version: int | None = None
    territory: Territory = Territory.METROPOLE
    domains: tuple[str, ...] | Unchanged = UNCHANGED
    former_names: tuple[str, ...] | Unchanged = UNCHANGED
    parent_name: str = ""  # instead of ``parent_id``; an unknown group is created
    addresses: tuple[NewAddress, ...] | Unchanged = UNCHANGED
    housemate_id: int | Unchanged | None = UNCHANGED  # None leaves the household
    guardian: int | NewGuardian | Unchanged | None = UNCHANGED
    joins_guardian_family: bool = True  # only read when ``guardian`` is given
    guardian_details: GuardianDetails | None = None
    activity_ids: tuple[int, ...] | Unchanged = UNCHANGED
    discount: Discount | Unchanged | None = UNCHANGED  # None removes it

    # The decorator adds fields that the type checker cannot see.
    if TYPE_CHECKING:

        def __init__(self, **values: Any) -> None: ...
        def __getattr__(self, name: str) -> Any: ...

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check_party(check, self.territory)
        check.require("number", N_("Enter the member number."))
        if self.parent_id == self.party_id:
            check.add_error("parent_id", N_("Choose another member as the parent group."))

        if not isinstance(self.addresses, Unchanged):
            set_frozen_field(self, "addresses", validate_addresses(check, self.addresses, self.territory))
        check.finish()


class SetHeadcount(Struct, frozen=True, kw_only=True):
    """Record an organisation's headcount or turnover on a date, replacing any figure for the same date."""

    party_id: int
    count: int
    counted_on: date
    measure: SizeMeasure = SizeMeasure.HEADCOUNT

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.check_range("count", 0, self.measure.largest)
        check.finish()


class AddContact(Struct, frozen=True, kw_only=True):
    """Add a person as a contact of an organisation."""

    organisation_id: int
    contact: NewContact
    territory: Territory = Territory.METROPOLE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        set_frozen_field(self, "contact", validate_contact(check, "", self.contact, self.territory))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
@with_optional_fields(NewContact, exclude=("person_id", "since"))
class EditContact:
    """Change a contact and its person. ``roles`` replaces the roles from ``roles_since`` (default: today)."""

    contact_id: int
    version: int | None = None
    territory: Territory = Territory.METROPOLE
    roles_since: date | None = None

    # The decorator adds fields that the type checker cannot see.
    if TYPE_CHECKING:

        def __init__(self, **values: Any) -> None: ...
        def __getattr__(self, name: str) -> Any: ...

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("last_name", N_("Enter the family name."))
        check.parse("email", check_email)
        for phone in ("phone", "mobile"):
            check.parse(phone, lambda text: check_phone(text, self.territory.value))
        check.finish()


class GuardianDetails(Struct, frozen=True, kw_only=True):
    """Change, from a child's form, how a known guardian is reached. Raises ``ValidationError``."""

    party_id: int
    version: int | None = None
    email: str | Unchanged = UNCHANGED
    phone: str | Unchanged = UNCHANGED
    territory: Territory = Territory.METROPOLE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.parse("email", check_email)
        check.parse("phone", lambda text: check_phone(text, self.territory.value))
        check.finish()


class NewGuardian(Struct, frozen=True, kw_only=True):
    """Describe a legal guardian who is no member. Raises ``ValidationError``."""

    civility: str = ""
    first_name: str = ""
    last_name: str
    email: str = ""
    phone: str = ""
    territory: Territory = Territory.METROPOLE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("last_name", N_("Enter the family name."))
        check.parse("email", check_email)
        check.parse("phone", lambda text: check_phone(text, self.territory.value))
        check.finish()


class AddConsent(Struct, frozen=True, kw_only=True):
    """Record a person's consent to a purpose, with its date and text, or an opt-out (GDPR-1)."""

    party_id: int
    purpose: str
    given_on: date
    wording: str = ""
    is_refused: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("purpose")
        check.require("given_on")
        check.check_years()
        check.require("purpose", N_("Enter the purpose of the consent."))
        check.finish()


class SaveCategory(Struct, frozen=True, kw_only=True):
    """Add a member category, or change the one with this ``id``."""

    id: int | None = None
    version: int | None = None
    name: str
    position: int = 0
    is_voting: bool = True
    is_honorary: bool = False
    votes: int = 1
    is_per_household: bool = False

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        check.check_range("votes", 0, _MAX_CATEGORY_VOTES)
        check.finish()


class SaveCustomField(Struct, frozen=True, kw_only=True):
    """Add a custom member field, or change the one with this ``id``. A choice field needs ``choices``."""

    id: int | None = None
    version: int | None = None
    name: str
    kind: ExtraKind = ExtraKind.TEXT
    choices: tuple[str, ...] = ()
    position: int = 0
    validity: PaperValidity | None = None
    validity_years: int | None = None
    audience: PaperAudience | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        check.parse_choice("kind", ExtraKind)

        # Choices that differ only by case or accents count as one.
        distinct = {normalize(choice): collapse_spaces(choice) for choice in self.choices if choice.strip()}
        choices = tuple(distinct.values())
        set_frozen_field(self, "choices", choices if self.kind is ExtraKind.CHOICE else ())
        if self.kind is ExtraKind.CHOICE and len(choices) < 2:
            check.add_error("choices", N_("Type at least two choices, each followed by Enter."))

        # The form also sends the values of the inputs that it hides.
        if self.kind not in PAPER_KINDS or self.validity is None:
            set_frozen_field(self, "validity", None)
            set_frozen_field(self, "audience", None)
        else:
            check.parse_choice("validity", PaperValidity)
        if self.audience is not None:
            check.parse_choice("audience", PaperAudience)

        if self.validity is PaperValidity.YEARS:
            check.check_range("validity_years", 1, _MAX_VALIDITY_YEARS, is_required=True)
        else:
            set_frozen_field(self, "validity_years", None)
        check.finish()


class SaveList(Struct, frozen=True, kw_only=True):
    """Save member filter criteria under a name, or change the saved list with this ``id``."""

    id: int | None = None
    version: int | None = None
    name: str
    criteria: tuple[Criterion, ...]

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        if not self.criteria:
            check.add_error("criteria", N_("Add at least one criterion."))
        check.finish()


class SaveCollege(Struct, frozen=True, kw_only=True):
    """Add a college of voters, or change the one with this ``id``.

    ``weight`` is its exact share, e.g. « 3/5 » or « 60 % » (AG-28).
    """

    id: int | None = None
    version: int | None = None
    name: str
    position: int = 0
    weight: str = ""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("name")
        check.require("name")
        check.parse("weight", lambda text: str(parse_exact_share(text)))
        check.finish()


class ChangeState(Struct, frozen=True, kw_only=True):
    """Move the current membership of a party to another state (COT-10).

    Striking off and exclusion need the deciding committee and the reason (COT-9). A future date schedules the change.
    """

    party_id: int
    state: State
    since: date
    decided_by: str = ""
    reason: str = ""
    version: int | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("decided_by", "reason")
        check.parse_choice("state", State)
        check_decision(check, self.state, self.decided_by, self.reason)
        check.finish()


class CorrectDeparture(Struct, frozen=True, kw_only=True):
    """Give a departure its right date, or remove it if ``left_on`` is None, because the member never left."""

    party_id: int
    left_on: date | None


class Readmit(Struct, frozen=True, kw_only=True):
    """Open a new membership, with the same number, for a party whose last one ended."""

    party_id: int
    category_id: int
    joined_on: date
    college_id: int | None = None
    admitted_by: str = ""
    admitted_on: date | None = None
    state: State = State.ACTIVE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("admitted_by")
        if self.state in ENDED:
            check.add_error("state", N_("This status is for former members. Choose another one."))
        check.finish()


class AdmitMembers(Struct, frozen=True, kw_only=True):
    """Record a committee's decision to admit members on a date.

    Candidates become active. Other members get the decision unless they already have one.
    """

    party_ids: tuple[int, ...]
    admitted_on: date | None
    admitted_by: str

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_spaces("admitted_by")
        if not self.party_ids:
            check.add_error("party_ids", N_("Select the members to change first."))
        check.require("admitted_on", N_("Enter the admission date."))
        check.require("admitted_by", N_("Enter who approved the admission, for example the board."))
        check.finish()


class BulkChange(Struct, frozen=True, kw_only=True):
    """Change the same fields of many members in one step. Omitted fields stay unchanged.

    ``custom_value`` is the JSON value to store in the field named ``custom_field``; None empties the field.
    """

    party_ids: tuple[int, ...]
    category_id: int | Unchanged = UNCHANGED
    college_id: int | Unchanged | None = UNCHANGED
    channel: Channel | Unchanged = UNCHANGED
    departement: str | Unchanged = UNCHANGED
    add_domains: tuple[str, ...] = ()
    remove_domains: tuple[str, ...] = ()
    custom_field: str = ""
    custom_value: str | float | bool | None = None
    add_activity_ids: tuple[int, ...] = ()

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        if not self.party_ids:
            check.add_error("party_ids", N_("Select the members to change first."))

        changes = (self.category_id, self.college_id, self.channel, self.departement)
        lists = (self.add_domains, self.remove_domains, self.add_activity_ids)
        if all(value is UNCHANGED for value in changes) and not any(lists) and not self.custom_field:
            check.add_error("category_id", N_("Choose at least one field to change."))
        check.finish()


class ChangeCardStyle(Struct, frozen=True, kw_only=True):
    """A request to change the choices that all cards share; None keeps one. Raises ``ValidationError``."""

    design: CardDesign | None = None
    line: str | None = None
    back_text: str | None = None
    has_code: bool | None = None

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        if self.line is not None:
            check.collapse_spaces("line")
        if self.back_text is not None:
            set_frozen_field(self, "back_text", self.back_text.strip())

        for key, limit in (("line", MAX_LINE_LENGTH), ("back_text", MAX_BACK_LENGTH)):
            if len(getattr(self, key) or "") > limit:
                check.add_error(key, N_("This text is too long for a card. Shorten it."))
        check.finish()

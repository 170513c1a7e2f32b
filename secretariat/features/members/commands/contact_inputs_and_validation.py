"""Define a new member's contacts, addresses and consents, and the validation shared by member commands."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date

from secretariat.core.field_copying_and_validation import UNCHANGED, FieldValidator
from secretariat.core.i18n import N_
from secretariat.core.identifier_validation import (
    check_ape,
    check_email,
    check_iban,
    check_phone,
    check_ridet,
    check_siret,
    check_vat,
)
from secretariat.core.postcode_lookup import check_postcode
from secretariat.features.association.rules import Territory
from secretariat.features.members.rules import DECIDED, AddressKind, Channel, ContactRoleKind, State
from secretariat.features.members.rules.field_definitions_and_defaults import AddressFacts, PersonFacts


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


@dataclass(frozen=True, slots=True, kw_only=True)
class NewAddress(AddressFacts):
    """Hold a postal or billing address in addition to the main address."""

    kind: AddressKind


@dataclass(frozen=True, slots=True, kw_only=True)
class NewConsent:
    """Hold a consent to record with a new member."""

    purpose: str
    given_on: date
    wording: str = ""
    withdrawn_on: date | None = None


def check_party(check: FieldValidator, territory: Territory) -> None:
    """Validate and normalize the identifiers and contact details of a new or edited party."""
    check.collapse_all_spaces("notes")
    check.parse("siret", check_siret)
    check.parse("ridet", check_ridet)
    check.parse("vat_number", check_vat)
    check.parse("ape", check_ape)
    check.parse("email", check_email)
    country = getattr(check.request, "country", "FR")
    if country in ("", "FR", "NC", UNCHANGED):
        check.parse("postcode", lambda text: check_postcode(text, territory.value))
    postcode = getattr(check.request, "postcode", "")
    for phone in ("phone", "mobile"):
        check.parse(
            phone, lambda text: check_phone(text, territory.value, postcode if isinstance(postcode, str) else "")
        )
    check.parse("iban", check_iban)
    check.parse_choice("channel", Channel)


def check_decision(check: FieldValidator, state: State, decided_by: str, reason: str) -> None:
    """Require the deciding committee and the reason when a member is struck off or excluded."""
    if state in DECIDED:
        if not decided_by:
            check.add_error("decided_by", N_("Name the body that decided: the statutes give it this power."))
        if not reason:
            check.add_error("reason", N_("Give the reason of the decision."))


def validate_contact(check: FieldValidator, prefix: str, contact: NewContact, territory: Territory) -> NewContact:
    """Return a normalized copy of a contact, adding its errors to ``check`` under ``prefix``."""
    contact = replace(contact)
    inner = FieldValidator(contact)
    inner.collapse_all_spaces()
    if contact.person_id is None:
        inner.require("last_name", N_("A person needs a family name."))
    inner.parse("email", check_email)
    for phone in ("phone", "mobile"):
        inner.parse(phone, lambda text: check_phone(text, territory.value))
    check.merge_errors(prefix, inner)
    return contact


def validate_address(check: FieldValidator, prefix: str, address: NewAddress, territory: Territory) -> NewAddress:
    """Return a normalized copy of an address, adding its errors to ``check`` under ``prefix``."""
    address = replace(address)
    inner = FieldValidator(address)
    inner.collapse_all_spaces()
    if address.country in ("", "FR", "NC"):
        inner.parse("postcode", lambda text: check_postcode(text, territory.value))
    check.merge_errors(prefix, inner)
    return address

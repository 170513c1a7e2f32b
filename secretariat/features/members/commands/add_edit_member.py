"""Define the commands that add a member, edit one and record a headcount."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING, Any

from secretariat.core.field_copying_and_validation import UNCHANGED, FieldValidator, Unchanged, with_optional_fields
from secretariat.core.i18n import N_
from secretariat.features.association.rules import Territory
from secretariat.features.members.commands.contact_inputs_and_validation import (
    NewAddress,
    NewConsent,
    NewContact,
    check_party,
    validate_address,
    validate_contact,
)
from secretariat.features.members.rules import PartyKind, State
from secretariat.features.members.rules.field_definitions_and_defaults import MemberFacts

_LARGEST_HEADCOUNT = 10_000_000


@dataclass(frozen=True, slots=True, kw_only=True)
class NewMemberData(MemberFacts):
    """Hold a complete, already validated member for bulk insertion.

    An empty ``number`` is taken from the counter. An empty ``departement`` is computed from the address; a given one
    counts as set by hand. ``left_on`` and ``state`` can describe a membership that has already ended.
    """

    kind: PartyKind = PartyKind.ORGANISATION
    headcount: int | None = None
    headcount_on: date | None = None
    left_on: date | None = None
    state: State = State.ACTIVE
    state_since: date | None = None
    domains: tuple[str, ...] = ()
    contacts: tuple[NewContact, ...] = ()
    addresses: tuple[NewAddress, ...] = ()
    consents: tuple[NewConsent, ...] = ()
    former_names: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class AddMember(NewMemberData):
    """Add one member with its contacts.

    Raises ``ValidationError``, in which contact fields are named like ``contacts.0.email``.
    """

    territory: Territory = Territory.METROPOLE

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.parse_choice("kind", PartyKind)
        check_party(check, self.territory)
        check.parse_choice("state", State)
        if self.kind is PartyKind.PERSON:
            check.require("last_name", N_("A person needs a family name."))
        else:
            check.require("name", N_("An organisation needs a name."))
        check.check_range("headcount", 0, _LARGEST_HEADCOUNT)
        if self.left_on and self.joined_on and self.left_on < self.joined_on:
            check.add_error("left_on", N_("A member leaves after having joined."))
        checked = tuple(
            validate_contact(check, f"contacts.{index}.", contact, self.territory)
            for index, contact in enumerate(self.contacts)
        )
        object.__setattr__(self, "contacts", checked)
        addresses = tuple(
            validate_address(check, f"addresses.{index}.", address, self.territory)
            for index, address in enumerate(self.addresses)
        )
        object.__setattr__(self, "addresses", addresses)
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
    addresses: tuple[NewAddress, ...] | Unchanged = UNCHANGED

    if TYPE_CHECKING:

        def __init__(self, **values: Any) -> None: ...
        def __getattr__(self, name: str) -> Any: ...

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check_party(check, self.territory)
        check.require("number", N_("A member needs a number."))
        if self.parent_id == self.party_id:
            check.add_error("parent_id", N_("A member cannot be its own group."))
        if not isinstance(self.addresses, Unchanged):
            addresses = tuple(
                validate_address(check, f"addresses.{index}.", address, self.territory)
                for index, address in enumerate(self.addresses)
            )
            object.__setattr__(self, "addresses", addresses)
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SetHeadcount:
    """Record an organisation's number of jobs on a date, replacing any count for the same date."""

    party_id: int
    count: int
    counted_on: date

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.check_range("count", 0, _LARGEST_HEADCOUNT)
        check.finish()

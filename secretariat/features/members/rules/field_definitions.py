"""Declare each data field of a member once, with its default value.

Commands, queries, imports and exports take their fields from here; the columns are defined in ``models``.
``docs/extending.md#add-a-field-to-members`` gives the steps to add one.
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass, field, fields
from datetime import date
from typing import Any

from secretariat.core.structs import Struct
from secretariat.features.members.rules.members import Channel

# Field metadata: the use of a field in matching and in lists.
REGISTRY_ID = {"tag": "registry_id"}  # identifies an entry of a public register
PERSONAL_ID = {"tag": "personal_id"}  # tells two namesakes apart
CONTACT_DETAIL = {"tag": "contact_detail"}  # an e-mail address or a phone number
LOCATION = {"tag": "location"}  # part of the postal address
RECORD_ONLY = {"tag": "record_only"}  # shown on the record, never in a list


@dataclass(frozen=True, slots=True, kw_only=True)
class PartyFacts:
    """The fields of an organisation or person with its main address. ``extra`` holds all other values."""

    name: str = ""
    civility: str = field(default="", metadata=RECORD_ONLY)
    first_name: str = field(default="", metadata=RECORD_ONLY)
    last_name: str = field(default="", metadata=RECORD_ONLY)
    short_name: str = ""
    legal_form: str = ""
    siret: str = field(default="", metadata=REGISTRY_ID)
    ridet: str = field(default="", metadata=REGISTRY_ID)
    vat_number: str = ""
    ape: str = ""
    ape_version: str = field(default="", metadata=RECORD_ONLY)
    founded_on: date | None = None
    born_on: date | None = field(default=None, metadata=PERSONAL_ID)
    profession: str = ""
    nationality: str = ""
    turnover_bracket: str = ""
    email: str = field(default="", metadata=CONTACT_DETAIL)
    phone: str = field(default="", metadata=CONTACT_DETAIL)
    mobile: str = field(default="", metadata=CONTACT_DETAIL)
    website: str = ""
    building: str = ""
    street: str = field(default="", metadata=LOCATION)
    locality: str = ""
    postcode: str = field(default="", metadata=LOCATION)
    city: str = field(default="", metadata=LOCATION)
    country: str = "FR"
    departement: str = ""
    iban: str = field(default="", metadata=RECORD_ONLY)
    parent_id: int | None = field(default=None, metadata=RECORD_ONLY)
    channel: Channel = Channel.EMAIL
    notes: str = field(default="", metadata=RECORD_ONLY)
    extra: Mapping[str, Any] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberFacts(PartyFacts):
    """The fields of a party and of its current membership."""

    number: str = field(default="", metadata=PERSONAL_ID)
    category_id: int
    college_id: int | None = None
    joined_on: date | None = None
    admitted_by: str = ""
    admitted_on: date | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class PersonFacts:
    """The fields of a person who is an organisation's contact."""

    civility: str = ""
    first_name: str = ""
    last_name: str = ""
    email: str = ""
    phone: str = ""
    mobile: str = ""
    born_on: date | None = None
    profession: str = ""
    nationality: str = ""
    street: str = ""
    postcode: str = ""
    city: str = ""


class AddressFacts(Struct, frozen=True, kw_only=True):
    """The fields of an address other than the main one."""

    name: str = ""
    attention: str = ""
    building: str = ""
    street: str = ""
    locality: str = ""
    postcode: str = ""
    city: str = ""
    country: str = "FR"


def list_fields_tagged(*tags: Mapping[str, str]) -> tuple[str, ...]:
    """Return the names of the member fields whose metadata is one of ``tags``."""
    return tuple(spec.name for spec in fields(MemberFacts) if spec.metadata in tags)


_FACTS_WITH_OWN_PLACEHOLDERS = ("name", "extra")
TEMPLATE_FACTS = tuple(
    spec.name
    for spec in fields(PartyFacts)
    if spec.metadata != RECORD_ONLY and spec.name not in _FACTS_WITH_OWN_PLACEHOLDERS
)
"""Party fields available as placeholders in letter templates."""

PARTY_FACTS = tuple(spec.name for spec in fields(PartyFacts))
MEMBERSHIP_FACTS = tuple(spec.name for spec in fields(MemberFacts) if spec.name not in PARTY_FACTS)
PERSON_FACTS = tuple(spec.name for spec in fields(PersonFacts))
ADDRESS_FACTS = tuple(spec.name for spec in fields(AddressFacts))
MAIN_ADDRESS_FACTS = tuple(name for name in ADDRESS_FACTS if name in PARTY_FACTS and name != "name")
LOCATION_FACTS = list_fields_tagged(LOCATION)
CONTACT_FACTS = list_fields_tagged(CONTACT_DETAIL)


class OrganisationField(enum.StrEnum):
    """The columns, filters, and imported or exported fields that an association of persons does not have."""

    APE = enum.auto()
    APE_VERSION = enum.auto()
    COLLEGE = enum.auto()
    DOMAIN = enum.auto()
    DOMAINS = enum.auto()
    FOUNDED_ON = enum.auto()
    HEADCOUNT = enum.auto()
    HEADCOUNT_ON = enum.auto()
    KIND = enum.auto()
    LEGAL_FORM = enum.auto()
    NIC = enum.auto()
    PARENT = enum.auto()
    REPRESENTATIVE = enum.auto()
    RIDET = enum.auto()
    SHORT_NAME = enum.auto()
    SIREN = enum.auto()
    SIRET = enum.auto()
    TURNOVER = enum.auto()
    TURNOVER_BRACKET = enum.auto()
    TURNOVER_ON = enum.auto()
    VAT_NUMBER = enum.auto()
    WEBSITE = enum.auto()

"""What any letter may say of its reader and of the association: the fields, and their values."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import date, timedelta
from typing import Any, Protocol

from secretariat.association.printing import seat_line
from secretariat.association.rows import AssociationSheet
from secretariat.base.addresses import PostalAddress
from secretariat.base.formats import date_text, phone
from secretariat.base.i18n import N_, _, pgettext
from secretariat.mailing.phrases.wordings import MergeField, Origin
from secretariat.members.rules import Gender, call_of, gender_of
from secretariat.members.rules.facts import SAID_FACTS
from secretariat.members.transfer.current import shown
from secretariat.members.transfer.fields import BY_KEY

FACTS: Mapping[str, str] = {f"member_{name}": name for name in SAID_FACTS}
"""The merge fields of what is known of each member, declared with the member's."""

READER: Mapping[str, MergeField] = {
    "salutation": MergeField(label=N_("Salutation"), is_personal=True),
    "civility_call": MergeField(label=N_("Madam, Sir"), is_personal=True),
    "e": MergeField(label=N_("Feminine ending"), sign="e", is_personal=True),
    "first_name": MergeField(
        label=N_("First name"),
        is_personal=True,
        if_so=N_("the first name is known"),
        if_not=N_("the first name is not known"),
    ),
    "member": MergeField(label=N_("Name of the member"), is_personal=True),
    "giver": MergeField(label=N_("First and last name"), is_personal=True),
    "member_address": MergeField(
        label=N_("Address of the member"),
        is_personal=True,
        if_so=N_("the address is known"),
        if_not=N_("the address is not known"),
    ),
    "number": MergeField(
        label=N_("Member number"),
        is_personal=True,
        if_so=N_("the member number is known"),
        if_not=N_("the member number is not known"),
    ),
    "by_email": MergeField(if_so=N_("it goes by e-mail"), if_not=N_("it is printed")),
    "represents": MergeField(
        is_personal=True, if_so=N_("the member is an organisation"), if_not=N_("the member is a person")
    ),
}

ASSOCIATION: Mapping[str, MergeField] = {
    "association": MergeField(label=N_("Name of the association")),
    "association_address": MergeField(label=N_("Address of the association")),
    "association_email": MergeField(
        label=N_("E-mail of the association"),
        if_so=N_("the association has an e-mail address"),
        if_not=N_("the association has no e-mail address"),
    ),
    "association_phone": MergeField(
        label=N_("Phone of the association"),
        if_so=N_("the association has a phone number"),
        if_not=N_("the association has no phone number"),
    ),
}

_OF_THE_DAY: Mapping[str, MergeField] = {
    "today": MergeField(label=N_("Day of the letter")),
    "in_two_weeks": MergeField(label=N_("Date in 15 days")),
}


def with_common(fields: Mapping[str, MergeField], origin: Origin | None = None) -> Mapping[str, MergeField]:
    """The fields of a kind of letter, whose values have one ``origin``, among those of all."""
    facts = {field: MergeField(label=BY_KEY[name].title, is_personal=True) for field, name in FACTS.items()}
    groups = ((READER, Origin.MEMBER), (fields, origin), (ASSOCIATION, Origin.ASSOCIATION), (facts, Origin.MEMBER))
    own = {name: replace(field, origin=field.origin or of) for group, of in groups for name, field in group.items()}
    return {**own, **_OF_THE_DAY}


class Named(Protocol):
    """Whoever opens a letter, for himself or for an organisation."""

    @property
    def number(self) -> str: ...
    @property
    def name(self) -> str: ...
    @property
    def civility(self) -> str: ...
    @property
    def first_name(self) -> str: ...
    @property
    def last_name(self) -> str: ...
    @property
    def representative(self) -> str: ...
    @property
    def is_organisation(self) -> bool: ...
    @property
    def address(self) -> PostalAddress: ...
    @property
    def facts(self) -> tuple[Any, ...]: ...


def reader_values(reader: Named, facts: Collection[str] = FACTS, *, is_member: bool = True) -> dict[str, Any]:
    """What is said of a reader; of what is known of him those ``facts`` that are asked for."""
    call = call_of(reader.civility)
    ending = {Gender.WOMAN: "e", Gender.MAN: "", Gender.NONE: "(e)"}[gender_of(reader.civility)]
    salutation = _("{civility}, dear member,", civility=call)
    if not is_member:
        salutation = f"{call},"
    elif ending == "e":  # for her organisation too: « Madame, cher adhérent » reads as a fault
        salutation = pgettext("woman", "{civility}, dear member,", civility=call)
    place, known = reader.address, dict(zip(SAID_FACTS, reader.facts, strict=False))
    town = f"{place.postcode} {place.city}".strip()
    return {
        **{field: shown(FACTS[field], known.get(FACTS[field])) for field in facts},
        "salutation": salutation,
        "civility_call": call,
        "e": ending,
        "first_name": reader.first_name,
        "member": reader.name,
        "giver": " ".join(part for part in (reader.first_name, reader.last_name.upper()) if part)
        or reader.representative,
        "member_address": ", ".join(part for part in (place.street, place.locality, town) if part),
        "number": reader.number,
        "represents": reader.is_organisation,
    }


def association_values(association: AssociationSheet, on: date, *, by_email: bool = False) -> dict[str, Any]:
    """What is said of the association on a day."""
    return {
        "association": association.name,
        "association_address": seat_line(association),
        "association_email": association.email,
        "association_phone": phone(association.phone) if association.phone else "",
        "today": date_text(on),
        "in_two_weeks": date_text(on + timedelta(days=15)),
        "by_email": by_email,
    }

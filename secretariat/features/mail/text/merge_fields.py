"""Define the merge fields for the recipient and the association, and compute their values."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any, Protocol

from secretariat.core.i18n import N_, _, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_phone
from secretariat.core.postal_addresses import PostalAddress
from secretariat.features.association.letterhead_data import format_registered_address
from secretariat.features.association.rows import AssociationDetail
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.models import Party
from secretariat.features.members.rules.family_mail import FamilyMail
from secretariat.features.members.rules.field_definitions import REGISTRY_ID, TEMPLATE_FACTS, list_fields_tagged
from secretariat.features.members.rules.members import Gender, PartyKind, format_civility_salutation, infer_gender
from secretariat.features.members.rules.sizes import SizeMeasure

# The French endings of an adjective, as in « convoqué(e) ».
_FEMININE = "e"
_UNKNOWN_GENDER = "(e)"
_PLURAL = "s"
_FEMININE_PLURAL = "es"

MEMBER_FACT_FIELDS: Mapping[str, str] = {f"member_{name}": name for name in TEMPLATE_FACTS}
"""Member attribute by merge field name; the attributes are declared with the member's fields."""

_ORGANISATION_FACTS = {
    *list_fields_tagged(REGISTRY_ID),
    *(name for name in TEMPLATE_FACTS if BY_KEY[name].form is PartyKind.ORGANISATION),
    *(column.key for column in (Party.legal_form, Party.ape)),
}
ORGANISATION_FIELDS = frozenset(
    {
        *(f"member_{name}" for name in _ORGANISATION_FACTS),
        *(measure.value for measure in SizeMeasure),
        "by_turnover",
        "counted_on",
        "tenders",
    }
)
"""Merge fields that an association of persons is not offered."""

RECIPIENT_FIELDS: Mapping[str, MergeField] = {
    "greeting": MergeField(label=N_("Hello First name,"), is_personal=True),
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
        is_personal=True, if_so=N_("the member is a legal entity"), if_not=N_("the member is a person")
    ),
}

ASSOCIATION_FIELDS: Mapping[str, MergeField] = {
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

_DATE_FIELDS: Mapping[str, MergeField] = {
    "today": MergeField(label=N_("Date of the letter")),
    "in_two_weeks": MergeField(label=N_("Date in 15 days")),
}


def add_common_fields(
    fields: Mapping[str, MergeField], origin: MergeFieldOrigin | None = None
) -> Mapping[str, MergeField]:
    """Combine a template type's merge fields with those common to all templates.

    ``origin`` is set on the given fields that have none.
    """
    facts = {
        field: MergeField(label=BY_KEY[name].title, is_personal=True) for field, name in MEMBER_FACT_FIELDS.items()
    }
    groups = (
        (RECIPIENT_FIELDS, MergeFieldOrigin.MEMBER),
        (fields, origin),
        (ASSOCIATION_FIELDS, MergeFieldOrigin.ASSOCIATION),
        (facts, MergeFieldOrigin.MEMBER),
    )

    combined = {}
    for group, default_origin in groups:
        for name, field in group.items():
            combined[name] = replace(field, origin=field.origin or default_origin)
    return {**combined, **_DATE_FIELDS}


class LetterRecipientData(Protocol):
    """Describe the recipient of a letter: a person, or the representative of an organisation."""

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
    @property
    def family(self) -> FamilyMail | None: ...


def format_civility_call(recipient: LetterRecipientData) -> str:
    """Return « Madame », « Messieurs », « Madame, Monsieur », etc. for those who read a recipient's mail."""
    civilities = _list_civilities(recipient)
    if len(civilities) == 1:
        return format_civility_salutation(civilities[0])
    calls = {Gender.WOMAN: _("Ladies"), Gender.MAN: _("Gentlemen"), Gender.NONE: _("Madam, Sir")}
    return calls[_find_common_gender(civilities)]


def format_gender_ending(civilities: Sequence[str]) -> str:
    """Return the French ending of an adjective about the people with these civilities, such as « e » or « s »."""
    gender = _find_common_gender(civilities)
    if len(civilities) > 1:
        return _FEMININE_PLURAL if gender is Gender.WOMAN else _PLURAL
    return {Gender.WOMAN: _FEMININE, Gender.MAN: "", Gender.NONE: _UNKNOWN_GENDER}[gender]


def _list_civilities(recipient: LetterRecipientData) -> list[str]:
    family = recipient.family
    return [recipient.civility] if family is None else [adult.civility for adult in family.adults]


def _find_common_gender(civilities: Sequence[str]) -> Gender:
    genders = {*map(infer_gender, civilities)}
    return genders.pop() if len(genders) == 1 else Gender.NONE


def build_recipient_values(
    recipient: LetterRecipientData, facts: Collection[str] = MEMBER_FACT_FIELDS, *, is_member: bool = True
) -> dict[str, Any]:
    """Return a recipient's merge field values; ``facts`` selects the member attributes to include.

    The greetings, the first name and the ending are those of the adults who read the mail.
    """
    family = recipient.family
    call = format_civility_call(recipient)
    ending = format_gender_ending(_list_civilities(recipient))
    first_names = [recipient.first_name] if family is None else [adult.first_name for adult in family.adults]
    first_name = format_list(first_names) if all(first_names) else ""

    fact_values = dict(zip(TEMPLATE_FACTS, recipient.facts, strict=False))
    formatted_facts = {}
    for field in facts:
        attribute = MEMBER_FACT_FIELDS[field]
        formatted_facts[field] = format_field_value(attribute, fact_values.get(attribute))

    full_name = " ".join(part for part in (recipient.first_name, recipient.last_name.upper()) if part)
    address = recipient.address
    town = f"{address.postcode} {address.city}".strip()
    return {
        **formatted_facts,
        "greeting": _("Hello {name},", name=first_name) if first_name else _("Hello,"),
        "salutation": _format_salutation(recipient, call, ending) if is_member else f"{call},",
        "civility_call": call,
        "e": ending,
        "first_name": first_name,
        "member": recipient.name,
        "giver": full_name or recipient.representative,
        "member_address": ", ".join(part for part in (address.street, address.locality, town) if part),
        "number": recipient.number,
        "represents": recipient.is_organisation,
    }


def build_neutral_values() -> dict[str, str]:
    """Return the greetings and the ending of a text for nobody in particular."""
    call = _("Madam, Sir")
    return {"greeting": _("Hello,"), "salutation": f"{call},", "civility_call": call, "e": _UNKNOWN_GENDER}


def _format_salutation(recipient: LetterRecipientData, call: str, ending: str) -> str:
    """Return the opening of a letter to a member; ``ending`` comes from ``format_gender_ending``.

    « Cher adhérent » is left out if an adult who reads the mail is no member, or if a person's gender is unknown.
    """
    family = recipient.family
    is_read_by_members = family is None or (family.adults and set(family.adults) <= set(family.members))
    if not is_read_by_members or (ending == _UNKNOWN_GENDER and not recipient.is_organisation):
        return f"{call},"

    if ending == _FEMININE_PLURAL:
        return pgettext("women", "{civility}, dear members,", civility=call)
    if ending == _PLURAL:
        return _("{civility}, dear members,", civility=call)
    if ending == _FEMININE:  # also for a representative: « Madame, cher adhérent » looks like a mistake
        return pgettext("woman", "{civility}, dear member,", civility=call)
    return _("{civility}, dear member,", civility=call)


def build_association_values(association: AssociationDetail, on: date, *, by_email: bool = False) -> dict[str, Any]:
    """Return the merge field values of the association and of the letter's date."""
    return {
        "association": association.name,
        "association_address": format_registered_address(association),
        "association_email": association.email,
        "association_phone": format_phone(association.phone) if association.phone else "",
        "today": format_date(on),
        "in_two_weeks": format_date(on + timedelta(days=15)),
        "by_email": by_email,
    }


def format_place_and_date(city: str, on: date) -> str:
    """Return the line that dates a letter; a small association may have entered no town."""
    return _("{city}, {date}", city=city, date=format_date(on)) if city else format_date(on)

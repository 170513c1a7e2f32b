"""Build the vCards of members, which also carry the fields that vCard lacks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from secretariat.features.member_import.vcard_to_table import (
    EXTRA_KEY_PREFIX,
    RELATIVE_EMAIL_KEY,
    RELATIVE_PHONE_KEY,
    extract_vcard_cells,
)
from secretariat.features.members.rows import ContactRow, ExistingMember
from secretariat.features.members.rules.extra_fields import convert_extra_to_cell, get_extra_title
from secretariat.features.members.rules.family_mail import NO_FAMILY_CONTACT, FamilyContact
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.members_tab.export_cells import get_export_cell
from secretariat.formats.vcards import VCard, VCardAddress, VCardContactPoint


def iter_exported_vcards(
    members: Sequence[ExistingMember], keys: Sequence[str], family_contacts: Mapping[int, FamilyContact]
) -> Iterator[VCard]:
    """Yield the vCards of the members, with the fields ``keys`` and the relatives through whom they are reached."""
    for member in members:
        for card in _build_full_vcards(member, keys):
            yield _add_family_contact(card, family_contacts.get(member.party_id, NO_FAMILY_CONTACT))


def _build_full_vcards(member: ExistingMember, keys: Sequence[str]) -> list[VCard]:
    """Build a member's vCards. The first carries the fields that vCard lacks, the others the member number."""
    first, *others = _iter_vcards(member)
    standard_cells = extract_vcard_cells([first, *others])

    record = {key: get_export_cell(member, key) for key in keys if not standard_cells.get(key)}
    record |= {
        EXTRA_KEY_PREFIX + get_extra_title(name): convert_extra_to_cell(value)
        for name, value in member.values["extra"].items()
    }
    texts = {key: str(value) for key, value in record.items() if value is not None}

    number = (("number", texts["number"]),) if "number" in texts else ()
    return [
        replace(first, custom_values=tuple(texts.items())),
        *(replace(card, custom_values=number) for card in others),
    ]


def _add_family_contact(card: VCard, contact: FamilyContact) -> VCard:
    """Put a relative's e-mail address and phone first on a card, marked so that an import leaves them out."""
    if contact.email and all(email.value != contact.email for email in card.emails):
        emails = _build_contact_points(contact.email, "HOME") + card.emails
        card = replace(card, emails=emails, custom_values=(*card.custom_values, (RELATIVE_EMAIL_KEY, contact.email)))
    if contact.phone and all(phone.value != contact.phone for phone in card.telephones):
        phones = _build_contact_points(contact.phone, "HOME") + card.telephones
        card = replace(
            card, telephones=phones, custom_values=(*card.custom_values, (RELATIVE_PHONE_KEY, contact.phone))
        )
    return card


def _iter_vcards(member: ExistingMember) -> Iterator[VCard]:
    """Yield a person's vCard, or one per contact of an organisation, or else the organisation's own."""
    values = member.values
    address = VCardAddress(
        box=values["locality"] or "",
        extended=values["building"] or "",
        street=values["street"] or "",
        city=values["city"] or "",
        postcode=values["postcode"] or "",
        country=values["country"] or "",
        kinds=("WORK",),
    )
    addresses = (address,) if address.street or address.city else ()
    site = values["website"] or ""

    if values["kind"] is PartyKind.PERSON:
        yield VCard(
            full_name=values["name"],
            family_name=values["last_name"],
            given_name=values["first_name"],
            prefix=values["civility"],
            emails=_build_contact_points(values["email"], "HOME"),
            telephones=_build_contact_points(values["phone"], "HOME") + _build_contact_points(values["mobile"], "CELL"),
            addresses=addresses,
            url=site,
        )
    elif member.contacts:
        for contact in member.contacts:
            yield _build_contact_vcard(values, contact, addresses, site)
    else:
        yield VCard(
            full_name=values["name"],
            organization=values["name"],
            emails=_build_contact_points(values["email"], "WORK"),
            telephones=_build_contact_points(values["phone"], "WORK") + _build_contact_points(values["mobile"], "CELL"),
            addresses=addresses,
            url=site,
        )


def _build_contact_vcard(
    values: dict[str, Any], contact: ContactRow, addresses: tuple[VCardAddress, ...], site: str
) -> VCard:
    return VCard(
        full_name=contact.name,
        family_name=contact.last_name,
        given_name=contact.first_name,
        prefix=contact.civility,
        organization=values["name"],
        title=contact.function,
        # Never fall back to the organisation's e-mail: a re-import would give it to the contact.
        emails=_build_contact_points(contact.email, "WORK"),
        telephones=_build_contact_points(contact.phone, "WORK") + _build_contact_points(contact.mobile, "CELL"),
        addresses=addresses,
        url=site,
    )


def _build_contact_points(value: str, kind: str) -> tuple[VCardContactPoint, ...]:
    return (VCardContactPoint(value=value, kinds=(kind,)),) if value else ()

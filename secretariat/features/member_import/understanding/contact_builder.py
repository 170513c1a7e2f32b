"""Build the contacts of a member from the values of an imported line."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from secretariat.core.i18n import _, for_document
from secretariat.core.postcode_lookup import Territory
from secretariat.features.member_import.understanding.column_summary import ImportColumnSummary
from secretariat.features.member_import.understanding.imported_line_draft import MemberImportDraft
from secretariat.features.member_import.understanding.line_names import fill_name_parts
from secretariat.features.member_import.understanding.phone_cells import MOBILE_PREFIXES, normalize_phone
from secretariat.features.members.commands import NewContact
from secretariat.features.members.fields.enum_parsing import is_accounts_function
from secretariat.features.members.rules.email_owners import is_personal_email
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS
from secretariat.features.members.rules.members import (
    ContactRoleKind,
    PartyKind,
)


def assemble_contacts(draft: MemberImportDraft, territory: Territory, columns: ImportColumnSummary) -> None:
    """Replace the ``contact.N.…`` values of a draft by its ``contacts``."""
    values = draft.values
    if not any(key.startswith("contact.") for key in values):
        return

    people: dict[int, dict[str, Any]] = {}
    for key in tuple(values):
        if key.startswith("contact."):
            _contact, rank, name = key.split(".")
            people.setdefault(int(rank), {})[name] = values.pop(key)

    contacts = []
    for number, fields in sorted(people.items()):
        prefix = f"contact.{number}."
        _normalize_contact_fields(draft, fields, prefix, territory, columns)
        if not any(map(str.isalpha, fields["last_name"])):
            _keep_nameless_contact(draft, fields, prefix)
            continue

        if draft.kind is PartyKind.PERSON:  # a parent or emergency contact, not a representative
            if email := fields.pop("email", ""):
                draft.keep_in_notes(f"{prefix}email", email)
            draft.keep_in_notes(f"{prefix}name", " ".join(str(value) for value in fields.values() if value))
            continue

        if f"{prefix}roles" not in columns.role_keys:
            if number == 1:
                fields["roles"] = (ContactRoleKind.REPRESENTATIVE,)
            if is_accounts_function(fields.get("function", "")):
                fields["roles"] = (*fields.get("roles", ()), ContactRoleKind.INVOICING)
        if not columns.has_contact_details:
            _give_personal_details(values, fields, is_only_contact=len(people) == 1)
        contacts.append(NewContact(**fields))

    if contacts:
        values["contacts"] = tuple(contacts)


def list_contacts(values: Mapping[str, Any]) -> tuple[NewContact, ...]:
    """Return a line's contacts. Whoever has its ``billing_email`` receives the invoices; else a contact is added."""
    contacts: tuple[NewContact, ...] = values.get("contacts", ())
    email = values.get("billing_email")
    if not email:
        return contacts

    owner = next((contact for contact in contacts if contact.email.lower() == email.lower()), None)
    if owner is None:
        owner = NewContact(last_name=for_document(_("Accounts department")), email=email)
        contacts += (owner,)

    def assign_roles(contact: NewContact) -> NewContact:
        roles = tuple(role for role in contact.roles if role is not ContactRoleKind.INVOICING)
        return replace(contact, roles=(*roles, ContactRoleKind.INVOICING) if contact is owner else roles)

    return tuple(map(assign_roles, contacts))


def has_email_of_contact(values: Mapping[str, Any]) -> bool:
    """Return whether a line's e-mail is the personal address of one of its contacts, and so not the organisation's."""
    email = values.get("email")
    return any(
        contact.email == email and is_personal_email(contact.email, contact.first_name, contact.last_name)
        for contact in values.get("contacts", ())
    )


def _normalize_contact_fields(
    draft: MemberImportDraft, fields: dict[str, Any], prefix: str, territory: Territory, columns: ImportColumnSummary
) -> None:
    """Split a contact's whole name, take a lone first name as the family name, and convert the phones."""
    if "name" in fields:
        fill_name_parts(draft, fields.pop("name"), fields, columns.name_orders[f"{prefix}name"], draft.name)
    if not fields.get("last_name"):
        fields["last_name"] = fields.pop("first_name", "")
    for key in ("phone", "mobile"):
        if fields.get(key):
            normalize_phone(draft, fields, key, territory, prefix)


def _keep_nameless_contact(draft: MemberImportDraft, fields: Mapping[str, Any], prefix: str) -> None:
    """Give the member the e-mail and phones of a contact without a name if it has none, and note the rest."""
    values = draft.values
    for key, value in fields.items():
        if value and key in CONTACT_FACTS and not values.get(key):
            values[key] = value
        elif value and value != values.get(key):
            draft.keep_in_notes(f"{prefix}{key}", str(value))


def _give_personal_details(values: dict[str, Any], contact: dict[str, Any], *, is_only_contact: bool) -> None:
    """Give a contact the mobile number and the personal e-mail of an organisation's line.

    The organisation keeps its « Téléphone », since it may have no other. The line keeps the e-mail, which helps to
    identify it, but ``has_email_of_contact`` keeps that out of the record.
    """
    if is_personal_email(values.get("email", ""), contact.get("first_name", ""), contact["last_name"]):
        contact["email"] = values["email"]
    if is_only_contact and values.get("mobile"):
        contact["mobile"] = values.pop("mobile")
    elif is_only_contact and values.get("phone", "").startswith(MOBILE_PREFIXES):
        contact["mobile"] = values["phone"]

"""Compare the contacts of an imported line with those of its existing member."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product
from typing import Any

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, screen_language
from secretariat.core.name_comparison import is_named_in, is_same_name
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.text_normalization import name_key, normalize, split_words
from secretariat.features.member_import.imported_value_hashes import CONTACT_VALUE_KEYS
from secretariat.features.member_import.rows import Difference
from secretariat.features.member_import.understanding.member_update import (
    MemberImportUpdate,
    list_field_versions,
)
from secretariat.features.member_import.understanding.phone_cells import MOBILE_PREFIXES
from secretariat.features.member_import.understanding.value_comparison import is_same_value
from secretariat.features.members.commands import NewContact
from secretariat.features.members.fields.enum_parsing import is_accounts_function
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.rows import ContactRow
from secretariat.features.members.rules.email_owners import is_personal_email
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS
from secretariat.features.members.rules.members import (
    ROLE_LABELS,
    ContactRoleKind,
)

_USUAL_ROLES = frozenset((ContactRoleKind.REPRESENTATIVE, ContactRoleKind.INVOICING))


def move_details_to_contact(values: dict[str, Any], change: MemberImportUpdate) -> dict[str, Any]:
    """Return a line's values with e-mail and phones moved to its first contact if they seem personal.

    A value that differs from the record is personal if the contact is new, if it is a mobile number or if the e-mail
    contains the contact's name.
    """
    member = change.member
    contact, *other_contacts = values["contacts"]
    stored = member.values
    row = _find_contact(contact, member.contacts)

    values = dict(values)
    personal = {}
    for key in CONTACT_FACTS:
        value = values.get(key)
        before = stored.get(key)
        if not value or not before or is_same_value(key, value, before):
            continue
        if change.was_imported(key, value):
            del values[key]
        elif (
            row is None
            or value.startswith(MOBILE_PREFIXES)
            or (key == "email" and is_personal_email(value, contact.first_name, contact.last_name))
        ):
            personal[key] = value
            if row is None or getattr(row, key) != before:  # else the organisation is reached through that person
                del values[key]
    return values | {"contacts": (replace(contact, **personal), *other_contacts)}


def _add_contact(change: MemberImportUpdate, contact: NewContact, with_roles: bool) -> None:
    """Add a contact that the record lacks, unless it was erased or the import only fills empty fields."""
    people = change.member.contacts
    if change.was_imported(contact.name):
        warning = _(
            "{field}: “{after}” is not imported, because it was erased from the record.",
            field=_("Contact"),
            after=contact.name,
        )
        change.warnings.append(warning)
        return
    if change.keeps_stored_values and people:
        return

    if not with_roles and _find_representative(people):
        contact = replace(contact, roles=tuple(role for role in contact.roles if role is ContactRoleKind.INVOICING))
    change.new_contacts.append(contact)

    change.differences += _describe_new_contact(contact)


def _describe_new_contact(contact: NewContact) -> list[Difference]:
    """List a new contact for the preview: one entry for its name and main details, then one per other field."""
    names = f"{contact.first_name or '—'} / {contact.last_name}"
    parts = (
        names,
        contact.function,
        _("receives the invoices") if ContactRoleKind.INVOICING in contact.roles else "",
        contact.email,
        locale_formatting.format_phone(contact.phone),
        locale_formatting.format_phone(contact.mobile),
    )
    label = _("Contact (first name / family name)")
    differences = [Difference(label=label, before="", after=" – ".join(filter(None, parts)))]

    for key in CONTACT_VALUE_KEYS:
        value = getattr(contact, key)
        is_shown = key in ("function", *CONTACT_FACTS) or (key == "roles" and _USUAL_ROLES.issuperset(value))
        if value and not is_shown:
            label = _format_contact_label(key, contact.name)
            differences.append(Difference(label=label, before="", after=format_field_value(key, value)))
    return differences


def _format_contact_label(key: str, name: str) -> str:
    title = {"roles": _("Roles"), "since": _("Since")}.get(key) or BY_KEY[key].label
    return _("{field} of {name}", field=title, name=name)


@screen_language()
def _replaces_contacts(change: MemberImportUpdate) -> bool:
    """Return whether a list's contacts replace those of earlier lists, asking unless it is a season's list."""
    question = ActionQuestion(
        title=_("Do the contacts on this list replace the former ones?"),
        text=_("For some members, it names somebody else than the person who gets their letters or their invoices."),
        proposed=_("No, add them"),
        alternative=_("Yes, replace them"),
        has_default=False,
        needs_consent=True,
    )
    return change.lists_enrolments or chooses_alternative(question)


def _find_accountant(change: MemberImportUpdate) -> ContactRow | None:
    """Return the stored contact who receives the invoices, unless the line takes that role from her."""
    roles = {row.id: edits["roles"] for row, edits in change.contacts if "roles" in edits}
    people = change.member.contacts
    return next((row for row in people if ContactRoleKind.INVOICING in roles.get(row.id, row.roles)), None)


def _replace_accountant(change: MemberImportUpdate, contacts: Sequence[NewContact]) -> None:
    """Take the invoices from a contact who is not among a line's ``contacts``, if it names somebody else for them.

    As for the representative, that takes the user's word, or somebody whom an earlier list named.
    """
    before = _find_accountant(change)
    after = next((contact for contact in contacts if ContactRoleKind.INVOICING in contact.roles), None)
    if before is None or after is None or change.keeps_stored_values or ContactRoleKind.REPRESENTATIVE in before.roles:
        return

    for contact in contacts:
        has_her_address = bool(contact.email) and contact.email.lower() == before.email.lower()
        is_same_mailbox = has_her_address and name_key(contact.first_name) in ("", name_key(before.first_name))
        if is_same_mailbox or _find_contact(contact, (before,)) or _find_renamed_contact(change, contact) is before:
            return

    was_removed = change.was_imported(after.name)
    if row := _find_contact(after, change.member.contacts):
        was_removed = ContactRoleKind.INVOICING not in row.roles
        was_removed &= change.was_imported(after.name, "roles", after.roles)
    if was_removed or not (change.prefers_file or (change.was_imported(before.name) and _replaces_contacts(change))):
        change.is_held = True
        return

    roles = tuple(role for role in before.roles if role is not ContactRoleKind.INVOICING)
    change.contacts.append((before, {"roles": roles}))
    label = _(ROLE_LABELS[ContactRoleKind.INVOICING])
    change.differences.append(Difference(label=label, before=before.name, after=after.name))


def _compare_contact(change: MemberImportUpdate, contact: NewContact, with_roles: bool) -> None:
    """Add a new contact, or the edits to an existing one, to ``change``. Removed contacts are not re-added."""
    people = change.member.contacts
    row = _find_contact(contact, people) or _find_renamed_contact(change, contact)
    may_be_renamed = row is None and not change.was_imported(contact.name) and not change.keeps_stored_values
    if may_be_renamed and contact.email and contact.first_name:  # corrected or married name
        same = (contact.email.lower(), name_key(contact.first_name))
        row = next((person for person in people if (person.email.lower(), name_key(person.first_name)) == same), None)

    is_billing = ContactRoleKind.INVOICING in contact.roles
    if row is None and is_billing and contact.email and not contact.first_name:  # an address without its reader
        row = next((person for person in people if person.email.lower() == contact.email.lower()), None)

    holder = _find_accountant(change)
    if is_billing and not with_roles and holder and holder is not row:
        change.warnings.append(_("{name} still receives the invoices. Check the member’s record.", name=holder.name))
    if row is None:
        _add_contact(change, contact, with_roles)
        return

    keys = [key for key in CONTACT_VALUE_KEYS if with_roles or key != "roles"]
    if (
        is_billing
        and not with_roles
        and holder is None
        and not change.was_imported(contact.name, "roles", contact.roles)
    ):
        contact = replace(contact, roles=(*row.roles, ContactRoleKind.INVOICING))
        keys.append("roles")
    if may_be_renamed and contact.first_name:
        keys.append("last_name")
    _compare_contact_fields(change, contact, row, keys)


def _compare_contact_fields(
    change: MemberImportUpdate, contact: NewContact, row: ContactRow, keys: Sequence[str]
) -> None:
    """Add to ``change`` the edits that an imported contact makes to the given fields of a stored one."""
    edits: dict[str, Any] = {}
    for key in keys:
        after = getattr(contact, key)
        before = getattr(row, key)
        is_same = set(after) == set(before) if key == "roles" else normalize(str(after)) == normalize(str(before or ""))
        if (
            not after
            or is_same
            or (change.keeps_stored_values and before)
            or change.was_imported(contact.name, key, after)
        ):
            continue

        label = _format_contact_label(key, row.name)
        if change.hold_for_manual_edit(change.get_manual_edits(row.person_id, key), key, label, before, after):
            continue
        if change.hold_for_newer_value(row.person_id, key, label, before, after):
            continue

        edits[key] = after
        change.differences.append(
            Difference(label=label, before=format_field_value(key, before), after=format_field_value(key, after))
        )

    if edits:
        change.contacts.append((row, edits))


def _find_contact(contact: NewContact, people: Sequence[ContactRow]) -> ContactRow | None:
    row = next((row for row in people if is_same_name(contact.name, row.name)), None)
    return row or _find_by_short_name(contact.name, people)


def _find_renamed_contact(change: MemberImportUpdate, contact: NewContact) -> ContactRow | None:
    """Return the contact that had this name before a correction or a merge, or None."""
    for row in change.member.contacts:
        if any(is_same_name(contact.name, name) for name in change.list_former_names(row.person_id)):
            return row

        first_edits = change.get_manual_edits(row.person_id, "first_name")
        last_edits = change.get_manual_edits(row.person_id, "last_name")
        if first_edits is None and last_edits is None:
            continue
        names = product(
            list_field_versions(row.first_name, first_edits), list_field_versions(row.last_name, last_edits)
        )
        if any(is_same_name(contact.name, " ".join(name)) for name in names):
            return row
    return None


def _find_by_short_name(name: str, people: Sequence[ContactRow]) -> ContactRow | None:
    """Return the only contact that matches a short name such as « Guérin P. » or « M. Guérin », or None."""
    matches = [row for row in people if _is_short_for(name, row.name)]
    return matches[0] if len(matches) == 1 else None


def _is_short_for(short: str, name: str) -> bool:
    initials = {word[0] for word in split_words(name)}
    return initials.issuperset(split_words(short)) or is_named_in(short, name, initials)


def _find_representative(people: Sequence[ContactRow]) -> ContactRow | None:
    return next((row for row in people if ContactRoleKind.REPRESENTATIVE in row.roles), None)


def _report_representative_change(change: MemberImportUpdate, contacts: Sequence[NewContact]) -> None:
    """Record in ``change`` that the representative is replaced, or warn that one absent from the line stays."""
    before = _find_representative(change.member.contacts)
    edited = {row.id: (row.name, edits["roles"]) for row, edits in change.contacts if "roles" in edits}
    named = [*edited.values(), *((contact.name, contact.roles) for contact in change.new_contacts)]
    after = next((name for name, roles in named if ContactRoleKind.REPRESENTATIVE in roles), None)
    adds_other = change.new_contacts and any(contact.roles != (ContactRoleKind.INVOICING,) for contact in contacts)
    names_other = adds_other or (change.lists_enrolments and not change.only_fills and _find_lead(contacts))

    if before and after and before.id not in edited:
        label = _(ROLE_LABELS[ContactRoleKind.REPRESENTATIVE])
        change.differences.append(Difference(label=label, before=before.name, after=after))
        if ContactRoleKind.CONVOCATIONS in before.roles:
            warning = _("{name} still receives the notices of meetings. Check the member’s record.", name=before.name)
            change.warnings.append(warning)
    elif before and names_other and not any(_find_contact(contact, (before,)) for contact in contacts):
        warning = _("{name} stays the representative, though the list names somebody else.", name=before.name)
        change.warnings.append(warning)
        change.is_held |= not change.is_outdated


def _find_lead(contacts: Sequence[NewContact]) -> NewContact | None:
    """Return the one contact that a line gives as representative or, failing that, without any role."""
    leads = [contact for contact in contacts if ContactRoleKind.REPRESENTATIVE in contact.roles]
    leads = leads or [contact for contact in contacts if not contact.roles]
    return leads[0] if len(leads) == 1 else None


def _find_successor(change: MemberImportUpdate, contacts: Sequence[NewContact]) -> NewContact | None:
    """Return the contact who takes the place of a representative who has left, or is not among a line's ``contacts``.

    Unless the user says so, that takes a representative whom an earlier list had named.
    """
    people = change.member.contacts
    before = _find_representative(people)
    lead = _find_lead(contacts)
    is_listed = before is not None and any(_find_contact(contact, (before,)) for contact in contacts)
    if lead is None or is_listed or change.keeps_stored_values:
        return None
    if change.prefers_file:
        return lead

    row = _find_contact(lead, people) or _find_renamed_contact(change, lead)
    is_accountant = ContactRoleKind.INVOICING in lead.roles
    is_accountant |= row is not None and is_accounts_function(lead.function or row.function)
    was_removed = change.was_imported(lead.name, "roles", (ContactRoleKind.REPRESENTATIVE,))
    if is_accountant or was_removed:
        return None
    if before is None:
        return lead if change.lists_enrolments else None
    return lead if change.was_imported(before.name) and _replaces_contacts(change) else None


def _promote(change: MemberImportUpdate, contact: NewContact) -> NewContact:
    """Return a listed contact as the representative, with the other roles that the record gives her."""
    row = _find_contact(contact, change.member.contacts) or _find_renamed_contact(change, contact)
    kept = [role for role in row.roles if role is not ContactRoleKind.ALTERNATE] if row else []
    return replace(contact, roles=tuple(dict.fromkeys((ContactRoleKind.REPRESENTATIVE, *contact.roles, *kept))))


def compare_contacts(change: MemberImportUpdate, contacts: Sequence[NewContact], with_roles: bool) -> None:
    """Compare the contacts of a line. Their roles are ignored if it names several representatives."""
    if change.is_outdated:
        with_roles = False  # a former representative has no role left, and must not get hers back
    if with_roles and sum(ContactRoleKind.REPRESENTATIVE in contact.roles for contact in contacts) > 1:
        with_roles = False
        change.warnings.append(
            _(
                "“{name}” can have only one representative. Make the other person the alternate.",
                name=change.member.values["name"],
            )
        )

    _replace_accountant(change, contacts)
    successor = None if with_roles else _find_successor(change, contacts)
    for contact in contacts:
        if contact is successor:
            _compare_contact(change, _promote(change, contact), with_roles=True)
        else:
            _compare_contact(change, contact, with_roles)
    _report_representative_change(change, contacts)

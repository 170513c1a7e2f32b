"""Compare the persons named in an imported line with an organisation's existing contacts."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product
from typing import Any

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.core.text_normalization import is_named_in, is_same_name, name_key, normalize, split_words
from secretariat.features.members.commands import NewContact
from secretariat.features.members.importing.existing_member_values import format_field_value
from secretariat.features.members.importing.importable_fields import BY_KEY
from secretariat.features.members.importing.imported_value_hashes import CONTACT_VALUE_KEYS
from secretariat.features.members.importing.member_builder import CONTACT_DETAIL_KEYS, MOBILE_PREFIXES
from secretariat.features.members.importing.repeated_lines import is_same_value
from secretariat.features.members.importing.rows import Difference
from secretariat.features.members.importing.updates_keeping_manual_edits import MemberImportUpdate
from secretariat.features.members.rows import ContactRow
from secretariat.features.members.rules import ROLE_LABELS, ContactRoleKind
from secretariat.features.members.rules.name_parsing import email_contains_name


def move_details_to_contact(values: dict[str, Any], change: MemberImportUpdate) -> dict[str, Any]:
    """Return a line's values with e-mail and phones moved to its first contact if they seem personal.

    A value that differs from the record is personal if the contact is new, if it is a mobile number or if the e-mail
    contains the contact's name.
    """
    current = change.current
    contact, stored = values["contacts"][0], current.values
    row = _find_contact(contact, current.contacts)
    values, personal = dict(values), {}
    for key in CONTACT_DETAIL_KEYS:
        value, before = values.get(key), stored.get(key)
        if not value or not before or is_same_value(key, value, before):
            continue
        if change.was_imported(key, value):
            del values[key]
        elif (
            row is None
            or value.startswith(MOBILE_PREFIXES)
            or (key == "email" and email_contains_name(value, contact.last_name))
        ):
            personal[key] = value
            if row is None or getattr(row, key) != before:  # else the organisation is reached through that person
                del values[key]
    return values | {"contacts": (replace(contact, **personal), *values["contacts"][1:])}


def compare_contact(change: MemberImportUpdate, contact: NewContact, with_roles: bool) -> None:
    """Add a new contact, or the edits to an existing one, to ``change``. Removed contacts are not re-added."""
    people = change.current.contacts
    row = _find_contact(contact, people) or _find_renamed_contact(change, contact)
    may_be_renamed = row is None and not change.was_imported(contact.name) and not change.only_fills
    if may_be_renamed and contact.email and contact.first_name:  # corrected or married name
        same = (contact.email.lower(), name_key(contact.first_name))
        row = next((person for person in people if (person.email.lower(), name_key(person.first_name)) == same), None)
    if row is None and change.was_imported(contact.name):
        warning = _("{field}: “{after}” is not put back, somebody erased it.", field=_("Contact"), after=contact.name)
        change.warnings.append(warning)
        return
    if row is None and change.only_fills and people:
        return
    if row is None:
        if not with_roles and _find_representative(people):
            contact = replace(contact, roles=())
        change.new_contacts.append(contact)
        names = f"{contact.first_name or '—'} / {contact.last_name}"
        parts = (
            names,
            contact.function,
            contact.email,
            locale_formatting.format_phone(contact.phone),
            locale_formatting.format_phone(contact.mobile),
        )
        label = _("Contact (first name / family name)")
        change.differences.append(Difference(label=label, before="", after=" – ".join(filter(None, parts))))
        return
    edits: dict[str, Any] = {}
    for key in (*CONTACT_VALUE_KEYS, *(["last_name"] if may_be_renamed else [])):
        if key == "roles" and not with_roles:
            continue
        after, before = getattr(contact, key), getattr(row, key)
        is_same = set(after) == set(before) if key == "roles" else normalize(str(after)) == normalize(str(before or ""))
        if not after or is_same or (change.only_fills and before) or change.was_imported(contact.name, key, after):
            continue
        field = {"roles": _("Roles"), "since": _("Since")}.get(key) or BY_KEY[key].label
        label = _("{field} of {name}", field=field, name=row.name)
        if not change.yields_to_manual_edit(change.get_manual_edits(row.person_id, key), key, label, before, after):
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
    """Return the contact that had this name before a manual correction, or None."""
    for row in change.current.contacts:
        name_edits = [change.get_manual_edits(row.person_id, key) for key in ("first_name", "last_name")]
        parts = zip((row.first_name, row.last_name), name_edits, strict=True)
        name_history = [[current, *(edits.replaced if edits else ())] for current, edits in parts]
        if any(name_edits) and any(is_same_name(contact.name, " ".join(name)) for name in product(*name_history)):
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


def report_representative_change(change: MemberImportUpdate, contacts: Sequence[NewContact]) -> None:
    """Record in ``change`` that the representative is replaced, or warn that one absent from the line stays."""
    before = _find_representative(change.current.contacts)
    edited = {row.id: (row.name, edits["roles"]) for row, edits in change.contacts if "roles" in edits}
    named = [*edited.values(), *((contact.name, contact.roles) for contact in change.new_contacts)]
    after = next((name for name, roles in named if ContactRoleKind.REPRESENTATIVE in roles), None)
    if before and after and before.id not in edited:
        label = _(ROLE_LABELS[ContactRoleKind.REPRESENTATIVE])
        change.differences.append(Difference(label=label, before=before.name, after=after))
    elif before and change.new_contacts and not any(_find_contact(contact, (before,)) for contact in contacts):
        warning = _("{name} stays the representative, though the list names somebody else.", name=before.name)
        change.warnings.append(warning)

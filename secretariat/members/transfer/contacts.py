"""Compares the people whom a line names with the contacts that an organisation has."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import product
from typing import Any

from secretariat.base import formats
from secretariat.base.i18n import _
from secretariat.base.text import bare, fold, is_named_in, is_same_name, words
from secretariat.members.commands import NewContact
from secretariat.members.rows import ContactRow
from secretariat.members.rules import (
    ROLE_LABELS,
    Role,
)
from secretariat.members.rules.names import bears_name
from secretariat.members.transfer.assembly import MOBILES, REACHED
from secretariat.members.transfer.change import Change
from secretariat.members.transfer.current import shown
from secretariat.members.transfer.fields import BY_KEY
from secretariat.members.transfer.repeats import is_same
from secretariat.members.transfer.rows import Difference
from secretariat.members.transfer.said import OF_CONTACT


def of_contact(values: dict[str, Any], change: Change) -> dict[str, Any]:
    """The same line where its e-mail and telephones are those of the person whom it names, not the organisation's:
    those of somebody new, an address that bears the name, a mobile."""
    current = change.current
    contact, known = values["contacts"][0], current.values
    row = _contact_row(contact, current.contacts)
    values, theirs = dict(values), {}
    for key in REACHED:
        value, before = values.get(key), known.get(key)
        if not value or not before or is_same(key, value, before):
            continue
        if change.was_said(key, value):
            del values[key]
        elif row is None or value.startswith(MOBILES) or (key == "email" and bears_name(value, contact.last_name)):
            theirs[key] = value
            if row is None or getattr(row, key) != before:  # else the organisation is reached through that person
                del values[key]
    return values | {"contacts": (replace(contact, **theirs), *values["contacts"][1:])}


def compare_contact(change: Change, contact: NewContact, with_roles: bool) -> None:
    """Add somebody whom a line names, or what it says anew of them; who was removed by hand does not come back."""
    people = change.current.contacts
    row = _contact_row(contact, people) or _renamed(change, contact)
    is_called_anew = row is None and not change.was_said(contact.name) and not change.only_fills
    if is_called_anew and contact.email and contact.first_name:  # a family name that is put right, or a marriage
        same = (contact.email.lower(), bare(contact.first_name))
        row = next((each for each in people if (each.email.lower(), bare(each.first_name)) == same), None)
    if row is None and change.was_said(contact.name):
        told = _("{field}: “{after}” is not put back, somebody erased it.", field=_("Contact"), after=contact.name)
        change.warnings.append(told)
        return
    if row is None and change.only_fills and people:
        return
    if row is None:
        if not with_roles and _speaker(people):
            contact = replace(contact, roles=())
        change.new_contacts.append(contact)
        names = f"{contact.first_name or '—'} / {contact.last_name}"
        parts = (names, contact.function, contact.email, formats.phone(contact.phone), formats.phone(contact.mobile))
        label = _("Contact (first name / family name)")
        change.differences.append(Difference(label=label, before="", after=" – ".join(filter(None, parts))))
        return
    edits: dict[str, Any] = {}
    for key in (*OF_CONTACT, *(["last_name"] if is_called_anew else [])):
        if key == "roles" and not with_roles:
            continue
        after, before = getattr(contact, key), getattr(row, key)
        is_same = set(after) == set(before) if key == "roles" else fold(str(after)) == fold(str(before or ""))
        if not after or is_same or (change.only_fills and before) or change.was_said(contact.name, key, after):
            continue
        field = {"roles": _("Roles"), "since": _("Since")}.get(key) or BY_KEY[key].label
        label = _("{field} of {name}", field=field, name=row.name)
        if not change.gives_way(change.hand(row.person_id, key), key, label, before, after):
            edits[key] = after
            change.differences.append(Difference(label=label, before=shown(key, before), after=shown(key, after)))
    if edits:
        change.contacts.append((row, edits))


def _contact_row(contact: NewContact, people: Sequence[ContactRow]) -> ContactRow | None:
    row = next((row for row in people if is_same_name(contact.name, row.name)), None)
    return row or _called_shortly(contact.name, people)


def _renamed(change: Change, contact: NewContact) -> ContactRow | None:
    """Who was called so, until somebody corrected the name."""
    for row in change.current.contacts:
        hands = [change.hand(row.person_id, key) for key in ("first_name", "last_name")]
        parts = zip((row.first_name, row.last_name), hands, strict=True)
        ever = [[now, *(hand.replaced if hand else ())] for now, hand in parts]
        if any(hands) and any(is_same_name(contact.name, " ".join(name)) for name in product(*ever)):
            return row
    return None


def _called_shortly(name: str, people: Sequence[ContactRow]) -> ContactRow | None:
    """The only one who may be meant by « Guérin P. » or « M. Guérin », whose whole name somebody filled in since."""
    found = [row for row in people if _is_short_for(name, row.name)]
    return found[0] if len(found) == 1 else None


def _is_short_for(short: str, name: str) -> bool:
    initials = {word[0] for word in words(name)}
    return initials.issuperset(words(short)) or is_named_in(short, name, initials)


def _speaker(people: Sequence[ContactRow]) -> ContactRow | None:
    return next((row for row in people if Role.REPRESENTATIVE in row.roles), None)


def tell_representative(change: Change, contacts: Sequence[NewContact]) -> None:
    """Say who ceases to be the representative because the line names another one, or stays it though left out."""
    before = _speaker(change.current.contacts)
    edited = {row.id: (row.name, edits["roles"]) for row, edits in change.contacts if "roles" in edits}
    named = [*edited.values(), *((contact.name, contact.roles) for contact in change.new_contacts)]
    after = next((name for name, roles in named if Role.REPRESENTATIVE in roles), None)
    if before and after and before.id not in edited:
        label = _(ROLE_LABELS[Role.REPRESENTATIVE])
        change.differences.append(Difference(label=label, before=before.name, after=after))
    elif before and change.new_contacts and not any(_contact_row(contact, (before,)) for contact in contacts):
        told = _("{name} stays the representative, though the list names somebody else.", name=before.name)
        change.warnings.append(told)

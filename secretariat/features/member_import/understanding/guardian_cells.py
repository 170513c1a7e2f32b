"""Parse the cells of a list that name a child's guardian."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from secretariat.core.email_validation import check_email
from secretariat.core.errors import UserError
from secretariat.core.name_comparison import is_named_in
from secretariat.core.phone_validation import check_phone
from secretariat.core.text_normalization import name_key, normalize
from secretariat.features.association.rules import Territory
from secretariat.features.member_import.club_columns import ColumnRole
from secretariat.features.member_import.understanding.couples import split_couple_line
from secretariat.features.member_import.understanding.known_records import KnownPerson
from secretariat.features.members.commands import NewContact
from secretariat.features.members.rules.families import Resident
from secretariat.features.members.rules.name_parsing import split_relative_name

_EMAIL = re.compile(r"[^\s(),;]+@[^\s(),;]+")

_EMAIL_SEPARATOR = re.compile(r"\s+(?:-|et|ou)\s+|[\s,;/|]+")

_PHONE = re.compile(r"\+?\d[\d .-]{7,}\d")

_RELATION = re.compile(r"\(.*?\)|\b(?:(?:sa|son|ses|la|le|les) )?(?:m[eè]re|p[eè]re|maman|papa|parents?)\b", re.I)

_NO_NAME = frozenset(("", "non", "oui", "x", "majeur", "majeure", "adulte", "aucun", "neant", "lui meme", "elle meme"))


def parse_guardian(
    cells: Mapping[ColumnRole, str], child: Resident, territory: Territory
) -> tuple[NewContact | None, bool]:
    """Return the person in cells such as « Marc LOUVEL (père) 06 12… », and whether nothing else is in them."""
    text = cells.get(ColumnRole.GUARDIAN, "")
    email = cells.get(ColumnRole.GUARDIAN_EMAIL) or _find_first(_EMAIL, text)
    phone = cells.get(ColumnRole.GUARDIAN_PHONE) or _find_first(_PHONE, text)
    name = " ".join(_RELATION.sub(" ", _PHONE.sub(" ", _EMAIL.sub(" ", text))).split()).strip(" -–,;:/?")
    if normalize(name).replace("-", " ") in _NO_NAME:
        return None, False

    couple = split_couple_line(("full_name",), (name,), {})
    parts = couple.names[0] if couple else split_relative_name(name, child.last_name)
    if first_name := cells.get(ColumnRole.GUARDIAN_FIRST_NAME):
        parts = parts._replace(first_name=first_name, last_name=name)

    details: dict[str, Any] = {}
    with suppress(UserError):
        details["email"] = check_email(email) if email else ""
    with suppress(UserError):
        details["mobile"] = check_phone(phone, territory.value, child.postcode) if phone else ""

    guardian = NewContact(civility=parts.civility, first_name=parts.first_name, last_name=parts.last_name, **details)
    are_details_valid = "email" in details and "mobile" in details
    return guardian, couple is None and are_details_valid


def split_parent_emails(cell: str) -> tuple[str, str]:
    """Return the two addresses of a cell such as « a@ex.fr ; b@ex.fr », else the cell and an empty string."""
    parts = [part for part in _EMAIL_SEPARATOR.split(cell) if part]
    with suppress(UserError):
        if len(parts) == 2:
            return check_email(parts[0]), check_email(parts[1])
    return cell, ""


def is_same_guardian(stored: KnownPerson, listed: NewContact, cells: Mapping[ColumnRole, str]) -> bool:
    """Return whether the cells that gave ``listed`` name a stored guardian: in full, in short or as one of a couple."""
    stored_name = f"{stored.first_name} {stored.last_name}"
    listed_name = f"{listed.first_name} {listed.last_name}"
    text = _EMAIL.sub(" ", cells.get(ColumnRole.GUARDIAN, ""))
    if is_named_in(listed_name, stored_name) or is_named_in(stored_name, f"{listed_name} {text}"):
        return True

    # Parents may share an e-mail address, so it only tells that a family name was corrected or changed.
    has_same_email = bool(listed.email) and listed.email.lower() == stored.email.lower()
    return has_same_email and name_key(listed.first_name) == name_key(stored.first_name)


def is_surely_guardian(stored: KnownPerson, listed: NewContact) -> bool:
    """Return whether a name that fits a stored guardian cannot be the other parent's, as « M. Durand » could."""
    if stored.first_name:
        return is_named_in(stored.first_name, f"{listed.first_name} {listed.last_name}")
    return not listed.first_name and listed.civility == stored.civility


def _find_first(pattern: re.Pattern[str], text: str) -> str:
    match = pattern.search(text)
    return match.group() if match else ""

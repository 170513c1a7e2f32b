"""Tell whether the values of two lines, or of a line and a member, agree or conflict."""

from __future__ import annotations

from collections.abc import Mapping as Dictionary
from collections.abc import Sequence
from itertools import zip_longest
from typing import Any

from secretariat.core.postcode_lookup import matches_any_town
from secretariat.features.members.rules.field_definitions import (
    CONTACT_FACTS,
    PERSONAL_ID,
    REGISTRY_ID,
    list_fields_tagged,
)
from secretariat.features.members.rules.members import PartyKind

# Fields that distinguish two namesakes at the same location, and at any location. An organisation's e-mail is not
# among the former: it changes more often than a namesake appears next door.
_IDENTIFIER_KEYS = list_fields_tagged(REGISTRY_ID, PERSONAL_ID)

DISTINGUISHING_KEYS = {PartyKind.ORGANISATION: _IDENTIFIER_KEYS, PartyKind.PERSON: (*_IDENTIFIER_KEYS, "email")}

ALL_DISTINGUISHING_KEYS = (*_IDENTIFIER_KEYS, *CONTACT_FACTS, "postcode", "city")

_SIREN_LENGTH = 9


def has_conflicting_values(
    values: Dictionary[str, Any], other: Dictionary[str, Any], keys: Sequence[str], *, by_register: bool = True
) -> bool:
    """Return whether two records have different non-empty values for any of ``keys``.

    With ``by_register``, different SIRENs also conflict.
    """
    siren = _get_siren(values)
    other_siren = _get_siren(other)
    if by_register and siren and other_siren and siren != other_siren:
        return True

    for key in keys:
        value = values.get(key)
        other_value = other.get(key)
        if value and other_value and not is_same_value(key, value, other_value):
            return True
    return False


def is_same_value(key: str, value: Any, other_value: Any) -> bool:
    """Return whether two field values are equal, ignoring e-mail case, town spelling and leading zeros.

    Spreadsheets strip the leading zeros of member numbers.
    """
    if value == other_value:
        return True
    if key == "email":
        return bool(value.lower() == other_value.lower())
    if key == "city":
        return matches_any_town(value, (other_value,))
    return key == "number" and strip_leading_zeros(value) == strip_leading_zeros(other_value)


def is_shortened_name(name: str, other: str) -> bool:
    """Return whether two names match word by word as prefixes, e.g. « Écume Carto » and « Écume Cartographie »."""
    pairs = list(zip_longest(name.split(), other.split(), fillvalue=""))
    return all(
        min(left, right, key=len) and (left.startswith(right) or right.startswith(left)) for left, right in pairs
    )


def strip_leading_zeros(number: str) -> str:
    """Return a member number without its leading zeros."""
    return number.lstrip("0") or number


def _get_siren(values: Dictionary[str, Any]) -> str:
    """Return the SIREN, from its own field or from the start of the SIRET."""
    return values.get("siren") or (values.get("siret") or "")[:_SIREN_LENGTH]

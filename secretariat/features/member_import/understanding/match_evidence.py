"""Describe what a line and the member that it may duplicate have in common."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from secretariat.core.i18n import _
from secretariat.features.member_import.understanding.member_update import (
    is_equivalent_value,
)
from secretariat.features.member_import.understanding.value_comparison import is_same_value
from secretariat.features.members.fields.importable_fields import BY_KEY
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.rules.field_definitions import (
    CONTACT_DETAIL,
    LOCATION,
    PERSONAL_ID,
    REGISTRY_ID,
    list_fields_tagged,
)


def iter_match_evidence(values: Mapping[str, Any], stored: Mapping[str, Any]) -> Iterator[tuple[bool, str]]:
    """Yield ``(is equal, description)`` for each identifying field that both a line and a member have."""
    for key in list_fields_tagged(REGISTRY_ID, PERSONAL_ID, CONTACT_DETAIL, LOCATION):
        imported_value = values.get(key)
        stored_value = stored.get(key)
        if not (imported_value and stored_value):
            continue

        is_equivalent = is_equivalent_value(key, stored_value, imported_value)
        is_equal = is_equivalent or is_same_value(key, imported_value, stored_value)
        message_values = {"field": BY_KEY[key].label, "value": format_field_value(key, stored_value)}
        if is_equal:
            text = _("{field}: {value}", **message_values)
        else:
            text = _("{field} on the record: {value}", **message_values)
        yield is_equal, text

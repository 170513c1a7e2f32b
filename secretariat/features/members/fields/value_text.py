"""Format the value of a member field for display."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Any

from secretariat.core import locale_formatting
from secretariat.core.i18n import _
from secretariat.features.members.fields.consent_cells import format_consent
from secretariat.features.members.fields.importable_fields import get_base_field
from secretariat.features.members.rules.members import (
    CHANNEL_LABELS,
    PARTY_KIND_LABELS,
    ROLE_LABELS,
    STATE_LABELS,
    Channel,
    ContactRoleKind,
    PartyKind,
    State,
)


def format_field_value(key: str, value: Any) -> str:
    """Format the value of an import field for display."""
    if value is None or value == "":
        return ""
    if isinstance(value, date):
        return locale_formatting.format_short_date(value)

    if isinstance(value, State):
        return _(STATE_LABELS[value])
    if isinstance(value, Channel):
        return _(CHANNEL_LABELS[value])
    if isinstance(value, PartyKind):
        return _(PARTY_KIND_LABELS[value])

    if isinstance(value, (int, Decimal)):
        return locale_formatting.format_number(value)
    if isinstance(value, dict):
        return locale_formatting.format_list([f"{title} : {text}" for title, text in value.items()])

    if key == "consents":
        return ", ".join(map(format_consent, value))
    if isinstance(value, tuple):
        return ", ".join(_(ROLE_LABELS[item]) if isinstance(item, ContactRoleKind) else str(item) for item in value)
    return get_base_field(key).write(value)

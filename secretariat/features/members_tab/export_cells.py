"""Convert the stored values of a member to the cells of an export."""

from __future__ import annotations

from enum import Enum
from typing import Any

from secretariat.core import locale_formatting
from secretariat.features.members.fields.value_text import format_field_value
from secretariat.features.members.rows import ExistingMember
from secretariat.formats.table_writer import Value


def get_export_cell(member: ExistingMember, key: str) -> Value:
    """Return a member's cell for an import key, such as ``email``, ``postal.city`` or ``contact.2.email``."""
    if key.startswith("contact."):
        _contact, number, name = key.split(".")
        index = int(number) - 1
        return format_export_cell(name, getattr(member.contacts[index], name)) if index < len(member.contacts) else None

    _prefix, _dot, name = key.rpartition(".")
    return format_export_cell(name, member.values.get(key))


def format_export_cell(name: str, value: Any) -> Value:
    """Convert the value of the field ``name`` to a cell; None if it is empty."""
    if value is None or value == "":
        return None
    if name in ("phone", "mobile"):
        return use_plain_spaces(locale_formatting.format_phone(value)) if value.startswith("+33") else str(value)
    if name == "siret":
        return use_plain_spaces(locale_formatting.format_siret(value))
    if name == "domains":
        # A name may contain a comma; a semicolon shows the import that commas are not separators.
        joined = "; ".join(value)
        return f"{joined};" if "," in joined and ";" not in joined else joined
    cell: Value = format_field_value(name, value) if isinstance(value, (tuple, Enum)) else value
    return cell


def use_plain_spaces(text: str) -> str:
    """Replace narrow spaces, which would become « ? » if the file is saved in a legacy encoding."""
    return " ".join(text.split())

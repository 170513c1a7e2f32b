"""Recognise the columns of the lists that this program exports."""

from __future__ import annotations

from collections.abc import Collection

from secretariat.core.i18n import _, document_language
from secretariat.features.member_import.club_columns import (
    ColumnRole,
)
from secretariat.features.members.fields.export_headers import (
    format_extra_header,
    get_dues_headers,
    get_mail_merge_headers,
    get_price_headers,
    get_season_headers,
)
from secretariat.features.members.fields.importable_fields import KEPT_AS_EXTRA
from secretariat.features.members.fields.state_parsing import are_dues_statuses
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT
from secretariat.importing.headers import normalize_header


def is_record_export(headers: Collection[str]) -> bool:
    """Return whether headers are those of our own export of whole records."""
    return set(get_mail_merge_headers()) <= set(headers)


def is_own_export(headers: Collection[str]) -> bool:
    """Return whether headers are those of any of our own lists of members, which may show people who did not renew."""
    return is_record_export(headers) or set(get_season_headers()) <= set(headers)


def has_exported_dues(headers: Collection[str]) -> bool:
    """Return whether headers are those of the full export's list of members, with the amounts of its season."""
    return {*get_season_headers(), *get_dues_headers()} <= set(headers)


@document_language()
def find_exported_roles(table: ParsedTable) -> dict[int, ColumnRole]:
    """Return by position the roles of the columns of our own exports that give families and dues."""
    roles = {}
    if is_record_export(table.headers):
        roles[_("Household")] = ColumnRole.HOUSEHOLD
        roles[_("Legal guardian")] = ColumnRole.GUARDIAN
        roles[_("Guardian’s e-mail")] = ColumnRole.GUARDIAN_EMAIL
        roles[_("Guardian’s phone")] = ColumnRole.GUARDIAN_PHONE
    if has_exported_dues(table.headers):
        due_header, paid_header, _settled_header = get_dues_headers()
        roles |= {due_header: ColumnRole.AMOUNT_DUE, paid_header: ColumnRole.PAYMENT}
    return {index: roles[header] for index, header in enumerate(table.headers) if header in roles}


@document_language()
def find_exported_columns(table: ParsedTable) -> dict[int, str]:
    """Return, by position, the key of the columns of our own exports that hold a custom field or a computed value."""
    computed = set(get_mail_merge_headers())
    if has_exported_dues(table.headers):
        computed.update(get_dues_headers(), get_price_headers())
    if set(get_season_headers()) <= set(table.headers):
        computed.update(get_season_headers())
    computed.add(_("E-mail used for mailings"))

    keys = {index: KEPT_AS_EXTRA for index, header in enumerate(table.headers) if _is_extra_header(header)}
    keys |= {index: "" for index, header in enumerate(table.headers) if header in computed}

    names = [normalize_header(header) for header in table.headers]
    if {"organisation", "representant", "etat"} <= set(names):  # the member list as shown
        index = names.index("etat")
        if are_dues_statuses([row.cells[index] for row in table.rows[:SAMPLE_ROW_COUNT] if row.cells[index]]):
            keys[index] = ""
            is_last = index + 1 == len(names)
            if not is_last and names[index + 1].startswith("cotisation"):
                keys[index + 1] = ""
    return keys


def _is_extra_header(header: str) -> bool:
    """Return whether a header has this program's prefix for extra fields: « Champ : Date de la commande »."""
    return ":" in header and normalize_header(header.partition(":")[0]) == normalize_header(format_extra_header(""))

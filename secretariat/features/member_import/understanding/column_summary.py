"""Summarize which fields the columns of a list hold."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from secretariat.core.name_recognition import is_person_name
from secretariat.core.structs import Struct
from secretariat.features.member_import.column_mapping import MemberColumnMapping
from secretariat.features.member_import.understanding.couples import WHOLE_NAME_KEYS
from secretariat.features.members.rules.field_definitions import CONTACT_FACTS
from secretariat.features.members.rules.members import (
    State,
)
from secretariat.features.members.rules.name_parsing import (
    FullName,
    NameOrder,
    detect_name_order,
)
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import (
    SAMPLE_ROW_COUNT,
    are_mixed_names,
)
from secretariat.importing.header_words import ORGANISATION_WORDS
from secretariat.importing.headers import normalize_header

PERSON_ONLY_KEYS = ("born_on", "nationality")

_PERSON_KEYS = frozenset((*FullName._fields, *PERSON_ONLY_KEYS, "profession", *WHOLE_NAME_KEYS))


class ImportColumnSummary(Struct, frozen=True, kw_only=True):
    """Summarize which fields a file's columns hold, so that absent ones are not looked for on each line."""

    has_siren: bool
    has_kind: bool
    has_postcode: bool
    has_country: bool
    has_end: bool
    has_order: bool
    has_order_day: bool
    phones: tuple[str, ...]
    has_people: bool
    has_addresses: bool
    role_keys: frozenset[str]
    name_orders: Mapping[str, NameOrder]
    ending: State
    """The state that a past leaving date gives."""
    has_contact_details: bool
    is_mixed: bool = False
    """Whether the only name column holds both persons and organisations."""
    has_only_persons: bool = False

    @classmethod
    def from_keys(
        cls, keys: Iterable[str], name_orders: Mapping[str, NameOrder], ending: State = State.RESIGNED
    ) -> ImportColumnSummary:
        """Summarize the mapped field keys. ``name_orders`` holds the order of each column of whole names."""
        key_set = frozenset(keys)
        return cls(
            has_siren=bool(key_set & {"siren", "nic"}),
            has_kind="kind" in key_set,
            has_postcode="postcode" in key_set,
            has_country="country" in key_set,
            has_end="left_on" in key_set,
            has_order="order_status" in key_set,
            has_order_day="ordered_on" in key_set,
            phones=tuple(key for key in ("phone", "mobile") if key in key_set or "phone" in key_set),
            has_people=any(key.startswith("contact.") or key in _PERSON_KEYS for key in key_set),
            has_addresses=any(key.startswith(("postal.", "billing.")) for key in key_set),
            role_keys=frozenset(key for key in key_set if key.endswith(".roles")),
            name_orders=name_orders,
            ending=ending,
            has_contact_details=has_contact_detail_columns(key_set),
        )


def has_contact_detail_columns(keys: Iterable[str]) -> bool:
    """Return whether a list has columns for contacts' e-mails or phones, separate from the organisation's."""
    return any(key.startswith("contact.") and key.endswith(CONTACT_FACTS) for key in keys)


def summarize_columns(
    table: ParsedTable, mapping: MemberColumnMapping, *, has_only_persons: bool
) -> ImportColumnSummary:
    """Summarize the columns of a table from their fields, their headers and a sample of the names."""
    summary = ImportColumnSummary.from_keys(
        mapping.keys, _detect_name_orders(table, mapping), _infer_departure_state(table, mapping)
    )
    summary = replace(summary, has_only_persons=has_only_persons)
    if "name" not in mapping.keys or summary.has_people or summary.has_kind or has_only_persons:
        return summary

    index = mapping.keys.index("name")
    name_cells = [row.cells[index] for row in table.rows[:SAMPLE_ROW_COUNT] if row.cells[index]]
    is_neutral = ORGANISATION_WORDS.isdisjoint(split_header_words(table.headers[index]))
    return replace(summary, is_mixed=is_neutral and are_mixed_names(name_cells))


def _infer_departure_state(table: ParsedTable, mapping: MemberColumnMapping) -> State:
    """Return struck off or resigned, according to the header of the leaving date column."""
    header = normalize_header(table.headers[mapping.keys.index("left_on")]) if "left_on" in mapping.keys else ""
    return State.STRUCK_OFF if "radi" in header else State.RESIGNED


def _detect_name_orders(table: ParsedTable, mapping: MemberColumnMapping) -> dict[str, NameOrder]:
    """Return by field key the order of each column that may hold persons' whole names."""
    orders = {}
    for index, key in enumerate(mapping.keys):
        cells = (row.cells[index] for row in table.rows[:SAMPLE_ROW_COUNT])
        if key == "name":
            orders[key] = detect_name_order(filter(is_person_name, cells), table.headers[index])
        elif key in WHOLE_NAME_KEYS or (key.startswith("contact.") and key.endswith(".name")):
            orders[key] = detect_name_order(cells, table.headers[index], is_listed=key == "listed_name")
    return orders

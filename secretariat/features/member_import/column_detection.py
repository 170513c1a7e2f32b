"""Detect the mapping of a file's columns to member fields."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from secretariat.core.member_kind import MemberKind
from secretariat.features.member_import.club_columns import (
    COMPANY_KEYS,
    ColumnRole,
    detect_option_role,
)
from secretariat.features.member_import.column_mapping import MemberColumnMapping, build_extra_titles
from secretariat.features.member_import.exported_columns import (
    find_exported_columns,
    find_exported_roles,
)
from secretariat.features.member_import.rate_keys import build_rate_key
from secretariat.features.members.fields.enum_parsing import parse_party_kind
from secretariat.features.members.fields.importable_fields import (
    ADDRESS,
    BILLING,
    BY_KEY,
    CONTACT,
    KEPT_AS_EXTRA,
    MATCHED_FIELDS,
    REACH,
)
from secretariat.features.members.rules.extra_fields import SECOND_EMAIL
from secretariat.features.members.rules.members import PartyKind
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable
from secretariat.importing.cells import SAMPLE_ROW_COUNT, are_people, is_yes_no
from secretariat.importing.columns import ImportColumn
from secretariat.importing.fields import CellTest, ColumnMatch, ImportField, Subject
from secretariat.importing.headers import normalize_header
from secretariat.importing.matcher import match_columns
from secretariat.importing.member_lists import PARENT_WORDS, MemberListRules

_HEAD_HEADERS = frozenset(map(normalize_header, ("rattaché à", "rattaché(e) à", "rattachement", "chef de famille")))

_DEPENDANTS_HEADER = normalize_header("membres rattachés")  # the same links, seen from the adult

_GUARDIAN_ROLES = {
    "guardian.name": ColumnRole.GUARDIAN,
    "guardian.first_name": ColumnRole.GUARDIAN_FIRST_NAME,
    "guardian.email": ColumnRole.GUARDIAN_EMAIL,
    "guardian.phone": ColumnRole.GUARDIAN_PHONE,
}

_GUARDIAN_WORDS = PARENT_WORDS | {"parent", "resp", "responsable", "tuteur", "tutrice"}

_NOT_GUARDIAN_WORDS = frozenset(("beau", "belle", "grand", "grands", "prevenir", "urgence"))

_GUARDIAN_FIELDS = tuple(ImportField(key=key, title="") for key in _GUARDIAN_ROLES)


def _build_sample(table: ParsedTable, hidden: Collection[int]) -> tuple[list[str], list[tuple[str, ...]]]:
    """Return the headers and first rows for the column matcher, with the ``hidden`` columns blank."""
    headers = [header if table.has_header else "" for header in table.headers]
    rows = [row.cells for row in table.rows[:SAMPLE_ROW_COUNT]]
    if hidden:
        headers = ["" if index in hidden else header for index, header in enumerate(headers)]
        rows = [tuple("" if index in hidden else cell for index, cell in enumerate(row)) for row in rows]
    return headers, rows


def detect_column_mapping(
    table: ParsedTable,
    custom_titles: Collection[str] = (),
    member_kind: MemberKind = MemberKind.ORGANISATIONS,
    rate_names: Collection[str] = (),
) -> MemberColumnMapping:
    """Detect the mapping from headers and cells. ``custom_titles`` are the titles of the custom fields.

    Unrecognized filled columns are kept as extra information, except technical or redundant ones.
    """
    rate_keys = set(map(build_rate_key, rate_names))
    custom_names = set(map(normalize_header, custom_titles))
    names = [normalize_header(title) for title in build_extra_titles(table.headers)]
    option_roles, fixed_keys = _find_fixed_columns(table, names, member_kind)

    def is_rate(cell: str) -> bool:
        return build_rate_key(cell) in rate_keys

    def refine(columns: list[ImportColumn]) -> None:
        for column, name in zip(columns, names, strict=True):
            if name in custom_names and not _outranks_custom_field(name, column.key):
                column.assign(KEPT_AS_EXTRA)
            elif member_kind is MemberKind.ORGANISATIONS and _is_kind_of_rate(column, is_rate):
                column.key = ""
        MemberListRules(columns, member_kind, is_rate if rate_keys else None).apply()

    headers, rows = _build_sample(table, fixed_keys)
    matches = match_columns(headers, rows, (*MATCHED_FIELDS, *_GUARDIAN_FIELDS), refine)
    hidden = COMPANY_KEYS if member_kind is MemberKind.PERSONS else ()
    keys = [match.key if match.key in BY_KEY and match.key not in hidden else "" for match in matches]
    roles = {index: _GUARDIAN_ROLES[match.key] for index, match in enumerate(matches) if match.key in _GUARDIAN_ROLES}

    for index, match in enumerate(matches):
        if index in fixed_keys:
            keys[index] = fixed_keys[index]
        elif not keys[index] and index in table.first_filled:
            is_useless = match.is_technical or match.subject is Subject.PAYER or match.key == "kind"
            is_useless = is_useless or _is_card_link(table, index)
            is_wanted = index in roles or names[index] in custom_names
            is_skipped = not is_wanted and (is_useless or _is_redundant_column(table, keys, index))
            keys[index] = "" if is_skipped else KEPT_AS_EXTRA

    unsure = frozenset(index for index, match in enumerate(matches) if not match.is_sure and match.key == keys[index])
    mapping = MemberColumnMapping(keys=tuple(keys), roles=roles | option_roles, unsure=unsure)
    if member_kind.has_persons and "name" not in keys:
        return _map_second_parent_email(mapping, headers, matches)
    return mapping


def _map_second_parent_email(
    mapping: MemberColumnMapping, headers: Sequence[str], matches: Sequence[ColumnMatch]
) -> MemberColumnMapping:
    """Return the mapping in which the first column of a parent's e-mails that has no use fills « Deuxième e-mail »."""
    for index, match in enumerate(matches):
        is_unused = mapping.keys[index] == KEPT_AS_EXTRA and index not in mapping.roles
        if is_unused and match.topic in ("email", "guardian.email") and _is_parent_header(headers[index]):
            return mapping.with_column(index, KEPT_AS_EXTRA, custom_field=SECOND_EMAIL.title)
    return mapping


def _is_parent_header(header: str) -> bool:
    words = set(split_header_words(header))
    return bool(words & _GUARDIAN_WORDS) and words.isdisjoint(_NOT_GUARDIAN_WORDS)


def _is_kind_of_rate(column: ImportColumn, is_rate: CellTest) -> bool:
    """Return whether a column « Type » names rates such as « Entreprise », and sets no person apart."""
    if column.key != "kind" or column.evidence.is_sure:
        return False
    return all(is_rate(cell) and parse_party_kind(cell) is not PartyKind.PERSON for cell in column.cells)


def _find_fixed_columns(
    table: ParsedTable, names: Sequence[str], member_kind: MemberKind
) -> tuple[dict[int, ColumnRole], dict[int, str]]:
    """Return the roles and the field keys, by position, of the columns that are settled before matching.

    They are those of our own exports and those of activities, discounts and households. ``names`` are the normalized
    titles of all columns.
    """
    keys = find_exported_columns(table)
    roles = find_exported_roles(table)
    for index, header in enumerate(table.headers):
        cells = (row.cells[index] for row in table.rows)
        if index not in keys and (role := detect_option_role(header, cells, member_kind)):
            roles[index] = role

    head_column = _find_head_column(table) if member_kind.has_persons else None
    if head_column is not None:
        roles[head_column] = ColumnRole.ATTACHED_TO
        keys |= {index: "" for index, name in enumerate(names) if name == _DEPENDANTS_HEADER}

    return roles, keys | dict.fromkeys(roles, KEPT_AS_EXTRA)


def detect_other_parent_roles(
    table: ParsedTable, mapping: MemberColumnMapping, member_kind: MemberKind
) -> dict[int, ColumnRole]:
    """Return by position the columns that would give the guardian without the chosen ones, such as the mother's."""
    headers, rows = _build_sample(table, mapping.roles)
    fields = (*MATCHED_FIELDS, *_GUARDIAN_FIELDS)
    matches = match_columns(headers, rows, fields, lambda columns: MemberListRules(columns, member_kind, None).apply())

    roles = {}
    for index, match in enumerate(matches):
        # Without a parent's column, an emergency contact would pass for the guardian.
        is_parent = not PARENT_WORDS.isdisjoint(split_header_words(headers[index]))
        is_kept = mapping.keys[index] == KEPT_AS_EXTRA or index in mapping.custom_columns
        if is_parent and is_kept and match.key in _GUARDIAN_ROLES:
            roles[index] = _GUARDIAN_ROLES[match.key]
    return roles


def _find_head_column(table: ParsedTable) -> int | None:
    """Return the position of a column « Rattaché à » that names people, not clubs or companies; else None."""
    names = [normalize_header(header) for header in table.headers]
    for index, name in enumerate(names):
        if name in _HEAD_HEADERS:
            cells = [row.cells[index] for row in table.rows if row.cells[index]]
            if cells and (_DEPENDANTS_HEADER in names or are_people(cells, are_expected=True)):
                return index
    return None


def _is_card_link(table: ParsedTable, index: int) -> bool:
    """Return whether a column holds the links by which a website shows its own membership cards."""
    cells = (row.cells[index] for row in table.rows if row.cells[index])
    return "carte" in normalize_header(table.headers[index]) and all(cell.startswith("http") for cell in cells)


def _outranks_custom_field(name: str, key: str) -> bool:
    """Return whether a column keeps its field despite a custom field of its name, which an import may have created."""
    if key not in BY_KEY or name in ("parent", "parents"):
        return True  # it may yet prove to hold the rates or a guardian
    is_essential = BY_KEY[key].group in (ADDRESS, BILLING, REACH, CONTACT) or key.endswith(("name", "category"))
    return is_essential or name == normalize_header(BY_KEY[key].label)


def _is_redundant_column(table: ParsedTable, keys: Sequence[str], index: int) -> bool:
    """Return whether a column only repeats a mapped column on every line."""
    first = table.first_filled[index].cells
    if is_yes_no(first[index]):
        return False

    for other, key in enumerate(keys):
        is_candidate = key not in ("", KEPT_AS_EXTRA) and first[other] == first[index]
        if is_candidate and all(row.cells[index] in ("", row.cells[other]) for row in table.rows):
            return True
    return False

"""Hold, detect, override and describe the mapping of a file's columns to member fields."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, field, replace
from functools import lru_cache

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.member_kind import MemberKind
from secretariat.features.member_import.club_columns import (
    COLUMN_ROLE_LABELS,
    COMPANY_KEYS,
    ColumnRole,
    build_rate_key,
    detect_option_role,
)
from secretariat.features.members.fields.enum_parsing import are_dues_statuses
from secretariat.features.members.fields.importable_fields import (
    ADDRESS,
    BY_KEY,
    CONTACT,
    KEPT_AS_EXTRA,
    MATCHED_FIELDS,
    REACH,
    MultiColumnMode,
    format_extra_header,
    get_dues_headers,
    get_mail_merge_headers,
    get_price_headers,
    get_season_headers,
)
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable, compute_header_signature
from secretariat.formats.table_types import get_column_title
from secretariat.importing.cells import SAMPLE_ROW_COUNT, are_people, is_yes_no
from secretariat.importing.columns import ImportColumn
from secretariat.importing.fields import ImportField, Subject
from secretariat.importing.headers import get_vocabulary, normalize_header
from secretariat.importing.matcher import match_columns
from secretariat.importing.member_lists import PARENT_WORDS, MemberListRules

_MAX_LISTED_COLUMNS = 12
_CUSTOM_PREFIX_WORDS = frozenset(("champ", "custom", "field"))
_HEAD_HEADERS = frozenset(map(normalize_header, ("rattaché à", "rattaché(e) à", "rattachement", "chef de famille")))
_DEPENDANTS_HEADER = normalize_header("membres rattachés")  # the same links, seen from the adult
_GUARDIAN_ROLES = {
    "guardian.name": ColumnRole.GUARDIAN,
    "guardian.first_name": ColumnRole.GUARDIAN_FIRST_NAME,
    "guardian.email": ColumnRole.GUARDIAN_EMAIL,
    "guardian.phone": ColumnRole.GUARDIAN_PHONE,
}
_GUARDIAN_FIELDS = tuple(ImportField(key=key, title="") for key in _GUARDIAN_ROLES)


class InvalidMemberMappingError(UserError):
    """Raised when a mapping names a column or a field that does not exist."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberColumnMapping:
    """Hold the field key of each column in order; ``""`` marks a skipped column."""

    keys: tuple[str, ...]
    is_remembered: bool = False
    records_dues: bool | None = None
    """Whether amounts listed as paid are recorded as payments; None until the user is asked."""
    custom_columns: Dictionary[int, str] = field(default_factory=dict)
    """Custom field filled by an otherwise unmapped column, by position. It is created if necessary."""
    roles: Dictionary[int, ColumnRole] = field(default_factory=dict)
    """Use of the otherwise unmapped columns that hold dues, a household or a guardian, by position."""
    unsure: frozenset[int] = field(default=frozenset(), compare=False)
    """Positions of the columns whose detected field should be checked."""
    asked: frozenset[int] = field(default=frozenset(), compare=False)
    """Positions of the columns of money to ask about. One that has no role yet is neither due nor paid."""
    schedule: frozenset[int] = field(default=frozenset(), compare=False)
    """Asked positions that hold instalments. The answer on the first one goes for them all."""
    activity_candidates: Dictionary[int, ColumnRole] = field(default_factory=dict, compare=False)
    """Columns that may hold activities, with the role that each would then have."""

    @property
    def is_empty(self) -> bool:
        return not any(self.keys)

    def with_column(
        self, position: int, key: str, custom_field: str = "", role: ColumnRole | None = None
    ) -> MemberColumnMapping:
        """Return a copy in which one column maps to ``key``, to the custom field ``custom_field`` or to a ``role``.

        A field that takes a single column is removed from its previous one.
        """
        is_single = key in BY_KEY and BY_KEY[key].several is MultiColumnMode.FIRST_ONLY
        keys = ["" if is_single and other_key == key else other_key for other_key in self.keys]
        keys[position] = key
        custom_fields = {index: name for index, name in {**self.custom_columns, position: custom_field}.items() if name}
        roles = {index: use for index, use in {**self.roles, position: role}.items() if use}

        # A column that fills a field, or is skipped, is no longer asked about.
        settled = {position} if custom_field or key != KEPT_AS_EXTRA else set()
        return MemberColumnMapping(
            keys=tuple(keys),
            records_dues=self.records_dues,
            custom_columns=custom_fields,
            roles=roles,
            unsure=self.unsure - {position},
            asked=self.asked - settled,
            schedule=self.schedule - settled,
            activity_candidates={index: use for index, use in self.activity_candidates.items() if index not in settled},
        )

    def list_answered_positions(self, position: int) -> list[int]:
        """Return the columns that the question on a column is about."""
        if position == min(self.schedule, default=None):
            return sorted(self.schedule)
        return [position]

    def with_answer(self, position: int, role: ColumnRole | None) -> MemberColumnMapping:
        """Return a copy with the answer to the question on a column, which stays asked so that it can be changed."""
        mapping = self
        for answered in self.list_answered_positions(position):
            mapping = mapping.with_column(answered, KEPT_AS_EXTRA, role=role)
        if role and position in self.activity_candidates:
            return mapping
        return replace(mapping, asked=self.asked | {position})

    def get_extra_field_name(self, table: ParsedTable, position: int) -> str:
        """Return the unique name under which an unmapped column's cells are stored on the record."""
        return (
            self.custom_columns.get(position)
            or _build_extra_titles(table.headers)[position]
            or get_column_title(table, position)
        )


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
    names = [normalize_header(title) for title in _build_extra_titles(table.headers)]
    option_roles, fixed_keys = _find_fixed_columns(table, names, member_kind)

    def is_rate(cell: str) -> bool:
        return build_rate_key(cell) in rate_keys

    def refine(columns: list[ImportColumn]) -> None:
        for column, name in zip(columns, names, strict=True):
            if name in custom_names and not _outranks_custom_field(name, column.key):
                column.assign(KEPT_AS_EXTRA)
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
    return MemberColumnMapping(keys=tuple(keys), roles=roles | option_roles, unsure=unsure)


def _find_fixed_columns(
    table: ParsedTable, names: Sequence[str], member_kind: MemberKind
) -> tuple[dict[int, ColumnRole], dict[int, str]]:
    """Return the roles and the field keys, by position, of the columns that are settled before matching.

    They are those of our own exports and those of activities, discounts and households. ``names`` are the normalized
    titles of all columns.
    """
    keys = find_exported_columns(table)
    roles = _find_exported_roles(table)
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


def is_record_export(headers: Collection[str]) -> bool:
    """Return whether headers are those of our own export of whole records."""
    return set(get_mail_merge_headers()) <= set(headers)


def has_exported_dues(headers: Collection[str]) -> bool:
    """Return whether headers are those of the full export's list of members, with the amounts of its season."""
    return {*get_season_headers(), *get_dues_headers()} <= set(headers)


@document_language()
def _find_exported_roles(table: ParsedTable) -> dict[int, ColumnRole]:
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
    state_header = "statut" if "statut" in names else "etat"  # version 1.0 exported « Statut »
    if {"organisation", "representant", state_header} <= set(names):  # the member list as shown
        index = names.index(state_header)
        if are_dues_statuses([row.cells[index] for row in table.rows[:SAMPLE_ROW_COUNT] if row.cells[index]]):
            keys[index] = ""
            is_last = index + 1 == len(names)
            if not is_last and names[index + 1].startswith("cotisation"):
                keys[index + 1] = ""
    return keys


def _outranks_custom_field(name: str, key: str) -> bool:
    """Return whether a column keeps its field despite a custom field of its name, which an import may have created."""
    if key not in BY_KEY or name in ("parent", "parents"):
        return True  # it may yet prove to hold the rates or a guardian
    is_essential = BY_KEY[key].group in (ADDRESS, REACH, CONTACT) or key.endswith(("name", "category"))
    return is_essential or name == normalize_header(BY_KEY[key].label)


def _is_extra_header(header: str) -> bool:
    """Return whether a header has this program's prefix for extra fields: « Champ : Date de la commande »."""
    return ":" in header and normalize_header(header.partition(":")[0]) == normalize_header(format_extra_header(""))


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


def apply_saved_choices(
    saved_keys: Sequence[str], previously_detected: Sequence[str], detected: MemberColumnMapping
) -> tuple[str, ...]:
    """Return the detected field keys, overridden where the user changed the detection at the last import."""
    keys = []
    for saved, detected_before, detected_now in zip(saved_keys, previously_detected, detected.keys, strict=True):
        is_unknown_field = saved != "" and saved not in BY_KEY
        keys.append(detected_now if saved == detected_before or is_unknown_field else saved)
    return tuple(keys)


def apply_mapping_overrides(
    table: ParsedTable, mapping: MemberColumnMapping, overrides: Dictionary[str, str], hidden: Collection[str] = ()
) -> MemberColumnMapping:
    """Return the mapping changed by ``{header: field}``. An empty field skips the column.

    Headers and fields are compared normalized, and a column may be given by its number. The fields in ``hidden`` are
    not suggested. Raises ``InvalidMemberMappingError``.
    """
    names = [normalize_header(header) for header in table.headers]
    for header, wanted in overrides.items():
        wanted_name = normalize_header(header)
        if wanted_name in names:
            index = names.index(wanted_name)
        elif header.strip().isdecimal() and 1 <= int(header) <= len(names):
            index = int(header) - 1
        else:
            raise InvalidMemberMappingError(
                N_("The file has no column “{header}”: check its first line."), header=header
            )

        if role := next((role for role in ColumnRole if role == wanted), None):
            for position in mapping.list_answered_positions(index):
                mapping = mapping.with_column(position, KEPT_AS_EXTRA, role=role)
        else:
            mapping = mapping.with_column(index, resolve_field_key(wanted, hidden))
    return mapping


def resolve_field_key(wanted: str, hidden: Collection[str] = ()) -> str:
    """Return the key of a field given by key, title or known header. Raises ``InvalidMemberMappingError``."""
    if not wanted.strip() or wanted in BY_KEY:
        return wanted.strip()

    match = get_vocabulary(MATCHED_FIELDS).find_field(wanted)
    if match is None:
        raise InvalidMemberMappingError(
            N_("There is no field “{field}”: choose one of {fields}."),
            field=wanted,
            fields=", ".join((*(key for key in BY_KEY if not BY_KEY[key].number and key not in hidden), *ColumnRole)),
        )
    return match.key


def compute_layout_signature(table: ParsedTable, mapping: MemberColumnMapping) -> str:
    """Return the key under which a file layout is saved: from its headers, or its field keys if it has none."""
    return compute_header_signature(table.headers if table.has_header else ("#", *mapping.keys))


@lru_cache(8)
def _build_extra_titles(headers: tuple[str, ...]) -> list[str]:
    """Return a unique title for each header, without the prefix of « Champ : Taille ». Empty ones stay empty."""
    titles: list[str] = []
    for header in headers:
        before, _colon, label = header.partition(":")
        has_prefix = label.strip() and _CUSTOM_PREFIX_WORDS & set(split_header_words(before))
        base = label.strip() if has_prefix else header

        title = base
        number = 2
        while title and title in titles:
            title = f"{base} ({number})"
            number += 1
        titles.append(title)
    return titles


def describe_mapping(table: ParsedTable, mapping: MemberColumnMapping) -> list[tuple[str, str]]:
    """Return ``(column title, field title)`` for each column. The field title is empty for a skipped column."""
    titles = {index: _(COLUMN_ROLE_LABELS[role]) for index, role in mapping.roles.items()} | dict(
        mapping.custom_columns
    )
    return [
        (get_column_title(table, index), titles.get(index) or (BY_KEY[key].label if key in BY_KEY else ""))
        for index, key in enumerate(mapping.keys)
    ]


def list_skipped_columns(table: ParsedTable, mapping: MemberColumnMapping) -> list[str]:
    """Return the titles of up to twelve filled columns that are not imported, numbering ambiguous ones."""
    computed = [*get_mail_merge_headers(), *get_season_headers()]
    if has_exported_dues(table.headers):
        computed.append(get_dues_headers()[-1])  # it has no role, but is read with the amount due
        computed += get_price_headers()

    titles = []
    for index, key in enumerate(mapping.keys):
        if key or index not in table.first_filled or table.headers[index] in computed:
            continue
        title = get_column_title(table, index)
        if table.headers.count(title) > 1:
            title = _("{header} (column {number})", header=title, number=index + 1)
        titles.append(title)
    return titles if len(titles) <= _MAX_LISTED_COLUMNS else [*titles[:_MAX_LISTED_COLUMNS], "…"]

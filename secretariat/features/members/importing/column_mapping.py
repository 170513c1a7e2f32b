"""Map each column of a file to a member field, using its header, its neighbours and its content."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import chain, count

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.features.members.importing.club_columns import COLUMN_ROLE_LABELS, ColumnRole
from secretariat.features.members.importing.column_detection_by_content import (
    DITTO_MARKS,
    SAMPLE_ROW_COUNT,
    are_flags,
    are_full_addresses,
    are_people,
    cells_fit_field,
    cells_prove_field,
    guess_fields_by_content,
)
from secretariat.features.members.importing.column_scoring import (
    RANK_CELLS_ONLY,
    RANK_FALLBACK,
    RANK_UNDERSTOOD,
    THIRD_PARTY_WORDS,
    ColumnGuess,
    build_header_key,
    guess_column_field,
    is_payer_column,
    is_technical_column,
)
from secretariat.features.members.importing.enum_parsing import are_dues_statuses
from secretariat.features.members.importing.header_lookup import (
    find_header_year,
    get_fields_by_header,
    header_words,
    normalize_header,
    strip_common_prefix,
)
from secretariat.features.members.importing.importable_fields import (
    ADDRESS,
    BY_KEY,
    CONTACT,
    KEPT_AS_EXTRA,
    REACH,
    MultiColumnMode,
    format_extra_header,
    get_mail_merge_headers,
)
from secretariat.features.members.importing.member_or_contact_columns import ColumnOwnerResolver
from secretariat.features.members.rules import PartyKind
from secretariat.features.members.rules.name_parsing import is_civility
from secretariat.formats.header_detection import split_header_words
from secretariat.formats.table_reader import ParsedTable, compute_header_signature

_ENDS = frozenset(("end", "expiration", "expiry", "fin", "jusqu", "until"))
_MAX_LISTED_COLUMNS = 12
_FIRST_NAMES = ("first_name", "contact.1.first_name")
_EXTRA_GUESS = ColumnGuess(KEPT_AS_EXTRA, RANK_UNDERSTOOD)
_CLUB_ROW_THRESHOLD = 10
_NUMBER = re.compile(r"[A-Za-z]{0,4}[-/ ]?\d{1,6}")
_CUSTOM_PREFIX_WORDS = frozenset(("champ", "custom", "field"))


class InvalidMemberMappingError(UserError):
    """Raised when a mapping names a column or a field that does not exist."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberColumnMapping:
    """Hold the field key of each column in order; ``""`` marks a skipped column."""

    keys: tuple[str, ...]
    is_remembered: bool = False
    records_dues: bool | None = None
    """Whether amounts listed as paid are recorded as payments; None until the user is asked."""
    own: Dictionary[int, str] = field(default_factory=dict)
    """Custom field filled by an otherwise unmapped column, by position. It is created if necessary."""
    roles: Dictionary[int, ColumnRole] = field(default_factory=dict)
    """Use of the otherwise unmapped columns that hold a payment or a guardian, by position."""

    @property
    def is_empty(self) -> bool:
        return not any(self.keys)

    def with_column(
        self, position: int, key: str, own: str = "", role: ColumnRole | None = None
    ) -> MemberColumnMapping:
        """Return a copy in which one column maps to ``key``, to the custom field ``own`` or to a ``role``.

        A field that takes a single column is removed from its previous one.
        """
        single = key in BY_KEY and BY_KEY[key].several is MultiColumnMode.FIRST_ONLY
        keys = ["" if single and other_key == key else other_key for other_key in self.keys]
        keys[position] = key
        custom_fields = {index: name for index, name in {**self.own, position: own}.items() if name}
        roles = {index: use for index, use in {**self.roles, position: role}.items() if use}
        return MemberColumnMapping(keys=tuple(keys), records_dues=self.records_dues, own=custom_fields, roles=roles)

    def get_extra_field_name(self, table: ParsedTable, position: int) -> str:
        """Return the unique name under which an unmapped column's cells are stored on the record."""
        return (
            self.own.get(position) or _build_extra_titles(table.headers)[position] or get_column_title(table, position)
        )


def detect_column_mapping(table: ParsedTable, custom_titles: Collection[str] = ()) -> MemberColumnMapping:
    """Detect the mapping from headers and cells. ``custom_titles`` are the titles of the custom fields.

    Unrecognized filled columns are kept as extra information, except technical or redundant ones.
    """
    if not table.has_header:
        return MemberColumnMapping(keys=tuple(guess_fields_by_content(table)))
    headers = strip_common_prefix(table.headers)
    names = [build_header_key(header) for header in headers]
    lines = [row.cells for row in table.rows[:SAMPLE_ROW_COUNT]]
    data_rows = [cells for cells in lines if sum(map(bool, cells)) > 1]  # a lone cell is a section title
    columns = [
        [cells[index] for cells in (data_rows if len(data_rows) * 2 > len(lines) else lines) if cells[index]]
        for index in range(len(names))
    ]
    columns = [[cell for cell in cells if cell not in DITTO_MARKS] for cells in columns]
    custom_names = set(map(normalize_header, custom_titles))
    guesses = [guess_column_field(header, values) for header, values in zip(headers, columns, strict=True)]
    guesses = [
        None if name in custom_names and not _outranks_custom_field(name, guess) else guess
        for name, guess in zip(names, guesses, strict=True)
    ]
    derived = set(get_mail_merge_headers())
    if derived <= set(headers):  # one of our exports, whose family columns are no custom fields
        derived |= {_("Household"), _("Legal guardian")}
    guesses = [
        ColumnGuess("", 0) if header in derived else guess for header, guess in zip(headers, guesses, strict=True)
    ]
    guesses = [
        _EXTRA_GUESS if _is_extra_header(header) else guess
        for header, guess in zip(table.headers, guesses, strict=True)
    ]
    ColumnOwnerResolver(guesses, columns).resolve()
    _resolve_ambiguous_headers(headers, guesses, columns)
    keys = _assign_fields(guesses, table)
    for index, header in enumerate(headers):
        key = guess.key if (guess := guesses[index]) else None
        if not keys[index] and key != "" and index in table.first_filled:
            is_skipped = key in (None, "number") and is_technical_column(header) and names[index] not in custom_names
            keys[index] = "" if is_skipped or _is_redundant_column(table, keys, index) else KEPT_AS_EXTRA
    _ensure_name_column(table, headers, keys)
    return MemberColumnMapping(keys=tuple(keys))


def _outranks_custom_field(name: str, guess: ColumnGuess | None) -> bool:
    """Return whether a column keeps its field despite a custom field of its name, which an import may have created."""
    if guess is None or guess.key not in BY_KEY:
        return False
    import_field = BY_KEY[guess.key]
    is_essential = import_field.group in (ADDRESS, REACH, CONTACT) or guess.key.endswith(("name", "category"))
    return is_essential or name == normalize_header(import_field.label)


def _is_extra_header(header: str) -> bool:
    """Return whether a header has this program's prefix for extra fields: « Champ : Date de la commande »."""
    return ":" in header and normalize_header(header.partition(":")[0]) == normalize_header(format_extra_header(""))


def _ensure_name_column(table: ParsedTable, headers: Sequence[str], keys: list[str]) -> None:
    """Adjust ``keys`` so that a column names the members, falling back on one such as « Nom du compte ».

    « Aubert Claire » beside « Claire » is a full name, and a club repeated on every line is not an employer.
    """
    if "last_name" in keys and "first_name" in keys:
        if "name" in keys:
            name = keys.index("name")
            firms = [row.cells[name] for row in table.rows if row.cells[name]]
            is_club = len(firms) > max(_CLUB_ROW_THRESHOLD, len(table.rows) // 2) and len(set(firms)) == 1
            keys[name] = KEPT_AS_EXTRA if is_club else "name"
        last, first = keys.index("last_name"), keys.index("first_name")
        both = [
            (f" {row.cells[last]} ", f" {row.cells[first]} ")
            for row in table.rows[:SAMPLE_ROW_COUNT]
            if row.cells[first]
        ]
        if sum(first_cell in last_cell and first_cell != last_cell for last_cell, first_cell in both) * 2 > len(both):
            keys[last] = "full_name"
    elif not any(key.endswith("name") and not key.endswith(("first_name", "short_name")) for key in keys):
        columns = {
            index: [row.cells[index] for row in table.rows[:SAMPLE_ROW_COUNT] if row.cells[index]]
            for index, key in enumerate(keys)
            if key in ("", KEPT_AS_EXTRA) and not THIRD_PARTY_WORDS & set(header_words(headers[index]))
        }
        people = (index for index, values in columns.items() if are_people(values, expects_people=True))
        named = [index for index in columns if {"nom", "name"} & set(split_header_words(headers[index]))]
        name_columns = (index for index in named if cells_fit_field("name", columns[index]))
        if (index := next(chain(name_columns if "first_name" in keys else people, name_columns), None)) is not None:
            name_field = "full_name" if are_people(columns[index], expects_people=True) else "name"
            keys[index] = "last_name" if "first_name" in keys else name_field


def _assign_fields(guesses: Sequence[ColumnGuess | None], table: ParsedTable) -> list[str]:
    """Return the field key of each column.

    A single-column field goes to the best guess. A payer's column is only a fallback.
    """
    keys = [guess.key if guess and guess.key == KEPT_AS_EXTRA else "" for guess in guesses]
    for key in {guess[0] for guess in guesses if guess and guess[0]} - {KEPT_AS_EXTRA}:
        columns = [(guess[1], index) for index, guess in enumerate(guesses) if guess and guess[0] == key]
        sure = [
            candidate for candidate in columns if candidate[0] < RANK_FALLBACK and candidate[1] in table.first_filled
        ]
        chosen = [candidate for candidate in sure if not is_payer_column(table.headers[candidate[1]])]
        if not chosen:
            first = guesses[
                min(sure or [candidate for candidate in columns if candidate[0] >= RANK_FALLBACK] or columns)[1]
            ]
            is_one = first is not None and first.rank == RANK_CELLS_ONLY
            chosen = (
                sure or [candidate for candidate in columns if guesses[candidate[1]] == first][: 1 if is_one else None]
            )
        if key == "headcount" and all(find_header_year(table.headers[index]) for _rank, index in chosen):
            chosen = [max(chosen, key=lambda candidate: find_header_year(table.headers[candidate[1]]))]
        if key == "last_name":  # prefer the fullest column: « Nom d'usage » is often partly empty
            filled = {
                index: sum(bool(row.cells[index]) for row in table.rows[:SAMPLE_ROW_COUNT]) for _rank, index in chosen
            }
            chosen = [candidate for candidate in chosen if filled[candidate[1]] == max(filled.values())]
        for _rank, index in [min(chosen)] if BY_KEY[key].several is MultiColumnMode.FIRST_ONLY else chosen:
            keys[index] = key
    return keys


def _is_redundant_column(table: ParsedTable, keys: Sequence[str], index: int) -> bool:
    """Return whether a column only repeats a mapped column on every line."""
    first = table.first_filled[index].cells
    return any(
        all(row.cells[index] in ("", row.cells[other]) for row in table.rows)
        for other, key in enumerate(keys)
        if key not in ("", KEPT_AS_EXTRA) and first[other] == first[index]
    )


def apply_saved_choices(
    saved_keys: Sequence[str], previously_detected: Sequence[str], detected: MemberColumnMapping
) -> tuple[str, ...]:
    """Return the detected field keys, overridden where the user changed the detection at the last import."""
    return tuple(
        now if key == before or (key and key not in BY_KEY) else key
        for key, before, now in zip(saved_keys, previously_detected, detected.keys, strict=True)
    )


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
            mapping = mapping.with_column(index, KEPT_AS_EXTRA, role=role)
        else:
            mapping = mapping.with_column(index, resolve_field_key(wanted, hidden))
    return mapping


def resolve_field_key(wanted: str, hidden: Collection[str] = ()) -> str:
    """Return the key of a field given by key, title or known header. Raises ``InvalidMemberMappingError``."""
    if not wanted.strip() or wanted in BY_KEY:
        return wanted.strip()
    match = get_fields_by_header().get(normalize_header(wanted))
    if match is None:
        raise InvalidMemberMappingError(
            N_("There is no field “{field}”: choose one of {fields}."),
            field=wanted,
            fields=", ".join((*(key for key in BY_KEY if not BY_KEY[key].number and key not in hidden), *ColumnRole)),
        )
    return match[0].key


def compute_layout_signature(table: ParsedTable, mapping: MemberColumnMapping) -> str:
    """Return the key under which a file layout is saved: from its headers, or its field keys if it has none."""
    return compute_header_signature(table.headers if table.has_header else ("#", *mapping.keys))


def get_column_title(table: ParsedTable, position: int) -> str:
    """Return a column's header, or « Column N » if it has none."""
    return table.headers[position] or _("Column {number}", number=position + 1)


@lru_cache(8)
def _build_extra_titles(headers: tuple[str, ...]) -> list[str]:
    titles: list[str] = []
    for header in headers:
        before, _colon, label = header.partition(":")
        title = first = (
            label.strip() if label.strip() and _CUSTOM_PREFIX_WORDS & set(split_header_words(before)) else header
        )
        for number in count(2):
            if not title or title not in titles:
                break
            title = f"{first} ({number})"
        titles.append(title)
    return titles


def describe_mapping(table: ParsedTable, mapping: MemberColumnMapping) -> list[tuple[str, str]]:
    """Return ``(column title, field title)`` for each column. The field title is empty for a skipped column."""
    titles = {index: _(COLUMN_ROLE_LABELS[role]) for index, role in mapping.roles.items()} | dict(mapping.own)
    return [
        (get_column_title(table, index), titles.get(index) or (BY_KEY[key].label if key in BY_KEY else ""))
        for index, key in enumerate(mapping.keys)
    ]


def list_skipped_columns(table: ParsedTable, mapping: MemberColumnMapping) -> list[str]:
    """Return the titles of up to twelve filled columns that are not imported, numbering ambiguous ones."""
    titles = [
        title if table.headers.count(title) < 2 else _("{header} (column {number})", header=title, number=index + 1)
        for index, key in enumerate(mapping.keys)
        if not key and index in table.first_filled and table.headers[index] not in get_mail_merge_headers()
        for title in [get_column_title(table, index)]
    ]
    return titles if len(titles) <= _MAX_LISTED_COLUMNS else [*titles[:_MAX_LISTED_COLUMNS], "…"]


def _resolve_ambiguous_headers(
    headers: Sequence[str], guesses: list[ColumnGuess | None], columns: Sequence[Sequence[str]]
) -> None:
    """Adjust in place the guesses for headers whose meaning depends on the other columns."""
    resolver = _AmbiguousHeaderResolver(headers, guesses, columns)
    for index in range(len(headers)):
        if guesses[index] != _EXTRA_GUESS:  # such a column is about somebody other than the member
            resolver.resolve_column(index)
    for at, header in enumerate(headers):
        if not guesses[at] and columns[at] and not THIRD_PARTY_WORDS & set(header_words(header)):
            guesses[at] = _guess_address_part(guesses, at, columns[at])


class _AmbiguousHeaderResolver:
    """Choose the field of a header such as « Titre », « Statut » or « N° » from its cells and the other columns.

    Each ``_resolve_…`` method returns the new claim of a column, or ``None`` if none of its rules applies.
    A claim with an empty key leaves the column out of the import.
    """

    def __init__(
        self, headers: Sequence[str], claims: list[ColumnGuess | None], columns: Sequence[Sequence[str]]
    ) -> None:
        self._headers, self._claims, self._columns = headers, claims, columns
        self._names = [build_header_key(header) for header in headers]
        self._name_set = set(self._names)
        self._is_order_export = bool(self._name_set & {"referencecommande", "formule", "montantadhesion"})
        self._is_register_export = {"adrslibvoie", "titre"} <= self._name_set
        keys = [claim.key for claim in claims if claim and claim.key]
        self._has_first_name = any(key in _FIRST_NAMES for key in keys)
        self._lists_people = any(BY_KEY[key].form is PartyKind.PERSON or BY_KEY[key].key == "function" for key in keys)

    def resolve_column(self, index: int) -> None:
        """Update ``claims`` in place by the first rule that applies to a column."""
        name, values = self._names[index], self._columns[index]
        if name == "statut" and {"organisation", "representant"} <= self._name_set and are_dues_statuses(values):
            # This is an export of our own member list, whose status and dues columns are computed.
            self._claims[index] = ColumnGuess("", 0)
            if index + 1 < len(self._names) and self._names[index + 1].startswith("cotisation"):
                self._claims[index + 1] = ColumnGuess("", 0)
            return
        self._claims[index] = (
            self._resolve_title(index, name, values)
            or self._resolve_export_column(name, values)
            or self._resolve_date(index, name)
            or self._resolve_number(index, name, values)
            or self._resolve_name(index, name, values)
            or self._resolve_address(index, name, values)
            or self._claims[index]
        )

    def _get_key(self, index: int) -> str:
        claim = self._claims[index]
        return claim.key if claim else ""

    def _resolve_title(self, index: int, name: str, values: Sequence[str]) -> ColumnGuess | None:
        """Read « Titre » as the name of an association, a civility or a function."""
        if name != "titre":
            return None
        if self._is_register_export:
            return ColumnGuess("name", 0)
        is_first = "titre" not in self._names[:index]
        return ColumnGuess("civility" if is_first and all(map(is_civility, values)) else "function", 40)

    def _resolve_export_column(self, name: str, values: Sequence[str]) -> ColumnGuess | None:
        """Read the headers that have a special meaning in an export of orders or of the register of associations."""
        if name == "numero" and self._is_order_export:
            return ColumnGuess("", 0)
        if name == "statut" and self._is_order_export:
            return ColumnGuess("order_status", 40)
        if name == "date" and self._is_order_export:
            return ColumnGuess("ordered_on", 40)
        if name == "position" and self._is_register_export:
            return ColumnGuess(KEPT_AS_EXTRA, 0)
        if name == "id":
            is_member_number = (
                _are_member_numbers(values) and not self._is_register_export and not self._is_order_export
            )
            return ColumnGuess("number" if is_member_number else "", 60)
        return None

    def _resolve_date(self, index: int, name: str) -> ColumnGuess | None:
        """Distinguish an end date from the joining date, and the creation of a record from that of a firm."""
        if self._get_key(index) == "joined_on" and _ENDS.intersection(header_words(self._headers[index])):
            return ColumnGuess(KEPT_AS_EXTRA, 0)
        if name in ("datedecreation", "datecreation", "creation"):
            lists_firms = not self._has_first_name and bool(self._name_set & {"siret", "siren"})
            return ColumnGuess("founded_on" if lists_firms else KEPT_AS_EXTRA, 0)
        return None

    def _resolve_number(self, index: int, name: str, values: Sequence[str]) -> ColumnGuess | None:
        """Read « Numéro » or « N° » as a house number, a member number or neither."""
        if name == "numero" and _is_house_number(self._claims, self._columns, index):
            return ColumnGuess("street", 60)
        if name == "numero" and _are_repeated_numbers(values):
            return ColumnGuess(KEPT_AS_EXTRA, 0)
        if name in ("n", "no"):
            if _count_neighbours(self._claims, index, "street"):  # « Rue, N° » is written too
                return ColumnGuess("street", 60)
            return ColumnGuess("number" if _are_member_numbers(values) else "", 60)
        return None

    def _resolve_name(self, index: int, name: str, values: Sequence[str]) -> ColumnGuess | None:
        """Recognise a name column that holds the last names of contacts, yes/no flags, or people instead of firms."""
        key = self._get_key(index)
        if name == "contact" and key == "contact.1.name":
            return ColumnGuess("contact.1.last_name" if self._has_first_name else "contact.1.name", 40)
        if key == "name" and are_flags(values):
            return ColumnGuess(
                "" if self._names.count(name) > 1 or "companyname" in self._name_set else KEPT_AS_EXTRA, 0
            )
        if key == "name" and are_people(values, name, expects_people=self._lists_people):
            return ColumnGuess("full_name", 40)
        return None

    def _resolve_address(self, index: int, name: str, values: Sequence[str]) -> ColumnGuess | None:
        """Recognise e-mail addresses under « Adresse », and the region in « City, State, Zip »."""
        if name == "adresse" and index + 1 < len(self._names) and values and all("@" in value for value in values):
            return ColumnGuess("email", 60)
        if self._get_key(index) in ("category", "state") and _count_neighbours(self._claims, index, ADDRESS) > 1:
            return ColumnGuess(KEPT_AS_EXTRA, 0)
        return None


def _guess_address_part(guesses: Sequence[ColumnGuess | None], index: int, values: Sequence[str]) -> ColumnGuess | None:
    """Guess from its cells which address part a column holds, if other address columns are near it."""
    near = {BY_KEY[guess.key].key for guess in guesses[max(index - 3, 0) : index + 4] if guess and guess.key}
    if _count_neighbours(guesses, index, "city") and _are_foreign_postcodes(values):
        return ColumnGuess("postcode", RANK_FALLBACK)
    key = next((key for key in BY_KEY if BY_KEY[key].group is ADDRESS and cells_prove_field(key, values)), "")
    is_placed = _count_neighbours(guesses, index, ADDRESS) or (key == "street" and near & {"postcode", "city"})
    return ColumnGuess(key, RANK_FALLBACK + 1) if key and (is_placed or are_full_addresses(values)) else None


def _is_house_number(guesses: Sequence[ColumnGuess | None], columns: Sequence[Sequence[str]], index: int) -> bool:
    """Return whether a column is followed by a street column that has no house numbers."""
    street = guesses[index + 1] if index + 1 < len(guesses) else None
    return bool(street and street.key == "street") and not any(value[0].isdecimal() for value in columns[index + 1])


def _count_neighbours(guesses: Sequence[ColumnGuess | None], index: int, key_or_group: str) -> int:
    """Count the adjacent columns that map to the given field or field group."""
    fields = [
        BY_KEY[guess[0]]
        for guess in guesses[max(index - 1, 0) : index + 2]
        if guess and guess[0] and guess is not guesses[index]
    ]
    return sum(key_or_group in (import_field.key, import_field.group) for import_field in fields)


def _are_member_numbers(values: Sequence[str]) -> bool:
    """Return whether the cells are member numbers, not mere line numbers, which change when a list is sorted."""
    if len(set(values)) * 5 < len(values) * 4 or not all(_NUMBER.fullmatch(value) for value in values):
        return False
    return [value.lstrip("0") for value in values] != [str(rank) for rank in range(1, len(values) + 1)]


def _are_foreign_postcodes(values: Sequence[str]) -> bool:
    """Return whether the cells are four-digit postcodes, as in Switzerland and Belgium, rather than years."""
    is_year = all(value[:2] in ("19", "20") for value in values)
    return bool(values) and not is_year and all(map(re.compile(r"\d{4}").fullmatch, values))


def _are_repeated_numbers(values: Sequence[str]) -> bool:
    """Return whether the cells are numbers with repeats, such as shirt or group numbers."""
    return all(map(str.isdecimal, values)) and len(set(values)) < len(values)

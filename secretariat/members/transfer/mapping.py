"""Tells which field each column of a file fills: by its header, by what other columns there are, or by its content."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import chain, count

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.interchange.layout import folded_words
from secretariat.interchange.tables import Table, signature
from secretariat.members.rules import PartyKind
from secretariat.members.rules.names import is_civility
from secretariat.members.transfer.content import (
    SAMPLE,
    are_flags,
    are_people,
    are_whole_addresses,
    by_content,
    holds,
    proves,
)
from secretariat.members.transfer.fields import (
    ADDRESS,
    BY_KEY,
    FIELDS,
    KEPT_AS_EXTRA,
    Several,
    extra_header,
    merge_headers,
)
from secretariat.members.transfer.headers import by_header, folded, header_words, without_prefix, year_of
from secretariat.members.transfer.judging import (
    BY_CELLS,
    ELSE,
    FIRM,
    STANDS_IN,
    Claim,
    claimed,
    is_payers,
    is_technical,
    name_of,
)
from secretariat.members.transfer.owners import Owners
from secretariat.members.transfer.words import are_computed

_ENDS = frozenset(("end", "expiration", "expiry", "fin", "jusqu", "until"))
_SHOWN = 12
_FIRST_NAMES = ("first_name", "contact.1.first_name")
_KEPT = Claim(KEPT_AS_EXTRA, FIRM)
_A_CLUB = 10
_NUMBER = re.compile(r"[A-Za-z]{0,4}[-/ ]?\d{1,6}")
_OF_PROGRAMS = frozenset(("champ", "custom", "field"))


class WrongMapping(Refusal):
    """A column or a field that was named does not exist."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Mapping:
    """The field of each column, in their order; ``""`` for a column that is left out."""

    keys: tuple[str, ...]
    is_remembered: bool = False
    records_dues: bool | None = None
    """Whether what the list says was paid becomes payments; nothing as long as nobody was asked."""
    own: Dictionary[int, str] = field(default_factory=dict)
    """The field of the association's own that a column without another fills, by position; it is made if need be."""

    @property
    def is_empty(self) -> bool:
        return not any(self.keys)

    def replaced(self, position: int, key: str, own: str = "") -> Mapping:
        """This mapping with another field for one column, which a field for one column only leaves elsewhere."""
        single = key in BY_KEY and BY_KEY[key].several is Several.FIRST_ONLY
        keys = ["" if single and each == key else each for each in self.keys]
        keys[position] = key
        owns = {at: name for at, name in {**self.own, position: own}.items() if name}
        return Mapping(keys=tuple(keys), records_dues=self.records_dues, own=owns)

    def kept_title(self, table: Table, position: int) -> str:
        """What the cells of a column that has no field are called on the record; no two columns are called alike."""
        return self.own.get(position) or _kept_titles(table.headers)[position] or column_title(table, position)


def automatic(table: Table, own: Collection[str] = ()) -> Mapping:
    """The mapping that headers and cells tell together; nothing filled is left out but what served another program.

    ``own`` are the titles of the association's own fields.
    """
    if not table.has_header:
        return Mapping(keys=tuple(by_content(table)))
    headers = without_prefix(table.headers)
    names = [name_of(header) for header in headers]
    lines = [row.cells for row in table.rows[:SAMPLE]]
    told = [cells for cells in lines if sum(map(bool, cells)) > 1]  # what stands alone on its line is a title
    columns = [
        [cells[at] for cells in (told if len(told) * 2 > len(lines) else lines) if cells[at]]
        for at in range(len(names))
    ]
    own_names = set(map(folded, own))
    found = [
        None if name in own_names else claimed(header, values)
        for name, header, values in zip(names, headers, columns, strict=True)
    ]
    found = [Claim("", 0) if header in merge_headers() else each for header, each in zip(headers, found, strict=True)]
    found = [_KEPT if _is_kept(header) else each for header, each in zip(table.headers, found, strict=True)]
    Owners(found, columns).settle()
    _tell_context(headers, found, columns)
    keys = _shared_out(found, table)
    for at, header in enumerate(headers):
        key = each.key if (each := found[at]) else None
        if not keys[at] and key != "" and at in table.first_filled:
            is_left = key in (None, "number") and is_technical(header) and names[at] not in own_names
            keys[at] = "" if is_left or _is_repeated(table, keys, at) else KEPT_AS_EXTRA
    _name_somebody(table, headers, keys)
    return Mapping(keys=tuple(keys))


def _is_kept(header: str) -> bool:
    """Whether our own export says that a column is no field of the record: « Champ : Date de la commande »."""
    return ":" in header and folded(header.partition(":")[0]) == folded(extra_header(""))


def _name_somebody(table: Table, headers: Sequence[str], keys: list[str]) -> None:
    """See that a list says who its members are: « Nom du compte » does where nothing else names them.

    « Aubert Claire » beside « Claire » is a whole name, and the club that stands on every line is nobody's employer.
    """
    if "last_name" in keys and "first_name" in keys:
        if "name" in keys:
            name = keys.index("name")
            firms = [row.cells[name] for row in table.rows if row.cells[name]]
            is_club = len(firms) > max(_A_CLUB, len(table.rows) // 2) and len(set(firms)) == 1
            keys[name] = KEPT_AS_EXTRA if is_club else "name"
        last, first = keys.index("last_name"), keys.index("first_name")
        both = [(f" {row.cells[last]} ", f" {row.cells[first]} ") for row in table.rows[:SAMPLE] if row.cells[first]]
        if sum(one in whole and one != whole for whole, one in both) * 2 > len(both):
            keys[last] = "full_name"
    elif not any(key.endswith("name") and not key.endswith(("first_name", "short_name")) for key in keys):
        columns = {
            at: [row.cells[at] for row in table.rows[:SAMPLE] if row.cells[at]]
            for at, key in enumerate(keys)
            if key in ("", KEPT_AS_EXTRA) and not ELSE & set(header_words(headers[at]))
        }
        people = (at for at, values in columns.items() if are_people(values, is_told=True))
        named = [at for at in columns if {"nom", "name"} & set(folded_words(headers[at]))]
        called = (at for at in named if holds("name", columns[at]))
        if (at := next(chain(called if "first_name" in keys else people, called), None)) is not None:
            whole = "full_name" if are_people(columns[at], is_told=True) else "name"
            keys[at] = "last_name" if "first_name" in keys else whole


def _shared_out(found: Sequence[Claim | None], table: Table) -> list[str]:
    """The field of each column; a field for one column goes to the best, and what a payer says only stands in."""
    keys = [each.key if each and each.key == KEPT_AS_EXTRA else "" for each in found]
    for key in {each[0] for each in found if each and each[0]} - {KEPT_AS_EXTRA}:
        columns = [(each[1], at) for at, each in enumerate(found) if each and each[0] == key]
        sure = [each for each in columns if each[0] < STANDS_IN and each[1] in table.first_filled]
        own = [each for each in sure if not is_payers(table.headers[each[1]])]
        if not own:
            first = found[min(sure or [each for each in columns if each[0] >= STANDS_IN] or columns)[1]]
            is_one = first is not None and first.rank == BY_CELLS
            own = sure or [each for each in columns if found[each[1]] == first][: 1 if is_one else None]
        if key == "headcount" and all(year_of(table.headers[at]) for _rank, at in own):
            own = [max(own, key=lambda each: year_of(table.headers[each[1]]))]
        if key == "last_name":  # « Nom d'usage » is filled for some
            filled = {at: sum(bool(row.cells[at]) for row in table.rows[:SAMPLE]) for _rank, at in own}
            own = [each for each in own if filled[each[1]] == max(filled.values())]
        for _rank, at in [min(own)] if BY_KEY[key].several is Several.FIRST_ONLY else own:
            keys[at] = key
    return keys


def _is_repeated(table: Table, keys: Sequence[str], at: int) -> bool:
    """Whether a column only says again what another one says, on every line."""
    first = table.first_filled[at].cells
    return any(
        all(row.cells[at] in ("", row.cells[other]) for row in table.rows)
        for other, key in enumerate(keys)
        if key not in ("", KEPT_AS_EXTRA) and first[other] == first[at]
    )


def remembered(chosen: Sequence[str], told: Sequence[str], found: Mapping) -> tuple[str, ...]:
    """What was chosen last time for the same headers against what they told then; the rest is as ``found`` today."""
    return tuple(
        now if key == before or (key and key not in BY_KEY) else key
        for key, before, now in zip(chosen, told, found.keys, strict=True)
    )


def overridden(table: Table, mapping: Mapping, overrides: Dictionary[str, str]) -> Mapping:
    """The mapping with the columns of ``{header: field}`` changed; an empty field leaves the column out.

    Headers and fields are compared folded; a column may be named by its number. Raises ``WrongMapping``.
    """
    names = [folded(header) for header in table.headers]
    for header, wanted in overrides.items():
        wanted_name = folded(header)
        if wanted_name in names:
            at = names.index(wanted_name)
        elif header.strip().isdecimal() and 1 <= int(header) <= len(names):
            at = int(header) - 1
        else:
            raise WrongMapping(N_("The file has no column “{header}”: check its first line."), header=header)
        mapping = mapping.replaced(at, field_key(wanted))
    return mapping


def field_key(wanted: str) -> str:
    """The key of a field named by its key, its title or a usual header. Raises ``WrongMapping``."""
    if not wanted.strip() or wanted in BY_KEY:
        return wanted.strip()
    found = by_header().get(folded(wanted))
    if found is None:
        raise WrongMapping(
            N_("There is no field “{field}”: choose one of {fields}."),
            field=wanted,
            fields=", ".join(each.key for each in FIELDS if not each.number),
        )
    return found[0].key


def signature_of(table: Table, mapping: Mapping) -> str:
    """What a layout is remembered by: its headers, or the places of a headerless one."""
    return signature(table.headers if table.has_header else ("#", *mapping.keys))


def column_title(table: Table, position: int) -> str:
    """The header of a column, or its place when it has none."""
    return table.headers[position] or _("Column {number}", number=position + 1)


@lru_cache(8)
def _kept_titles(headers: tuple[str, ...]) -> list[str]:
    titles: list[str] = []
    for header in headers:
        before, _colon, behind = header.partition(":")
        title = first = behind.strip() if behind.strip() and _OF_PROGRAMS & set(folded_words(before)) else header
        for number in count(2):
            if not title or title not in titles:
                break
            title = f"{first} ({number})"
        titles.append(title)
    return titles


def describe_mapping(table: Table, mapping: Mapping) -> list[tuple[str, str]]:
    """Each column's header and the title of its field, empty when it is left out."""
    return [
        (column_title(table, at), mapping.own.get(at) or (BY_KEY[key].label if key in BY_KEY else ""))
        for at, key in enumerate(mapping.keys)
    ]


def left_out(table: Table, mapping: Mapping) -> list[str]:
    """The titles of the filled columns that are not imported, those of one title with their place; a dozen at most."""
    found = [
        title if table.headers.count(title) < 2 else _("{header} (column {number})", header=title, number=at + 1)
        for at, key in enumerate(mapping.keys)
        if not key and at in table.first_filled and table.headers[at] not in merge_headers()
        for title in [column_title(table, at)]
    ]
    return found if len(found) <= _SHOWN else [*found[:_SHOWN], "…"]


def _tell_context(headers: Sequence[str], found: list[Claim | None], columns: Sequence[Sequence[str]]) -> None:
    """Settle the headers that mean one thing or another according to the company they keep."""
    resolver = _AmbiguousHeaderResolver(headers, found, columns)
    for index in range(len(headers)):
        if found[index] != _KEPT:  # such a column is about somebody other than the member
            resolver.resolve_column(index)
    for at, header in enumerate(headers):
        if not found[at] and columns[at] and not ELSE & set(header_words(header)):
            found[at] = _of_address(found, at, columns[at])


class _AmbiguousHeaderResolver:
    """Choose the field of a header such as « Titre », « Statut » or « N° » from its cells and the other columns.

    Each ``_resolve_…`` method returns the new claim of a column, or ``None`` if none of its rules applies.
    A claim with an empty key leaves the column out of the import.
    """

    def __init__(self, headers: Sequence[str], claims: list[Claim | None], columns: Sequence[Sequence[str]]) -> None:
        self._headers, self._claims, self._columns = headers, claims, columns
        self._names = [name_of(header) for header in headers]
        self._name_set = set(self._names)
        self._is_order_export = bool(self._name_set & {"referencecommande", "formule", "montantadhesion"})
        self._is_register_export = {"adrslibvoie", "titre"} <= self._name_set
        keys = [claim.key for claim in claims if claim and claim.key]
        self._has_first_name = any(key in _FIRST_NAMES for key in keys)
        self._lists_people = any(BY_KEY[key].form is PartyKind.PERSON or BY_KEY[key].key == "function" for key in keys)

    def resolve_column(self, index: int) -> None:
        """Update ``claims`` in place by the first rule that applies to a column."""
        name, values = self._names[index], self._columns[index]
        if name == "statut" and {"organisation", "representant"} <= self._name_set and are_computed(values):
            # This is an export of our own member list, whose status and dues columns are computed.
            self._claims[index] = Claim("", 0)
            if index + 1 < len(self._names) and self._names[index + 1].startswith("cotisation"):
                self._claims[index + 1] = Claim("", 0)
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

    def _resolve_title(self, index: int, name: str, values: Sequence[str]) -> Claim | None:
        """Read « Titre » as the name of an association, a civility or a function."""
        if name != "titre":
            return None
        if self._is_register_export:
            return Claim("name", 0)
        is_first = "titre" not in self._names[:index]
        return Claim("civility" if is_first and all(map(is_civility, values)) else "function", 40)

    def _resolve_export_column(self, name: str, values: Sequence[str]) -> Claim | None:
        """Read the headers that have a special meaning in an export of orders or of the register of associations."""
        if name == "numero" and self._is_order_export:
            return Claim("", 0)
        if name == "statut" and self._is_order_export:
            return Claim("order_status", 40)
        if name == "date" and self._is_order_export:
            return Claim("ordered_on", 40)
        if name == "position" and self._is_register_export:
            return Claim(KEPT_AS_EXTRA, 0)
        if name == "id":
            is_member_number = _are_numbers(values) and not self._is_register_export and not self._is_order_export
            return Claim("number" if is_member_number else "", 60)
        return None

    def _resolve_date(self, index: int, name: str) -> Claim | None:
        """Distinguish an end date from the joining date, and the creation of a record from that of a firm."""
        if self._get_key(index) == "joined_on" and _ENDS.intersection(header_words(self._headers[index])):
            return Claim(KEPT_AS_EXTRA, 0)
        if name in ("datedecreation", "datecreation", "creation"):
            lists_firms = not self._has_first_name and bool(self._name_set & {"siret", "siren"})
            return Claim("founded_on" if lists_firms else KEPT_AS_EXTRA, 0)
        return None

    def _resolve_number(self, index: int, name: str, values: Sequence[str]) -> Claim | None:
        """Read « Numéro » or « N° » as a house number, a member number or neither."""
        if name == "numero" and _is_of_house(self._claims, self._columns, index):
            return Claim("street", 60)
        if name == "numero" and _are_repeated(values):
            return Claim(KEPT_AS_EXTRA, 0)
        if name in ("n", "no"):
            if _beside(self._claims, index, "street"):  # « Rue, N° » is written too
                return Claim("street", 60)
            return Claim("number" if _are_numbers(values) else "", 60)
        return None

    def _resolve_name(self, index: int, name: str, values: Sequence[str]) -> Claim | None:
        """Recognise a name column that holds the last names of contacts, yes/no flags, or people instead of firms."""
        key = self._get_key(index)
        if name == "contact" and key == "contact.1.name":
            return Claim("contact.1.last_name" if self._has_first_name else "contact.1.name", 40)
        if key == "name" and are_flags(values):
            return Claim("" if self._names.count(name) > 1 or "companyname" in self._name_set else KEPT_AS_EXTRA, 0)
        if key == "name" and are_people(values, name, is_told=self._lists_people):
            return Claim("full_name", 40)
        return None

    def _resolve_address(self, index: int, name: str, values: Sequence[str]) -> Claim | None:
        """Recognise e-mail addresses under « Adresse », and the region in « City, State, Zip »."""
        if name == "adresse" and index + 1 < len(self._names) and values and all("@" in value for value in values):
            return Claim("email", 60)
        if self._get_key(index) in ("category", "state") and _beside(self._claims, index, ADDRESS) > 1:
            return Claim(KEPT_AS_EXTRA, 0)
        return None


def _of_address(found: Sequence[Claim | None], at: int, values: Sequence[str]) -> Claim | None:
    """The part of an address that a column is by its cells, where the other parts stand around it."""
    near = {BY_KEY[each.key].key for each in found[max(at - 3, 0) : at + 4] if each and each.key}
    if _beside(found, at, "city") and _are_foreign_postcodes(values):
        return Claim("postcode", STANDS_IN)
    key = next((key for key in BY_KEY if BY_KEY[key].group is ADDRESS and proves(key, values)), "")
    is_placed = _beside(found, at, ADDRESS) or (key == "street" and near & {"postcode", "city"})
    return Claim(key, STANDS_IN + 1) if key and (is_placed or are_whole_addresses(values)) else None


def _is_of_house(found: Sequence[Claim | None], columns: Sequence[Sequence[str]], at: int) -> bool:
    """Whether numbers stand before streets that have none."""
    street = found[at + 1] if at + 1 < len(found) else None
    return bool(street and street.key == "street") and not any(value[0].isdecimal() for value in columns[at + 1])


def _beside(found: Sequence[Claim | None], at: int, what: str) -> int:
    """How many of the two columns on either side are this field, or of this group."""
    fields = [BY_KEY[each[0]] for each in found[max(at - 1, 0) : at + 2] if each and each[0] and each is not found[at]]
    return sum(what in (each.key, each.group) for each in fields)


def _are_numbers(values: Sequence[str]) -> bool:
    """Numbers of their own; those that only count the lines would number nobody once the list is sorted anew."""
    if len(set(values)) * 5 < len(values) * 4 or not all(_NUMBER.fullmatch(value) for value in values):
        return False
    return [value.lstrip("0") for value in values] != [str(rank) for rank in range(1, len(values) + 1)]


def _are_foreign_postcodes(values: Sequence[str]) -> bool:
    """Four figures beside a town, as in Switzerland and Belgium, unless they are years."""
    is_year = all(value[:2] in ("19", "20") for value in values)
    return bool(values) and not is_year and all(map(re.compile(r"\d{4}").fullmatch, values))


def _are_repeated(values: Sequence[str]) -> bool:
    """Small numbers that several bear are those of a shirt or a group."""
    return all(map(str.isdecimal, values)) and len(set(values)) < len(values)

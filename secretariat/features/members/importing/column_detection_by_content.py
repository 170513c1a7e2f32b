"""Detect a column's field from its cell values, and so map files that have no headers."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.core.postcode_lookup import is_commune
from secretariat.core.text_normalization import normalize
from secretariat.features.members.importing import cell_patterns
from secretariat.features.members.importing.enum_parsing import is_member_category, parse_member_state
from secretariat.features.members.importing.importable_fields import KEPT_AS_EXTRA, get_base_field
from secretariat.features.members.rules import State
from secretariat.features.members.rules.name_parsing import (
    is_civility,
    is_first_name,
    is_organisation_name,
    is_person_name,
)
from secretariat.formats.table_reader import ParsedTable

SAMPLE_ROW_COUNT = 200
"""Number of rows examined."""

DITTO_MARKS = frozenset(
    (
        *(
            write(word)
            for word in ("idem", "idem.", "id.", "même adresse")
            for write in (str, str.upper, str.capitalize)
        ),
        *("id", '"', '""', "''", "〃", "”", "“", "″", "»", "«"),
    )
)
"""Cells that repeat the cell above."""

_EMAIL = re.compile(r"[^@\s]+@[^@\s]+\.\w+")
_POSTCODE = re.compile(r"\d{4,5}")
_PHONE = re.compile(r"(?:\+|00)?\d[\d .\-()\u00a0/]{7,18}")
_DIALLED = re.compile(r"(?:\D*\d){9}.*", re.S)  # more digits than a date has
_DATE = re.compile(r"(?:\d{1,2}/\d{1,2}/\d{2,4}|\d{4}-\d\d-\d\d)(?:[ T][\d:.Z+]+)?")
_SITE = re.compile(r"(?:https?://|www\.)\S+")
_FLAGS = frozenset(
    (
        "1",
        "0",
        "x",
        "oui",
        "non",
        "yes",
        "no",
        "ja",
        "nein",
        "true",
        "false",
        "vrai",
        "faux",
        "o",
        "n",
        "y",
        "on",
        "off",
    )
)
_COUNT = re.compile(r"\d{1,4}")
_STAFF = re.compile(r"\d[\d ]*(?:sal|salari[eé]e?s?|etp|employ[eé]e?s?|emplois?|collaborateurs?)\.?", re.IGNORECASE)
_FIRMS = (
    "societe",
    "social",
    "entreprise",
    "structure",
    "organis",
    "association",
    "company",
    "enseigne",
    "denomination",
)


def guess_fields_by_content(table: ParsedTable) -> list[str]:
    """Return a field key for each column of a file without headers. The most varied text column is the name."""
    columns = [
        [row.cells[index] for row in table.rows[:SAMPLE_ROW_COUNT] if row.cells[index]]
        for index in range(len(table.headers))
    ]
    keys = _guess_keys_by_format(columns)
    # Each step below fills some of the keys that are still empty, so their order matters.
    _assign_city_after_postcode(keys, columns)
    text_indexes = [index for index, key in enumerate(keys) if not key and _is_text(columns[index])]
    if text_indexes:
        _assign_names(keys, columns, text_indexes)
        _assign_street_before_postcode(keys, text_indexes)
    _assign_member_number(keys, columns)
    if "city" not in keys:
        city_index = next((index for index in text_indexes if not keys[index] and are_towns(columns[index])), None)
        if city_index is not None:
            keys[city_index] = "city"
    return [key or (KEPT_AS_EXTRA if columns[index] else "") for index, key in enumerate(keys)]


def _guess_keys_by_format(columns: Sequence[Sequence[str]]) -> list[str]:
    """Return the field key of each column that has a known format (e-mail, date, SIRET…), else an empty text.

    A field goes to the first column that fits; a second column of telephone numbers is the mobile.
    """
    keys: list[str] = []
    for values in columns:
        key = _guess_field_by_pattern(values)
        if key == "phone" and key in keys:
            key = "mobile"
        keys.append("" if key in keys else key)
    return keys


def _assign_city_after_postcode(keys: list[str], columns: Sequence[Sequence[str]]) -> None:
    if "postcode" in keys:
        index = keys.index("postcode") + 1
        if index < len(keys) and not keys[index] and columns[index]:
            keys[index] = "city"


def _assign_names(keys: list[str], columns: Sequence[Sequence[str]], text_indexes: Sequence[int]) -> None:
    """Assign name fields in ``keys`` to the most varied text column and, where they fit, to the next two."""
    first = max(text_indexes, key=lambda index: (len({normalize(value) for value in columns[index]}), -index))
    second, third = first + 1, first + 2
    if second in text_indexes and third in text_indexes and _are_first_names(columns[third]):
        keys[first] = "name"  # a firm, followed by its representative
        keys[second], keys[third] = "last_name", "first_name"
    elif second in text_indexes and _looks_like_people(columns[first], columns[second]):
        if _are_first_names(columns[first]) and not _are_first_names(columns[second]):
            keys[first], keys[second] = "first_name", "last_name"
        else:
            keys[first], keys[second] = "last_name", "first_name"
    else:
        keys[first] = "full_name" if are_people(columns[first], expects_people=True) else "name"


def _assign_street_before_postcode(keys: list[str], text_indexes: Sequence[int]) -> None:
    if "street" not in keys and "postcode" in keys:
        index = keys.index("postcode") - 1
        if index in text_indexes and not keys[index]:
            keys[index] = "street"


def _assign_member_number(keys: list[str], columns: Sequence[Sequence[str]]) -> None:
    """Assign the member number in ``keys`` if exactly one free column holds small numbers, and they all differ."""
    indexes = [index for index, key in enumerate(keys) if not key and _all_match(columns[index], _COUNT)]
    if len(indexes) == 1 and 1 < len(columns[indexes[0]]) == len(set(columns[indexes[0]])):
        keys[indexes[0]] = "number"


def cells_fit_field(key: str, values: Sequence[str]) -> bool:
    """Return whether most of a column's non-empty cells are plausible values of a field."""
    field = get_base_field(key)
    shape = cell_patterns.DAY if field.tense else field.shape
    if shape is None:
        if field.key == "building":  # « 39 », « 2e »
            return not _most_match(values, _EMAIL)
        return _is_text(values) and not _most_match(values, _EMAIL) and not _are_civilities(values)
    if shape is cell_patterns.STATE:  # « Radié » among unknown words still means states, not categories
        renews = any(normalize(value).startswith("nouve") for value in values)  # then « Ancien » is still a member
        return any(map(shape, values)) and not renews and not any(map(is_member_category, values))
    return sum(1 for value in values if shape(value)) * 2 > len(values)


def cells_prove_field(key: str, values: Sequence[str]) -> bool:
    """Return whether the cells alone show that they belong to a field, despite unknown words in the header."""
    field = get_base_field(key)
    if field.proof:
        return bool(values) and sum(1 for value in values if field.proof(value)) * 3 >= len(values) * 2
    is_free = field.key == "notes" and not are_flags(values)
    return (is_free or field.shape in cell_patterns.CONCLUSIVE_PATTERNS) and cells_fit_field(key, values)


def are_full_addresses(values: Sequence[str]) -> bool:
    """Return whether most cells hold a street and a town, e.g. « 12 rue Haute 16000 Angoulême »."""
    return _most_match(values, cell_patterns.POSTCODE_AND_TOWN) and _most_match(values, cell_patterns.STREET)


def infer_field_from_cells(values: Sequence[str]) -> str:
    """Return the only field key that the cells can belong to, whatever the header, or ``""`` if ambiguous."""
    key = _guess_field_by_pattern(values)
    if (
        key
        and get_base_field(key).shape in (cell_patterns.EMAIL, cell_patterns.SIRET, cell_patterns.IBAN)
        and cells_prove_field(key, values)
    ):
        return key
    if key == "phone" and cells_fit_field(key, values) and _most_match(values, _DIALLED):
        return key
    if _are_civilities(values):
        return "civility"
    if cells_fit_field("headcount", values) and sum(1 for value in values if _STAFF.fullmatch(value)) * 3 >= len(
        values
    ):
        return "headcount"
    if _most_match(values, cell_patterns.VAT) and all(value.startswith("FR") for value in values):
        return "vat_number"
    return "first_name" if len(set(values)) * 2 > max(len(values), 2) and _are_first_names(values) else ""


def are_flags(values: Sequence[str]) -> bool:
    """Return whether all cells are yes/no values, as in « company: yes », which is not a company's name."""
    return bool(values) and all(normalize(value) in _FLAGS for value in values)


def are_people(values: Sequence[str], title: str = "", *, expects_people: bool = False) -> bool:
    """Return whether a column holds persons' names, e.g. « Mme Claire Aubert » or « Caron Paul ».

    If the normalized header ``title`` refers to organisations, only civilities count, because of names like « Chez Paul
    ». With ``expects_people`` (the file has functions or birth dates), half of the names suffice.
    """
    others = [value for value in values if not is_organisation_name(value)]  # tolerate a few organisations
    names = [value.replace(",", " ").split() for value in (others if len(others) * 3 >= len(values) * 2 else values)]
    titled_count = sum(len(words) > 1 and is_civility(words[0]) for words in names)
    people = sum(1 < len(words) < 5 and _are_names(words, expects_people=expects_people) for words in names)
    has_person_names = people * 4 >= max(len(names), 2) * (2 if expects_people else 3) and not any(
        map(title.count, _FIRMS)
    )
    return bool(names) and (titled_count * 5 >= len(names) * 4 or has_person_names)


def are_mixed_names(values: Sequence[str], title: str) -> bool:
    """Return whether a column with a neutral header (« Adhérent », « Nom ») has persons among organisations."""
    people = sum(map(is_person_name, values))
    return people > 1 and people * 5 >= len(values) and not any(map(title.count, _FIRMS))


def _are_names(words: Sequence[str], *, expects_people: bool) -> bool:
    """Return whether the first or last word marks a person's name.

    With ``expects_people``, the form « KERVELLA Maïwenn » also counts.
    """
    is_listed = expects_people and len(words[0]) > 4 and words[0].isupper() and words[-1].istitle()
    return is_listed or any(is_civility(word) or is_first_name(word) for word in (words[0], words[-1]))


def _are_civilities(values: Sequence[str]) -> bool:
    """Return whether most cells are civilities; others may be section titles. « M » alone may be a sex."""
    civilities = [value for value in values if is_civility(value)]
    return len(civilities) * 3 > len(values) * 2 and any(len(value) > 1 for value in civilities)


def are_member_categories(values: Sequence[str]) -> bool:
    """Return whether the cells are member categories (« Bienfaiteur », « Étudiant ») rather than states."""
    kinds = sum(map(is_member_category, values))
    return kinds > 0 and (kinds + sum(parse_member_state(value) is State.ACTIVE for value in values)) * 2 >= len(values)


def are_repeated(values: Sequence[str]) -> bool:
    """Return whether a column repeats a few text values, as categories do and names do not."""
    return _is_text(values) and not are_flags(values) and len(set(values)) * 2 <= len(values)


def are_towns(values: Sequence[str]) -> bool:
    """Return whether at least four in five cells are names of French communes."""
    return sum(map(is_commune, values)) * 5 >= len(values) * 4


def _are_first_names(values: Sequence[str]) -> bool:
    """Return whether most cells hold only first names: « Anne Marie » but not « Camille Morel »."""
    return sum(all(map(is_first_name, value.split())) for value in values) * 2 > len(values)


def _guess_field_by_pattern(values: Sequence[str]) -> str:
    if not values:
        return ""
    digits = ["".join(character for character in value if character.isalnum()) for value in values]
    if _most_match(values, _EMAIL):
        return "email"
    if _most_match(values, _DATE):
        return "joined_on"
    if all(len(text) == 14 and text.isdecimal() for text in digits):
        return "siret"
    if all(len(text) == 9 and text.isdecimal() and text[0] != "0" for text in digits):
        return "siren"
    if _most_match(values, _SITE):
        return "website"
    if _most_match(values, _POSTCODE) and any(len(value) == 5 for value in values):
        return "postcode"
    if _most_match(values, _PHONE):
        return "phone"
    if all(map(cell_patterns.IBAN, values)):
        return "iban"
    if _are_civilities(values):
        return "civility"
    return "street" if _most_match(values, cell_patterns.STREET) else ""


def _most_match(values: Sequence[str], pattern: re.Pattern[str]) -> bool:
    return sum(1 for value in values if pattern.fullmatch(value)) * 5 >= len(values) * 4


def _all_match(values: Sequence[str], pattern: re.Pattern[str]) -> bool:
    return bool(values) and all(pattern.fullmatch(value) for value in values)


def _is_text(values: Sequence[str]) -> bool:
    return bool(values) and sum(1 for value in values if any(c.isalpha() for c in value)) * 2 > len(values)


def _looks_like_people(names: Sequence[str], first_names: Sequence[str]) -> bool:
    """Return whether two adjacent columns of short words look like family names and first names."""
    return (
        len(names) == len(first_names)
        and all(len(value.split()) == 1 for value in first_names)
        and all(len(value.split()) <= 2 and not any(c.isdigit() for c in value) for value in names)
        and all(value[:1].isupper() for value in first_names)
    )

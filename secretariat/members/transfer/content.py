"""Tells what the cells of a column can be, and by it the fields of a file without headers."""

from __future__ import annotations

import re
from collections.abc import Sequence

from secretariat.base.geography import is_commune
from secretariat.base.text import fold
from secretariat.interchange.tables import Table
from secretariat.members.rules import State
from secretariat.members.rules.names import is_civility, is_first_name, is_of_firm, is_of_person
from secretariat.members.transfer import shapes
from secretariat.members.transfer.fields import KEPT_AS_EXTRA, meaning
from secretariat.members.transfer.words import is_kind_of_member, state_of

SAMPLE = 200
"""How many rows are looked at."""

_EMAIL = re.compile(r"[^@\s]+@[^@\s]+\.\w+")
_POSTCODE = re.compile(r"\d{4,5}")
_PHONE = re.compile(r"(?:\+|00)?\d[\d .\-()\u00a0/]{7,18}")
_DIALLED = re.compile(r"(?:\D*\d){9}.*", re.S)  # more figures than a day has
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


def by_content(table: Table) -> list[str]:
    """The fields of a headerless file: what each column holds; the name is its most varied text."""
    columns = [[row.cells[at] for row in table.rows[:SAMPLE] if row.cells[at]] for at in range(len(table.headers))]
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
        key = _content_of(values)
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
    first = max(text_indexes, key=lambda index: (len({fold(value) for value in columns[index]}), -index))
    second, third = first + 1, first + 2
    if second in text_indexes and third in text_indexes and _are_first_names(columns[third]):
        keys[first], keys[second], keys[third] = "name", "last_name", "first_name"  # a firm and its representative
    elif second in text_indexes and _looks_like_people(columns[first], columns[second]):
        if _are_first_names(columns[first]) and not _are_first_names(columns[second]):
            keys[first], keys[second] = "first_name", "last_name"
        else:
            keys[first], keys[second] = "last_name", "first_name"
    else:
        keys[first] = "full_name" if are_people(columns[first], is_told=True) else "name"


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


def holds(key: str, values: Sequence[str]) -> bool:
    """Whether the filled cells of a column can be what a field holds: most of them, as people write it."""
    field = meaning(key)
    shape = shapes.DAY if field.tense else field.shape
    if shape is None:
        if field.key == "building":  # « 39 », « 2e »
            return not _mostly(values, _EMAIL)
        return _is_text(values) and not _mostly(values, _EMAIL) and not _are_civilities(values)
    if shape is shapes.STATE:  # « Radié » among words that are not known is no category
        renews = any(fold(value).startswith("nouve") for value in values)  # then « Ancien » is still a member
        return any(map(shape, values)) and not renews and not any(map(is_kind_of_member, values))
    return sum(1 for value in values if shape(value)) * 2 > len(values)


def proves(key: str, values: Sequence[str]) -> bool:
    """Whether cells show by themselves that they are what a field holds: a word that is not known changes nothing."""
    field = meaning(key)
    if field.proof:
        return bool(values) and sum(1 for value in values if field.proof(value)) * 3 >= len(values) * 2
    is_free = field.key == "notes" and not are_flags(values)
    return (is_free or field.shape in shapes.TELLING) and holds(key, values)


def are_whole_addresses(values: Sequence[str]) -> bool:
    """« 12 rue Haute 16000 Angoulême »."""
    return _mostly(values, shapes.PLACED) and _mostly(values, shapes.STREET)


def told_by_cells(values: Sequence[str]) -> str:
    """The field that a column can only be, whatever its header; an empty text when several are possible."""
    found = _content_of(values)
    if found and meaning(found).shape in (shapes.EMAIL, shapes.SIRET, shapes.IBAN) and proves(found, values):
        return found
    if found == "phone" and holds(found, values) and _mostly(values, _DIALLED):
        return found
    if _are_civilities(values):
        return "civility"
    if holds("headcount", values) and sum(1 for value in values if _STAFF.fullmatch(value)) * 3 >= len(values):
        return "headcount"
    if _mostly(values, shapes.VAT) and all(value.startswith("FR") for value in values):
        return "vat_number"
    return "first_name" if len(set(values)) * 2 > max(len(values), 2) and _are_first_names(values) else ""


def are_flags(values: Sequence[str]) -> bool:
    """« company: yes » says that there is a name elsewhere, not what it is."""
    return bool(values) and all(fold(value) in _FLAGS for value in values)


def are_people(values: Sequence[str], title: str = "", *, is_told: bool = False) -> bool:
    """« Mme Claire Aubert », « Caron Paul »: no list of organisations is called so.

    Under a folded title of firms only the civility tells: « Garage Bernard » and « Chez Paul » are two. Half of the
    names do where a column of functions or birthdays told already that these are people.
    """
    others = [value for value in values if not is_of_firm(value)]  # a few firms may stand among people
    names = [value.replace(",", " ").split() for value in (others if len(others) * 3 >= len(values) * 2 else values)]
    called = sum(len(words) > 1 and is_civility(words[0]) for words in names)
    people = sum(1 < len(words) < 5 and _are_names(words, is_told=is_told) for words in names)
    is_called_so = people * 4 >= max(len(names), 2) * (2 if is_told else 3) and not any(map(title.count, _FIRMS))
    return bool(names) and (called * 5 >= len(names) * 4 or is_called_so)


def are_mixed(values: Sequence[str], title: str) -> bool:
    """Whether people stand among the firms of a column whose folded title speaks of neither: « Adhérent », « Nom »."""
    people = sum(map(is_of_person, values))
    return people > 1 and people * 5 >= len(values) and not any(map(title.count, _FIRMS))


def _are_names(words: Sequence[str], *, is_told: bool) -> bool:
    """Whether words begin or end as the name of a person does; of people, « KERVELLA Maïwenn » is written so."""
    is_listed = is_told and len(words[0]) > 4 and words[0].isupper() and words[-1].istitle()
    return is_listed or any(is_civility(word) or is_first_name(word) for word in (words[0], words[-1]))


def _are_civilities(values: Sequence[str]) -> bool:
    """Most of them: titles may stand between the lines. « M » alone is as often a sex."""
    called = [value for value in values if is_civility(value)]
    return len(called) * 3 > len(values) * 2 and any(len(value) > 1 for value in called)


def are_kinds(values: Sequence[str]) -> bool:
    """« Membre actif », « Bienfaiteur », « Étudiant »: which members they are, not how they stand."""
    kinds = sum(map(is_kind_of_member, values))
    return kinds > 0 and (kinds + sum(state_of(value) is State.ACTIVE for value in values)) * 2 >= len(values)


def are_repeated(values: Sequence[str]) -> bool:
    """Whether a few words are said again and again: a kind, a level, no name."""
    return _is_text(values) and not are_flags(values) and len(set(values)) * 2 <= len(values)


def are_towns(values: Sequence[str]) -> bool:
    return sum(map(is_commune, values)) * 5 >= len(values) * 4


def _are_first_names(values: Sequence[str]) -> bool:
    """« Claire », « Anne Marie », never « Camille Morel »."""
    return sum(all(map(is_first_name, value.split())) for value in values) * 2 > len(values)


def _content_of(values: Sequence[str]) -> str:
    if not values:
        return ""
    digits = ["".join(character for character in value if character.isalnum()) for value in values]
    if _mostly(values, _EMAIL):
        return "email"
    if _mostly(values, _DATE):
        return "joined_on"
    if all(len(each) == 14 and each.isdecimal() for each in digits):
        return "siret"
    if all(len(each) == 9 and each.isdecimal() and each[0] != "0" for each in digits):
        return "siren"
    if _mostly(values, _SITE):
        return "website"
    if _mostly(values, _POSTCODE) and any(len(value) == 5 for value in values):
        return "postcode"
    if _mostly(values, _PHONE):
        return "phone"
    if all(map(shapes.IBAN, values)):
        return "iban"
    if _are_civilities(values):
        return "civility"
    return "street" if _mostly(values, shapes.STREET) else ""


def _mostly(values: Sequence[str], pattern: re.Pattern[str]) -> bool:
    return sum(1 for value in values if pattern.fullmatch(value)) * 5 >= len(values) * 4


def _all_match(values: Sequence[str], pattern: re.Pattern[str]) -> bool:
    return bool(values) and all(pattern.fullmatch(value) for value in values)


def _is_text(values: Sequence[str]) -> bool:
    return bool(values) and sum(1 for value in values if any(c.isalpha() for c in value)) * 2 > len(values)


def _looks_like_people(names: Sequence[str], first_names: Sequence[str]) -> bool:
    """Two neighbouring columns of single words, family names in capitals or not, are a person's two names."""
    return (
        len(names) == len(first_names)
        and all(len(value.split()) == 1 for value in first_names)
        and all(len(value.split()) <= 2 and not any(c.isdigit() for c in value) for value in names)
        and all(value[:1].isupper() for value in first_names)
    )

"""Work out whom each column is about, from the words that its field leaves unexplained."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Sequence

from secretariat.importing.cells import are_constant, are_distinct, are_mostly, is_email, is_full_phone
from secretariat.importing.columns import ImportColumn
from secretariat.importing.fields import Subject
from secretariat.importing.header_words import SUBJECT_BY_WORD
from secretariat.importing.headers import Evidence
from secretariat.importing.member_lists import ADDRESS_KEYS

Qualifier = frozenset[str]
_POSSESSIVE = re.compile(r"\b(?:du|des|de (?:l|la|votre|vos|ton|ta|son|sa))\b|['’]s\b", re.IGNORECASE)
# Endings of nouns such as « entraîneur ».
_PERSON_NOUN = re.compile(r"\w{3,}(?:eur|euse|rice|[^r]ier|iere|ien|ienne|iste|ant|ante|able|ller|llere)")
_HOUSEHOLD_WORDS = frozenset(("famille", "family", "foyer"))
_LOCAL_ADDRESS_KEYS = frozenset(ADDRESS_KEYS) - {"country"}
_TO_PAY = re.compile(r"\b[aà] payer", re.IGNORECASE)
_MIN_BLOCK_SIZE = 3  # this many fields with the same unknown words are no coincidence


def assign_subjects(columns: Sequence[ImportColumn]) -> None:
    """Set the subject of every column. A column that proves to be the line's own loses its qualifier."""
    _qualify_second_person(columns)
    groups: dict[Qualifier, list[ImportColumn]] = defaultdict(list)
    for column in columns:
        column.subject = Subject.SELF if _TO_PAY.search(column.header) else _find_named_subject(column.qualifier)
        if column.key:
            groups[column.qualifier].append(column)

    own_qualifier = _find_own_qualifier(groups)
    plain = groups.pop(frozenset(), [])
    own_keys = {column.key for column in groups.get(own_qualifier, plain)}
    if own_qualifier and _names_person(plain):  # « Nom de l'élève, Prénom de l'élève, Nom, Prénom »
        for column in plain:
            column.subject = Subject.OTHER if column.key in own_keys else Subject.SELF

    people = [qualifier for qualifier, group in groups.items() if qualifier != own_qualifier and _names_person(group)]
    for qualifier, group in groups.items():
        keys = {column.key for column in group}
        is_other = any(person <= qualifier for person in people) or _is_about_somebody_else(group, own_keys)
        for column in group:
            if qualifier == own_qualifier:
                column.assign(column.key)
            elif column.subject is Subject.SELF and is_other:
                column.subject = Subject.OTHER
            elif column.subject is Subject.SELF and len(keys) >= _MIN_BLOCK_SIZE:
                column.assign(column.key, Evidence.VAGUE)


def _find_named_subject(qualifier: Qualifier) -> Subject:
    subject = next((subject for word, subject in SUBJECT_BY_WORD.items() if word in qualifier), Subject.SELF)
    # An unknown word makes « contact » somebody else: « Contact confiance ».
    is_qualified = "contact" in qualifier and any(word.isalpha() for word in qualifier - SUBJECT_BY_WORD.keys())
    return Subject.OTHER if subject is Subject.CONTACT and is_qualified else subject


def _qualify_second_person(columns: Sequence[ImportColumn]) -> None:
    """Give a qualifier to the fields that come again with a second « Prénom »."""
    plain = [column for column in columns if column.key and not column.qualifier]
    first_names = [column for column in plain if column.key == "first_name"]
    if len(first_names) < 2 or first_names[0].header != first_names[1].header:
        return

    start = plain.index(first_names[1])
    for key in ("last_name", "civility"):
        if plain[start - 1].key == key and any(column.key == key for column in plain[: start - 1]):
            start -= 1

    earlier_keys = {column.key for column in plain[:start]}
    for column in plain[start:]:
        if column.key in earlier_keys:
            column.qualifier = frozenset({"2"})


def _names_person(group: Collection[ImportColumn]) -> bool:
    keys = {column.key for column in group if column.key.endswith("name")}
    return "first_name" in keys and len(keys) > 1


def _find_own_qualifier(groups: dict[Qualifier, list[ImportColumn]]) -> Qualifier:
    """Return the qualifier of whom the lines are about: the first who is named, preferably not as a third party."""
    plain = groups.get(frozenset(), [])
    if not _names_person(plain) and any(column.key.endswith("name") and column.key != "first_name" for column in plain):
        return frozenset()

    named = [group for group in groups.values() if _names_person(group)]
    named.sort(key=lambda group: min(column.index for column in group if column.key.endswith("name")))

    preferred = (Subject.SELF,) if _names_person(plain) else (Subject.SELF, Subject.CONTACT)
    for subjects in (preferred, tuple(Subject)):
        for group in named:
            if group[0].subject in subjects:
                return group[0].qualifier

    for qualifier, group in groups.items():  # « Nom du club, Ville du club »
        is_named = any(column.key.endswith("name") and are_distinct(column.cells) for column in group)
        if is_named and group[0].subject is Subject.SELF:
            return qualifier
    return frozenset()


def _is_about_somebody_else(group: Sequence[ImportColumn], own_keys: Collection[str]) -> bool:
    """Return whether columns that share unknown words name or reach somebody other than the line's subject."""
    if any(column.key.endswith("name") for column in group):
        return True

    reaching = [
        column for column in group if are_mostly(is_email, column.cells) or are_mostly(is_full_phone, column.cells)
    ]
    qualifier = group[0].qualifier
    is_named = any(map(_PERSON_NOUN.fullmatch, qualifier)) or any(_POSSESSIVE.search(column.header) for column in group)
    keys = {column.key for column in group}

    # « Ville de l'agence » neither completes an address nor says where a person lives.
    is_lone_town = "street" not in keys and "first_name" in own_keys and "name" not in own_keys
    is_site_street = keys == {"street"} and "name" in own_keys and "street" not in own_keys  # « Adresse du site »
    has_own_address = not _LOCAL_ADDRESS_KEYS.isdisjoint(own_keys) and not is_site_street
    is_elsewhere = keys <= _LOCAL_ADDRESS_KEYS and (is_lone_town or has_own_address)

    if (reaching or is_elsewhere) and is_named and not qualifier <= _HOUSEHOLD_WORDS:
        return True
    return any(column.key in own_keys or are_constant(column.cells) for column in reaching)

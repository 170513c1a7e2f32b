"""Decide whom a typed text names, by the same rule in every name field."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from itertools import islice
from typing import Generic, NamedTuple, TypeVar

from secretariat.core.name_comparison import is_same_name
from secretariat.core.text_normalization import name_key, parse_search_terms, split_words

T = TypeVar("T")

MAX_RANKED_MATCHES = 2000
"""Ranking more matches than this would slow typing down; one more letter narrows them."""


class NameChoice(NamedTuple, Generic[T]):
    """Describe somebody who can be chosen by name.

    Attributes:
        label: The text shown once chosen; the name by default.
        aliases: Other names that lead here: a person's organisation, or an organisation's contacts.
        key: The search key of the name and aliases; that of the label by default.
        details: The search key of the rest of the record: town, e-mail, activities.
    """

    value: T
    name: str
    label: str = ""
    number: str = ""
    aliases: tuple[str, ...] = ()
    key: str = ""
    details: str = ""


class NameMatches(NamedTuple, Generic[T]):
    """Hold the matches of a text: by whole name or number, by the start of words, and anywhere in the record."""

    exact: Sequence[NameChoice[T]] = ()
    started: Sequence[NameChoice[T]] = ()
    loose: Sequence[NameChoice[T]] = ()


def match_names(text: str, choices: Collection[NameChoice[T]]) -> NameMatches[T]:
    """Find the choices that contain every word of a text."""
    terms = parse_search_terms(text)
    if not terms:
        return NameMatches()

    number = text.strip().lstrip("0")
    if numbered := [choice for choice in choices if number and choice.number.lstrip("0") == number]:
        return NameMatches(numbered)  # the same digits may occur in other members' SIRET

    by_key, by_details = _find_containing(terms, choices)

    exact = []
    by_name = []
    by_alias = []
    loose = []
    words = [term for term in terms if any(map(str.isalnum, term))]  # « & » is no word
    for choice in islice(by_key, MAX_RANKED_MATCHES):
        if is_same_name(text, choice.name):
            exact.append(choice)
        elif starts_distinct_words(words, [split_words(choice.name)]):
            by_name.append(choice)
        elif starts_distinct_words(words, map(split_words, (choice.name, *choice.aliases))):
            by_alias.append(choice)
        else:
            loose.append(choice)
    return NameMatches(exact, by_name + by_alias, loose + by_details)


def _find_containing(
    terms: Sequence[str], choices: Iterable[NameChoice[T]]
) -> tuple[list[NameChoice[T]], list[NameChoice[T]]]:
    """Return the choices that have every term in their key, and those that need their details for some."""
    by_key = []
    by_details = []
    for choice in choices:
        key = choice.key or name_key(choice.label or choice.name)
        missing = [term for term in terms if term not in key]
        if not missing:
            by_key.append(choice)
        elif all(term in choice.details for term in missing):
            by_details.append(choice)
    return by_key, by_details


def starts_distinct_words(terms: Iterable[str], names: Iterable[tuple[str, ...]]) -> bool:
    """Return whether each term starts a different word of the names: « an a » fits Anne Allain, not Anne Vidal."""
    remaining = list(names)
    return all(_consume_prefix(remaining, term) for term in sorted(terms, key=len, reverse=True))


def _consume_prefix(names: list[tuple[str, ...]], piece: str) -> bool:
    """Remove from ``names`` the run of words that starts with ``piece``; return whether one was found."""
    for index, name in enumerate(names):
        for start in range(len(name)):
            together = ""
            for end in range(start, len(name)):
                together += name[end]
                if together.startswith(piece):
                    names[index : index + 1] = [name[:start], name[end + 1 :]]
                    return True
                if not piece.startswith(together):
                    break
    return False

"""Compare names that may differ in spelling or in the order of their words."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Sequence
from functools import lru_cache
from itertools import accumulate, combinations
from typing import Generic, TypeVar

from secretariat.core.text_normalization import (
    name_key,
    name_key_from_normalized,
    normalize,
    parse_search_terms,
    split_words,
)

T = TypeVar("T")
_PART_OF_NAME = re.compile(r'[^ ,;()"_]+')
_MAX_JOINED_WORDS = 4  # words that people write as one


@lru_cache(maxsize=8)  # one typed name is compared with every member's
def _split_name_keys(name: str) -> tuple[str, ...]:
    return tuple(name_key_from_normalized(part) for part in _PART_OF_NAME.findall(normalize(name)))


def list_name_rotations(name: str) -> list[str]:
    """List the name keys of every rotation of a name's parts, starting with the original order."""
    parts = _split_name_keys(name)
    return list(dict.fromkeys("".join(parts[index:] + parts[:index]) for index in range(len(parts))))


def is_same_name(typed: str, name: str) -> bool:
    """Return whether two names are equal up to rotation, like « guerin hugo » and « Hugo Guérin »."""
    if sum(map(len, _split_name_keys(typed))) != sum(map(len, _split_name_keys(name))):
        return False  # without rotating, which would freeze the window on a long pasted text

    typed_keys = list_name_rotations(typed)
    name_keys = list_name_rotations(name)
    if not typed_keys or not name_keys:
        return False
    return typed_keys[0] in name_keys or name_keys[0] in typed_keys


def has_same_words(one: str, other: str) -> bool:
    """Return whether two names differ at most in word order.

    This is only a hint, since « Anne-Marie » is not « Marie-Anne ».
    """
    return is_named_in(one, other) and is_named_in(other, one)


class NamesakeGroups(Generic[T]):
    """Group values in lists by person name, ignoring spelling and rotation; a new name gets an empty list.

    A single rotation-invariant key would confuse « Lise Martine » with « Élise Martin ».
    """

    def __init__(self) -> None:
        self._lists: dict[str, list[T]] = {}

    def __getitem__(self, name: str) -> list[T]:
        rotations = list_name_rotations(name) or [""]
        for rotation in rotations:
            if namesakes := self._lists.get(rotation):
                return namesakes
        return self._lists.setdefault(rotations[0], [])

    def __iter__(self) -> Iterator[list[T]]:
        return filter(None, self._lists.values())


def list_word_runs(tokens: Sequence[str]) -> list[str]:
    """List each word alone and joined with up to three following ones: « le », « legoff », « goff »."""
    return [run for index in range(len(tokens)) for run in accumulate(tokens[index : index + _MAX_JOINED_WORDS])]


def is_named_in(name: str, text: str, ignored: Collection[str] = ()) -> bool:
    """Return whether a text contains all non-ignored words of a name, in any order, joined or separate."""
    parts = split_words(name)
    text_runs = set(list_word_runs(split_words(text)))
    matched = set[str]()
    for start, end in combinations(range(len(parts) + 1), 2):
        if "".join(parts[start:end]) in text_runs:
            matched.update(parts[start:end])

    required = {part for part in parts if part not in ignored}
    return bool(required) and required <= matched


def is_name_prefix(typed: str, name: str) -> bool:
    """Return whether ``typed`` is a prefix of a name starting at any of its words.

    For example, « legof » and « gof » both match « Gaël Le Goff ».
    """
    parts = split_words(name)
    sought = name_key(typed)
    return bool(sought) and any("".join(parts[index:]).startswith(sought) for index in range(len(parts)))


def starts_name_words(query: str, *names: str) -> bool:
    """Return whether each term of a query starts a word of the names: « bert » fits « Bertin », not « Robert ».

    Searches list these matches before those in the middle of a word.
    """
    return all(any(is_name_prefix(term, name) for name in names) for term in parse_search_terms(query))

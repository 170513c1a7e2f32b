"""Distinguish the name on a cheque from a text typed to search for the member whom it pays for."""

from collections.abc import Iterable
from difflib import get_close_matches

from secretariat.core.text_normalization import normalize

_TITLES = frozenset(("m", "mr", "mme", "mlle", "monsieur", "madame", "ou", "et", "famille"))
_MISSPELLING_RATIO = 0.7


def is_relative_name(typed: str, known_names: Iterable[str]) -> bool:
    """Return whether a text has a word of the known names and one unlike them, as « Yves Roy » for « Léa Roy »."""
    words = [word for word in _list_words(typed) if word not in _TITLES]
    known = [word for name in known_names for word in _list_words(name)]
    if not all(word.isalpha() for word in words) or set(words).isdisjoint(known):
        return False

    others = [word for word in words if not any(part.startswith(word) for part in known)]
    return any(not get_close_matches(word, known, cutoff=_MISSPELLING_RATIO) for word in others)


def _list_words(name: str) -> list[str]:
    return normalize(name).replace("-", " ").replace("'", " ").replace(".", " ").split()

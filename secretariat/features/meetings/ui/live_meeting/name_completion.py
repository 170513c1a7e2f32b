"""Complete the names of a meeting's officers, as typed in a hurry, from the known names."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence

from secretariat.core.name_comparison import is_name_prefix, is_same_name
from secretariat.core.text_normalization import name_key, split_words

_NAME_SEPARATOR = re.compile(r"(\s*[,;]\s*|\s+(?:et|and)\s+)")  # The group makes ``split`` keep the separators.

_NAMES = slice(None, None, 2)  # In the result of ``split``, names and separators alternate.

_MIN_PREFIX_LENGTH = 3


def complete_name(typed: str, known_names: Collection[str]) -> str:
    """Expand a partial name to the only known name that matches, else return it as typed.

    Two capitalised words only get their case and accents fixed: Paul Martin is not Jean-Paul Martin. In lower case each
    word may be a prefix: « celine jar ».
    """
    typed = typed.strip()
    matches = {name for name in known_names if name_key(name) == name_key(typed)}
    if not matches:
        matches = {name for name in known_names if is_same_name(typed, name)}
    if not matches and len(typed.split()) == 1 and len(name_key(typed)) >= _MIN_PREFIX_LENGTH:
        matches = {name for name in known_names if is_name_prefix(typed, name)}

    if not matches and typed.islower():
        prefixes = split_words(typed)
        if len(prefixes) > 1:
            matches = {name for name in known_names if _has_word_prefixes(name, prefixes)}

    return matches.pop() if len(matches) == 1 else typed


def _has_word_prefixes(name: str, prefixes: Sequence[str]) -> bool:
    """Return whether a name has one word for each prefix, which starts with that prefix."""
    words = split_words(name)
    if len(words) != len(prefixes):
        return False
    return all(word.startswith(prefix) for word, prefix in zip(words, prefixes, strict=True))


def complete_names(typed: str, known_names: Collection[str]) -> str:
    """Complete each partial name in a typed list, keeping the separators."""
    parts = _NAME_SEPARATOR.split(typed.strip())
    parts[_NAMES] = [complete_name(name, known_names) for name in parts[_NAMES]]
    return "".join(parts)


def find_incomplete_names(typed: str) -> list[str]:
    """Return the names in a typed list that have a single word or no capital letter."""
    names = _NAME_SEPARATOR.split(typed.strip())[_NAMES]
    return [name for name in names if len(name.split()) == 1 or name.islower()]

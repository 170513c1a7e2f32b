"""Complete the partly typed names of meeting officers from known names."""

from __future__ import annotations

import re
from collections.abc import Collection

from secretariat.core.text_normalization import is_name_prefix, is_same_name, name_key, split_words

_NAME_SEPARATOR = re.compile(r"(\s*[,;]\s*|\s+(?:et|and)\s+)")


def complete_name(typed: str, known_names: Collection[str]) -> str:
    """Expand a partial name to the only known name that matches, else return it as typed.

    Two capitalised words only get their case and accents fixed: Paul Martin is not Jean-Paul Martin. In lower case each
    word may be a prefix: « celine jar ».
    """
    typed = typed.strip()
    matches = {name for name in known_names if name_key(name) == name_key(typed)}
    matches = matches or {name for name in known_names if is_same_name(typed, name)}
    if not matches and len(typed.split()) == 1 and len(name_key(typed)) >= 3:
        matches = {name for name in known_names if is_name_prefix(typed, name)}
    if not matches and typed.islower() and len(prefixes := split_words(typed)) > 1:
        words_by_name = {name: split_words(name) for name in known_names if len(split_words(name)) == len(prefixes)}
        matches = {name for name, name_words in words_by_name.items() if all(map(str.startswith, name_words, prefixes))}
    return matches.pop() if len(matches) == 1 else typed


def complete_names(typed: str, known_names: Collection[str]) -> str:
    """Complete each partial name in a typed list, keeping the separators."""
    parts = _NAME_SEPARATOR.split(typed.strip())
    parts[::2] = [complete_name(name, known_names) for name in parts[::2]]
    return "".join(parts)


def find_incomplete_names(typed: str) -> list[str]:
    """Return the names in a typed list that have a single word or no capital letter."""
    return [name for name in _NAME_SEPARATOR.split(typed.strip())[::2] if len(name.split()) == 1 or name.islower()]

"""The officers of a sitting are named in one word: the rest of the name is known."""

from __future__ import annotations

import re
from collections.abc import Collection

from secretariat.base.text import bare, begins_name, is_same_name, words

_BETWEEN = re.compile(r"(\s*[,;]\s*|\s+(?:et|and)\s+)")


def whole_name(typed: str, known: Collection[str]) -> str:
    """« Camille Morel » for « morel », where that can mean nobody else; otherwise what was typed.

    Two words are a name already, which only takes its capitals and accents: Paul Martin is not Jean-Paul Martin.
    Typed without any capital, each may be the beginning of one: « celine jar ».
    """
    typed = typed.strip()
    meant = {name for name in known if bare(name) == bare(typed)}
    meant = meant or {name for name in known if is_same_name(typed, name)}
    if not meant and len(typed.split()) == 1 and len(bare(typed)) >= 3:
        meant = {name for name in known if begins_name(typed, name)}
    if not meant and typed.islower() and len(begun := words(typed)) > 1:
        whole = {name: words(name) for name in known if len(words(name)) == len(begun)}
        meant = {name for name, own in whole.items() if all(map(str.startswith, own, begun))}
    return meant.pop() if len(meant) == 1 else typed


def whole_names(typed: str, known: Collection[str]) -> str:
    """The same for each name of a list; what stands between them stays."""
    parts = _BETWEEN.split(typed.strip())
    parts[::2] = [whole_name(name, known) for name in parts[::2]]
    return "".join(parts)


def half_names(typed: str) -> list[str]:
    """The names of a list that are one word only, or have no capital."""
    return [name for name in _BETWEEN.split(typed.strip())[::2] if len(name.split()) == 1 or name.islower()]

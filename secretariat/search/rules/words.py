"""Texts cut into words as they are searched, the forms of a French word, and what a slip of the finger was meant as."""

from __future__ import annotations

import re
from functools import lru_cache
from string import ascii_lowercase

from secretariat.base.text import fold

# A word; or figures that are one although they stand apart: a telephone, thousands, an amount with its cents.
_TOKEN = re.compile(
    r"[^\W\d_](?:[^\W_]|[\u0300-\u036f])*"
    r"|\+\d[\d\s.]{7,}\d|0\d(?:[\s.]\d\d){3,4}(?!\d)"
    r"|\d{1,3}(?:\s\d{3})+(?!\d)(?:,\d\d(?!\d))?|\d+,\d\d(?!\d)"
    r"|[^\W_]+"
)
_NO_FIGURE, _FRANCE = re.compile(r"\D"), re.compile(r"^330?")
_ENDINGS = (
    "ations", "ements", "eraient", "ation", "ement", "erait", "eront", "aient", "entes", "antes", "ente", "ents",
    "ante", "ants", "ees", "era", "ent", "ant", "ait", "ers", "ons", "er", "ez", "ee", "es", "e", "s", "x",
)  # fmt: skip
_STEM = 3  # letters at least
SLIPS_FROM = 5
"""From how many letters on one of them may be wrong."""


def tokens(text: str) -> list[str]:
    """The folded words of a text: « 4 200,00 € » is ``4200``, « 06 39 98 12 01 » is ``0639981201``."""
    return [each if each.isalnum() else figures(each) for each in _TOKEN.findall(fold(text))]


@lru_cache(512)
def spans(text: str) -> tuple[tuple[int, int, str], ...]:
    """Where each of the :func:`tokens` begins and ends in the text as it is written."""
    return tuple((found.start(), found.end(), _token(found[0])) for found in _TOKEN.finditer(text))


@lru_cache(4_096)
def _token(written: str) -> str:
    return "".join(tokens(written))


def figures(typed: str) -> str:
    """A number as one word, a French telephone as it is dialled in France; cents stand behind a ``c``."""
    whole, _comma, cents = typed.partition(",")
    digits = _NO_FIGURE.sub("", whole.replace("(0)", ""))
    if whole.lstrip().startswith("+") or (digits.startswith("00") and len(digits) > 6):
        digits = _FRANCE.sub("0", digits.removeprefix("00") or digits)
    cents = _NO_FIGURE.sub("", cents)
    return f"{digits}c{cents:0<2}" if cents.strip("0") else digits


@lru_cache(4_096)
def forms(word: str) -> frozenset[str]:
    """A folded word with its other endings, of which most do not exist: relance, relancer, relances."""
    if not word.isalpha() or len(word) <= _STEM:
        return plurals(word)
    stem = next((word[: -len(end)] for end in _ENDINGS if word.endswith(end) and len(word) - len(end) >= _STEM), word)
    others = {stem + end for end in _ENDINGS} | plurals(word)
    if word.endswith(("al", "aux")):
        others |= {re.sub(r"a(l|ux)$", end, word) for end in ("al", "aux")}
    return frozenset(others | {stem} if len(stem) > _STEM else others)


def plurals(word: str) -> frozenset[str]:
    """A folded word in both numbers: all that changes in a name."""
    if not word.isalpha() or len(word) < _STEM:
        return frozenset((word,))
    return frozenset((word, word[:-1] if word[-1] in "sx" and len(word) > _STEM else f"{word}s"))


def slips(word: str) -> set[str]:
    """All that differs from a folded word by one letter: missing, added, another, or changed with its neighbour."""
    cuts = [(word[:at], word[at:]) for at in range(len(word) + 1)]
    found = {left + letter + right[lost:] for left, right in cuts for letter in ascii_lowercase for lost in (0, 1)}
    found |= {left + right[1:] for left, right in cuts} | {left + right[1::-1] + right[2:] for left, right in cuts}
    return found - {word}

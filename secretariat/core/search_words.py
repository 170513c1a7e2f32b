"""Split text into search tokens, and generate French word forms and typo variants."""

from __future__ import annotations

import re
from functools import lru_cache
from string import ascii_lowercase

from secretariat.core.text_normalization import normalize

# A word, or digit groups that form one number: a phone number, thousands, an amount with cents.
_TOKEN = re.compile(
    r"[^\W\d_](?:[^\W_]|[\u0300-\u036f])*"
    r"|\+\d[\d\s.]{7,}\d|0\d(?:[\s.]\d\d){3,4}(?!\d)"
    r"|\d{1,3}(?:\s\d{3})+(?!\d)(?:,\d\d(?!\d))?|\d+,\d\d(?!\d)"
    r"|[^\W_]+"
)
_NON_DIGIT = re.compile(r"\D")
_FRENCH_PREFIX = re.compile(r"^330?")
_ENDINGS = (
    "ations", "ements", "eraient", "ation", "ement", "erait", "erais", "eront", "erons", "aient", "entes", "antes",
    "erai", "erez", "ente", "ents", "ante", "ants", "ees", "era", "ent", "ant", "ait", "ais", "ers", "ons", "iez",
    "er", "ez", "ee", "es", "e", "s", "x",
)  # fmt: skip
# Verbs whose stem changes with the ending: payer and paie, appeler and appelle.
_STEM_CHANGES = (("ay", "ai"), ("oy", "oi"), ("uy", "ui"), ("pel", "pell"), ("vel", "vell"), ("jet", "jett"))
# Spellings that sound alike, applied in order.
_SOUNDS = tuple(
    (re.compile(spelling), sound)
    for spelling, sound in (
        ("ph", "f"), ("(?<!c)h", ""), ("y", "i"), ("t(?=ion)|s?c(?=[ei])|z", "s"), ("qu?|c(?!h)", "k"),
        ("g(?=[ei])", "j"), ("e?au", "o"), ("[ae][nm](?![aeiounm])", "an"), ("[ae]i", "e"), (r"(.)\1", r"\1"),
        ("(er|[estdx])+$", ""),
    )
)  # fmt: skip
_MIN_STEM_LENGTH = 3
MIN_TYPO_LENGTH = 5
"""Minimum length of a word for a one-letter typo to be corrected."""


def tokenize(text: str) -> list[str]:
    """Split text into normalised tokens: « 4 200,00 € » is ``4200``, « 06 39 98 12 01 » is ``0639981201``."""
    return [token if token.isalnum() else normalize_number_token(token) for token in _TOKEN.findall(normalize(text))]


@lru_cache(512)
def find_token_spans(text: str) -> tuple[tuple[int, int, str], ...]:
    """Return (start, end, normalised token) for each token of the original text."""
    return tuple((match.start(), match.end(), _normalize_token(match[0])) for match in _TOKEN.finditer(text))


@lru_cache(4_096)
def _normalize_token(text: str) -> str:
    return "".join(tokenize(text))


def normalize_number_token(text: str) -> str:
    """Convert a number to one token, with French phone numbers in national form and cents after a ``c``."""
    whole, _comma, cents = text.partition(",")
    digits = _NON_DIGIT.sub("", whole.replace("(0)", ""))
    if whole.lstrip().startswith("+") or (digits.startswith("00") and len(digits) > 6):
        digits = _FRENCH_PREFIX.sub("0", digits.removeprefix("00") or digits)
    cents = _NON_DIGIT.sub("", cents)
    return f"{digits}c{cents:0<2}" if cents.strip("0") else digits


@lru_cache(4_096)
def generate_word_forms(word: str) -> frozenset[str]:
    """Return a normalised word with all French endings, real or not: relance, relancer, relances."""
    if not word.isalpha() or len(word) <= _MIN_STEM_LENGTH:
        return generate_plural_forms(word)

    stem = find_stem(word)
    stems = {stem}
    for plain, changed in _STEM_CHANGES:
        if stem.endswith(plain):
            stems.add(stem.removesuffix(plain) + changed)
        if stem.endswith(changed):
            stems.add(stem.removesuffix(changed) + plain)

    forms = {start + end for start in stems for end in _ENDINGS} | generate_plural_forms(word)
    if word.endswith(("al", "aux")):
        forms |= {re.sub(r"a(l|ux)$", end, word) for end in ("al", "aux")}
    if len(stem) > _MIN_STEM_LENGTH:
        forms.add(stem)
    return frozenset(forms)


def find_stem(word: str) -> str:
    """Return a normalised word without its French ending."""
    for ending in _ENDINGS:
        if word.endswith(ending) and len(word) - len(ending) >= _MIN_STEM_LENGTH:
            return word.removesuffix(ending)
    return word


@lru_cache(4_096)
def spell_by_sound(word: str) -> str:
    """Return a key shared by the spellings of a normalised word that sound alike: cotisation, quotisassion."""
    for spelling, sound in _SOUNDS:
        word = spelling.sub(sound, word)
    return word


def generate_plural_forms(word: str) -> frozenset[str]:
    """Return the singular and plural of a normalised word, the only variants used for names."""
    if not word.isalpha() or len(word) < _MIN_STEM_LENGTH:
        return frozenset((word,))
    is_plural = word[-1] in "sx" and len(word) > _MIN_STEM_LENGTH
    return frozenset((word, word[:-1] if is_plural else f"{word}s"))


def generate_typos(word: str) -> set[str]:
    """Return all strings one edit from a word: a letter deleted, inserted, replaced or transposed."""
    splits = [(word[:index], word[index:]) for index in range(len(word) + 1)]
    deleted = {left + right[1:] for left, right in splits}
    inserted = {left + letter + right for left, right in splits for letter in ascii_lowercase}
    replaced = {left + letter + right[1:] for left, right in splits for letter in ascii_lowercase}
    transposed = {left + right[1::-1] + right[2:] for left, right in splits}
    return (deleted | inserted | replaced | transposed) - {word}

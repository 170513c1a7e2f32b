"""Look up a column header, in full or abbreviated, among the headers that the import fields declare."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from functools import cache

from secretariat.core.i18n import _, get_language
from secretariat.features.members.importing.importable_fields import FIELDS, MemberImportField
from secretariat.formats.header_detection import split_header_words

_STOP_WORDS_TEXT = (
    "a an and as au aux d de des du e en et for in l la le les of or ou par s sa ses son sur the to un une"
)
STOP_WORDS = frozenset(_STOP_WORDS_TEXT.split())
_WORD_BOUNDARIES = re.compile(r"(?<=[A-Z])(?=[A-Z][a-z]{2})|(?<=[^\W\d])(?=\d)")
_PREFIX = re.compile(r"[A-Za-z]{1,3}_")
_MIN_COMPOUND_PART = 4  # parts must be longer than this when only the ending of a compound word is known


def header_words(header: str) -> tuple[str, ...]:
    """Split a header into normalized words, including compounds such as « POCity » or « categorycode »."""
    return tuple(
        part for word in split_header_words(_WORD_BOUNDARIES.sub(" ", header)) for part in _split_compound(word)
    )


@cache
def _split_compound(word: str) -> tuple[str, ...]:
    known = get_header_vocabulary()
    if word in known or word.rstrip("s") in known or word in _build_header_index():
        return (word,)
    cuts = [(word[:index], word[index:]) for index in range(3, len(word) - 2)]
    both = (cut for cut in cuts if known.issuperset(cut))
    ending = (
        cut for cut in cuts if cut[1] in known and len(cut[1]) > _MIN_COMPOUND_PART and len(cut[0]) > _MIN_COMPOUND_PART
    )
    return next(both, None) or next(ending, (word,))


@cache
def get_header_vocabulary() -> frozenset[str]:
    """Return all words that occur in the declared column headers."""
    return frozenset(word for _field, words in _list_header_words() for word in words)


@cache
def get_fields_by_word_set() -> dict[frozenset[str], tuple[MemberImportField, int]]:
    """Map the unordered words of each multi-word header to ``(field, 0)``, to match « Adresse (complément) »."""
    return {frozenset(words): (field, 0) for field, words in reversed(_list_header_words()) if len(words) > 1}


@cache
def find_field_by_abbreviation(header: str) -> tuple[MemberImportField, int] | None:
    """Return ``(field, rank)`` for a header such as « Nb sal. », « Raison soc. » or « Effectif 2026 ».

    The rank is worse than that of any full header. Return None unless exactly one field matches.
    """
    significant = _drop_stop_words(split_header_words(header))
    short = [word.rstrip("s") for word in significant if len(word) < 2 or not word.isdecimal()]
    if sum(map(len, short)) < 3:
        return None
    matches = {
        field.key: field
        for field, words in _list_header_words()
        if len(words) == len(short) and all(map(_is_abbreviation, short, words))
    }
    return (next(iter(matches.values())), 70) if len(matches) == 1 else None


@cache
def _list_header_words() -> tuple[tuple[MemberImportField, list[str]], ...]:
    fields = (field for field in FIELDS if field.number < 2)
    return tuple((field, _drop_stop_words(header.split())) for field in fields for header in field.headers)


def _is_abbreviation(short: str, word: str) -> bool:
    """Return whether ``short`` is a prefix of ``word`` (« sal ») or some of its consonants in order (« nr »)."""
    letters = iter(word)
    is_skeleton = (
        1 < len(short) < 5 and not set(short[1:]) & set("aeiouy") and all(letter in letters for letter in short)
    )
    return word.startswith(short) or (word[:1] == short[0] and is_skeleton)


def _drop_stop_words(words: Sequence[str]) -> list[str]:
    return [word for word in words if word not in STOP_WORDS and word != "on"]


def strip_common_prefix(headers: Sequence[str]) -> list[str]:
    """Remove a table prefix that most headers share, as in « CT_NUM, CT_INTITULE, CT_VILLE »."""
    prefix_counts = Counter(match[0] for header in headers if (match := _PREFIX.match(header)))
    prefix, times = prefix_counts.most_common(1)[0] if prefix_counts else ("", 0)
    is_common = times > 2 and times * 2 > len(headers) and normalize_header(prefix) not in get_header_vocabulary()
    return [header.removeprefix(prefix) if is_common else header for header in headers]


def find_header_year(header: str) -> int:
    """Return the year mentioned in a header, or 0."""
    return int(match[0]) if (match := re.search(r"\b(?:19|20)\d\d\b", header)) else 0


def normalize_header(header: str) -> str:
    """Return a header in lower case without accents, spaces or punctuation, for comparison."""
    return "".join(split_header_words(header))


def get_fields_by_header() -> dict[str, tuple[MemberImportField, int]]:
    """Map each known normalized header, translated titles included, to ``(field, rank)``."""
    return _build_localized_index(get_language())


@cache
def _build_localized_index(_language: str) -> dict[str, tuple[MemberImportField, int]]:
    index = dict(_build_header_index())
    for field in FIELDS:
        index.setdefault(_normalize_title(_(field.title), field.number), (field, 0))
    return index


@cache
def _build_header_index() -> dict[str, tuple[MemberImportField, int]]:
    index: dict[str, tuple[MemberImportField, int]] = {}
    for field in FIELDS:
        index.setdefault(_normalize_title(field.title, field.number), (field, 0))
    for field in FIELDS:
        for rank, header in enumerate(field.headers, start=1):
            index.setdefault(header.replace(" ", ""), (field, rank))
    return index


def _normalize_title(title: str, number: int) -> str:
    """Normalize a title, then insert its number; normalizing hundreds of numbered titles would be slow."""
    normalized = _normalize_title_pattern(title)
    return normalized.replace("0", str(number)) if number else normalized


@cache
def _normalize_title_pattern(title: str) -> str:
    return normalize_header(title.format(number=0))

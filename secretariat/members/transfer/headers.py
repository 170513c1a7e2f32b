"""Looks a header up among those that the fields declare, whole or shortened as offices write it."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Sequence
from functools import cache

from secretariat.base.i18n import _, language
from secretariat.interchange.layout import folded_words
from secretariat.members.transfer.fields import FIELDS, Field

_LITTLE_TEXT = "a an and as au aux d de des du e en et for in l la le les of or ou par s sa ses son sur the to un une"
LITTLE = frozenset(_LITTLE_TEXT.split())
_JOINTS = re.compile(r"(?<=[A-Z])(?=[A-Z][a-z]{2})|(?<=[^\W\d])(?=\d)")
_PREFIX = re.compile(r"[A-Za-z]{1,3}_")
_GLUED = 4  # letters that a word has at least, to be looked for in a longer one


def header_words(header: str) -> tuple[str, ...]:
    """The folded words of a header, those that programs glue together apart: « POCity », « adr2 », « categorycode »."""
    return tuple(part for word in folded_words(_JOINTS.sub(" ", header)) for part in _unglued(word))


@cache
def _unglued(word: str) -> tuple[str, ...]:
    known = vocabulary()
    if word in known or word.rstrip("s") in known or word in _by_known_header():
        return (word,)
    cuts = [(word[:at], word[at:]) for at in range(3, len(word) - 2)]
    both = (cut for cut in cuts if known.issuperset(cut))
    ending = (cut for cut in cuts if cut[1] in known and len(cut[1]) > _GLUED and len(cut[0]) > _GLUED)
    return next(both, None) or next(ending, (word,))


@cache
def vocabulary() -> frozenset[str]:
    """The words of which usual headers are made."""
    return frozenset(word for _field, words in _spelled() for word in words)


@cache
def by_words() -> dict[frozenset[str], tuple[Field, int]]:
    """The usual headers of several words, whatever their order: « Adresse (complément) »."""
    return {frozenset(words): (field, 0) for field, words in reversed(_spelled()) if len(words) > 1}


@cache
def abbreviated(header: str) -> tuple[Field, int] | None:
    """The field that « Nb sal. », « Raison soc. » or « Effectif 2026 » means, behind every header written in full.

    Nothing when it may mean several.
    """
    written = _telling(folded_words(header))
    short = [word.rstrip("s") for word in written if len(word) < 2 or not word.isdecimal()]
    if sum(map(len, short)) < 3:
        return None
    found = {
        field.key: field
        for field, words in _spelled()
        if len(words) == len(short) and all(map(_shortens, short, words))
    }
    return (next(iter(found.values())), 70) if len(found) == 1 else None


@cache
def _spelled() -> tuple[tuple[Field, list[str]], ...]:
    fields = (field for field in FIELDS if field.number < 2)
    return tuple((field, _telling(header.split())) for field in fields for header in field.headers)


def _shortens(short: str, word: str) -> bool:
    """« sal » for « salaries », « nr » for « numero »: its beginning, or some of its consonants in their order."""
    letters = iter(word)
    is_skeleton = 1 < len(short) < 5 and not set(short[1:]) & set("aeiouy") and all(each in letters for each in short)
    return word.startswith(short) or (word[:1] == short[0] and is_skeleton)


def _telling(words: Sequence[str]) -> list[str]:
    return [word for word in words if word not in LITTLE and word != "on"]


def without_prefix(headers: Sequence[str]) -> list[str]:
    """« CT_NUM, CT_INTITULE, CT_VILLE »: the letters by which a program knows its table say nothing of a column."""
    found = Counter(begun[0] for header in headers if (begun := _PREFIX.match(header)))
    prefix, times = found.most_common(1)[0] if found else ("", 0)
    is_of_all = times > 2 and times * 2 > len(headers) and folded(prefix) not in vocabulary()
    return [header.removeprefix(prefix) if is_of_all else header for header in headers]


def year_of(header: str) -> int:
    """The year that a header names; 0 without one."""
    return int(found[0]) if (found := re.search(r"\b(?:19|20)\d\d\b", header)) else 0


def folded(header: str) -> str:
    """A header as it is compared: without accents, case, spaces and punctuation."""
    return "".join(folded_words(header))


def by_header() -> dict[str, tuple[Field, int]]:
    """Every known folded header with its field and its rank there; titles in the user's language included."""
    return _by_header(language())


@cache
def _by_header(_language: str) -> dict[str, tuple[Field, int]]:
    found = dict(_by_known_header())
    for field in FIELDS:
        found.setdefault(_folded_title(_(field.title), field.number), (field, 0))
    return found


@cache
def _by_known_header() -> dict[str, tuple[Field, int]]:
    found: dict[str, tuple[Field, int]] = {}
    for field in FIELDS:
        found.setdefault(_folded_title(field.title, field.number), (field, 0))
    for field in FIELDS:
        for rank, header in enumerate(field.headers, start=1):
            found.setdefault(header.replace(" ", ""), (field, rank))
    return found


def _folded_title(title: str, number: int) -> str:
    """A folded title with its number in its place; folding each of hundreds would be felt."""
    known = _folded_once(title)
    return known.replace("0", str(number)) if number else known


@cache
def _folded_once(title: str) -> str:
    return folded(title.format(number=0))

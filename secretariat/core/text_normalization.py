"""Normalise texts and build their keys, so that searching and sorting are consistent."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Iterator, Sequence
from functools import cache, lru_cache
from typing import Any

# Letters that Unicode does not decompose, and signs that users type in several ways.
_EQUIVALENTS = {
    "œ": "oe", "æ": "ae", "ß": "ss", "ø": "o", "ł": "l", "đ": "d", "ð": "d", "þ": "th", "ħ": "h", "ŧ": "t", "ı": "i",
    "’": "'", "‘": "'", "ʼ": "'", "′": "'", "´": "'", "‐": "-", "‑": "-", "‒": "-", "–": "-", "—": "-", "−": "-",
    "“": '"', "”": '"', "«": '"', "»": '"',
}  # fmt: skip

_WITHIN_WORDS = re.compile(r"[ -~À-ÖØ-öø-ÿŒœ’]*")  # characters that never normalise to a space
_DIGIT_GROUP_SPACE = re.compile(r"(?<=\d) (?=\d)")
_TELEPHONE = re.compile(r"(?:\+|00)?(?P<number>\d[\d ./()-]{6,}\d)", re.ASCII)
# Only the start of a long pasted text is searched: SQLite limits the number of conditions and the size of a pattern.
MAX_SEARCH_LENGTH = 300
_DROPPED_CATEGORIES = frozenset({"Mn", "Me", "Cf"})
_LEGAL_FORMS = frozenset((
    "asbl", "asso", "association", "earl", "ei", "eirl", "eurl", "gaec", "geie", "gie", "sa", "sarl", "sas",
    "sasu", "sca", "scea", "sci", "scic", "scm", "scop", "scp", "scs", "selarl", "selas", "sem", "snc", "spl",
))  # fmt: skip

_COMPANY_WORDS = frozenset(("societe", "ste", "etablissements", "ets", "et"))  # « et » is often written « & »
_SAINT = re.compile(r"\b(?:sain|s)t(e?)\b")

YES_WORDS = frozenset(("oui", "o", "yes", "y", "ja", "x", "1", "vrai", "true"))
NO_WORDS = frozenset(("non", "n", "no", "nein", "0", "faux", "false"))


class _FoldingTable(dict[int, str]):
    """Map code points to normalised text, computing each entry on first use."""

    def __missing__(self, code: int) -> str:
        folded = chr(code)
        before = ""
        while folded != before:  # until nothing changes, so that ``normalize`` is idempotent
            before = folded
            decomposed = unicodedata.normalize("NFKD", folded)
            bare = "".join(char for char in decomposed if unicodedata.category(char) not in _DROPPED_CATEGORIES)
            folded = "".join(_EQUIVALENTS.get(char, char) for char in bare.casefold())
        self[code] = folded
        return folded


_folding = _FoldingTable()


@cache
def _build_latin1_table() -> bytes:
    """Build a byte translation table for Latin-1; 255 marks characters with no single ASCII equivalent."""
    equivalents = (_folding[code] for code in range(256))
    return bytes(ord(folded) if len(folded) == 1 and folded.isascii() else 255 for folded in equivalents)


def collapse_spaces(text: str) -> str:
    """Replace each run of whitespace with one space and strip both ends."""
    return " ".join(text.split())


def capitalize_name(typed: str) -> str:
    """Capitalise an all-lower-case name: « jean-paul d'arc » gives « Jean-Paul d'Arc ».

    A text containing a capital or an @ is returned unchanged.
    """
    needs_capitals = typed.islower() and "@" not in typed
    return re.sub(r"\b(?!(?:de|du|des|d)\b)\w", lambda match: match[0].upper(), typed) if needs_capitals else typed


def tidy_name_case(name: str) -> str:
    """Capitalise the words written in one case: « julie PETIT » gives « Julie Petit », and « McLeod » is kept."""
    return " ".join(capitalize_name(word.lower() if word.isupper() else word) for word in name.split())


def to_single_line(value: Any) -> Any:
    """Join a multi-line string into one line; return any other value unchanged."""
    return collapse_spaces(value) if isinstance(value, str) and len(value.splitlines()) > 1 else value


def normalize(text: str) -> str:
    """Normalise a text for searching and sorting: no case, accents, ligatures or extra spaces.

    For example, ``L’Œuvre d’Été`` gives ``l'oeuvre d'ete``. The function is idempotent.
    """
    if text.isascii():
        return " ".join(text.lower().split())
    # French characters outside Latin-1
    text = text.replace("’", "'").replace("œ", "oe").replace("Œ", "oe")
    latin = text.encode("latin-1", "ignore").translate(_build_latin1_table())  # several times faster
    is_latin = len(latin) == len(text) and latin.isascii()
    return " ".join((latin.decode() if is_latin else text.translate(_folding)).split())


def compute_name_keys(names: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Return ``(normalize(name), name_key(name))`` for each name, computed in one pass."""
    folded = normalize("\0".join(names)).replace(" \0", "\0").replace("\0 ", "\0")
    if folded.count("\0") != len(names) - 1:
        return ((normalize(name), name_key(name)) for name in names)
    return zip(folded.split("\0"), name_key_from_normalized(folded).split("\0"), strict=True)


def name_key(text: str) -> str:
    """Return the comparison key of a name: normalised, without apostrophes, hyphens, dots or spaces.

    For example, « N’Diaye » gives « ndiaye » and « Le Goff » gives « legoff ».
    """
    return text.lower() if text.isascii() and text.isalnum() else name_key_from_normalized(normalize(text))


def name_key_from_normalized(folded: str) -> str:
    """Return :func:`name_key` for an already normalised text."""
    if folded.isalnum():
        return folded
    return folded.replace(" ", "").replace("'", "").replace("-", "").replace(".", "")


@lru_cache(maxsize=1024)
def group_key(name: str) -> str:
    """Return the comparison key of a category or college name, ignoring plural endings."""
    words = re.findall(r"\w+", normalize(name))
    return " ".join(word[:-1] if len(word) > 3 and word[-1] in "sx" else word for word in words)


def town_key(folded: str) -> str:
    """Return the search key of a normalised town name, with both « saint » and « st » spellings."""
    return "\n".join(dict.fromkeys((folded, _SAINT.sub(r"saint\1", folded), _SAINT.sub(r"st\1", folded))))


def search_key(*texts: str) -> str:
    """Build a search key from the name key of each text, one per line so that no match spans two texts."""
    return "\n".join(filter(None, map(name_key, texts)))


def parse_search_terms(typed: str) -> tuple[str, ...]:
    """Split a query into terms in the format of :func:`search_key`.

    Grouped digits become one number, words such as « société » are dropped, and a phone number such as « +33
    (0)5.36.49.50.44 » is reduced to its digits.
    """
    folded = normalize(typed)[:MAX_SEARCH_LENGTH]
    if telephone := _TELEPHONE.fullmatch(folded):
        return (re.sub(r"\D", "", telephone["number"].replace("(0)", "")),)

    together = _DIGIT_GROUP_SPACE.sub("", folded)
    terms = tuple(filter(None, (name_key_from_normalized(word.strip(',;:()"+')) for word in together.split())))
    return tuple(word for word in terms if word not in _COMPANY_WORDS) or terms


def matches_search_key(query: str, key: str) -> bool:
    """Return whether a :func:`search_key` contains every term of a query."""
    return all(word in key for word in parse_search_terms(query))


@lru_cache(maxsize=4096)
def build_full_text_key(text: str) -> str:
    """Build the search key of free text: each normalised word preceded by a space.

    Both « achat » and « l’achat » find « l’achat ». Cached because searches run at every keystroke.
    """
    folded = normalize(text)
    words = re.findall(r"[^\W_]+", folded)
    compounds = [name_key_from_normalized(compound) for compound in re.findall(r"\w+(?:['-]\w+)+", folded)]
    return " " + " ".join(words + compounds)


def matches_full_text_key(query: str, key: str) -> bool:
    """Return whether each query term starts a word of a full-text key; false for under three letters."""
    terms = parse_search_terms(query)
    return sum(map(len, terms)) >= 3 and all(f" {word}" in key for word in terms)


def split_words(text: str) -> tuple[str, ...]:
    """Split a text into normalised words, without punctuation."""
    return tuple(re.findall(r"[^\W_]+", normalize(text)))


def sort_name(name: str) -> str:
    """Return a name's sort key: normalised, without a leading or trailing legal form.

    Leading articles are kept.
    """
    return sort_name_from_normalized(name, normalize(name))


def build_firm_key(name: str) -> str:
    """Build the comparison key of an organisation name: no accents, punctuation, legal form, « & » or « et »."""
    return "".join(map(_word_key, parse_search_terms(sort_name(name).replace("&", " "))))


def sort_name_from_normalized(name: str, folded: str) -> str:
    """Return :func:`sort_name` for a name whose normalised form is already known."""
    first = folded.partition(" ")[0]
    last = folded.rpartition(" ")[2]

    # Most names have nothing to drop at either end, and need not be split.
    ends_plainly = first.isalnum() and last.isalnum() and first not in _LEGAL_FORMS and last not in _LEGAL_FORMS
    if ends_plainly and (name.isascii() or _WITHIN_WORDS.fullmatch(name) or _keeps_word_boundaries(name, folded)):
        return folded
    return normalize(" ".join(split_without_legal_form(name)))


def _keeps_word_boundaries(name: str, folded: str) -> bool:
    """Return whether normalising neither split nor removed a word; some characters normalise to a space."""
    parts = name.split()
    return len(parts) == folded.count(" ") + 1 and " " not in "".join(parts).translate(_folding)


def split_without_legal_form(name: str) -> list[str]:
    """Return the words of a name without a legal form at either end; all of them if nothing else is left."""
    parts = collapse_spaces(name).split(" ") if name.strip() else []
    remaining = list(parts)

    # Drop the legal forms and the punctuation at the end, then at the start.
    while remaining and not _word_key(remaining[-1]):
        remaining.pop()
    while len(remaining) > 1 and _word_key(remaining[-1]) in _LEGAL_FORMS:
        remaining.pop()
        while len(remaining) > 1 and not _word_key(remaining[-1]):
            remaining.pop()
    while len(remaining) > 1 and (_word_key(remaining[0]) in _LEGAL_FORMS or not _word_key(remaining[0])):
        remaining.pop(0)

    if len(remaining) < len(parts) and remaining:
        remaining[-1] = remaining[-1].rstrip(",;(-–")
    return remaining or parts


@lru_cache(maxsize=16_384)
def _word_key(word: str) -> str:
    return re.sub(r"[\W_]", "", normalize(word))


def capitalise_first(text: str) -> str:
    return text[:1].upper() + text[1:]

"""Normalise, split and compare names and texts, so that searching and sorting are consistent."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator, Sequence
from functools import cache, lru_cache
from itertools import accumulate, combinations
from typing import Any, Generic, TypeVar

T = TypeVar("T")

# Letters that Unicode does not decompose, and signs that users type in several ways.
_EQUIVALENTS = {
    "œ": "oe", "æ": "ae", "ß": "ss", "ø": "o", "ł": "l", "đ": "d", "ð": "d", "þ": "th", "ħ": "h", "ŧ": "t", "ı": "i",
    "’": "'", "‘": "'", "ʼ": "'", "′": "'", "´": "'", "‐": "-", "‑": "-", "‒": "-", "–": "-", "—": "-", "−": "-",
    "“": '"', "”": '"', "«": '"', "»": '"',
}  # fmt: skip

# Vowels, « Yves » (not « Yann »), and the words in h that names begin with and that are known to be mute.
_ELIDED_BEFORE = re.compile(
    r"(?!onze\b)[aeiou]|y[^aeiouy\W]"
    r"|h(abit|armon|elen|enri|erbe|erit|erve|eur|ist|iver|irondelle|omme|onn|onor|opita|orizon|orlog|ortens|ospi|ote"
    r"|uber|ugu|uil|uitr|uma|umi|ydr|ygi|yp)"
)
_WITHIN_WORDS = re.compile(r"[ -~À-ÖØ-öø-ÿŒœ’]*")  # characters that never normalise to a space
_REPEATED_ASSOCIATION = re.compile(r"\bassociation (?=association\b)", re.IGNORECASE)
_DIGIT_GROUP_SPACE = re.compile(r"(?<=\d) (?=\d)")
_TELEPHONE = re.compile(r"(?:\+|00)?(?P<number>\d[\d ./()-]{6,}\d)", re.ASCII)
_PART_OF_NAME = re.compile(r'[^ ,;()"_]+')
# Only the start of a long pasted text is searched: SQLite limits the number of conditions and the size of a pattern.
MAX_SEARCH_LENGTH = 300
_MAX_JOINED_WORDS = 4  # words that people write as one
_DROPPED_CATEGORIES = frozenset({"Mn", "Me", "Cf"})

_LEGAL_FORMS = frozenset((
    "asbl", "asso", "association", "earl", "ei", "eirl", "eurl", "gaec", "geie", "gie", "sa", "sarl", "sas",
    "sasu", "sca", "scea", "sci", "scic", "scm", "scop", "scp", "scs", "selarl", "selas", "sem", "snc", "spl",
))  # fmt: skip

_COMPANY_WORDS = frozenset(("societe", "ste", "etablissements", "ets", "et"))  # « et » is often written « & »
_SAINT = re.compile(r"\b(?:sain|s)t(e?)\b")

# Words skipped when building initials.
_SMALL_WORDS = frozenset(
    (
        "a",
        "au",
        "aux",
        "d",
        "de",
        "des",
        "du",
        "en",
        "et",
        "l",
        "la",
        "le",
        "les",
        "of",
        "sur",
        "the",
        "un",
        "une",
    )
)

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
    return normalize(" ".join(_split_without_legal_form(name)))


def _keeps_word_boundaries(name: str, folded: str) -> bool:
    """Return whether normalising neither split nor removed a word; some characters normalise to a space."""
    parts = name.split()
    return len(parts) == folded.count(" ") + 1 and " " not in "".join(parts).translate(_folding)


def prefix_with_elision(word: str, text: object) -> str:
    """Prefix a text with French *de*, *le* or *que*, applying elision and contraction.

    For example, « du président », « de la présidente », « d’Abeille Data ».
    """
    text = str(text)
    if text[:1].isdigit():
        return f"{word} {text}"

    if word == "de":
        lowered = text.casefold()
        for article, contracted in (("le ", "du "), ("les ", "des ")):
            if lowered.startswith(article):
                return contracted + text[len(article) :]
        if lowered.startswith(("la ", "l’", "l'")):
            return f"de {text[:1].lower()}{text[1:]}"

    return f"{word[:-1]}’{text}" if _ELIDED_BEFORE.match(normalize(text[:12])) else f"{word} {text}"


def add_non_breaking_spaces(text: str) -> str:
    """Make the spaces before French punctuation and inside guillemets non-breaking."""
    return re.sub(r" (?=[:;?!»])|(?<=«) ", "\u00a0", text)


def drop_repeated_association(text: str) -> str:
    """Drop the first word of « association Association », which occurs when a name starts with that word."""
    return _REPEATED_ASSOCIATION.sub("", text)


def build_avatar_initials(name: str) -> str:
    """Return one or two capital initials for an avatar, or ``?`` for an empty name.

    For example, « Les Ateliers du Numérique » gives AN.
    """
    parts = [part for word in _split_without_legal_form(name) for part in re.findall(r"[^\W_]+", word)]
    significant = [part for part in parts if normalize(part) not in _SMALL_WORDS] or parts
    if not significant:
        return "?"
    if len(significant) == 1:
        return significant[0][:2].upper()
    return (significant[0][0] + significant[1][0]).upper()


def _split_without_legal_form(name: str) -> list[str]:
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

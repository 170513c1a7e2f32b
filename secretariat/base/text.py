"""Fold, cut and clean names and texts, so that search and sorting behave the same everywhere."""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator, Sequence
from functools import cache, lru_cache
from itertools import accumulate, combinations
from typing import Any, Generic, TypeVar

T = TypeVar("T")

# Letters that Unicode does not decompose, and signs that users type in several ways.
_SAME_AS = {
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
_WITHIN_WORDS = re.compile(r"[ -~À-ÖØ-öø-ÿŒœ’]*")  # signs none of which folds to a space
_TWICE = re.compile(r"\bassociation (?=association\b)", re.IGNORECASE)
_GROUPED_FIGURES = re.compile(r"(?<=\d) (?=\d)")
_TELEPHONE = re.compile(r"(?:\+|00)?(\d[\d ./()-]{6,}\d)", re.ASCII)
_PART_OF_NAME = re.compile(r'[^ ,;()"_]+')
_LONGEST_RUN = 4  # words that people write as one
_DROPPED_CATEGORIES = frozenset({"Mn", "Me", "Cf"})

_LEGAL_FORMS = frozenset((
    "asbl", "asso", "association", "earl", "ei", "eirl", "eurl", "gaec", "geie", "gie", "sa", "sarl", "sas",
    "sasu", "sca", "scea", "sci", "scic", "scm", "scop", "scp", "scs", "selarl", "selas", "sem", "snc", "spl",
))  # fmt: skip

_SOCIETIES = frozenset(("societe", "ste", "etablissements", "ets", "et"))  # « et » is often written « & »
_SAINT = re.compile(r"\b(?:sain|s)t(e?)\b")

# Words that never give a letter to an avatar.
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


class _FoldingTable(dict[int, str]):
    """Code point → folded text, worked out the first time a character is met."""

    def __missing__(self, code: int) -> str:
        folded, before = chr(code), ""
        while folded != before:
            before = folded
            kept = (
                c for c in unicodedata.normalize("NFKD", folded) if unicodedata.category(c) not in _DROPPED_CATEGORIES
            )
            folded = "".join(_SAME_AS.get(c, c) for c in "".join(kept).casefold())
        self[code] = folded
        return folded


_folding = _FoldingTable()


@cache
def _latin_folding() -> bytes:
    """The same for the first 256 characters; one that does not fold into one of ASCII gives none of ASCII."""
    return bytes(ord(each) if len(each := _folding[code]) == 1 and each.isascii() else 255 for code in range(256))


def squeeze(text: str) -> str:
    """The text on one line, with single spaces and none at either end."""
    return " ".join(text.split())


def as_name(typed: str) -> str:
    """« jean-paul d'arc », typed in a hurry, as « Jean-Paul d'Arc »; who writes a capital writes the name as it is."""
    is_hurried = typed.islower() and "@" not in typed
    return re.sub(r"\b(?!(?:de|du|des|d)\b)\w", lambda sign: sign[0].upper(), typed) if is_hurried else typed


def on_one_line(value: Any) -> Any:
    """A text of several lines on one; anything else as it is."""
    return squeeze(value) if isinstance(value, str) and len(value.splitlines()) > 1 else value


def fold(text: str) -> str:
    """The text as it is searched and sorted: no case, accents, ligatures or double spaces (domain 13.5).

    ``« L’Œuvre  d’Été »`` gives ``"l'oeuvre d'ete"`` between plain quotes. Folding twice changes nothing.
    """
    if text.isascii():
        return " ".join(text.lower().split())
    text = text.replace("’", "'").replace("œ", "oe").replace("Œ", "oe")  # what French has beyond Latin-1
    latin = text.encode("latin-1", "ignore").translate(_latin_folding())  # several times faster
    is_latin = len(latin) == len(text) and latin.isascii()
    return " ".join((latin.decode() if is_latin else text.translate(_folding)).split())


def name_keys(names: Sequence[str]) -> Iterator[tuple[str, str]]:
    """What :func:`fold` and :func:`bare` give for each name of a column, all in one pass."""
    folded = fold("\0".join(names)).replace(" \0", "\0").replace("\0 ", "\0")
    if folded.count("\0") != len(names) - 1:
        return ((fold(name), bare(name)) for name in names)
    return zip(folded.split("\0"), bare_folded(folded).split("\0"), strict=True)


def bare(text: str) -> str:
    """The folded text as names are compared: people leave out apostrophes, hyphens, points and spaces, or add them.

    « N’Diaye » is « ndiaye », « Le Goff » is « legoff », « Belle-Rive » and « Belle Rive » are « bellerive ».
    """
    return text.lower() if text.isascii() and text.isalnum() else bare_folded(fold(text))


def name_turns(name: str) -> list[str]:
    """The :func:`bare` name of a person as it is written, then with each of its other parts first."""
    parts = [bare_folded(part) for part in _PART_OF_NAME.findall(fold(name))]
    return list(dict.fromkeys("".join(parts[at:] + parts[:at]) for at in range(len(parts))))


def is_same_name(typed: str, name: str) -> bool:
    """Whether both name the same person, whichever of the two names comes first: « guerin hugo » is « Hugo Guérin »."""
    one, other = name_turns(typed), name_turns(name)
    return bool(one and other) and (one[0] in other or other[0] in one)


def has_same_words(one: str, other: str) -> bool:
    """Whether two names differ at most by the order of their words: a hint, as « Anne-Marie » is not « Marie-Anne »."""
    return is_named_in(one, other) and is_named_in(other, one)


class Namesakes(Generic[T]):
    """A list for each name of a person, however it is spelt; empty when it is first asked for.

    No key would do: one that is the same for all turns of a name takes « Lise Martine » for « Élise Martin ».
    """

    def __init__(self) -> None:
        self._lists: dict[str, list[T]] = {}

    def __getitem__(self, name: str) -> list[T]:
        turns = name_turns(name) or [""]
        return next(filter(None, map(self._lists.get, turns)), None) or self._lists.setdefault(turns[0], [])

    def __iter__(self) -> Iterator[list[T]]:
        return filter(None, self._lists.values())


def word_runs(told: Sequence[str]) -> list[str]:
    """Each of some :func:`words`, alone and joined to the next ones: « le », « legoff », « goff »."""
    return [run for at in range(len(told)) for run in accumulate(told[at : at + _LONGEST_RUN])]


def is_named_in(name: str, text: str, but: Collection[str] = ()) -> bool:
    """Whether a text holds all the words of a name ``but`` some, in any order, joined or apart."""
    parts, there, found = words(name), set(word_runs(words(text))), set[str]()
    for start, end in combinations(range(len(parts) + 1), 2):
        if "".join(parts[start:end]) in there:
            found.update(parts[start:end])
    telling = {part for part in parts if part not in but}
    return bool(telling) and telling <= found


def begins_name(typed: str, name: str) -> bool:
    """Whether a name goes on so from one of its words: « legof » and « gof » begin « Gaël Le Goff »."""
    parts, sought = words(name), bare(typed)
    return bool(sought) and any("".join(parts[at:]).startswith(sought) for at in range(len(parts)))


def bare_folded(folded: str) -> str:
    """What :func:`bare` gives, for a text whose folding is known."""
    if folded.isalnum():
        return folded
    return folded.replace(" ", "").replace("'", "").replace("-", "").replace(".", "")


@lru_cache(maxsize=1024)
def group_key(name: str) -> str:
    """What the name of a category or a college is compared by: « Membres d’honneur » is « Membre d'honneur »."""
    words = re.findall(r"\w+", fold(name))
    return " ".join(word[:-1] if len(word) > 3 and word[-1] in "sx" else word for word in words)


def town_key(folded: str) -> str:
    """What finds a town: « saint-benoit » and « st benoit » are one."""
    return "\n".join(dict.fromkeys((folded, _SAINT.sub(r"saint\1", folded), _SAINT.sub(r"st\1", folded))))


def search_key(*texts: str) -> str:
    """What a search looks in: each text bare, on a line of its own, so that no word is found across two of them."""
    return "\n".join(filter(None, map(bare, texts)))


def search_words(typed: str) -> tuple[str, ...]:
    """The words typed in a search, as a :func:`search_key` holds them; figures typed in groups are one number, and
    « société Moreau » is « Sté Moreau ».

    A telephone may be typed as it is dialled, from abroad too: « +33 (0)5.36.49.50.44 », « 0033 5 36 49 50 44 ».
    """
    folded = fold(typed)
    if telephone := _TELEPHONE.fullmatch(folded):
        return (re.sub(r"\D", "", telephone[1].replace("(0)", "")),)
    together = _GROUPED_FIGURES.sub("", folded)
    found = tuple(filter(None, (bare_folded(word.strip(',;:()"+')) for word in together.split())))
    return tuple(word for word in found if word not in _SOCIETIES) or found


def is_found(typed: str, key: str) -> bool:
    """Whether a :func:`search_key` holds every word typed."""
    return all(word in key for word in search_words(typed))


@lru_cache(maxsize=4096)
def text_key(text: str) -> str:
    """What a search looks in where people wrote sentences: each word after a space, as :func:`search_words` has it.

    « l’achat » is found by « achat » and by « l’achat ». Kept, since searches come with each letter typed.
    """
    folded = fold(text)
    return " " + " ".join((*re.findall(r"[^\W_]+", folded), *map(bare_folded, re.findall(r"\w+(?:['-]\w+)+", folded))))


def is_written(typed: str, key: str) -> bool:
    """Whether a :func:`text_key` holds a word for each one typed; fewer than three letters are no question yet."""
    sought = search_words(typed)
    return sum(map(len, sought)) >= 3 and all(f" {word}" in key for word in sought)


def words(text: str) -> tuple[str, ...]:
    """The folded words of a search or of a searched text, without punctuation."""
    return tuple(re.findall(r"[^\W_]+", fold(text)))


def sort_name(name: str) -> str:
    """The folded name without the legal form at its beginning or end; leading articles are kept (domain 13.5)."""
    return sort_folded(name, fold(name))


def sort_folded(name: str, folded: str) -> str:
    """What :func:`sort_name` gives, for a name whose folding is known."""
    first, last = folded.partition(" ")[0], folded.rpartition(" ")[2]
    ends_plainly = first.isalnum() and last.isalnum() and first not in _LEGAL_FORMS and last not in _LEGAL_FORMS
    if ends_plainly and (name.isascii() or _WITHIN_WORDS.fullmatch(name) or _keeps_words(name, folded)):
        return folded
    return fold(" ".join(_without_legal_form(name)))


def _keeps_words(name: str, folded: str) -> bool:
    """Some signs fold to a space: a word may come apart while another one vanishes."""
    parts = name.split()
    return len(parts) == folded.count(" ") + 1 and " " not in "".join(parts).translate(_folding)


def with_word(word: str, text: object) -> str:
    """French *de*, *le* or *que* with what follows: « du président », « de la présidente », « d’Abeille Data »."""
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
    return f"{word[:-1]}’{text}" if _ELIDED_BEFORE.match(fold(text[:12])) else f"{word} {text}"


def unbroken(text: str) -> str:
    """What was typed with plain spaces, so that no line begins with a sign that French parts from its word, nor ends
    with the one that opens a quotation."""
    return re.sub(r" (?=[:;?!»])|(?<=«) ", "\u00a0", text)


def said_once(text: str) -> str:
    """« l’Association des clubs » for « l’association Association des clubs »: many names begin with what they are."""
    return _TWICE.sub("", text)


def initials(name: str) -> str:
    """One or two capitals for an avatar: « Les Ateliers du Numérique » gives AN; ``?`` for an empty name."""
    parts = [part for word in _without_legal_form(name) for part in re.findall(r"[^\W_]+", word)]
    telling = [part for part in parts if fold(part) not in _SMALL_WORDS] or parts
    if not telling:
        return "?"
    if len(telling) == 1:
        return telling[0][:2].upper()
    return (telling[0][0] + telling[1][0]).upper()


def _without_legal_form(name: str) -> list[str]:
    parts = squeeze(name).split(" ") if name.strip() else []
    kept = list(parts)
    while kept and not _key(kept[-1]):
        kept.pop()
    while len(kept) > 1 and _key(kept[-1]) in _LEGAL_FORMS:
        kept.pop()
        while len(kept) > 1 and not _key(kept[-1]):
            kept.pop()
    while len(kept) > 1 and (_key(kept[0]) in _LEGAL_FORMS or not _key(kept[0])):
        kept.pop(0)
    if len(kept) < len(parts) and kept:
        kept[-1] = kept[-1].rstrip(",;(-–")
    return kept or parts


@lru_cache(maxsize=16_384)
def _key(word: str) -> str:
    return re.sub(r"[\W_]", "", fold(word))

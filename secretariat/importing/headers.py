"""Split headers into words, and find the fields that those words name."""

from __future__ import annotations

import enum
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import lru_cache
from operator import itemgetter
from typing import NamedTuple

from secretariat.core.i18n import document_language
from secretariat.formats.header_detection import split_header_words
from secretariat.importing.fields import ImportField
from secretariat.importing.header_words import (
    FILLER_WORDS,
    SELF_WORDS,
    STOP_WORDS,
    SUBJECT_BY_WORD,
    WORD_BY_ABBREVIATION,
)

_INFLECTION = re.compile(r"[(·.]\s?(?:e|s|es|ne|trice|euse)\s?(?:[)·]s?)?(?=\W|$)")  # « Né(e) »
_WORD_BOUNDARY = re.compile(r"(?<=[A-Z])(?=[A-Z][a-z]{2})|(?<=[^\W\d])(?=\d)")  # « POCity », « Ligne1 »
_PREFIX = re.compile(
    r"(?P<affix>.+?(?: [-–>/] |\s?:\s?)|\w{4,}\.(?=[A-Za-z]{2})|[A-Za-z]{1,3}_|\w+ Address )(?P<label>.+)", re.DOTALL
)
_SUFFIX = re.compile(r"(?P<label>.+?)(?P<affix>\s?[(\[][^()]{3,}[)\]]| [-–] .+)", re.DOTALL)
_AFFIX_REACH = 2  # columns on each side in which the same affix is looked for
_MAX_HEADER_WORDS = 8  # a longer header is a sentence, in which only keywords count


class Evidence(enum.IntEnum):
    """Rank the reasons to give a column a field, best first."""

    EXACT = 0
    UNDERSTOOD = 1  # every word is explained
    KEYWORD = 2
    VAGUE = 3
    PARTIAL = 4  # some words are unknown
    CELLS = 5

    @property
    def is_sure(self) -> bool:
        """Return whether a match with this evidence needs no check by the user."""
        return self < Evidence.VAGUE


class HeaderReading(NamedTuple):
    """Hold a field that a header can mean, the position of that header in the field's list, and the other words."""

    field: ImportField
    evidence: Evidence
    position: int = 0
    qualifier: frozenset[str] = frozenset()
    is_abbreviated: bool = False

    @property
    def is_explained(self) -> bool:
        """Return whether the header's other words, if any, only say whom the column is about."""
        return self.qualifier <= SUBJECT_BY_WORD.keys()


def normalize_header(header: str) -> str:
    """Return a header in lower case without accents, spaces or punctuation, for comparison."""
    return "".join(split_header_words(header))


def find_header_year(header: str) -> int:
    """Return the year mentioned in a header, or 0."""
    match = re.search(r"\b(?:19|20)\d\d\b", header)
    return int(match.group()) if match else 0


def split_shared_affixes(headers: Sequence[str]) -> list[tuple[str, str]]:
    """Return ``(label, affix)`` per header; the affix is a prefix or suffix that a neighbouring column also has."""
    parts = [(header, "") for header in headers]
    for pattern in (_SUFFIX, _PREFIX):
        matches = [pattern.fullmatch(header) for header in headers]
        affixes = [match["affix"] if match else "" for match in matches]
        for index, match in enumerate(matches):
            nearby = affixes[max(index - _AFFIX_REACH, 0) : index + _AFFIX_REACH + 1]
            if match and nearby.count(match["affix"]) > 1:
                parts[index] = match["label"], match["affix"]
    return parts


def find_label_columns(headers: Sequence[str]) -> dict[int, int]:
    """Map the position of each « Phone 1 - Value » to that of its « Phone 1 - Label »."""
    positions = {split_header_words(header): index for index, header in enumerate(headers)}
    labels = {}
    for words, index in positions.items():
        if len(words) < 2 or words[-1] not in ("value", "valeur", "street"):
            continue
        for label_word in ("label", "type", "libelle"):
            label_words = (*words[:-1], label_word)
            if label_words in positions:
                labels[index] = positions[label_words]
    return labels


def get_vocabulary(fields: Sequence[ImportField]) -> HeaderVocabulary:
    """Return the cached vocabulary of a list of fields, with their titles in French, as exports write them."""
    return _build_vocabulary(tuple(fields))


@lru_cache(16)
@document_language()
def _build_vocabulary(fields: tuple[ImportField, ...]) -> HeaderVocabulary:
    return HeaderVocabulary(fields)


class HeaderVocabulary:
    """Index the headers that a list of fields declares."""

    def __init__(self, fields: Sequence[ImportField]) -> None:
        self.exact: dict[str, list[HeaderReading]] = defaultdict(list)
        """Readings by normalized header, titles first."""
        self._phrases: list[tuple[tuple[str, ...], HeaderReading]] = []
        self._words_by_key: dict[str, set[str]] = defaultdict(set)

        for field in fields:
            for title in filter(None, field.titles):
                self.exact[normalize_header(title)].append(HeaderReading(field, Evidence.EXACT))

        for field in fields:
            for position, header in enumerate((*field.headers, *field.vague_headers), start=1):
                reading = HeaderReading(field, Evidence.EXACT if header in field.headers else Evidence.VAGUE, position)
                self.exact[normalize_header(header)].append(reading)
                if words := _keep_significant(split_header_words(header)):
                    self._phrases.append((words, reading))
                    self._words_by_key[field.key].update(words)

        self.words = frozenset().union(*self._words_by_key.values())
        self._known_words = self.words | FILLER_WORDS | SELF_WORDS | SUBJECT_BY_WORD.keys()

    def find_field(self, header: str) -> ImportField | None:
        """Return the field of which a text is exactly a title or a header."""
        readings = self.exact.get(normalize_header(header), ())
        return next((reading.field for reading in readings if reading.evidence is Evidence.EXACT), None)

    def is_header(self, text: str) -> bool:
        """Return whether a text is a known header, possibly about somebody else: « Ville », « Nom du contact »."""
        words = self.split(text)
        rest = "".join(word for word in words if word not in SUBJECT_BY_WORD)
        return normalize_header(text) in self.exact or (rest != "".join(words) and rest in self.exact)

    def split(self, header: str) -> tuple[str, ...]:
        """Return the significant words of a header, in the singular."""
        words = split_header_words(_WORD_BOUNDARY.sub(" ", _INFLECTION.sub("", header)))
        return _keep_significant(part for word in words for part in self._split_compound(word))

    def _split_compound(self, word: str) -> tuple[str, ...]:
        """Split glued words such as « categorycode » or « borrowernotes »."""
        known = self._known_words
        if _to_singular(word) in known:
            return (word,)
        for cut in range(3, len(word) - 2):
            start = word[:cut]
            end = word[cut:]
            if _to_singular(end) in known and (start in known or min(len(start), len(end)) > 4):
                return start, end
        return (word,)

    def find_qualifier(self, words: Iterable[str], key: str = "") -> frozenset[str]:
        """Return the words that neither are neutral nor occur in the headers of a field."""
        explained = FILLER_WORDS | SELF_WORDS | self._words_by_key.get(key, set())
        # « Prénom 2 » is another person, « E-mail 2 » is not.
        qualifier = {word for word in words if word not in explained or word in SUBJECT_BY_WORD} - {"1"}
        is_index = all(map(str.isdecimal, qualifier)) and not key.endswith("name")
        return frozenset() if is_index else frozenset(qualifier)

    def read(self, header: str) -> list[HeaderReading]:
        """Return the meanings of a header, the best first: the fewer words it leaves unexplained, the better."""
        words = self.split(header)
        readings = []
        if len(words) <= _MAX_HEADER_WORDS:
            readings = [reading for _rank, reading in sorted(self._iter_readings(words), key=itemgetter(0))]
        if all(reading.qualifier for reading in readings):
            readings = self._read_abbreviation(words) + readings

        exact = sorted(self.exact.get(normalize_header(header), ()), key=lambda reading: reading.evidence)
        return exact + [reading for reading in readings if not set(words) & set(reading.field.excluded_words)]

    def _iter_readings(self, words: Sequence[str]) -> Iterator[tuple[tuple[int, ...], HeaderReading]]:
        """Yield ``(sort key, reading)`` for each known header whose words are all among ``words``."""
        for phrase, known in self._phrases:
            if phrase[0] not in words or not all(word in words for word in phrase):
                continue

            qualifier = self.find_qualifier((word for word in words if word not in phrase), known.field.key)
            # « Adresse entreprise » is an address: a word such as « entreprise » names a field only when alone.
            is_weak = SELF_WORDS.issuperset(phrase)
            if is_weak and qualifier:
                continue

            evidence = max(known.evidence, Evidence.PARTIAL if qualifier else Evidence.UNDERSTOOD)
            rank = len(qualifier), is_weak, -len(phrase), evidence, words.index(phrase[0])
            yield rank, HeaderReading(known.field, evidence, known.position, qualifier)

    def _read_abbreviation(self, words: Sequence[str]) -> list[HeaderReading]:
        """Read a header such as « Nb sal. » or « Raison soc. », if it can mean only one field."""
        short = [word for word in words if not word.isdecimal()]
        if sum(map(len, short)) < 3 or (FILLER_WORDS | SELF_WORDS | SUBJECT_BY_WORD.keys()).issuperset(short):
            return []

        fields = {
            reading.field.key: reading.field
            for phrase, reading in self._phrases
            if len(phrase) == len(short) and all(map(_is_abbreviation, short, phrase))
        }
        if len(fields) != 1:
            return []
        (field,) = fields.values()
        return [] if field.is_deciding else [HeaderReading(field, Evidence.UNDERSTOOD, is_abbreviated=True)]


def _is_abbreviation(short: str, word: str) -> bool:
    """Return whether ``short`` begins ``word`` (« sal ») or is some of its consonants in order (« nb »)."""
    letters = iter(word)  # each search goes on from the previous letter found
    is_skeleton = len(short) < 5 and not set(short[1:]) & set("aeiouy") and all(letter in letters for letter in short)
    return word.startswith(short) or (word[0] == short[0] and is_skeleton)


def _keep_significant(words: Iterable[str]) -> tuple[str, ...]:
    return tuple(WORD_BY_ABBREVIATION.get(word) or _to_singular(word) for word in words if word not in STOP_WORDS)


def _to_singular(word: str) -> str:
    return word[:-1] if len(word) > 3 and word.endswith("s") and not word.endswith("ss") else word

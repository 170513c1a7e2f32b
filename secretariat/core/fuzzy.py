"""Suggest names close to a mistyped one, such as « Gaillard » for « galliard »."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import lru_cache

from secretariat.core.text_normalization import normalize, parse_search_terms

_MIN_SIMILARITY = 80
_MAX_SCORE_GAP = 10
_MIN_WORD_LENGTH = 4
_SEPARATOR = "\0"
_PUNCTUATION_TABLE = str.maketrans({"'": " ", "-": " ", ".": None})
# People join short words with the next one: « legoff » is « Le Goff ».
_JOINED = re.compile(r"(?<!\w)(\w{1,3}) (\w+)")


def find_similar_names(query: str, names: Iterable[str], limit: int = 4) -> tuple[str, ...]:
    """Return the names that contain every query word or a close spelling of it, best first.

    Meant as a fallback for an empty search. Queries with a number, or without a word of four letters, find nothing.
    """
    words = parse_search_terms(query)
    if max(map(len, words), default=0) < _MIN_WORD_LENGTH or any(map(str.isdecimal, words)):
        return ()

    unique_names = tuple(dict.fromkeys(names))
    lines, vocabulary = _build_index(unique_names)
    scores = dict.fromkeys(range(len(unique_names)), 0.0)
    for word in sorted(words, key=len, reverse=True):
        scores = _add_word_scores(scores, lines, _find_similar_words(word, vocabulary))

    min_score = max(scores.values(), default=0) - _MAX_SCORE_GAP
    ranked = sorted(scores, key=lambda index: (-scores[index], index))
    return tuple(unique_names[index] for index in ranked if scores[index] >= min_score)[:limit]


def _add_word_scores(
    scores: dict[int, float], lines: list[str], similar_words: list[tuple[str, float]]
) -> dict[int, float]:
    """Add its best similarity to the score of each line, by index; drop the lines that contain none of the words."""
    new_scores = {}
    for index, score in scores.items():
        similarities = [similarity for word, similarity in similar_words if word in lines[index]]
        if similarities:
            new_scores[index] = score + max(similarities)
    return new_scores


@lru_cache(maxsize=2)
def _build_index(names: tuple[str, ...]) -> tuple[list[str], dict[str, str]]:
    """Return the normalised names and their vocabulary; cached because it is needed at every keystroke."""
    text = normalize(_SEPARATOR.join(names)).translate(_PUNCTUATION_TABLE)
    joined = {first + after: f"{first} {after}" for first, after in _JOINED.findall(text)}
    words = {word: word for word in text.replace(_SEPARATOR, " ").split()}
    return text.split(_SEPARATOR), words | joined


def _find_similar_words(typed: str, vocabulary: dict[str, str]) -> list[tuple[str, float]]:
    """Return ``(word, similarity out of 100)`` for the vocabulary words close to a typed word."""
    from rapidfuzz import fuzz, process

    if len(typed) < _MIN_WORD_LENGTH:
        return [(typed, 100)]
    matches = process.extract(typed, list(vocabulary), scorer=fuzz.ratio, limit=5, score_cutoff=_MIN_SIMILARITY)
    return [(vocabulary[word], score) for word, score, _index in matches]

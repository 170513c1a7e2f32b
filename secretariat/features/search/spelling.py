"""Correct the mistyped words of a query."""

from __future__ import annotations

from collections.abc import Iterator
from functools import lru_cache

from secretariat.core.search_query import QueryWord, SearchQuery
from secretariat.core.search_vocabulary import get_vague_words, list_common_words
from secretariat.core.search_words import MIN_TYPO_LENGTH, find_stem, generate_typos, spell_by_sound
from secretariat.features.search.index import SearchIndex


def correct_typos(query: SearchQuery, index: SearchIndex, other_words: frozenset[str]) -> SearchQuery:
    """Replace each word that neither the index nor ``other_words`` knows by the nearest one that they do.

    Returns the same object if there is nothing to correct.
    """
    lexicon = _build_lexicon(other_words, list_common_words())
    replacements = {}
    for word in query.words:
        is_correctable = word.is_open and word.text.isalpha() and len(word.text) >= MIN_TYPO_LENGTH
        if not is_correctable or index.knows(word) or lexicon.knows(word):
            continue

        # People rarely get the first letter wrong, except in a word typed alone.
        candidates = list(lexicon.iter_corrections(word.text, index))
        likely = [other for other in candidates if other[0] == word.text[0]]
        if likely:
            replacements[word.text] = likely[0]
        elif candidates and len(query.typed) <= 1:
            replacements[word.text] = candidates[0]
    return query.replace_words(replacements) if replacements else query


class _Lexicon:
    """Hold the program's own words, which are few enough to be compared by stem and by sound."""

    def __init__(self, words: frozenset[str]) -> None:
        self._words = words
        longest_first = sorted(words, key=lambda word: (-len(word), word))
        self._joined_words = " " + " ".join(words)
        self._by_stem = {find_stem(word): word for word in longest_first}
        self._by_sound = {spell_by_sound(word): word for word in longest_first}

    def knows(self, word: QueryWord) -> bool:
        """Return whether a form of a word, or a longer word that starts with it, is one of the program's."""
        if not self._words.isdisjoint(word.forms) or word.text in get_vague_words():
            return True
        return f" {word.text}" in self._joined_words

    def iter_corrections(self, word: str, index: SearchIndex) -> Iterator[str]:
        """Yield the known words near a word, most likely first."""
        yield from index.suggest_corrections(word)
        yield from sorted(generate_typos(word) & self._words)

        sound = spell_by_sound(word)
        if len(sound) >= MIN_TYPO_LENGTH - 1 and sound in self._by_sound:
            yield self._by_sound[sound]

        stem = find_stem(word)
        if len(stem) > MIN_TYPO_LENGTH:
            yield from (self._by_stem[other] for other in sorted(generate_typos(stem) & self._by_stem.keys()))


@lru_cache(2)
def _build_lexicon(other_words: frozenset[str], common_words: frozenset[str]) -> _Lexicon:
    return _Lexicon(other_words | common_words)

"""Record in which groups each indexed word occurs, to skip the searches that cannot match and to correct typos."""

from __future__ import annotations

import math
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable
from functools import cache

from secretariat.core.search_query import QueryTerm, QueryWord, SearchQuery
from secretariat.core.search_words import generate_typos, generate_word_forms
from secretariat.features.search.rules import QueryCoverage
from secretariat.hookspecs.search import SearchGroup

# A word's locations are a bit mask: one bit per group for any column, for titles, and for whole names.
_BIT = {group: 1 << index for index, group in enumerate(SearchGroup)}
_TITLE_SHIFT = len(_BIT)
_WHOLE_SHIFT = 2 * len(_BIT)
_GROUP_BITS = (1 << len(_BIT)) - 1
_EVERYWHERE = -1  # all bits set
_VAGUE_WEIGHT = 0.1
_MAX_PREFIX_SCAN = 24  # a prefix of more words than this is assumed to occur everywhere


class SearchVocabulary:
    """Record every word ever indexed; an obsolete word only costs a query without results."""

    def __init__(self) -> None:
        self.frequencies: Counter[str] = Counter()
        self._masks: dict[str, int] = {}
        self._sorted_words: list[str] = []

    def add(self, group: SearchGroup, wholes: list[str], titles: list[str], others: list[str]) -> None:
        """Record a group's normalised words: whole names or numbers, title words and other words."""
        masks = self._masks
        bit = _BIT[group]
        for words, bits in ((wholes, bit << _WHOLE_SHIFT), (titles, bit | (bit << _TITLE_SHIFT)), (others, bit)):
            for word in set(words):
                masks[word] = masks.get(word, 0) | bits
        self.frequencies.update(titles + others)

    def sort(self) -> None:
        """Sort newly added words for prefix lookup; until then any prefix is assumed to occur everywhere."""
        if self._has_unsorted_words():
            new_words = list(self._masks)[len(self._sorted_words) :]
            self._sorted_words = sorted(self._sorted_words + new_words)

    def _has_unsorted_words(self) -> bool:
        return len(self._sorted_words) < len(self._masks)

    def compute_coverage(self, query: SearchQuery) -> QueryCoverage:
        """Estimate which groups contain the query's terms, as prefixes, inflections or synonyms."""
        prefix_masks = {word.text: self._compute_prefix_mask(word.text) for word in query.typed}
        with_all = _EVERYWHERE
        with_any = 0
        for term in query.terms:
            term_mask = self._compute_term_mask(term, prefix_masks)
            with_all &= term_mask
            with_any |= term_mask

        whole = self._masks.get(query.concatenated, 0) >> _WHOLE_SHIFT
        with_all |= _EVERYWHERE if query.day else whole

        # Phone numbers are not in the vocabulary.
        if query.phone_digits:
            with_all |= _BIT[SearchGroup.PHONES]
        else:
            with_all &= ~_BIT[SearchGroup.PHONES]

        return QueryCoverage(
            words=self.frequencies.keys(),
            prefixes=[word for word, mask in prefix_masks.items() if mask],
            all_terms=_decode_groups(with_all),
            in_title=_decode_groups((with_any >> _TITLE_SHIFT) | whole),
            exact=_decode_groups(whole),
        )

    def _compute_term_mask(self, term: QueryTerm, prefix_masks: dict[str, int]) -> int:
        """Return the locations that have all the words of a term, or all those of one of its synonyms."""
        mask = _EVERYWHERE
        for word in term.words:
            mask &= self._combine_masks(word.forms | {word.text}) | prefix_masks.get(word.text, _EVERYWHERE)

        for first, *others in term.synonyms:
            synonym_mask = self._combine_masks(generate_word_forms(first))
            for other in others:
                synonym_mask &= self._masks.get(other, 0)
            mask |= synonym_mask
        return mask

    def _combine_masks(self, words: Iterable[str]) -> int:
        mask = 0
        for word in self._masks.keys() & words:
            mask |= self._masks[word]
        return mask

    def _compute_prefix_mask(self, word: str) -> int:
        """Return the locations of the longer words that start with a word."""
        if self._has_unsorted_words():
            return _EVERYWHERE

        mask = 0
        index = bisect_left(self._sorted_words, word + " ")  # the space skips the word itself
        for candidate in self._sorted_words[index : index + _MAX_PREFIX_SCAN]:
            if not candidate.startswith(word):
                return mask
            mask |= self._masks[candidate]
        return _EVERYWHERE if index + _MAX_PREFIX_SCAN < len(self._sorted_words) else mask

    def knows(self, word: QueryWord) -> bool:
        """Return whether a form of a word, or a longer word that starts with it, is indexed."""
        return bool(self._combine_masks(word.forms) or self._compute_prefix_mask(word.text))

    def weigh(self, term: QueryTerm) -> float:
        """Return how much a term tells about what is sought: the rarer, the more."""
        if term.is_vague:
            return _VAGUE_WEIGHT
        frequency = min(sum(self.frequencies[form] for form in word.forms) for word in term.words)
        return 1 + 1 / math.log(frequency + 2)

    def suggest_corrections(self, word: str) -> list[str]:
        """Return the known words one typo away from a word, most frequent first."""
        return sorted(
            generate_typos(word) & self.frequencies.keys(),
            key=lambda candidate: (-self.frequencies[candidate], candidate),
        )


def _decode_groups(bits: int) -> frozenset[SearchGroup]:
    return _decode_groups_cached(bits & _GROUP_BITS)


@cache
def _decode_groups_cached(bits: int) -> frozenset[SearchGroup]:
    return frozenset(group for group, bit in _BIT.items() if bits & bit)

"""Track which groups contain each indexed word, to skip groups that cannot match and to suggest corrections."""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable
from functools import cache

from secretariat.core.search_query import SearchQuery
from secretariat.core.search_words import generate_typos, generate_word_forms
from secretariat.features.search.rules.fts_expressions import QueryCoverage
from secretariat.hookspecs.search import SearchGroup

# A word's locations are a bit mask: one bit per group for any column, for titles, and for whole names.
_BIT = {group: 1 << index for index, group in enumerate(SearchGroup)}
_TITLE_SHIFT, _WHOLE_SHIFT = len(_BIT), 2 * len(_BIT)
_EVERYWHERE = -1
_MAX_PREFIX_SCAN = 24  # a prefix of more words than this is assumed to occur everywhere


class SearchVocabulary:
    """Record every word ever indexed; an obsolete word only costs a query without results."""

    def __init__(self) -> None:
        self.frequencies: Counter[str] = Counter()
        self._masks: dict[str, int] = {}
        self._sorted_words: list[str] = []

    def add(self, group: SearchGroup, wholes: list[str], titles: list[str], others: list[str]) -> None:
        """Record a group's normalised words: whole names or numbers, title words and other words."""
        masks, bit = self._masks, _BIT[group]
        for words, bits in ((wholes, bit << _WHOLE_SHIFT), (titles, bit | bit << _TITLE_SHIFT), (others, bit)):
            for word in set(words):
                masks[word] = masks.get(word, 0) | bits
        self.frequencies.update(titles + others)

    def sort(self) -> None:
        """Sort newly added words for prefix lookup; until then any prefix is assumed to occur everywhere."""
        if len(self._sorted_words) < len(self._masks):
            self._sorted_words = sorted([*self._sorted_words, *list(self._masks)[len(self._sorted_words) :]])

    def compute_coverage(self, query: SearchQuery) -> QueryCoverage:
        """Estimate which groups contain the query's terms, as prefixes, inflections or synonyms."""
        prefix_masks = {word.text: self._compute_prefix_mask(word.text) for word in query.typed}
        with_all, with_any = _EVERYWHERE, 0
        for term in query.terms:
            term_mask = _EVERYWHERE
            for word in term.words:
                term_mask &= self._combine_masks(word.forms | {word.text}) | prefix_masks.get(word.text, _EVERYWHERE)
            for first, *others in term.synonyms:
                synonym_mask = self._combine_masks(generate_word_forms(first))
                for other in others:
                    synonym_mask &= self._masks.get(other, 0)
                term_mask |= synonym_mask
            with_all, with_any = with_all & term_mask, with_any | term_mask
        whole = self._masks.get(query.concatenated, 0) >> _WHOLE_SHIFT
        with_all |= _EVERYWHERE if query.day else whole
        with_all = with_all & ~_BIT[SearchGroup.PHONES] | (_BIT[SearchGroup.PHONES] if query.phone_digits else 0)
        prefixes = [word for word, mask in prefix_masks.items() if mask]
        return QueryCoverage(
            self.frequencies.keys(), prefixes, *map(_decode_groups, (with_all, with_any >> _TITLE_SHIFT | whole, whole))
        )

    def _combine_masks(self, words: Iterable[str]) -> int:
        mask = 0
        for word in self._masks.keys() & words:
            mask |= self._masks[word]
        return mask

    def _compute_prefix_mask(self, word: str) -> int:
        if len(self._sorted_words) < len(self._masks):
            return _EVERYWHERE
        mask, index = 0, bisect_left(self._sorted_words, word + " ")
        for candidate in self._sorted_words[index : index + _MAX_PREFIX_SCAN]:
            if not candidate.startswith(word):
                return mask
            mask |= self._masks[candidate]
        return _EVERYWHERE if index + _MAX_PREFIX_SCAN < len(self._sorted_words) else mask

    def suggest_corrections(self, word: str) -> list[str]:
        """Return the known words one typo away from a word, most frequent first."""
        return sorted(
            generate_typos(word) & self.frequencies.keys(),
            key=lambda candidate: (-self.frequencies[candidate], candidate),
        )


def _decode_groups(bits: int) -> frozenset[SearchGroup]:
    return _decode_groups_cached(bits & (1 << _TITLE_SHIFT) - 1)


@cache
def _decode_groups_cached(bits: int) -> frozenset[SearchGroup]:
    return frozenset(group for group, bit in _BIT.items() if bits & bit)

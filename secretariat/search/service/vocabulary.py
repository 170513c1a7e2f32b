"""Which words the index ever held, and in which groups: one that lacks a word of a question is not asked."""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable
from functools import cache

from secretariat.search.rules import Group
from secretariat.search.rules.expressions import Held
from secretariat.search.rules.questions import Question
from secretariat.search.rules.words import forms, slips

# Where a word stands is one number: a bit for each group, then again for its titles, then for its whole names.
_BIT = {group: 1 << at for at, group in enumerate(Group)}
_TITLE, _WHOLE = len(_BIT), 2 * len(_BIT)
_EVERYWHERE = -1
_LOOKED_AT = 24  # words of one beginning; where there are more, it may be anywhere


class Vocabulary:
    """Nothing is forgotten: a word that is gone only costs a question that finds nothing."""

    def __init__(self) -> None:
        self.times: Counter[str] = Counter()
        self._where: dict[str, int] = {}
        self._in_order: list[str] = []

    def add(self, group: Group, wholes: list[str], titles: list[str], others: list[str]) -> None:
        """A group has these folded words from now on: as whole names or numbers, in titles, elsewhere."""
        where, bit = self._where, _BIT[group]
        for words, bits in ((wholes, bit << _WHOLE), (titles, bit | bit << _TITLE), (others, bit)):
            for word in set(words):
                where[word] = where.get(word, 0) | bits
        self.times.update(titles + others)

    def sort(self) -> None:
        """After adding: until then any beginning may be anywhere."""
        if len(self._in_order) < len(self._where):
            self._in_order = sorted([*self._in_order, *list(self._where)[len(self._in_order) :]])

    def held(self, question: Question) -> Held:
        """Where the terms of a question are: begun, with another ending or by a synonym."""
        longer = {word.text: self._longer(word.text) for word in question.typed}
        with_all, with_any = _EVERYWHERE, 0
        for term in question.terms:
            own = _EVERYWHERE
            for word in term.words:
                own &= self._of_any(word.forms | {word.text}) | longer.get(word.text, _EVERYWHERE)
            for first, *others in term.synonyms:
                near = self._of_any(forms(first))
                for each in others:
                    near &= self._where.get(each, 0)
                own |= near
            with_all, with_any = with_all & own, with_any | own
        whole = self._where.get(question.whole, 0) >> _WHOLE
        with_all |= _EVERYWHERE if question.day else whole
        with_all = with_all & ~_BIT[Group.PHONES] | (_BIT[Group.PHONES] if question.dialled else 0)
        begun = [word for word, where in longer.items() if where]
        return Held(self.times.keys(), begun, *map(_groups, (with_all, with_any >> _TITLE | whole, whole)))

    def _of_any(self, words: Iterable[str]) -> int:
        found = 0
        for word in self._where.keys() & words:
            found |= self._where[word]
        return found

    def _longer(self, word: str) -> int:
        if len(self._in_order) < len(self._where):
            return _EVERYWHERE
        found, at = 0, bisect_left(self._in_order, word + " ")
        for each in self._in_order[at : at + _LOOKED_AT]:
            if not each.startswith(word):
                return found
            found |= self._where[each]
        return _EVERYWHERE if at + _LOOKED_AT < len(self._in_order) else found

    def meant(self, word: str) -> list[str]:
        """The words one slip away from this one, the most frequent first."""
        return sorted(slips(word) & self.times.keys(), key=lambda each: (-self.times[each], each))


def _groups(bits: int) -> frozenset[Group]:
    return _of_bits(bits & (1 << _TITLE) - 1)


@cache
def _of_bits(bits: int) -> frozenset[Group]:
    return frozenset(group for group, bit in _BIT.items() if bits & bit)

"""Finds a voter in a few keys: by number, by the beginning of words in any order, by initials, by a scanned code."""

from __future__ import annotations

import sys
from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass

from secretariat.association.rules.codes import (
    CodeReader,
    CodeStanding,
    PrintedCode,
    begins_code,
    is_card_number,
    member_numbers,
)
from secretariat.base.text import bare, bare_folded, fold, is_named_in, search_words, words
from secretariat.meetings.sitting.rules import Elector

SHOWN = 9
"""How many answers a digit can choose."""

_NUMBER, _NAME, _WORD, _WORDS, _PARTS = range(5)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    elector: Elector
    key: str  # the name as it is sorted, without its blanks
    names: tuple[tuple[str, ...], ...]  # words of the name, then of who represents it


class Finder:
    """An index of the voters of one meeting, made once; each answer takes well under a frame for 5 000 of them.

    Words may be typed in any order and cut short (« gué lé »), or run together as beginnings of words: « lgue » finds
    Léa Guérin as « guéle » does. ``codes`` reads what was scanned: a code that is not genuine finds nobody.
    """

    def __init__(self, electors: Iterable[Elector], codes: CodeReader | None = None) -> None:
        self.codes = codes or CodeReader()
        self._entries = tuple(
            _Entry(
                elector=each,
                key=bare_folded(each.sort_key),
                names=tuple(filter(None, (words(each.name), words(each.representative)))),
            )
            for each in sorted(electors, key=lambda each: (each.sort_key, each.number, each.party_id))
        )
        self._by_number: dict[str, list[int]] = {}
        by_word: dict[str, set[int]] = {}
        for at, entry in enumerate(self._entries):
            number = fold(entry.elector.number)
            if number:
                self._by_number.setdefault(number, []).append(at)
                self._by_number.setdefault(number.lstrip("0") or number, []).append(at)
            for name in entry.names:
                # Each word with what follows it: « legoff » begins « Le Goff » as « goff » does.
                for start in range(len(name)):
                    by_word.setdefault("".join(name[start:]), set()).add(at)
        self._words = sorted(by_word)
        self._places = [by_word[word] for word in self._words]
        self._numbers = sorted(self._by_number)
        self._party = {entry.elector.party_id: entry.elector for entry in self._entries}

    def __len__(self) -> int:
        return len(self._entries)

    def elector(self, party_id: int) -> Elector | None:
        """One voter by id."""
        return self._party.get(party_id)

    def by_number(self, number: str) -> Elector | None:
        """The voter with exactly that number, when only one has it."""
        found = set(self._by_number.get(fold(number), ()))
        return self._entries[found.pop()].elector if len(found) == 1 else None

    def by_code(self, code: PrintedCode) -> Elector | None:
        """The voter that a card or a pouvoir names."""
        if self.codes.bearers:
            return self._party.get(self.codes.bearers.get(code.number, 0))
        return next((found for number in code.member_numbers if (found := self.by_number(number))), None)

    def card_number(self, text: str) -> str:
        """The number that was scanned or typed; empty for a name."""
        code = self.codes.read(text)
        return code.number if code is not None else text.strip() if is_card_number(text) else ""

    def begins_name(self, text: str) -> bool:
        """Whether a word of some voter's name, or a code, begins so."""
        return begins_code(text) or bool(self._beginning(fold(text)))

    def is_number_so_far(self, text: str) -> bool:
        """Whether some number begins so: digits then go on with it rather than choose an answer."""
        typed = fold(text)
        at = bisect_left(self._numbers, typed)
        return bool(typed) and at < len(self._numbers) and self._numbers[at].startswith(typed)

    def find(
        self,
        text: str,
        *,
        last: Collection[int] = frozenset(),
        keep: Callable[[int], bool] | None = None,
        limit: int = 50,
        by_initials: bool = True,
    ) -> tuple[Elector, ...]:
        """The voters that a text means, the likeliest first; those of ``last`` (party ids) after the others.

        The exact number comes first whoever ``last`` names; ``keep`` leaves others out.
        """
        code = self.codes.read(text)
        if code is not None:
            exact = self.by_code(code) if code.standing is CodeStanding.GENUINE else None
            return (exact,) if exact is not None and (keep is None or keep(exact.party_id)) else ()
        typed = tuple(word for word in search_words(text) if any(map(str.isalnum, word)))  # « & » is no word
        if not typed:
            return ()
        ranks: dict[int, int] = {}
        numbers = (each for each in member_numbers(fold(text)) if each in self._by_number)
        for at in self._by_number.get(next(numbers, ""), ()):
            ranks[at] = _NUMBER
        for at in self._begun_numbers(fold(text)):
            ranks.setdefault(at, _NAME)
        self._rank_words(typed, ranks)
        found = [
            (rank if rank == _NUMBER else rank + 10 * (self._entries[at].elector.party_id in last), at)
            for at, rank in ranks.items()
            if (by_initials or rank != _PARTS) and (keep is None or keep(self._entries[at].elector.party_id))
        ]
        found.sort()
        return tuple(self._entries[at].elector for _rank, at in found[:limit])

    def is_shared(self, text: str, found: Sequence[Elector]) -> bool:
        """Whether another answer bears the name by which a text found the first: all of it, or all words typed."""
        if len(found) < 2 or self.card_number(text):
            return False
        first, typed = found[0], sorted(search_words(text), key=len, reverse=True)
        own = [words(first.name)]
        name = first.name if all(_take(own, piece) for piece in typed) else first.representative or first.name
        others = [each for other in found[1:] for each in (other.name, other.representative)]
        if bare(name) in map(bare, others):
            return True
        sought = " ".join(typed)
        return is_named_in(sought, name) and any(is_named_in(sought, each) for each in others)

    def _begun_numbers(self, typed: str) -> set[int]:
        found: set[int] = set()
        if any(letter.isdigit() for letter in typed):
            at = bisect_left(self._numbers, typed)
            while at < len(self._numbers) and self._numbers[at].startswith(typed):
                found.update(self._by_number[self._numbers[at]])
                at += 1
        return found

    def _rank_words(self, typed: tuple[str, ...], ranks: dict[int, int]) -> None:
        if len(typed) > 1:
            sets = [self._beginning(word) for word in typed]
            for at in set.intersection(*sets):
                if self._has_words(at, typed):
                    ranks.setdefault(at, _WORDS)
            for at in self._beginning("".join(typed)):
                ranks.setdefault(at, _WORDS)
            return
        word = typed[0]
        for at in self._beginning(word):
            ranks.setdefault(at, _NAME if self._entries[at].key.startswith(word) else _WORD)
        for pieces in _cuts(word):
            for at in set.intersection(*(self._beginning(piece) for piece in pieces)):
                if at not in ranks and self._has_words(at, pieces):
                    ranks[at] = _PARTS

    def _beginning(self, typed: str) -> set[int]:
        begin, end = (bisect_left(self._words, each) for each in (typed, typed + chr(sys.maxunicode)))
        return set().union(*self._places[begin:end])

    def _has_words(self, at: int, typed: tuple[str, ...]) -> bool:
        """Whether each word typed begins a different word of one entry."""
        left = list(self._entries[at].names)
        return all(_take(left, piece) for piece in sorted(typed, key=len, reverse=True))


def _take(names: list[tuple[str, ...]], piece: str) -> bool:
    """Take the words that a piece begins out of the names, where « legoff » begins « le goff »; false without any."""
    for at, name in enumerate(names):
        for start in range(len(name)):
            together = ""
            for end in range(start, len(name)):
                together += name[end]
                if together.startswith(piece):
                    names[at : at + 1] = [name[:start], name[end + 1 :]]
                    return True
                if not piece.startswith(together):
                    break
    return False


def _cuts(word: str) -> list[tuple[str, ...]]:
    """The ways to read letters run together as beginnings of two words, or of three when short."""
    if not 2 <= len(word) <= 8:
        return []
    cuts: list[tuple[str, ...]] = [(word[:at], word[at:]) for at in range(1, len(word))]
    if 3 <= len(word) <= 4:
        cuts.extend(
            (word[:first], word[first:second], word[second:])
            for first in range(1, len(word) - 1)
            for second in range(first + 1, len(word))
        )
    return cuts

"""Search voters by number, name, initials or scanned code."""

from __future__ import annotations

import sys
from bisect import bisect_left
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass

from secretariat.core.name_comparison import is_named_in
from secretariat.core.name_matching import starts_distinct_words
from secretariat.core.signed_qr_codes import (
    CodeStatus,
    PrintedCode,
    ScannedCodeVerifier,
    is_card_number,
    is_code_or_prefix,
    list_candidate_member_numbers,
)
from secretariat.core.text_normalization import (
    name_key,
    name_key_from_normalized,
    normalize,
    parse_search_terms,
    split_words,
)
from secretariat.features.meetings.rules.presence import Elector

# How a voter matches a search, best first.
_RANK_NUMBER, _RANK_NAME, _RANK_WORD, _RANK_WORDS, _RANK_INITIALS = range(5)
_LAST_PENALTY = 10  # more than any rank

_MAX_LENGTH_SPLIT_IN_TWO = 8

_MAX_LENGTH_SPLIT_IN_THREE = 4


@dataclass(frozen=True, slots=True, kw_only=True)
class _Entry:
    elector: Elector
    key: str  # the sort name without spaces
    names: tuple[tuple[str, ...], ...]  # words of the name, then of the representative's


class VoterSearchIndex:
    """Index the voters of a meeting; a search among 5 000 takes well under one frame.

    Words may be shortened and in any order (« gué lé »), or run together: « lgue » and « guéle » both find Léa Guérin.
    ``codes`` reads scanned codes; a forged code finds nobody.
    """

    def __init__(self, electors: Iterable[Elector], codes: ScannedCodeVerifier | None = None) -> None:
        self.codes = codes or ScannedCodeVerifier()
        self._entries = tuple(
            _Entry(
                elector=elector,
                key=name_key_from_normalized(elector.sort_key),
                names=tuple(words for name in (elector.name, elector.representative) if (words := split_words(name))),
            )
            for elector in sorted(electors, key=lambda elector: (elector.sort_key, elector.number, elector.party_id))
        )

        self._by_number: dict[str, list[int]] = {}
        by_word: dict[str, set[int]] = {}
        for index, entry in enumerate(self._entries):
            number = normalize(entry.elector.number)
            if number:
                self._by_number.setdefault(number, []).append(index)
                self._by_number.setdefault(number.lstrip("0") or number, []).append(index)
            for name in entry.names:
                # Join each word to the following ones, so that both « legoff » and « goff » find « Le Goff ».
                for start in range(len(name)):
                    by_word.setdefault("".join(name[start:]), set()).add(index)

        self._words = sorted(by_word)
        self._indexes_by_word = [by_word[word] for word in self._words]
        self._numbers = sorted(self._by_number)
        self._by_party_id = {entry.elector.party_id: entry.elector for entry in self._entries}

    def __len__(self) -> int:
        return len(self._entries)

    def elector(self, party_id: int) -> Elector | None:
        """Return the voter with a party id, or None."""
        return self._by_party_id.get(party_id)

    def find_by_number(self, number: str) -> Elector | None:
        """Return the only voter with exactly this member number, or None."""
        indexes = set(self._by_number.get(normalize(number), ()))
        return self._entries[indexes.pop()].elector if len(indexes) == 1 else None

    def find_by_code(self, code: PrintedCode) -> Elector | None:
        """Return the voter identified by a membership card or proxy form, or None."""
        if self.codes.bearers:
            party_id = self.codes.bearers.get(code.number)
            return self._by_party_id.get(party_id) if party_id is not None else None
        for number in code.member_numbers:
            if elector := self.find_by_number(number):
                return elector
        return None

    def parse_card_number(self, text: str) -> str:
        """Return the card number in scanned or typed text; empty for a name."""
        code = self.codes.read(text)
        if code is not None:
            return code.number
        if is_card_number(text):
            return text.strip()
        return ""

    def is_name_prefix(self, text: str) -> bool:
        """Return whether the text starts a word of a voter's name, or a scannable code."""
        return is_code_or_prefix(text) or bool(self._find_by_prefix(normalize(text)))

    def is_number_prefix(self, text: str) -> bool:
        """Return whether the text starts a member number, in which case digits extend the search."""
        typed = normalize(text)
        index = bisect_left(self._numbers, typed)
        return bool(typed) and index < len(self._numbers) and self._numbers[index].startswith(typed)

    def find(
        self,
        text: str,
        *,
        last: Collection[int] = frozenset(),
        keep: Callable[[int], bool] | None = None,
        limit: int = 50,
        by_initials: bool = True,
    ) -> tuple[Elector, ...]:
        """Return the voters matching a text, best match first.

        The party ids in ``last`` are ranked after the others, except for an exact number. ``keep`` filters by party id.
        """
        code = self.codes.read(text)
        if code is not None:
            exact = self.find_by_code(code) if code.status is CodeStatus.GENUINE else None
            return (exact,) if exact is not None and (keep is None or keep(exact.party_id)) else ()

        typed = tuple(word for word in parse_search_terms(text) if any(map(str.isalnum, word)))  # « & » is no word
        if not typed:
            return ()

        ranks: dict[int, int] = {}
        numbers = (number for number in list_candidate_member_numbers(normalize(text)) if number in self._by_number)
        if (exact_number := next(numbers, None)) is not None:
            ranks = dict.fromkeys(self._by_number[exact_number], _RANK_NUMBER)
        for index in self._find_by_number_prefix(normalize(text)):
            ranks.setdefault(index, _RANK_NAME)
        self._rank_words(typed, ranks)

        ranked = []
        for index, rank in ranks.items():
            if rank == _RANK_INITIALS and not by_initials:
                continue
            party_id = self._entries[index].elector.party_id
            if keep is None or keep(party_id):
                comes_last = rank != _RANK_NUMBER and party_id in last
                penalty = _LAST_PENALTY if comes_last else 0
                ranked.append((rank + penalty, index))
        ranked.sort()
        return tuple(self._entries[index].elector for _rank, index in ranked[:limit])

    def is_ambiguous(self, text: str, results: Sequence[Elector]) -> bool:
        """Return whether another result has the same name as the first, or also has every typed word."""
        if len(results) < 2 or self.parse_card_number(text):
            return False

        first = results[0]
        typed = sorted(parse_search_terms(text), key=len, reverse=True)
        name_words = [split_words(first.name)]
        name = first.name if starts_distinct_words(typed, name_words) else first.representative or first.name
        others = [other_name for other in results[1:] for other_name in (other.name, other.representative)]
        if name_key(name) in map(name_key, others):
            return True

        sought = " ".join(typed)
        return is_named_in(sought, name) and any(is_named_in(sought, other_name) for other_name in others)

    def _find_by_number_prefix(self, typed: str) -> set[int]:
        indexes: set[int] = set()
        if any(letter.isdigit() for letter in typed):
            index = bisect_left(self._numbers, typed)
            while index < len(self._numbers) and self._numbers[index].startswith(typed):
                indexes.update(self._by_number[self._numbers[index]])
                index += 1
        return indexes

    def _rank_words(self, typed: tuple[str, ...], ranks: dict[int, int]) -> None:
        if len(typed) > 1:
            sets = [self._find_by_prefix(word) for word in typed]
            for index in set.intersection(*sets):
                if self._has_words(index, typed):
                    ranks.setdefault(index, _RANK_WORDS)
            for index in self._find_by_prefix("".join(typed)):
                ranks.setdefault(index, _RANK_WORDS)
            return

        word = typed[0]
        for index in self._find_by_prefix(word):
            ranks.setdefault(index, _RANK_NAME if self._entries[index].key.startswith(word) else _RANK_WORD)
        for pieces in _list_splits(word):
            for index in set.intersection(*(self._find_by_prefix(piece) for piece in pieces)):
                if index not in ranks and self._has_words(index, pieces):
                    ranks[index] = _RANK_INITIALS

    def _find_by_prefix(self, typed: str) -> set[int]:
        begin = bisect_left(self._words, typed)
        end = bisect_left(self._words, typed + chr(sys.maxunicode))
        return set().union(*self._indexes_by_word[begin:end])

    def _has_words(self, index: int, typed: tuple[str, ...]) -> bool:
        """Return whether each typed word starts a different word of an entry."""
        return starts_distinct_words(typed, self._entries[index].names)


def _list_splits(word: str) -> list[tuple[str, ...]]:
    """Return all splits of a word into two prefixes, and into three if it is short."""
    if not 2 <= len(word) <= _MAX_LENGTH_SPLIT_IN_TWO:
        return []
    splits: list[tuple[str, ...]] = [(word[:index], word[index:]) for index in range(1, len(word))]
    if 3 <= len(word) <= _MAX_LENGTH_SPLIT_IN_THREE:
        splits.extend(
            (word[:first], word[first:second], word[second:])
            for first in range(1, len(word) - 1)
            for second in range(first + 1, len(word))
        )
    return splits

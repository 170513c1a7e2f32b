"""Find the names of members in the text of a bank line."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, pairwise
from typing import NamedTuple

from secretariat.core.text_normalization import sort_name, split_words
from secretariat.features.bank.rules.line_text_parsing import STOP_WORDS, ParsedBankLine
from secretariat.features.bank.rules.matching_types import MatchableMember

# Scores for a full name, a name truncated by the bank, a contact's name and part of a name.
FULL_NAME_SCORE = 86
TRUNCATED_NAME_SCORE = 84
CONTACT_NAME_SCORE = 82
PARTIAL_NAME_SCORE = 60
_TRUNCATED_NAME_LENGTH = 16  # letters that banks keep of a long name
_MAX_NAMES_PER_WORD = 40  # more common words are not indexed


class PayerNameMatch(NamedTuple):
    """Hold a member name found in a bank line, its score and the indexes of the matching words."""

    score: int
    name: str
    word_indexes: frozenset[int]

    @property
    def is_sure(self) -> bool:
        """Return whether more than a part of the name was found."""
        return self.score > PARTIAL_NAME_SCORE


class _IndexedName(NamedTuple):
    party_id: int
    written: str
    distinctive_words: tuple[str, ...]
    key: str
    score: int


class MemberNameIndex:
    """Find member names in a bank line, in a time independent of the number of members."""

    def __init__(self, members: Iterable[MatchableMember]) -> None:
        by_word: defaultdict[str, list[_IndexedName]] = defaultdict(list)
        for member in members:
            for written, score in _iter_scored_names(member):
                parts = split_words(sort_name(written))
                if distinctive_words := tuple(word for word in parts if word not in STOP_WORDS):
                    name = _IndexedName(member.id, written, distinctive_words, "".join(parts), score)
                    for word in {*distinctive_words, name.key, *_join_pairs(parts)}:
                        by_word[word].append(name)

        self._by_word = {word: names for word, names in by_word.items() if len(names) <= _MAX_NAMES_PER_WORD}

    def find_matches(self, parsed: ParsedBankLine) -> dict[int, PayerNameMatch]:
        """Return the best name match in a bank line for each member, by party id.

        Matches covered by a longer name are dropped: « ORME CONSEIL » does not also match Orme.
        """
        # Pairs of words are looked up too, so that a name matches however it is spaced.
        sought = (*parsed.words, *_join_pairs(parsed.words))
        names = dict.fromkeys(name for word in sought for name in self._by_word.get(word, ()))

        best: dict[int, PayerNameMatch] = {}
        line_words = _LineWords(parsed.words)
        for name in names:
            match = line_words.match_in_order(name) or line_words.match_in_any_order(name)
            if match and (name.party_id not in best or match.score > best[name.party_id].score):
                best[name.party_id] = match

        sure = [match.word_indexes for match in best.values() if match.is_sure]
        return {party_id: match for party_id, match in best.items() if not _is_covered(match, sure)}


def _iter_scored_names(member: MatchableMember) -> Iterator[tuple[str, int]]:
    """Yield each name under which a member may pay, with its score."""
    for name in (member.name, member.short_name, *member.former_names):
        if name:
            yield name, FULL_NAME_SCORE
    for name in member.people:
        yield name, CONTACT_NAME_SCORE


def _join_pairs(words: Sequence[str]) -> list[str]:
    return [first + second for first, second in pairwise(words)]


def _is_covered(match: PayerNameMatch, sure_word_indexes: Sequence[frozenset[int]]) -> bool:
    """Return whether a match lies within a longer sure one, or is partial and shares a word with a sure one."""
    is_partial = not match.is_sure
    return any(match.word_indexes < other or (is_partial and match.word_indexes & other) for other in sure_word_indexes)


class _LineWords:
    """Compare names with the words of one bank line."""

    def __init__(self, words: tuple[str, ...]) -> None:
        self._joined = "".join(words)
        # Each word's offset in the joined text, then the text's length.
        self._offsets = [0, *accumulate(map(len, words))]
        self._indexes_by_offset = {offset: index for index, offset in enumerate(self._offsets)}
        self._indexes_by_word = {pair: index for index, pair in enumerate(_join_pairs(words))}
        self._indexes_by_word |= {word: index for index, word in enumerate(words)}

    def match_in_order(self, name: _IndexedName) -> PayerNameMatch | None:
        """Match a name that consecutive words spell, however they are spaced, whole or truncated by the bank."""
        start = self._joined.rfind(name.key[:_TRUNCATED_NAME_LENGTH])
        if start not in self._indexes_by_offset:
            return None

        ends = [end for end in self._offsets if end > start and name.key.startswith(self._joined[start:end])]
        if not ends:
            return None

        length = ends[-1] - start
        if length == len(name.key):
            score = name.score
        elif length >= _TRUNCATED_NAME_LENGTH:
            score = min(name.score, TRUNCATED_NAME_SCORE)
        else:
            return None

        word_indexes = range(self._indexes_by_offset[start], self._indexes_by_offset[ends[-1]])
        return PayerNameMatch(score, name.written, frozenset(word_indexes))

    def match_in_any_order(self, name: _IndexedName) -> PayerNameMatch | None:
        """Match a name by all its distinctive words. A member's own name also matches in part."""
        present_words = [word for word in name.distinctive_words if word in self._indexes_by_word]
        has_half_of_letters = 2 * sum(map(len, present_words)) >= sum(map(len, name.distinctive_words))
        has_first_word = name.distinctive_words[0] in self._indexes_by_word

        if len(present_words) == len(name.distinctive_words):
            score = name.score
        elif name.score == FULL_NAME_SCORE and (has_half_of_letters or has_first_word):
            score = PARTIAL_NAME_SCORE
        else:
            return None
        return PayerNameMatch(score, name.written, frozenset(self._indexes_by_word[word] for word in present_words))

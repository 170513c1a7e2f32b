"""Match the member number, e-mail or name in a vote file to a voter."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from functools import lru_cache

from secretariat.formats.header_detection import split_header_words

_COMMON_WORD_LIMIT = 50  # A word shared by this many names identifies nobody.


class VoterLookup:
    """Index the members of a roll by identifier and name. An ambiguous text matches nobody."""

    def __init__(self, identifiers: Iterable[tuple[int, str]], names: Iterable[tuple[int, str]]) -> None:
        """Index (party id, text) pairs of identifiers (numbers, tokens, e-mails) and of names."""
        self._ids_by_key: dict[str, set[int]] = defaultdict(set)
        self._ids_by_word: dict[str, set[int]] = defaultdict(set)
        for party_id, text in names:
            self._ids_by_key[_build_lookup_key(text)].add(party_id)
            for word in _extract_significant_words(text):
                self._ids_by_word[word].add(party_id)
        for party_id, text in identifiers:
            self._ids_by_key[_build_lookup_key(text)].add(party_id)
        self._ids_by_key.pop("", None)

    def find(self, text: str) -> int | None:
        """Return the id of the only party with this number, token, e-mail or name, else None."""
        party_ids = self._ids_by_key.get(_build_lookup_key(text), ())
        return next(iter(party_ids)) if len(party_ids) == 1 else None

    def find_similar(self, texts: Iterable[str]) -> tuple[int, ...]:
        """Return the ids of the parties that best match the texts, exactly or by shared words."""
        scores: Counter[int] = Counter()
        for text in texts:
            scores.update(dict.fromkeys(self._ids_by_key.get(_build_lookup_key(text), ()), _COMMON_WORD_LIMIT))
            for word in _extract_significant_words(text.rpartition(".")[0] if "@" in text else text):
                if len(bearers := self._ids_by_word.get(word, ())) < _COMMON_WORD_LIMIT:
                    scores.update(bearers)
        best = max(scores.values(), default=0)
        return tuple(sorted(party_id for party_id, score in scores.items() if score == best))


def _extract_significant_words(text: str) -> set[str]:
    return {word for word in split_header_words(text) if len(word) > 2 and word not in ("les", "des", "aux")}


@lru_cache(maxsize=40_000)
def _build_lookup_key(text: str) -> str:
    """Normalise an e-mail, a name or a number, dropping the leading zeros that spreadsheets lose."""
    plain = text.strip().lower()
    if "@" in plain:
        return plain
    return plain.lstrip("0") if plain.isdecimal() else " ".join(sorted(split_header_words(plain)))

"""Find a voter of the roll from the number, token, e-mail or name that a vote file gives."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from functools import lru_cache

from secretariat.formats.header_detection import split_header_words

_COMMON_WORD_LIMIT = 50  # A word shared by this many names identifies nobody.

_EXACT_MATCH_SCORE = 50  # A shared word scores 1.


class VoterLookup:
    """Index the members of a roll by identifier and name. An ambiguous text matches nobody."""

    def __init__(
        self,
        identifiers: Iterable[tuple[int, str]],
        names: Iterable[tuple[int, str]],
        former: Iterable[tuple[int, str]] = (),
    ) -> None:
        """Index (party id, text) pairs of identifiers (numbers, tokens, e-mails) and of names.

        A ``former`` name or identifier counts only if no voter has it now.
        """
        self._ids_by_key: dict[str, set[int]] = defaultdict(set)
        self._ids_by_word: dict[str, set[int]] = defaultdict(set)

        for party_id, text in names:
            self._ids_by_key[_build_lookup_key(text)].add(party_id)
            for word in _extract_significant_words(text):
                self._ids_by_word[word].add(party_id)
        for party_id, text in identifiers:
            self._ids_by_key[_build_lookup_key(text)].add(party_id)

        current_keys = set(self._ids_by_key)
        for party_id, text in former:
            if (key := _build_lookup_key(text)) not in current_keys:
                self._ids_by_key[key].add(party_id)
        self._ids_by_key.pop("", None)

    def find(self, text: str) -> int | None:
        """Return the id of the only party with this number, token, e-mail or name, else None."""
        party_ids = self._ids_by_key.get(_build_lookup_key(text), ())
        return next(iter(party_ids)) if len(party_ids) == 1 else None

    def find_similar(self, texts: Iterable[str]) -> tuple[int, ...]:
        """Return the ids of the parties that best match the texts, exactly or by shared words."""
        scores: Counter[int] = Counter()
        for text in texts:
            exact_ids = self._ids_by_key.get(_build_lookup_key(text), ())
            scores.update(dict.fromkeys(exact_ids, _EXACT_MATCH_SCORE))

            searched = text
            if "@" in text:
                searched, _dot, _top_level_domain = text.rpartition(".")
            for word in _extract_significant_words(searched):
                party_ids = self._ids_by_word.get(word, ())
                if len(party_ids) < _COMMON_WORD_LIMIT:
                    scores.update(party_ids)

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

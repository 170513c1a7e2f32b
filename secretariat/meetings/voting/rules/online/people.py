"""Who is meant by a line of a file: tools name people by their number, their e-mail or their name."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable
from functools import lru_cache

from secretariat.interchange.layout import folded_words

_COMMON = 50  # a word that so many bear tells nobody


class People:
    """The members of a roll by all that may name them; what names two of them names nobody."""

    def __init__(self, signs: Iterable[tuple[int, str]], names: Iterable[tuple[int, str]]) -> None:
        """``signs`` (numbers, codes, e-mails) and ``names`` are pairs of a party and a text."""
        self._named: dict[str, set[int]] = defaultdict(set)
        self._words: dict[str, set[int]] = defaultdict(set)
        for party_id, text in names:
            self._named[_sign(text)].add(party_id)
            for word in _telling(text):
                self._words[word].add(party_id)
        for party_id, text in signs:
            self._named[_sign(text)].add(party_id)
        self._named.pop("", None)

    def find(self, text: str) -> int | None:
        """The party that a cell names."""
        found = self._named.get(_sign(text), ())
        return next(iter(found)) if len(found) == 1 else None

    def alike(self, texts: Iterable[str]) -> tuple[int, ...]:
        """Those whom the texts may mean: they share what is written, or most of its words."""
        shares: Counter[int] = Counter()
        for text in texts:
            shares.update(dict.fromkeys(self._named.get(_sign(text), ()), _COMMON))
            for word in _telling(text.rpartition(".")[0] if "@" in text else text):
                if len(bearers := self._words.get(word, ())) < _COMMON:
                    shares.update(bearers)
        best = max(shares.values(), default=0)
        return tuple(sorted(party_id for party_id, share in shares.items() if share == best))


def _telling(text: str) -> set[str]:
    return {word for word in folded_words(text) if len(word) > 2 and word not in ("les", "des", "aux")}


@lru_cache(maxsize=40_000)
def _sign(text: str) -> str:
    """A number without the zeros that spreadsheets take away, an e-mail in small letters, the words of a name."""
    plain = text.strip().lower()
    if "@" in plain:
        return plain
    return plain.lstrip("0") if plain.isdecimal() else " ".join(sorted(folded_words(plain)))

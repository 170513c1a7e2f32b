"""Search the rows of a table, fast enough to follow typing in a large one."""

from __future__ import annotations

from array import array
from bisect import bisect_right
from collections.abc import Sequence
from itertools import accumulate

from secretariat.core.text_normalization import parse_search_terms

FIRST_SCREEN = 60

LARGE_TABLE_ROWS = 4000

_SEARCH_STEP = 2000


class TableSearch:
    """Search rows, identified by their index in :attr:`keys`. A key must contain every word."""

    def __init__(self) -> None:
        self.keys: list[str] = []
        self.words: tuple[str, ...] = ()
        self._text = b""  # the keys of a large table, one per line
        self._starts = array("Q")  # the offset of each key in that text

    def set_keys(self, keys: list[str]) -> None:
        """Set the search keys of the rows.

        For a large table they are also joined into one text, in which a rare word is found without visiting each row.
        """
        self.keys = keys
        if len(keys) > LARGE_TABLE_ROWS:
            # Use bytes: one non-Latin character would make the whole string two or four times larger.
            self._text = _to_ascii("\n".join(keys))
            self._starts = array("Q", accumulate((len(key) + 1 for key in keys), initial=0))
        else:
            self._text = b""
            self._starts = array("Q")

    def set_query(self, text: str) -> tuple[bool, bool]:
        """Set the search text; return (whether the words changed, whether they can only match fewer rows)."""
        old_words = self.words
        self.words = parse_search_terms(text)
        is_narrower = bool(old_words) and all(any(old in new for new in self.words) for old in old_words)
        return self.words != old_words, is_narrower

    def find_matches(self, pool: Sequence[int]) -> list[int]:
        """Return the row indices in ``pool`` that contain every word, in the same order."""
        matches: list[int] | Sequence[int] = pool
        keys = self.keys
        for word in sorted(self.words, key=len, reverse=True):
            matches = [index for index in matches if word in keys[index]]
        return matches if isinstance(matches, list) else list(matches)

    def find_first_screenful(self, pool: Sequence[int]) -> list[int]:
        """Return the first screenful of matching indices. A shorter result holds all the matches."""
        rare = self._find_rare_candidates(max(self.words, key=len))
        if rare is not None:
            wanted = set(self.find_matches(rare))
            return [index for index in pool if index in wanted] if wanted else []

        first: list[int] = []
        for start in range(0, len(pool), _SEARCH_STEP):
            first += self.find_matches(pool[start : start + _SEARCH_STEP])
            if len(first) >= FIRST_SCREEN:
                return first[:FIRST_SCREEN]
        return first

    def _find_rare_candidates(self, word: str) -> list[int] | None:
        """Return the rows that may contain a word, or None if they fill a screen.

        They are only candidates, because non-ASCII characters are not distinguished.
        """
        matches: list[int] = []
        needle = _to_ascii(word)
        offset = self._text.find(needle)
        while offset >= 0:
            if len(matches) == FIRST_SCREEN - 1:
                return None
            matches.append(bisect_right(self._starts, offset) - 1)
            offset = self._text.find(needle, self._starts[matches[-1] + 1])
        return matches


def _to_ascii(text: str) -> bytes:
    return text.encode("ascii", "replace")

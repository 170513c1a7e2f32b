"""Search names by substring, which full-text tables cannot do, by scanning them as one string."""

from __future__ import annotations

from bisect import bisect_right
from itertools import accumulate


class NameSubstringIndex:
    """Hold normalised names by row id. Additions become searchable after ``rebuild``."""

    def __init__(self) -> None:
        self._names: dict[int, str] = {}
        self._is_up_to_date = True
        self._text, self._ends, self._ids = "", list[int](), list[int]()
        self._last_search: tuple[str, list[int]] | None = None  # the next search usually adds one letter

    def __getitem__(self, id_: int) -> str:
        return self._names[id_]

    def add(self, id_: int, name: str) -> None:
        """Store a row's normalised name."""
        self._names[id_], self._is_up_to_date = name, False

    def discard(self, id_: int) -> None:
        """Remove a row's name, if it has one."""
        if self._names.pop(id_, None) is not None:
            self._is_up_to_date = False

    def rebuild(self) -> None:
        """Rebuild the concatenated search string if names have changed."""
        if not self._is_up_to_date:
            names = [f"{name} " for name in self._names.values()]
            self._text, self._ends, self._ids = "".join(names), list(accumulate(map(len, names))), list(self._names)
            self._is_up_to_date, self._last_search = True, None

    def find_containing(self, substring: str) -> list[int]:
        """Return the row ids of the names that contain a substring."""
        if self._last_search is not None and self._last_search[0] in substring:
            ids = self._last_search[1]
        else:
            ids, start = [], 0
            while (start := self._text.find(substring, start)) >= 0:
                index = bisect_right(self._ends, start)
                ids.append(self._ids[index])
                start = self._ends[index]
        self._last_search = substring, [id_ for id_ in ids if substring in self._names.get(id_, "")]
        return self._last_search[1]

"""Find the names that contain a text anywhere, which the full-text index cannot do."""

from __future__ import annotations

from bisect import bisect_right
from itertools import accumulate


class NameSubstringIndex:
    """Hold normalised names by row id. Additions become searchable after ``rebuild``."""

    def __init__(self) -> None:
        self._names: dict[int, str] = {}
        self._is_up_to_date = True

        # All the names in one string, with the end offset and the row id of each.
        self._text = ""
        self._ends: list[int] = []
        self._ids: list[int] = []

        # The next search usually adds one letter to the last one.
        self._last_substring: str | None = None
        self._last_ids: list[int] = []

    def __getitem__(self, id_: int) -> str:
        return self._names[id_]

    def add(self, id_: int, name: str) -> None:
        """Store a row's normalised name."""
        self._names[id_] = name
        self._is_up_to_date = False

    def discard(self, id_: int) -> None:
        """Remove a row's name, if it has one."""
        if self._names.pop(id_, None) is not None:
            self._is_up_to_date = False

    def rebuild(self) -> None:
        """Rebuild the concatenated search string if names have changed."""
        if not self._is_up_to_date:
            names = [f"{name} " for name in self._names.values()]
            self._text = "".join(names)
            self._ends = list(accumulate(map(len, names)))
            self._ids = list(self._names)
            self._is_up_to_date = True
            self._last_substring = None

    def find_containing(self, substring: str) -> list[int]:
        """Return the row ids of the names that contain a substring."""
        if self._last_substring is not None and self._last_substring in substring:
            ids = self._last_ids
        else:
            ids = []
            start = 0
            while (start := self._text.find(substring, start)) >= 0:
                index = bisect_right(self._ends, start)
                ids.append(self._ids[index])
                start = self._ends[index]

        self._last_substring = substring
        self._last_ids = [id_ for id_ in ids if substring in self._names.get(id_, "")]
        return self._last_ids

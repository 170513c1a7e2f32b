"""All names as one text, to find those that hold some letters anywhere, which full-text tables cannot."""

from __future__ import annotations

from bisect import bisect_right
from itertools import accumulate


class Names:
    """Folded names by the id of their row. What was added is found after :meth:`join`."""

    def __init__(self) -> None:
        self._names: dict[int, str] = {}
        self._is_joined = True
        self._text, self._ends, self._ids = "", list[int](), list[int]()
        self._last: tuple[str, list[int]] | None = None  # the next key mostly adds a letter

    def __getitem__(self, id_: int) -> str:
        return self._names[id_]

    def add(self, id_: int, name: str) -> None:
        """Hold the name of a row."""
        self._names[id_], self._is_joined = name, False

    def drop(self, id_: int) -> None:
        """Forget the name of a row, if it has one."""
        if self._names.pop(id_, None) is not None:
            self._is_joined = False

    def join(self) -> None:
        """After changes."""
        if not self._is_joined:
            names = [f"{name} " for name in self._names.values()]
            self._text, self._ends, self._ids = "".join(names), list(accumulate(map(len, names))), list(self._names)
            self._is_joined, self._last = True, None

    def holding(self, letters: str) -> list[int]:
        """The ids of the names in which these letters follow each other."""
        if self._last is not None and self._last[0] in letters:
            ids = self._last[1]
        else:
            ids, start = [], 0
            while (start := self._text.find(letters, start)) >= 0:
                at = bisect_right(self._ends, start)
                ids.append(self._ids[at])
                start = self._ends[at]
        self._last = letters, [id_ for id_ in ids if letters in self._names.get(id_, "")]
        return self._last[1]

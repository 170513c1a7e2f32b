"""Group the rows of a table under collapsible headings."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Any

GroupFunction = Callable[[Any], tuple[Any, str]]


class TableGroups:
    """Group table rows. A line is a row index, or a negative number (from -1 down) for a heading."""

    def __init__(self, group: GroupFunction | None) -> None:
        self.group = group
        self.titles: list[str] = []
        self._collapsed: set[str] = set()

    def set_group(self, group: GroupFunction | None) -> None:
        """Set the grouping function, or None for no groups, and expand all groups."""
        self.group = group
        self._collapsed.clear()

    @property
    def has_collapsed(self) -> bool:
        return bool(self._collapsed)

    def is_collapsed(self, title: str) -> bool:
        return title in self._collapsed

    def set_collapsed(self, title: str, is_collapsed: bool) -> bool:
        """Collapse or expand a group, and return whether its state changed."""
        if (title in self._collapsed) == is_collapsed:
            return False
        (self._collapsed.add if is_collapsed else self._collapsed.discard)(title)
        return True

    def title(self, line: int) -> str | None:
        """Return the title of a heading line, or None for a row."""
        return self.titles[-line - 1] if line < 0 else None

    def build_lines(self, indices: list[int], rows: Sequence[Any]) -> list[int]:
        """Return the table's lines: each heading, followed by its row indices unless it is collapsed.

        Without grouping, returns ``indices`` unchanged.
        """
        self.titles = []
        if self.group is None:
            return indices
        lines: list[int] = []
        for title, members in self._group_indices(indices, rows):
            self.titles.append(title)
            lines.append(-len(self.titles))
            if title not in self._collapsed:
                lines.extend(members)
        return lines

    def _group_indices(self, indices: Iterable[int], rows: Sequence[Any]) -> list[tuple[str, list[int]]]:
        assert self.group is not None
        groups: dict[str, tuple[Any, list[int]]] = {}
        for index in indices:
            order, title = self.group(rows[index])
            groups.setdefault(title, (order, []))[1].append(index)
        return [(title, members) for title, (_order, members) in sorted(groups.items(), key=lambda item: item[1][0])]

"""Compute and cache the order of a table's rows for each column."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Any

from secretariat.ui.widgets.table_column import SortKeyCache, TableColumn

_STEP = 10_000


class TableSorter:
    """Cache sort orders as lists of row indices. Rows without a key come last in both directions."""

    def __init__(self, columns: Sequence[TableColumn]) -> None:
        self._columns = {column.key: column for column in columns}
        self._rows: Sequence[Any] = ()
        self._orders: dict[str, tuple[list[int], int]] = {}

    def set_rows(self, rows: Sequence[Any]) -> None:
        """Replace the rows and clear the cached orders."""
        self._rows = rows
        self._orders = {}

    def get_order(self, sort: tuple[str, bool] | None) -> list[int]:
        """Return the row indices sorted by (column key, is descending), or in original order for None."""
        if sort is None:
            return list(range(len(self._rows)))
        key, descending = sort
        if key not in self._orders:
            for _step in self._sort_in_steps(self._columns[key]):
                pass
        order, filled = self._orders[key]
        return [*order[filled - 1 :: -1], *order[filled:]] if descending and filled else order

    def presort(self) -> Iterator[None]:
        """Precompute the orders of the columns visible by default, yielding after each short step."""
        for column in self._columns.values():
            if column.is_sortable and not column.is_hidden and column.key not in self._orders:
                yield from self._sort_in_steps(column)

    def _sort_in_steps(self, column: TableColumn) -> Iterator[None]:
        """Compute a column's ascending order, and the number of leading rows that have a key."""
        rows, orders, keys = self._rows, self._orders, list[Any]()
        key_of = column.sort or column.value
        key_cache = SortKeyCache(column)
        for start in range(0, len(rows), _STEP):
            part = rows[start : start + _STEP]
            keys += map(key_of, part) if key_of else map(key_cache.__getitem__, map(column.text, part))
            yield
        distinct = set(keys)
        empty = [index for index, key in enumerate(keys) if key is None] if None in distinct else []
        distinct.discard(None)
        yield
        if len(distinct) * 4 > len(keys):
            filled = [index for index, key in enumerate(keys) if key is not None] if empty else list(range(len(keys)))
            for start in range(0, len(filled), _STEP):
                filled[start : start + _STEP] = sorted(filled[start : start + _STEP], key=keys.__getitem__)
                yield
            filled.sort(key=keys.__getitem__)  # only merges the sorted runs
        else:
            # Few distinct keys (towns, statuses, years), so sort only the keys and bucket the rows.
            buckets: dict[Any, list[int]] = {key: [] for key in sorted(distinct)}
            buckets[None] = []
            for index, key in enumerate(keys):
                buckets[key].append(index)
            filled = [*chain.from_iterable(buckets.values())][: len(keys) - len(empty)]
        orders[column.key] = filled + empty, len(filled)

"""Compute and cache the sort orders of a table's columns, in short steps."""

from __future__ import annotations

from collections.abc import Generator, Iterator, Sequence
from itertools import chain
from typing import Any, NamedTuple

from secretariat.ui.widgets.table_column import SortKeyCache, TableColumn

_SORT_STEP = 10_000

_MIN_ROWS_PER_BUCKET = 4


class _SortOrder(NamedTuple):
    """Hold the row indices in ascending order. The first ``keyed_count`` are those of the rows that have a key."""

    indices: list[int]
    keyed_count: int


class TableSorter:
    """Cache sort orders as lists of row indices. Rows without a key come last in both directions."""

    def __init__(self, columns: Sequence[TableColumn]) -> None:
        self._columns = {column.key: column for column in columns}
        self._rows: Sequence[Any] = ()
        self._orders: dict[str, _SortOrder] = {}  # by column key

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

        indices, keyed_count = self._orders[key]
        if descending and keyed_count:
            return [*indices[keyed_count - 1 :: -1], *indices[keyed_count:]]
        return indices

    def presort(self) -> Iterator[None]:
        """Precompute the orders of the columns visible by default, yielding after each short step."""
        for column in self._columns.values():
            if column.is_sortable and not column.is_hidden and column.key not in self._orders:
                yield from self._sort_in_steps(column)

    def _sort_in_steps(self, column: TableColumn) -> Iterator[None]:
        """Compute and cache a column's ascending order, yielding after each short step."""
        orders = self._orders  # ``set_rows`` may replace the cache between two steps
        keys = yield from _compute_sort_keys(column, self._rows)

        distinct_keys = set(keys)
        without_key = [index for index, key in enumerate(keys) if key is None] if None in distinct_keys else []
        distinct_keys.discard(None)
        yield

        if len(distinct_keys) * _MIN_ROWS_PER_BUCKET <= len(keys):
            with_key = _sort_into_buckets(keys, distinct_keys)
        else:
            with_key = yield from _sort_in_runs(keys, has_none=bool(without_key))
        orders[column.key] = _SortOrder(with_key + without_key, len(with_key))


def _compute_sort_keys(column: TableColumn, rows: Sequence[Any]) -> Generator[None, None, list[Any]]:
    """Return the sort key of each row, yielding after each short step."""
    keys: list[Any] = []
    key_of = column.sort or column.value
    key_cache = SortKeyCache(column)
    for start in range(0, len(rows), _SORT_STEP):
        part = rows[start : start + _SORT_STEP]
        if key_of:
            keys += map(key_of, part)
        else:
            keys += map(key_cache.__getitem__, map(column.text, part))
        yield
    return keys


def _sort_in_runs(keys: list[Any], *, has_none: bool) -> Generator[None, None, list[int]]:
    """Return the sorted indices of the keys that are not None, yielding after each short step."""
    indices = [index for index, key in enumerate(keys) if key is not None] if has_none else list(range(len(keys)))
    for start in range(0, len(indices), _SORT_STEP):
        indices[start : start + _SORT_STEP] = sorted(indices[start : start + _SORT_STEP], key=keys.__getitem__)
        yield
    indices.sort(key=keys.__getitem__)  # only merges the sorted runs
    return indices


def _sort_into_buckets(keys: list[Any], distinct_keys: set[Any]) -> list[int]:
    """Return the sorted indices of the keys that are not None, when few are distinct (towns, statuses, years)."""
    buckets: dict[Any, list[int]] = {key: [] for key in sorted(distinct_keys)}
    buckets[None] = []
    for index, key in enumerate(keys):
        buckets[key].append(index)
    del buckets[None]
    return list(chain.from_iterable(buckets.values()))

"""Insert many rows at once, without creating ORM objects."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from sqlalchemy import Table, insert
from sqlalchemy.orm import Session
from sqlalchemy.sql.schema import Column, ScalarElementColumnDefault

from secretariat.core.text_normalization import to_single_line
from secretariat.db.column_types import is_single_line_type

Columns = list[list[Any]]


def rows_to_columns(table: Table, rows: Sequence[dict[str, Any]]) -> Columns:
    """Convert rows to one list of values per table column, filling in scalar defaults."""
    columns: Columns = []
    for column in table.columns:
        name = column.name
        default = get_scalar_default(column)
        columns.append([row.get(name, default) for row in rows])
    return columns


def fill_missing_columns(table: Table, columns: Mapping[str, list[Any]]) -> Columns:
    """Return the value lists in the table's column order, with scalar defaults for missing columns."""
    count = len(columns["id"])
    return [
        columns[column.name] if column.name in columns else [get_scalar_default(column)] * count
        for column in table.columns
    ]


def get_scalar_default(column: Column[Any]) -> Any:
    """Return a column's scalar default, or None."""
    return column.default.arg if isinstance(column.default, ScalarElementColumnDefault) else None


def insert_columns(session: Session, table: Table, columns: Columns) -> None:
    """Insert rows given as one list per column, removing line breaks from single-line texts."""
    names = [column.name for column in table.columns]
    columns = [_remove_line_breaks(*pair) for pair in zip(table.columns, columns, strict=True)]
    session.execute(insert(table), [dict(zip(names, row, strict=True)) for row in zip(*columns, strict=True)])


def iter_id_ranges(ids: Sequence[int], max_length: int) -> Iterable[tuple[int, int]]:
    """Yield (first, last) for each run of consecutive ids in a sorted list, split at ``max_length``."""
    start = 0
    while start < len(ids):
        end = min(start + max_length, len(ids))

        # Look for the first gap only if the ids of this stretch are not all consecutive.
        if ids[end - 1] - ids[start] != end - 1 - start:
            end = next(index for index in range(start + 1, end) if ids[index] != ids[index - 1] + 1)
        yield ids[start], ids[end - 1]
        start = end


def _remove_line_breaks(column: Column[Any], values: list[Any]) -> list[Any]:
    has_breaks = is_single_line_type(column.type) and "\n" in "".join(filter(None, values))
    return list(map(to_single_line, values)) if has_breaks else values

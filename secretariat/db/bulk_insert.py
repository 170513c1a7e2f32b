"""Insert thousands of rows quickly, converting the values column by column."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from functools import lru_cache, partial
from typing import Any

from sqlalchemy import Date, Dialect, Table, insert
from sqlalchemy.orm import Session
from sqlalchemy.sql.schema import Column, ScalarElementColumnDefault

from secretariat.core.text_normalization import name_key, to_single_line
from secretariat.db.change_journal import to_journal_value
from secretariat.db.column_types import NameKeyType, is_single_line_type

_JSON_TYPES = frozenset((str, int, bool, type(None)))
_ROWS_PER_STATEMENT = (500, 50, 1)  # multi-row inserts are a third faster in SQLite
_MAX_PARAMETERS = 32_766  # per statement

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


def columns_to_json_rows(columns: Columns) -> list[tuple[Any, ...]]:
    """Convert column lists to rows of JSON-compatible values for the journal."""
    return list(
        zip(
            *(
                values if _JSON_TYPES.issuperset(map(type, values)) else _map_memoized(to_journal_value, values)
                for values in columns
            ),
            strict=True,
        )
    )


def insert_columns(session: Session, table: Table, columns: Columns) -> None:
    """Insert rows given as one list per column, removing line breaks from single-line texts."""
    connection = session.connection()
    names = [column.name for column in table.columns]
    if connection.dialect.name != "sqlite":
        columns = [_remove_line_breaks(*pair) for pair in zip(table.columns, columns, strict=True)]
        session.execute(insert(table), [dict(zip(names, row, strict=True)) for row in zip(*columns, strict=True)])
        return
    # Go straight to the driver, and inline the values that are the same in all rows.
    quote = connection.dialect.identifier_preparer.quote
    placeholders: list[str] = []
    bound: Columns = []
    for column, values in zip(table.columns, columns, strict=True):
        process = _get_bind_processor(column, connection.dialect)
        if not column.primary_key and values[-1] == values[0] and values == values[:1] * len(values):
            (value,) = process(_remove_line_breaks(column, values[:1]))
            if (literal := _to_sql_literal(value)) is not None:
                placeholders.append(literal)
                continue
            bound.append([value] * len(values))
        else:
            bound.append(process(_remove_line_breaks(column, values)))
        placeholders.append("?")
    head = f"INSERT INTO {quote(table.name)} ({', '.join(map(quote, names))}) VALUES "
    row = f"({', '.join(placeholders)})"
    width = len(bound)
    flat: list[Any] = [None] * (len(bound[0]) * width)
    for index, values in enumerate(bound):
        flat[index::width] = values
    done = 0
    for rows in (size for size in _ROWS_PER_STATEMENT if size * width <= _MAX_PARAMETERS):
        step = rows * width
        if batches := [tuple(flat[start : start + step]) for start in range(done, len(flat) - step + 1, step)]:
            connection.exec_driver_sql(head + ", ".join([row] * rows), batches)
            done += len(batches) * step


def iter_id_ranges(ids: Sequence[int], max_length: int) -> Iterable[tuple[int, int]]:
    """Yield (first, last) for each run of consecutive ids in a sorted list, split at ``max_length``."""
    start = 0
    while start < len(ids):
        end = min(start + max_length, len(ids))
        if ids[end - 1] - ids[start] != end - 1 - start:
            end = next(index for index in range(start + 1, end) if ids[index] != ids[index - 1] + 1)
        yield ids[start], ids[end - 1]
        start = end


def _remove_line_breaks(column: Column[Any], values: list[Any]) -> list[Any]:
    has_breaks = is_single_line_type(column.type) and "\n" in "".join(filter(None, values))
    return list(map(to_single_line, values)) if has_breaks else values


def _get_bind_processor(column: Column[Any], dialect: Dialect) -> Callable[[list[Any]], list[Any]]:
    """Return a list version of SQLAlchemy's bind processor, with fast paths for dates and name keys."""
    if isinstance(column.type, Date):
        return _format_dates
    if isinstance(column.type, NameKeyType) and not column.nullable:
        return _to_name_keys
    process = column.type.dialect_impl(dialect).bind_processor(dialect)
    return list if process is None else partial(_map_memoized, process)


@lru_cache(maxsize=16_384)
def _format_date(day: date | None) -> str | None:
    """Format a date in ISO form; cached because member lists repeat the same dates."""
    return day.isoformat() if day else None


def _format_dates(values: list[date | None]) -> list[str | None]:
    return list(map(_format_date, values))


def _to_name_keys(values: list[str]) -> list[str]:
    joined = "".join(values)
    return values if joined.isascii() and name_key(joined) == joined else list(map(name_key, values))


def _to_sql_literal(value: Any) -> str | None:
    """Return a value as an SQL literal, or None if it should be bound."""
    if value is None:
        return "NULL"
    if isinstance(value, int):
        return str(int(value))
    if isinstance(value, str) and "\0" not in value:
        return "'" + value.replace("'", "''") + "'"
    return None


def _map_memoized(process: Callable[[Any], Any], values: list[Any]) -> list[Any]:
    """Apply a function to each value, only once per distinct value if there are many repeats."""
    try:
        distinct = set(values)
    except TypeError:
        return [process(value) for value in values]
    if len(distinct) * 4 > len(values):
        return [process(value) for value in values]
    results = {value: process(value) for value in distinct}
    return [results[value] for value in values]

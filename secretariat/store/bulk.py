"""Inserting thousands of rows: values are made ready column by column, then handed to the database as they are."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from functools import lru_cache, partial
from typing import Any

from sqlalchemy import Date, Dialect, Table, insert
from sqlalchemy.orm import Session
from sqlalchemy.sql.schema import Column, ScalarElementColumnDefault

from secretariat.base.text import bare, on_one_line
from secretariat.store.journal import plain
from secretariat.store.types import BareName, is_one_line

_PLAIN = frozenset((str, int, bool, type(None)))
_TOGETHER = (500, 50, 1)  # rows in one statement: SQLite takes many a third faster than one by one
_MOST_BOUND = 32_766  # values in one statement

Columns = list[list[Any]]


def columns_of(table: Table, rows: Sequence[dict[str, Any]]) -> Columns:
    """The values of the rows, one list for each column of the table, scalar defaults filled in."""
    found: Columns = []
    for column in table.columns:
        name, default = column.name, default_of(column)
        found.append([row.get(name, default) for row in rows])
    return found


def filled(table: Table, columns: Mapping[str, list[Any]]) -> Columns:
    """The given columns in the table's order; those that are not given hold their scalar default."""
    count = len(columns["id"])
    return [
        columns[column.name] if column.name in columns else [default_of(column)] * count for column in table.columns
    ]


def default_of(column: Column[Any]) -> Any:
    """What a column holds when nothing is given: its scalar default, or nothing."""
    return column.default.arg if isinstance(column.default, ScalarElementColumnDefault) else None


def plain_rows(columns: Columns) -> list[tuple[Any, ...]]:
    """The rows as the journal keeps them."""
    return list(
        zip(
            *(values if _PLAIN.issuperset(map(type, values)) else _each(plain, values) for values in columns),
            strict=True,
        )
    )


def insert_columns(session: Session, table: Table, columns: Columns) -> None:
    """Insert rows given by column; texts of one line are put on one, as those of single rows are."""
    connection = session.connection()
    names = [column.name for column in table.columns]
    if connection.dialect.name != "sqlite":
        columns = [_lined(*each) for each in zip(table.columns, columns, strict=True)]
        session.execute(insert(table), [dict(zip(names, row, strict=True)) for row in zip(*columns, strict=True)])
        return
    # Long lists go straight to the driver, and what all rows share is said once.
    quote = connection.dialect.identifier_preparer.quote
    places: list[str] = []
    bound: Columns = []
    for column, values in zip(table.columns, columns, strict=True):
        process = _processor(column, connection.dialect)
        if not column.primary_key and values[-1] == values[0] and values == values[:1] * len(values):
            (value,) = process(_lined(column, values[:1]))
            if (literal := _literal(value)) is not None:
                places.append(literal)
                continue
            bound.append([value] * len(values))
        else:
            bound.append(process(_lined(column, values)))
        places.append("?")
    head = f"INSERT INTO {quote(table.name)} ({', '.join(map(quote, names))}) VALUES "
    row = f"({', '.join(places)})"
    width = len(bound)
    flat: list[Any] = [None] * (len(bound[0]) * width)
    for at, values in enumerate(bound):
        flat[at::width] = values
    done = 0
    for rows in (each for each in _TOGETHER if each * width <= _MOST_BOUND):
        step = rows * width
        if batches := [tuple(flat[start : start + step]) for start in range(done, len(flat) - step + 1, step)]:
            connection.exec_driver_sql(head + ", ".join([row] * rows), batches)
            done += len(batches) * step


def runs(ids: Sequence[int], longest: int) -> Iterable[tuple[int, int]]:
    """First and last id of the stretches, ``longest`` at most, in which ascending ids follow without a hole."""
    start = 0
    while start < len(ids):
        end = min(start + longest, len(ids))
        if ids[end - 1] - ids[start] != end - 1 - start:
            end = next(at for at in range(start + 1, end) if ids[at] != ids[at - 1] + 1)
        yield ids[start], ids[end - 1]
        start = end


def _lined(column: Column[Any], values: list[Any]) -> list[Any]:
    has_breaks = is_one_line(column.type) and "\n" in "".join(filter(None, values))
    return list(map(on_one_line, values)) if has_breaks else values


def _processor(column: Column[Any], dialect: Dialect) -> Callable[[list[Any]], list[Any]]:
    """What SQLAlchemy makes of the values; days and bare names are written the same way, only faster."""
    if isinstance(column.type, Date):
        return _days
    if isinstance(column.type, BareName) and not column.nullable:
        return _bare_names
    process = column.type.dialect_impl(dialect).bind_processor(dialect)
    return list if process is None else partial(_each, process)


@lru_cache(maxsize=16_384)
def _spelled(day: date | None) -> str | None:
    """How a day is written; lists of members hold the same ones many times."""
    return day.isoformat() if day else None


def _days(values: list[date | None]) -> list[str | None]:
    return list(map(_spelled, values))


def _bare_names(values: list[str]) -> list[str]:
    joined = "".join(values)
    return values if joined.isascii() and bare(joined) == joined else list(map(bare, values))


def _literal(value: Any) -> str | None:
    """A value as SQL; nothing for one that is better bound."""
    if value is None:
        return "NULL"
    if isinstance(value, int):
        return str(int(value))
    if isinstance(value, str) and "\0" not in value:
        return "'" + value.replace("'", "''") + "'"
    return None


def _each(process: Callable[[Any], Any], values: list[Any]) -> list[Any]:
    """Each value processed; equal ones, as words and dates are, only once."""
    try:
        distinct = set(values)
    except TypeError:
        return [process(value) for value in values]
    if len(distinct) * 4 > len(values):
        return [process(value) for value in values]
    known = {value: process(value) for value in distinct}
    return [known[value] for value in values]

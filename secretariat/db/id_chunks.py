"""Keep the lists of ids in SQL statements within the database's limit on parameters."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any

from sqlalchemy import ColumnElement

MAX_IDS_IN_QUERY = 5_000
"""The most ids to filter one SQL statement by. With more, split them with ``chunk_ids`` or read without the filter.

SQLite accepts 32 766 parameters in a statement, and the queries on dues repeat their list six times in subqueries.
"""


def chunk_ids(ids: Collection[Any]) -> Iterator[list[Any]]:
    """Split ids, or other keys, into sorted lists small enough for one SQL statement."""
    ordered = sorted(ids)
    return (ordered[start : start + MAX_IDS_IN_QUERY] for start in range(0, len(ordered), MAX_IDS_IN_QUERY))


def iter_id_filters(column: Any, ids: Collection[Any]) -> Iterator[ColumnElement[bool]]:
    """Yield an ``IN`` condition on a column for each chunk of the ids, or other keys."""
    return (column.in_(chunk) for chunk in chunk_ids(ids))

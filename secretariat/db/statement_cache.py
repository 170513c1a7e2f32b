"""Cache SQL statements, which take SQLAlchemy longer to build than the database to run."""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import cache, lru_cache
from typing import Any, TypeVar, cast

from sqlalchemy import BindParameter, Select, bindparam, select
from sqlalchemy.orm import InstrumentedAttribute, Session, aliased

from secretariat.db.column_types import Identifier
from secretariat.db.id_chunks import chunk_ids
from secretariat.db.model_base import Record

R = TypeVar("R", bound=Record)
F = TypeVar("F", bound=Callable[..., Any])
Query = Select[*tuple[Any, ...]]
Column = InstrumentedAttribute[Any]


def cache_statement(build: F) -> F:
    """Decorate a function to cache the SQL statements that it builds. Query results are never cached."""
    return cast(F, lru_cache(64)(build))


@cache_statement
def alias(kind: type[R], role: str) -> type[R]:
    """Return a cached alias of a model for self-joins: the same alias for the same ``role``."""
    return aliased(kind)


def bind_ids(name: str) -> BindParameter[Any]:
    """Build the parameter of a cached statement that takes a list of ids, for ``in_``."""
    return bindparam(name, expanding=True, type_=Identifier)


def load_records_by(session: Session, column: Column, value: object, *order: Column) -> list[Any]:
    """Load the records whose ``column`` equals ``value``, sorted by ``order`` and then by id."""
    return list(session.scalars(_build_select_by(column, *order), {"value": value}))


def load_record_groups(session: Session, column: Column, ids: Collection[int], *order: Column) -> dict[int, list[Any]]:
    """Load for each id the records whose ``column`` holds it, sorted like those of :func:`load_records_by`."""
    groups: dict[int, list[Any]] = {id_: [] for id_ in ids}
    for chunk in chunk_ids(groups):
        for row in session.scalars(_build_select_among(column, *order), {"ids": chunk}):
            groups[getattr(row, column.key)].append(row)
    return groups


def find_record_by(session: Session, column: Column, value: object) -> Any | None:
    """Return the first record whose ``column`` equals ``value``, or None."""
    return session.scalar(_build_select_by(column), {"value": value})


@cache
def _build_select_by(column: Column, *order: Column) -> Select[Any]:
    kind: Any = column.class_
    return select(kind).where(column == bindparam("value")).order_by(*order, kind.id)


@cache
def _build_select_among(column: Column, *order: Column) -> Select[Any]:
    kind: Any = column.class_
    return select(kind).where(column.in_(bind_ids("ids"))).order_by(*order, kind.id)

"""Cache SQL statements, which take SQLAlchemy longer to build than the database to run."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, lru_cache
from typing import Any, TypeVar, cast

from sqlalchemy import BindParameter, Select, bindparam, select
from sqlalchemy.orm import InstrumentedAttribute, Session, aliased

from secretariat.db.column_types import Identifier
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


def find_record_by(session: Session, column: Column, value: object) -> Any | None:
    """Return the first record whose ``column`` equals ``value``, or None."""
    return session.scalar(_build_select_by(column), {"value": value})


@cache
def _build_select_by(column: Column, *order: Column) -> Select[Any]:
    kind: Any = column.class_
    return select(kind).where(column == bindparam("value")).order_by(*order, kind.id)

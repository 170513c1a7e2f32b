"""Statements and their parts that are put together once: that takes SQLAlchemy longer than the database its answer."""

from __future__ import annotations

from collections.abc import Callable
from functools import cache, lru_cache
from typing import Any, TypeVar, cast

from sqlalchemy import Select, bindparam, select
from sqlalchemy.orm import InstrumentedAttribute, Session, aliased

from secretariat.store.base import Record

R = TypeVar("R", bound=Record)
F = TypeVar("F", bound=Callable[..., Any])
Query = Select[*tuple[Any, ...]]
Column = InstrumentedAttribute[Any]


def built_once(build: F) -> F:
    """Keep the statements that a function made for its latest arguments; what the database answers is never kept."""
    return cast(F, lru_cache(64)(build))


@built_once
def alias(kind: type[R], role: str) -> type[R]:
    """A table under a second name, to be joined with itself: the same alias for the same ``role``."""
    return aliased(kind)


def records_with(session: Session, column: Column, value: object, *order: Column) -> list[Any]:
    """The records whose ``column`` equals ``value``, sorted by the columns of ``order``, then by id."""
    return list(session.scalars(_with(column, *order), {"value": value}))


def record_with(session: Session, column: Column, value: object) -> Any | None:
    """The first record whose ``column`` equals ``value``, or nothing."""
    return session.scalar(_with(column), {"value": value})


@cache
def _with(column: Column, *order: Column) -> Select[Any]:
    kind: Any = column.class_
    return select(kind).where(column == bindparam("value")).order_by(*order, kind.id)

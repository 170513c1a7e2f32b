"""Run a query once in a unit of work, however many rules need its result."""

from __future__ import annotations

from collections.abc import Callable
from copy import copy
from functools import wraps
from typing import Any, TypeVar, cast

from sqlalchemy.orm import Session

from secretariat.db.model_base import Record

F = TypeVar("F", bound=Callable[..., Any])
_KEY = "remembered_reads"
IN_BATCH = "in_batch"
"""The key of ``Session.info`` that is true within ``WriteUnit.batch``."""


def remember_reads(session: Session) -> None:
    """Keep from now on the results of the ``read_once`` queries of a session.

    Nobody else must be able to change what it reads: it has a snapshot, or holds a lock.
    """
    session.info[_KEY] = {}


def forget_reads(session: Session, table: str) -> None:
    """Drop the results that come from a table, which is being written."""
    reads = session.info.get(_KEY, {})
    for key in [key for key, (tables, _result) in reads.items() if table in tables]:
        del reads[key]


def read_once(*models: type[Record]) -> Callable[[F], F]:
    """Decorate a query of these models' tables, whose arguments are a session and hashable positional values."""
    tables = {model.__tablename__ for model in models}

    def decorate(load: F) -> F:
        @wraps(load)
        def load_once(session: Session, *arguments: object) -> Any:
            reads = session.info.get(_KEY)
            if reads is None:
                return load(session, *arguments)

            if session.autoflush and not session.info.get(IN_BATCH):  # Pending changes make the result out of date.
                session.flush()
            key = (load, arguments)
            if key not in reads:
                reads[key] = (tables, load(session, *arguments))
            _tables, result = reads[key]
            return copy(result) if isinstance(result, list | dict) else result

        return cast(F, load_once)

    return decorate

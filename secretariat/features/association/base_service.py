"""Provide the base class of all feature services and a wrapper for their read-only methods."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import wraps
from typing import Any, Concatenate, ParamSpec, TypeVar

from sqlalchemy.orm import Session

from secretariat.db.store import Store
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries

P = ParamSpec("P")
R = TypeVar("R")


def query_method(read: Callable[Concatenate[Session, P], R]) -> Callable[Concatenate[Any, P], R]:
    """Turn a query function into a service method that runs it in a read-only unit of work."""

    @wraps(read)
    def method(service: BaseService, *args: P.args, **kwargs: P.kwargs) -> R:
        return service._store.query(read, *args, **kwargs)

    return method


def today_query_method(read: Callable[Concatenate[Session, date, P], R]) -> Callable[Concatenate[Any, P], R]:
    """Turn a query function that takes a date into a service method that runs it for today."""

    def method(service: BaseService, /, *args: P.args, **kwargs: P.kwargs) -> R:
        with service._store.read() as unit:
            return read(unit.session, service._today(unit), *args, **kwargs)

    return method


class BaseService:
    """Give a service access to the store and to today's date in the association's time zone."""

    def __init__(self, store: Store) -> None:
        self._store = store

    def _today(self, unit: ReadUnit) -> date:
        return self._store.clock.today(queries.load_time_zone(unit.session))

"""Share SQLAlchemy's compiled statements among the hundreds of engines that tests open."""

from __future__ import annotations

from collections import defaultdict
from typing import Any

from sqlalchemy import event
from sqlalchemy.dialects.postgresql.psycopg import PGDialect_psycopg
from sqlalchemy.dialects.sqlite.pysqlite import SQLiteDialect_pysqlite
from sqlalchemy.engine import Connection, Engine
from sqlalchemy.util import LRUCache

_KINDS = (SQLiteDialect_pysqlite, PGDialect_psycopg)
_CACHE_SIZE = 4_000  # a run uses more statements than one session of the program
_compiled: dict[type[Any], Any] = defaultdict(lambda: LRUCache(_CACHE_SIZE))


def share_compiled_statements() -> None:
    """Make all engines of one dialect use the same compiled statement cache."""
    for kind in _KINDS:
        kind.__eq__ = _is_same_kind  # type: ignore[method-assign, assignment]
        kind.__hash__ = _hash_of_kind  # type: ignore[method-assign, assignment]
    event.listen(Engine, "engine_connect", _share)


def _is_same_kind(dialect: object, other: object) -> bool:
    return type(dialect) is type(other)


def _hash_of_kind(dialect: object) -> int:
    return hash(type(dialect))


def _share(connection: Connection) -> None:
    engine: Any = connection.engine
    engine._compiled_cache = _compiled[type(engine.dialect)]

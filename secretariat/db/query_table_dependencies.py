"""Track which tables a query reads, so that its result can be invalidated when they change."""

from __future__ import annotations

import re
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import lru_cache
from typing import TYPE_CHECKING

from sqlalchemy import event

from secretariat.core.errors import OperationCancelledError
from secretariat.core.progress import Progress

if TYPE_CHECKING:
    from sqlalchemy import Engine


class TableReadTracker:
    """Record the tables that each thread reads from a database."""

    def __init__(self, engine: Engine) -> None:
        self._local = threading.local()
        event.listen(engine, "before_cursor_execute", self._on_execute)

    @contextmanager
    def track(self, progress: Progress, tables: set[str]) -> Iterator[None]:
        """Add to ``tables`` the names of the tables that this thread reads within the block.

        If ``progress`` is cancelled, reading stops at the next unit of work.
        """
        self._local.tables = tables
        self._local.progress = progress
        try:
            yield
        finally:
            self._local.tables = self._local.progress = None

    def check_cancelled(self) -> None:
        """Raise ``OperationCancelledError`` if this thread's tracked read was cancelled."""
        progress = getattr(self._local, "progress", None)
        if progress is not None and progress.is_cancelled:
            raise OperationCancelledError

    def _on_execute(self, _connection: object, _cursor: object, statement: str, *_more: object) -> None:
        tables = getattr(self._local, "tables", None)
        if tables is not None:
            tables |= _find_table_names(statement)


@lru_cache(1_024)
def _find_table_names(statement: str) -> frozenset[str]:
    """Return the table names in an SQL statement; a column of the same name only causes an extra reload."""
    from secretariat.db.model_base import Base

    return frozenset(re.findall(r"\w+", statement)) & Base.metadata.tables.keys()

"""Which tables an answer came from: when one of them changes, the answer is old."""

from __future__ import annotations

import re
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from functools import lru_cache
from typing import TYPE_CHECKING

from sqlalchemy import event

from secretariat.base.errors import Cancelled
from secretariat.base.progress import Progress

if TYPE_CHECKING:
    from sqlalchemy import Engine


class Readings:
    """Notes the tables that each thread reads from a database."""

    def __init__(self, engine: Engine) -> None:
        self._here = threading.local()
        event.listen(engine, "before_cursor_execute", self._note)

    @contextmanager
    def noted(self, progress: Progress, tables: set[str]) -> Iterator[None]:
        """Add the names of the tables that this thread reads meanwhile; a cancelled reading ends at its next unit."""
        self._here.tables, self._here.progress = tables, progress
        try:
            yield
        finally:
            self._here.tables = self._here.progress = None

    def go_on(self) -> None:
        """End the reading of this thread, with :class:`Cancelled`, when nobody waits for its answer any more."""
        progress = getattr(self._here, "progress", None)
        if progress is not None and progress.is_cancelled:
            raise Cancelled

    def _note(self, _connection: object, _cursor: object, statement: str, *_more: object) -> None:
        tables = getattr(self._here, "tables", None)
        if tables is not None:
            tables |= _named_in(statement)


@lru_cache(1_024)
def _named_in(statement: str) -> frozenset[str]:
    """The tables that a statement names; a column of the same name counts too, and costs a reading at most."""
    from secretariat.store.base import Base

    return frozenset(re.findall(r"\w+", statement)) & Base.metadata.tables.keys()

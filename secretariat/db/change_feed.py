"""Notify listeners of the rows changed by each committed action."""

from __future__ import annotations

import threading
from collections.abc import Callable, Container, Mapping
from typing import Any

import msgspec

from secretariat.core.i18n import _
from secretariat.core.structs import Struct


class Changes(Struct, frozen=True, kw_only=True):
    """Describe a committed action: its journal entry, its label and the changed ids by table.

    An empty set of ids means that many rows changed and the table must be reloaded.
    """

    entry_id: int
    message: str
    values: Mapping[str, Any] = msgspec.field(default_factory=dict)
    tables: Mapping[str, frozenset[int]]
    version_only_tables: frozenset[str] = frozenset()  # those of ``tables`` in which only versions changed
    workstation: str = ""
    kind: str = "do"  # do, undo, redo
    is_undoable: bool = True
    operation: str = ""  # id of the user operation that caused it
    is_typing: bool = False  # an autosave, which needs no notice
    notices: tuple[str, ...] = ()  # side effects to report to the user

    def invalidates(self, tables: Container[str]) -> bool:
        """Return whether a query on these tables may now give another result.

        Every labelled action affects the history. A change without tables, such as a new date, affects everything.
        """
        affects_history = bool(self.message) and "journal_entry" in tables
        return not self.tables or affects_history or any(table in tables for table in self.tables)

    @property
    def label(self) -> str:
        """Return the action's description in the user's language."""
        return _(self.message, **self.values)


class ChangeFeed:
    """Pass each committed change to the listeners, in the committing thread."""

    def __init__(self) -> None:
        self._listeners: list[Callable[[Changes], None]] = []
        self._lock = threading.Lock()

    def subscribe(self, listener: Callable[[Changes], None]) -> Callable[[], None]:
        """Call ``listener`` after each commit; return a function that unsubscribes it."""
        with self._lock:
            self._listeners.append(listener)

        def unsubscribe() -> None:
            with self._lock:
                if listener in self._listeners:
                    self._listeners.remove(listener)

        return unsubscribe

    def publish(self, changes: Changes) -> None:
        """Call every listener with the changes, in the caller's thread."""
        with self._lock:
            listeners = list(self._listeners)
        for listener in listeners:
            listener(changes)

"""Keep unsaved form input, so that leaving a form loses nothing."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from secretariat.core.draft_storage import Draft, read_drafts, write_drafts
from secretariat.core.encryption import EncryptionKey


class FormDrafts:
    """Hold drafts by name (« member:12 »). ``persist`` is called on each change, to survive a crash."""

    def __init__(
        self, initial: dict[str, Draft] | None = None, persist: Callable[[dict[str, Draft]], Any] | None = None
    ) -> None:
        self._drafts = dict(initial or {})
        self._persist = persist

    def use_file(self, file: Path, key: EncryptionKey | None = None) -> None:
        """Load the drafts from a file and save all later changes to it, encrypted if there is a key.

        Each association has its own file, so that drafts are neither lost nor mixed. It is rewritten at once, as
        the association's key may have changed.
        """
        self._drafts = read_drafts(file)
        self._persist = lambda drafts: write_drafts(file, drafts, key)
        if self._drafts:
            self._persist_all()

    def get(self, name: str) -> Draft | None:
        """Return a copy of the named draft, or None."""
        draft = self._drafts.get(name)
        return dict(draft) if draft is not None else None

    def save(self, name: str, draft: Draft) -> None:
        """Save a draft of plain values (text, numbers, booleans)."""
        if self._drafts.get(name) != draft:
            self._drafts[name] = dict(draft)
            self._persist_all()

    def discard(self, name: str) -> None:
        """Delete a draft, after its form was saved or abandoned."""
        if self._drafts.pop(name, None) is not None:
            self._persist_all()

    def names(self) -> tuple[str, ...]:
        return tuple(self._drafts)

    def _persist_all(self) -> None:
        if self._persist is not None:
            self._persist({name: dict(draft) for name, draft in self._drafts.items()})


def is_new_record_draft(name: str) -> bool:
    """Return whether a draft name refers to a record not created yet: « member:new », « item:new:12 »."""
    return "new" in name.split(":")

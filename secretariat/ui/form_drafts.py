"""Keep unsaved form input, so that leaving a form loses nothing."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import Any

from secretariat.core.atomic_write import replace_file
from secretariat.core.encryption import EncryptionKey, KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import drafts_folder

Draft = dict[str, Any]


def move_drafts(old_target: str, new_target: str) -> None:
    """Make the drafts, if there are any, follow an association to another file or to a server."""
    with suppress(OSError):
        drafts_file(old_target).replace(drafts_file(new_target))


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
        self._drafts = _read(file)
        self._persist = lambda drafts: _write(file, drafts, key)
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


def drafts_file(target: str) -> Path:
    """Return the path of this workstation's drafts file for a database."""
    return drafts_folder() / f"{hashlib.sha256(target.encode()).hexdigest()[:16]}.json"


def _read(file: Path) -> dict[str, Draft]:
    try:
        data = json.loads(decrypt_bytes(file.read_bytes()))
    except (OSError, ValueError, KeyRequiredError):
        return {}
    drafts = data.items() if isinstance(data, dict) else ()
    return {str(name): draft for name, draft in drafts if isinstance(draft, dict)}


def _write(file: Path, drafts: dict[str, Draft], key: EncryptionKey | None) -> None:
    # Ignore failures: the input is still on the screen.
    with suppress(OSError, InfrastructureError):
        if not drafts:
            file.unlink(missing_ok=True)
            return
        ensure_folder(file.parent)
        partial = file.with_suffix(".new")
        partial.touch(mode=0o600)
        partial.write_bytes(encrypt_bytes(json.dumps(drafts, ensure_ascii=False).encode(), key))
        replace_file(partial, file)

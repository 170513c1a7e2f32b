"""Store, on this computer, the journal entries that it last saw in a file.

A log has one JSON value per line: the file's path, then ``[key, is labelled, details]`` for each entry. The details are
encrypted like the file. A line cut by a crash is skipped.
"""

from __future__ import annotations

import base64
import json
import os
import threading
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path
from typing import Any, NamedTuple

from secretariat.core.atomic_write import replace_file
from secretariat.core.encryption import EncryptionKey, KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.core.file_names import ensure_folder
from secretariat.core.i18n import N_
from secretariat.core.tempfiles import register_temp_path
from secretariat.db.file_lineage_check import JournalEntryKey
from secretariat.db.journal_actions import JournalAction

SEEN_SUFFIX = ".seen"
LOST_SUFFIX = ".lost"
_UNKNOWN_ACTION = N_("Action (details not available on this computer)")
_lock = threading.RLock()  # backups shorten a log in the background


class LoggedAction(NamedTuple):
    """Hold one line of a log; ``details`` is empty once a backup holds the action, or after an erasure."""

    key: JournalEntryKey
    is_labelled: bool
    details: str = ""

    @classmethod
    def from_values(cls, values: list[Any], key: EncryptionKey | None) -> LoggedAction:
        """Build a line from an item of ``read_action_values``."""
        details = base64.b64encode(encrypt_bytes(json.dumps(values).encode(), key)).decode()
        entry_id, at, workstation, _actor, _kind, message, *_rest = values
        return cls(JournalEntryKey(entry_id, at, workstation), bool(message), details)

    def read_values(self) -> list[Any]:
        """Return the item of ``read_action_values``, or a placeholder if the details are gone or unreadable."""
        with suppress(ValueError, KeyRequiredError):
            return list(json.loads(decrypt_bytes(base64.b64decode(self.details))))
        message = _UNKNOWN_ACTION if self.is_labelled else ""
        actor = ""
        return [*self.key, actor, "do", message, "{}", []]

    def to_action(self) -> JournalAction:
        return JournalAction.from_values(self.read_values())


def read_log(log: Path) -> tuple[str, list[LoggedAction]]:
    """Return the path of a log's database and its entries, oldest first; both are empty if there is no log."""
    try:
        header, *lines = log.read_bytes().split(b"\n")
        file = str(json.loads(header))
    except (OSError, ValueError):
        return "", []

    actions = {}
    for line in lines:
        with suppress(ValueError, TypeError):
            key_values, is_labelled, details = json.loads(line)
            key = JournalEntryKey(*key_values)
            actions[key] = LoggedAction(key, is_labelled, details)
    return file, sorted(actions.values())


def write_log(log: Path, file: str, actions: Iterable[LoggedAction]) -> None:
    """Replace a log atomically. Raises ``OSError``."""
    partial = register_temp_path(ensure_folder(log.parent) / f"{os.getpid()}.partial")
    with _lock:
        partial.touch(mode=0o600)
        partial.write_bytes(json.dumps(file).encode() + _format_lines(actions))
        replace_file(partial, log)


def append_to_log(log: Path, file: str, actions: Iterable[LoggedAction]) -> None:
    """Add entries to a log, without waiting for the disk. Raises ``OSError``."""
    with _lock:
        if not log.exists():
            write_log(log, file, ())
        with log.open("ab") as stream:
            stream.write(_format_lines(actions))


def rewrite_log(log: Path, change: Callable[[list[LoggedAction]], list[LoggedAction]]) -> None:
    """Replace the entries of a log by what ``change`` makes of them. Raises ``OSError``."""
    with _lock:
        file, actions = read_log(log)
        if (changed := change(actions)) != actions:
            write_log(log, file, changed)


def _format_lines(actions: Iterable[LoggedAction]) -> bytes:
    return "".join(f"\n{json.dumps(action)}" for action in actions).encode()

"""Remember on this computer which keys a file has had, to notice a copy that weakens its protection.

Whoever can write in a folder can forge a plain copy, journal included, so a copy never vouches for itself.
See docs/design/sharing.md#encryption.
"""

from __future__ import annotations

import json
import sqlite3
from contextlib import suppress
from pathlib import Path

from secretariat.core import key_storage
from secretariat.core.atomic_write import write_atomically
from secretariat.core.encryption import KeyRequiredError, find_key, matches_identifier
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.file_names import ensure_folder
from secretariat.core.lock_preserving_file_reads import read_encrypted_header
from secretariat.core.user_dirs import versions_root
from secretariat.db.file_lineage_check import hash_path, read_association_identity
from secretariat.db.raw_sqlite import raw_connection

FORMER_KEY = "former_key"  # among the values of the journal entry that records a change of key
_PLAIN = b""  # stands in a history for the identifier of a file that had no key
_KEY_CHANGES = (
    f"""SELECT message_values, at FROM journal_entry WHERE message_values LIKE '{{"{FORMER_KEY}":%' ORDER BY id"""
)


def read_expected_identifier(file: Path) -> bytes:
    """Return the identifier of the key that a file last had on this computer, else its own; empty if it is plain."""
    last = _get_last_identifier(_read_history(file))
    return last if last != _PLAIN else _read_identifier(file)


def _get_last_identifier(history: list[bytes]) -> bytes:
    return history[-1] if history else _PLAIN


def _read_identifier(file: Path) -> bytes:
    return read_encrypted_header(file) or _PLAIN


def remember_file_key(file: Path) -> None:
    """Record the present key of a file, or that it has none, as the one to expect."""
    history = _read_history(file)
    identifier = _read_identifier(file)
    if identifier == _get_last_identifier(history):
        return
    # A full disk must not prevent reading; the next opening tries again.
    with suppress_and_log("the key history was not saved", InfrastructureError):
        ensure_folder(versions_root())
        with write_atomically(_get_history_file(file)) as partial:
            partial.write_text(json.dumps([known.hex() for known in (*history, identifier)]), encoding="ascii")


def weakens_protection(copy: Path, file: Path) -> bool:
    """Return whether ``file`` should be protected, and a copy is plain or under a former or foreign key.

    Any other key is a new one, which only opens once the user has typed its sheet.
    """
    expected = read_expected_identifier(file)
    if expected == _PLAIN:
        return False

    header = read_encrypted_header(copy)
    if header is None:
        return True
    if matches_identifier(header, expected):
        return False

    refused = _read_history(file)
    with suppress(KeyRequiredError, sqlite3.Error, ValueError, TypeError), raw_connection(file) as connection:
        refused += key_storage.list_foreign_identifiers(read_association_identity(file))
        refused += _list_earlier_identifiers(connection, expected)
        if key_storage.opens_key(find_key(expected), header):
            return True
    return any(matches_identifier(header, identifier) for identifier in refused if identifier != _PLAIN)


def _list_earlier_identifiers(connection: sqlite3.Connection, current: bytes) -> list[bytes]:
    """List the keys that the journal says were replaced before ``current``, even those that this computer never had."""
    identifiers = []
    for values, _at in connection.execute(_KEY_CHANGES).fetchall():
        identifier = bytes.fromhex(json.loads(values)[FORMER_KEY])
        # After an accepted plain copy, newer keys may follow. Refusing them would split the computers for good.
        if matches_identifier(identifier, current):
            break
        identifiers.append(identifier)
    return identifiers


def was_key_given_up(connection: sqlite3.Connection, identifier: bytes, used_at: str) -> bool:
    """Return whether a journal replaced or removed a key after ``used_at``, the time of a journal entry."""
    changes = connection.execute(_KEY_CHANGES).fetchall()
    return any(
        at >= used_at and matches_identifier(identifier, bytes.fromhex(json.loads(values)[FORMER_KEY]))
        for values, at in changes
    )


def _get_history_file(file: Path) -> Path:
    return versions_root() / f"{hash_path(file)}.keys"


def _read_history(file: Path) -> list[bytes]:
    with suppress(OSError, ValueError, TypeError):
        return [bytes.fromhex(text) for text in json.loads(_get_history_file(file).read_bytes())]
    return []

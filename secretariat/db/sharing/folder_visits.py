"""Count this computer's visits in a shared folder, to tell that folder from a copy at the same path.

Only this computer writes its count, so synchronisation never lowers it. A copy keeps the count of the day it was made.

See docs/design/sharing.md#shared-folders.
"""

from __future__ import annotations

from pathlib import Path

from secretariat.core.atomic_write import write_atomically
from secretariat.core.encryption import KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.db.raw_sqlite import read_file_key

_MAX_SIZE = 256


def read_visit_count(notes_folder: Path, computer_id: str) -> int | None:
    """Return the count that a computer left in a folder: 0 if it left none, None if it cannot be read."""
    try:
        with _get_count_file(notes_folder, computer_id).open("rb") as stream:
            return int(decrypt_bytes(stream.read(_MAX_SIZE)))
    except FileNotFoundError:
        return 0
    except (OSError, ValueError, KeyRequiredError):
        return None


def write_visit_count(notes_folder: Path, computer_id: str, count: int, local_file: Path) -> None:
    """Write a count atomically, under the key of the local file. Raises ``InfrastructureError``."""
    with write_atomically(_get_count_file(notes_folder, computer_id)) as partial:
        partial.write_bytes(encrypt_bytes(str(count).encode(), read_file_key(local_file)))


def _get_count_file(notes_folder: Path, computer_id: str) -> Path:
    return notes_folder / f"{computer_id}.visits"

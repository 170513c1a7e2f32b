"""Read and write the notes that say who now works without a shared folder (docs/design/sharing.md#shared-folders).

They are not work notes, which the next writer deletes: everybody must find them, however late she comes.
"""

from __future__ import annotations

import json
from pathlib import Path

from secretariat.core.atomic_write import write_atomically
from secretariat.core.encryption import KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.db.key_history import read_expected_identifier
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.sharing.work_notes import clean_author_name

_SUFFIX = ".left"
_MAX_SIZE = 4_096
_READING_ERRORS = (OSError, ValueError, TypeError, KeyRequiredError)


class DepartureNote(Struct, frozen=True, kw_only=True):
    """The note of a computer that has stopped sharing. ``key`` differs each time that it stops."""

    computer_id: str
    key: str
    name: str

    @property
    def headline(self) -> str:
        return _("{name} now works without this shared folder.", name=self.name)

    @property
    def advice(self) -> str:
        return _("You no longer see each other’s changes. Agree on who keeps the association’s records.")


def read_departure_notes(notes_folder: Path) -> list[DepartureNote]:
    """Return the notes that are complete, and under a key that this computer has."""
    notes = []
    for file in sorted(notes_folder.glob(f"*{_SUFFIX}")):
        with suppress_and_log("a departure note cannot be read", *_READING_ERRORS):
            key, name = json.loads(decrypt_bytes(_read_content(file)))
            notes.append(DepartureNote(computer_id=file.stem, key=str(key), name=clean_author_name(str(name))))
    return notes


def write_departure_note(notes_folder: Path, note: DepartureNote, local_file: Path) -> None:
    """Write a note atomically, under the key of the local file. Raises ``InfrastructureError``."""
    content = json.dumps([note.key, clean_author_name(note.name)]).encode()
    with write_atomically(_get_note_file(notes_folder, note.computer_id)) as partial:
        partial.write_bytes(encrypt_bytes(content, read_file_key(local_file)))


def remove_departure_note(notes_folder: Path, computer_id: str) -> None:
    _get_note_file(notes_folder, computer_id).unlink(missing_ok=True)


def reencrypt_departure_notes(notes_folder: Path, local_file: Path) -> None:
    """Put under the key of the local file the notes that were left before it had that key."""
    identifier = read_expected_identifier(local_file)
    for note in read_departure_notes(notes_folder):
        if not _read_content(_get_note_file(notes_folder, note.computer_id)).startswith(identifier):
            write_departure_note(notes_folder, note, local_file)


def _get_note_file(notes_folder: Path, computer_id: str) -> Path:
    return notes_folder / f"{computer_id}{_SUFFIX}"


def _read_content(file: Path) -> bytes:
    with file.open("rb") as stream:
        return stream.read(_MAX_SIZE)

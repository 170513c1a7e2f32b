"""Read and write the notes that say who is working on a shared association (docs/design/sharing.md#shared-folders)."""

from __future__ import annotations

import json
from dataclasses import asdict
from datetime import UTC, datetime
from pathlib import Path

from secretariat.core.atomic_write import write_atomically
from secretariat.core.clock import read_system_time
from secretariat.core.encryption import KeyRequiredError, decrypt_bytes, encrypt_bytes
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.file_names import safe_file_name
from secretariat.core.structs import Struct
from secretariat.db.file_lineage_check import JournalEntryKey
from secretariat.db.key_history import read_expected_identifier
from secretariat.db.raw_sqlite import read_file_key

_MAX_NOTE_SIZE = 4_096
_MAX_NAME_LENGTH = 80
_SERVER = "server"  # the workstation of the note that announces a move; its name is the server's
_MANY_TAKEOVERS = 1_000  # the note that announces a move outranks the others


class WorkNote(Struct, frozen=True, kw_only=True):
    """Say that someone is working or, with ``last_entry``, that she finished with this journal entry.

    Attributes:
        takeovers: One more than in the notes that this one overrides.
    """

    workstation: str
    name: str
    since: datetime
    takeovers: int = 0
    last_entry: JournalEntryKey | None = None

    @property
    def is_working(self) -> bool:
        return self.last_entry is None

    @property
    def is_move(self) -> bool:
        """Return whether this note says that the association was moved to the server that it names."""
        return self.workstation == _SERVER

    @property
    def rank(self) -> tuple[int, datetime, str]:
        """Order simultaneous notes in the same way on every computer; the lowest may write."""
        return -self.takeovers, self.since, self.workstation


def get_notes_folder(shared_file: Path) -> Path:
    """Return the folder of the notes, whose presence marks a file as a shared copy."""
    return shared_file.with_name(f"{shared_file.stem} (partage)")


def build_move_note(server: str) -> WorkNote:
    """Build the note that stops everybody because the association is now on a server."""
    return WorkNote(workstation=_SERVER, name=server, since=read_system_time(), takeovers=_MANY_TAKEOVERS)


def read_work_notes(folder: Path, local_file: Path) -> dict[Path, WorkNote | None]:
    """Read the notes that are complete; None stands for one under a key that this computer lacks."""
    notes: dict[Path, WorkNote | None] = {}
    for file in folder.glob("*.json"):
        with suppress_and_log("a work note cannot be read", OSError, ValueError, TypeError, LookupError, OverflowError):
            try:
                with file.open("rb") as stream:
                    content = stream.read(_MAX_NOTE_SIZE)
                values = json.loads(decrypt_bytes(content))
            except KeyRequiredError:
                notes[file] = None
                continue

            is_move = values["workstation"] == _SERVER
            if is_move and not content.startswith(read_expected_identifier(local_file)):
                continue  # anybody could send the others to a server of her own

            notes[file] = WorkNote(
                workstation=str(values["workstation"]),
                name=clean_author_name(str(values["name"])),
                since=datetime.fromisoformat(values["since"]).astimezone(UTC),
                takeovers=int(values["takeovers"]),
                last_entry=JournalEntryKey.from_json(values["last_entry"]),
            )
    return notes


def write_work_note(folder: Path, note: WorkNote, local_file: Path) -> None:
    """Write a note atomically, under the key of the local file. Raises ``InfrastructureError``."""
    content = json.dumps(asdict(note), default=datetime.isoformat).encode()
    with write_atomically(folder / get_note_file_name(note.workstation)) as partial:
        partial.write_bytes(encrypt_bytes(content, read_file_key(local_file)))


def clean_author_name(name: str) -> str:
    """Put the name of a note's author on one line, and limit its length."""
    return " ".join(name.split())[:_MAX_NAME_LENGTH]


def get_note_file_name(workstation: str) -> str:
    return safe_file_name(f"{workstation}.json")

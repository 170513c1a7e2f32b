"""Copy an association's file from and to a shared folder, where SQLite never opens the shared copy.

See docs/design/sharing.md#shared-folders.
"""

from __future__ import annotations

import logging
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from uuid import uuid4

from secretariat.core.atomic_write import replace_file
from secretariat.core.file_names import ensure_folder
from secretariat.core.tempfiles import register_temp_path
from secretariat.core.user_dirs import shared_root
from secretariat.db.backups.verified_copy import copy_database, is_intact
from secretariat.db.engines import create_private_file
from secretariat.db.errors import DamagedFileError
from secretariat.db.file_lineage_check import JournalEntryKey, read_last_entry_key
from secretariat.db.raw_sqlite import raw_connection

logger = logging.getLogger(__name__)

NO_FILE_SIGNATURE = ""


@contextmanager
def download_copy(shared_file: Path, folder: Path | None = None) -> Iterator[Path | None]:
    """Yield a verified temporary copy in a local folder, or None if the file is absent, incomplete or damaged."""
    copy = register_temp_path(ensure_folder(folder or shared_root()) / f"{uuid4().hex}.partial")
    try:
        create_private_file(copy)
        try:
            shutil.copyfile(shared_file, copy)
            with raw_connection(copy) as connection:
                is_sound = read_last_entry_key(connection) is not None and is_intact(copy)
        except (FileNotFoundError, sqlite3.DatabaseError, DamagedFileError):
            logger.info("a shared copy is absent or damaged", exc_info=True)
            is_sound = False
        yield copy if is_sound else None
    finally:
        for ending in ("", "-wal", "-shm"):
            Path(f"{copy}{ending}").unlink(missing_ok=True)


def upload_copy(
    local_file: Path, shared_file: Path, expected_signature: str
) -> tuple[str, JournalEntryKey | None] | None:
    """Replace the shared copy atomically, and return its signature and last entry; None if it changed meanwhile."""
    staged = register_temp_path(shared_file.with_name(f"~{uuid4().hex}.tmp"))  # a name that is not synchronised
    try:
        copy_database(local_file, staged)
        with suppress(OSError):  # a stick has no permissions
            staged.chmod(shared_file.parent.stat().st_mode & 0o666)
        with raw_connection(staged) as connection:
            published = read_copy_signature(staged), read_last_entry_key(connection)
        # Nothing locks the folder, so a colleague's version may have arrived during the copying.
        if read_copy_signature(shared_file) != expected_signature:
            return None
        replace_file(staged, shared_file)
        return published
    finally:
        with suppress(OSError):
            staged.unlink(missing_ok=True)


def read_copy_signature(file: Path) -> str:
    """Return a text that changes when a file is replaced, or ``NO_FILE_SIGNATURE``."""
    try:
        stat = file.stat()
    except FileNotFoundError:
        return NO_FILE_SIGNATURE
    return f"{stat.st_size} {stat.st_mtime_ns}"


def describe_copy(file: Path) -> str:
    """Return the name and the signature of a conflicted copy, by which it is recognised once examined."""
    return f"{file.name} {read_copy_signature(file)}"

"""Keep the other versions of an association on this computer, and the list of their acknowledged actions.

``missing_actions`` reports what the current file lacks of them. See docs/design/sharing.md#missing-actions.
"""

from __future__ import annotations

import glob
import os
import re
import sqlite3
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from secretariat.core.atomic_write import build_write_error
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.file_names import ensure_folder
from secretariat.core.user_dirs import versions_root
from secretariat.db.engines import SUFFIX
from secretariat.db.file_lineage_check import (
    JournalEntryKey,
    has_journal_entry,
    hash_name,
    read_association_identity,
    read_last_entry_key,
)
from secretariat.db.raw_sqlite import raw_connection, read_file_key

OTHER_COMPUTER_PREFIX = "autre-ordinateur-"  # starts the origin of a backup that another computer left in the mirror
BEFORE_UPGRADE_ENDING = r"-avant-00\d\d(-\d+)?"  # versions up to 1.1.0 left a copy beside the file that they upgraded
_SET_ASIDE_NAME = re.compile(rf".+(-(avant-restauration|abîmé)-.*|{BEFORE_UPGRADE_ENDING})")
_ACKNOWLEDGED_FILE = "acknowledged.txt"
_MAX_ORIGIN_LENGTH = 80


def find_versions_folder(file: Path) -> Path:
    """Return the folder, which may not exist, for a file's association. Raises ``sqlite3.Error`` if unreadable."""
    return versions_root() / read_association_identity(file)


def find_version_file(folder: Path, last: JournalEntryKey | None) -> Path | None:
    """Return the kept version that ends with this journal entry, if any."""
    return next(folder.glob(f"{hash_name(last)}*{SUFFIX}"), None)


def keep_version(version: Path, current: Path, *, origin: str = "") -> None:
    """Store a verified copy of ``version``, once per last journal entry, as another version of ``current``.

    Call it before replacing a file; a version whose actions are all in the current file is never reported. ``origin``
    is the name under which the user knows the version. Raises ``InfrastructureError`` if it was not stored.
    """
    from secretariat.db.backups.verified_copy import copy_database_under_key, translate_copy_error

    try:
        with raw_connection(version) as connection:
            last = read_last_entry_key(connection)
        folder = ensure_folder(find_versions_folder(current))
    except sqlite3.Error as error:
        raise translate_copy_error(error, version, version) from error

    if find_version_file(folder, last) is None:
        name = f"{hash_name(last)}-{origin[:_MAX_ORIGIN_LENGTH]}" if origin else hash_name(last)
        target = folder / f"{name}{SUFFIX}"
        copy_database_under_key(version, target, read_file_key(current) or read_file_key(version))


def get_version_origin(version_file: Path) -> str:
    """Return the ``origin`` that :func:`keep_version` wrote in the name of a kept version; empty if it had none."""
    _hash, _dash, origin = version_file.stem.partition("-")
    return origin


def list_conflicted_copies(file: Path) -> list[Path]:
    """Return the files beside a file whose names add to its name, as those of synchronisation programs do."""
    copies = file.parent.glob(f"{glob.escape(file.stem)}?*{SUFFIX}")
    return sorted(copy for copy in copies if not _SET_ASIDE_NAME.fullmatch(copy.stem))


def is_named_as_conflict(file: Path) -> bool:
    """Return whether a file's name says that it is a conflicted copy. OneDrive's names do not."""
    return re.search(r"conflic?t", file.stem, re.IGNORECASE) is not None


def is_entry_kept(current: Path, entry: JournalEntryKey) -> bool:
    """Return whether one of the kept versions of a file holds this journal entry."""
    for version in list_version_files(current):
        with suppress(sqlite3.Error, KeyRequiredError), raw_connection(version) as connection:
            if has_journal_entry(connection, entry):
                return True
    return False


def list_version_files(current: Path) -> list[Path]:
    """Return the kept versions of a file's association, whether or not they differ from it."""
    return sorted(find_versions_folder(current).glob(f"*{SUFFIX}"))


def acknowledge_entries(folder: Path, keys: Iterable[JournalEntryKey]) -> None:
    """Record durably that the user knows these entries are missing. Raises ``InfrastructureError``."""
    if text := "".join(f"\n{hash_name(key)}" for key in keys):
        file = ensure_folder(folder) / _ACKNOWLEDGED_FILE
        try:
            with file.open("a", encoding="ascii") as stream:
                stream.write(text)
                stream.flush()
                os.fsync(stream.fileno())
        except OSError as error:
            raise build_write_error(error, file) from error


def read_acknowledged(folder: Path) -> set[str]:
    """Return the hashed keys of the entries whose absence the user knows about."""
    with suppress(OSError):
        return set((folder / _ACKNOWLEDGED_FILE).read_text(encoding="ascii", errors="replace").split())
    return set()

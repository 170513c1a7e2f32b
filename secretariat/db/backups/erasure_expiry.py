"""Delete, a year after an erasure, the automatic copies that are older than it. See docs/design/sharing.md#erasure."""

from __future__ import annotations

import re
import sqlite3
from datetime import UTC, datetime, timedelta
from pathlib import Path

from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import SecretariatError
from secretariat.db.backups.backup import (
    BACKUP_TIME_FORMAT,
    Backup,
    BackupSource,
    delete_backup,
    find_backup_folder,
    is_kept_since_upgrade,
    list_folder_backups,
    list_latest_backups,
    list_set_aside_files,
    list_source_paths,
)
from secretariat.db.backups.backup_mirror import find_mirror_folder
from secretariat.db.backups.verified_copy import is_intact
from secretariat.db.erasure_entries import ErasureEntry, read_erasure_entries
from secretariat.db.file_lineage_check import (
    JournalEntryKey,
    may_hold_association,
    read_association_identity,
    read_last_entry_key,
)
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.sharing.kept_versions import BEFORE_UPGRADE_ENDING

_DELAY = timedelta(days=365)
_STAMP_LENGTH = len("2027-01-31_12-00-00")
_ERRORS = (OSError, ValueError, sqlite3.Error, SecretariatError)


def delete_copies_of_erased_data(source: BackupSource, now: datetime) -> None:
    """Delete the automatic backups, here and in the mirror, and the set-aside files that an erasure has outdated.

    A folder loses nothing until it has an intact backup made since the erasure. What cannot be deleted now, such as an
    open file, is left for the next time.
    """
    local_folder = find_backup_folder(source)
    backups = {folder: list_folder_backups(folder) for folder in (local_folder, find_mirror_folder(source)) if folder}
    set_aside = _date_set_aside_files(source) if isinstance(source, Path) else {}

    times = [backup.created_at for listed in backups.values() for backup in listed if not backup.is_manual]
    oldest = min([*times, *set_aside.values()], default=now)
    if now - oldest < _DELAY or (erasure := _find_last_due_erasure(local_folder, now)) is None:
        return

    for folder, listed in backups.items():
        older = [backup for backup in listed if not backup.is_manual and _is_older(backup, erasure)]
        outdated = [backup for backup in older if not is_kept_since_upgrade(backup, listed)]
        files = []
        if folder == local_folder and isinstance(source, Path):
            files = [file for file, at in set_aside.items() if _is_outdated(file, at, source, erasure)]
        if not (outdated or files) or not _has_newer_backup(listed, erasure):
            continue

        for backup in outdated:
            delete_backup(backup)
        for file in files:
            with suppress_and_log("a set-aside file was not deleted", OSError):
                for ending in ("", "-wal", "-shm"):
                    Path(f"{file}{ending}").unlink(missing_ok=True)


def _find_last_due_erasure(folder: Path, now: datetime) -> ErasureEntry | None:
    """Return the last erasure that is a year old, even in a history that a restore gave up."""
    erasures = []
    for backup in list_latest_backups(folder):
        with suppress_and_log("the erasures of a backup were not read", *_ERRORS), raw_connection(backup.path) as copy:
            erasures += [entry for entry in read_erasure_entries(copy) if now - entry.erased_at >= _DELAY]
    return max(erasures, key=lambda entry: entry.erased_at, default=None)


def _precedes(last: JournalEntryKey, erasure: ErasureEntry) -> bool:
    return (last.at, last.id) < (erasure.origin.at, erasure.origin.id)


def _is_older(backup: Backup, erasure: ErasureEntry) -> bool:
    return _precedes(backup.last, erasure) if backup.last else backup.created_at < erasure.erased_at


def _has_newer_backup(backups: list[Backup], erasure: ErasureEntry) -> bool:
    for backup in backups:
        with suppress_and_log("a backup could not be checked", *_ERRORS):
            if backup.is_verified and not _is_older(backup, erasure) and is_intact(backup.path):
                return True
    return False


def _date_set_aside_files(file: Path) -> dict[Path, datetime]:
    """Return when each file was set aside. One that was renamed is the user's."""
    times = {}
    for path in list_set_aside_files(file):
        with suppress_and_log("a set-aside file has no date", ValueError, OSError):
            if re.search(f"{BEFORE_UPGRADE_ENDING}$", path.stem):
                times[path] = datetime.fromtimestamp(path.stat().st_mtime, UTC)
            else:
                times[path] = datetime.strptime(path.stem[-_STAMP_LENGTH:], BACKUP_TIME_FORMAT).astimezone(UTC)
    return times


def _is_outdated(copy: Path, set_aside_at: datetime, file: Path, erasure: ErasureEntry) -> bool:
    """Return whether a set-aside file is older than an erasure, and nobody went back to work in it."""
    if str(copy) in list_source_paths(find_backup_folder(file)):
        return False
    if not may_hold_association(copy, read_association_identity(file)):
        return False

    with suppress_and_log("a set-aside file cannot be read", *_ERRORS):
        with raw_connection(copy, mode="ro&immutable=1") as connection:
            last = read_last_entry_key(connection)
        return last is not None and _precedes(last, erasure)
    return set_aside_at < erasure.erased_at

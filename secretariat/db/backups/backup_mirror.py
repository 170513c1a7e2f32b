"""Mirror backups to a USB stick, another disk, or a network or synchronised folder whenever it is available.

A mirror is known by the association's subfolder, not by its path: Windows gives one letter to every stick. Only
:func:`set_backup_mirror` creates that subfolder.
"""

from __future__ import annotations

import errno
import logging
import os
import shutil
import sqlite3
from dataclasses import replace
from datetime import datetime
from pathlib import Path

from secretariat.core.encryption import EncryptionKey, KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.file_names import ensure_folder
from secretariat.core.i18n import N_
from secretariat.core.lock_preserving_file_reads import read_encrypted_header
from secretariat.core.unsafe_locations import is_on_same_disk, is_synchronised
from secretariat.core.user_dirs import backups_root
from secretariat.db.backups.backup import (
    Backup,
    BackupSource,
    delete_backup,
    find_backup_folder,
    find_source_folder,
    list_backups,
    list_folder_backups,
    mark_backup_on_damage,
    read_backup,
    read_backup_folder_info,
    update_backup_folder_info,
    write_backup,
)
from secretariat.db.backups.server_key import find_server_key
from secretariat.db.backups.verified_copy import is_intact
from secretariat.db.key_history import was_key_given_up
from secretariat.db.raw_sqlite import raw_connection, read_file_key

logger = logging.getLogger(__name__)


_MIRROR_FAILED = N_("The backup is made on this computer, but not in “{place}”. {reason}")

# Keys in the information of the local backup folder.
_MIRROR = "elsewhere"  # its path; empty if the user chose to have none, and absent until she decides
_FORMER_MIRRORS = "former_mirrors"
_LAST_MIRRORED = "served"  # when the last backup copied there was made; empty if there is none yet
_IS_WITHHELD = "withheld"  # not empty if the last backup was not copied there, being plain among protected ones

_KIND = "kind"  # in the information of the mirror's subfolder: where it was when it was chosen
_ON_DISK = "disk"
_ONLINE = "online"


def get_backup_mirror(file: BackupSource) -> Path | None:
    """Return the mirror folder configured for a database file, even if it is unavailable; None if unset."""
    path = read_backup_folder_info(find_backup_folder(file)).get(_MIRROR)
    return Path(path) if path else None


def set_backup_mirror(file: BackupSource, folder: Path | None) -> None:
    """Set the folder that backups are mirrored to, and create the association's subfolder; None turns mirroring off.

    Raises ``InfrastructureError`` if it cannot be written, and ``UserError`` if only protected backups may go there.
    """
    if folder is not None:
        if find_source_folder(folder.parent, file) == folder:  # she chose the subfolder itself
            folder = folder.parent
        subfolder = find_source_folder(folder, file)
        if not are_backups_protected(file) and _holds_protected_backups(subfolder, file):
            raise UserError(
                N_("This folder holds backups protected by a password, and yours are not. Choose another folder.")
            )
        update_backup_folder_info(
            ensure_folder(subfolder), **{_KIND: _ONLINE if is_synchronised(subfolder) else _ON_DISK}
        )

    former = [str(mirror) for mirror in list_known_mirrors(file) if mirror != folder]
    values: dict[str, str | list[str]] = {_MIRROR: str(folder or ""), _FORMER_MIRRORS: former}
    update_backup_folder_info(find_backup_folder(file), **values, **{_LAST_MIRRORED: "", _IS_WITHHELD: ""})


def are_backups_protected(file: BackupSource) -> bool:
    """Return whether the next backups are encrypted, even if their key has not been given yet."""
    try:
        return _find_backup_key(file) is not None
    except KeyRequiredError:
        return True


def _find_backup_key(file: BackupSource) -> EncryptionKey | None:
    return read_file_key(file) if isinstance(file, Path) else find_server_key(file)


def _holds_protected_backups(folder: Path, file: BackupSource) -> bool:
    """Return whether a folder has encrypted backups, other than those from before the user removed that protection."""
    headers = [(backup, read_encrypted_header(backup.path)) for backup in list_folder_backups(folder)]
    protected = [(header, backup.last.at if backup.last else "") for backup, header in headers if header]
    if not protected:
        return False

    # The journal of a server is read in its last backup.
    journal = file if isinstance(file, Path) else next((backup.path for backup in list_backups(file)), None)
    if journal is None or read_encrypted_header(journal):
        return True
    with raw_connection(journal) as connection:
        return not all(was_key_given_up(connection, header, used_at) for header, used_at in protected)


def is_mirror_withheld(file: BackupSource) -> bool:
    """Return whether the last backup was kept out of the mirror, because it is plain and those there are not."""
    return bool(read_backup_folder_info(find_backup_folder(file)).get(_IS_WITHHELD))


def list_known_mirrors(file: BackupSource) -> list[Path]:
    """List the current mirror and the former ones, whose backups stay where they are."""
    info = read_backup_folder_info(find_backup_folder(file))
    return [Path(path) for path in (info.get(_MIRROR), *info.get(_FORMER_MIRRORS, ())) if path]


def list_known_mirror_backups(file: BackupSource) -> list[Backup]:
    """List the backups in the current and former mirrors that are available."""
    available = [mirror for mirror in list_known_mirrors(file) if os.path.isdir(mirror)]
    return [backup for mirror in available for backup in list_folder_backups(find_source_folder(mirror, file))]


def list_former_mirrors(file: BackupSource) -> list[Path]:
    """List the former mirrors that may still hold backups, such as an unplugged stick."""

    def may_hold_backups(mirror: Path) -> bool:
        subfolder = find_source_folder(mirror, file)
        if os.path.isdir(subfolder):
            return bool(list_folder_backups(subfolder))
        # Elsewhere, another stick may have taken the letter of the one that has them.
        if is_synchronised(subfolder):
            return not os.path.isdir(mirror.parent)
        return not is_on_same_disk(subfolder, backups_root())

    current = get_backup_mirror(file)
    return [mirror for mirror in list_known_mirrors(file) if mirror != current and may_hold_backups(mirror)]


def is_mirror_decided(file: BackupSource) -> bool:
    """Return whether the user has chosen a mirror on this computer, or has chosen to have none."""
    return _MIRROR in read_backup_folder_info(find_backup_folder(file))


def resume_cloud_mirror(file: Path, backup: Path) -> None:
    """Go on mirroring to the synchronised folder from which a file was just recovered, unless already decided.

    A stick's folder that somebody copied into OneDrive was never chosen there, and is not taken.
    """
    folder = find_backup_folder(file)
    update_backup_folder_info(folder, file=str(file))
    was_chosen_online = is_synchronised(backup) and read_backup_folder_info(backup.parent).get(_KIND) != _ON_DISK
    if was_chosen_online and not is_mirror_decided(file):
        made_at = read_backup(backup).created_at
        update_backup_folder_info(folder, **{_MIRROR: str(backup.parent.parent), _LAST_MIRRORED: made_at.isoformat()})


def record_mirror_info(file: BackupSource, key: str, value: str) -> None:
    """Store in the mirror, for a new computer, the association's ``name`` or that of its ``shared`` copy."""
    folder = find_mirror_folder(file)
    if folder is not None and read_backup_folder_info(folder).get(key, "") != value:
        with suppress_and_log("the mirror's metadata could not be written", InfrastructureError):
            update_backup_folder_info(folder, **{key: value})


def list_mirrored_backups(file: BackupSource) -> list[Backup]:
    """List the backups in the mirror, newest first; empty while the mirror is unavailable."""
    folder = find_mirror_folder(file)
    return list_folder_backups(folder) if folder is not None else []


def sync_backup_mirror(file: BackupSource) -> Backup | None:
    """Copy the newest intact backup to the mirror and return the copy.

    Returns None if the mirror is up to date or unavailable, or if the copy would lie in clear among protected backups.
    Raises ``InfrastructureError`` if the copy fails.
    """
    folder = find_mirror_folder(file)
    newest = next((backup for backup in list_backups(file) if backup.is_verified), None)
    if folder is None or newest is None:
        return None

    target = folder / newest.path.name
    if target.exists():
        existing = read_backup(target)
        if existing.last == newest.last and not existing.is_damaged:
            return None

    try:
        key = _find_backup_key(file)
        is_withheld = key is None and _holds_protected_backups(folder, file)
        update_backup_folder_info(find_backup_folder(file), **{_IS_WITHHELD: "yes" if is_withheld else ""})
        if is_withheld:
            return None
        with mark_backup_on_damage(newest.path):
            mirrored = _write_making_room(newest, target, key)
    except KeyRequiredError:
        return None  # made under a former key, or the server's was not given; the next backup is mirrored
    except InfrastructureError as error:
        raise InfrastructureError(_MIRROR_FAILED, place=folder.parent.name or folder.parent, reason=error) from error

    update_backup_folder_info(find_backup_folder(file), **{_LAST_MIRRORED: mirrored.created_at.isoformat()})
    logger.info("copied the backup to its second folder")
    return mirrored


def _write_making_room(backup: Backup, target: Path, key: EncryptionKey | None) -> Backup:
    """Copy a local backup to the mirror, deleting the oldest backups there while its disk is full."""
    expendable = None
    while True:
        try:
            return write_backup(backup.path, replace(backup, path=target), key)
        except InfrastructureError as error:
            free = _read_free_space(target.parent)
            if free is None or not (_is_disk_full(error) or free < backup.size):
                raise
            if expendable is None:
                expendable = _list_expendable_backups(target, local_folder=backup.path.parent)
            if not expendable or free + sum(old.size for old in expendable) < backup.size:  # it would be in vain
                raise
            logger.info("deleting the oldest backup of a full disk")
            delete_backup(expendable.pop(0))


def _read_free_space(folder: Path) -> int | None:
    try:
        return shutil.disk_usage(folder).free
    except OSError:  # unplugged meanwhile
        return None


def _is_disk_full(error: InfrastructureError) -> bool:
    """Return whether a write failed for lack of space or, on a network drive, of quota."""
    cause = error.__cause__
    if isinstance(cause, OSError):
        return cause.errno in (errno.ENOSPC, getattr(errno, "EDQUOT", errno.ENOSPC))
    return getattr(cause, "sqlite_errorname", "") == "SQLITE_FULL"


def _list_expendable_backups(target: Path, local_folder: Path) -> list[Backup]:
    """List the backups that a full mirror may lose, in that order: never its last intact one.

    Damaged ones come first, and manual ones last, if this computer still has them.
    """
    backups = list_folder_backups(target.parent)
    for backup in backups:
        with suppress_and_log("a backup could not be checked", sqlite3.Error, KeyRequiredError):
            if backup.is_verified and is_intact(backup.path):
                backups.remove(backup)
                break
    else:
        backups = [backup for backup in backups if backup.is_damaged]

    expendable = [
        backup for backup in reversed(backups) if not backup.is_manual or (local_folder / backup.path.name).exists()
    ]
    return sorted(expendable, key=lambda backup: (not backup.is_damaged, backup.is_manual))


def get_last_mirrored_time(file: BackupSource) -> datetime | None:
    """Return the creation time of the last mirrored backup, even while the mirror is unavailable."""
    timestamp = read_backup_folder_info(find_backup_folder(file)).get(_LAST_MIRRORED)
    return datetime.fromisoformat(timestamp) if timestamp else None


def find_mirror_folder(file: BackupSource) -> Path | None:
    """Return the association's subfolder in the mirror; None if none was chosen, or the disk there lacks it."""
    mirror = get_backup_mirror(file)
    if mirror is None or not os.path.isdir(mirror):
        return None
    folder = find_source_folder(mirror, file)
    return folder if os.path.isdir(folder) else None

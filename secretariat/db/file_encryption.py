"""Encrypt a file, change its key or remove it, and bring its older copies under the same key.

See docs/design/sharing.md#encryption.
"""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import sqlite3
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path
from uuid import uuid4

from sqlalchemy import insert

from secretariat.core.atomic_write import build_write_error, replace_file
from secretariat.core.encryption import EncryptionKey, KeyRequiredError, find_key
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError, SecretariatError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.core.tempfiles import register_temp_path
from secretariat.core.unsafe_locations import detect_location_risk
from secretariat.core.user_dirs import cache_folder
from secretariat.db.backups.backup import (
    Backup,
    find_backup_folder,
    list_backups,
    list_set_aside_files,
    read_backup_folder_info,
    update_backup_folder_info,
)
from secretariat.db.backups.backup_mirror import list_known_mirror_backups
from secretariat.db.backups.verified_copy import copy_database_under_key, is_intact, translate_copy_error
from secretariat.db.change_journal import journal_entry
from secretariat.db.checksum import write_checksum
from secretariat.db.engines import create_sqlite_engine
from secretariat.db.error_translation import translating_database_errors
from secretariat.db.file_checks import check_database_file, check_file_not_open
from secretariat.db.file_lineage_check import (
    JournalEntryKey,
    are_different_associations,
    has_journal_entry,
    read_last_entry_key,
)
from secretariat.db.journal_actions import KEY_CHANGED_MESSAGE, PROTECTED_MESSAGE, UNPROTECTED_MESSAGE
from secretariat.db.key_history import FORMER_KEY, read_expected_identifier, remember_file_key, weakens_protection
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.sharing.kept_versions import list_conflicted_copies, list_version_files
from secretariat.db.sharing.seen_actions import rewrite_action_details
from secretariat.db.sharing.writer_note import check_no_other_writer

KEY_MESSAGES = (PROTECTED_MESSAGE, KEY_CHANGED_MESSAGE, UNPROTECTED_MESSAGE)
ONLINE_VERSIONS_WARNING = N_(
    "OneDrive and similar services keep earlier versions, which stay readable. Delete them from the online history "
    "and recycle bin."
)
_LEFT_UNDER = "left_under"  # in the backup folder's information: the key that older backups were not put under
_OPEN_ELSEWHERE = N_("“{name}” is open in another window. Close it there, then try again.")


def change_file_key(file: Path, key: EncryptionKey | None, *, now: datetime, actor: str, workstation: str) -> None:
    """Put a closed file under ``key``, or decrypt it for None, and record that in its history.

    One rename replaces the file, so an error or a crash leaves it either unchanged or complete. Raises
    ``KeyRequiredError``, or ``InfrastructureError`` if the file is open or damaged, or the disk is full.
    """
    check_no_other_writer(file)
    check_database_file(file)
    if key != read_file_key(file):
        remember_file_key(file)
        rewrite_under_key(file, key, now=now, actor=actor, workstation=workstation)
        remember_file_key(file)


def confirm_file_protection(file: Path, *, now: datetime, actor: str, workstation: str) -> None:
    """Ask what to do if a closed file is less protected than this computer left it, then remember its key."""
    if not os.path.isfile(file) or file.is_relative_to(cache_folder()):
        return

    if weakens_protection(file, file):
        check_database_file(file)  # a file that lost its first bytes is damaged, not plain
        question = ActionQuestion(
            title=_("The file has lost its protection"),
            text=_(
                "“{name}” was replaced by a copy that can be read without the current key. If no colleague did this,"
                " restore a backup and check who has access to its folder.",
                name=file.name,
            ),
            proposed=_("Protect it again"),
            alternative=_("Open it as it is"),
        )
        if not chooses_alternative(question):
            check_no_other_writer(file)
            key = find_key(read_expected_identifier(file))
            rewrite_under_key(file, key, now=now, actor=actor, workstation=workstation)

    with contextlib.suppress(KeyRequiredError):  # a key that the user has not given may be anybody's
        read_file_key(file)
        remember_file_key(file)


def rewrite_under_key(file: Path, key: EncryptionKey | None, *, now: datetime, actor: str, workstation: str) -> None:
    """Rewrite a sound, closed file under ``key``, with a line in its history even if it had that key already."""
    old_key = read_file_key(file)
    message = PROTECTED_MESSAGE
    values = {}
    if old_key is not None and old_key != key:
        message = UNPROTECTED_MESSAGE if key is None else KEY_CHANGED_MESSAGE
        values[FORMER_KEY] = old_key.identifier.hex()

    entry = insert(journal_entry).values(
        at=now,
        actor=actor,
        seat=workstation,
        kind="do",
        message=message,
        message_values=json.dumps(values),
        is_undoable=False,
    )

    with _rewrite(file.resolve(), key, is_checked=True) as staged:
        engine = create_sqlite_engine(staged)
        try:
            writing_engine = engine.execution_options(secretariat_write=True)
            with translating_database_errors(str(file)), writing_engine.begin() as connection:
                connection.execute(entry)
        finally:
            engine.dispose()
        # A full disk would leave the entry in the WAL, which is not renamed.
        if write_checksum(staged) is None or Path(f"{staged}-wal").exists() or not is_intact(staged):
            raise InfrastructureError(N_("The disk is full. Free some space, then try again: nothing was lost."))

    with raw_connection(file, mode="rw") as last_reader:  # closed last, it removes the WAL that readers leave behind
        read_last_entry_key(last_reader)
        rewrite_action_details(file)


def list_outdated_copies(file: Path) -> list[Path]:
    """List the backups and other copies of a file that are not under its key, except those whose key is unknown."""
    key = read_file_key(file)
    outdated = []
    backups = [backup.path for backup in (*list_backups(file), *list_known_mirror_backups(file))]
    for copy in dict.fromkeys((*backups, *_iter_neighbouring_copies(file), *list_version_files(file))):
        with contextlib.suppress(KeyRequiredError):
            if read_file_key(copy) != key:
                outdated.append(copy)
    return outdated


def reencrypt_copies(file: Path) -> list[Path]:
    """Put the outdated copies of a file under its key, and return those that were converted.

    A copy that is damaged, open or on a full disk is left as it is, and stays in :func:`list_outdated_copies`.
    """
    key = read_file_key(file)
    converted = []
    for copy in list_outdated_copies(file):
        with suppress_and_log("a copy was not put under the new key", SecretariatError):
            _reencrypt(copy, key)
            converted.append(copy)
    return converted


def reencrypt_kept_versions(file: Path) -> None:
    """Put the kept versions of a protected file under its key. One that cannot be converted is left as it is."""
    key = read_file_key(file)
    if key is None:
        return
    for version in list_version_files(file):
        with suppress_and_log("a kept version was not encrypted", SecretariatError):
            if read_file_key(version) != key:
                _reencrypt(version, key)


def leave_older_backups(file: Path) -> None:
    """Record that the user wants her older backups left as they are, until the file's key changes again."""
    key = read_file_key(file)
    update_backup_folder_info(find_backup_folder(file), **{_LEFT_UNDER: key.identifier.hex() if key else ""})


def protect_mirrored_backups(file: Path, workstation: str) -> None:
    """Put under a protected file's key the backups in its mirrors that are plain or under a former key.

    They come from a stick that was unplugged when the key changed, or from a computer that lacked the key.
    """
    key = read_file_key(file)
    if key is None:
        return
    leaves_own = read_backup_folder_info(find_backup_folder(file)).get(_LEFT_UNDER) == key.identifier.hex()

    for backup in list_known_mirror_backups(file):
        with suppress_and_log("a mirrored backup was not encrypted", SecretariatError, sqlite3.Error):
            if weakens_protection(backup.path, file) and not (leaves_own and _is_own_backup(backup, file, workstation)):
                _reencrypt(backup.path, key)


def _is_own_backup(backup: Backup, file: Path, workstation: str) -> bool:
    with raw_connection(file) as connection:
        return backup.workstation == workstation or has_journal_entry(connection, backup.last)


def _reencrypt(copy: Path, key: EncryptionKey | None) -> None:
    with _rewrite(copy, key, is_checked=False):
        pass  # nothing is added to a copy's history


def _iter_neighbouring_copies(file: Path) -> Iterator[Path]:
    """Yield the files that a restore, a repair or a synchronisation program left beside a file."""
    paths = list_set_aside_files(file)
    if detect_location_risk(file.resolve()):
        paths += list_conflicted_copies(file)
    for path in paths:
        with contextlib.suppress(sqlite3.Error, KeyRequiredError):
            if are_different_associations(file, path):
                continue
        yield path


@contextlib.contextmanager
def _rewrite(file: Path, key: EncryptionKey | None, *, is_checked: bool) -> Iterator[Path]:
    """Yield a verified copy of a closed file under ``key``, which replaces the file if the block succeeds."""
    staged = register_temp_path(file.with_name(f"{file.stem}.{uuid4().hex[:8]}.partial"))
    try:
        last_entry = _read_last_entry(file)
        copy_database_under_key(file, staged, key, is_checked=is_checked)
        yield staged

        shutil.copymode(file, staged)  # preserve colleagues' access rights
        check_file_not_open(file)  # also removes the WAL, which must not be found beside the new file
        if _read_last_entry(file) != last_entry or Path(f"{file}-wal").exists():
            raise InfrastructureError(_OPEN_ELSEWHERE, name=file.name)
        replace_file(staged, file)
    except OSError as error:
        raise build_write_error(error, file) from error
    except sqlite3.Error as error:
        raise translate_copy_error(error, file, file) from error
    finally:
        for ending in ("", "-wal", "-shm"):
            with contextlib.suppress(OSError):
                Path(f"{staged}{ending}").unlink(missing_ok=True)


def _read_last_entry(file: Path) -> JournalEntryKey | None:
    with raw_connection(file) as connection:
        return read_last_entry_key(connection)

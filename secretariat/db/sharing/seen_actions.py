"""Notice that a file lacks actions that this computer saw in it, or that a copy made elsewhere holds.

What is found is kept for ``list_missing_actions``. An entry is logged after its commit, so a crash can only leave the
log behind the file. See docs/design/sharing.md#missing-actions.
"""

from __future__ import annotations

import logging
import os
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path

from secretariat.core.atomic_write import replace_file
from secretariat.core.encryption import EncryptionKey, KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import SecretariatError
from secretariat.core.user_dirs import cache_folder
from secretariat.db.action_log import (
    LOST_SUFFIX,
    SEEN_SUFFIX,
    LoggedAction,
    append_to_log,
    read_log,
    rewrite_log,
    write_log,
)
from secretariat.db.engines import is_server
from secretariat.db.file_lineage_check import (
    JournalEntryKey,
    has_journal_entry,
    hash_name,
    hash_path,
    read_first_entry_key,
    read_last_entry_key,
)
from secretariat.db.journal_actions import read_action_values
from secretariat.db.private_copy import make_private_copy
from secretariat.db.raw_sqlite import raw_connection, read_file_key
from secretariat.db.replaced_file_detection import get_former_wal
from secretariat.db.sharing.kept_versions import (
    OTHER_COMPUTER_PREFIX,
    acknowledge_entries,
    find_version_file,
    find_versions_folder,
    keep_version,
    list_conflicted_copies,
    read_acknowledged,
)
from secretariat.db.sharing.missing_actions import read_lacking_actions
from secretariat.db.sharing.writer_note import get_note_file

logger = logging.getLogger(__name__)

# Limits on what is logged at once; a backup soon holds the rest.
_MAX_LOGGED_ENTRIES = 200
_MAX_LOGGED_RECORDS = 500
_LATEST_KEYS = "SELECT id, at, seat FROM journal_entry ORDER BY id DESC LIMIT 100000"
_LATER_ENTRY = "SELECT 1 FROM journal_entry WHERE seat = ? AND at > ? LIMIT 1"


@contextmanager
def _never_failing() -> Iterator[None]:
    """Keep a full disk or an unreadable copy from stopping the user's work."""
    try:
        yield
    except (OSError, sqlite3.Error, SecretariatError) as error:
        logger.warning("the versions of the file could not be compared or kept", exc_info=error)


def _get_log(folder: Path, file: Path) -> Path:
    return folder / f"{hash_path(file)}{SEEN_SUFFIX}"


class SeenActions:
    """Follow the journal of one open file; each method takes a connection to that file."""

    def __init__(self, file: Path, key: EncryptionKey | None) -> None:
        self._file = file
        self._key = key
        self._is_followed = not file.is_relative_to(cache_folder())  # copies made to be looked at
        self._log: Path | None = None
        self._last_id = 0
        self._folder_time: int | None = None  # when the file's folder was last changed; None to look at it again
        self._examined: set[tuple[str, int, int]] = set()

    def compare(self, connection: sqlite3.Connection) -> None:
        """Keep what a newly opened file lacks, then remember it as it is."""
        with _never_failing():
            if not self._is_followed or read_last_entry_key(connection) is None:
                return

            folder = find_versions_folder(self._file)
            self._log = log = _get_log(folder, self._file)
            if not log.exists():
                _adopt_log_of_moved_file(folder, log, self._file)
            self.keep_conflicted_copies(connection)

            _file, seen = read_log(log)
            lacking = []
            if seen and not has_journal_entry(connection, seen[-1].key):
                lacking = _select_lacking(seen, connection)
            if lacking:
                self._keep_lacking(connection, log, lacking)

            if lacking or not seen:
                self._last_id = _restart_log(log, self._file, connection)
            else:
                self._last_id = seen[-1].key.id
                self.remember(connection)

    def remember(self, connection: sqlite3.Connection) -> None:
        """Log the entries committed since the last call."""
        with _never_failing():
            last = read_last_entry_key(connection)
            if not self._is_followed or last is None or last.id <= self._last_id:
                return
            if self._log is None:  # a new file: the log of a former one at this path says nothing about it
                self._log = _get_log(find_versions_folder(self._file), self._file)
                self._log.unlink(missing_ok=True)

            known_id = max(self._last_id, last.id - _MAX_LOGGED_ENTRIES)
            entries = read_action_values(
                connection, until=lambda key: key.id <= known_id, max_records=_MAX_LOGGED_RECORDS
            )
            actions = [LoggedAction.from_values(entry, self._key) for entry in entries]
            append_to_log(self._log, str(self._file), actions)
            self._last_id = actions[-1].key.id

    def keep_conflicted_copies(self, connection: sqlite3.Connection) -> bool:
        """Keep the copies that a synchronisation program left beside the file; return whether there is a new one.

        Such programs add to the file's name. A file that was worked in on this computer is a deliberate copy.
        """
        is_found = False
        with _never_failing():
            folder_time = self._file.parent.stat().st_mtime_ns
            if self._log is None or folder_time == self._folder_time:
                return False
            self._folder_time = folder_time

            for copy in list_conflicted_copies(self._file):
                stat = copy.stat()
                signature = copy.name, stat.st_size, stat.st_mtime_ns
                is_known = _get_log(self._log.parent, copy).exists()
                if is_known or signature in self._examined or get_note_file(copy).exists():
                    continue

                self._examined.add(signature)
                self._folder_time = None  # look again, in case the copy is still arriving
                with _never_failing():
                    is_found |= _keep_if_diverged(copy, self._file, connection, origin=copy.stem)
        return is_found

    def _keep_lacking(self, connection: sqlite3.Connection, log: Path, lacking: list[LoggedAction]) -> None:
        """Keep the latest backup that holds lacking actions, and the log itself if no version holds them all."""
        from secretariat.db.backups.backup import list_backups

        acknowledged = read_acknowledged(log.parent)
        if all(not action.is_labelled or hash_name(action.key) in acknowledged for action in lacking):
            return
        if find_version_file(log.parent, lacking[-1].key):
            return

        keys = {action.key for action in lacking}
        with _never_failing():
            backups = [backup for backup in list_backups(self._file) if backup.is_verified and backup.last in keys]
            for backup in backups:
                with _never_failing():
                    keep_version(backup.path, self._file, origin=backup.path.stem)
                    break

        if not find_version_file(log.parent, lacking[-1].key):
            replace_file(log, log.with_name(f"{hash_name(lacking[-1].key)}{LOST_SUFFIX}"))  # needs no free space


def _keep_if_diverged(copy: Path, file: Path, connection: sqlite3.Connection, *, origin: str) -> bool:
    """Keep a copy that has unacknowledged actions which ``file`` lacks, and return whether it was kept just now."""
    folder = find_versions_folder(file)
    mode = "ro&immutable=1"  # creates no file beside the copy
    with raw_connection(copy, mode=mode) as other:
        first = read_first_entry_key(other)
        last = read_last_entry_key(other)
    if not has_journal_entry(connection, first) or find_version_file(folder, last):
        return False

    acknowledged = read_acknowledged(folder)
    actions = read_lacking_actions(copy, connection, mode=mode)
    if not any(action.message and hash_name(action.key) not in acknowledged for action in actions):
        return False

    private_copy = make_private_copy(copy)
    try:
        keep_version(private_copy, file, origin=origin)
    finally:
        shutil.rmtree(private_copy.parent, ignore_errors=True)
    return True


def keep_backups_of_other_computers(file: Path, workstation: str) -> None:
    """Keep the latest backup that each other computer left in a file's mirror, if it has actions that the file lacks.

    A computer's earlier backups are either part of its latest one, or were given up there by a restore.
    """
    from secretariat.db.backups.backup_mirror import list_mirrored_backups

    with _never_failing():
        examined = {workstation}
        for backup in list_mirrored_backups(file):
            if backup.workstation in examined or not backup.is_verified or is_server(backup.original):
                continue
            # A backup whose key is missing is reported by find_locked_later_backup.
            with _never_failing(), suppress(KeyRequiredError), raw_connection(file) as connection:
                if backup.last is not None and not _has_gone_past(connection, backup.last):
                    _keep_if_diverged(backup.path, file, connection, origin=OTHER_COMPUTER_PREFIX + backup.path.stem)
                examined.add(backup.workstation)  # unless it was unreadable: the previous one then stands in


def find_locked_later_backup(file: Path, workstation: str) -> Path | None:
    """Return another computer's latest mirrored backup if it has later work, under a key that was not given here."""
    from secretariat.db.backups.backup_mirror import list_mirrored_backups

    with _never_failing():
        examined = {workstation}
        for backup in list_mirrored_backups(file):
            if backup.workstation in examined or not backup.is_verified or backup.last is None:
                continue
            examined.add(backup.workstation)
            with raw_connection(file) as connection:
                is_later = not _has_gone_past(connection, backup.last)
            if is_later and hash_name(backup.last) not in read_acknowledged(find_versions_folder(file)):
                try:
                    read_file_key(backup.path)
                except KeyRequiredError:
                    return backup.path
    return None


def _has_gone_past(connection: sqlite3.Connection, entry: JournalEntryKey) -> bool:
    """Return whether a file has an entry, or later work by the same computer, which therefore gave that entry up."""
    if has_journal_entry(connection, entry):
        return True
    if not entry.workstation:  # any computer may have made it
        return False
    return connection.execute(_LATER_ENTRY, (entry.workstation, entry.at)).fetchone() is not None


def _select_lacking(seen: list[LoggedAction], connection: sqlite3.Connection) -> list[LoggedAction]:
    return [action for action in seen if not has_journal_entry(connection, action.key)]


def _adopt_log_of_moved_file(folder: Path, log: Path, file: Path) -> None:
    """Take over the log of a file of this association that is no longer in its place, if there is one."""
    for other in sorted(folder.glob(f"*{SEEN_SUFFIX}"), key=os.path.getmtime, reverse=True):
        former_file, seen = read_log(other)
        if not os.path.exists(former_file):
            write_log(log, str(file), seen)
            other.unlink()
            return


def _restart_log(log: Path, file: Path, connection: sqlite3.Connection) -> int:
    """Make a log hold only the file's last entry and last labelled one, and return the id of the last entry."""
    latest = "SELECT id, at, seat, message != '' FROM journal_entry {} ORDER BY id DESC LIMIT 1"
    rows = {connection.execute(latest.format(condition)).fetchone() for condition in ("", "WHERE message != ''")}
    actions = sorted(
        LoggedAction(JournalEntryKey(entry_id, at, workstation), bool(is_labelled))
        for entry_id, at, workstation, is_labelled in rows - {None}
    )
    write_log(log, str(file), actions)
    return actions[-1].key.id if actions else 0


def accept_replacement(file: Path, former_file: Path | None = None) -> None:
    """Record that the user chose this version of a closed file, so that what it lacks is not reported."""
    with _never_failing(), raw_connection(file) as connection:
        folder = find_versions_folder(file)
        log = _get_log(folder, file)
        _file, seen = read_log(log)
        keys = [action.key for action in _select_lacking(seen, connection)]

        if former_file is not None:
            with (
                suppress_and_log("the actions of a replaced file cannot be read", sqlite3.Error, SecretariatError),
                raw_connection(former_file, mode="ro&immutable=1") as former,
            ):
                for row in former.execute(_LATEST_KEYS):
                    key = JournalEntryKey(*row)
                    if has_journal_entry(connection, key):
                        break
                    keys.append(key)

        acknowledge_entries(folder, keys)
        _restart_log(log, file, connection)


def drop_backed_up_actions(file: Path, last: JournalEntryKey | None) -> None:
    """Shorten a file's log after a backup whose last entry is ``last``."""

    def shorten(actions: list[LoggedAction]) -> list[LoggedAction]:
        backed_up = [action for action in actions if last is not None and action.key.id <= last.id]
        labelled = [action for action in backed_up if action.is_labelled]

        # Of what the backup holds, keep the last entry and the last labelled one, without their details.
        marks = {*backed_up[-1:], *labelled[-1:]}
        return [*sorted(action._replace(details="") for action in marks), *actions[len(backed_up) :]]

    with _never_failing():
        rewrite_log(_get_log(find_versions_folder(file), file), shorten)


def rewrite_action_details(file: Path, *, is_erasing: bool = False) -> None:
    """Put the details in an association's logs under the file's current key or, after an erasure, drop them."""

    def convert(key: EncryptionKey | None, actions: list[LoggedAction]) -> list[LoggedAction]:
        converted = []
        for action in actions:
            if is_erasing or not action.details:
                converted.append(action._replace(details=""))
            else:
                converted.append(action.from_values(action.read_values(), key))
        return converted

    with _never_failing():
        get_former_wal(file).unlink(missing_ok=True)
        for log in find_versions_folder(file).glob("*"):
            if log.suffix in (SEEN_SUFFIX, LOST_SUFFIX):
                rewrite_log(log, partial(convert, read_file_key(file)))

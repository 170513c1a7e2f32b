"""Back up the open file or server when idle and on closing, locally and to the backup mirror."""

from __future__ import annotations

import contextlib
import sqlite3
import threading
from collections.abc import Callable
from dataclasses import replace
from datetime import date, datetime, timedelta, tzinfo
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.application.backup_warnings import BackupWarning, find_backup_warning
from secretariat.core import unsafe_locations
from secretariat.core.cloud_folders import CloudDestination, find_cloud_destination
from secretariat.core.encryption import KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import _
from secretariat.core.structs import Struct
from secretariat.core.user_dirs import backups_root
from secretariat.db.backups import backup_mirror
from secretariat.db.backups.backup import (
    Backup,
    BackupSource,
    find_backup_folder,
    find_source_folder,
    list_backups,
    list_set_aside_files,
    make_backup,
    read_backup_folder_info,
    update_backup_folder_info,
)
from secretariat.db.backups.earlier_copies import export_database_copy
from secretariat.db.backups.erasure_expiry import delete_copies_of_erased_data
from secretariat.db.backups.server_key import accept_plain_copies
from secretariat.db.backups.verified_copy import translate_copy_error
from secretariat.db.file_encryption import protect_mirrored_backups
from secretariat.db.file_lineage_check import (
    JournalEntryKey,
    has_journal_entry,
    may_hold_association,
    read_association_identity,
    read_last_entry_key,
)
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.server_lineage import ServerDatabase, identify_server, read_last_server_entry
from secretariat.db.sharing.kept_versions import list_conflicted_copies, list_version_files
from secretariat.db.sharing.seen_actions import drop_backed_up_actions
from secretariat.db.sharing.sharing_links import find_local_link
from secretariat.db.store import Store

if TYPE_CHECKING:
    from secretariat.features.privacy.rows import RemainingCopies

_MIN_BACKUP_INTERVAL = timedelta(minutes=5)
_IDLE_DELAY_S = 20.0
_COPY_NAME = "copy"  # stands for any file of a mirror, since ``unsafe_locations`` judges files and not folders
_OWED_KEY = "owed"  # in the backup folder's information: not empty if the last backup failed


class BackupStatus(Struct, frozen=True, kw_only=True):
    """Hold the time of the last verified backup and the state of the backup mirror."""

    created_at: datetime | None = None
    is_damaged: bool = False  # a more recent backup is damaged
    mirror: Path | None = None
    is_mirror_available: bool = True  # false while a USB drive is unplugged, or another has its letter
    is_mirror_withheld: bool = False  # it holds protected backups, so the plain ones are not copied there
    mirrored_at: datetime | None = None
    is_on_same_disk: bool = False
    has_members: bool = False  # so there is something to lose

    @property
    def is_mirror_synchronised(self) -> bool:
        """Return whether the mirror is in OneDrive or a similar service."""
        return self.mirror is not None and unsafe_locations.is_synchronised(self.mirror / _COPY_NAME)

    @property
    def cloud_name(self) -> str:
        """Return the name of the synchronised folder that holds the mirror, such as « OneDrive »; else empty."""
        root = unsafe_locations.find_synchronised_root(self.mirror / _COPY_NAME) if self.mirror else None
        return root.name if root else ""

    @property
    def copied_elsewhere_at(self) -> datetime | None:
        """Return the time of the last mirrored backup that would survive this computer, or None."""
        # An unplugged stick keeps its files, but a synchronised folder that is deleted here is deleted online too.
        if self.is_on_same_disk or (self.is_mirror_synchronised and not self.is_mirror_available):
            return None
        return self.mirrored_at


class BackupManager:
    """Create and list the backups of the open association. A server is copied to this computer once a day.

    Times are given in the time zone of the association.
    """

    def __init__(
        self,
        store: Store,
        *,
        count_members: Callable[[], int],
        exists: Callable[[], bool],
        zone: Callable[[], tzinfo],
        name: Callable[[], str],
    ) -> None:
        self._store = store
        self._count_members = count_members
        self._exists = exists
        self._zone = zone
        self._name = name

        store.run_when_idle(_IDLE_DELAY_S, self._on_idle)
        # The longer delay covers changes made just after a backup.
        store.run_when_idle(_MIN_BACKUP_INTERVAL.total_seconds(), self.back_up_if_due)

        self._server: ServerDatabase | None = None
        self._daily_lock = threading.Lock()  # closing waits for the copy that is being made, instead of making another
        if store.is_server and not store.is_read_only:  # others may have worked since yesterday's copy
            store.restart_idle_timer()
            store.changes.subscribe(lambda _changes: store.restart_idle_timer())

    def list_local(self) -> list[Backup]:
        """List the backups on this computer, newest first."""
        return self._to_local_time(_mark_other_versions(self._store.file, list_backups(self._source)))

    def _list_own_backups(self) -> list[Backup]:
        return [backup for backup in self.list_local() if not backup.is_other_version]

    def list_mirrored(self) -> list[Backup]:
        """List the backups in the backup mirror, newest first; empty while the mirror is unavailable."""
        return self._to_local_time(backup_mirror.list_mirrored_backups(self._source))

    def backup_dates(self) -> list[date]:
        """Return the date of each local and mirrored backup, and of each kept version."""
        versions = list_version_files(self._store.file) if self._store.file is not None else []
        kept_on = [date.fromtimestamp(version.stat().st_mtime) for version in versions]
        mirrored = self._to_local_time(backup_mirror.list_known_mirror_backups(self._source))
        return [backup.created_at.date() for backup in (*self.list_local(), *mirrored)] + kept_on

    def has_been_online(self) -> bool:
        """Return whether the file, its shared copy or a mirror, even a former one, is in a synchronised folder."""
        files = [mirror / _COPY_NAME for mirror in backup_mirror.list_known_mirrors(self._source)]
        if self._store.file is not None:
            files.append(self._store.file)
            if link := find_local_link(self._store.file):
                files.append(Path(link.shared_file))
        return any(map(unsafe_locations.is_synchronised, files))

    def find_remaining_copies(self) -> RemainingCopies:
        """Return every known place that holds a copy of the association, for the notice of an erasure."""
        from secretariat.features.privacy.rows import RemainingCopies

        source = self._source
        backups = self.list_local()
        folders = [backup.path.parent for backup in backups]
        if mirror := backup_mirror.get_backup_mirror(source):
            folders.append(mirror)

        files = {Path(backup.original) for backup in backups}  # such as the file that a server came from
        live_files = []
        if isinstance(source, Path):
            identity = read_association_identity(source)
            folders += [version.parent for version in list_version_files(source)]
            live_files.append(source)
            if link := find_local_link(source):
                live_files.append(Path(link.shared_file))
        else:
            identity = source.identity
        for file in live_files:
            files.update(list_set_aside_files(file), list_conflicted_copies(file))
        copies = sorted(file for file in files.difference(live_files) if may_hold_association(file, identity))

        return RemainingCopies(
            backup_dates=tuple(self.backup_dates()),
            folders=tuple(dict.fromkeys(folders)),
            former_folders=tuple(backup_mirror.list_former_mirrors(source)),
            files=tuple(copies),
            is_server=self._store.is_server,
            is_shared=self._store.is_shared,
            is_online=self.has_been_online(),
        )

    def is_on_same_disk(self, copy: Path) -> bool:
        """Return whether a copy is on the disk of the file or, for a server, of its backups on this computer."""
        return unsafe_locations.is_on_same_disk(copy, self._store.file or backups_root())

    def status(self) -> BackupStatus:
        """Return the backup status for the dashboard."""
        source = self._source
        known = self.list_local() or self.list_mirrored()  # a new computer has only those of the mirror
        backups = [backup for backup in known if not backup.is_other_version]

        verified_at = None
        is_damaged = False
        for backup in backups:  # newest first
            if backup.is_verified:
                verified_at = backup.created_at
                break
            if backup.is_damaged:
                is_damaged = True

        mirror = backup_mirror.get_backup_mirror(source)
        mirrored_at = backup_mirror.get_last_mirrored_time(source)
        return BackupStatus(
            created_at=verified_at,
            is_damaged=is_damaged,
            has_members=self._exists() and self._count_members() > 0,
            mirror=mirror,
            is_on_same_disk=mirror is not None and self.is_on_same_disk(mirror / _COPY_NAME),
            is_mirror_available=mirror is None or backup_mirror.find_mirror_folder(source) is not None,
            is_mirror_withheld=backup_mirror.is_mirror_withheld(source),
            mirrored_at=mirrored_at.astimezone(self._zone()) if mirrored_at is not None else None,
        )

    def describe_unplugged_mirrors(self) -> str:
        """Return a sentence about the absent disks whose backups a new key has not reached; "" if there is none."""
        source = self._source
        mirrors = [backup_mirror.get_backup_mirror(source), *backup_mirror.list_former_mirrors(source)]
        absent = [mirror for mirror in mirrors if mirror and not find_source_folder(mirror, source).is_dir()]
        if not absent:
            return ""
        return _(
            "The backups in “{place}” will be protected once you have plugged that disk in and made a backup.",
            place=", ".join(mirror.name or str(mirror) for mirror in absent),
        )

    def find_cloud_name(self) -> str:
        """Return the name of the synchronised folder that holds the mirror, without counting the members."""
        return BackupStatus(mirror=backup_mirror.get_backup_mirror(self._source)).cloud_name

    def are_protected(self) -> bool:
        """Return whether the next backups are encrypted."""
        return backup_mirror.are_backups_protected(self._source)

    def find_warning(self) -> BackupWarning | None:
        """Return what to tell the user at opening if a password hinders the backups; None for a mere reader."""
        return None if self._store.is_read_only else find_backup_warning(self._store, self._source)

    def accept_plain_backups(self) -> None:
        """Back the server up on this computer without the key of the file that it came from."""
        if isinstance(source := self._source, ServerDatabase):
            accept_plain_copies(source)

    def create_backup(self, *, is_manual: bool = False) -> Backup:
        """Create a verified local backup and copy it to the backup mirror, if available.

        Raises ``InfrastructureError`` if the backup fails; it is then due again at the next closing. Raises
        ``KeyRequiredError`` for a server whose key was not given.
        """
        self._store.date_guard.check()  # the date names the backup, and decides which ones are pruned
        try:
            self._store.check_file_exists()
            now = self._store.clock.now().astimezone(self._zone())
            with self._open_as_file() as file:
                backup = make_backup(
                    file,
                    now=now,
                    member_count=self._count_members(),
                    is_manual=is_manual,
                    original=self._store.target,
                    workstation=self._store.workstation,
                )
        except InfrastructureError:
            self._record_outcome(has_failed=True)
            raise

        self._record_outcome(has_failed=False)
        if self._store.file is not None:
            drop_backed_up_actions(self._store.file, backup.last)
        self._update_copies()
        return backup

    def back_up_if_due(self) -> None:
        """Create a backup if one is due, otherwise only update the backup mirror.

        Called on closing and after a long idle time. Does nothing if the association is read-only or the computer's
        date is doubtful. Raises ``InfrastructureError`` if the file is missing or damaged, or if the backup fails.
        """
        file = self._store.file
        if not self._store.may_do_upkeep:
            return
        if file is None:
            self._back_up_server_if_due()
            return

        self._store.check_file_exists()  # the drive holding the file may have been unplugged
        try:
            if self._exists() and self._is_due(file):
                self.create_backup()
            else:
                self._update_copies()
        except sqlite3.Error as error:  # the file was damaged while open
            raise translate_copy_error(error, file, file) from error

    def set_mirror(self, folder: Path | None) -> None:
        """Set the backup mirror folder and copy the present data to it at once; None disables the mirror."""
        backup_mirror.set_backup_mirror(self._source, folder)
        if folder is None:
            return

        newest = next((backup for backup in list_backups(self._source) if backup.is_verified), None)
        is_current = newest is not None and newest.last == self._read_last_entry()
        # Even a current backup is not mirrored if it is under a former key.
        if not (is_current and (self._sync_mirror() or self.list_mirrored())):
            self.create_backup()

    def find_cloud_offer(self) -> CloudDestination | None:
        """Return the synchronised folder to propose as a mirror; None for a server, or once the user has decided."""
        if self._store.is_server or self._store.is_read_only:
            return None
        destination = find_cloud_destination()
        if destination is None or backup_mirror.is_mirror_decided(self._source):
            return None
        return destination

    def answer_cloud_offer(self, destination: CloudDestination | None) -> None:
        """Start mirroring to a synchronised folder, or store a refusal for None. Raises ``InfrastructureError``."""
        if destination is not None:
            self.set_mirror(destination.folder)
        elif not backup_mirror.is_mirror_decided(self._source):  # a stick may have been chosen since the offer
            self.set_mirror(None)

    def copy_to(self, target: Path) -> None:
        """Write a verified copy of the file to ``target``.

        Overwrites only an earlier copy of the same association.
        """
        with self._open_as_file() as file:
            export_database_copy(file, target)

    def _update_copies(self) -> None:
        """Update the mirror, then delete the copies that an erasure has outdated."""
        try:
            self._sync_mirror()
        finally:
            delete_copies_of_erased_data(self._source, self._store.clock.now())

    def _sync_mirror(self) -> Backup | None:
        """Update the mirror, and the details of the association that are recorded there."""
        mirrored = backup_mirror.sync_backup_mirror(self._source)
        if self._store.file is not None:
            protect_mirrored_backups(self._store.file, self._store.workstation)
            link = find_local_link(self._store.file)
            backup_mirror.record_mirror_info(self._source, "shared", Path(link.shared_file).name if link else "")
            if mirrored is not None and self._exists():
                # Nothing of a protected file's content is written in clear.
                backup_mirror.record_mirror_info(self._source, "name", "" if self._store.key else self._name())
        return mirrored

    def _back_up_server_if_due(self) -> None:
        # Without the key nothing is written, as the user was told at opening.
        with self._daily_lock, contextlib.suppress(KeyRequiredError):
            if self._is_server_due():
                self.create_backup()
            else:
                self._update_copies()

    def _is_server_due(self) -> bool:
        """Return whether the server has changed and has no backup of today. With one, the server is not needed."""
        verified = [backup for backup in list_backups(self._source) if backup.is_verified]
        now = self._store.clock.now()
        if any(backup.created_at.date() == now.astimezone(backup.created_at.tzinfo).date() for backup in verified):
            return False

        last = self._read_last_entry()
        return self._exists() and all(backup.last != last for backup in verified)

    def _read_last_entry(self) -> JournalEntryKey | None:
        if self._store.file is None:
            with self._store.read() as unit:
                return read_last_server_entry(unit.session.connection())
        with raw_connection(self._store.file) as connection:
            return read_last_entry_key(connection)

    def _is_due(self, file: Path) -> bool:
        """Return whether the file's last action has no verified backup, and there is a reason to make one now."""
        last = self._read_last_entry()
        local_backups = self.list_local()
        verified = [backup for backup in local_backups if backup.is_verified]
        if any(backup.last == last for backup in verified):
            return False

        has_failed = bool(read_backup_folder_info(find_backup_folder(file)).get(_OWED_KEY))
        is_owed = has_failed or any(backup.is_damaged for backup in local_backups)
        is_replaced = bool(verified) and verified[0].is_other_version
        return self._store.has_written or is_owed or is_replaced or self._are_old(verified)

    def _are_old(self, backups: list[Backup]) -> bool:
        """Return whether backups exist but none is within five minutes of now.

        Backups dated in the future, after the clock was set back, count as old.
        """
        now = self._store.clock.now()
        return bool(backups) and not any(abs(now - backup.created_at) < _MIN_BACKUP_INTERVAL for backup in backups)

    def _on_idle(self) -> None:
        """Create a backup unless a recent one exists, otherwise update the backup mirror.

        This covers files that stay open for weeks and drives that are plugged in later.
        """
        if self._store.date_guard.is_doubtful:
            return
        if self._store.is_server:
            self.back_up_if_due()
            return

        verified = [backup for backup in self._list_own_backups() if backup.is_verified]
        if (not verified or self._are_old(verified)) and self._exists():
            self.create_backup()
        else:
            self._update_copies()

    def _record_outcome(self, *, has_failed: bool) -> None:
        """Note in the backup folder whether the last backup failed, and is therefore still due."""
        values = {_OWED_KEY: "yes" if has_failed else ""}
        with suppress_and_log("the state of the backup folder was not saved", InfrastructureError, OSError):
            update_backup_folder_info(find_backup_folder(self._source), **values)

    @property
    def _source(self) -> BackupSource:
        """Return the file, or the identity of the server, under which the backups are filed."""
        if known := self._store.file or self._server:
            return known

        with self._store.read() as unit:
            is_started = read_last_server_entry(unit.session.connection()) is not None
            server = identify_server(unit.session.connection(), self._store.target)
        if is_started:  # the first action decides the identity
            self._server = server
        return server

    def _open_as_file(self) -> contextlib.AbstractContextManager[Path]:
        """Provide the open file, or a temporary copy of the server."""
        if self._store.file is not None:
            return contextlib.nullcontext(self._store.file)
        from secretariat.db.backups.server_backup import stage_server_copy

        return stage_server_copy(self._store.target)

    def _to_local_time(self, backups: list[Backup]) -> list[Backup]:
        zone = self._zone() if backups else None
        return [replace(backup, created_at=backup.created_at.astimezone(zone)) for backup in backups]


def _mark_other_versions(file: Path | None, backups: list[Backup]) -> list[Backup]:
    """Mark the backups whose last action the file lacks, as after a restore or a replacement."""
    if file is not None and backups:
        with contextlib.suppress(sqlite3.Error), raw_connection(file) as connection:
            return [
                replace(backup, is_other_version=not has_journal_entry(connection, backup.last)) for backup in backups
            ]
    return backups

"""Restore a backup by preparing a verified copy, then swapping it with the database file."""

from __future__ import annotations

import contextlib
import logging
import os
import shutil
import sqlite3
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from secretariat.core.atomic_write import build_write_error, replace_file
from secretariat.core.encryption import EncryptionKey
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.file_names import find_unused_path
from secretariat.core.i18n import N_
from secretariat.core.tempfiles import register_temp_path
from secretariat.db.backups.backup import BACKUP_TIME_FORMAT, BEFORE_RESTORING, mark_backup_on_damage
from secretariat.db.backups.erasure_carryover import RepeatedErasures, repeat_erasures
from secretariat.db.backups.verified_copy import (
    DamagedSourceError,
    check_different_files,
    copy_database_under_key,
    move_database_into_place,
)
from secretariat.db.errors import DamagedFileError, WrongFileError
from secretariat.db.file_checks import check_database_file, check_file_not_open
from secretariat.db.file_lineage_check import are_different_associations
from secretariat.db.legal_numbers import SkippedNumbers, skip_issued_numbers
from secretariat.db.private_copy import readable_file
from secretariat.db.raw_sqlite import read_file_key
from secretariat.db.sharing.seen_actions import accept_replacement
from secretariat.db.sharing.sharing_links import update_link
from secretariat.db.sharing.writer_note import check_no_other_writer

logger = logging.getLogger(__name__)


class RestoreResult(NamedTuple):
    """Hold the path where the old file is kept, if there was one, and what was carried over from it."""

    replaced: Path | None
    skipped: SkippedNumbers
    erasures: RepeatedErasures

    def list_notices(self) -> list[str]:
        return [*self.skipped.list_notices(), *self.erasures.list_notices()]


def restore_backup(source: Path, target: Path, *, now: datetime) -> RestoreResult:
    """Replace a database with a backup, which skips the numbers given since and repeats the erasures.

    An interruption leaves either the old file or the restored one. A protected file keeps its key.

    Raises ``WrongFileError`` if the backup is damaged or the target itself, or if the target holds another
    association; ``InfrastructureError`` if the target is open or cannot be written; and ``KeyRequiredError``.
    """
    check_different_files(source, target)
    check_no_other_writer(target)
    # A file too damaged to identify may be replaced.
    with suppress_and_log("the file to replace cannot be identified", sqlite3.Error), readable_file(source) as readable:
        if target.exists() and are_different_associations(readable, target):
            raise WrongFileError(N_("“{name}” holds another association. Choose another name."), name=target.name)

    staged = register_temp_path(target.with_name(f"{target.stem}.restored.partial"))
    try:
        stage_backup(source, staged, read_file_key(target))
        erasures = repeat_erasures(staged, target, now=now, backup=source)
        skipped = skip_issued_numbers(staged, target)
        replaced = swap_database_file(staged, target, BEFORE_RESTORING, now)
        update_link(target, is_restored=True, is_repaired=False)
        accept_replacement(target, replaced)
        logger.info("restored a backup: replaced_a_file=%s", replaced is not None)
        return RestoreResult(replaced, skipped, erasures)
    finally:
        with contextlib.suppress(OSError):
            staged.unlink(missing_ok=True)


def stage_backup(backup: Path, staged: Path, key: EncryptionKey | None = None) -> None:
    """Make a verified copy of a backup, under ``key`` or its own. Marks a damaged one and raises ``WrongFileError``."""
    try:
        with mark_backup_on_damage(backup), readable_file(backup) as readable:
            check_database_file(readable)
            copy_database_under_key(readable, staged, key or read_file_key(readable))
    except (DamagedSourceError, DamagedFileError) as error:
        raise WrongFileError(N_("The backup “{name}” is damaged. Choose an older one."), name=backup.name) from error


def swap_database_file(staged: Path, target: Path, label: str, now: datetime) -> Path | None:
    """Replace a closed database file with a prepared one.

    The old file is kept beside it, named with ``label`` and the time. Returns that path, or None if there was no file.

    Raises ``InfrastructureError`` on a disk error.
    """
    old_path: Path | None = None
    try:
        if target.exists():
            check_file_not_open(target)
            shutil.copymode(target, staged)  # preserve colleagues' access rights

            old_path = find_unused_path(
                target.with_name(f"{target.stem}-{label}-{now.strftime(BACKUP_TIME_FORMAT)}{target.suffix}")
            )
            _link_or_copy(target, old_path)
            if Path(f"{target}-wal").exists():  # left by a file too damaged to checkpoint
                os.replace(f"{target}-wal", f"{old_path}-wal")
            Path(f"{target}-shm").unlink(missing_ok=True)

        move_database_into_place(staged, target)
    except OSError as error:
        raise build_write_error(error, target) from error
    return old_path


def _link_or_copy(file: Path, old_path: Path) -> None:
    """Hard-link a file so that its path never disappears, or copy it if links are unsupported."""
    try:
        os.link(file, old_path)
    except OSError:
        partial = register_temp_path(old_path.with_name(f"{old_path.name}.partial"))
        shutil.copyfile(file, partial)  # the file is closed, so no lock is lost
        replace_file(partial, old_path)

"""Restore a backup to a new database on a server."""

from __future__ import annotations

from contextlib import ExitStack
from dataclasses import replace
from datetime import datetime
from pathlib import Path

from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import SecretariatError
from secretariat.core.progress import Progress
from secretariat.core.tempfiles import make_temp_folder
from secretariat.db.backups.backup import find_backup_folder, read_backup_folder_info
from secretariat.db.backups.backup_restore import RestoreResult, stage_backup
from secretariat.db.backups.erasure_carryover import repeat_erasures
from secretariat.db.backups.server_backup import stage_server_copy
from secretariat.db.engines import is_server
from secretariat.db.legal_numbers import skip_issued_numbers
from secretariat.db.table_copy import CopyReport, copy_tables


def restore_to_server(backup: Path, url: str, *, now: datetime, progress: Progress) -> tuple[CopyReport, RestoreResult]:
    """Fill an empty database from a backup, which skips the numbers given since and repeats the erasures.

    They are read from the server that this computer last backed up, if it still answers, and from its backups.
    Raises the errors of ``copy_tables``.
    """
    with make_temp_folder() as folder, ExitStack() as stack:
        staged = folder / backup.name
        stage_backup(backup, staged)

        former_url = read_backup_folder_info(find_backup_folder(staged)).get("file", "")
        replaced = None
        if is_server(former_url):
            with suppress_and_log("the former server cannot be read", SecretariatError):
                replaced = stack.enter_context(stage_server_copy(former_url))

        erasures = repeat_erasures(staged, replaced, now=now, backup=backup)
        if replaced is None:
            erasures = replace(erasures, is_complete=False)
        skipped = skip_issued_numbers(staged, replaced)
        return copy_tables(str(staged), url, progress), RestoreResult(None, skipped, erasures)

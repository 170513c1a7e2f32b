"""Upgrade a file after backing it up, and collect the copies that earlier upgrades left beside it."""

from __future__ import annotations

import re
import sqlite3
from datetime import datetime
from pathlib import Path

from sqlalchemy import Engine

from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import SecretariatError
from secretariat.core.user_dirs import cache_folder
from secretariat.db.backup import store_upgrade_backup
from secretariat.db.earlier_copies import is_earlier_copy
from secretariat.db.errors import WrongFileError
from secretariat.db.migrate import migrate


def upgrade_file(engine: Engine, file: Path, now: datetime, *, is_altered: bool) -> None:
    """Upgrade a file to the current schema, first backing it up under the write lock.

    On failure the file is rolled back and the backup remains.
    """
    if file.is_relative_to(cache_folder()):  # a temporary copy, whose original does not change
        migrate(engine, name=file.name)
        return

    backup: Path | None = None

    def back_up() -> Path:
        nonlocal backup
        backup = store_upgrade_backup(file, file, now.astimezone(), is_altered=is_altered)
        return backup

    try:
        migrate(engine, back_up, name=file.name)
    except WrongFileError:  # otherwise every attempt would leave a copy of the unchanged file
        if backup is not None:
            backup.unlink(missing_ok=True)
            backup.with_suffix(".json").unlink(missing_ok=True)
        raise


def collect_upgrade_copies(file: Path, now: datetime) -> None:
    """Move to the backups the copies that versions up to 1.1.0 made beside a file. One that was worked in stays."""
    name = re.compile(rf"{re.escape(file.stem)}-avant-00\d\d(-\d+)?")
    for copy in sorted(file.parent.glob(f"*-avant-*{file.suffix}")):
        with suppress_and_log("the copy of an earlier upgrade was not moved", OSError, sqlite3.Error, SecretariatError):
            if name.fullmatch(copy.stem) and is_earlier_copy(file, copy):
                made_at = datetime.fromtimestamp(copy.stat().st_mtime).astimezone()
                store_upgrade_backup(file, copy, made_at, collected_at=now)
                copy.unlink()

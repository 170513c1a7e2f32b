"""Putting a backup in the place of a file: everything is made ready first, and the two change places at the end."""

from __future__ import annotations

import contextlib
import os
import shutil
import sqlite3
from datetime import datetime
from pathlib import Path

from secretariat.base.i18n import N_
from secretariat.base.leftovers import passing
from secretariat.base.paths import free_file
from secretariat.base.writing import put_in_place, writing_fault
from secretariat.store.backup import BEFORE_RESTORING, STAMP, noticing_damage
from secretariat.store.copying import AlteredFile, copy_database, put_database, refuse_itself
from secretariat.store.engine import check_file, refuse_open_file
from secretariat.store.faults import WrongFile
from secretariat.store.lineage import are_strangers


def restore_backup(source: Path, target: Path, *, now: datetime) -> Path | None:
    """Put a backup in the place of a file; the replaced file is kept beside it and returned.

    Broken off at any moment, it leaves the former file or the restored one.
    """
    refuse_itself(source, target)
    with contextlib.suppress(sqlite3.Error):  # a file too damaged to say whose it is may be replaced
        if target.exists() and are_strangers(source, target):
            raise WrongFile(N_("“{name}” holds another association. Choose another name."), name=target.name)
    ready = passing(target.with_name(f"{target.stem}.restored.partial"))
    try:
        take_out(source, ready)
        return exchange(ready, target, BEFORE_RESTORING, now)
    finally:
        with contextlib.suppress(OSError):
            ready.unlink(missing_ok=True)


def take_out(backup: Path, ready: Path) -> None:
    """A whole copy of a backup, to be put in the place of a file; a damaged one is refused, and marked so."""
    try:
        with noticing_damage(backup):
            check_file(backup)
            copy_database(backup, ready)
    except AlteredFile as error:
        raise WrongFile(N_("The backup “{name}” is damaged. Choose an older one."), name=backup.name) from error


def exchange(ready: Path, target: Path, word: str, now: datetime) -> Path | None:
    """Put a finished file in the place of another that nobody has open.

    That one stays beside it, named with a word and the hour.
    """
    kept: Path | None = None
    try:
        if target.exists():
            refuse_open_file(target)
            shutil.copymode(target, ready)  # a colleague who may read it still may
            kept = free_file(target.with_name(f"{target.stem}-{word}-{now.strftime(STAMP)}{target.suffix}"))
            _keep(target, kept)
            if Path(f"{target}-wal").exists():  # of a file too damaged to take its journal in
                os.replace(f"{target}-wal", f"{kept}-wal")
            Path(f"{target}-shm").unlink(missing_ok=True)
        put_database(ready, target)
    except OSError as error:
        raise writing_fault(error, target) from error
    return kept


def _keep(file: Path, kept: Path) -> None:
    """A second name for a file, so that its place is never empty; a copy where the disk knows no such thing."""
    try:
        os.link(file, kept)
    except OSError:
        partial = passing(kept.with_name(f"{kept.name}.partial"))
        shutil.copyfile(file, partial)  # nobody has it open: no lock is lost
        put_in_place(partial, kept)

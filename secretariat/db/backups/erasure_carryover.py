"""Keep erased people erased when an older state replaces an association. See docs/design/sharing.md#erasure."""

from __future__ import annotations

import os
import shutil
import sqlite3
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, closing, contextmanager
from datetime import date, datetime
from pathlib import Path
from typing import NamedTuple
from uuid import uuid4

from sqlalchemy.orm import Session

from secretariat.core.clock import FixedClock
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError, SecretariatError
from secretariat.core.file_names import ensure_folder
from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_date
from secretariat.core.registry import Hook, import_models
from secretariat.core.structs import Struct
from secretariat.core.tempfiles import ensure_private_temp_folder, register_temp_path
from secretariat.db.backups.backup import (
    find_backup_folder,
    is_backup,
    list_latest_backups,
    list_set_aside_files,
    read_backup_folder_info,
)
from secretariat.db.backups.backup_mirror import find_mirror_folder
from secretariat.db.backups.verified_copy import copy_database
from secretariat.db.engines import SUFFIX
from secretariat.db.erasure_entries import ErasureEntry, read_erasure_entries
from secretariat.db.file_checks import check_file_not_open, read_without_trace
from secretariat.db.file_lineage_check import JournalEntryKey, read_first_entry_key
from secretariat.db.private_copy import make_private_copy
from secretariat.db.raw_sqlite import raw_connection
from secretariat.db.secure_erase import wipe_file
from secretariat.db.sharing.kept_versions import list_version_files
from secretariat.db.sharing.sharing_links import find_local_link
from secretariat.db.store import Store

_UNKNOWN_ERASURES = N_("If you anonymised somebody since this backup, check that this person is not back.")
_READ_ERRORS = (OSError, ValueError, sqlite3.Error, SecretariatError)


class Repetition(NamedTuple):
    """Count the people of one erasure who were ``erased`` again, and those ``missed``.

    ``unsettled`` are the pseudonyms of those who, in the older state, are still members, owe dues or the like.
    """

    erased: int
    missed: int
    unsettled: tuple[str, ...]


ERASURE_REPEATER: Hook[Callable[[Store, Session, ErasureEntry], Repetition]] = Hook("erasure_repeating")
"""Repeat in a store an erasure that another version of the association, read through the session, has."""


class RepeatedErasures(Struct, frozen=True, kw_only=True):
    """Describe what became of the erasures that an older state lacked.

    Attributes:
        missed: The day and the number of people of each erasure that could not be repeated.
        is_complete: False if the replaced file could not be read, so that it may have had others.
    """

    erased: int = 0
    unsettled: tuple[str, ...] = ()
    missed: tuple[tuple[date, int], ...] = ()
    is_complete: bool = True

    def list_notices(self) -> list[str]:
        """Return the sentences that the user must read; they name nobody."""
        notices = []
        if self.erased:
            notices.append(
                ngettext(
                    "{count} person anonymised since this backup was anonymised again.",
                    "{count} people anonymised since this backup were anonymised again.",
                    self.erased,
                )
            )
        for name in self.unsettled:
            notices.append(_("Check the record of “{name}”: its departure or a payment may be missing.", name=name))
        for day, count in self.missed:
            notices.append(
                ngettext(
                    "{count} person anonymised on {date} was not recognised in this backup. If this person is back,"
                    " anonymise again.",
                    "{count} people anonymised on {date} were not recognised in this backup. If they are back,"
                    " anonymise them again.",
                    count,
                    date=format_date(day),
                )
            )
        if not self.is_complete:
            notices.append(_(_UNKNOWN_ERASURES))
        return notices


def repeat_erasures(
    file: Path, replaced: Path | None, *, now: datetime, backup: Path | None = None
) -> RepeatedErasures:
    """Repeat in a closed file the erasures of the file that it replaces, and of the other versions known here.

    Those versions matter when the replaced file is lost, or comes itself from a backup that lacked the person.
    ``backup`` is the one that ``file`` was copied from. If somebody is erased, the file is upgraded and replaced in one
    rename; after an error it is unchanged.
    """
    with ExitStack() as stack:
        versions = _list_other_versions(file, replaced, backup)
        if replaced is not None and (link := find_local_link(replaced)):  # a colleague may have erased somebody
            with suppress_and_log("the shared copy was not read", *_READ_ERRORS):
                shared_copy = make_private_copy(Path(link.shared_file))
                stack.callback(shutil.rmtree, shared_copy.parent, ignore_errors=True)
                versions.insert(0, shared_copy)
        if replaced is not None and replaced.exists():
            return repeat_erasures_of(file, [replaced, *versions], now=now)
        return repeat_erasures_of(file, [version for version in versions if _is_readable(version)], now=now)


def _list_other_versions(file: Path, replaced: Path | None, backup: Path | None) -> list[Path]:
    local_folder = find_backup_folder(file)
    folders = [local_folder, find_mirror_folder(file)]
    if backup is not None and is_backup(backup):
        folders.append(backup.parent)
    versions = [latest.path for folder in dict.fromkeys(folders) if folder for latest in list_latest_backups(folder)]
    working_file = Path(read_backup_folder_info(local_folder).get("file", ""))  # it may be ahead of its backups
    if working_file != file and os.path.isfile(working_file):
        versions.insert(0, working_file)
    return [*versions, *list_set_aside_files(replaced or file), *list_version_files(file)]


def _is_readable(version: Path) -> bool:
    with suppress_and_log("a version cannot be read", *_READ_ERRORS), read_without_trace(version) as connection:
        read_erasure_entries(connection)
        return True
    return False


def list_lacking_erasures(file: Path, version: Path) -> list[ErasureEntry]:
    """Return the erasures that another version has and a file lacks; none if it is another association's."""
    with raw_connection(file) as own, read_without_trace(version) as other:
        if read_first_entry_key(own) != read_first_entry_key(other):
            return []
        known = {entry.origin for entry in read_erasure_entries(own)}
        return [entry for entry in read_erasure_entries(other) if entry.origin not in known]


def repeat_erasures_of(file: Path, versions: Sequence[Path], *, now: datetime) -> RepeatedErasures:
    """Repeat in a closed file the erasures of these versions, and report those of the first that it cannot repeat."""
    lacking: dict[Path, list[ErasureEntry]] = {}
    for version in dict.fromkeys(versions):
        with suppress_and_log("the erasures of a version cannot be read", *_READ_ERRORS):
            lacking[version] = list_lacking_erasures(file, version)
    is_complete = not versions or versions[0] in lacking
    if not any(lacking.values()):
        return RepeatedErasures(is_complete=is_complete)

    import_models()  # a restore may come before any file is opened
    with copy_to_work_in(file) as copy:
        with closing(Store.open(copy, clock=FixedClock(now.astimezone()))) as store:
            repetitions = list(_iter_repetitions(store, lacking))
        if erased := sum(repetition.erased for _entry, repetition in repetitions):
            if not wipe_file(copy):
                raise InfrastructureError(N_("The disk is full. Free some space, then try again: nothing was lost."))
            check_file_not_open(file)  # also removes a WAL, which must not be found beside the new file
            copy_database(copy, file)

    missed = []
    for entry in next(iter(lacking.values())):
        counts = [repetition.missed for tried, repetition in repetitions if tried.origin == entry.origin]
        if count := min(counts, default=entry.people_count):
            missed.append((entry.erased_at.astimezone(now.tzinfo).date(), count))

    unsettled = tuple(name for _entry, repetition in repetitions for name in repetition.unsettled)
    return RepeatedErasures(erased=erased, unsettled=unsettled, missed=tuple(missed), is_complete=is_complete)


def _iter_repetitions(
    store: Store, lacking: dict[Path, list[ErasureEntry]]
) -> Iterator[tuple[ErasureEntry, Repetition]]:
    """Repeat each erasure from the first version that has it and can be opened."""
    (repeat,) = ERASURE_REPEATER.all()
    done: set[JournalEntryKey] = set()
    for version, entries in lacking.items():
        if all(entry.key in done for entry in entries):
            continue

        with ExitStack() as stack:
            source = None
            with suppress_and_log("a version with erasures cannot be opened", *_READ_ERRORS):
                source = stack.enter_context(closing(Store.open(stack.enter_context(copy_to_work_in(version)))))
            if source is None:
                continue

            for entry in entries:
                if entry.key not in done:
                    done.add(entry.key)
                    with source.read() as unit:
                        repetition = repeat(store, unit.session, entry)
                    yield entry, repetition


@contextmanager
def copy_to_work_in(file: Path) -> Iterator[Path]:
    """Yield a temporary copy in the cache, where opening and upgrading it leave neither a backup nor a log."""
    folder = ensure_folder(register_temp_path(ensure_private_temp_folder("looks") / uuid4().hex))
    try:
        copy = folder / f"{file.stem}{SUFFIX}"
        copy_database(file, copy, is_checked=False)
        yield copy
    finally:
        shutil.rmtree(folder, ignore_errors=True)

"""Whole copies of an association's file: read again and compared with the original before they take their name."""

from __future__ import annotations

import contextlib
import os
import sqlite3
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from uuid import uuid4

from secretariat.base.errors import EnvironmentFault
from secretariat.base.i18n import N_
from secretariat.base.leftovers import passing
from secretariat.base.writing import put_in_place, writing_fault
from secretariat.store.engine import is_sound, make_private
from secretariat.store.faults import WrongFile, is_damage, obstacle_of
from secretariat.store.plain import has_trigger_or_view, raw_connection
from secretariat.store.seal import digest_in, digest_of, is_to_seal, is_unaltered, make_alone, mark_altered, seal

_ALTERED = N_(
    "“{name}” is damaged, or another program changed it: nothing was copied, and the earlier copies stay. Open it in"
    " the window to have it repaired."
)
_DIFFERENT = N_("The copy “{name}” was not the same when it was read again, and was thrown away. Try another disk.")
_NOT_WRITTEN = N_(
    "The copy “{name}” could not be written ({reason}). Check that its disk is still there, or choose another."
)


class AlteredFile(EnvironmentFault):
    """The original is damaged: no copy of it may pass for a good one."""


def copy_database(source: Path, target: Path, *, is_checked: bool = True) -> None:
    """A whole copy of a live database, complete or absent; an existing target is replaced only at the end.

    The copy is read back and compared with the original byte by byte. Unless it only serves to be looked at or put
    aside, indexes and references are checked too, and a damaged original is refused (:class:`AlteredFile`).
    """
    refuse_itself(source, target)
    seals = is_checked and os.access(source, os.W_OK) and is_to_seal(source)
    try:
        _copy_whole(source, target, is_checked=is_checked, seals=seals)
    except AlteredFile:
        # The next opening would believe the new seal; but the disk of the copy may be at fault.
        with contextlib.suppress(sqlite3.Error, EnvironmentFault):
            if seals and not is_sound(source):
                mark_altered(source)
        raise


def _copy_whole(source: Path, target: Path, *, is_checked: bool, seals: bool) -> None:
    # A name of our own: another window may be writing the same backup.
    partial = passing(target.with_name(f"{target.name}.{uuid4().hex}.partial"))
    try:
        make_private(partial)
        expected = _copy(source, partial, is_checked=is_checked, seals=seals)
        with ThreadPoolExecutor() as looks, partial.open("rb+") as written:
            is_sound = looks.submit(lambda: not is_checked or _holds(partial))
            os.fsync(written.fileno())
            if expected and expected != digest_in(written):
                raise EnvironmentFault(_DIFFERENT, name=target.name)
        if not is_sound.result():
            raise AlteredFile(_ALTERED, name=source.name)
        put_database(partial, target)
    except OSError as error:
        raise writing_fault(error, target) from error
    except sqlite3.Error as error:
        raise copying_fault(error, source, target) from error
    finally:
        with contextlib.suppress(OSError):
            partial.unlink(missing_ok=True)


def put_database(ready: Path, target: Path) -> None:
    """Give a finished file its name. The journals that a deleted file left there would be played over it."""
    if not target.exists():
        for ending in ("-wal", "-shm", "-journal"):
            Path(f"{target}{ending}").unlink(missing_ok=True)
    put_in_place(ready, target)


def _copy(source: Path, partial: Path, *, is_checked: bool, seals: bool) -> int:
    """Copy one moment of the source; the digest of its pages. What is sealed now is not read a second time."""
    expected = seal(source, into=partial) if seals else 0
    if not expected:
        with raw_connection(source) as origin:
            origin.isolation_level = None
            origin.execute("BEGIN")
            expected = digest_of(origin, into=partial)
            if is_checked and not is_unaltered(origin, expected):
                raise AlteredFile(_ALTERED, name=source.name)
            if not expected:
                with contextlib.closing(sqlite3.connect(partial)) as copy:
                    origin.backup(copy)
                    copy.execute("PRAGMA journal_mode=DELETE")
                return 0
    make_alone(partial, expected if is_checked else 0)
    return expected


def _holds(copy: Path) -> bool:
    """Whether indexes and references are sound: each look goes all over the file, so both are taken at once."""
    with ThreadPoolExecutor() as looks:
        return all(looks.map(lambda check: _is_sound(copy, check), ("integrity_check(1)", "foreign_key_check")))


def _is_sound(copy: Path, check: str) -> bool:
    with raw_connection(copy) as connection:
        connection.execute("PRAGMA cache_size=-16384")  # in KiB
        return connection.execute(f"PRAGMA {check}").fetchone() in (("ok",), None)


def is_intact(copy: Path) -> bool:
    """Whether a copy is still what was written. Raises ``sqlite3.Error`` when it cannot be read."""
    with raw_connection(copy) as connection:
        is_unchanged = is_unaltered(connection, digest_of(connection)) and not has_trigger_or_view(connection)
    return is_unchanged and _holds(copy)


def refuse_itself(source: Path, target: Path) -> None:
    """Refuse to write a file over itself."""
    if source.resolve() == target.resolve():
        raise WrongFile(N_("“{name}” would be written over itself. Choose another name."), name=target.name)


def copying_fault(error: sqlite3.Error, source: Path, target: Path) -> EnvironmentFault:
    """What stood in the way: the original, which may be damaged or busy, or the place of the copy."""
    name = getattr(error, "sqlite_errorname", "")
    if is_damage(error):
        return AlteredFile(_ALTERED, name=source.name)
    at_fault = source if name.startswith(("SQLITE_BUSY", "SQLITE_LOCKED")) else target
    return obstacle_of(error, at_fault.name) or EnvironmentFault(_NOT_WRITTEN, name=target.name, reason=str(error))

"""The copies that are made by themselves: kept by association wherever its file lies, thinned out, served elsewhere."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import sqlite3
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import datetime
from pathlib import Path
from typing import Any

from secretariat.base.errors import EnvironmentFault
from secretariat.base.folders import backups_home
from secretariat.base.i18n import N_
from secretariat.base.paths import ensure_folder
from secretariat.base.writing import replacing
from secretariat.store.copying import AlteredFile, copy_database, is_intact, refuse_itself
from secretariat.store.engine import SUFFIX
from secretariat.store.faults import DamagedFile, WrongFile, obstacle_of
from secretariat.store.lineage import Entry, entry_numbered, has_entry, identity_of, last_entry, marks_of
from secretariat.store.plain import raw_connection

DAYS, WEEKS, MONTHS = 7, 4, 12
STAMP = "%Y-%m-%d_%H-%M-%S"
BEFORE_RESTORING, BEFORE_REPAIR = "avant-restauration", "abîmé"
_PUT_ASIDE = re.compile(rf"(.+)-(?:{BEFORE_RESTORING}|{BEFORE_REPAIR})-\d.*")
_FORMER = re.compile(r"(.+)-[0-9a-f]{8}")  # named after the place of the file
_ABOUT = "about.json"  # no backup bears this name


@dataclass(frozen=True, slots=True, kw_only=True)
class Backup:
    """One backup: where, when, how large (bytes) and how many members it holds.

    ``is_by_hand``: the user asked for it, so that the program never deletes it.
    ``is_whole``: it was read again and compared with the original. Those of the first versions were only counted.
    ``is_damaged``: it was found to be no longer what was written then.
    ``original``: the file that it was made of, where that is known.
    ``generation``: goes up in a folder whenever a backup does not continue the journal of the newest one, as after a
    restore. Journal numbers can only be compared within a generation.
    """

    path: Path
    made_at: datetime
    size: int
    member_count: int
    is_by_hand: bool = False
    is_whole: bool = True
    is_damaged: bool = False
    last: Entry | None = None
    original: str = ""
    generation: int = 0


def copy_elsewhere(source: Path, target: Path) -> None:
    """A whole copy where the user wants it; a file that stands there is replaced only by a later copy of itself."""
    refuse_itself(source, target)
    if target.exists() and not is_earlier_copy(source, target):
        raise WrongFile(
            N_("“{name}” is not an earlier copy of this association. Choose another name."), name=target.name
        )
    copy_database(source, target)


def is_earlier_copy(source: Path, target: Path) -> bool:
    """Whether all that was done in ``target`` was done in ``source`` too, and no window has it open."""
    if Path(f"{target}-wal").exists():
        return False
    try:
        with raw_connection(target, mode="ro&immutable=1") as connection:  # leaves no file beside it
            entry = last_entry(connection)
    except sqlite3.Error:
        return False
    with raw_connection(source) as connection:
        return entry is not None and has_entry(connection, entry)


def is_backup(file: Path) -> bool:
    """Whether a file lies among the backups of an association: one day it is thinned out, so nobody works in it."""
    folder = file.absolute().parent
    return re.fullmatch(r".+-[0-9a-f]{16}", folder.name) is not None and file.absolute() in _backup_files(folder)


def original_of(file: Path, known: Collection[str]) -> Path | None:
    """Which of the files known here a file is a copy of: it holds nothing that was not done there, or it was put
    aside when that one was restored or repaired."""
    if str(file) in known:  # the usual start waits for no stick and no share
        return None
    there = [Path(each) for each in known if os.path.exists(each)]
    if not os.path.exists(file) or any(each.samefile(file) for each in there):
        return None
    aside = _PUT_ASIDE.fullmatch(file.stem)
    for each in there:
        if aside and each.stem == aside[1]:
            return each
        with contextlib.suppress(sqlite3.Error):
            if is_earlier_copy(each, file):
                return each
    return None


def backups_folder(file: Path) -> Path:
    """The folder of an association's backups; those that were made under a former name or place are brought there.

    Of a file that is too damaged to say whose it is, they are known by what is left in it, else by its place.
    """
    home = backups_home()
    _bring_home(home)
    try:
        return folder_in(home, identity_of(file), file.stem)
    except sqlite3.Error:
        return _folder_of_damaged(home, file)


def _folder_of_damaged(home: Path, file: Path) -> Path:
    left = marks_of(file)
    known = {
        folder: marks_of(newest[0].path) if (newest := read_folder(folder)) else set() for folder in home.glob("*")
    }
    for folder in sorted(known, key=lambda each: len(known[each] & left), reverse=True):
        is_stranger = left and known[folder]
        if known[folder] & left or (not is_stranger and str(file) in _originals(folder)):
            return folder
    return home / file.stem


def folder_in(place: Path, identity: str, stem: str) -> Path:
    known = (folder for folder in place.glob("*") if folder.name.endswith(f"-{identity}"))
    return next(known, place / f"{stem}-{identity}")


def about(folder: Path) -> dict[str, Any]:
    """What is known of the association of a folder: where its ``file`` was, and which second place was chosen."""
    with contextlib.suppress(OSError, ValueError):
        return dict(json.loads((folder / _ABOUT).read_text(encoding="utf-8")))
    return {}


def _originals(folder: Path) -> set[str]:
    """The files that the backups of a folder were made of."""
    return {about(folder).get("file", ""), *(each.original for each in _read_folder(folder))} - {""}


def former_files(file: Path) -> list[Path] | None:
    """The other files of its association that this seat made backups of; ``None`` when it made one of this file."""
    known = _originals(backups_folder(file))
    if str(file) in known:
        return None
    there = [Path(each) for each in known if os.path.exists(each)]
    return None if any(map(file.samefile, there)) else there


def tell_about(folder: Path, **news: str) -> None:
    """Keep something in mind beside the backups."""
    known = about(folder)
    if known != known | news:
        _note(ensure_folder(folder) / _ABOUT, known | news)


def _note(file: Path, content: dict[str, Any]) -> None:
    with replacing(file) as partial:
        partial.write_text(json.dumps(content, ensure_ascii=False), encoding="utf-8")


def _bring_home(home: Path) -> None:
    """Sort what the first versions kept by the place of the file into the folders of the associations."""
    for folder in home.glob("*"):
        if (found := _FORMER.fullmatch(folder.name)) is None:
            continue
        for path in list(_backup_files(folder)):
            with contextlib.suppress(OSError, sqlite3.Error):  # what is damaged stays where it is
                target = folder_in(home, identity_of(path), found[1])
                target.mkdir(exist_ok=True)
                if not (target / path.name).exists():
                    for each in (path.with_suffix(".json"), path):
                        if each.exists():
                            each.replace(target / each.name)
        with contextlib.suppress(OSError):
            folder.rmdir()


def make_backup(file: Path, *, now: datetime, member_count: int, is_by_hand: bool = False) -> Backup:
    """Copy the file into its backups folder and thin out the old ones; a damaged file is refused and replaces none.

    The backup is named by the hour of ``now`` in its own time zone, which is the association's.
    """
    folder = ensure_folder(backups_folder(file))
    tell_about(folder, file=str(file))
    target = folder / f"{now.strftime(STAMP)}{SUFFIX}"
    made = Backup(path=target, made_at=now, size=0, member_count=member_count, is_by_hand=is_by_hand)
    return keep_backup(file, replace(made, original=str(file)))


def keep_backup(source: Path, made: Backup) -> Backup:
    """Copy a file to its place among backups, with what a list of them shows, and thin the others out."""
    target = made.path
    previous = next(iter(read_folder(target.parent)), None)
    copy_database(source, target)
    # A window that closed just after may have kept its own instead, and taken this one away.
    with contextlib.suppress(FileNotFoundError, sqlite3.OperationalError), raw_connection(target) as connection:
        notes = {"at": made.made_at.isoformat(), "members": made.member_count, "is_by_hand": made.is_by_hand}
        if previous is not None:
            notes["generation"] = previous.generation + (0 if has_entry(connection, previous.last) else 1)
        _note(target.with_suffix(".json"), notes | {"last": last_entry(connection), "file": made.original})
        made = read_backup(target)
        _thin_out(target.parent, made, connection)
    return made


def list_backups(file: Path) -> list[Backup]:
    """The backups of a file, newest first."""
    return read_folder(backups_folder(file))


def intact_backup(file: Path) -> Backup | None:
    """The newest backup of a file that is still what was written: each is read whole before it is relied on."""
    for each in _own(file, [each for each in list_backups(file) if each.is_whole]):
        try:
            if is_intact(each.path):
                return each
        except sqlite3.Error as error:
            if obstacle_of(error, each.path.name):
                continue  # out of reach now, which says nothing of its contents
        _mark_damaged(each.path)
    return None


def _own(file: Path, backups: list[Backup]) -> list[Backup]:
    """Without those of a copy that went its own way; where the file cannot tell, those made of another come last."""
    own, unsure = list[Backup](), list[Backup]()
    for each in backups:
        is_of_it = each.original in ("", str(file))
        try:
            with raw_connection(file) as connection:
                found = entry_numbered(connection, each.last[0]) if each.last else None
        except sqlite3.Error:
            (own if is_of_it else unsure).append(each)
        else:
            if found == each.last or (found is None and is_of_it):
                own.append(each)
    return own + unsure


@contextlib.contextmanager
def noticing_damage(backup: Path) -> Iterator[None]:
    """Mark a backup that proves damaged: it passes for a whole one no longer, and closing the file makes another."""
    try:
        yield
    except (AlteredFile, DamagedFile):
        _mark_damaged(backup)
        raise


def _mark_damaged(backup: Path) -> None:
    notes = backup.with_suffix(".json")
    with contextlib.suppress(OSError, ValueError, EnvironmentFault):
        datetime.strptime(backup.stem, STAMP)  # anything else is no backup of ours, nor are the notes beside it
        known = json.loads(notes.read_text(encoding="utf-8"))
        if "members" in known:
            _note(notes, known | {"is_damaged": True})


def read_folder(folder: Path) -> list[Backup]:
    """Return the backups of a folder, latest journal entry first; the clock may be wrong, and only breaks ties."""
    return sorted(
        _read_folder(folder),
        key=lambda backup: (backup.generation, backup.last[0] if backup.last else 0, backup.made_at),
        reverse=True,
    )


def _read_folder(folder: Path) -> Iterable[Backup]:
    for path in _backup_files(folder):
        with contextlib.suppress(FileNotFoundError):  # thinned out meanwhile
            yield read_backup(path)


def _backup_files(folder: Path) -> Iterable[Path]:
    for path in folder.glob(f"*{SUFFIX}"):
        with contextlib.suppress(ValueError):
            datetime.strptime(path.stem, STAMP)
            yield path


def read_backup(path: Path) -> Backup:
    """What stands beside a backup. Raises ``FileNotFoundError``."""
    notes: dict[str, Any] = {}
    with contextlib.suppress(OSError, ValueError):
        notes = json.loads(path.with_suffix(".json").read_text(encoding="utf-8"))
    last = notes.get("last")
    made_at = datetime.fromisoformat(notes["at"]) if "at" in notes else datetime.strptime(path.stem, STAMP)
    return Backup(
        path=path,
        made_at=made_at if made_at.tzinfo is not None else made_at.astimezone(),  # once by the clock of the computer
        size=path.stat().st_size,
        member_count=int(notes.get("members", 0)),
        is_by_hand=bool(notes.get("is_by_hand")),
        is_whole="last" in notes and not notes.get("is_damaged"),
        is_damaged=bool(notes.get("is_damaged")),
        last=(int(last[0]), str(last[1]), str(last[2])) if last else None,
        original=str(notes.get("file", "")),
        generation=int(notes.get("generation", 0)),
    )


def kept(stamps: Iterable[datetime]) -> set[datetime]:
    """Which of these backups stay: the newest of each of the last 7 days, 4 weeks and 12 months that have one."""
    newest_first = sorted(stamps, reverse=True)
    stay: set[datetime] = set()
    for key, count in (
        (lambda at: (at.date(),), DAYS),
        (lambda at: at.isocalendar()[:2], WEEKS),
        (lambda at: (at.year, at.month), MONTHS),
    ):
        seen: set[object] = set()
        for stamp in newest_first:
            period = key(stamp)
            if period not in seen:
                if len(seen) == count:
                    break
                seen.add(period)
                stay.add(stamp)
    return stay


def _thin_out(folder: Path, made: Backup, content: sqlite3.Connection) -> None:
    """Delete the backups that the 7 days / 4 weeks / 12 months do not keep.

    The one just made stays, whatever the clock says, and so do those that hold something it does not: they are of a
    copy that went its own way, or of what was recorded before an older backup was restored. Those made by hand and
    damaged ones stay too, and take no other's place.
    """
    ours = (each for each in _read_folder(folder) if not (each.is_by_hand or each.is_damaged))
    earlier = [each for each in ours if has_entry(content, each.last)]
    stay = kept(each.made_at for each in earlier) | {made.made_at}
    # A mistake of the afternoon is mended from the morning: the first backup of each hour stays until tomorrow.
    of_today = sorted(each.made_at for each in earlier if each.made_at.date() == made.made_at.date())
    stay |= set({at.hour: at for at in reversed(of_today)}.values())
    for each in earlier:
        if each.made_at not in stay:
            with contextlib.suppress(PermissionError):  # on Windows, while another window reads it: it goes next time
                each.path.unlink(missing_ok=True)
                each.path.with_suffix(".json").unlink(missing_ok=True)


def forget_backups(file: Path) -> None:
    """Delete all backups of an association that is given up."""
    shutil.rmtree(backups_folder(file), ignore_errors=True)

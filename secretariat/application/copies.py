"""The copies of an open association: made at rest and on closing, here and in the second place that was chosen."""

from __future__ import annotations

import contextlib
import os
import sqlite3
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta, tzinfo
from pathlib import Path

from secretariat.base import places
from secretariat.base.errors import EnvironmentFault
from secretariat.base.i18n import N_
from secretariat.store import second_place
from secretariat.store.backup import (
    Backup,
    about,
    backups_folder,
    copy_elsewhere,
    list_backups,
    make_backup,
    tell_about,
)
from secretariat.store.copying import copying_fault
from secretariat.store.lineage import last_entry
from secretariat.store.plain import raw_connection
from secretariat.store.store import Store

_NO_FILE = N_("This association lives on a server: its administrator makes the copies there.")
_OFTEN = timedelta(minutes=5)
_REST_S = 20.0


@dataclass(frozen=True, slots=True, kw_only=True)
class CopiesStanding:
    """How safe the work is: the last copy that was read again whole, the second place and what it received last."""

    made_at: datetime | None = None
    is_damaged: bool = False  # a later one was found damaged
    place: Path | None = None
    is_place_there: bool = True  # a stick may be in a drawer
    served_at: datetime | None = None
    is_on_same_disk: bool = False


class Copies:
    """What keeps the work safe. A server makes its own copies: there is none to make of it here.

    Instants are given in the time zone of the association.
    """

    def __init__(
        self, store: Store, *, count_members: Callable[[], int], exists: Callable[[], bool], zone: Callable[[], tzinfo]
    ) -> None:
        self._store = store
        self._count_members, self._exists, self._zone = count_members, exists, zone
        store.at_rest(_REST_S, self._serve_at_rest)
        store.at_rest(_OFTEN.total_seconds(), self.make_if_due)  # what came too soon after the last one

    def here(self) -> list[Backup]:
        """The backups on this computer, newest first."""
        return self._in_our_time(list_backups(self._store.file)) if self._store.file is not None else []

    def elsewhere(self) -> list[Backup]:
        """Those in the second place, newest first; none while it is not there."""
        file = self._store.file
        return self._in_our_time(second_place.backups_elsewhere(file)) if file is not None else []

    def days(self) -> list[date] | None:
        """The day of each backup, here and in the second place; nothing of a server, which has its own."""
        return None if self._store.file is None else [each.made_at.date() for each in (*self.here(), *self.elsewhere())]

    def standing(self) -> CopiesStanding | None:
        """What the first page says of the copies; nothing of a server."""
        file = self._store.file
        if file is None:
            return None
        here = self.here()
        whole = next((each for each in here if each.is_whole), None)
        place, served_at = second_place.second_place(file), second_place.served_at(file)
        return CopiesStanding(
            made_at=whole.made_at if whole is not None else None,
            is_damaged=any(each.is_damaged for each in here[: here.index(whole) if whole is not None else None]),
            place=place,
            is_on_same_disk=place is not None and places.is_on_same_disk(place / file.name, file),
            is_place_there=place is None or os.path.isdir(place),
            served_at=served_at.astimezone(self._zone()) if served_at is not None else None,
        )

    def make(self, *, is_by_hand: bool = False) -> Backup | None:
        """A backup that is read again and compared, here, then in the second place if it is there.

        One that fails is due again at the next closing.
        """
        file = self._store.file
        if file is None:
            return None
        try:
            self._store.refuse_absence()
            now = self._store.clock.now().astimezone(self._zone())
            made = make_backup(file, now=now, member_count=self._count_members(), is_by_hand=is_by_hand)
        except EnvironmentFault:
            self._keep_in_mind(owed="yes")
            raise
        self._keep_in_mind(owed="")
        second_place.serve_second_place(file)
        return made

    def make_if_due(self) -> None:
        """On closing and in a long pause: what is in no backup yet comes into one, and a stick gets the newest."""
        file = self._store.file
        if file is None or self._store.is_read_only:
            return
        self._store.refuse_absence()  # its stick was pulled out
        try:
            if self._exists() and self._is_due(file):
                self.make()
            else:
                second_place.serve_second_place(file)
        except sqlite3.Error as error:  # it was damaged while it was open
            raise copying_fault(error, file, file) from error

    def choose_second_place(self, place: Path | None) -> None:
        """Serve this folder from now on, and at once; or none."""
        file = self._file()
        second_place.choose_second_place(file, place)
        if place is not None and second_place.serve_second_place(file) is None and not self.elsewhere():
            self.make()

    def copy_to(self, target: Path) -> None:
        """Write a verified copy of the whole file elsewhere; it replaces nothing but an earlier copy of the same."""
        copy_elsewhere(self._file(), target)

    def _is_due(self, file: Path) -> bool:
        with raw_connection(file) as connection:
            last = last_entry(connection)
        here = self.here()
        whole = [each for each in here if each.is_whole]
        if any(each.last == last for each in whole):
            return False
        is_owed = bool(about(backups_folder(file)).get("owed")) or any(each.is_damaged for each in here)
        return self._store.has_written or is_owed or self._are_old(whole)

    def _are_old(self, backups: list[Backup]) -> bool:
        """Whether there are some, but none of the last minutes; a clock that was set back makes none of them recent."""
        now = self._store.clock.now()
        return bool(backups) and not any(abs(now - each.made_at) < _OFTEN for each in backups)

    def _serve_at_rest(self) -> None:
        """A file that stays open for weeks has its backups too, and a stick that was plugged in gets its own."""
        whole = [each for each in self.here() if each.is_whole]
        if (not whole or self._are_old(whole)) and self._exists():
            self.make()
        elif self._store.file is not None:
            second_place.serve_second_place(self._store.file)

    def _keep_in_mind(self, **news: str) -> None:
        with contextlib.suppress(EnvironmentFault, OSError):
            tell_about(backups_folder(self._file()), **news)

    def _file(self) -> Path:
        if self._store.file is None:
            raise EnvironmentFault(_NO_FILE)
        return self._store.file

    def _in_our_time(self, backups: list[Backup]) -> list[Backup]:
        zone = self._zone() if backups else None
        return [replace(each, made_at=each.made_at.astimezone(zone)) for each in backups]

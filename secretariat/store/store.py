"""One open association: read and write units, the change feed, and a clean close."""

from __future__ import annotations

import os
import sqlite3
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

from sqlalchemy import select, update
from sqlalchemy.exc import DBAPIError, IntegrityError
from sqlalchemy.orm import Session

from secretariat.base.clock import Clock, SystemClock
from secretariat.base.errors import Cancelled, EnvironmentFault, SecretariatError
from secretariat.base.servers import without_passwords
from secretariat.store.changes import ChangeFeed, Changes
from secretariat.store.engine import (
    check_file,
    is_server,
    is_sound,
    is_unused_copy,
    new_file,
    server_engine,
    sqlite_engine,
    whole_name,
)
from secretariat.store.faults import DAMAGED, DamagedFile, StillUsed, fault_of, obstacle_of, translated_faults
from secretariat.store.journal import journal_entry
from secretariat.store.live import LiveFile
from secretariat.store.operations import Operation, present_operation
from secretariat.store.plain import raw_connection
from secretariat.store.reading import Readings
from secretariat.store.seal import Condition, condition_of, mark_altered, seal
from secretariat.store.settling import Settler
from secretariat.store.units import ReadUnit, WriteUnit

if TYPE_CHECKING:
    from sqlalchemy import Engine

_REST_S, _LONG_REST_S = 0.3, 3.0
_CHECK_WHOLE_FILE_BELOW = 64 * 1024 * 1024


class Store:
    """An open database. Units are short: open one, do the work, leave it; never hand a session out."""

    def __init__(self, engine: Engine, target: str, *, clock: Clock, actor: str, seat: str, read_only: bool) -> None:
        self.engine = engine
        self._writing = engine.execution_options(secretariat_write=True)
        # On a server each reading sees one moment, as a file's readings always do.
        self._reading = (
            engine.execution_options(isolation_level="REPEATABLE READ", postgresql_readonly=True)
            if is_server(target)
            else engine
        )
        self.target = target
        self.clock = clock
        self.actor = actor
        self.person = actor  # the name to print on papers; empty where only the computer's account is known
        self.seat = seat
        self.is_read_only = read_only
        self.changes = ChangeFeed()
        # Each looks at an action about to be committed, and tells what follows from it for others.
        self.consequences: tuple[Callable[[WriteUnit], Iterable[str]], ...] = ()
        # Each writes what an action means for the rows of a feature above the one that made it, before the checks.
        self.sequels: tuple[Callable[[WriteUnit], None], ...] = ()
        # Each looks at whatever is about to be committed, an undoing too, and refuses what must not be.
        self.checks: tuple[Callable[[WriteUnit], None], ...] = ()
        self.has_written = False
        self.is_altered = False  # not by this program: damaged, or another one wrote to it
        self.was_copy = False  # until it was opened now: it knows nothing of what happened since it was made
        self._last_seen = 0
        self._known: set[int] = set()
        self._own: set[int] = set()  # what this window did itself
        self.readings = Readings(engine)
        self._live: LiveFile | None = None
        if self.file is not None and not read_only:
            self._live = LiveFile(self.file)
            self._live.watch(engine)
        self._settler = Settler()
        self._settler.add(_REST_S, self._empty_journal)
        self._settler.add(_LONG_REST_S, self._seal)

    @classmethod
    def create(cls, target: str | Path, *, clock: Clock | None = None, actor: str = "", seat: str = "") -> Store:
        """Make a new, empty association database; refuses one that exists already."""
        from secretariat.store.migrate import migrate

        target = whole_name(target)
        if is_server(target):
            target = without_passwords(str(target))
            engine = server_engine(target)
        else:
            new_file(Path(target))
            engine = sqlite_engine(Path(target))
        with translated_faults(str(target)):
            migrate(engine)
        return cls(engine, str(target), clock=clock or SystemClock(), actor=actor, seat=seat, read_only=False)

    @classmethod
    def open(
        cls,
        target: str | Path,
        *,
        clock: Clock | None = None,
        actor: str = "",
        seat: str = "",
        read_only: bool = False,
    ) -> Store:
        """Open an existing association; what is foreign, damaged or newer is refused and left untouched."""
        from secretariat.store.migrate import needs_migration, upgrade

        target, is_altered, was_copy = whole_name(target), False, False
        if is_server(target):
            target = without_passwords(str(target))
            engine = server_engine(target)
        else:
            file = Path(target)
            check_file(file)
            is_altered, was_copy = _examine(file), is_unused_copy(file)
            engine = sqlite_engine(file, read_only=read_only)
        with translated_faults(str(target)):
            is_older = needs_migration(engine, str(target))
            if is_altered and not read_only:
                mark_altered(Path(target))
            if is_older and not read_only:
                upgrade(engine, None if is_server(target) else Path(target))
        store = cls(engine, str(target), clock=clock or SystemClock(), actor=actor, seat=seat, read_only=read_only)
        store.is_altered, store.was_copy = is_altered, was_copy
        from secretariat.store.watch import recent_entries

        with store.read() as unit:
            store._known = recent_entries(unit.session)
            store._last_seen = max(store._known, default=0)
        return store

    @property
    def file(self) -> Path | None:
        """The SQLite file, or nothing on a server."""
        return None if is_server(self.target) else Path(self.target)

    @property
    def is_server(self) -> bool:
        return is_server(self.target)

    @contextmanager
    def read(self) -> Iterator[ReadUnit]:
        """A read unit; its transaction is rolled back at the end."""
        self.readings.go_on()
        if self._live is not None:
            self._live.stand_by(self.engine)
        with self._told(), Session(self._reading, autoflush=False, expire_on_commit=False) as session:
            yield ReadUnit(session)
            session.rollback()

    @contextmanager
    def write(self, message: str, **values: object) -> Iterator[WriteUnit]:
        """A write unit labelled for the journal; commits at the end, or leaves everything as before on any error."""
        live = self._live
        if live is not None:
            live.refuse_another()
            live.stand_by(self.engine)
        operation = present_operation()
        number = operation.next_step(self._is_journaled)
        device = operation.device
        actor, seat, own = (device, f"{self.seat} {device}", set()) if device else (self.actor, self.seat, self._own)
        with self._told(), Session(self._writing, autoflush=True, expire_on_commit=False) as session:
            unit = WriteUnit(session, now=self.clock.now(), actor=actor, seat=seat, own=own)
            unit.operation = number
            unit.label(message, **values)
            yield unit
            session.flush()
            if not unit.images and unit.kind == "do" and unit.counter is None:
                session.commit()
                return
            for step in (*self.sequels, *self.checks):
                step(unit)
            entailed = tuple(text for look in self.consequences for text in look(unit)) if unit.kind != "undo" else ()
            entry_id = unit.journaled_as or unit.write_journal()
            if not self._commit(session, operation, number):
                return
        if live is not None:
            live.stand_by(self.engine)
            self._settler.touch()
        self.has_written = True
        self._known.add(entry_id)
        if unit.is_followed:
            own.add(entry_id)
        self.changes.publish(
            Changes(
                entry_id=entry_id,
                message=unit.message,
                values=unit.values,
                tables=unit.touched,
                seat=unit.seat,
                kind=unit.kind,
                is_undoable=unit.is_undoable,
                operation=operation.number,
                is_typing=unit.is_typing,
                entailed=entailed,
            )
        )

    @contextmanager
    def _told(self) -> Iterator[None]:
        """Say of whatever goes wrong with an altered file that the file is damaged: no value in it can be relied on."""
        try:
            with translated_faults(self.target):
                yield
        except (SecretariatError, Cancelled):
            raise
        except Exception as error:
            if not self.is_altered:
                raise
            raise DamagedFile(DAMAGED, name=Path(self.target).name) from error

    def _commit(self, session: Session, operation: Operation, number: str) -> bool:
        """Commit; when the line was cut before the answer, look whether the action is there. False: nobody knows."""
        try:
            session.commit()
        except IntegrityError as error:
            raise StillUsed from error  # a file looks only now whether a replay left something without its owner
        except DBAPIError as error:
            fault = fault_of(error, self.target) if self.is_server else None
            if fault is None:
                raise
            session.invalidate()
            try:
                if not self._is_journaled(number):
                    raise fault from error
            except EnvironmentFault as unreachable:
                if unreachable is fault or not operation.doubt(fault):
                    raise
                return False
        return True

    def _is_journaled(self, number: str) -> bool:
        """Whether a step of an operation is in the journal."""
        with self.read() as unit:
            found = unit.session.scalar(select(journal_entry.c.id).where(journal_entry.c.operation == number))
            return found is not None

    def has_recorded(self, operation: Operation) -> bool:
        """Whether an operation of this number has recorded something, in whichever run of the program."""
        return self._is_journaled(operation.first_step)

    def seal_history(self) -> None:
        """Make everything done so far the starting point: it can no longer be undone."""
        with translated_faults(self.target), Session(self._writing) as session:
            session.execute(update(journal_entry).values(is_undoable=False))
            session.commit()

    def poll(self) -> list[Changes]:
        """What other seats and programs committed since the last look; published like our own changes."""
        from secretariat.store.watch import WINDOW, changes_since

        with self.read() as unit:
            found, self._last_seen = changes_since(unit.session, self._last_seen, self._known)
        for changes in found:
            self._known.add(changes.entry_id)
            self.changes.publish(changes)
        # In its place: e-mails are sent in another thread, which adds to it meanwhile.
        self._known -= {each for each in tuple(self._known) if each <= self._last_seen - 2 * WINDOW}
        return found

    def at_rest(self, seconds: float, step: Callable[[], object]) -> None:
        """Carry this out, in another thread, each time that nothing was written for so long."""
        self._settler.add(seconds, step)

    def integrity(self) -> str:
        """``ok``, ``altered`` when a byte is not as the program left it, or what the database finds wrong."""
        with self.read() as unit:
            if self.is_server:
                return "ok"
            connection = unit.session.connection()
            found = connection.exec_driver_sql("PRAGMA integrity_check(1)").scalar_one()
            if found == "ok" and connection.exec_driver_sql("PRAGMA foreign_key_check").first() is not None:
                found = "foreign keys"
            if found == "ok" and self.is_altered:
                found = "altered"
            return str(found)

    def refuse_absence(self) -> None:
        """Raise when the file is no longer in its place."""
        if self._live is not None and not os.path.exists(self._live.file):
            self._live.refuse_another()

    def _empty_journal(self) -> None:
        """Bring everything into the file, so that a copy of it is whole."""
        if self._live is not None:
            self._live.refuse_another()
            self._live.stand_by(self.engine)
            with raw_connection(self._live.file, mode="rw") as connection:
                connection.execute("PRAGMA wal_checkpoint(FULL)")

    def _seal(self) -> None:
        if self._live is not None:
            self._live.refuse_another()
            self._live.stand_by(self.engine)
            seal(self._live.file)

    def end_steps(self) -> None:
        """Carry out nothing at rest any more: whoever closes the file does it all, and is not disturbed."""
        self._settler.stop()

    def close(self) -> None:
        """Seal the file and empty its journal, so that a copied file is whole, and let go of it."""
        self.end_steps()
        self.engine.dispose()
        if self._live is not None and os.path.exists(self._live.file) and not self._live.is_replaced():
            try:
                seal(self._live.file)
                connection = sqlite3.connect(self._live.file, timeout=1)
                try:
                    connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")
                finally:
                    connection.close()
            except sqlite3.Error:
                return  # another window still writes: it will empty the log when it closes


def _examine(file: Path) -> bool:
    """Refuse a damaged file; whether anything but this program altered it."""
    try:
        condition = condition_of(file)
    except sqlite3.Error as error:
        raise obstacle_of(error, file.name) or DamagedFile(DAMAGED, name=file.name) from error
    if condition is Condition.UNCHANGED:
        return False
    if file.stat().st_size < _CHECK_WHOLE_FILE_BELOW and not is_sound(file):
        raise DamagedFile(DAMAGED, name=file.name)
    return condition is Condition.ALTERED

"""Saving what a damaged file still holds: every row that can be read, and from the last good copy those that cannot."""

from __future__ import annotations

import contextlib
import re
import sqlite3
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path

from secretariat.base.errors import SecretariatError
from secretariat.base.i18n import N_
from secretariat.base.leftovers import passing
from secretariat.store.backup import BEFORE_REPAIR, intact_backup
from secretariat.store.copying import copy_database
from secretariat.store.engine import APPLICATION_ID, check_file, make_private
from secretariat.store.faults import DamagedFile, WrongFile
from secretariat.store.journal import counter, journal_change, journal_entry
from secretariat.store.lineage import has_entry, last_entry
from secretariat.store.plain import raw_connection
from secretariat.store.restoring import exchange
from secretariat.store.seal import digest_of, has_seal_of
from secretariat.store.store import Store

NOTHING = N_("Nothing can be read in “{name}” any more, and no copy of it was found. Choose another file.")
_CHANGING = frozenset({journal_entry.name, counter.name, "alembic_version"})  # their rows change and have no version
_TABLE_OR_INDEX = re.compile(r'CREATE (TABLE "?\w+"? ?\(|(UNIQUE )?INDEX )')
_LAST_ID = 1 << 62
_DEEPEST = 50  # references of references

Row = tuple[object, ...]  # its id first
Gap = tuple[int, int]  # first and last id between which nothing can be read


@dataclass(frozen=True, slots=True, kw_only=True)
class Repaired:
    """How many rows were read, were taken from a copy instead, or may be missing; the damaged file as it was kept.

    ``unsure``: those that were read and that nothing confirms, neither the seal of the file nor a copy. One letter may
    have changed in them, and nobody can tell.
    """

    read: int
    copied: int
    unsure: int
    copied_at: datetime | None
    kept: Path | None
    lost: Mapping[str, int] = field(default_factory=dict)
    """How many rows each table may lack; 0 where the loss cannot be counted."""

    @property
    def missing(self) -> int:
        """How many rows may be missing, as far as they can be counted."""
        return sum(self.lost.values())


def can_be_repaired(file: Path) -> bool:
    """Whether anything of a damaged file can be read, or a good copy of it was kept."""
    if intact_backup(file) is not None:
        return True
    with contextlib.suppress(sqlite3.Error), _readable(file) as old:
        return bool(_tables(old))
    return False


def repair_file(file: Path, *, now: datetime) -> Repaired:
    """Put a sound file with all that can be saved in the place of a damaged one, which stays beside it."""
    with contextlib.suppress(DamagedFile):
        check_file(file)
    copy = intact_backup(file)
    ready = passing(file.with_name(f"{file.stem}.repaired.partial"))
    ready.unlink(missing_ok=True)
    try:
        saving = _Saving(copy.path if copy is not None else None)
        try:
            saving.save(file, ready)
            Store.open(ready, read_only=True).close()  # only then it is repaired
        except (sqlite3.DatabaseError, SecretariatError) as error:
            if copy is None:
                raise WrongFile(NOTHING, name=file.name) from error
            ready.unlink()
            copy_database(copy.path, ready)
            saving.take_copy(ready)
        kept = exchange(ready, file, BEFORE_REPAIR, now)
    finally:
        with contextlib.suppress(OSError):
            ready.unlink(missing_ok=True)
    return Repaired(
        read=saving.read,
        copied=saving.copied,
        lost=dict(saving.lost),
        unsure=saving.unsure,
        copied_at=copy.made_at if copy is not None and saving.copied else None,
        kept=kept,
    )


@contextlib.contextmanager
def _readable(file: Path) -> Iterator[sqlite3.Connection]:
    """The damaged file; without the journal beside it when that one belongs to another file and this one is whole."""
    with raw_connection(file, mode="ro&immutable=1" if _is_whole(file) else "ro") as connection:
        connection.text_factory = lambda raw: raw.decode("utf-8", "replace")
        connection.execute("PRAGMA writable_schema=ON")  # else nothing is read of a file that was cut short
        yield connection


def _is_whole(file: Path) -> bool:
    """Whether a file is as it was sealed, whatever lies beside it."""
    with contextlib.suppress(sqlite3.Error), raw_connection(file, mode="ro&immutable=1") as alone:
        return has_seal_of(alone, digest_of(alone))
    return False


def _tables(connection: sqlite3.Connection) -> list[str]:
    found = connection.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND sql IS NOT NULL ORDER BY rowid")
    return [row[0] for row in found if not row[0].startswith("sqlite_")]


class _Saving:
    """Fills a new file with what an old one and a copy hold, and counts."""

    _new: sqlite3.Connection

    def __init__(self, copy: Path | None) -> None:
        self._copy = copy
        self._ends: dict[str, int] = {}
        self.read = self.copied = self.unsure = 0
        self.lost: Counter[str] = Counter()
        self._taken: set[tuple[str, object]] = set()  # from the copy, by table and id
        self._confirmed = 0  # rows that are the same in the copy
        self._in_the_way: list[tuple[str, list[str], Row]] = []  # of a row that was altered to say the same

    def save(self, file: Path, ready: Path) -> None:
        """Write all that can be saved; raises ``sqlite3.DatabaseError`` when not even the names of tables are left."""
        make_private(ready)
        with contextlib.closing(sqlite3.connect(ready, isolation_level=None)) as self._new:
            self._new.execute(f"PRAGMA application_id={APPLICATION_ID}")
            self._new.execute("PRAGMA foreign_keys=OFF")
            self._new.execute("BEGIN")
            with _readable(file) as old:
                self._take_all(old)
            self._new.execute("COMMIT")
            self.unsure = 0 if _is_whole(file) else self.read + self.copied - self._confirmed
            self._new.execute(f"PRAGMA user_version={digest_of(self._new)}")

    def take_copy(self, ready: Path) -> None:
        """Count every row as taken from the backup, and the loss of every table as unknown."""
        with raw_connection(ready) as whole:
            counts = (whole.execute(f'SELECT count(*) FROM "{name}"').fetchone()[0] for name in _tables(whole))
            self.read, self.copied, self.unsure = 0, sum(counts), 0
            self.lost = Counter(dict.fromkeys(_tables(whole), 0))

    def _take_all(self, old: sqlite3.Connection) -> None:
        with contextlib.suppress(sqlite3.DatabaseError):
            self._ends = dict(old.execute("SELECT name, seq FROM sqlite_sequence").fetchall())
        made = old.execute("SELECT type, name, sql FROM sqlite_master WHERE sql IS NOT NULL ORDER BY rowid").fetchall()
        # These statements are about to be run, and the type that the file gives them may be a lie.
        if not all(_TABLE_OR_INDEX.match(str(sql)) for _kind, _name, sql in made):
            raise sqlite3.DatabaseError("the schema holds more than tables and indexes")
        for _kind, _name, sql in (each for each in made if each[0] == "table" and not each[1].startswith("sqlite_")):
            self._new.execute(sql)
        with contextlib.ExitStack() as stack:
            copy = stack.enter_context(raw_connection(self._copy)) if self._copy is not None else None
            for name in _tables(self._new):
                self._take(old, copy, name)
            if copy is not None:
                is_earlier = _is_earlier(copy, self._new)
                for name in _tables(self._new):
                    self._compare(copy, name, may_correct=is_earlier and name not in _CHANGING)
            for name, columns, row in self._in_the_way:
                is_put = self._put(name, columns, row)
                self.read += is_put
                self._lose(name, 1 - is_put)
            self._mend_references(copy)
            if copy is not None:
                self._count_changed_since(copy)
        for _kind, _name, sql in (each for each in made if each[0] != "table"):
            self._new.execute(sql)
        for name, last in self._ends.items():  # no id is given twice, even when those who had them are lost
            self._new.execute("UPDATE sqlite_sequence SET seq = max(seq, ?) WHERE name = ?", (last, name))

    def _take(self, old: sqlite3.Connection, copy: sqlite3.Connection | None, table: str) -> None:
        gaps: list[Gap] = []
        columns = [row[1] for row in self._new.execute(f'PRAGMA table_info("{table}")')]
        for row in _rows(old, table, columns, gaps):
            if self._put(table, columns, row):
                self.read += 1
            else:
                self._in_the_way.append((table, columns, row))
        for first, last in gaps:
            found = _between(copy, table, columns, first, last) if copy is not None else []
            taken = sum(self._put(table, columns, row) for row in found)
            self.copied += taken
            self._taken.update((table, row[0]) for row in found)
            end = min(last, self._ends.get(table, first - 1))  # the last id that was ever given
            self._lose(table, end - first + 1 - taken)
            if table not in self._ends and not (self._ends and self._has_sequence(table)):  # no last id to count to
                self.lost[table] += 0

    def _has_sequence(self, table: str) -> bool:
        """Return whether SQLite records the last id of a table once it has had a row."""
        (sql,) = self._new.execute("SELECT sql FROM sqlite_master WHERE name = ?", (table,)).fetchone()
        return "AUTOINCREMENT" in sql

    def _count_changed_since(self, copy: sqlite3.Connection) -> None:
        """A row from the copy lacks what the journal says was done to it since: a payment is not cancelled there."""
        (last,) = copy.execute(f"SELECT coalesce(max(id), 0) FROM {journal_entry.name}").fetchone()
        since = f"SELECT DISTINCT table_name, first_id FROM {journal_change.name} WHERE entry_id > ?"
        for table, _id in self._taken.intersection(self._new.execute(since, (last,))):
            self._lose(table, 1)

    def _lose(self, table: str, count: int) -> None:
        if count > 0:
            self.lost[table] += count

    def _compare(self, copy: sqlite3.Connection, table: str, *, may_correct: bool) -> None:
        """Take from the copy the rows that are no longer what they were there, though nobody recorded a change."""
        columns = [row[1] for row in self._new.execute(f'PRAGMA table_info("{table}")')]
        version = columns.index("version") + 1 if "version" in columns else None
        names = ", ".join(f'"{each}"' for each in ("rowid", *columns))
        for row in _between(copy, table, columns, 0, _LAST_ID):
            found = self._new.execute(f'SELECT {names} FROM "{table}" WHERE rowid = ?', row[:1]).fetchone()
            if found == row:
                self._confirmed += 1
            elif may_correct and found is not None and (version is None or found[version] == row[version]):
                self._new.execute(f'DELETE FROM "{table}" WHERE rowid = ?', row[:1])
                is_put = self._put(table, columns, row)
                self.read, self.copied = self.read - 1, self.copied + is_put
                self._lose(table, 1 - is_put)
                self._confirmed += is_put

    def _put(self, table: str, columns: list[str], row: Row) -> int:
        names = ", ".join(f'"{each}"' for each in ("rowid", *columns))
        marks = ", ".join("?" * len(row))
        return self._new.execute(f'INSERT OR IGNORE INTO "{table}" ({names}) VALUES ({marks})', row).rowcount

    def _mend_references(self, copy: sqlite3.Connection | None) -> None:
        """Bring back what rows point to from the copy; a row that points to nothing would stop the program later."""
        for _depth in range(_DEEPEST):
            broken = self._new.execute("PRAGMA foreign_key_check").fetchall()
            if not broken:
                return
            for table, row_id, parent, key in broken:
                reference = next(
                    each for each in self._new.execute(f'PRAGMA foreign_key_list("{table}")') if each[0] == key
                )
                found = self._new.execute(
                    f'SELECT "{reference[3]}" FROM "{table}" WHERE rowid = ?', (row_id,)
                ).fetchone()
                columns = [row[1] for row in self._new.execute(f'PRAGMA table_info("{parent}")')]
                back = _between(copy, parent, columns, found[0], found[0]) if copy is not None and found else []
                if back and self._put(parent, columns, back[0]):
                    self.copied, self._confirmed = self.copied + 1, self._confirmed + 1
                else:
                    self._lose(table, self._new.execute(f'DELETE FROM "{table}" WHERE rowid = ?', (row_id,)).rowcount)


def _is_earlier(copy: sqlite3.Connection, new: sqlite3.Connection) -> bool:
    """Whether all that was done in the copy was done in the other too, on the same tables."""
    revision = "SELECT version_num FROM alembic_version"
    same = copy.execute(revision).fetchone() == new.execute(revision).fetchone()
    return same and has_entry(new, last_entry(copy))


def _rows(old: sqlite3.Connection, table: str, columns: list[str], gaps: list[Gap]) -> Iterator[Row]:
    """Every row that can be read, with its id before it; the gaps are noted on the way."""
    names = ", ".join(f'"{each}"' for each in ("rowid", *columns))
    query = f'SELECT {names} FROM "{table}" NOT INDEXED WHERE rowid >= ? ORDER BY rowid'
    first = 0
    while first < _LAST_ID:
        try:
            for row in old.execute(query, (first,)):
                if row[0] >= first:  # pages that point to each other in a circle give rows again
                    first = row[0] + 1
                    yield row
            return
        except sqlite3.DatabaseError:
            after = _next_readable(old, table, first)
            gaps.append((first, after - 1))
            first = after


def _next_readable(old: sqlite3.Connection, table: str, first: int) -> int:
    """The first id after ``first``, which cannot be read, from which the table can be read again."""
    step = 1
    while not _can_read(old, table, first + step):
        step *= 2
        if step >= _LAST_ID:
            return _LAST_ID
    low, high = first + step // 2, first + step  # not here, here
    while high - low > 1:
        middle = (low + high) // 2
        low, high = (low, middle) if _can_read(old, table, middle) else (middle, high)
    return high


def _can_read(old: sqlite3.Connection, table: str, first: int) -> bool:
    try:
        old.execute(f'SELECT * FROM "{table}" NOT INDEXED WHERE rowid >= ? ORDER BY rowid LIMIT 1', (first,)).fetchone()
    except sqlite3.DatabaseError:
        return False
    return True


def _between(copy: sqlite3.Connection, table: str, columns: list[str], first: int, last: int) -> list[Row]:
    names = ", ".join(f'"{each}"' for each in columns)
    try:
        return copy.execute(
            f'SELECT rowid, {names} FROM "{table}" WHERE rowid BETWEEN ? AND ?', (first, last)
        ).fetchall()
    except sqlite3.DatabaseError:  # a copy of an earlier schema
        return []

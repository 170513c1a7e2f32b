"""Repair a damaged database from its readable rows and, for the rest, the last good backup."""

from __future__ import annotations

import contextlib
import sqlite3
from collections import Counter
from collections.abc import Iterator, Mapping
from datetime import datetime
from pathlib import Path
from typing import Any, cast

import msgspec

from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import SecretariatError
from secretariat.core.i18n import N_
from secretariat.core.structs import Struct
from secretariat.core.tempfiles import register_temp_path
from secretariat.db.backups.backup import BEFORE_REPAIR, verify_newest_backup
from secretariat.db.backups.backup_restore import swap_database_file
from secretariat.db.backups.erasure_carryover import (
    RepeatedErasures,
    copy_to_work_in,
    list_lacking_erasures,
    repeat_erasures,
    repeat_erasures_of,
)
from secretariat.db.backups.verified_copy import copy_database_under_key, read_schema, translate_copy_error
from secretariat.db.change_journal import counter, journal_change, journal_entry
from secretariat.db.checksum import compute_database_checksum, has_checksum
from secretariat.db.engines import APPLICATION_ID, create_private_file
from secretariat.db.errors import DamagedFileError, WrongFileError
from secretariat.db.file_checks import check_database_file
from secretariat.db.file_lineage_check import has_journal_entry, read_last_entry_key
from secretariat.db.legal_numbers import SkippedNumbers, skip_issued_numbers
from secretariat.db.raw_sqlite import check_pages_read, connect_to_file, is_encrypted, raw_connection, read_file_key
from secretariat.db.sharing.seen_actions import accept_replacement
from secretariat.db.sharing.sharing_links import update_link
from secretariat.db.sharing.writer_note import check_no_other_writer
from secretariat.db.store import Store

UNRECOVERABLE_MESSAGE = N_("“{name}” is unreadable and no backup was found. Choose another file.")
# The rows of these tables change and have no version.
_UNVERSIONED_TABLES = frozenset({journal_entry.name, counter.name, "alembic_version"})
_LAST_ID = 1 << 62
_MAX_REFERENCE_DEPTH = 50
_BATCH_SIZE = 64
_UNCOUNTED = 0  # the loss of a table that may lack rows, in unknown number

Row = tuple[object, ...]  # starts with the rowid
Gap = tuple[int, int]  # first and last id of an unreadable range


class RepairResult(Struct, frozen=True, kw_only=True):
    """Count the rows ``read`` from the file or ``copied`` from a backup; ``kept`` is the damaged file's path.

    ``unsure`` counts rows confirmed by neither the checksum nor a backup, which may be silently altered.
    """

    read: int
    copied: int
    unsure: int
    copied_at: datetime | None
    kept: Path | None
    skipped: SkippedNumbers
    erasures: RepeatedErasures = RepeatedErasures()
    lost: Mapping[str, int] = msgspec.field(default_factory=dict)
    """Number of rows that each table may lack; 0 where the loss cannot be counted."""

    @property
    def missing(self) -> int:
        """Return the total of possibly missing rows, as far as they can be counted."""
        return sum(self.lost.values())

    def list_notices(self) -> list[str]:
        return [*self.skipped.list_notices(), *self.erasures.list_notices()]


def can_be_repaired(file: Path) -> bool:
    """Return whether a damaged file has readable tables or an intact backup."""
    if verify_newest_backup(file) is not None:
        return True
    with (
        suppress_and_log("the file cannot be repaired", sqlite3.Error),
        contextlib.closing(_DamagedFile(file)) as old,
        old.read() as connection,
    ):
        return bool(_list_tables(connection))
    return False


def repair_file(file: Path, *, now: datetime) -> RepairResult:
    """Replace a damaged database with all that can be recovered, keeping the damaged file beside it.

    Raises ``WrongFileError`` if the file is not an association's, or if nothing is readable and there is no backup;
    ``InfrastructureError`` if it is open elsewhere or cannot be written; and ``KeyRequiredError``.
    """
    check_no_other_writer(file)
    with contextlib.suppress(DamagedFileError):
        check_database_file(file)

    backup = verify_newest_backup(file)
    repaired_path = register_temp_path(file.with_name(f"{file.stem}.repaired.partial"))
    repaired_path.unlink(missing_ok=True)
    try:
        salvager = _Salvager(backup.path if backup is not None else None)
        try:
            salvager.salvage(file, repaired_path)
            Store.open(repaired_path, read_only=True).close()  # the repair counts only if the file opens
        except (sqlite3.DatabaseError, SecretariatError) as error:
            if backup is None:
                raise WrongFileError(UNRECOVERABLE_MESSAGE, name=file.name) from error

            # Salvaging failed: fall back on the whole backup.
            repaired_path.unlink()
            copy_database_under_key(backup.path, repaired_path, read_file_key(file) or read_file_key(backup.path))
            salvager.count_as_restored(repaired_path)
            erasures = repeat_erasures(repaired_path, file, now=now)
        else:
            erasures = RepeatedErasures()
            if backup is not None and _lacks_erasures(backup.path, repaired_path):
                salvager, erasures = _salvage_without_erased_people(file, repaired_path, backup.path, now)

        skipped = skip_issued_numbers(repaired_path, file)
        update_link(file, is_repaired=True)
        damaged_path = swap_database_file(repaired_path, file, BEFORE_REPAIR, now)
        accept_replacement(file, damaged_path)
    finally:
        with contextlib.suppress(OSError):
            repaired_path.unlink(missing_ok=True)

    return RepairResult(
        read=salvager.read,
        copied=salvager.copied,
        lost=dict(salvager.lost),
        unsure=salvager.unsure,
        copied_at=backup.created_at if backup is not None and salvager.copied else None,
        kept=damaged_path,
        skipped=skipped,
        erasures=erasures,
    )


def _lacks_erasures(backup: Path, repaired_path: Path) -> bool:
    with suppress_and_log("the erasures of a repaired file cannot be read", ValueError, sqlite3.Error):
        return bool(list_lacking_erasures(backup, repaired_path))
    return False


def _salvage_without_erased_people(
    file: Path, repaired_path: Path, backup: Path, now: datetime
) -> tuple[_Salvager, RepeatedErasures]:
    """Salvage a file again, taking its missing rows from a copy of the backup in which its erasures are repeated."""
    with copy_to_work_in(backup) as copy:
        with raw_connection(copy) as connection:
            (last_id,) = connection.execute(f"SELECT max(id) FROM {journal_entry.name}").fetchone()
        erasures = repeat_erasures_of(copy, [repaired_path], now=now)

        # The file has its own entries for these erasures, and other ones under the same ids.
        with raw_connection(copy, mode="rw") as connection:
            connection.execute(f"DELETE FROM {journal_change.name} WHERE entry_id > ?", (last_id,))
            connection.execute(f"DELETE FROM {journal_entry.name} WHERE id > ?", (last_id,))
            connection.commit()

        for ending in ("", "-wal", "-shm"):
            Path(f"{repaired_path}{ending}").unlink(missing_ok=True)
        # The versions of the copy's rows were raised apart from the file's, so equal ones prove nothing.
        salvager = _Salvager(copy, may_correct=False)
        try:
            salvager.salvage(file, repaired_path)
        except sqlite3.Error as error:
            raise translate_copy_error(error, file, repaired_path) from error
    return salvager, RepeatedErasures(missed=erasures.missed)


class _DamagedFile:
    """Read a damaged file; if its checksum is valid, ignore the WAL, which belongs to another file."""

    def __init__(self, file: Path) -> None:
        self._file = file
        self._mode = "ro&immutable=1" if _has_valid_checksum(file) else "ro"
        self._stack = contextlib.ExitStack()
        self._connect()

    def _connect(self) -> None:
        self._connection = self._stack.enter_context(raw_connection(self._file, mode=self._mode))
        self._connection.text_factory = lambda raw: raw.decode("utf-8", "replace")
        self._connection.execute("PRAGMA writable_schema=ON")  # needed to read a truncated file

    def close(self) -> None:
        with contextlib.suppress(sqlite3.DatabaseError):
            self._stack.close()

    @contextlib.contextmanager
    def read(self) -> Iterator[sqlite3.Connection]:
        """Yield the connection. Raises ``sqlite3.DatabaseError`` if the block met a damaged page."""
        try:
            yield self._connection
            check_pages_read(self._connection)
        except sqlite3.DatabaseError:
            if is_encrypted(self._connection):  # SQLCipher reads nothing more after a damaged page
                self.close()
                self._connect()
            raise

    def scan(self, query: str, first: int) -> Iterator[Any]:
        """Yield the rows of a query from id ``first`` on, and raise ``sqlite3.DatabaseError`` at a damaged one."""
        if not is_encrypted(self._connection):
            yield from self._connection.execute(query, (first,))
            return

        for size in (_BATCH_SIZE, 1):  # a batch that fails is read again row by row
            try:
                while rows := self.fetch(f"{query} LIMIT {size}", first):
                    yield from rows
                    first = max(first, _get_rowid(rows[-1])) + 1
                return
            except sqlite3.DatabaseError:
                if size == 1:
                    raise

    def fetch(self, query: str, first: int) -> list[Any]:
        with self.read() as connection:
            return connection.execute(query, (first,)).fetchall()


def _has_valid_checksum(file: Path) -> bool:
    """Return whether the file matches its checksum, ignoring any WAL."""
    with contextlib.suppress(sqlite3.Error), raw_connection(file, mode="ro&immutable=1") as connection:
        return has_checksum(connection, compute_database_checksum(connection))
    return False


def _list_tables(connection: sqlite3.Connection) -> list[str]:
    rows = connection.execute("SELECT name FROM sqlite_master WHERE type = 'table' AND sql IS NOT NULL ORDER BY rowid")
    return [name for (name,) in rows if not name.startswith("sqlite_")]


def _list_columns(connection: sqlite3.Connection, table: str) -> list[str]:
    return [name for _index, name, *_details in connection.execute(f'PRAGMA table_info("{table}")')]


def _quote_columns(columns: list[str]) -> str:
    return ", ".join(f'"{column}"' for column in columns)


def _quote_with_rowid(columns: list[str]) -> str:
    return _quote_columns(["rowid", *columns])


def _get_rowid(row: Row) -> int:
    return cast(int, row[0])


class _Salvager:
    """Fill a new database from a damaged one and a backup, counting recovered and lost rows."""

    _new: sqlite3.Connection

    def __init__(self, backup: Path | None, *, may_correct: bool = True) -> None:
        self._backup = backup
        self._may_correct = may_correct
        self._last_ids: dict[str, int] = {}
        self.read = self.copied = self.unsure = 0
        self.lost: Counter[str] = Counter()
        self._from_backup: set[tuple[str, object]] = set()  # (table, id)
        self._confirmed = 0  # rows that are identical in the backup
        self._conflicting: list[tuple[str, list[str], Row]] = []  # rows that collide with a corrupted row

    def salvage(self, file: Path, repaired_path: Path) -> None:
        """Write all recoverable rows to a new file. Raises ``sqlite3.DatabaseError`` if the schema is lost."""
        create_private_file(repaired_path)
        key = read_file_key(file)

        with contextlib.closing(connect_to_file(repaired_path, new_key=key, isolation_level=None)) as self._new:
            self._new.execute(f"PRAGMA application_id={APPLICATION_ID}")
            self._new.execute("PRAGMA foreign_keys=OFF")
            self._new.execute("BEGIN")
            with contextlib.closing(_DamagedFile(file)) as old:
                self._salvage_all(old)
            self._new.execute("COMMIT")

            is_confirmed = key is not None or _has_valid_checksum(file)  # SQLCipher has checked every page read
            self.unsure = 0 if is_confirmed else self.read + self.copied - self._confirmed
            self._new.execute(f"PRAGMA user_version={compute_database_checksum(self._new)}")

    def count_as_restored(self, repaired_path: Path) -> None:
        """Count every row as taken from the backup, and the loss of every table as unknown."""
        with raw_connection(repaired_path) as connection:
            counts = (
                connection.execute(f'SELECT count(*) FROM "{name}"').fetchone()[0] for name in _list_tables(connection)
            )
            self.read = 0
            self.copied = sum(counts)
            self.unsure = 0
            self.lost = Counter(dict.fromkeys(_list_tables(connection), _UNCOUNTED))

    def _salvage_all(self, old: _DamagedFile) -> None:
        with suppress_and_log("the id counters were not salvaged", sqlite3.DatabaseError), old.read() as connection:
            self._last_ids = dict(connection.execute("SELECT name, seq FROM sqlite_sequence").fetchall())

        with old.read() as connection:
            schema = read_schema(connection)
        for kind, name, sql in schema:
            if kind == "table" and not name.startswith("sqlite_"):
                self._new.execute(sql)

        with contextlib.ExitStack() as stack:
            backup = stack.enter_context(raw_connection(self._backup)) if self._backup is not None else None
            self._fill_tables(old, backup)

        for kind, _name, sql in schema:
            if kind != "table":
                self._new.execute(sql)
        self._restore_id_counters()

    def _fill_tables(self, old: _DamagedFile, backup: sqlite3.Connection | None) -> None:
        for name in _list_tables(self._new):
            self._salvage_table(old, backup, name)

        if backup is not None:
            is_earlier = self._may_correct and _is_ancestor(backup, self._new)
            for name in _list_tables(self._new):
                self._compare_with_backup(backup, name, may_correct=is_earlier and name not in _UNVERSIONED_TABLES)

        # The corrupted rows with which these collided may have been corrected by now.
        for name, columns, row in self._conflicting:
            inserted = self._insert_row(name, columns, row)
            self.read += inserted
            self._count_lost(name, 1 - inserted)

        self._repair_references(backup)
        if backup is not None:
            self._count_changed_since(backup)

    def _restore_id_counters(self) -> None:
        """Make sure that no id is used again, even that of a lost row."""
        for name, last in self._last_ids.items():
            raised = self._new.execute("UPDATE sqlite_sequence SET seq = max(seq, ?) WHERE name = ?", (last, name))
            if not raised.rowcount:  # SQLite lists a table only once it has had a row
                self._new.execute("INSERT INTO sqlite_sequence (seq, name) VALUES (?, ?)", (last, name))

    def _salvage_table(self, old: _DamagedFile, backup: sqlite3.Connection | None, table: str) -> None:
        gaps: list[Gap] = []
        columns = _list_columns(self._new, table)
        for row in _iter_readable_rows(old, table, columns, gaps):
            if self._insert_row(table, columns, row):
                self.read += 1
            else:
                self._conflicting.append((table, columns, row))

        for first, last in gaps:
            backup_rows = _read_id_range(backup, table, columns, first, last) if backup is not None else []
            restored = sum(self._insert_row(table, columns, row) for row in backup_rows)
            self.copied += restored
            self._from_backup.update((table, _get_rowid(row)) for row in backup_rows)

            end = min(last, self._last_ids.get(table, first - 1))  # the highest id ever assigned
            self._count_lost(table, end - max(first, 1) + 1 - restored)  # ids start at 1
            is_last_id_known = table in self._last_ids or (bool(self._last_ids) and self._has_sequence(table))
            if not is_last_id_known:
                self.lost.setdefault(table, _UNCOUNTED)

    def _has_sequence(self, table: str) -> bool:
        """Return whether SQLite records the last id of a table once it has had a row."""
        (sql,) = self._new.execute("SELECT sql FROM sqlite_master WHERE name = ?", (table,)).fetchone()
        return "AUTOINCREMENT" in sql

    def _count_changed_since(self, backup: sqlite3.Connection) -> None:
        """Count as lost the rows from the backup that the journal changed later, such as a cancelled payment."""
        (last,) = backup.execute(f"SELECT coalesce(max(id), 0) FROM {journal_entry.name}").fetchone()
        since = f"SELECT DISTINCT table_name, first_id FROM {journal_change.name} WHERE entry_id > ?"
        for table, _id in self._from_backup.intersection(self._new.execute(since, (last,))):
            self._count_lost(table, 1)

    def _count_lost(self, table: str, count: int) -> None:
        if count > 0:
            self.lost[table] += count

    def _compare_with_backup(self, backup: sqlite3.Connection, table: str, *, may_correct: bool) -> None:
        """Restore from the backup the rows that differ from it although their version is unchanged."""
        columns = _list_columns(self._new, table)
        version_index = columns.index("version") + 1 if "version" in columns else None  # a row starts with its rowid
        query = f'SELECT {_quote_with_rowid(columns)} FROM "{table}" WHERE rowid = ?'

        for row in _read_id_range(backup, table, columns, 0, _LAST_ID):
            rowid = _get_rowid(row)
            salvaged = self._new.execute(query, (rowid,)).fetchone()
            if salvaged == row:
                self._confirmed += 1
                continue
            if not may_correct or salvaged is None:
                continue

            is_same_version = version_index is None or salvaged[version_index] == row[version_index]
            if is_same_version:
                self._delete_row(table, rowid)
                inserted = self._insert_row(table, columns, row)
                self.read -= 1
                self.copied += inserted
                self._count_lost(table, 1 - inserted)
                self._confirmed += inserted

    def _delete_row(self, table: str, rowid: int) -> int:
        return self._new.execute(f'DELETE FROM "{table}" WHERE rowid = ?', (rowid,)).rowcount

    def _insert_row(self, table: str, columns: list[str], row: Row) -> int:
        """Insert a row unless it breaks a constraint, and return the number of rows inserted."""
        names = _quote_with_rowid(columns)
        placeholders = ", ".join("?" * len(row))
        return self._new.execute(f'INSERT OR IGNORE INTO "{table}" ({names}) VALUES ({placeholders})', row).rowcount

    def _repair_references(self, backup: sqlite3.Connection | None) -> None:
        """Restore missing parent rows from the backup, or delete the orphans, which would cause later errors."""
        for _depth in range(_MAX_REFERENCE_DEPTH):
            broken = self._new.execute("PRAGMA foreign_key_check").fetchall()
            if not broken:
                return

            for table, rowid, parent, key_id in broken:
                parent_key = self._read_foreign_key(table, rowid, key_id)
                columns = _list_columns(self._new, parent)
                parent_rows = []
                if backup is not None and parent_key:
                    (parent_id,) = parent_key
                    parent_rows = _read_id_range(backup, parent, columns, parent_id, parent_id)

                if parent_rows and self._insert_row(parent, columns, parent_rows[0]):
                    self.copied += 1
                    self._confirmed += 1
                else:
                    self._count_lost(table, self._delete_row(table, rowid))

    def _read_foreign_key(self, table: str, rowid: int, key_id: int) -> tuple[int] | None:
        """Return the value of a row's foreign key as a one-column row, or None if the row was deleted."""
        keys = self._new.execute(f'PRAGMA foreign_key_list("{table}")').fetchall()
        column = next(column for listed_id, _rank, _parent, column, *_rest in keys if listed_id == key_id)
        row: tuple[int] | None = self._new.execute(
            f'SELECT "{column}" FROM "{table}" WHERE rowid = ?', (rowid,)
        ).fetchone()
        return row


def _is_ancestor(backup: sqlite3.Connection, new: sqlite3.Connection) -> bool:
    """Return whether the new database has the backup's schema and contains its whole history."""
    revision = "SELECT version_num FROM alembic_version"
    same = backup.execute(revision).fetchone() == new.execute(revision).fetchone()
    return same and has_journal_entry(new, read_last_entry_key(backup))


def _iter_readable_rows(old: _DamagedFile, table: str, columns: list[str], gaps: list[Gap]) -> Iterator[Row]:
    """Yield every readable row, rowid first, and append the unreadable id ranges to ``gaps``."""
    query = f'SELECT {_quote_with_rowid(columns)} FROM "{table}" NOT INDEXED WHERE rowid >= ? ORDER BY rowid'
    first = 0
    while first < _LAST_ID:
        try:
            for row in old.scan(query, first):
                rowid = _get_rowid(row)
                if rowid >= first:  # cyclic page links repeat rows
                    first = rowid + 1
                    yield row
            return
        except sqlite3.DatabaseError:
            after = _find_next_readable(old, table, first)
            gaps.append((first, after - 1))
            first = after


def _find_next_readable(old: _DamagedFile, table: str, first: int) -> int:
    """Return the first id after the unreadable ``first`` from which the table can be read again."""
    step = 1
    while not _can_read(old, table, first + step):
        step *= 2
        if step >= _LAST_ID:
            return _LAST_ID

    low = first + step // 2  # unreadable
    high = first + step  # readable
    while high - low > 1:
        middle = (low + high) // 2
        if _can_read(old, table, middle):
            high = middle
        else:
            low = middle
    return high


def _can_read(old: _DamagedFile, table: str, first: int) -> bool:
    try:
        old.fetch(f'SELECT * FROM "{table}" NOT INDEXED WHERE rowid >= ? ORDER BY rowid LIMIT 1', first)
    except sqlite3.DatabaseError:
        return False
    return True


def _read_id_range(backup: sqlite3.Connection, table: str, columns: list[str], first: int, last: int) -> list[Row]:
    try:
        return backup.execute(
            f'SELECT rowid, {_quote_columns(columns)} FROM "{table}" WHERE rowid BETWEEN ? AND ?', (first, last)
        ).fetchall()
    except sqlite3.DatabaseError:  # the backup has an older schema
        return []

"""Whether a file is still, byte for byte, what this program left: a digest of all its pages, kept in its header.

The header has a number for the program that owns the file (``user_version``). A positive one is the digest of the
whole file. The first change makes it negative, so that until the next rest it tells which file the journal belongs
to. Zero was never sealed. Only SQLite or another process reads the pages: the file may be open.
See decision 022.
"""

from __future__ import annotations

import sqlite3
import sys
import zlib
from collections.abc import Callable, Iterator
from contextlib import nullcontext, suppress
from enum import Enum
from io import BytesIO
from pathlib import Path
from typing import Any, BinaryIO

from secretariat.base.apart import Perished, ask
from secretariat.store.plain import BUSY_MS, raw_connection

# What SQLite writes into the header by itself, and the seal: version of writing and reading, change counter, schema
# cookie, user_version, what the counter and the library were.
_UNSEALED = ((18, 20), (24, 28), (40, 44), (60, 64), (92, 100))
HEADER = 100
_ALTERED = -1
_LARGEST = 1 << 30
_HELD = 1 << 26  # SQLite gives its pages all at once, and twice: a larger file is read piece by piece
_PIECE = 1 << 18


class Condition(Enum):
    """What the seal says."""

    UNCHANGED = "unchanged"  # every byte is as it was left
    ALTERED = "altered"  # damaged, changed by another program, or a journal of another file lies beside it
    UNKNOWN = "unknown"  # somebody is at work, or was when the computer stopped


def digest_of(connection: sqlite3.Connection, into: Path | None = None) -> int:
    """A digest of all pages as the connection sees them, from 2 to 2³¹ − 1; 0 for a file too large to be sealed.

    The pages are also written ``into`` a file, if one is given. Raises ``sqlite3.Error`` and ``OSError``.
    """
    size = _size(connection)
    if size > _LARGEST:
        return 0
    file = connection.execute("PRAGMA database_list").fetchone()[2]
    if size > _HELD and _is_journal_empty(file):  # then the file stays as it is for as long as this look lasts
        with suppress(Perished, OSError):
            (found,) = ask(f"{__name__}:digest_apart", b"", file=file, size=size, into=into and str(into))
            return int(found)
    return digest_in(BytesIO(connection.serialize()), size, into)


def digest_apart(_data: bytes, file: str, size: int, into: str | None) -> Iterator[int]:
    """The digest of an open file, in a process that holds no lock on it and so can lose none."""
    with open(file, "rb") as pages:
        yield digest_in(pages, size, Path(into) if into else None)


def digest_in(file: BinaryIO, size: int = sys.maxsize, into: Path | None = None) -> int:
    """The digest of the first ``size`` bytes of a file, read piece by piece and written ``into`` another."""
    with into.open("wb") if into else nullcontext() as copy:
        header = bytearray(piece := file.read(HEADER))
        for start, end in _UNSEALED:
            header[start:end] = bytes(end - start)
        found = zlib.crc32(header)
        while piece:
            if copy:
                copy.write(piece)
            size -= len(piece)
            found = zlib.crc32(piece := file.read(min(_PIECE, size)), found)
    return max(found & 0x7FFFFFFF, 2)


def _size(connection: sqlite3.Connection) -> int:
    pages, size = (connection.execute(f"PRAGMA {name}").fetchone()[0] for name in ("page_count", "page_size"))
    return int(pages * size)


def _is_journal_empty(file: str) -> bool:
    try:
        return Path(f"{file}-wal").stat().st_size == 0
    except FileNotFoundError:
        return True


def make_alone(copy: Path, digest: int) -> None:
    """Say in the header of a copy that it has no journal beside it, and seal it with its digest when one is given."""
    with copy.open("rb+") as file:
        file.seek(18)
        file.write(b"\x01\x01")
        if digest:
            file.seek(60)
            file.write(digest.to_bytes(4, "big"))


def seal(file: Path, into: Path | None = None) -> int:
    """Seal a file that was changed, without keeping anybody from writing; whoever writes meanwhile seals it later.

    The digest of its pages, which are also written ``into`` a file if one is given; 0 when nothing was sealed.
    """
    digest = 0
    with raw_connection(file, mode="rw") as connection:
        connection.isolation_level = None
        connection.execute("PRAGMA wal_autocheckpoint=0")
        try:
            if _size(connection) > _HELD:
                connection.execute("PRAGMA busy_timeout=0")  # whoever writes would wait with it, and again below
                _empty_journal(connection)
                connection.execute(f"PRAGMA busy_timeout={BUSY_MS}")
            connection.execute("BEGIN")
            if (mark := _mark(connection)) <= 0 and mark != _ALTERED:
                digest = digest_of(connection, into)
                # Refused by SQLite when anybody wrote since this look.
                connection.execute(f"PRAGMA user_version={digest}")
            connection.execute("COMMIT")
        except sqlite3.OperationalError:
            digest = 0
            if connection.in_transaction:
                connection.execute("ROLLBACK")
        _empty_journal(connection)
    return digest


def _empty_journal(connection: sqlite3.Connection) -> None:
    with suppress(sqlite3.OperationalError):  # on a full disk all stays in the journal, and can be copied elsewhere
        connection.execute(f"PRAGMA wal_checkpoint({'TRUNCATE' if _size(connection) > _HELD else 'FULL'})")


def break_seal(execute: Callable[[str], Any], file: Path) -> None:
    """Say in a transaction that writes that the file is no longer what was sealed."""
    if (mark := execute("PRAGMA user_version").fetchone()[0]) > 0:
        execute(f"PRAGMA user_version={-abs(_mark_without_journal(file, mark))}")


def mark_altered(file: Path) -> None:
    """Keep in mind that the file was altered: it is not sealed any more, whatever is written to it."""
    with raw_connection(file, mode="rw") as connection:
        connection.execute(f"PRAGMA user_version={_ALTERED}")


def is_unaltered(connection: sqlite3.Connection, digest: int) -> bool:
    """Whether the seal, where there is one, is that of the pages."""
    mark = _mark(connection)
    return mark != _ALTERED and (mark <= 0 or mark == digest)


def has_seal_of(connection: sqlite3.Connection, digest: int) -> bool:
    """Whether the file is sealed, with this digest."""
    return digest > 0 and _mark(connection) == digest


def is_to_seal(file: Path) -> bool:
    """Whether this program changed a file since it was sealed.

    False too where the journal of another lies beside it: writing would bring that one into the file.
    """
    with suppress(sqlite3.Error), raw_connection(file) as connection:
        return _mark(connection) <= 0 and condition_of(file) is Condition.UNKNOWN
    return False


def condition_of(file: Path) -> Condition:
    """Read the whole file and compare it with its seal. Raises ``sqlite3.Error`` when it cannot be read."""
    with raw_connection(file) as connection:
        connection.isolation_level = None
        while True:
            connection.execute("BEGIN")
            mark = _mark(connection)
            if mark > 0:
                found = digest_of(connection)
                return Condition.UNCHANGED if found == mark else Condition.ALTERED
            if mark == _ALTERED:
                return Condition.ALTERED
            beneath = abs(_mark_without_journal(file, mark))
            connection.execute("COMMIT")
            if beneath == -mark:
                return Condition.UNKNOWN
            if mark == _mark(connection):  # else somebody sealed it between the two looks
                return Condition.ALTERED


def _mark(connection: sqlite3.Connection) -> int:
    return int(connection.execute("PRAGMA user_version").fetchone()[0])


def _mark_without_journal(file: Path, mark: int) -> int:
    """The mark beneath the journal; ``mark`` itself when the computer stopped while pages were brought over from there:
    they are whole only with it."""
    try:
        with raw_connection(file, mode="ro&immutable=1") as connection:
            return _mark(connection)
    except sqlite3.OperationalError:
        raise
    except sqlite3.DatabaseError:
        return mark

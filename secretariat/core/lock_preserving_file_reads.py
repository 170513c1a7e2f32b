"""Read and check user-chosen files without harming the open database.

On Linux and macOS, closing any descriptor of a file releases all the process's locks on it. Files are therefore probed
through SQLite, which keeps its locks, and opened directly only if they are not databases. SQLite does not know the
locks of SQLCipher, so an encrypted file is not touched at all while it is open: its first bytes are remembered.
"""

from __future__ import annotations

import re
import stat
import threading
from collections.abc import Iterator
from contextlib import closing, suppress
from pathlib import Path, PurePath
from weakref import WeakKeyDictionary

from secretariat.core.encryption import IDENTIFIER_SIZE, SMALL_FILE_MARK, is_encrypted_header
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.progress import Progress

_EMPTY = N_("“{file}” is empty: check that it is the right file.")
_SIDECAR_SUFFIXES = ("-wal", "-shm", "-journal")
_NOT_WRITTEN = N_("“{name}” contains an association or a database and cannot be replaced. Choose another name.")
_NOT_READ = N_("“{name}” contains an association or a database. Open it with File › Open, or choose another file.")
_NOT_REGULAR_FILE = N_("“{name}” is not a regular file. Choose another file.")
_CHUNK_SIZE = 1 << 20

# Held while a file is probed, and while a connection is opened.
PROBE_LOCK = threading.RLock()
_open_encrypted_files: WeakKeyDictionary[object, tuple[object, bytes]] = WeakKeyDictionary()  # (identity, header)


def check_not_device(file: Path) -> None:
    """Raise ``UserError`` for a device or pipe, which could block or never end.

    Folders and missing files pass.
    """
    try:
        mode = file.stat().st_mode
    except OSError:
        return
    if not (stat.S_ISREG(mode) or stat.S_ISDIR(mode)):
        raise UserError(_NOT_REGULAR_FILE, name=file.name)


def build_sqlite_uri(file: PurePath, mode: str) -> str:
    """Return SQLite's URI for an absolute path. SQLite refuses a host, so that of a Windows share goes in the path."""
    return re.sub("^file://(?!/)", "file:////", f"{file.as_uri()}?mode={mode}")


def read_encrypted_header(file: Path) -> bytes | None:
    """Return the first 16 bytes of an encrypted database, even an open one; None for any other or a missing file."""
    import sqlite3

    with PROBE_LOCK, suppress(OSError):
        if not file.is_file():
            return None

        identity = _get_identity(file)
        for open_identity, header in list(_open_encrypted_files.values()):
            if open_identity == identity:
                return header

        try:
            with closing(sqlite3.connect(build_sqlite_uri(file.resolve(), "ro&immutable=1"), uri=True)) as connection:
                connection.execute("PRAGMA application_id")
        except sqlite3.Error as error:
            if getattr(error, "sqlite_errorname", "") == "SQLITE_NOTADB":
                with file.open("rb") as source:
                    header = source.read(IDENTIFIER_SIZE)
                    mark = source.read(len(SMALL_FILE_MARK))
                return header if is_encrypted_header(header) and mark != SMALL_FILE_MARK else None
    return None


def remember_encrypted_file(connection: object, file: Path, header: bytes) -> None:
    """Keep the probes away from a file until its connection is forgotten or collected. Hold ``PROBE_LOCK``."""
    _open_encrypted_files[connection] = (_get_identity(file), header)


def forget_encrypted_file(connection: object) -> None:
    with PROBE_LOCK:
        _open_encrypted_files.pop(connection, None)


def _get_identity(file: Path) -> object:
    status = file.stat()
    return (status.st_dev, status.st_ino or file.resolve())  # some network drives number no files


def is_database(file: Path) -> bool:
    """Return whether a file is a SQLite database, plain or encrypted, or a journal; false if it cannot be read."""
    import sqlite3

    try:
        if not stat.S_ISREG(file.stat().st_mode):
            return False
    except FileNotFoundError:
        pass
    except OSError:
        return False

    if file.name.endswith(_SIDECAR_SUFFIXES) or read_encrypted_header(file) is not None:
        return True

    try:
        # Immutable mode takes no lock and creates no journal.
        connection = sqlite3.connect(build_sqlite_uri(file.resolve(), "ro&immutable=1"), uri=True)
    except (sqlite3.Error, OSError):
        return False
    try:
        return bool(connection.execute("PRAGMA page_count").fetchone()[0])
    except sqlite3.Error as error:
        return error.sqlite_errorname == "SQLITE_CORRUPT"
    finally:
        connection.close()


def check_not_database(target: Path) -> None:
    """Raise ``UserError`` if writing to ``target`` would overwrite a database, whatever its name."""
    if is_database(target):
        raise UserError(_NOT_WRITTEN, name=target.name)


def read_user_file(file: Path, max_size: int, progress: Progress | None = None) -> bytes:
    """Read a user-chosen file, up to ``max_size + 1`` bytes so that the caller can detect an excess.

    Raises ``OSError``, ``UserError`` for a database, device or empty file, and ``OperationCancelledError``.
    """
    content = b"".join(_iter_file_chunks(file, progress, max_size + 1))
    if not content:  # e.g. an unfinished scan, or a cloud file not downloaded yet
        raise UserError(_EMPTY, file=file.name)
    return content


def _iter_file_chunks(file: Path, progress: Progress | None, max_bytes: int) -> Iterator[bytes]:
    """Yield up to ``max_bytes`` of a file in chunks. Raises ``UserError`` for a database or a device."""
    check_not_device(file)
    if is_database(file):
        raise UserError(_NOT_READ, name=file.name)
    with file.open("rb") as source:
        while chunk := source.read(min(_CHUNK_SIZE, max_bytes)):
            yield chunk
            max_bytes -= len(chunk)
            if progress is not None:
                progress.update(0, 0)  # only to let the user cancel

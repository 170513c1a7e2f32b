"""Check that a file holds a sound association and is not in use."""

from __future__ import annotations

import os
import sqlite3
from contextlib import AbstractContextManager, suppress
from pathlib import Path

from secretariat.core.encryption import KeyRequiredError
from secretariat.core.error_trace import suppress_and_log
from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_
from secretariat.db.engines import APPLICATION_ID, URL_PATTERN
from secretariat.db.error_translation import translate_access_error
from secretariat.db.errors import DamagedFileError, WrongFileError
from secretariat.db.raw_sqlite import has_trigger_or_view, raw_connection, read_file_key
from secretariat.db.sharing.writer_note import check_no_other_writer


def check_database_file(file: Path) -> None:
    """Raise ``WrongFileError`` if a file is missing, is not our database, is too old, or has a trigger or view.

    Files of other programs are never modified. Raises ``KeyRequiredError`` for a file whose key is unknown, and
    ``InfrastructureError`` for one that cannot be read.
    """
    exists = os.path.exists(file)  # does not raise for an unreachable share or a forbidden folder
    if URL_PATTERN.match(str(file)) and not exists:
        raise WrongFileError(
            N_("The address “{name}” is not recognised. Use postgresql://… or a file name."),
            name=str(file).split(":", 1)[0],
        )
    if not exists:
        raise WrongFileError(N_("The file “{name}” does not exist. Choose another one."), name=file.name)
    if file.is_dir():
        raise WrongFileError(N_("“{name}” is a folder. Choose a file inside it."), name=file.name)

    application_id = _read_application_id(file)
    if application_id is None:
        if file.suffix.casefold() == ".secretariat":
            raise DamagedFileError(
                N_("“{name}” is damaged or is not a Secrétariat file. Choose another file, or a backup."),
                name=file.name,
            )
        raise WrongFileError(
            N_("“{name}” is not a Secrétariat file. Choose a file ending in .secretariat."), name=file.name
        )
    if application_id != APPLICATION_ID:
        raise WrongFileError(
            N_("“{name}” belongs to another program. Choose the file of an association."), name=file.name
        )

    _roll_back_hot_journal(file)
    _check_no_triggers_or_views(file)


def read_file_revision(file: Path) -> str:
    """Return the schema revision of a file, or "" if it cannot be read as an association."""
    with suppress(sqlite3.Error, KeyRequiredError), read_without_trace(file) as connection:
        return _read_revision(connection)
    return ""


def read_without_trace(file: Path) -> AbstractContextManager[sqlite3.Connection]:
    """Open a file to read. If it has no write-ahead log, create none: a reader would leave it there."""
    has_log = os.path.exists(f"{file.resolve()}-wal")
    return raw_connection(file, mode="ro" if has_log else "ro&immutable=1")


def _read_revision(connection: sqlite3.Connection) -> str:
    if _read_pragma(connection, "application_id") != APPLICATION_ID:
        return ""
    row = connection.execute("SELECT version_num FROM alembic_version").fetchone()
    return str(row[0]) if row else ""


def _check_no_triggers_or_views(file: Path) -> None:
    try:
        with raw_connection(file) as connection:  # not immutable: they may be in the write-ahead log only
            connection.execute("PRAGMA writable_schema=ON")  # reads the schema of a damaged file too
            is_unsafe = has_trigger_or_view(connection)
    except sqlite3.Error as error:
        if obstacle := translate_access_error(error, file):
            raise obstacle from error
        return  # the caller reports the damage when it reads the file
    if is_unsafe:
        raise WrongFileError(
            N_(
                "“{name}” was modified by another program, which could falsify your data. Choose another file, or a "
                "backup."
            ),
            name=file.name,
        )


def _roll_back_hot_journal(file: Path) -> None:
    """Roll back an interrupted change of journal mode, which needs a writable connection."""
    if Path(f"{file}-journal").exists():
        with (
            suppress_and_log("an interrupted transaction was not rolled back", sqlite3.Error),
            raw_connection(file, mode="rw") as connection,
        ):
            _read_pragma(connection, "user_version")


def _read_application_id(file: Path) -> int | None:
    """Return the SQLite application id of a file, or None if it is not a database."""
    try:
        # Immutable, so that no lock is taken and no journal is created beside another program's file.
        with raw_connection(file, mode="ro&immutable=1") as connection:
            application_id, pages = (_read_pragma(connection, name) for name in ("application_id", "page_count"))
    except sqlite3.OperationalError as error:
        raise InfrastructureError(
            N_("The file “{name}” cannot be read. Check its rights, or close the program that uses it."), name=file.name
        ) from error
    except sqlite3.DatabaseError as error:
        # Damage is reported later, when the whole file is read.
        if read_file_key(file) or error.sqlite_errorname != "SQLITE_NOTADB":
            return APPLICATION_ID
        return None
    return application_id if pages else None


def _read_pragma(connection: sqlite3.Connection, name: str) -> int:
    return int(connection.execute(f"PRAGMA {name}").fetchone()[0])


def is_unused_copy(file: Path) -> bool:
    """Return whether a file comes from a backup, restore or repair and is unused since, having no WAL."""
    with suppress(sqlite3.Error), raw_connection(file) as connection:
        connection.execute("PRAGMA user_version")  # reading the file opens its WAL, if it uses one
        return not Path(f"{file.resolve()}-wal").exists()
    return False


def passes_integrity_check(file: Path) -> bool:
    """Run SQLite's integrity check read-only. Raises ``InfrastructureError`` if the file is unavailable."""
    try:
        with raw_connection(file) as connection:
            return bool(connection.execute("PRAGMA integrity_check(1)").fetchone()[0] == "ok")
    except sqlite3.DatabaseError as error:
        if obstacle := translate_access_error(error, file):
            raise obstacle from error
        return False


def check_file_not_open(file: Path) -> None:
    """Raise ``InfrastructureError`` if any process, including this one, has the database open.

    Call this before replacing or removing the file.
    """
    check_no_other_writer(file)
    try:
        with raw_connection(file, mode="rw") as connection:
            # Only a sole connection can leave WAL mode, which also checkpoints the log.
            connection.execute("PRAGMA journal_mode=DELETE")
    except sqlite3.OperationalError as error:
        raise InfrastructureError(
            N_("“{name}” is open in another window. Close it there, then try again."), name=file.name
        ) from error
    except sqlite3.DatabaseError:
        pass  # a damaged file may be replaced too

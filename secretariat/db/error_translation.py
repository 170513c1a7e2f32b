"""Translate the errors of the database drivers into messages for the user."""

from __future__ import annotations

import os
import re
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from enum import StrEnum
from pathlib import Path

from sqlalchemy.exc import DBAPIError, OperationalError, ProgrammingError
from sqlalchemy.orm.exc import StaleDataError

from secretariat.core.errors import InfrastructureError, ReopenRequiredError, SecretariatError, StaleRecordError
from secretariat.core.i18n import N_
from secretariat.db.errors import MissingDatabaseError, ReadOnlyError, WrongPasswordError

DAMAGED_FILE_MESSAGE = N_("“{name}” is damaged. Open it in Secrétariat to repair it, or run “secretariat repair FILE”.")
MISSING_FILE_MESSAGE = N_("“{name}” was moved or deleted. Put it back or reconnect its disk, then try again.")
_DAMAGE_MARKERS = ("malformed", "not a database", "corrupt", "could not decode", "ioerr_read", "ioerr_short_read")
_MIN_FREE_BYTES = 32_768  # the index of the write-ahead log, without which nothing can be read
_ACCESS_MESSAGES = (
    (("locked", "busy"), N_("“{name}” is being written by another window. Wait a moment, then try again.")),
    (
        ("disk is full", "no space left", "ioerr_shmsize"),  # the last: no space even to start reading
        N_("The disk is full. Free some space, then try again: nothing was lost."),
    ),
    (
        ("readonly", "read-only", "unable to open database file", "permission denied"),
        N_("“{name}” cannot be changed in this folder. Copy it to your documents, then open the copy."),
    ),
    (
        ("disk i/o error",),
        N_("The disk of “{name}” is not responding. Check its connection or the network, then try again."),
    ),
)


class ConnectionFailure(StrEnum):
    """Stand in for the SQLSTATE of a failed connection to which the server gave none."""

    UNREACHABLE = "08001"
    NO_TLS = "no_tls"
    CERTIFICATE = "certificate"


NO_ACCESS_MESSAGE = N_("This login has no access to the association. Ask its administrator to add you to the users.")
SERVER_READ_ONLY_MESSAGE = N_("You can only read: the server does not allow your login to make changes.")
_INSUFFICIENT_PRIVILEGE = "42501"
_PLAIN_SELECT = re.compile(r"\s*SELECT\b(?!.*\b(FOR UPDATE|nextval)\b)", re.DOTALL)
_SERVER_LOST_MESSAGE = N_("The database server no longer answers. Check the network, then try again: nothing was lost.")

# These refusals come from libpq itself, which gives them no code.
_UNPROVEN_SERVER = re.compile(r"scram-sha-256|channel binding|server signature")
_UNPROVEN_SERVER_MESSAGE = N_(
    "The server did not prove its identity, so your password was not sent."
    " Check its name, or ask its administrator to turn on scram-sha-256."
)

_SERVER_BUSY = InfrastructureError, N_("The server is busy. Wait a moment, then try again: nothing was lost.")

# By SQLSTATE, or by its class (the first two characters). The server's words depend on its language.
_SERVER_ERRORS: dict[str, tuple[type[SecretariatError], str]] = {
    ConnectionFailure.UNREACHABLE: (
        InfrastructureError,
        N_("The server does not answer. Check its name, that it is switched on, and the network, then try again."),
    ),
    ConnectionFailure.NO_TLS: (
        InfrastructureError,
        N_(
            "This server does not encrypt its connections. Ask its administrator to turn on TLS,"
            " or accept the risk in the options of File › “Connect to a server…”."
        ),
    ),
    ConnectionFailure.CERTIFICATE: (
        InfrastructureError,
        N_("The server could not be verified with this certificate file. Ask its administrator for the right file."),
    ),
    "28P01": (
        WrongPasswordError,
        N_("The database server refuses this user or password. Check them with its administrator."),
    ),
    "28000": (
        InfrastructureError,
        N_(
            "The server does not accept this login from this computer."
            " Ask its administrator to check the login and the file pg_hba.conf."
        ),
    ),
    "3D000": (
        MissingDatabaseError,
        N_("The server has no database of this name. Check the name, or have the database created."),
    ),
    "25006": (ReadOnlyError, N_("You can only read: the server accepts no changes at the moment.")),
    _INSUFFICIENT_PRIVILEGE: (ReadOnlyError, SERVER_READ_ONLY_MESSAGE),
    "53100": (
        InfrastructureError,
        N_("The server’s disk is full. Ask its administrator to free some space, then try again: nothing was lost."),
    ),
    "53300": (
        InfrastructureError,
        N_("The server has too many connections. Close Secrétariat on another computer, then try again."),
    ),
    "55P03": (
        InfrastructureError,
        N_("Another computer is busy with the association. Wait a minute, then try again: nothing was lost."),
    ),
    **dict.fromkeys(("40", "53", "57014", "57P03"), _SERVER_BUSY),  # deadlock, memory, timeout, start
}


def is_corruption_error(error: sqlite3.Error) -> bool:
    """Return whether a SQLite error means that the file itself is damaged."""
    return any(mark in _format_error(error) for mark in _DAMAGE_MARKERS)


def translate_access_error(error: sqlite3.Error, file: Path) -> InfrastructureError | None:
    """Return a readable error for a locked, full, read-only or unreachable database, else None."""
    if is_corruption_error(error):
        return None
    text = _format_error(error)
    with suppress(OSError):  # SQLCipher's driver does not say which input or output failed
        if text.endswith("sqlite_ioerr") and shutil.disk_usage(file.absolute().parent).free < _MIN_FREE_BYTES:
            text = "disk is full"

    for markers, message in _ACCESS_MESSAGES:
        if any(marker in text for marker in markers):
            return InfrastructureError(message, name=file.name)
    return None


def _format_error(error: sqlite3.Error) -> str:
    return f"{error} {getattr(error, 'sqlite_errorname', '')}".casefold()


def translate_database_error(error: DBAPIError, target: str) -> SecretariatError | None:
    """Return a readable error for a failure of the disk, network or server, or None for a program bug."""
    state = getattr(error.orig, "sqlstate", None) or ""
    if state == _INSUFFICIENT_PRIVILEGE and (error.statement is None or _PLAIN_SELECT.match(error.statement)):
        return InfrastructureError(NO_ACCESS_MESSAGE)  # refused while connecting or reading
    if state and error.statement is None and _UNPROVEN_SERVER.search(str(error.orig)):
        return InfrastructureError(_UNPROVEN_SERVER_MESSAGE)
    if known := _SERVER_ERRORS.get(state) or _SERVER_ERRORS.get(state[:2]):
        error_class, message = known
        return error_class(message)

    if isinstance(error, ProgrammingError) and not error.connection_invalidated:
        return None  # a missing table or column is a bug, not a server failure
    if isinstance(error.orig, sqlite3.Error):
        file = Path(target)
        if is_corruption_error(error.orig):
            return ReopenRequiredError(DAMAGED_FILE_MESSAGE, name=file.name)
        fault = translate_access_error(error.orig, file)
        # SQLite has the same words for a file that is gone as for one that it may not open.
        if fault is not None and not os.path.exists(file):
            return InfrastructureError(MISSING_FILE_MESSAGE, name=file.name)
        return fault
    if error.connection_invalidated or isinstance(error, OperationalError):
        return InfrastructureError(_SERVER_LOST_MESSAGE)
    return None


@contextmanager
def translating_database_errors(target: str) -> Iterator[None]:
    """Convert database errors raised in the block to application errors that name the database."""
    try:
        yield
    except StaleDataError as error:
        raise StaleRecordError() from error
    except DBAPIError as error:
        fault = translate_database_error(error, target)
        if fault is None:
            raise
        raise fault from error

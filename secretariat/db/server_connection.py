"""Connect to PostgreSQL, and find out why a connection failed without reading the server's language."""

from __future__ import annotations

import ctypes
import ctypes.util
import re
import select
import socket
import struct
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

import psycopg
from psycopg import pq
from psycopg.conninfo import make_conninfo

from secretariat.core.server_address import DEFAULT_PORT, OPTIONAL_TLS_MODES
from secretariat.db.error_translation import ConnectionFailure

CONNECT_TIMEOUT_S = 8
_PQERRORS_SQLSTATE = 3
_SSL_REQUEST = struct.pack("!II", 8, 80877103)  # the length and the code of PostgreSQL's SSLRequest message
_LOGIN_NOT_ACCEPTED = "28000"
_WRONG_PASSWORD = "28P01"
# A server's answers to an SSLRequest.
_TLS_OFFERED = b"S"
_TLS_REFUSED = b"N"


def connect_to_server(**parameters: Any) -> psycopg.Connection[Any]:
    """Connect with psycopg. On failure, the error's ``sqlstate`` is the server's code or a ``ConnectionFailure``."""
    try:
        return psycopg.connect(**parameters)
    except psycopg.errors.ConnectionTimeout as error:
        error.sqlstate = ConnectionFailure.UNREACHABLE
        raise
    except psycopg.OperationalError as error:
        error.sqlstate = _diagnose({name: value for name, value in parameters.items() if name != "context"})
        raise


def _diagnose(parameters: dict[str, Any]) -> str:
    """Connect again, asking libpq for the SQLSTATE, which it otherwise drops until the connection is made."""
    connection = pq.PGconn.connect_start(make_conninfo(**parameters).encode())
    try:
        has_codes = _ask_for_sqlstates(connection)
        _finish_connecting(connection)
        codes = re.findall(r": +([0-9][0-9A-Z]{4})\s*$", connection.error_message.decode("latin-1"), re.MULTILINE)
        if codes:  # when TLS is optional, pg_hba.conf may refuse one of two attempts: the other says more
            return str(next((code for code in codes if code != _LOGIN_NOT_ACCEPTED), codes[0]))
        if connection.needs_password or (connection.used_password and not has_codes):
            return _WRONG_PASSWORD
    finally:
        connection.finish()

    return _diagnose_tls(parameters)


def _diagnose_tls(parameters: dict[str, Any]) -> ConnectionFailure:
    """Tell a server that is unreachable from one that lacks TLS or whose certificate was refused."""
    host = parameters.get("hostaddr") or parameters.get("host") or ""
    is_socket = not host or host.startswith("/")
    mode = parameters["sslmode"]
    if not is_socket and mode not in OPTIONAL_TLS_MODES:
        answer = _request_tls(host, int(parameters.get("port") or DEFAULT_PORT))
        if answer == _TLS_REFUSED:
            return ConnectionFailure.NO_TLS
        if answer == _TLS_OFFERED and (mode.startswith("verify") or "sslrootcert" in parameters):
            return ConnectionFailure.CERTIFICATE
    return ConnectionFailure.UNREACHABLE


def _ask_for_sqlstates(connection: pq.abc.PGconn) -> bool:
    """Call ``PQsetErrorVerbosity``, which psycopg does not wrap, in psycopg's own libpq; return False if not found."""
    packages = Path(psycopg.__file__).parent.parent
    bundled = [*sorted(packages.glob("psycopg_binary.libs/libpq*")), *packages.glob("psycopg_binary/.dylibs/libpq*")]
    if pq.__impl__ == "binary":
        names = [str(path) for path in bundled]
    else:
        system_library = ctypes.util.find_library("pq")
        names = [system_library] if system_library else []

    for name in names:
        with suppress(OSError, AttributeError):
            library = ctypes.CDLL(name)
            if pq.version() == library.PQlibVersion():  # another version lays out the connection differently
                library.PQsetErrorVerbosity(ctypes.c_void_p(connection.pgconn_ptr), _PQERRORS_SQLSTATE)  # type: ignore[attr-defined]
                return True
    return False


def _finish_connecting(connection: pq.abc.PGconn) -> None:
    deadline = time.monotonic() + CONNECT_TIMEOUT_S
    status: int = pq.PollingStatus.WRITING
    while connection.status != pq.ConnStatus.BAD and status in (pq.PollingStatus.READING, pq.PollingStatus.WRITING):
        sockets = [connection.socket]
        readers = sockets if status == pq.PollingStatus.READING else []
        writers = sockets if status == pq.PollingStatus.WRITING else []
        if not any(select.select(readers, writers, sockets, max(0, deadline - time.monotonic()))):
            return
        status = connection.connect_poll()


def _request_tls(host: str, port: int) -> bytes:
    """Return the server's one-byte answer to a request for TLS, or nothing if it does not answer."""
    try:
        with socket.create_connection((host, port), timeout=CONNECT_TIMEOUT_S) as probe:
            probe.sendall(_SSL_REQUEST)
            return probe.recv(1)
    except (OSError, UnicodeError):
        return b""

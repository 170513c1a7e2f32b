"""Serve one page on an untrusted local network: secret link, one request per connection, strict limits.

Every request without the secret gets the same empty response. Requests are never logged.
"""

from __future__ import annotations

import io
import ipaddress
import logging
import re
import secrets
import socket
import socketserver
import threading
from collections import Counter
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler
from time import monotonic
from typing import Any

from secretariat.core.errors import InfrastructureError
from secretariat.core.i18n import N_

logger = logging.getLogger(__name__)

SECRET_BYTES = 24
_POLL_INTERVAL_S = 0.1
_DEFAULT_HEADERS = {
    "Cache-Control": "no-store",
    "Connection": "close",
    "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Permissions-Policy": "geolocation=(), microphone=(), payment=()",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "X-Robots-Tag": "noindex",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class HttpLimits:
    """Limit a request's size in bytes and total seconds, and the number of concurrent connections."""

    head: int = 8_192
    body: int = 32_768
    seconds: float = 10.0
    connections: int = 96
    connections_per_client: int = 12


@dataclass(frozen=True, slots=True)
class HttpResponse:
    """Hold a response; ``headers`` add to or override the default headers."""

    status: HTTPStatus
    body: bytes = b""
    headers: Mapping[str, str] = field(default_factory=dict)


class _RequestRejectedError(Exception):
    def __init__(self, status: HTTPStatus) -> None:
        self.status = status


def is_local_address(address: str) -> bool:
    """Return whether an IP address belongs to a local network, unreachable from the internet."""
    parsed = ipaddress.ip_address(address)
    return not (parsed.is_global or parsed.is_unspecified or parsed.is_multicast)


class WebServer(socketserver.ThreadingTCPServer):
    """Listen on a local IPv4 address until ``close()`` is called or ``is_over()`` is true.

    At ``link``, GET returns ``page`` and posted JSON goes to ``exchange``. Another port is used if ``port`` is busy.
    Raises ``InfrastructureError`` if it cannot listen.
    """

    timeout = _POLL_INTERVAL_S

    def __init__(
        self,
        host: str,
        port: int,
        *,
        page: HttpResponse,
        exchange: Callable[[bytes], HttpResponse],
        is_over: Callable[[], bool] = lambda: False,
        limits: HttpLimits = HttpLimits(),
    ) -> None:
        socketserver.BaseServer.__init__(self, (host, port), socketserver.BaseRequestHandler)
        self.socket = _create_server_socket(host, port, limits.connections)
        self._page = page
        self._exchange = exchange
        self._is_over = is_over
        self._limits = limits

        self._secret = secrets.token_urlsafe(SECRET_BYTES)
        self._host = f"{host}:{self.socket.getsockname()[1]}"
        self.link = f"http://{self._host}/{self._secret}/"

        self._served: dict[socket.socket, str] = {}  # the client's address, by connection
        self._unauthenticated: list[socket.socket] = []  # those that have not sent the secret yet, oldest first
        self._lock = threading.Lock()

        self._closing = threading.Event()
        self._thread = threading.Thread(target=self._listen, name="web", daemon=True)
        self._thread.start()

    @property
    def is_open(self) -> bool:
        return not self._closing.is_set()

    def close(self) -> None:
        """Stop listening, drop every connection and wait for the server thread to end."""
        self._closing.set()
        self._thread.join()

    def _listen(self) -> None:
        try:
            while self.is_open and not self._is_over():
                self.handle_request()
                self.service_actions()
        finally:
            self._closing.set()
            with self._lock:
                for connection in self._served:
                    with suppress(OSError):
                        connection.shutdown(socket.SHUT_RDWR)
            self.server_close()

    def verify_request(self, request: Any, client_address: Any) -> bool:
        """Admit a local client within the limits; when full, drop the oldest unauthenticated connection."""
        address = client_address[0]
        with self._lock:
            counts = Counter(self._served.values())
            if counts[address] >= self._limits.connections_per_client or not is_local_address(address):
                return False

            if counts.total() >= self._limits.connections:
                if not self._unauthenticated:
                    return False
                oldest = self._unauthenticated.pop(0)
                del self._served[oldest]
                with suppress(OSError):
                    oldest.shutdown(socket.SHUT_RDWR)

            self._served[request] = address
            self._unauthenticated.append(request)
        return True

    def close_request(self, request: Any) -> None:
        """Close the connection and stop counting it towards the connection limits."""
        with self._lock:
            self._served.pop(request, None)
            if request in self._unauthenticated:
                self._unauthenticated.remove(request)
        request.close()

    def handle_error(self, request: Any, client_address: Any) -> None:
        logger.exception("a request failed")

    def finish_request(self, request: Any, client_address: Any) -> None:
        """Read one request within the limits and send its response, ignoring socket errors."""
        try:
            incoming = _LimitedRequestStream(
                request, self._limits, is_cut=lambda: not self.is_open or request not in self._served
            )
            response = self._build_response(_Request(request, incoming))
        except _RequestRejectedError as refused:
            response = HttpResponse(refused.status)
        except OSError:
            return  # the client disconnected or timed out

        headers = {**_DEFAULT_HEADERS, **response.headers, "Content-Length": str(len(response.body))}
        status_line = f"HTTP/1.1 {response.status.value} {response.status.phrase}"
        lines = (status_line, *(f"{name}: {value}" for name, value in headers.items()), "", "")
        with suppress(OSError):
            request.settimeout(self._limits.seconds)
            request.sendall("\r\n".join(lines).encode() + response.body)

    def _build_response(self, request: _Request) -> HttpResponse:
        has_secret = secrets.compare_digest(request.path.partition("?")[0].encode(), f"/{self._secret}/".encode())
        if not has_secret or request.get_header("Host") != self._host:
            raise _RequestRejectedError(HTTPStatus.NOT_FOUND)
        with self._lock:
            if request.request in self._unauthenticated:
                self._unauthenticated.remove(request.request)

        if request.command == "GET":
            return self._page
        if request.command != "POST":
            raise _RequestRejectedError(HTTPStatus.METHOD_NOT_ALLOWED)

        # Prevents CSRF: a form cannot send this type, and another site's preflight is rejected above.
        if request.get_header("Content-Type") != "application/json":
            raise _RequestRejectedError(HTTPStatus.UNSUPPORTED_MEDIA_TYPE)

        length = request.get_header("Content-Length")
        if not re.fullmatch(r"[0-9]{1,12}", length) or "Transfer-Encoding" in request.headers:
            raise _RequestRejectedError(HTTPStatus.LENGTH_REQUIRED)
        if int(length) > self._limits.body:
            raise _RequestRejectedError(HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
        return self._exchange(request.read_body(int(length)))


class _Request(BaseHTTPRequestHandler):
    """Parse the head of one request with the standard library, within the limits, sending nothing."""

    def __init__(self, connection: socket.socket, incoming: _LimitedRequestStream) -> None:
        self.request = connection
        self._incoming = incoming
        self.rfile = io.BufferedReader(self._incoming)
        self.raw_requestline = self.rfile.readline()
        # HTTP/0.9 has no headers, and recent Pythons give it a plain dict in their place.
        if not self.parse_request() or self.request_version == "HTTP/0.9":
            raise _RequestRejectedError(HTTPStatus.NOT_FOUND)

    def send_error(self, code: int, message: str | None = None, explain: str | None = None) -> None:
        """Send nothing, so that a malformed request gets the same response as one without the secret."""

    def get_header(self, name: str) -> str:
        """Return a header's value, or an empty string if it is missing or repeated."""
        values = self.headers.get_all(name, [])
        return str(values[0]).strip() if len(values) == 1 else ""

    def read_body(self, length: int) -> bytes:
        self._incoming.allowed += length
        return self.rfile.read(length)


class _LimitedRequestStream(io.RawIOBase):
    """Read a request under one overall deadline, so that a slow client cannot hold a connection."""

    def __init__(self, connection: socket.socket, limits: HttpLimits, *, is_cut: Callable[[], bool]) -> None:
        self._connection = connection
        self.allowed = limits.head
        self._is_cut = is_cut
        # poll, because shutdown does not wake a blocked read on every system
        connection.settimeout(_POLL_INTERVAL_S)
        self._deadline = monotonic() + limits.seconds

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if self.allowed <= 0:
            raise _RequestRejectedError(HTTPStatus.NOT_FOUND)
        while monotonic() < self._deadline and not self._is_cut():
            with suppress(TimeoutError):
                if not (count := self._connection.recv_into(buffer, min(len(buffer), self.allowed))):
                    raise ConnectionAbortedError
                self.allowed -= count
                return count
        raise TimeoutError


def _create_server_socket(host: str, port: int, backlog: int) -> socket.socket:
    if is_local_address(host):
        for candidate_port in (port, 0):  # 0 lets the system choose a free port
            with suppress(OSError):
                return socket.create_server((host, candidate_port), backlog=backlog)
    raise InfrastructureError(
        N_("This computer cannot be reached at {address} on a local network: connect it to the Wi-Fi, then try again."),
        address=host,
    )

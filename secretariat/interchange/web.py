"""A small web server for one network of strangers: one secret, one request a connection, limits on everything.

Whoever does not bring the secret gets the same empty answer, whatever was asked. Nothing is logged of a request.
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

from secretariat.base.errors import EnvironmentFault
from secretariat.base.i18n import N_

logger = logging.getLogger("secretariat")

SECRET_BYTES = 24
_TURN_S = 0.1
_ALWAYS = {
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
class Limits:
    """What a request may take, in bytes and in seconds from its first byte to its last, and how many are served at
    once: in all, and from one address."""

    head: int = 8_192
    body: int = 32_768
    seconds: float = 10.0
    connections: int = 96
    from_one: int = 12


@dataclass(frozen=True, slots=True)
class Answer:
    """What is sent back; ``headers`` come beside those that every answer has, or in their place."""

    status: HTTPStatus
    body: bytes = b""
    headers: Mapping[str, str] = field(default_factory=dict)


class _Refused(Exception):
    def __init__(self, status: HTTPStatus) -> None:
        self.status = status


def is_local(address: str) -> bool:
    """Whether an address is one of a local network, which the internet does not reach."""
    found = ipaddress.ip_address(address)
    return not (found.is_global or found.is_unspecified or found.is_multicast)


class WebServer(socketserver.ThreadingTCPServer):
    """Listens on ``host``, an IPv4 address of a local network, until :meth:`close` or until ``is_over()``.

    At its ``link`` it gives the ``page``, and hands the JSON that this page posts to ``exchange``. It takes ``port``,
    or any other where that one is not free. Raises ``EnvironmentFault`` where it cannot listen.
    """

    timeout = _TURN_S

    def __init__(
        self,
        host: str,
        port: int,
        *,
        page: Answer,
        exchange: Callable[[bytes], Answer],
        is_over: Callable[[], bool] = lambda: False,
        limits: Limits = Limits(),
    ) -> None:
        socketserver.BaseServer.__init__(self, (host, port), socketserver.BaseRequestHandler)
        self.socket = _listening(host, port, limits.connections)
        self._page, self._exchange, self._is_over, self._limits = page, exchange, is_over, limits
        self._secret = secrets.token_urlsafe(SECRET_BYTES)
        self._host = f"{host}:{self.socket.getsockname()[1]}"
        self.link = f"http://{self._host}/{self._secret}/"
        self._served: dict[socket.socket, str] = {}
        self._strangers: dict[socket.socket, None] = {}  # those of them that showed no secret yet, the oldest first
        self._lock, self._closing = threading.Lock(), threading.Event()
        self._thread = threading.Thread(target=self._listen, name="web", daemon=True)
        self._thread.start()

    @property
    def is_open(self) -> bool:
        return not self._closing.is_set()

    def close(self) -> None:
        """Stop listening and cut every connection; returns once nothing of the server is left."""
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
        address = client_address[0]
        with self._lock:
            counts = Counter(self._served.values())
            if counts[address] >= self._limits.from_one or not is_local(address):
                return False
            if counts.total() >= self._limits.connections:
                if (oldest := next(iter(self._strangers), None)) is None:
                    return False
                del self._strangers[oldest], self._served[oldest]
                with suppress(OSError):
                    oldest.shutdown(socket.SHUT_RDWR)
            self._served[request], self._strangers[request] = address, None
        return True

    def close_request(self, request: Any) -> None:
        with self._lock:
            self._served.pop(request, None)
            self._strangers.pop(request, None)
        request.close()

    def handle_error(self, request: Any, client_address: Any) -> None:
        logger.exception("a request failed")

    def finish_request(self, request: Any, client_address: Any) -> None:
        try:
            incoming = _Incoming(request, self._limits, is_cut=lambda: not self.is_open or request not in self._served)
            answer = self._answer(_Request(request, incoming))
        except _Refused as refused:
            answer = Answer(refused.status)
        except OSError:
            return  # it left, or took too long
        headers = {**_ALWAYS, **answer.headers, "Content-Length": str(len(answer.body))}
        lines = (f"HTTP/1.1 {answer.status.value} {answer.status.phrase}", *map(": ".join, headers.items()), "", "")
        with suppress(OSError):
            request.settimeout(self._limits.seconds)
            request.sendall("\r\n".join(lines).encode() + answer.body)

    def _answer(self, asked: _Request) -> Answer:
        is_known = secrets.compare_digest(asked.path.partition("?")[0].encode(), f"/{self._secret}/".encode())
        if not is_known or asked.header("Host") != self._host:
            raise _Refused(HTTPStatus.NOT_FOUND)
        with self._lock:
            self._strangers.pop(asked.request, None)
        if asked.command == "GET":
            return self._page
        if asked.command != "POST":
            raise _Refused(HTTPStatus.METHOD_NOT_ALLOWED)
        # No form can send this type, and the script of another site must ask first, which is refused above.
        if asked.header("Content-Type") != "application/json":
            raise _Refused(HTTPStatus.UNSUPPORTED_MEDIA_TYPE)
        length = asked.header("Content-Length")
        if not re.fullmatch(r"[0-9]{1,12}", length) or "Transfer-Encoding" in asked.headers:
            raise _Refused(HTTPStatus.LENGTH_REQUIRED)
        if int(length) > self._limits.body:
            raise _Refused(HTTPStatus.REQUEST_ENTITY_TOO_LARGE)
        return self._exchange(asked.body(int(length)))


class _Request(BaseHTTPRequestHandler):
    """The head of one request, as the standard library reads it, within our limits; it answers nothing by itself."""

    def __init__(self, connection: socket.socket, incoming: _Incoming) -> None:
        self.request, self._incoming = connection, incoming
        self.rfile = io.BufferedReader(self._incoming)
        self.raw_requestline = self.rfile.readline()
        if not self.parse_request():
            raise _Refused(HTTPStatus.NOT_FOUND)

    def send_error(self, code: int, message: str | None = None, explain: str | None = None) -> None:
        """What cannot be read gets the same nothing as what has no secret."""

    def header(self, name: str) -> str:
        """Nothing for one that is given twice."""
        values = self.headers.get_all(name, [])
        return str(values[0]).strip() if len(values) == 1 else ""

    def body(self, length: int) -> bytes:
        self._incoming.allowed += length
        return self.rfile.read(length)


class _Incoming(io.RawIOBase):
    """The bytes of one request, which has one time for all of them: dripping them holds no connection longer."""

    def __init__(self, connection: socket.socket, limits: Limits, *, is_cut: Callable[[], bool]) -> None:
        self._connection, self.allowed, self._is_cut = connection, limits.head, is_cut
        connection.settimeout(_TURN_S)  # not every system wakes who waits on a connection that is shut down
        self._until = monotonic() + limits.seconds

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        if self.allowed <= 0:
            raise _Refused(HTTPStatus.NOT_FOUND)
        while monotonic() < self._until and not self._is_cut():
            with suppress(TimeoutError):
                if not (count := self._connection.recv_into(buffer, min(len(buffer), self.allowed))):
                    raise ConnectionAbortedError
                self.allowed -= count
                return count
        raise TimeoutError


def _listening(host: str, port: int, backlog: int) -> socket.socket:
    if is_local(host):
        for tried in (port, 0):
            with suppress(OSError):
                return socket.create_server((host, tried), backlog=backlog)
    raise EnvironmentFault(
        N_("This computer cannot be reached at {address} on a local network: connect it to the Wi-Fi, then try again."),
        address=host,
    )

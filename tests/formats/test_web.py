"""The web server of the door, tried as a stranger on the same network would."""

from __future__ import annotations

import base64
import socket
import threading
from collections.abc import Iterator
from contextlib import ExitStack, closing, suppress
from http import HTTPStatus
from urllib.parse import urlsplit

import pytest

from secretariat.core.errors import InfrastructureError
from secretariat.net.local_web_server import HttpLimits, HttpResponse, WebServer

pytestmark = pytest.mark.quick

JSON = "Content-Type: application/json\r\n"


def serving(host: str = "127.0.0.1", port: int = 0, **limits: float) -> WebServer:
    page = HttpResponse(HTTPStatus.OK, b"the page")
    return WebServer(
        host, port, page=page, exchange=lambda body: HttpResponse(HTTPStatus.OK, body), limits=HttpLimits(**limits)
    )


@pytest.fixture(scope="module")
def web() -> Iterator[WebServer]:
    with closing(serving()) as web_server:
        yield web_server


def connect(server: WebServer) -> socket.socket:
    return socket.create_connection(("127.0.0.1", urlsplit(server.link).port or 0), timeout=60)


def rest(connection: socket.socket) -> bytes:
    """All that comes until the server hangs up."""
    received = b""
    with suppress(ConnectionError):
        while more := connection.recv(4096):
            received += more
    return received


def ask(server: WebServer, request: str = "GET {path} HTTP/1.1\r\nHost: {host}\r\n\r\n") -> bytes:
    link = urlsplit(server.link)
    with connect(server) as connection, suppress(ConnectionError):
        connection.sendall(request.format(path=link.path, host=link.netloc, most=link.path[:-2]).encode())
        return rest(connection)
    return b""


def test_the_link_holds_a_new_secret_of_192_bits_and_gives_the_page(web: WebServer) -> None:
    assert len(base64.urlsafe_b64decode(urlsplit(web.link).path.strip("/"))) == 24
    with closing(serving()) as other:
        assert urlsplit(other.link).path != urlsplit(web.link).path
    head, _blank, body = ask(web).partition(b"\r\n\r\n")
    assert body == b"the page"
    for header in (b"Cache-Control: no-store", b"Referrer-Policy: no-referrer", b"nosniff", b"frame-ancestors 'none'"):
        assert header in head
    assert b"Access-Control" not in head
    assert b"Server:" not in head


def test_a_stranger_gets_the_same_nothing_whatever_he_asks(web: WebServer) -> None:
    asked = [
        f"{first} HTTP/1.1\r\nHost: {{host}}\r\n\r\n"
        for first in (
            "GET /",
            "GET /favicon.ico",
            "GET {most}/",
            "GET {path}../../etc/passwd",
            "GET {path}x",
            "POST /",
            "OPTIONS *",
            "TRACE /",
            "CONNECT example.org:443",
            "GET http://{host}{path}",
            "GET /é/",
            "\0\0",
        )
    ]
    asked.append("GET {path} HTTP/1.1\r\nHost: rebound.example\r\n\r\n")
    asked.append("GET {path} HTTP/1.1\r\nHost: rebound.example\r\nHost: {host}\r\n\r\n")
    asked += ["GET {path}\r\n\r\n", "GET {path} HTTP/9.9\r\n\r\n", "\r\n\r\n"]
    (answer,) = {ask(web, request) for request in asked}
    assert answer.startswith(b"HTTP/1.1 404 ")
    assert answer.endswith(b"Content-Length: 0\r\n\r\n")


@pytest.mark.parametrize(
    ("method", "headers", "status"),
    [
        ("POST", JSON + "Content-Length: 0\r\n", 200),
        ("OPTIONS", "Origin: https://elsewhere.example\r\n", 405),
        ("POST", "Content-Type: text/plain\r\nContent-Length: 0\r\n", 415),
        ("POST", JSON + "Content-Length: -1\r\n", 411),
        ("POST", JSON + "Content-Length: 9\r\nContent-Length: 0\r\n", 411),
        ("POST", JSON + "Content-Length: 0\r\nTransfer-Encoding: chunked\r\n", 411),
        ("POST", JSON + "Content-Length: 200000000\r\n", 413),
    ],
)
def test_only_a_small_exchange_of_its_own_page_is_taken(web: WebServer, method: str, headers: str, status: int) -> None:
    assert ask(web, f"{method} {{path}} HTTP/1.1\r\nHost: {{host}}\r\n{headers}\r\n").split()[1] == str(status).encode()


def test_a_head_without_end_is_not_read_to_its_end(web: WebServer) -> None:
    assert b"the page" not in ask(web, "GET {path} HTTP/1.1\r\nHost: {host}\r\nX: " + "x" * 20_000 + "\r\n\r\n")


def test_who_never_ends_his_request_is_hung_up_on() -> None:
    with closing(serving(seconds=0.05)) as server, connect(server) as connection:
        assert rest(connection) == b""


def test_one_address_holds_few_connections_and_closing_leaves_nothing() -> None:
    threads = set(threading.enumerate())
    with ExitStack() as stack:
        server = stack.enter_context(closing(serving(connections_per_client=3, seconds=600)))
        held = [stack.enter_context(connect(server)) for _index in range(3)]
        assert ask(server) == b""
        server.close()
        assert [rest(connection) for connection in held] == [b""] * 3
    assert set(threading.enumerate()) <= threads
    with pytest.raises(ConnectionRefusedError):
        connect(server)


def test_the_link_holds_with_what_a_messenger_adds_to_it(web: WebServer) -> None:
    assert ask(web, "GET {path}?from=chat HTTP/1.1\r\nHost: {host}\r\n\r\n").endswith(b"the page")


def test_strangers_who_say_nothing_give_way_to_who_has_the_link() -> None:
    with ExitStack() as stack:
        server = stack.enter_context(closing(serving(connections=3, seconds=600)))
        held = [stack.enter_context(connect(server)) for _index in range(3)]
        assert ask(server).endswith(b"the page")
        assert rest(held[0]) == b""


def test_a_port_that_is_taken_gives_way_to_another(web: WebServer) -> None:
    with closing(serving(port=urlsplit(web.link).port or 0)) as other:
        assert ask(other).endswith(b"the page")


@pytest.mark.parametrize("host", ["0.0.0.0", "9.9.9.9"])
def test_it_listens_on_a_local_network_only(host: str) -> None:
    with pytest.raises(InfrastructureError):
        serving(host)

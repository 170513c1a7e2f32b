"""Test the web server of the mobile check-in with the requests that a stranger on the network could send."""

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


def start_server(host: str = "127.0.0.1", port: int = 0, **limits: float) -> WebServer:
    page = HttpResponse(HTTPStatus.OK, b"the page")
    return WebServer(
        host, port, page=page, exchange=lambda body: HttpResponse(HTTPStatus.OK, body), limits=HttpLimits(**limits)
    )


@pytest.fixture(scope="module")
def web() -> Iterator[WebServer]:
    with closing(start_server()) as web_server:
        yield web_server


def connect(server: WebServer) -> socket.socket:
    return socket.create_connection(("127.0.0.1", urlsplit(server.link).port or 0), timeout=60)


def read_until_closed(connection: socket.socket) -> bytes:
    """Return all that arrives until the server closes the connection."""
    received = b""
    with suppress(ConnectionError):
        while more := connection.recv(4096):
            received += more
    return received


def send_request(server: WebServer, request: str = "GET {path} HTTP/1.1\r\nHost: {host}\r\n\r\n") -> bytes:
    """Send a raw request, after filling in the ``{path}``, ``{partial_path}`` and ``{host}`` of the link."""
    link = urlsplit(server.link)
    with connect(server) as connection, suppress(ConnectionError):
        connection.sendall(request.format(path=link.path, host=link.netloc, partial_path=link.path[:-2]).encode())
        return read_until_closed(connection)
    return b""


def test_link_holds_a_new_secret_of_192_bits(web: WebServer) -> None:
    assert len(base64.urlsafe_b64decode(urlsplit(web.link).path.strip("/"))) == 24
    with closing(start_server()) as other:
        assert urlsplit(other.link).path != urlsplit(web.link).path


def test_link_serves_the_page_with_the_security_headers(web: WebServer) -> None:
    head, _blank, body = send_request(web).partition(b"\r\n\r\n")
    assert body == b"the page"
    for header in (b"Cache-Control: no-store", b"Referrer-Policy: no-referrer", b"nosniff", b"frame-ancestors 'none'"):
        assert header in head
    assert b"Access-Control" not in head
    assert b"Server:" not in head


def test_every_invalid_request_gets_the_same_empty_404(web: WebServer) -> None:
    requests = [
        f"{request_line} HTTP/1.1\r\nHost: {{host}}\r\n\r\n"
        for request_line in (
            "GET /",
            "GET /favicon.ico",
            "GET {partial_path}/",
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
    requests.append("GET {path} HTTP/1.1\r\nHost: rebound.example\r\n\r\n")
    requests.append("GET {path} HTTP/1.1\r\nHost: rebound.example\r\nHost: {host}\r\n\r\n")
    requests += ["GET {path}\r\n\r\n", "GET {path} HTTP/9.9\r\n\r\n", "\r\n\r\n"]

    (answer,) = {send_request(web, request) for request in requests}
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
def test_only_a_small_json_post_is_accepted(web: WebServer, method: str, headers: str, status: int) -> None:
    assert (
        send_request(web, f"{method} {{path}} HTTP/1.1\r\nHost: {{host}}\r\n{headers}\r\n").split()[1]
        == str(status).encode()
    )


def test_request_with_oversized_headers_is_not_served(web: WebServer) -> None:
    assert b"the page" not in send_request(
        web, "GET {path} HTTP/1.1\r\nHost: {host}\r\nX: " + "x" * 20_000 + "\r\n\r\n"
    )


def test_connection_that_sends_no_request_is_closed() -> None:
    with closing(start_server(seconds=0.05)) as server, connect(server) as connection:
        assert read_until_closed(connection) == b""


def test_connections_per_client_are_limited_and_closing_frees_every_thread_and_socket() -> None:
    threads = set(threading.enumerate())
    with ExitStack() as stack:
        server = stack.enter_context(closing(start_server(connections_per_client=3, seconds=600)))
        idle_connections = [stack.enter_context(connect(server)) for _index in range(3)]
        assert send_request(server) == b""
        server.close()
        assert [read_until_closed(connection) for connection in idle_connections] == [b""] * 3

    assert set(threading.enumerate()) <= threads
    with pytest.raises(ConnectionRefusedError):
        connect(server)


def test_link_with_an_added_query_string_still_serves_the_page(web: WebServer) -> None:
    assert send_request(web, "GET {path}?from=chat HTTP/1.1\r\nHost: {host}\r\n\r\n").endswith(b"the page")


def test_oldest_idle_connection_is_dropped_for_a_new_request() -> None:
    with ExitStack() as stack:
        server = stack.enter_context(closing(start_server(connections=3, seconds=600)))
        idle_connections = [stack.enter_context(connect(server)) for _index in range(3)]
        assert send_request(server).endswith(b"the page")
        assert read_until_closed(idle_connections[0]) == b""


def test_server_uses_another_port_when_its_own_is_taken(web: WebServer) -> None:
    with closing(start_server(port=urlsplit(web.link).port or 0)) as other:
        assert send_request(other).endswith(b"the page")


@pytest.mark.parametrize("host", ["0.0.0.0", "9.9.9.9"])
def test_server_refuses_to_listen_outside_a_local_network(host: str) -> None:
    with pytest.raises(InfrastructureError):
        start_server(host)

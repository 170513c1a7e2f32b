"""Answer in place of a PostgreSQL server, with TLS, and record what the client gives away."""

import socketserver
import ssl
import struct
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from tests.helpers.office_server import make_certificate

AUTHENTICATION_REQUESTS = {
    "none": struct.pack("!I", 0),
    "clear": struct.pack("!I", 3),
    "md5": struct.pack("!I", 5) + b"salt",
    "unbound scram": struct.pack("!I", 10) + b"SCRAM-SHA-256\0\0",
}


@contextmanager
def run_impostor(folder: Path, method: str) -> Iterator[tuple[int, bytearray]]:
    """Yield the port, and the bytes received in answer to the request for authentication."""
    make_certificate(folder / "impostor.crt", folder / "impostor.key")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(folder / "impostor.crt", folder / "impostor.key")
    request = AUTHENTICATION_REQUESTS[method]
    received = bytearray()

    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            self.request.settimeout(2)
            self.request.recv(8)  # the request for TLS
            self.request.sendall(b"S")
            with suppress(OSError), tls.wrap_socket(self.request, server_side=True) as client:
                client.recv(4096)  # the start-up message
                client.sendall(b"R" + struct.pack("!I", len(request) + 4) + request)
                received.extend(client.recv(4096))

    with socketserver.TCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        try:
            yield server.server_address[1], received
        finally:
            server.shutdown()

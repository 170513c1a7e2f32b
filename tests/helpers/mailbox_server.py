"""Provide a read-only test IMAP server with TLS, authentication and configurable failures."""

from __future__ import annotations

import contextlib
import re
import socketserver
import ssl
import threading
from base64 import b64decode
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from datetime import date, datetime

from tests.helpers.mail_server import CERTIFICATE, PASSWORD, USER

_FETCHED_HEADERS = re.compile(
    rb"^(?:From|Subject|Content-Type):[^\r]*(?:\r\n[ \t][^\r]*)*", re.IGNORECASE | re.MULTILINE
)


@dataclass
class FakeMailbox:
    """Hold the messages by UID and the behaviour of the server."""

    messages: dict[int, bytes] = field(default_factory=dict)
    arrived_on: Mapping[int, date] = field(default_factory=dict)
    validity: int = 1
    offers_plain: bool = True
    on_password: str = ""  # if set, the reply that rejects every login
    cuts_at: str = ""  # hangs up instead of answering this command
    silence: threading.Event | None = None  # awaited before each SEARCH reply
    search_received: threading.Event = field(default_factory=threading.Event)
    opened: list[int] = field(default_factory=list)  # UIDs whose body was fetched


class MailboxServer(socketserver.ThreadingTCPServer):
    daemon_threads = True
    allow_reuse_address = True

    def __init__(self, box: FakeMailbox) -> None:
        super().__init__(("127.0.0.1", 0), _ImapHandler)
        self.box = box
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(CERTIFICATE)
        self.connection_count = 0

    @property
    def port(self) -> int:
        return int(self.server_address[1])

    def handle_error(self, request: object, client_address: object) -> None:
        """Ignore errors, since the tests drop connections on purpose."""


class _ImapHandler(socketserver.StreamRequestHandler):
    server: MailboxServer

    def handle(self) -> None:
        self.server.connection_count += 1
        self.request = self.server.context.wrap_socket(self.request, server_side=True)
        self.rfile = self.request.makefile("rb")
        self.wfile = self.request.makefile("wb")

        self._is_authenticated = self._is_open = False
        self._reply("* OK localhost")

        while line := self.rfile.readline().decode().strip():
            tag, _space, request = line.partition(" ")
            command = request.upper().removeprefix("UID ").split()[0]
            if command == self.server.box.cuts_at:
                return
            status = self._answer(command, request)
            self._reply(f"{tag} {status or 'OK done'}")
            if command == "LOGOUT":
                return

    def _reply(self, *lines: str) -> None:
        self.wfile.write("".join(f"{line}\r\n" for line in lines).encode())
        self.wfile.flush()

    def _answer(self, command: str, request: str) -> str:
        """Handle a command and return its tagged status; an empty string means OK."""
        box = self.server.box
        if command == "CAPABILITY":
            self._reply("* CAPABILITY IMAP4rev1 AUTH=PLAIN" if box.offers_plain else "* CAPABILITY IMAP4rev1")
            return ""
        if command == "LOGOUT":
            self._reply("* BYE bye")
            return ""

        if command in ("AUTHENTICATE", "LOGIN"):
            return self._authenticate(request)

        if command == "EXAMINE" and self._is_authenticated:
            self._is_open = True
            self._reply(f"* {len(box.messages)} EXISTS", f"* OK [UIDVALIDITY {box.validity}] as ever")
            return "OK [READ-ONLY] look"

        if command == "SEARCH" and self._is_open:
            box.search_received.set()
            if box.silence is not None:
                box.silence.wait(30)
            self._reply(f"* SEARCH {' '.join(map(str, self._search(request)))}")
            return ""

        if command == "FETCH" and self._is_open:
            return self._fetch(request)
        return "BAD not here, not now"

    def _authenticate(self, request: str) -> str:
        if request.startswith("AUTHENTICATE"):
            self._reply("+ ")
            credentials = b64decode(self.rfile.readline()).decode()
        else:
            _login, user, password = request.split(" ", 2)
            credentials = f"\0{user}\0{password[1:-1]}"

        self._is_authenticated = credentials == f"\0{USER}\0{PASSWORD}" and not self.server.box.on_password
        if self._is_authenticated:
            return ""
        return self.server.box.on_password or "NO [AUTHENTICATIONFAILED] wrong"

    def _search(self, request: str) -> list[int]:
        """Return the matching UIDs; as IMAP requires, « 12:* » always includes the last message."""
        box = self.server.box
        numbers = sorted(box.messages)
        if since := re.search(r"SINCE (?P<day>\S+)", request):
            day = datetime.strptime(since["day"], "%d-%b-%Y").date()
            return [number for number in numbers if box.arrived_on.get(number, date.max) >= day]

        first = int(re.search(r"UID (?P<first>\d+):\*", request)["first"])  # type: ignore[index]
        return [number for number in numbers if number >= first] or numbers[-1:]

    def _fetch(self, request: str) -> str:
        box = self.server.box
        if "PEEK" not in request:
            return "NO it would be marked as read"

        _uid, _fetch, numbers, *_items = request.split()
        for number in map(int, numbers.split(",")):
            text = box.messages.get(number)
            if text is None:
                continue

            if "HEADER" in request:
                head = text.partition(b"\r\n\r\n")[0]
                text = b"".join(line + b"\r\n" for line in _FETCHED_HEADERS.findall(head + b"\r\n")) + b"\r\n"
            else:
                box.opened.append(number)
                text = text[: int(re.search(r"<0\.(?P<length>\d+)>", request)["length"])]  # type: ignore[index]

            # Servers may send the UID before or after the body.
            before, after = (f"UID {number} ", "") if number % 2 else ("", f" UID {number}")
            self.wfile.write(f"* {number} FETCH ({before}BODY[] {{{len(text)}}}\r\n".encode() + text)
            self._reply(f"{after})")
        return ""


@contextlib.contextmanager
def mailbox_server(box: FakeMailbox) -> Iterator[MailboxServer]:
    """Run an IMAP server for the duration of the block."""
    with MailboxServer(box) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()

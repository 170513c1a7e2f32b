"""An outgoing mail server of the tests' own: encrypted, with a password, and as good or bad as a test wants it."""

from __future__ import annotations

import contextlib
import socketserver
import ssl
import threading
from base64 import b64decode
from collections.abc import Iterator
from dataclasses import dataclass, field
from email import message_from_bytes
from email.message import EmailMessage
from email.policy import default
from pathlib import Path

CERTIFICATE = Path(__file__).with_name("localhost.pem")  # with its key, which is worth nothing anywhere else
USER, PASSWORD = "secretariat@asso.example", "clé à molette"


@dataclass
class Behaviour:
    """What a server does; replies by the address of a reader, cuts by the rank of a message that is handed over."""

    size: int = 25_000_000
    offers_tls: bool = True
    pipelines: bool = True
    hangs_up_on_refusal: bool = False
    takes_any_text: bool = False  # also when it refused its reader, as RFC 2920 warns
    refuses: dict[str, str] = field(default_factory=dict)  # on RCPT
    says: dict[str, str] = field(default_factory=dict)  # after the text
    on_sender: str = "250 ok"
    cuts_in_text: frozenset[int] = frozenset()
    cuts_before_answer: frozenset[int] = frozenset()
    wait: threading.Event | None = None  # before each answer to a text
    most_per_line: int = 0  # says 421 afterwards


class MailServer(socketserver.ThreadingTCPServer):
    """``accepted`` are the readers and texts that it answered 250 for, or would have."""

    daemon_threads = True
    allow_reuse_address = True
    request_queue_size = 50

    def __init__(self, behaviour: Behaviour, *, is_wrapped: bool) -> None:
        super().__init__(("127.0.0.1", 0), _Talk)
        self.behaviour, self.is_wrapped = behaviour, is_wrapped
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(CERTIFICATE)
        self.accepted: list[tuple[str, bytes]] = []
        self.lines = 0
        self.texts = 0
        self.said = 0
        self.lock = threading.Lock()

    @property
    def port(self) -> int:
        return int(self.server_address[1])

    @property
    def readers(self) -> list[str]:
        return [reader for reader, _text in self.accepted]

    def message(self, reader: str) -> EmailMessage:
        """The one message that somebody got."""
        (text,) = [text for to, text in self.accepted if to == reader]
        found = message_from_bytes(text, policy=default)
        assert isinstance(found, EmailMessage)
        return found

    def handle_error(self, request: object, client_address: object) -> None:
        """A line that was cut is what the tests are about."""


class _Talk(socketserver.StreamRequestHandler):
    server: MailServer
    disable_nagle_algorithm = True  # else the second of three replies in a row waits

    def handle(self) -> None:
        self.server.lines += 1
        if self.server.is_wrapped:
            self._encrypt()
        self._say("220 localhost")
        self._reader, self._is_known, self._sent = "", False, 0
        while line := self.rfile.readline():
            words = line.decode().strip()
            if not self._answer(words, *words.upper().split()[:1]):
                return

    def _encrypt(self) -> None:
        self.request = self.server.context.wrap_socket(self.request, server_side=True)
        self.rfile, self.wfile = self.request.makefile("rb"), self.request.makefile("wb", 0)

    def _say(self, text: str) -> bool:
        self.server.said += 1
        self.wfile.write(f"{text}\r\n".encode())
        return True

    def _answer(self, line: str, verb: str = "") -> bool:
        does = self.server.behaviour
        is_encrypted = isinstance(self.request, ssl.SSLSocket)
        if verb == "EHLO":
            offers = ["localhost", f"SIZE {does.size}", *(["PIPELINING"] if does.pipelines else [])]
            offers += ["AUTH PLAIN LOGIN"] if is_encrypted else ["STARTTLS"] if does.offers_tls else []
            return all(self._say(f"250{' ' if each is offers[-1] else '-'}{each}") for each in offers)
        if verb == "STARTTLS":
            self._say("220 go ahead")
            self._encrypt()
            return True
        if verb == "AUTH":
            assert is_encrypted, "a password in clear"
            self._is_known = b64decode(line.split()[-1]).decode() == f"\0{USER}\0{PASSWORD}"
            return self._say("235 welcome" if self._is_known else "535 5.7.8 wrong user or password")
        if verb == "MAIL":
            if does.most_per_line and self._sent >= does.most_per_line:
                self._say("421 4.7.0 enough for one line")
                return False
            return self._say(does.on_sender if self._is_known else "530 5.7.0 who are you?")
        if verb == "RCPT":
            self._reader = line.partition("<")[2].partition(">")[0]
            self._say(does.refuses.get(self._reader, "250 ok"))
            return not (does.hangs_up_on_refusal and self._reader in does.refuses)
        if verb == "DATA":
            is_for_nobody = self._reader in does.refuses or not (self._is_known and does.on_sender.startswith("250"))
            return self._say("554 5.5.1 no reader") if is_for_nobody and not does.takes_any_text else self._take_text()
        self._say("221 bye" if verb == "QUIT" else "250 ok")
        return verb != "QUIT"

    def _take_text(self) -> bool:
        server, does = self.server, self.server.behaviour
        with server.lock:
            rank = server.texts
            server.texts += 1
        self._say("354 go on")
        text = bytearray(b"\r\n")
        while not text.endswith(b"\r\n.\r\n"):
            piece = self.rfile.read1(1 << 16)
            if not piece or rank in does.cuts_in_text:
                return False
            text += piece
        assert text.count(b"\r\n.\r\n") == 1, "a point alone on its line ends a text"
        reply = does.says.get(self._reader, "250 taken")
        if reply.startswith("250"):
            with server.lock:
                server.accepted.append((self._reader, bytes(text[:-3].replace(b"\n..", b"\n.")[2:])))
        if does.wait is not None:
            does.wait.wait(30)
        if rank in does.cuts_before_answer:
            return False
        self._sent += 1
        return self._say(reply)


@contextlib.contextmanager
def mail_server(behaviour: Behaviour | None = None, *, is_wrapped: bool = True) -> Iterator[MailServer]:
    """A server that listens until the end of the block."""
    with MailServer(behaviour or Behaviour(), is_wrapped=is_wrapped) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()

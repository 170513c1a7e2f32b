"""Provide a test SMTP server with TLS, authentication and configurable failures."""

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

CERTIFICATE = Path(__file__).with_name("localhost.pem")  # includes its test-only key
USER = "secretariat@asso.example"
PASSWORD = "clé à molette"


@dataclass
class SmtpBehaviour:
    """Configure the server: replies by recipient address, disconnections by message index."""

    size: int = 25_000_000
    offers_tls: bool = True
    pipelines: bool = True
    hangs_up_on_refusal: bool = False
    takes_any_text: bool = False  # even after rejecting the recipient, as RFC 2920 warns
    rcpt_replies: dict[str, str] = field(default_factory=dict)
    data_replies: dict[str, str] = field(default_factory=dict)
    on_sender: str = "250 ok"  # the reply to MAIL FROM
    cuts_in_text: frozenset[int] = frozenset()  # hangs up while receiving these messages
    cuts_before_answer: frozenset[int] = frozenset()  # hangs up after receiving these, without a reply
    wait: threading.Event | None = None  # awaited before each reply to a message
    max_per_connection: int = 0  # replies 421 afterwards


class MailServer(socketserver.ThreadingTCPServer):
    """Serve SMTP; ``accepted`` lists ``(recipient, message)``, even if the 250 reply was cut off."""

    daemon_threads = True
    allow_reuse_address = True
    request_queue_size = 50

    def __init__(self, behaviour: SmtpBehaviour, *, is_wrapped: bool) -> None:
        super().__init__(("127.0.0.1", 0), _SmtpHandler)
        self.behaviour = behaviour
        self.is_wrapped = is_wrapped
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(CERTIFICATE)
        self.accepted: list[tuple[str, bytes]] = []
        self.connection_count = 0
        self.texts = 0
        self.reply_count = 0
        self.lock = threading.Lock()

    @property
    def port(self) -> int:
        return int(self.server_address[1])

    @property
    def readers(self) -> list[str]:
        """Return the recipient of each accepted message."""
        return [recipient for recipient, _text in self.accepted]

    def message(self, recipient: str) -> EmailMessage:
        """Return the only message that a recipient received."""
        (text,) = [text for to, text in self.accepted if to == recipient]
        parsed = message_from_bytes(text, policy=default)
        assert isinstance(parsed, EmailMessage)
        return parsed

    def handle_error(self, request: object, client_address: object) -> None:
        """Ignore errors, since the tests drop connections on purpose."""


class _SmtpHandler(socketserver.StreamRequestHandler):
    server: MailServer
    disable_nagle_algorithm = True  # else the second of three replies in a row waits

    def handle(self) -> None:
        self.server.connection_count += 1
        if self.server.is_wrapped:
            self._encrypt()
        self._reply("220 localhost")

        self._recipient = ""
        self._is_authenticated = False
        self._sent = 0

        while line := self.rfile.readline():
            command = line.decode().strip()
            if not self._answer(command, *command.upper().split()[:1]):
                return

    def _encrypt(self) -> None:
        self.request = self.server.context.wrap_socket(self.request, server_side=True)
        self.rfile = self.request.makefile("rb")
        self.wfile = self.request.makefile("wb", 0)

    def _reply(self, text: str) -> bool:
        """Send one line. Always returns ``True``, which the callers pass on to keep the connection open."""
        self.server.reply_count += 1
        self.wfile.write(f"{text}\r\n".encode())
        return True

    def _answer(self, line: str, verb: str = "") -> bool:
        """Answer one command, and return whether the connection stays open."""
        match verb:
            case "EHLO":
                return self._list_extensions()
            case "STARTTLS":
                self._reply("220 go ahead")
                self._encrypt()
                return True
            case "AUTH":
                return self._authenticate(line)
            case "MAIL":
                return self._answer_sender()
            case "RCPT":
                return self._answer_recipient(line)
            case "DATA":
                return self._answer_data()
            case "QUIT":
                self._reply("221 bye")
                return False
            case _:
                return self._reply("250 ok")

    @property
    def _is_encrypted(self) -> bool:
        return isinstance(self.request, ssl.SSLSocket)

    def _list_extensions(self) -> bool:
        behaviour = self.server.behaviour
        lines = ["localhost", f"SIZE {behaviour.size}"]
        if behaviour.pipelines:
            lines.append("PIPELINING")
        if self._is_encrypted:
            lines.append("AUTH PLAIN LOGIN")
        elif behaviour.offers_tls:
            lines.append("STARTTLS")

        for line in lines[:-1]:
            self._reply(f"250-{line}")
        return self._reply(f"250 {lines[-1]}")

    def _authenticate(self, line: str) -> bool:
        assert self._is_encrypted, "a password in clear"
        self._is_authenticated = b64decode(line.split()[-1]).decode() == f"\0{USER}\0{PASSWORD}"
        return self._reply("235 welcome" if self._is_authenticated else "535 5.7.8 wrong user or password")

    def _answer_sender(self) -> bool:
        behaviour = self.server.behaviour
        if behaviour.max_per_connection and self._sent >= behaviour.max_per_connection:
            self._reply("421 4.7.0 enough for one line")
            return False
        return self._reply(behaviour.on_sender if self._is_authenticated else "530 5.7.0 who are you?")

    def _answer_recipient(self, line: str) -> bool:
        behaviour = self.server.behaviour
        self._recipient = line.partition("<")[2].partition(">")[0]
        self._reply(behaviour.rcpt_replies.get(self._recipient, "250 ok"))
        return not (behaviour.hangs_up_on_refusal and self._recipient in behaviour.rcpt_replies)

    def _answer_data(self) -> bool:
        behaviour = self.server.behaviour
        is_sender_accepted = self._is_authenticated and behaviour.on_sender.startswith("250")
        is_for_nobody = self._recipient in behaviour.rcpt_replies or not is_sender_accepted
        if is_for_nobody and not behaviour.takes_any_text:
            return self._reply("554 5.5.1 no reader")
        return self._receive_message()

    def _receive_message(self) -> bool:
        server = self.server
        behaviour = self.server.behaviour
        with server.lock:
            rank = server.texts
            server.texts += 1

        self._reply("354 go on")
        text = bytearray(b"\r\n")
        while not text.endswith(b"\r\n.\r\n"):
            piece = self.rfile.read1(1 << 16)
            if not piece or rank in behaviour.cuts_in_text:
                return False
            text += piece
        assert text.count(b"\r\n.\r\n") == 1, "a point alone on its line ends a text"

        reply = behaviour.data_replies.get(self._recipient, "250 taken")
        if reply.startswith("250"):
            message = bytes(text).replace(b"\n..", b"\n.").removeprefix(b"\r\n").removesuffix(b".\r\n")
            with server.lock:
                server.accepted.append((self._recipient, message))

        if behaviour.wait is not None:
            behaviour.wait.wait(30)
        if rank in behaviour.cuts_before_answer:
            return False
        self._sent += 1
        return self._reply(reply)


@contextlib.contextmanager
def mail_server(behaviour: SmtpBehaviour | None = None, *, is_wrapped: bool = True) -> Iterator[MailServer]:
    """Run an SMTP server for the duration of the block."""
    with MailServer(behaviour or SmtpBehaviour(), is_wrapped=is_wrapped) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()

"""A line to an outgoing mail server, proven and encrypted; whatever it answers becomes one plain result."""

from __future__ import annotations

import re
import smtplib
import socket
import ssl
from base64 import b64encode
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from enum import Enum
from typing import Self

from secretariat.interchange.messages import USUAL_ADDRESS

PATIENCE_S = 60.0
"""How long each step may take; a large message goes in many."""
_PIECE = 1 << 16
_HERE = "[127.0.0.1]"  # neither the name nor the address of this computer
_TOO_MANY = re.compile(
    r"too (many|much|fast)|\brate\b|throttl|4\.7\.28|5\.4\.5|(sending|daily|hourly) (\w+ )?(limit|quota)", re.IGNORECASE
)


class Outcome(Enum):
    """What became of one message, in the words of its state."""

    ACCEPTED = "accepted"
    LATER = "later"  # the server asks for patience, or did not get the whole text
    REFUSED = "refused"
    UNCERTAIN = "uncertain"  # cut between the end of the text and the answer


class Fault(Enum):
    """Why nobody's message can leave."""

    UNREACHABLE = "unreachable"
    UNPROVEN = "unproven"  # its certificate is not that of this server
    OPEN = "open"  # it offers no encryption
    PASSWORD = "password"
    SENDER = "sender"  # this mailbox may not write for that address
    BUSY = "busy"  # too many messages, or it is about to stop


class LineFault(Exception):
    """Nothing was sent, and no reader is to blame; ``reply`` is what the server said, if anything."""

    def __init__(self, fault: Fault, reply: str = "") -> None:
        super().__init__(fault.value, reply)
        self.fault, self.reply = fault, reply


@dataclass(frozen=True, slots=True)
class Answer:
    """The end of one message, with the server's words: « 550 5.1.1 User unknown »."""

    outcome: Outcome
    reply: str = ""


class Line:
    """Opened by :meth:`open`, or by the first message; opened again when a server hangs up between two messages."""

    def __init__(self, host: str, port: int, *, is_wrapped: bool, username: str, password: str) -> None:
        """``is_wrapped``: encrypted from the first byte, else before the password (STARTTLS)."""
        self._host, self._port, self._is_wrapped = host, port, is_wrapped
        self._username, self._password = username, password
        self._smtp: smtplib.SMTP | None = None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def close(self) -> None:
        """Take leave; a server that does not answer any more is left all the same."""
        smtp, self._smtp = self._smtp, None
        if smtp is not None:
            with suppress(smtplib.SMTPException, OSError):
                smtp.quit()
            smtp.close()

    def reach(self) -> None:
        """Connect, and have the server prove who it is. Raises ``LineFault``."""
        context = ssl.create_default_context()
        try:
            if self._is_wrapped:
                self._smtp = smtplib.SMTP_SSL(
                    self._host, self._port, local_hostname=_HERE, timeout=PATIENCE_S, context=context
                )
            else:
                self._smtp = smtplib.SMTP(self._host, self._port, local_hostname=_HERE, timeout=PATIENCE_S)
                self._smtp.starttls(context=context)
            self._smtp.ehlo_or_helo_if_needed()
            assert self._smtp.sock is not None
            # A text leaves in several packets: none of them waits until the one before is confirmed.
            self._smtp.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        except ssl.SSLCertVerificationError:
            raise self._fault(Fault.UNPROVEN) from None
        except (ssl.SSLError, smtplib.SMTPNotSupportedError):
            raise self._fault(Fault.OPEN) from None
        except smtplib.SMTPResponseException as error:
            raise self._fault(Fault.BUSY, _said(error.smtp_code, error.smtp_error)) from None
        except (smtplib.SMTPException, OSError):
            raise self._fault(Fault.UNREACHABLE) from None

    def _fault(self, fault: Fault, reply: str = "") -> LineFault:
        self.close()
        return LineFault(fault, reply)

    def log_in(self) -> None:
        """Give the password, which may have accents. Raises ``LineFault``."""
        assert self._smtp is not None
        offered = self._smtp.esmtp_features.get("auth", "").upper().split()
        user, password = self._username.encode(), self._password.encode()
        try:
            if "PLAIN" in offered:
                code, said = self._smtp.docmd("AUTH PLAIN", _coded(b"\0" + user + b"\0" + password))
            else:
                code, said = self._smtp.docmd("AUTH LOGIN", _coded(user))
                if code == 334:
                    code, said = self._smtp.docmd(_coded(password))
        except (smtplib.SMTPException, OSError):
            raise self._fault(Fault.UNREACHABLE) from None
        if code != 235:
            raise self._fault(Fault.BUSY if code < 500 else Fault.PASSWORD, _said(code, said))

    @property
    def is_open(self) -> bool:
        """Whether nobody hung up, as far as is known."""
        return self._smtp is not None and self._smtp.sock is not None

    def open(self) -> None:
        """Connect and log in, unless that was done. Raises ``LineFault``."""
        if not self.is_open:
            self.reach()
            self.log_in()

    def send(self, sender: str, reader: str, content: bytes) -> Answer:
        """Hand over one message, whose lines end as the network wants it. Raises ``LineFault``."""
        for is_last in (False, True):
            self.open()
            try:
                return self._hand_over(sender, reader, content)
            except (smtplib.SMTPException, OSError):  # before any text left
                self.close()
                if is_last:
                    raise LineFault(Fault.UNREACHABLE) from None
        raise AssertionError

    def _hand_over(self, sender: str, reader: str, content: bytes) -> Answer:
        smtp = self._smtp
        assert smtp is not None
        most = smtp.esmtp_features.get("size", "")
        if most.isdecimal() and 0 < int(most) < len(content):
            return Answer(Outcome.REFUSED, f"552 5.3.4 {len(content)} > {most}")
        replies = self._envelope(smtp, sender, reader)
        code, said = next(replies)
        if code == 421:
            raise smtplib.SMTPServerDisconnected
        if code != 250:
            raise self._fault(Fault.SENDER if code >= 500 else Fault.BUSY, _said(code, said))
        for code, said in replies:
            if code not in (250, 251, 354):
                try:
                    if smtp.has_extn("pipelining") and next(replies, (0,))[0] == 354:
                        smtp.close()  # it waits for a text for nobody
                    else:
                        smtp.rset()
                except (smtplib.SMTPException, OSError):  # its answer stands, though it hung up
                    smtp.close()
                return self._answer(code, said)
        try:
            text = (b"\n" + content).replace(b"\n.", b"\n..")[1:] + b".\r\n"
            for start in range(0, len(text), _PIECE):
                smtp.send(text[start : start + _PIECE])
        except (smtplib.SMTPException, OSError):  # its end did not leave: the server has no message
            smtp.close()
            return Answer(Outcome.LATER)
        try:
            return self._answer(*smtp.getreply())
        except (smtplib.SMTPException, OSError):
            smtp.close()
            return Answer(Outcome.UNCERTAIN)

    def _envelope(self, smtp: smtplib.SMTP, sender: str, reader: str) -> Iterator[tuple[int, bytes]]:
        """The replies to sender, reader and « here it comes »; all are said at once where the server can (RFC 2920)."""
        steps = (f"MAIL FROM:{_bracketed(sender)}", f"RCPT TO:{_bracketed(reader)}", "DATA")
        if smtp.has_extn("pipelining") and all(step.isprintable() for step in steps):
            smtp.send("".join(f"{step}\r\n" for step in steps))
            yield from (smtp.getreply() for _step in steps)
        else:
            yield from map(smtp.docmd, steps)

    def _answer(self, code: int, said: bytes) -> Answer:
        reply = _said(code, said)
        if code >= 400 and _TOO_MANY.search(reply):
            raise LineFault(Fault.BUSY, reply)
        return Answer(Outcome.ACCEPTED if code < 400 else Outcome.LATER if code < 500 else Outcome.REFUSED, reply)


def _bracketed(address: str) -> str:
    return f"<{address}>" if USUAL_ADDRESS.fullmatch(address) else smtplib.quoteaddr(address)


def _coded(secret: bytes) -> str:
    return b64encode(secret).decode()


def _said(code: int, said: bytes | str) -> str:
    text = said if isinstance(said, str) else said.decode("utf-8", "replace")
    return f"{code} {' '.join(text.split())}"[:300]

"""Send mail by SMTP over verified TLS, and map every server reply to a simple result."""

from __future__ import annotations

import logging
import smtplib
import socket
import ssl
from base64 import b64encode
from collections.abc import Iterator
from contextlib import suppress
from typing import Self

from secretariat.formats.eml_writer import SIMPLE_ADDRESS, encode_domain
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault, SmtpOutcome, SmtpResult
from secretariat.net.smtp_replies import BounceReason, RefusalScope, SmtpRefusal, SmtpStep, classify_reply
from secretariat.net.tls import EHLO_HOSTNAME, create_tls_context, explain_refused_certificate

logger = logging.getLogger(__name__)


TIMEOUT_S = 60.0
"""Timeout per network operation; a large message is sent in many."""
_CHUNK_SIZE = 1 << 16
_MAX_REPLY_LENGTH = 300

# SMTP reply codes (RFC 5321 and RFC 4954)
_AUTHENTICATED = 235
_OK = 250
_WILL_FORWARD = 251
_AUTH_CHALLENGE = 334
_START_MAIL_INPUT = 354
_FIRST_FAILURE_CODE = 400
_SERVICE_CLOSING = 421
_FIRST_PERMANENT_FAILURE_CODE = 500


class SmtpConnection:
    """Send messages over SMTP, connecting on first use and reconnecting after a disconnection."""

    delay_s = 0.0  # an SMTP server never says how long to wait before the next message

    def __init__(self, host: str, port: int, *, is_wrapped: bool, username: str, password: str) -> None:
        """Store the settings; ``is_wrapped`` selects implicit TLS instead of STARTTLS."""
        self._host = host
        self._port = port
        self._is_wrapped = is_wrapped
        self._username = encode_domain(username)
        self._password = password
        self._smtp: smtplib.SMTP | None = None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        self.close()

    def close(self) -> None:
        """Send QUIT and close the connection, even if the server does not answer."""
        smtp = self._smtp
        self._smtp = None
        if smtp is not None:
            with suppress(smtplib.SMTPException, OSError):
                smtp.quit()
            smtp.close()

    def connect(self) -> None:
        """Connect and verify the server's certificate. Raises ``MailConnectionError``."""
        context = create_tls_context()
        try:
            if self._is_wrapped:
                self._smtp = smtplib.SMTP_SSL(
                    self._host, self._port, local_hostname=EHLO_HOSTNAME, timeout=TIMEOUT_S, context=context
                )
            else:
                self._smtp = smtplib.SMTP(self._host, self._port, local_hostname=EHLO_HOSTNAME, timeout=TIMEOUT_S)
                self._smtp.starttls(context=context)
            self._smtp.ehlo_or_helo_if_needed()

            # A message takes several packets: do not wait for each acknowledgement.
            assert self._smtp.sock is not None
            self._smtp.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        except ssl.SSLCertVerificationError as error:
            self.close()
            reason = explain_refused_certificate(error, self._host, self._port, uses_starttls=not self._is_wrapped)
            raise MailConnectionError(MailConnectionFault.UNPROVEN, reason) from None
        except (ssl.SSLError, smtplib.SMTPNotSupportedError):
            raise self._close_with_error(MailConnectionFault.OPEN) from None
        except smtplib.SMTPResponseException as error:
            raise self._close_with_error(
                MailConnectionFault.BUSY, _format_reply(error.smtp_code, error.smtp_error)
            ) from None
        except (smtplib.SMTPException, OSError, UnicodeError):  # the last for a name such as « a..fr »
            raise self._close_with_error(MailConnectionFault.UNREACHABLE) from None

    def _close_with_error(self, fault: MailConnectionFault, reply: str = "") -> MailConnectionError:
        self.close()
        return MailConnectionError(fault, reply)

    def log_in(self) -> None:
        """Authenticate; the password may contain accents. Raises ``MailConnectionError``."""
        assert self._smtp is not None
        offered = self._smtp.esmtp_features.get("auth", "").upper().split()
        user = self._username.encode()
        password = self._password.encode()

        try:
            if "PLAIN" in offered:
                code, response = self._smtp.docmd("AUTH PLAIN", _encode_base64(b"\0" + user + b"\0" + password))
            else:
                code, response = self._smtp.docmd("AUTH LOGIN", _encode_base64(user))
                if code == _AUTH_CHALLENGE:
                    code, response = self._smtp.docmd(_encode_base64(password))
        except (smtplib.SMTPException, OSError):
            raise self._close_with_error(MailConnectionFault.UNREACHABLE) from None

        if code != _AUTHENTICATED:
            fault = MailConnectionFault.BUSY if code < _FIRST_PERMANENT_FAILURE_CODE else MailConnectionFault.PASSWORD
            raise self._close_with_error(fault, _format_reply(code, response))

    @property
    def is_open(self) -> bool:
        """Return whether the connection is still believed to be open."""
        return self._smtp is not None and self._smtp.sock is not None

    def open(self) -> None:
        """Connect and log in, unless already connected. Raises ``MailConnectionError``."""
        if not self.is_open:
            self.connect()
            self.log_in()

    def send(self, sender: str, recipient: str, content: bytes) -> SmtpResult:
        """Send one message, whose lines must end in CRLF. Raises ``MailConnectionError``."""
        for _attempt in range(2):
            self.open()
            try:
                return self._transmit(sender, recipient, content)
            except (smtplib.SMTPException, OSError):  # no content was sent yet, so retrying is safe
                self.close()
        raise MailConnectionError(MailConnectionFault.UNREACHABLE)

    def _transmit(self, sender: str, recipient: str, content: bytes) -> SmtpResult:
        smtp = self._smtp
        assert smtp is not None
        max_size = smtp.esmtp_features.get("size", "")
        if max_size.isdecimal() and 0 < int(max_size) < len(content):
            return SmtpResult(SmtpOutcome.REFUSED, f"552 5.3.4 {len(content)} > {max_size}")

        replies = self._send_envelope(smtp, sender, recipient)
        code, response = next(replies)
        if code == _SERVICE_CLOSING:
            raise smtplib.SMTPServerDisconnected
        if code != _OK:
            fault = MailConnectionFault.SENDER if code >= _FIRST_PERMANENT_FAILURE_CODE else MailConnectionFault.BUSY
            raise self._close_with_error(fault, _format_reply(code, response))

        for step, (code, response) in zip((SmtpStep.RCPT, SmtpStep.DATA), replies, strict=True):
            if code not in (_OK, _WILL_FORWARD, _START_MAIL_INPUT):
                _abandon_transaction(smtp, replies)
                return self._build_result(step, code, response)
        return self._send_content(smtp, content)

    def _send_content(self, smtp: smtplib.SMTP, content: bytes) -> SmtpResult:
        """Send the message itself, once the server has accepted DATA, and read the server's answer."""
        # A line that starts with a dot gets a second one, because a lone dot ends the message.
        text = (b"\n" + content).replace(b"\n.", b"\n..")[1:] + b".\r\n"
        try:
            for start in range(0, len(text), _CHUNK_SIZE):
                smtp.send(text[start : start + _CHUNK_SIZE])
        except (smtplib.SMTPException, OSError):  # the final dot was not sent, so the server has no message
            _close_lost_connection(smtp)
            return SmtpResult(SmtpOutcome.LATER)

        try:
            return self._build_result(SmtpStep.DATA, *smtp.getreply())
        except (smtplib.SMTPException, OSError):
            _close_lost_connection(smtp)
            return SmtpResult(SmtpOutcome.UNCERTAIN)

    def _send_envelope(self, smtp: smtplib.SMTP, sender: str, recipient: str) -> Iterator[tuple[int, bytes]]:
        """Yield the replies to MAIL FROM, RCPT TO and DATA, pipelined if supported (RFC 2920)."""
        steps = (f"MAIL FROM:{_quote_address(sender)}", f"RCPT TO:{_quote_address(recipient)}", "DATA")
        if smtp.has_extn("pipelining") and all(step.isprintable() for step in steps):
            smtp.send("".join(f"{step}\r\n" for step in steps))
            yield from (smtp.getreply() for _step in steps)
        else:
            yield from map(smtp.docmd, steps)

    def _build_result(self, step: SmtpStep, code: int, response: bytes) -> SmtpResult:
        reply = _format_reply(code, response)
        if code < _FIRST_FAILURE_CODE:
            return SmtpResult(SmtpOutcome.ACCEPTED, reply)

        refusal = classify_reply(reply, step)
        if refusal == SmtpRefusal(RefusalScope.LATER, BounceReason.LIMIT):
            raise MailConnectionError(MailConnectionFault.BUSY, reply)
        return SmtpResult(
            SmtpOutcome.LATER if refusal.scope is RefusalScope.LATER else SmtpOutcome.REFUSED, reply, step
        )


def _abandon_transaction(smtp: smtplib.SMTP, remaining_replies: Iterator[tuple[int, bytes]]) -> None:
    """End a message whose recipient or DATA command was refused."""
    try:
        data_code = None
        if smtp.has_extn("pipelining"):
            data_code, _response = next(remaining_replies, (None, b""))
        if data_code == _START_MAIL_INPUT:
            smtp.close()  # the server accepted DATA although it has no recipient
        else:
            smtp.rset()
    except (smtplib.SMTPException, OSError):  # the refusal is still valid after a disconnection
        _close_lost_connection(smtp)


def _close_lost_connection(smtp: smtplib.SMTP) -> None:
    """Log the exception that is being handled, and close the socket."""
    logger.info("the SMTP connection was lost", exc_info=True)
    smtp.close()


def _quote_address(address: str) -> str:
    address = encode_domain(address)
    return f"<{address}>" if SIMPLE_ADDRESS.fullmatch(address) else smtplib.quoteaddr(address)


def _encode_base64(secret: bytes) -> str:
    return b64encode(secret).decode()


def _format_reply(code: int, response: bytes | str) -> str:
    text = response if isinstance(response, str) else response.decode("utf-8", "replace")
    return f"{code} {' '.join(text.split())}"[:_MAX_REPLY_LENGTH]

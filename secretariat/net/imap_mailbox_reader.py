"""Read a mailbox over verified TLS; no message is deleted, moved or marked as read."""

from __future__ import annotations

import re
import socket
import ssl
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from datetime import datetime
from email.utils import format_datetime
from functools import partial
from imaplib import IMAP4, IMAP4_SSL
from typing import Any, Self

from secretariat.formats.eml_writer import encode_domain
from secretariat.net.mail_results import MailConnectionError, MailConnectionFault
from secretariat.net.tls import create_tls_context, explain_refused_certificate

PORT = 993
TIMEOUT_S = 20.0
"""Seconds to wait for a reply from the IMAP server."""
MAX_MESSAGE_BYTES = 256 * 1024
"""Only this much of a message is read: a bounce report precedes the returned message."""
_HEADER_FIELDS = "BODY.PEEK[HEADER.FIELDS (FROM SUBJECT CONTENT-TYPE)]"
_BUSY = re.compile(r"\[(UNAVAILABLE|INUSE|LIMIT|SERVERBUG)\]|too many|temporar|try again", re.IGNORECASE)


class ImapMailbox:
    """Read the inbox by UID; ``validity`` changes when the server reassigns the UIDs."""

    validity = 0

    def __init__(self, host: str, *, username: str, password: str) -> None:
        self._host = host
        self._username = encode_domain(username)
        self._password = password
        self._imap: IMAP4 | None = None
        self.is_aborted = False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_error: object) -> None:
        imap = self._imap
        self._imap = None
        if imap is not None:
            with suppress(IMAP4.error, OSError):
                imap.logout()
            with suppress(OSError):
                imap.shutdown()  # also needed after a dropped connection

    def abort(self) -> None:
        """Drop the connection from any thread; a pending call raises ``MailConnectionError``."""
        self.is_aborted = True
        if self._imap is not None:
            with suppress(OSError):
                socket.socket.shutdown(self._imap.socket(), socket.SHUT_RDWR)

    def connect(self, timeout_s: float = TIMEOUT_S) -> None:
        """Connect and verify the server's certificate. Raises ``MailConnectionError``."""
        try:
            self._imap = IMAP4_SSL(self._host, PORT, ssl_context=create_tls_context(), timeout=timeout_s)
        except ssl.SSLCertVerificationError as error:
            reason = explain_refused_certificate(error, self._host, PORT)
            raise MailConnectionError(MailConnectionFault.UNPROVEN, reason) from None
        except ssl.SSLError:
            raise MailConnectionError(MailConnectionFault.OPEN) from None
        except (IMAP4.abort, OSError, UnicodeError):  # the last for a name such as « a..fr »
            raise MailConnectionError(MailConnectionFault.UNREACHABLE) from None
        except IMAP4.error as error:
            raise MailConnectionError(MailConnectionFault.BUSY, str(error)) from None

    @property
    def _connection(self) -> IMAP4:
        assert self._imap is not None
        return self._imap

    def log_in(self) -> None:
        """Authenticate; the password may contain accents. Raises ``MailConnectionError``."""
        imap = self._connection
        secret = f"\0{self._username}\0{self._password}".encode()
        try:
            if "AUTH=PLAIN" in imap.capabilities:
                imap.authenticate("PLAIN", lambda _challenge: secret)
            else:
                imap.login(self._username, self._password)
        except (IMAP4.abort, OSError):
            raise MailConnectionError(MailConnectionFault.UNREACHABLE) from None
        except (IMAP4.error, UnicodeError) as error:
            fault = MailConnectionFault.BUSY if _BUSY.search(str(error)) else MailConnectionFault.PASSWORD
            raise MailConnectionError(fault, str(error)) from None

    def open(self) -> None:
        """Connect, log in and select the inbox read-only. Raises ``MailConnectionError``."""
        self.connect()
        self.log_in()
        _run_command(partial(self._connection.select, readonly=True), "INBOX")
        _name, values = self._connection.response("UIDVALIDITY")
        self.validity = int(values[0] or 0) if values else 0

    def search_uids(self, first_uid: int, since: datetime) -> list[int]:
        """Return the message UIDs from ``first_uid`` on, or those since a date if it is 0, which no message has.

        Raises ``MailConnectionError``.
        """
        _weekday, day, month, year, *_time = format_datetime(since).split()  # always in English, as IMAP requires
        criterion = f"UID {first_uid}:*" if first_uid else f"SINCE {day}-{month}-{year}"
        response = _run_command(self._connection.uid, "SEARCH", criterion)
        uids = [int(uid) for uid in b" ".join(line for line in response if line).split()]

        # « 12:* » always matches the last message, even if its UID is lower.
        return sorted(uid for uid in uids if uid >= first_uid)

    def fetch_headers(self, uids: Sequence[int]) -> Iterator[tuple[int, bytes]]:
        """Fetch (UID, raw From, Subject and Content-Type headers). Raises ``MailConnectionError``."""
        response = _run_command(self._connection.uid, "FETCH", ",".join(map(str, uids)), f"(UID {_HEADER_FIELDS})")
        return _parse_fetch_response(response)

    def fetch_message(self, uid: int) -> bytes:
        """Fetch up to ``MAX_MESSAGE_BYTES`` of a message; empty if it was deleted.

        Raises ``MailConnectionError``.
        """
        response = _run_command(self._connection.uid, "FETCH", str(uid), f"(UID BODY.PEEK[]<0.{MAX_MESSAGE_BYTES}>)")
        return next((text for _uid, text in _parse_fetch_response(response)), b"")


def _run_command(command: Callable[..., tuple[str, Any]], *arguments: str) -> list[Any]:
    """Call a method of ``IMAP4`` and return its data. Raises ``MailConnectionError``."""
    try:
        status, response = command(*arguments)
    except (IMAP4.error, OSError) as error:
        raise MailConnectionError(MailConnectionFault.UNREACHABLE, str(error)) from None
    if status != "OK":
        raise MailConnectionError(MailConnectionFault.BUSY, str(response))
    return list(response)


def _parse_fetch_response(response: Sequence[Any]) -> Iterator[tuple[int, bytes]]:
    """Yield (UID, content) for each message; the UID may come before or after the content."""
    for part, after in zip(response, [*response[1:], b""], strict=True):
        if isinstance(part, tuple):
            before, content = part
            attributes = before + (after if isinstance(after, bytes) else b"")
            if match := re.search(rb"\bUID (?P<uid>\d+)", attributes):
                yield int(match["uid"]), content

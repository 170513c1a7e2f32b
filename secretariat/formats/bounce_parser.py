"""Parse bounce reports (RFC 3464) and replies to sent messages.

Incoming mail is untrusted, so it is parsed in the sandbox process (docs/design/sharing.md#sandbox).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from email import message_from_bytes, message_from_string
from email.errors import MessageError
from email.header import decode_header, make_header
from email.message import Message
from email.parser import BytesHeaderParser
from email.utils import parseaddr, parsedate_to_datetime
from io import BytesIO

from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import collapse_spaces

_TIMEOUT_S = 20
_MAX_MESSAGE_IDS = 500  # all are looked up in one SQL statement
_MESSAGE_ID = re.compile(r"<[^<>\s]+@[^<>\s]+>")
_DAEMON = re.compile(r"mailer-daemon|postmaster", re.IGNORECASE)
_BOUNCE_HEADER = re.compile(
    rb"^(Content-Type:\s*multipart/report|From:([^\r\n]|\r?\n[ \t])*(mailer-daemon|postmaster))",
    re.IGNORECASE | re.MULTILINE,
)
# A reply goes on in indented lines, or in lines that repeat its code.
_REPLY = re.compile(r"(?<![\w.-])([45]\d\d)[ -][^\r\n]*(?:\r?\n(?:[ \t]+\S|\1[ -])[^\r\n]*)*|#5\.\d+\.\d+")
_DIAGNOSTIC = re.compile(r"^Diagnostic-Code:(?:\s*[\w-]+;)?(?P<text>.*(?:\n[ \t].*)*)", re.IGNORECASE | re.MULTILINE)
_STATUS = re.compile(r"^Status:\s*(?P<code>[45]\.\d+\.\d+)", re.IGNORECASE | re.MULTILINE)
_MAX_REPLY_LENGTH = 500
_SENDER_STEP = re.compile(r"(in\s+reply\s+to|after)\s+(pipelined\s+)?MAIL\s+FROM", re.IGNORECASE)
_RECIPIENT_FIELD = re.compile(r"^(?:Original|Final)-Recipient:[^;\n]*;\s*<?([^\s>]+)", re.IGNORECASE | re.MULTILINE)
_DELAY = re.compile(r"warning (message )?only|be(ing)? retried|will (keep|continue) trying", re.IGNORECASE)

FORWARDED_NOTE = "(after forwarding)"
"""Ends the reply of a bounce report that is about another address than the one written to."""


class BounceReport(Struct, frozen=True, kw_only=True):
    """Hold the ``Message-ID`` values quoted by a bounce and the remote server's reply."""

    message_ids: tuple[str, ...]
    reply: str


class ReplyHeaders(Struct, frozen=True, kw_only=True):
    """Hold the sender, subject and date of an incoming message."""

    sender: str
    subject: str
    on: date | None


def parse_reply_headers(messages: Sequence[bytes]) -> list[ReplyHeaders]:
    """Return the sender, subject and date of each message, in order; blank for an unreadable one."""
    replies: list[ReplyHeaders] = []
    while remaining := messages[len(replies) :]:
        try:
            results = run_in_sandbox(
                f"{__name__}:stream_reply_headers",
                b"".join(remaining),
                sizes=[*map(len, remaining)],
                seconds=_TIMEOUT_S,
            )
            for sender, subject, on in results:
                replies.append(ReplyHeaders(sender=sender, subject=subject, on=date.fromisoformat(on) if on else None))
        except WorkerDiedError:
            # The worker stopped on the next message; start again after it.
            replies.append(ReplyHeaders(sender="", subject="", on=None))
    return replies[: len(messages)]


def stream_reply_headers(content: bytes, *, sizes: list[int]) -> Iterator[tuple[str, str, date | None]]:
    """Yield (sender, subject, date) for concatenated messages of the given byte sizes.

    Runs in the sandbox process.
    """
    stream = BytesIO(content)
    return (_parse_headers(BytesHeaderParser().parsebytes(stream.read(size))) for size in sizes)


def _parse_headers(message: Message) -> tuple[str, str, date | None]:
    subject = str(message["Subject"] or "")
    try:
        subject = str(make_header(decode_header(subject)))
    except (LookupError, ValueError, MessageError):  # unknown character set
        subject = collapse_spaces(subject)

    try:
        on = parsedate_to_datetime(str(message["Date"])).date()
    except ValueError:
        on = None
    _name, sender = parseaddr(str(message["From"]))
    return sender, subject, on


def may_be_bounce(head: bytes) -> bool:
    """Return whether a message's sender or content type suggests a bounce report."""
    return _BOUNCE_HEADER.search(head) is not None


def parse_bounce(content: bytes) -> BounceReport | None:
    """Parse a bounce report; return None for a delay warning or any other message."""
    with suppress(WorkerDiedError):
        for message_ids, reply in list(run_in_sandbox(f"{__name__}:stream_bounce", content, seconds=_TIMEOUT_S)):
            return BounceReport(message_ids=tuple(message_ids), reply=reply)
    return None


def stream_bounce(content: bytes) -> Iterator[tuple[tuple[str, ...], str]]:
    """Yield (quoted message ids, server reply) if the message is a bounce. Runs in the sandbox process."""
    message = message_from_bytes(content)
    fields = [part for part in message.walk() if part.get_content_type() == "message/delivery-status"]
    if not fields and not _DAEMON.search(str(message["From"])):
        return

    quoted_ids = [message_id for part in message.walk() for message_id in _find_message_ids(part, message)]

    if fields:
        report_text = "\n".join(map(str, fields))
        has_failed = re.search(r"^Action:\s*failed", report_text, re.IGNORECASE | re.MULTILINE) is not None
    else:
        report_text = "\n".join(map(_get_plain_text, message.walk()))
        has_failed = _REPLY.search(report_text) is not None and _DELAY.search(report_text) is None
    if not (quoted_ids and has_failed):
        return

    reply = _extract_server_reply(report_text)
    # Only the text for people names the refused command.
    refuses_sender = any(_SENDER_STEP.search(_get_plain_text(part)) for part in message.walk())
    if refuses_sender and not _SENDER_STEP.search(reply):
        reply += " (in reply to MAIL FROM command)"
    elif len({address.lower() for address in _RECIPIENT_FIELD.findall(report_text)}) > 1:
        reply += f" {FORWARDED_NOTE}"
    yield tuple(dict.fromkeys(quoted_ids))[:_MAX_MESSAGE_IDS], reply


def _find_message_ids(part: Message, report: Message) -> list[str]:
    """Return the ids of the returned message, whether it is attached whole, as headers or as text."""
    if part.get_content_type() == "text/rfc822-headers":
        part = message_from_string(_decode_payload(part))
    header_names = ("In-Reply-To", "References") if part is report else ("Message-ID", "X-Original-Message-ID")
    return _MESSAGE_ID.findall(" ".join([*(str(part[name]) for name in header_names), _get_plain_text(part)]))


def _get_plain_text(part: Message) -> str:
    return _decode_payload(part) if part.get_content_type() == "text/plain" else ""


def _decode_payload(part: Message) -> str:
    """Decode a part as UTF-8; status codes and ids are the same in any charset."""
    content = part.get_payload(decode=True)
    return content.decode(errors="replace") if isinstance(content, bytes) else ""


def _extract_server_reply(report_text: str) -> str:
    """Return the server's reply, such as « 550 5.1.1 … », or else the report's status code and diagnostic."""
    status = _STATUS.search(report_text)
    diagnostic = re.split(r"^Diagnostic-Code:", report_text, maxsplit=1, flags=re.IGNORECASE | re.MULTILINE)[-1]
    match = _REPLY.search(diagnostic)

    reply = ""
    if match:
        reply = match.group()
    elif explanation := _DIAGNOSTIC.search(report_text):
        reply = explanation["text"]  # no server replied, for example because the domain does not exist
    reply = " ".join(reply.split())[:_MAX_REPLY_LENGTH]

    if status is None or status["code"] in reply:
        return reply
    return f"{status['code']} {reply}".strip()

"""What comes back for a message: the report of a server that could not deliver it (RFC 3464), or somebody's answer.

Anybody can write to the association: messages are read in the process apart (decision 024).
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date
from email import message_from_bytes, message_from_string
from email.errors import MessageError
from email.header import decode_header, make_header
from email.message import Message
from email.parser import BytesHeaderParser
from email.utils import parseaddr, parsedate_to_datetime
from io import BytesIO

from secretariat.base.apart import Perished, ask
from secretariat.base.text import squeeze

_SECONDS = 20
_MOST_QUOTED = 500  # all are looked up by one statement
_NUMBER = re.compile(r"<[^<>\s]+@[^<>\s]+>")
_DAEMON = re.compile(r"mailer-daemon|postmaster", re.IGNORECASE)
_HEAD = re.compile(
    rb"^(Content-Type:\s*multipart/report|From:([^\r\n]|\r?\n[ \t])*(mailer-daemon|postmaster))",
    re.IGNORECASE | re.MULTILINE,
)
_REPLY = re.compile(r"\b[45]\d\d[ -]+(?:[45]\.\d+\.\d+)?[^\r\n]*|#5\.\d+\.\d+")
_DELAY = re.compile(r"warning (message )?only|be(ing)? retried|will (keep|continue) trying", re.IGNORECASE)


@dataclass(frozen=True, slots=True, kw_only=True)
class Report:
    """The messages that a report quotes, by their ``Message-ID``, and what the other server had answered."""

    numbers: tuple[str, ...]
    reply: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Answer:
    """Who answered what, and on which day, as the message says it."""

    sender: str
    subject: str
    on: date | None


def read_answers(messages: Sequence[bytes]) -> list[Answer]:
    """What each message says above its text, in their order; an empty answer for one that cannot be read."""
    found: list[Answer] = []
    while left := messages[len(found) :]:
        try:
            told = ask(f"{__name__}:heads", b"".join(left), sizes=[*map(len, left)], seconds=_SECONDS)
            for sender, subject, on in told:
                found.append(Answer(sender=sender, subject=subject, on=date.fromisoformat(on) if on else None))
        except Perished:
            found.append(Answer(sender="", subject="", on=None))
    return found[: len(messages)]


def heads(content: bytes, *, sizes: list[int]) -> Iterator[tuple[str, str, date | None]]:
    """In the process apart: sender, subject and day of messages of so many bytes each, which follow one another."""
    stream = BytesIO(content)
    return (_head(BytesHeaderParser().parsebytes(stream.read(size))) for size in sizes)


def _head(message: Message) -> tuple[str, str, date | None]:
    subject = str(message["Subject"] or "")
    try:
        subject = str(make_header(decode_header(subject)))
    except (LookupError, ValueError, MessageError):  # in letters that nobody knows
        subject = squeeze(subject)
    try:
        on = parsedate_to_datetime(str(message["Date"])).date()
    except ValueError:
        on = None
    return parseaddr(str(message["From"]))[1], subject, on


def may_be_report(head: bytes) -> bool:
    """Whether a message is worth opening, by its sender and its form."""
    return _HEAD.search(head) is not None


def read_report(content: bytes) -> Report | None:
    """The report that a message is; nothing for any other message, and for one that only tells of a delay."""
    with suppress(Perished):
        for numbers, reply in list(ask(f"{__name__}:failure", content, seconds=_SECONDS)):
            return Report(numbers=tuple(numbers), reply=reply)
    return None


def failure(content: bytes) -> Iterator[tuple[tuple[str, ...], str]]:
    """In the process apart: the numbers that a failure report quotes, and the reply; nothing of another message."""
    message = message_from_bytes(content)
    fields = [part for part in message.walk() if part.get_content_type() == "message/delivery-status"]
    if not fields and not _DAEMON.search(str(message["From"])):
        return
    quoted = tuple(dict.fromkeys(number for part in message.walk() for number in _quoted(part, message)))
    said = "\n".join(map(str, fields)) if fields else "\n".join(map(_text, message.walk()))
    if fields:
        has_failed = re.search(r"^Action:\s*failed", said, re.IGNORECASE | re.MULTILINE) is not None
    else:
        has_failed = _REPLY.search(said) is not None and _DELAY.search(said) is None
    if quoted and has_failed:
        yield quoted[:_MOST_QUOTED], _reply(said)


def _quoted(part: Message, report: Message) -> list[str]:
    """The numbers of the message that came back: whole, as its header, or as a text."""
    if part.get_content_type() == "text/rfc822-headers":
        part = message_from_string(_words(part))
    own = ("In-Reply-To", "References") if part is report else ("Message-ID", "X-Original-Message-ID")
    return _NUMBER.findall(" ".join([*(str(part[name]) for name in own), _text(part)]))


def _text(part: Message) -> str:
    return _words(part) if part.get_content_type() == "text/plain" else ""


def _words(part: Message) -> str:
    """What a part says; codes and numbers read the same in any encoding."""
    content = part.get_payload(decode=True)
    return content.decode(errors="replace") if isinstance(content, bytes) else ""


def _reply(said: str) -> str:
    """« 550 5.1.1 … » as it was answered, else the code of the report alone."""
    status = re.search(r"^Status:\s*([45]\.\d+\.\d+)", said, re.IGNORECASE | re.MULTILINE)
    found = _REPLY.search(re.split(r"^Diagnostic-Code:", said, maxsplit=1, flags=re.IGNORECASE | re.MULTILINE)[-1])
    answered = found[0].strip() if found else ""
    return answered if status is None or status[1] in answered else f"{status[1]} {answered}".strip()

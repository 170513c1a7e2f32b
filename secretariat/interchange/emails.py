"""An e-mail that somebody saved (.eml), taken apart in the process apart (decision 024)."""

from __future__ import annotations

import re
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from email import message_from_bytes, policy
from email.message import EmailMessage, MIMEPart
from email.utils import parseaddr, parsedate_to_datetime
from html.parser import HTMLParser
from typing import Any

from secretariat.base.apart import Perished, ask
from secretariat.base.progress import Progress
from secretariat.base.text import squeeze

_SECONDS = 30
_MOST_FILES = 50
_UNWRITABLE = re.compile(r"[\x00-\x08\x0b-\x1f\ud800-\udfff]")


@dataclass(frozen=True, slots=True, kw_only=True)
class Email:
    """What a message says, as plain text; ``files`` are the names and contents of what is attached to it."""

    sender: str
    address: str
    subject: str
    at: datetime | None
    text: str
    files: tuple[tuple[str, bytes], ...]


def read_email(content: bytes, *, longest: int, progress: Progress | None = None) -> Email | None:
    """A message with ``longest`` letters of its text; nothing for what is no message, or a damaged one."""
    try:
        told = list(ask(f"{__name__}:parts", content, seconds=_SECONDS, progress=progress, longest=longest))
    except Perished:
        return None
    if not told:
        return None
    head, *files = told
    at = head.pop("at")
    attached = tuple((name, b64decode(coded)) for name, coded in files)
    return Email(**head, at=datetime.fromisoformat(at) if at else None, files=attached)


def parts(content: bytes, *, longest: int) -> Iterator[Any]:
    """In the process apart: the head with the text, then each attached file; pictures within the text are none."""
    message = message_from_bytes(content.removeprefix(b"\xef\xbb\xbf"), policy=policy.default)
    if not message["From"]:
        return
    sender, address = parseaddr(_clean(str(message["From"])))
    body = message.get_body(("plain", "html"))
    yield {
        "sender": squeeze(sender),
        "address": address,
        "subject": squeeze(_clean(str(message["Subject"] or ""))),
        "at": _sent_at(message),
        "text": _text(body)[:longest] if body is not None else "",
    }
    for part in list(_attached(message))[:_MOST_FILES]:
        inner = part.get_payload(0) if part.is_multipart() else None
        held = inner.as_bytes() if isinstance(inner, EmailMessage) else part.get_payload(decode=True)
        if isinstance(held, bytes) and held:
            yield squeeze(_clean(part.get_filename() or "message.eml")), b64encode(held).decode()


def _attached(part: MIMEPart) -> Iterator[MIMEPart]:
    is_picture = part.get_content_maintype() == "image" and part["Content-ID"] and not part.is_attachment()
    if part.get_content_maintype() == "multipart":
        for each in part.iter_parts():
            yield from _attached(each)
    elif (part.get_filename() or part.get_content_type() == "message/rfc822") and not is_picture:
        yield part


def _sent_at(message: EmailMessage) -> datetime | None:
    with suppress(ValueError, OverflowError):
        at = parsedate_to_datetime(str(message["Date"]))
        return at.replace(tzinfo=at.tzinfo or UTC).astimezone(UTC)
    return None


def _text(body: MIMEPart) -> str:
    content = body.get_payload(decode=True)
    assert isinstance(content, bytes)
    try:
        text = content.decode(body.get_content_charset() or "utf-8")
    except (LookupError, ValueError):
        text = content.decode("cp1252", "replace")
    if body.get_content_subtype() == "html":
        page = _Page()
        page.feed(text)
        page.close()
        text = "\n".join(map(squeeze, "".join(page.words).split("\n")))
    return re.sub(r"\n{3,}", "\n\n", _clean(text)).strip()


def _clean(text: str) -> str:
    """Without what no database takes."""
    return _UNWRITABLE.sub("", text)


class _Page(HTMLParser):
    """The words of a page, a line for each of its blocks."""

    def __init__(self) -> None:
        super().__init__()
        self.words: list[str] = []
        self._is_unseen = False

    def handle_starttag(self, tag: str, attrs: object) -> None:
        self._is_unseen = tag in ("style", "script", "title")
        if tag in ("br", "p", "div", "tr", "li", "h1", "h2", "h3", "blockquote"):
            self.words.append("\n> " if tag == "blockquote" else "\n")
        elif tag == "td":
            self.words.append(" ")

    def handle_endtag(self, tag: str) -> None:
        self._is_unseen = False

    def handle_data(self, data: str) -> None:
        if not self._is_unseen:
            self.words.append(data.replace("\n", " "))

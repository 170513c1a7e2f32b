"""Parse a saved e-mail (.eml) in the sandbox process (docs/design/sharing.md#sandbox)."""

from __future__ import annotations

import codecs
import re
from base64 import b64decode, b64encode
from collections.abc import Iterator
from contextlib import suppress
from datetime import UTC, datetime
from email import message_from_bytes, policy
from email.message import EmailMessage, MIMEPart
from email.utils import parseaddr, parsedate_to_datetime
from html.parser import HTMLParser

from secretariat.core.progress import Progress
from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox
from secretariat.core.structs import Struct
from secretariat.core.text_normalization import collapse_spaces

_TIMEOUT_S = 30
_MAX_ATTACHMENTS = 50
_UNWRITABLE = re.compile(r"[\x00-\x08\x0b-\x1f\ud800-\udfff]")


class ParsedEmail(Struct, frozen=True, kw_only=True):
    """Hold a message as plain text; ``files`` are its attachments as (name, content)."""

    sender: str
    address: str
    subject: str
    at: datetime | None
    text: str
    files: tuple[tuple[str, bytes], ...]


def read_email(content: bytes, *, longest: int, progress: Progress | None = None) -> ParsedEmail | None:
    """Parse an .eml file, cutting its text at ``longest`` characters; None if it is invalid."""
    try:
        results = list(
            run_in_sandbox(
                f"{__name__}:stream_email_parts", content, seconds=_TIMEOUT_S, progress=progress, longest=longest
            )
        )
    except WorkerDiedError:
        return None
    if not results:
        return None

    head, *files = results
    sent_at = head.pop("at")
    attached = tuple((name, b64decode(coded)) for name, coded in files)
    return ParsedEmail(**head, at=datetime.fromisoformat(sent_at) if sent_at else None, files=attached)


def stream_email_parts(content: bytes, *, longest: int) -> Iterator[dict[str, object] | tuple[str, str]]:
    """Yield an e-mail's headers and text, then each attachment as (name, base64).

    Inline images are skipped. Runs in the sandbox process.
    """
    message = message_from_bytes(content.removeprefix(codecs.BOM_UTF8), policy=policy.default)
    if not message["From"]:
        return

    sender, address = parseaddr(_clean(str(message["From"])))
    body = message.get_body(("plain", "html"))
    yield {
        "sender": collapse_spaces(sender),
        "address": address,
        "subject": collapse_spaces(_clean(str(message["Subject"] or ""))),
        "at": _parse_sent_at(message),
        "text": _extract_text(body)[:longest] if body is not None else "",
    }

    for part in list(_iter_attachments(message))[:_MAX_ATTACHMENTS]:
        inner = part.get_payload(0) if part.is_multipart() else None
        payload = inner.as_bytes() if isinstance(inner, EmailMessage) else part.get_payload(decode=True)
        if isinstance(payload, bytes) and payload:
            yield collapse_spaces(_clean(part.get_filename() or "message.eml")), b64encode(payload).decode()


def _iter_attachments(part: MIMEPart) -> Iterator[MIMEPart]:
    is_picture = part.get_content_maintype() == "image" and part["Content-ID"] and not part.is_attachment()
    if part.get_content_maintype() == "multipart":
        for subpart in part.iter_parts():
            yield from _iter_attachments(subpart)
    elif (part.get_filename() or part.get_content_type() == "message/rfc822") and not is_picture:
        yield part


def _parse_sent_at(message: EmailMessage) -> datetime | None:
    with suppress(ValueError, OverflowError):
        sent_at = parsedate_to_datetime(str(message["Date"]))
        return sent_at.replace(tzinfo=sent_at.tzinfo or UTC).astimezone(UTC)
    return None


def _extract_text(body: MIMEPart) -> str:
    content = body.get_payload(decode=True)
    assert isinstance(content, bytes)
    try:
        text = content.decode(body.get_content_charset() or "utf-8")
    except (LookupError, ValueError):
        text = content.decode("cp1252", "replace")

    if body.get_content_subtype() == "html":
        page = _HtmlBodyParser()
        page.feed(text)
        page.close()
        text = "\n".join(map(collapse_spaces, "".join(page.chunks).split("\n")))
    return re.sub(r"\n{3,}", "\n\n", _clean(text)).strip()


def _clean(text: str) -> str:
    """Remove the control characters and surrogates that databases reject."""
    return _UNWRITABLE.sub("", text)


class _HtmlBodyParser(HTMLParser):
    """Collect the text of an HTML body, one line per block."""

    def __init__(self) -> None:
        super().__init__()
        self.chunks: list[str] = []
        self._is_hidden = False

    def handle_starttag(self, tag: str, attrs: object) -> None:
        self._is_hidden = tag in ("style", "script", "title")
        if tag in ("br", "p", "div", "tr", "li", "h1", "h2", "h3", "blockquote"):
            self.chunks.append("\n> " if tag == "blockquote" else "\n")
        elif tag == "td":
            self.chunks.append(" ")

    def handle_endtag(self, tag: str) -> None:
        self._is_hidden = False

    def handle_data(self, data: str) -> None:
        if not self._is_hidden:
            self.chunks.append(data.replace("\n", " "))

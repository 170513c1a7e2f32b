"""Build MIME e-mails, to send or to open as drafts, with text, HTML and attachments."""

from __future__ import annotations

import re
from binascii import b2a_base64, b2a_qp
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from email.errors import MessageError
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import encode_rfc2231, format_datetime, formataddr
from functools import lru_cache
from pathlib import Path
from struct import Struct
from urllib.parse import quote
from uuid import uuid4

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError
from secretariat.core.file_names import build_content_id
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces

SIMPLE_ADDRESS = re.compile(r"[\w+-]+(?:\.[\w+-]+)*@[a-z\d-]+(?:\.[a-z\d-]+)+", re.ASCII | re.IGNORECASE)
"""An address that needs no quoting in a header or an SMTP command."""
_BOUNDARY = f"=_{uuid4().hex}"  # « =_ » never occurs in quoted-printable or base64
_LINE_LENGTH = 76
_MAX_NAME_LENGTH = 72  # characters of a name that fit on one header line
_INVALID_ADDRESS_MESSAGE = N_("No message can be sent to “{address}”: correct it on the member’s record.")


class InvalidMailAddressError(UserError):
    """Raised for an address that mail programs would reject."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    """Hold a file attached to a message; ``kind`` is its media type."""

    name: str
    content: bytes
    kind: str = "application/pdf"


@dataclass(frozen=True, slots=True, kw_only=True)
class ComposedMail:
    """Hold a message to a single recipient, so that no other address is disclosed.

    ``text`` is format=flowed and ``page`` is its HTML version. A message to send has a ``sender``, a ``number``
    (``Message-ID``) and a time ``at``; otherwise it is a draft. ``unsubscribe_subject`` goes into the
    ``List-Unsubscribe`` header.
    """

    name: str
    email: str
    subject: str
    text: str
    page: str = ""
    attachments: tuple[Attachment, ...] = ()
    sender: str = ""
    sender_name: str = ""
    number: str = ""
    at: datetime | None = None
    unsubscribe_subject: str = ""


def build_eml_bytes(mail: ComposedMail) -> bytes:
    """Serialise a message as ``.eml`` (RFC 5322). Raises ``InvalidMailAddressError``."""
    encoded_headers = [_encode_header("Subject", mail.subject)]
    if mail.email or mail.name or mail.at is not None:  # a draft may have no recipient yet
        encoded_headers.insert(0, _encode_header("To", mail.name, mail.email))
    if mail.sender:
        encoded_headers.insert(0, _encode_header("From", mail.sender_name, mail.sender))
    lines = ["MIME-Version: 1.0"]
    if mail.unsubscribe_subject:
        lines.append(
            f"List-Unsubscribe: <mailto:{to_ascii_address(mail.sender)}?subject={quote(mail.unsubscribe_subject)}>"
        )
    if mail.at is None:
        lines.append("X-Unsent: 1")  # Outlook and Thunderbird open it for writing
    else:
        lines += [f"Date: {format_datetime(mail.at)}", f"Message-ID: {mail.number}"]
    alternatives = [_build_text_part(mail.text, "text/plain; charset=utf-8; format=flowed")]
    inline_images = [attachment for attachment in mail.attachments if build_content_id(attachment.name) in mail.page]
    if mail.page:
        page = _build_text_part(mail.page, "text/html; charset=utf-8")
        alternatives.append(_build_multipart("related", [page, *map(_build_inline_image_part, inline_images)]))
    files = (_build_file_part(attachment) for attachment in mail.attachments if attachment not in inline_images)
    body = _build_multipart("mixed", [_build_multipart("alternative", alternatives), *files])
    return b"".join([*encoded_headers, _encode_lines(*lines), body])


@lru_cache(maxsize=64)
def _encode_header(field: str, text: str, email: str | None = None) -> bytes:
    """Encode a header with user text; cached because the messages of a mailing share most headers.

    Fixed headers and simple addresses bypass the ``email`` library, which is ten times slower.
    """
    if text and email is not None and SIMPLE_ADDRESS.fullmatch(email) and text.isprintable() and "=?" not in text:
        name, _space, address = formataddr((collapse_spaces(text), email)).rpartition(" ")
        if len(name) <= _MAX_NAME_LENGTH:
            return f"{field}: {name}\r\n {address}\r\n".encode()
    head = EmailMessage(policy=SMTP)
    head[field] = collapse_spaces(text) if email is None else _build_address(text, email)
    return head.as_bytes().removesuffix(b"\r\n")


def _build_multipart(kind: str, parts: Sequence[bytes]) -> bytes:
    """Combine parts into a multipart entity; a single part is returned unchanged."""
    if len(parts) == 1:
        return parts[0]
    boundary = f"{_BOUNDARY}.{kind}"
    line = f"\r\n--{boundary}".encode()
    head = _encode_lines(f'Content-Type: multipart/{kind}; boundary="{boundary}"')
    return b"".join([head, *(line + b"\r\n" + part for part in parts), line, b"--\r\n"])


@lru_cache(maxsize=16)  # many recipients get the same text
def _build_text_part(text: str, kind: str) -> bytes:
    head = _encode_lines(f"Content-Type: {kind}", "Content-Transfer-Encoding: quoted-printable", "")
    return head + b2a_qp("\r\n".join(text.split("\n")).encode(), istext=True)


def _build_inline_image_part(attached: Attachment) -> bytes:
    return _encode_lines(f"Content-ID: <{build_content_id(attached.name)}>") + _build_file_part(attached, "inline")


def _build_file_part(attached: Attachment, disposition: str = "attachment") -> bytes:
    is_plain = re.fullmatch(r"[\w .,()'+-]+", attached.name, re.ASCII)
    name = f'filename="{attached.name}"' if is_plain else f"filename*={encode_rfc2231(attached.name, 'utf-8')}"
    headers = (f"Content-Type: {attached.kind}", f"Content-Disposition: {disposition}; {name}")
    head = _encode_lines(*headers, "Content-Transfer-Encoding: base64", "")
    coded = b2a_base64(attached.content, newline=False)
    full_lines = max(len(coded) - 1, 0) // _LINE_LENGTH
    return head + b"\r\n".join(
        (*_build_line_splitter(full_lines).unpack_from(coded), coded[full_lines * _LINE_LENGTH :])
    )


@lru_cache(maxsize=8)  # the attachments of one mailing have similar sizes
def _build_line_splitter(lines: int) -> Struct:
    """Return a ``Struct`` that splits base64 into lines, five times faster than a loop."""
    return Struct(f"{_LINE_LENGTH}s" * lines)


def _encode_lines(*lines: str) -> bytes:
    return "".join(f"{line}\r\n" for line in lines).encode("ascii")


def _build_address(name: str, email: str) -> Address:
    try:
        return Address(collapse_spaces(name), addr_spec=to_ascii_address(email))
    except (ValueError, MessageError):
        raise InvalidMailAddressError(_INVALID_ADDRESS_MESSAGE, address=email) from None


def generate_message_id(sender: str) -> str:
    """Return a unique ``Message-ID`` in the sender's domain."""
    return f"<{uuid4().hex}@{sender.rpartition('@')[2]}>"


def to_ascii_address(email: str) -> str:
    """Encode an e-mail address's domain with IDNA: « a@café.fr » gives « a@xn--caf-dma.fr »."""
    from email_validator import EmailNotValidError, validate_email

    if email.isascii():
        return email
    try:
        return validate_email(email, check_deliverability=False, allow_smtputf8=False).ascii_email or email
    except EmailNotValidError:
        raise InvalidMailAddressError(_INVALID_ADDRESS_MESSAGE, address=email) from None


def write_mail(target: Path, mail: ComposedMail) -> None:
    """Write a message to an .eml file atomically. Raises ``InfrastructureError`` on failure."""
    content = build_eml_bytes(mail)
    with write_atomically(target) as partial:
        partial.write_bytes(content)

"""Build MIME e-mails, to send or to open as drafts, with text, HTML and attachments."""

from __future__ import annotations

import re
from binascii import b2a_base64, b2a_qp
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from email.errors import MessageError
from email.headerregistry import Address
from email.utils import format_datetime
from email.utils import quote as escape_quotes
from functools import lru_cache
from pathlib import Path
from struct import Struct
from urllib.parse import quote
from uuid import uuid4

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.text_normalization import collapse_spaces
from secretariat.core.text_pictures import compute_content_id, get_picture_extension

SIMPLE_ADDRESS = re.compile(r"[\w+-]+(?:\.[\w+-]+)*@[a-z\d-]+(?:\.[a-z\d-]+)+", re.ASCII | re.IGNORECASE)
"""An address that needs no quoting in a header or an SMTP command."""
_BOUNDARY = f"=_{uuid4().hex}"  # « =_ » never occurs in quoted-printable or base64
_LINE_LENGTH = 76
_SUBJECT_WORD_BYTES = 39  # gives lines of at most 76 characters
# A name stays in one word, even above RFC 2047's 75 characters: some readers put a space between the words of a name.
_NAME_WORD_BYTES = 690
_FILE_NAME_SECTION = 75  # characters; once encoded, they still fit the 998 bytes of a line
_PLAIN_NAME = re.compile(r"[\w '&+-]*")  # needs no quotation marks
_MEDIA_TYPE = re.compile(r"(?!multipart/)[\w.+-]+/[\w.+-]+(?:; ?[\w-]+=[\w.+-]+)*", re.ASCII | re.IGNORECASE)
_INVALID_ADDRESS_MESSAGE = N_("The e-mail address “{address}” is not valid. Correct it on the member’s record.")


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
    """Hold a message to a single recipient, or a draft to the addresses in ``bcc``, so that none is disclosed.

    ``text`` is format=flowed and ``page`` is its HTML version, which shows ``pictures`` by ``compute_content_id``.
    A message to send has a ``sender``, a ``number`` (``Message-ID``) and a time ``at``; otherwise it is a draft.
    ``unsubscribe_subject`` goes into the ``List-Unsubscribe`` header.
    """

    name: str
    email: str
    subject: str
    text: str
    page: str = ""
    pictures: tuple[bytes, ...] = ()
    attachments: tuple[Attachment, ...] = ()
    bcc: tuple[str, ...] = ()
    sender: str = ""
    sender_name: str = ""
    reply_to: str = ""
    number: str = ""
    at: datetime | None = None
    unsubscribe_subject: str = ""

    @property
    def is_draft(self) -> bool:
        return self.at is None


def build_eml_bytes(mail: ComposedMail) -> bytes:
    """Serialise a message as ``.eml`` (RFC 5322). Raises ``InvalidMailAddressError``."""
    encoded_headers = [_encode_header("Subject", mail.subject)]
    if mail.email or mail.name or not mail.is_draft:  # a draft may have no recipient yet
        encoded_headers.insert(0, _encode_header("To", mail.name, mail.email))
    if mail.sender:
        encoded_headers.insert(0, _encode_header("From", mail.sender_name, mail.sender))

    lines = ["MIME-Version: 1.0"]
    if mail.reply_to:
        lines.append(f"Reply-To: {_format_address(mail.reply_to)}")
    if mail.unsubscribe_subject:
        address = to_ascii_address(mail.reply_to or mail.sender)
        lines.append(f"List-Unsubscribe: <mailto:{address}?subject={quote(mail.unsubscribe_subject)}>")
    if mail.is_draft:
        lines.append("X-Unsent: 1")  # Outlook and Thunderbird open it for writing
        if mail.bcc:
            lines.append("Bcc: " + ",\r\n ".join(map(_format_address, mail.bcc)))
    else:
        assert mail.at is not None
        lines += [f"Date: {format_datetime(mail.at)}", f"Message-ID: {_format_message_id(mail.number)}"]

    return b"".join([*encoded_headers, _encode_lines(*lines), _build_body(mail)])


def _build_body(mail: ComposedMail) -> bytes:
    """Build the text, its HTML version with its pictures, and the attachments."""
    alternatives = [_build_text_part(mail.text, "text/plain; charset=utf-8; format=flowed")]
    if mail.page:
        page = _build_text_part(mail.page, "text/html; charset=utf-8")
        related = [page, *map(_build_picture_part, mail.pictures)]
        alternatives.append(_build_multipart("related", related, '; type="text/html"'))

    files = map(_build_file_part, mail.attachments)
    return _build_multipart("mixed", [_build_multipart("alternative", alternatives), *files])


@lru_cache(maxsize=64)
def _encode_header(field: str, text: str, email: str | None = None) -> bytes:
    """Encode a header with user text; cached because the messages of a mailing share most headers.

    ``email.header`` and ``EmailMessage`` are not used: their folding loses or doubles spaces, depending on the version.

    With an ``email``, even empty, the header is an address and ``text`` is the name that goes with it.
    """
    text = collapse_spaces(text)
    is_plain = text.isascii() and text.isprintable() and "=?" not in text and len(text) <= _LINE_LENGTH - len(field)
    if not is_plain:
        value = _encode_words(text, _SUBJECT_WORD_BYTES if email is None else _NAME_WORD_BYTES)
    elif email is None or _PLAIN_NAME.fullmatch(text):
        value = text
    else:
        value = f'"{escape_quotes(text)}"'

    if email is not None:
        value = f"{value}\r\n <{_format_address(email)}>" if text else _format_address(email)
    return f"{field}: {value}\r\n".encode("ascii")


def _encode_words(text: str, max_bytes: int) -> str:
    """Encode a text as RFC 2047 words of at most ``max_bytes`` of UTF-8, one per line, never cutting a character."""
    words = [b""]
    for character in text:
        encoded = character.encode(errors="replace")
        if len(words[-1]) + len(encoded) > max_bytes:
            words.append(b"")
        words[-1] += encoded
    return "\r\n ".join(f"=?utf-8?b?{b2a_base64(word, newline=False).decode()}?=" for word in words)


def _format_file_name(name: str) -> str:
    """Return the ``filename`` parameter of a header (RFC 2231), in numbered sections if it is long."""
    if len(name) <= _FILE_NAME_SECTION and re.fullmatch(r"[\w .,()'+-]+", name, re.ASCII):
        return f'filename="{name}"'

    first, *rest = (
        quote(name[start : start + _FILE_NAME_SECTION], safe="", errors="replace")
        for start in range(0, len(name) or 1, _FILE_NAME_SECTION)
    )
    if not rest:
        return f"filename*=utf-8''{first}"
    return ";\r\n ".join(f"filename*{rank}*={text}" for rank, text in enumerate([f"utf-8''{first}", *rest]))


def _build_multipart(kind: str, parts: Sequence[bytes], parameters: str = "") -> bytes:
    """Combine parts into a multipart entity; a single part is returned unchanged."""
    if len(parts) == 1:
        return parts[0]
    boundary = f"{_BOUNDARY}.{kind}"
    line = f"\r\n--{boundary}".encode()
    head = _encode_lines(f'Content-Type: multipart/{kind}{parameters}; boundary="{boundary}"')
    return b"".join([head, *(line + b"\r\n" + part for part in parts), line, b"--\r\n"])


@lru_cache(maxsize=16)  # many recipients get the same text
def _build_text_part(text: str, kind: str) -> bytes:
    head = _encode_lines(f"Content-Type: {kind}", "Content-Transfer-Encoding: quoted-printable", "")
    return head + b2a_qp("\r\n".join(text.split("\n")).encode(), istext=True)


@lru_cache(maxsize=16)
def _build_picture_part(picture: bytes) -> bytes:
    content_id = compute_content_id(picture)
    extension = get_picture_extension(picture)
    return _build_base64_part(
        picture,
        f"Content-Type: image/{extension}",
        f"Content-ID: <{content_id}>",
        f'Content-Disposition: inline; filename="image-{content_id[:8]}.{extension}"',
    )


def _build_file_part(attached: Attachment) -> bytes:
    name = _format_file_name(collapse_spaces(attached.name))
    kind = attached.kind if _MEDIA_TYPE.fullmatch(attached.kind) else "application/octet-stream"
    return _build_base64_part(attached.content, f"Content-Type: {kind}", f"Content-Disposition: attachment; {name}")


def _build_base64_part(content: bytes, *headers: str) -> bytes:
    head = _encode_lines(*headers, "Content-Transfer-Encoding: base64", "")

    coded = b2a_base64(content, newline=False)
    full_lines = max(len(coded) - 1, 0) // _LINE_LENGTH
    lines = _build_line_splitter(full_lines).unpack_from(coded)
    last_line = coded[full_lines * _LINE_LENGTH :]
    return head + b"\r\n".join((*lines, last_line))


@lru_cache(maxsize=8)  # the attachments of one mailing have similar sizes
def _build_line_splitter(lines: int) -> Struct:
    """Return a ``Struct`` that splits base64 into lines, five times faster than a loop."""
    return Struct(f"{_LINE_LENGTH}s" * lines)


def _encode_lines(*lines: str) -> bytes:
    return "".join(f"{line}\r\n" for line in lines).encode("ascii")


def _format_address(email: str) -> str:
    """Return an address as a header writes it. Raises ``InvalidMailAddressError``."""
    address = to_ascii_address(email)
    if SIMPLE_ADDRESS.fullmatch(address):
        return address
    if "@" in address and address.isprintable() and "=?" not in address:
        with suppress(ValueError, IndexError, MessageError):
            return Address(addr_spec=address).addr_spec
    raise InvalidMailAddressError(_INVALID_ADDRESS_MESSAGE, address=email)


def generate_message_id(sender: str) -> str:
    """Return a unique ``Message-ID`` in the sender's domain."""
    return f"<{uuid4().hex}@{encode_domain(sender).rpartition('@')[2]}>"


def _format_message_id(number: str) -> str:
    """Return a ``Message-ID`` on one line and in ASCII, whatever the file holds."""
    number = "".join(number.split())
    return number if number.isascii() else f"<{encode_domain(number.strip('<>'))}>"


def encode_domain(text: str) -> str:
    """Encode the domain of an address with IDNA, and leave any other text, such as a user name, unchanged."""
    with suppress(InvalidMailAddressError):
        return to_ascii_address(text)
    return text


def to_ascii_address(email: str) -> str:
    """Encode an e-mail address's domain with IDNA: « a@café.fr » gives « a@xn--caf-dma.fr ».

    Raises ``InvalidMailAddressError`` if the address cannot be written in ASCII.
    """
    from email_validator import EmailNotValidError, validate_email

    if email.isascii():
        return email
    try:
        return validate_email(email, check_deliverability=False, allow_smtputf8=False).ascii_email or email
    except EmailNotValidError:
        raise InvalidMailAddressError(_INVALID_ADDRESS_MESSAGE, address=email) from None


def write_mail(target: Path, mail: ComposedMail) -> None:
    """Write a message to an .eml file atomically. Raises ``InvalidMailAddressError`` or ``InfrastructureError``."""
    content = build_eml_bytes(mail)
    with write_atomically(target) as partial:
        partial.write_bytes(content)

"""E-mails as they are sent, or opened by the mail program as drafts: text and page in one, files included."""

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

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.base.paths import content_id
from secretariat.base.text import squeeze
from secretariat.base.writing import replacing

USUAL_ADDRESS = re.compile(r"[\w+-]+(?:\.[\w+-]+)*@[a-z\d-]+(?:\.[a-z\d-]+)+", re.ASCII | re.IGNORECASE)
"""One that is written as it is, in a header and on the line to a server."""
_BORDER = f"=_{uuid4().hex}"  # neither quoted-printable nor base64 ever says « =_ »
_LINE = 76
_LONGEST = 72  # letters of a name on one line
_WRONG = N_("No message can be sent to “{address}”: correct it on the member’s record.")


class WrongAddress(Refusal):
    """An address that no mail program takes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    """A file that goes with a message; ``kind`` is its media type."""

    name: str
    content: bytes
    kind: str = "application/pdf"


@dataclass(frozen=True, slots=True, kw_only=True)
class Mail:
    """One message to one reader: nobody sees the address of another.

    ``text`` flows on where a line ends with a space; ``page`` says the same in HTML. A message that is sent has a
    ``sender``, a ``number`` (``Message-ID``) and an instant; one without is a draft. ``leaving`` is the subject by
    which its reader asks for no more of them.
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
    leaving: str = ""


def mail_bytes(mail: Mail) -> bytes:
    """The message as ``.eml`` (RFC 5322). Raises ``WrongAddress``."""
    typed = [_header("Subject", mail.subject)]
    if mail.email or mail.name or mail.at is not None:  # a draft may leave its reader to be typed
        typed.insert(0, _header("To", mail.name, mail.email))
    if mail.sender:
        typed.insert(0, _header("From", mail.sender_name, mail.sender))
    lines = ["MIME-Version: 1.0"]
    if mail.leaving:
        lines.append(f"List-Unsubscribe: <mailto:{network_address(mail.sender)}?subject={quote(mail.leaving)}>")
    if mail.at is None:
        lines.append("X-Unsent: 1")  # Outlook and Thunderbird open it for writing
    else:
        lines += [f"Date: {format_datetime(mail.at)}", f"Message-ID: {mail.number}"]
    said = [_text_part(mail.text, "text/plain; charset=utf-8; format=flowed")]
    shown = [each for each in mail.attachments if content_id(each.name) in mail.page]
    if mail.page:
        page = _text_part(mail.page, "text/html; charset=utf-8")
        said.append(_together("related", [page, *map(_picture_part, shown)]))
    files = (_file_part(each) for each in mail.attachments if each not in shown)
    whole = _together("mixed", [_together("alternative", said), *files])
    return b"".join([*typed, _lines(*lines), whole])


@lru_cache(maxsize=64)
def _header(field: str, text: str, email: str | None = None) -> bytes:
    """What people typed, as the library writes it: a thousand messages of one mailing share most of it.

    It would take ten times as long for the rest, which is always the same, and for usual addresses.
    """
    if text and email is not None and USUAL_ADDRESS.fullmatch(email) and text.isprintable() and "=?" not in text:
        name, _space, address = formataddr((squeeze(text), email)).rpartition(" ")
        if len(name) <= _LONGEST:
            return f"{field}: {name}\r\n {address}\r\n".encode()
    head = EmailMessage(policy=SMTP)
    head[field] = squeeze(text) if email is None else _address(text, email)
    return head.as_bytes().removesuffix(b"\r\n")


def _together(kind: str, parts: Sequence[bytes]) -> bytes:
    """Several parts as one."""
    if len(parts) == 1:
        return parts[0]
    border = f"{_BORDER}.{kind}"
    line = f"\r\n--{border}".encode()
    head = _lines(f'Content-Type: multipart/{kind}; boundary="{border}"')
    return b"".join([head, *(line + b"\r\n" + part for part in parts), line, b"--\r\n"])


@lru_cache(maxsize=16)  # many readers are told the same
def _text_part(text: str, kind: str) -> bytes:
    head = _lines(f"Content-Type: {kind}", "Content-Transfer-Encoding: quoted-printable", "")
    return head + b2a_qp("\r\n".join(text.split("\n")).encode(), istext=True)


def _picture_part(attached: Attachment) -> bytes:
    """A picture that the page shows in its place."""
    return _lines(f"Content-ID: <{content_id(attached.name)}>") + _file_part(attached, "inline")


def _file_part(attached: Attachment, place: str = "attachment") -> bytes:
    is_plain = re.fullmatch(r"[\w .,()'+-]+", attached.name, re.ASCII)
    name = f'filename="{attached.name}"' if is_plain else f"filename*={encode_rfc2231(attached.name, 'utf-8')}"
    about = (f"Content-Type: {attached.kind}", f"Content-Disposition: {place}; {name}")
    head = _lines(*about, "Content-Transfer-Encoding: base64", "")
    coded = b2a_base64(attached.content, newline=False)
    whole = max(len(coded) - 1, 0) // _LINE
    return head + b"\r\n".join((*_cutter(whole).unpack_from(coded), coded[whole * _LINE :]))


@lru_cache(maxsize=8)  # the papers of one mailing are about as long as one another
def _cutter(lines: int) -> Struct:
    """Five times as fast as any loop."""
    return Struct(f"{_LINE}s" * lines)


def _lines(*lines: str) -> bytes:
    return "".join(f"{line}\r\n" for line in lines).encode("ascii")


def _address(name: str, email: str) -> Address:
    try:
        return Address(squeeze(name), addr_spec=network_address(email))
    except (ValueError, MessageError):
        raise WrongAddress(_WRONG, address=email) from None


def new_number(sender: str) -> str:
    """A ``Message-ID`` that no other message has."""
    return f"<{uuid4().hex}@{sender.rpartition('@')[2]}>"


def network_address(email: str) -> str:
    """An address as messages and links carry it: « a@xn--caf-dma.fr » for « a@café.fr »."""
    from email_validator import EmailNotValidError, validate_email

    if email.isascii():
        return email
    try:
        return validate_email(email, check_deliverability=False, allow_smtputf8=False).ascii_email or email
    except EmailNotValidError:
        raise WrongAddress(_WRONG, address=email) from None


def write_mail(target: Path, mail: Mail) -> None:
    """Write the message to a file; raises ``EnvironmentFault``."""
    content = mail_bytes(mail)
    with replacing(target) as partial:
        partial.write_bytes(content)

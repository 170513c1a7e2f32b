"""Test that sent e-mails and drafts are valid messages that any mail program reads."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from email import message_from_bytes, policy
from email.message import EmailMessage
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from secretariat.core.errors import InfrastructureError
from secretariat.formats.eml_writer import (
    Attachment,
    ComposedMail,
    InvalidMailAddressError,
    build_eml_bytes,
    write_mail,
)

pytestmark = pytest.mark.quick

MAIL = ComposedMail(
    name="Ève Cœur, dite « la Présidente »",
    email="eve@example.org",
    subject="Convocation à l’assemblée générale ordinaire, jeudi 24 juin 2027 à 18\u202fh\u202f30",
    text="Madame,\n\nVous êtes convoquée… 1\u202f250,00\u00a0€ \nFrom ici\n.\n" + "é" * 2000 + "\n",
    page="<p>Madame,</p>\n<p>Vous êtes convoquée…</p>\n",
    attachments=(Attachment(name="2027-AGO-01 0042 Cœur & Fils.pdf", content=b"%PDF-1.4 \x00\xff" * 90),),
)
SENT = replace(
    MAIL, sender="bureau@asso.fr", sender_name="Amis", number="<1@asso.fr>", at=datetime(2027, 1, 4, tzinfo=UTC)
)


def read(data: bytes) -> EmailMessage:
    message = message_from_bytes(data, policy=policy.default)
    assert isinstance(message, EmailMessage)
    assert not any(part.defects for part in message.walk())
    return message


def read_body(message: EmailMessage, kind: str) -> str:
    """Return the plain text or HTML body."""
    body = message.get_body((kind,))
    assert body is not None
    return str(body.get_content()).replace("\r\n", "\n")


def test_draft_is_marked_unsent_and_has_one_recipient() -> None:
    message = read(build_eml_bytes(MAIL))
    assert message["X-Unsent"] == "1"
    assert [message[name] for name in ("From", "Cc", "Bcc", "Date", "Message-ID")] == [None] * 5
    (recipient,) = message["To"].addresses
    assert (recipient.display_name, recipient.addr_spec) == (MAIL.name, MAIL.email)
    assert message["Subject"] == " ".join(MAIL.subject.split())


def test_sent_message_has_its_id_its_date_and_an_optional_unsubscribe_header() -> None:
    message = read(build_eml_bytes(replace(SENT, unsubscribe_subject="Ne plus recevoir la lettre")))
    assert message["X-Unsent"] is None
    assert (message["Message-ID"], message["Date"].datetime) == (SENT.number, SENT.at)
    assert message["List-Unsubscribe"] == "<mailto:bureau@asso.fr?subject=Ne%20plus%20recevoir%20la%20lettre>"
    assert read(build_eml_bytes(SENT))["List-Unsubscribe"] is None


def test_plain_text_html_and_attachment_are_written_unchanged() -> None:
    message = read(build_eml_bytes(MAIL))
    assert (read_body(message, "plain"), read_body(message, "html")) == (MAIL.text, MAIL.page)
    (attached,) = message.iter_attachments()
    assert attached.get_content_type() == "application/pdf"
    assert (attached.get_filename(), attached.get_content()) == (MAIL.attachments[0].name, MAIL.attachments[0].content)


def test_lines_end_with_crlf_and_none_is_too_long() -> None:
    lines = build_eml_bytes(SENT).split(b"\r\n")
    assert all(b"\n" not in line for line in lines)
    assert max(len(line) for line in lines) <= 998


@given(name=st.text(min_size=1, max_size=60), content=st.binary(max_size=400), text=st.text(max_size=300))
def test_typed_text_cannot_add_a_recipient_or_a_header(name: str, content: bytes, text: str) -> None:
    hostile = f"{name}\r\nBcc: x@example.org"
    attached = Attachment(name=f"a{name}\r\nX-Evil: 1", content=content, kind="application/octet-stream")
    message = read(
        build_eml_bytes(replace(MAIL, name=hostile, subject=hostile, text=f"a{text}\n", attachments=(attached,)))
    )

    assert message["Bcc"] is None
    assert [address.addr_spec for address in message["To"].addresses] == ["eve@example.org"]
    (attachment,) = message.iter_attachments()
    assert attachment["X-Evil"] is None
    assert attachment.get_content() == content


def test_address_with_an_accent_before_the_at_sign_is_refused() -> None:
    with pytest.raises(InvalidMailAddressError):
        build_eml_bytes(replace(MAIL, email="hélène@example.org"))


def test_writing_to_a_missing_folder_raises_an_infrastructure_error(tmp_path: Path) -> None:
    with pytest.raises(InfrastructureError):
        write_mail(tmp_path / "missing" / "a.eml", MAIL)


@pytest.mark.parametrize("size", [0, 1, 56, 57, 58, 114])
def test_attachment_whose_size_is_near_a_base64_line_is_written_unchanged(size: int) -> None:
    attached = Attachment(name="a.bin", content=bytes(range(size)), kind="application/octet-stream")
    (attachment,) = read(build_eml_bytes(replace(MAIL, attachments=(attached,)))).iter_attachments()
    assert attachment.get_content() == attached.content

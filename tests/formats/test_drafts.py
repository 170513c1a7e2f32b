"""Test the ``.eml`` drafts that a mail program opens for editing."""

from __future__ import annotations

from email import message_from_bytes, policy
from email.message import EmailMessage
from pathlib import Path

import pytest

from secretariat.core.errors import InfrastructureError
from secretariat.formats.eml_writer import Attachment, ComposedMail, build_eml_bytes, write_mail

pytestmark = pytest.mark.quick

DRAFT = ComposedMail(
    name="Ève Cœur, dite « la Présidente »",
    email="eve@example.org",
    subject="Convocation à l’assemblée générale ordinaire, jeudi 24 juin 2027 à 18\u202fh\u202f30",
    text="Madame,\n\nVous êtes convoquée… 1\u202f250,00\u00a0€\n" + "é" * 2000 + "\n",
    attachments=(Attachment(name="2027-AGO-01 0042 Cœur & Fils.pdf", content=b"%PDF-1.4 \x00\xff"),),
)


def read(data: bytes) -> EmailMessage:
    message = message_from_bytes(data, policy=policy.default)
    assert isinstance(message, EmailMessage)
    return message


def test_draft_is_marked_unsent_and_has_one_recipient() -> None:
    message = read(build_eml_bytes(DRAFT))
    assert message["X-Unsent"] == "1"
    (recipient,) = message["To"].addresses
    assert (recipient.display_name, recipient.addr_spec) == (DRAFT.name, DRAFT.email)
    assert message["Cc"] is None
    assert message["Bcc"] is None
    assert message["Subject"] == " ".join(DRAFT.subject.split())


def test_text_and_attachment_are_written_unchanged() -> None:
    message = read(build_eml_bytes(DRAFT))
    body = message.get_body()
    assert body is not None
    assert body.get_content().replace("\r\n", "\n") == DRAFT.text
    (attached,) = message.iter_attachments()
    assert attached.get_filename() == "2027-AGO-01 0042 Cœur & Fils.pdf"
    assert attached.get_content_type() == "application/pdf"
    assert attached.get_content() == b"%PDF-1.4 \x00\xff"


def test_lines_end_with_crlf_and_none_is_too_long() -> None:
    lines = build_eml_bytes(DRAFT).split(b"\r\n")
    assert all(b"\n" not in line for line in lines)
    assert max(len(line) for line in lines) <= 998


def test_name_or_subject_cannot_add_a_recipient_or_a_header() -> None:
    draft = ComposedMail(name="A\nBcc: x@example.org", email="a@example.org", subject="B\r\nCc: y@example.org", text="")
    message = read(build_eml_bytes(draft))
    assert message["Bcc"] is None
    assert message["Cc"] is None
    assert [address.addr_spec for address in message["To"].addresses] == ["a@example.org"]


def test_writing_to_a_missing_folder_raises_an_infrastructure_error(tmp_path: Path) -> None:
    with pytest.raises(InfrastructureError):
        write_mail(tmp_path / "missing" / "a.eml", DRAFT)

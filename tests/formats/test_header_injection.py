"""Test that no text can add a header to an e-mail, and that headers decode to what was written."""

from __future__ import annotations

import re
from datetime import UTC, datetime
from email import message_from_bytes
from email.header import decode_header, make_header
from email.policy import default
from email.utils import parseaddr

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from secretariat.formats.eml_writer import Attachment, ComposedMail, InvalidMailAddressError, build_eml_bytes

pytestmark = pytest.mark.quick

ENCODED_BREAK = "=?utf-8?q?a=0D=0ABcc:_x@evil.example=0D=0AX:?="
TEXTS = [
    ENCODED_BREAK,
    f"Été {ENCODED_BREAK}",
    "=?utf-8?b?YQ0KQmNjOiB4QGV2aWwuZXhhbXBsZQ==?=",
    "a\r\nBcc: x@evil.example",
    "a\u2028Bcc: x\x85\x00",
    'Roy, "Awa" <x@evil.example> \\',
    "Société d’études, x@evil.example; " * 6,
    "word " * 40,
    "w" * 1200,
]


def decode(value: str) -> str:
    return str(make_header(decode_header(value)))


@pytest.mark.parametrize("sent_at", [None, datetime(2027, 6, 1, tzinfo=UTC)])
@pytest.mark.parametrize("text", TEXTS, ids=range(len(TEXTS)))
def test_names_and_subject_decode_to_what_was_written(text: str, sent_at: datetime | None) -> None:
    mail = ComposedMail(
        name=text, email="a@example.org", subject=text, text="", sender="b@example.org", sender_name=text, at=sent_at
    )
    content = build_eml_bytes(mail)
    message = message_from_bytes(re.sub(rb"\r\n(?= )", b"", content))

    usual_headers = ["From", "To", "Subject", "MIME-Version", "Content-Type", "Content-Transfer-Encoding"]
    sending_headers = ["Date", "Message-ID"] if sent_at else ["X-Unsent"]
    assert sorted(message.keys()) == sorted(usual_headers + sending_headers)

    written = " ".join(text.split())
    assert decode(message["Subject"]) == written
    for field, expected in (("To", "a@example.org"), ("From", "b@example.org")):
        name, address = parseaddr(message[field])
        assert (decode(name), address) == (written, expected)

    assert max(map(len, content.split(b"\r\n"))) <= 998
    # The names, which come before the subject, are not folded.
    assert max(map(len, content[content.index(b"\r\nSubject: ") :].split(b"\r\n"))) <= 78


WORDS = st.text("abzAZ09éèôœÇ’€«»😀'\",;:<>@()\\=?_.%-", min_size=1, max_size=14)
PHRASES = st.lists(WORDS, min_size=1, max_size=12).map(" ".join)


@given(subject=PHRASES, name=PHRASES, file_name=PHRASES)
@example(
    subject="Appel de cotisation 2027 – Société régionale hôtelière",
    name="Dupont, Martin et associes, societe civile professionnelle de notaires a Niort",
    file_name="Procès-verbal de l’assemblée générale " * 6 + "2027",
)
def test_a_mail_reader_gets_back_the_subject_the_names_and_the_file_name(
    subject: str, name: str, file_name: str
) -> None:
    file = Attachment(name=f"PV {file_name}.pdf", content=b"1")
    mail = ComposedMail(
        name=name,
        email="a@example.org",
        subject=subject,
        text="",
        sender="b@example.org",
        sender_name=name,
        attachments=(file,),
    )

    message = message_from_bytes(build_eml_bytes(mail), policy=default)
    assert message["Subject"] == subject
    for field, expected in (("To", mail.email), ("From", mail.sender)):
        (address,) = message[field].addresses
        assert (address.display_name, address.addr_spec) == (name, expected)
    assert [part.get_filename() for part in message.iter_attachments()] == [file.name]


def test_a_message_id_stored_with_an_accented_domain_is_written_in_ascii() -> None:
    at = datetime(2027, 6, 1, tzinfo=UTC)
    mail = ComposedMail(name="", email="a@example.org", subject="", text="", number="<1@café.fr>", at=at)
    assert message_from_bytes(build_eml_bytes(mail))["Message-ID"] == "<1@xn--caf-dma.fr>"


def test_attachment_and_message_id_add_no_header() -> None:
    file = Attachment(name="a\r\nBcc: x.pdf", content=b"1", kind="application/pdf\r\nBcc: x@evil.example")
    at = datetime(2027, 6, 1, tzinfo=UTC)
    number = "<1@example.org>\r\nBcc: x@evil.example"
    mail = ComposedMail(name="", email="a@example.org", subject="", text="", attachments=(file,), number=number, at=at)

    parts = list(message_from_bytes(build_eml_bytes(mail)).walk())
    assert not any("Bcc" in part for part in parts)
    assert (parts[-1].get_filename(), parts[-1].get_content_type()) == ("a Bcc: x.pdf", "application/octet-stream")


@pytest.mark.parametrize("email", ["=?utf-8?q?a=0D=0ABcc=3A_x?=@example.org", "a@example.org\r\nBcc: x@evil.example"])
def test_address_with_a_line_break_is_rejected(email: str) -> None:
    with pytest.raises(InvalidMailAddressError):
        build_eml_bytes(ComposedMail(name="Awa", email=email, subject="", text=""))

"""Test the checks on a file that is attached to a mailing."""

from __future__ import annotations

from pathlib import Path

import pytest
from pypdf import PdfWriter

from secretariat.core.errors import UserError
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE
from secretariat.features.mail.mail_merge import read_mail_attachment


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (b"", "est vide"),
        (b"%PDF-1.7 the rest is missing", "est endommagé ou n’est pas un PDF"),
        (bytes(MAX_ATTACHMENT_SIZE + 1), "dépasse 25"),
    ],
    ids=["empty", "damaged", "oversized"],
)
def test_an_empty_damaged_or_oversized_file_is_refused_as_an_attachment(
    tmp_path: Path, content: bytes, message: str
) -> None:
    file = tmp_path / "Comptes.pdf"
    file.write_bytes(content)
    with pytest.raises(UserError) as refused:
        read_mail_attachment(file)
    assert message in str(refused.value)
    assert "Comptes.pdf" in str(refused.value)


def test_a_valid_pdf_is_attached_unchanged(tmp_path: Path) -> None:
    file = tmp_path / "Comptes.pdf"
    pages = PdfWriter()
    pages.add_blank_page(595, 842)
    pages.write(file)
    attachment = read_mail_attachment(file)
    assert (attachment.name, attachment.media_type, attachment.content) == (
        file.name,
        "application/pdf",
        file.read_bytes(),
    )

"""Test that a PDF remembers which pages start a sheet, and how they are arranged on two sides."""

import pytest

from secretariat.features.meetings.pdf.convocation import build_convocation_pdfs
from secretariat.pdf.enclosures import concatenate_pdfs, sanitize_pdf
from secretariat.pdf.front_pages import arrange_two_sided, read_front_pages
from tests.helpers.pdf.batches import write_to_bytes
from tests.helpers.pdf.pdf_samples import convocation, recipient


def test_proxy_forms_stay_on_their_own_sheet_when_stored_letters_are_joined() -> None:
    letters = build_convocation_pdfs(convocation(), [recipient(1), recipient(2)])
    joined = write_to_bytes(concatenate_pdfs, [sanitize_pdf(letter) for letter in letters])
    assert read_front_pages(joined, 4) == [1, 2, 3, 4]


@pytest.mark.parametrize("value", [b"", b"[2", b"[0 4]", b"[x]", b"[" + b"2" * 5000 + b"]"], ids=len)
def test_invalid_front_pages_are_ignored(value: bytes) -> None:
    assert read_front_pages(b"%PDF-1.7 /SecretariatFrontPages" + value, 3) == [1]


@pytest.mark.parametrize(
    ("pages", "sides"), [([1, 2, 3, 4, 5], [1, 2, 3, None, 4, 5]), ([2, 5], [2, None, 5]), ([4, 5], [4, 5])]
)
def test_two_documents_never_share_a_sheet(pages: list[int], sides: list[int | None]) -> None:
    assert arrange_two_sided(pages, [1, 4]) == sides

"""Extract the text of an external PDF, page by page, in the sandbox."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from secretariat.core.i18n import N_
from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox
from secretariat.pdf.enclosures import UnreadablePdfError

if TYPE_CHECKING:
    pass

_MAX_TEXT_PAGES = 100
_MAX_PAGE_CHARACTERS = 20_000


def extract_page_texts(content: bytes, file_name: str) -> list[str]:
    """Return the text of each page of an external PDF, empty for scans. Raises ``UnreadablePdfError``."""
    try:
        return list(run_in_sandbox(f"{__name__}:extract_texts_in_sandbox", content))
    except WorkerDiedError:
        raise UnreadablePdfError(
            N_("“{name}” is not a readable PDF. Save it again as a PDF, without a password."), name=file_name
        ) from None


def extract_texts_in_sandbox(content: bytes) -> Iterator[str]:
    """Yield the text of a PDF's first 100 pages, enough for statutes. Runs in the sandbox, called by name."""
    import pypdfium2

    with pypdfium2.PdfDocument(content) as document:
        for index in range(min(len(document), _MAX_TEXT_PAGES)):
            text = document[index].get_textpage().get_text_range()
            # U+FFFE marks a hyphenation
            yield text[:_MAX_PAGE_CHARACTERS].replace("\ufffe", "").replace("\0", "")

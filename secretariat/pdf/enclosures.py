"""Concatenate PDFs, such as accounts appended to each letter. An external PDF is first rewritten in the sandbox."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from io import BytesIO
from itertools import chain
from pathlib import Path
from threading import Lock
from typing import TYPE_CHECKING

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.sandbox import WorkerDiedError, transform_in_sandbox
from secretariat.core.tempfiles import make_temp_folder
from secretariat.pdf.atomic_file_output import Target, open_pdf_output
from secretariat.pdf.front_pages import format_viewer_preferences, read_front_pages

if TYPE_CHECKING:
    from pypdfium2 import PdfDocument

A4 = (595.276, 841.89)
_TIMEOUT_SECONDS = 30
_MAX_GROWTH_BYTES = 50_000_000
_EMPTY_PDF = b"""%%PDF-1.7
1 0 obj <</Type/Catalog/Pages 2 0 R%b>> endobj
2 0 obj <</Type/Pages/Count 1/Kids[3 0 R]>> endobj
3 0 obj <</Type/Page/Parent 2 0 R>> endobj
trailer <</Root 1 0 R>>
"""
pdfium_lock = Lock()
"""Must be held while using PDFium, which is not thread-safe."""

TitledFiles = Sequence[tuple[str, bytes]]
"""(title, content) pairs."""


class UnreadablePdfError(UserError):
    """Raised when an attached document is not a readable PDF."""


def is_pdf(content: bytes) -> bool:
    """Return whether the content starts like a PDF file."""
    return content[:1024].lstrip().startswith(b"%PDF-")


def write_with_enclosures(
    target: Target,
    write: Callable[[Target, Callable[[object, int, int], None]], object],
    enclosures: Sequence[TitledFiles],
) -> None:
    """Write letters into a PDF, each followed by its PDF enclosures.

    Args:
        write: Writes the letters and reports (letter, first page from 1, page count) to its callback.
        enclosures: The files to append to each letter.
    """
    pages: list[tuple[int, int]] = []

    def record_pages(_letter: object, first: int, count: int) -> None:
        pages.append((first - 1, count))

    if not any(enclosures):
        write(target, record_pages)
        return
    with make_temp_folder() as folder:
        file = folder / "letters.pdf"
        write(file, record_pages)
        insert_enclosures(file, pages, enclosures)
        with open_pdf_output(target) as output, file.open("rb") as content:
            shutil.copyfileobj(content, output)


def insert_enclosures(file: Path, letters: Sequence[tuple[int, int]], enclosures: Sequence[TitledFiles]) -> None:
    """Rewrite a PDF of letters with each letter's enclosures inserted after it.

    Repeated pages are stored once. Raises ``UnreadablePdfError`` with the faulty document's title.

    Args:
        letters: (first page from 0, page count) of each letter, in order.
    """
    import pypdfium2

    joined_file = file.with_suffix(".joined")
    sanitized = {content: sanitize_enclosure(title, content) for title, content in dict.fromkeys(chain(*enclosures))}

    with pdfium_lock, pypdfium2.PdfDocument.new() as source:
        source_fronts = set(_append_pdf(source, file.read_bytes()))
        page_ranges: dict[bytes, range] = {}
        for content, pages in sanitized.items():
            first = len(source)
            source_fronts.update(_append_pdf(source, pages))
            page_ranges[content] = range(first, len(source))

        order: list[int] = []
        for (first, count), documents in zip(letters, enclosures, strict=True):
            order += range(first, first + count)
            for _title, content in documents:
                order += page_ranges[content]

        with pypdfium2.PdfDocument.new() as merged:
            merged.import_pages(source, pages=order)
            front_pages = [page for page, index in enumerate(order, start=1) if index + 1 in source_fronts]
            _save_pdf(merged, joined_file, front_pages)
    joined_file.replace(file)


def concatenate_pdfs(target: Target, documents: Sequence[bytes]) -> None:
    """Join generated or sanitized PDFs into one file, in which each starts a sheet of paper."""
    import pypdfium2

    with pdfium_lock, pypdfium2.PdfDocument.new() as combined, open_pdf_output(target) as file:
        front_pages: list[int] = []
        for content in documents:
            front_pages += _append_pdf(combined, content)
        _save_pdf(combined, file, front_pages)


def _append_pdf(combined: PdfDocument, content: bytes) -> list[int]:
    """Append the pages of a PDF, and return the new numbers (from 1) of those that start a sheet."""
    import pypdfium2

    pages_before = len(combined)
    with pypdfium2.PdfDocument(content) as document:
        combined.import_pages(document)
        return [pages_before + page for page in read_front_pages(content, len(document))]


def _save_pdf(document: PdfDocument, target: Target, front_pages: Sequence[int]) -> None:
    import pypdfium2

    # PDFium can only copy viewer preferences from another document.
    model_content = _EMPTY_PDF % format_viewer_preferences(front_pages, len(document))
    with pypdfium2.PdfDocument(model_content) as model:
        pypdfium2.raw.FPDF_CopyViewerPreferences(document, model)
        document.save(target)


@lru_cache(maxsize=8)  # shared by all recipients; failures are not cached (they may be timeouts)
def _rewrite_in_sandbox(content: bytes) -> bytes:
    return transform_in_sandbox(
        f"{__name__}:rewrite_pdf_in_sandbox", content, seconds=_TIMEOUT_SECONDS, keep_alive=True
    )


def sanitize_pdf(content: bytes) -> bytes:
    """Rewrite an external PDF in the sandbox so that this process can open it; empty if it is unreadable."""
    try:
        return _rewrite_in_sandbox(content)
    except WorkerDiedError:
        return b""


def sanitize_enclosure(title: str, content: bytes) -> bytes:
    """Return a sanitized copy of a letter's PDF enclosure. Raises ``UnreadablePdfError``."""
    if pages := sanitize_pdf(content):
        return pages
    raise UnreadablePdfError(
        N_("“{title}” is not a readable PDF and cannot be printed with the letters. Send it separately."), title=title
    )


def count_pdf_pages(content: bytes) -> int:
    """Return the page count of a generated or sanitized PDF."""
    import pypdfium2

    with pdfium_lock, pypdfium2.PdfDocument(content) as document:
        return len(document)


def rewrite_pdf_in_sandbox(content: bytes) -> Iterator[bytes]:
    """Yield a well-formed copy of an external PDF, without parsing the content of its pages.

    Runs in the sandbox, called by name.
    """
    import pypdfium2

    buffer = BytesIO()
    with pypdfium2.PdfDocument.new() as clean:
        front_pages = _append_pdf(clean, content)
        _save_pdf(clean, buffer, front_pages)

    if buffer.tell() > len(content) + _MAX_GROWTH_BYTES:
        raise MemoryError
    with pypdfium2.PdfDocument.new() as trial, pypdfium2.PdfDocument(buffer.getvalue()) as document:
        trial.import_pages(document)  # try the import that the main process will do
    yield buffer.getvalue()

"""Concatenate PDFs, such as accounts appended to each letter, and read external PDFs in the sandbox."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from io import BytesIO
from itertools import chain
from pathlib import Path
from threading import Lock

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox, transform_in_sandbox
from secretariat.core.tempfiles import make_temp_folder
from secretariat.pdf.atomic_file_output import Target, open_pdf_output

A4 = (595.276, 841.89)
_MAX_TEXT_PAGES = 100
_MAX_PAGE_CHARACTERS = 20_000
_TIMEOUT_SECONDS = 30
_MAX_GROWTH_BYTES = 50_000_000
pdfium_lock = Lock()
"""Must be held while using PDFium, which is not thread-safe."""


class UnreadablePdfError(UserError):
    """Raised when an attached document is not a readable PDF."""


def is_pdf(content: bytes) -> bool:
    """Return whether the content starts like a PDF file."""
    return content[:1024].lstrip().startswith(b"%PDF-")


TitledFiles = Sequence[tuple[str, bytes]]
"""(title, content) pairs."""


def write_with_enclosures(
    target: Target,
    write: Callable[[Target, Callable[[object, int, int], None]], object],
    enclosures: Sequence[TitledFiles],
    *,
    on_recto: bool = False,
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
        insert_enclosures(file, pages, enclosures, on_recto=on_recto)
        with open_pdf_output(target) as output, file.open("rb") as content:
            shutil.copyfileobj(content, output)


def insert_enclosures(
    file: Path, letters: Sequence[tuple[int, int]], enclosures: Sequence[TitledFiles], *, on_recto: bool = False
) -> None:
    """Rewrite a PDF of letters with each letter's enclosures inserted after it.

    Repeated pages are stored once. Raises ``UnreadablePdfError`` with the faulty document's title.

    Args:
        letters: (first page from 0, page count) of each letter, in order.
        on_recto: Start each letter on a right-hand page.
    """
    import pypdfium2

    joined_file = file.with_suffix(".joined")
    sanitized = {content: sanitize_enclosure(title, content) for title, content in dict.fromkeys(chain(*enclosures))}
    with pdfium_lock, pypdfium2.PdfDocument.new() as source:
        with pypdfium2.PdfDocument(file) as printed:
            source.import_pages(printed)
        page_ranges: dict[bytes, range] = {}
        for content, pages in sanitized.items():
            first = len(source)
            with pypdfium2.PdfDocument(pages) as document:
                source.import_pages(document)
            page_ranges[content] = range(first, len(source))
        blank = len(source)
        source.new_page(*A4).close()
        order: list[int] = []
        for (first, count), documents in zip(letters, enclosures, strict=True):
            if on_recto and len(order) % 2:
                order.append(blank)
            order += range(first, first + count)
            for _title, content in documents:
                order += page_ranges[content]
        with pypdfium2.PdfDocument.new() as merged:
            merged.import_pages(source, pages=order)
            merged.save(joined_file)
    joined_file.replace(file)


def concatenate_pdfs(target: Target, letters: Sequence[bytes], *, on_recto: bool = False) -> None:
    """Join generated or sanitized PDFs into one file; ``on_recto`` starts each on a right-hand page."""
    import pypdfium2

    with pdfium_lock, pypdfium2.PdfDocument.new() as combined, open_pdf_output(target) as file:
        for content in letters:
            if on_recto and len(combined) % 2:
                combined.new_page(*A4).close()
            with pypdfium2.PdfDocument(content) as letter:
                combined.import_pages(letter)
        combined.save(file)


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


def extract_page_texts(content: bytes, file_name: str) -> list[str]:
    """Return the text of each page of an external PDF, empty for scans. Raises ``UnreadablePdfError``."""
    try:
        return list(run_in_sandbox("secretariat.pdf.enclosures:extract_texts_in_sandbox", content))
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


def rewrite_pdf_in_sandbox(content: bytes) -> Iterator[bytes]:
    """Yield a well-formed copy of an external PDF, without parsing the content of its pages.

    Runs in the sandbox, called by name.
    """
    import pypdfium2

    buffer = BytesIO()
    with pypdfium2.PdfDocument.new() as clean:
        with pypdfium2.PdfDocument(content) as document:
            clean.import_pages(document)
        clean.save(buffer)
    if buffer.tell() > len(content) + _MAX_GROWTH_BYTES:
        raise MemoryError
    with pypdfium2.PdfDocument.new() as trial, pypdfium2.PdfDocument(buffer.getvalue()) as document:
        trial.import_pages(document)  # try the import that the main process will do
    yield buffer.getvalue()

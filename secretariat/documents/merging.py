"""Puts documents that exist already, such as accounts to approve, behind each letter of a merged PDF."""

from __future__ import annotations

import shutil
from collections.abc import Callable, Iterator, Sequence
from functools import lru_cache
from io import BytesIO
from itertools import chain
from pathlib import Path
from tempfile import TemporaryDirectory
from threading import Lock

from secretariat.base.apart import Perished, ask, remade
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.documents.target import Target, whole_file

A4 = (595.276, 841.89)
_MOST_PAGES, _MOST_LETTERS = 100, 20_000
_SECONDS, _MOST_GROWTH = 30, 50_000_000
pdfium = Lock()
"""Held by whoever uses PDFium, which serves one thread at a time."""


class UnreadableDocument(Refusal):
    """An attached document is no PDF that can be put behind the letters."""


def is_pdf(content: bytes) -> bool:
    """Whether a file is a PDF, by its first bytes."""
    return content[:1024].lstrip().startswith(b"%PDF-")


Documents = Sequence[tuple[str, bytes]]
"""Files with their titles."""


def written_with(
    target: Target,
    write: Callable[[Target, Callable[[object, int, int], None]], object],
    behind: Sequence[Documents],
    *,
    on_recto: bool = False,
) -> None:
    """Letters that ``write`` makes, telling where each lies, with the PDFs that go ``behind`` each of them, if any."""
    pages: list[tuple[int, int]] = []

    def told(_letter: object, first: int, count: int) -> None:
        pages.append((first - 1, count))

    if not any(behind):
        write(target, told)
        return
    with TemporaryDirectory(prefix="secretariat-") as folder:
        file = Path(folder) / "letters.pdf"
        write(file, told)
        put_behind(file, pages, behind, on_recto=on_recto)
        with whole_file(target) as whole, file.open("rb") as content:
            shutil.copyfileobj(content, whole)


def put_behind(
    file: Path, letters: Sequence[tuple[int, int]], behind: Sequence[Documents], *, on_recto: bool = False
) -> None:
    """Add to each letter of ``file`` the documents that go behind it; the file is replaced.

    ``letters`` are the first page (from 0) and the number of pages of each, in order. ``on_recto`` begins every
    letter on a right-hand page. Pages are stored once, however often they are shown. Raises
    :class:`UnreadableDocument` with the title of the document at fault.
    """
    import pypdfium2

    whole = file.with_suffix(".joined")
    anew = {content: readable(title, content) for title, content in dict.fromkeys(chain(*behind))}
    with pdfium, pypdfium2.PdfDocument.new() as source:
        with pypdfium2.PdfDocument(file) as printed:
            source.import_pages(printed)
        places: dict[bytes, range] = {}
        for content, pages in anew.items():
            first = len(source)
            with pypdfium2.PdfDocument(pages) as document:
                source.import_pages(document)
            places[content] = range(first, len(source))
        blank = len(source)
        source.new_page(*A4).close()
        order: list[int] = []
        for (first, count), documents in zip(letters, behind, strict=True):
            if on_recto and len(order) % 2:
                order.append(blank)
            order += range(first, first + count)
            for _title, content in documents:
                order += places[content]
        with pypdfium2.PdfDocument.new() as merged:
            merged.import_pages(source, pages=order)
            merged.save(whole)
    whole.replace(file)


def bound(target: Target, letters: Sequence[bytes], *, on_recto: bool = False) -> None:
    """PDFs of our own or written anew, one behind the other; ``on_recto`` begins each on a right-hand page."""
    import pypdfium2

    with pdfium, pypdfium2.PdfDocument.new() as whole, whole_file(target) as file:
        for content in letters:
            if on_recto and len(whole) % 2:
                whole.new_page(*A4).close()
            with pypdfium2.PdfDocument(content) as letter:
                whole.import_pages(letter)
        whole.save(file)


@lru_cache(maxsize=8)  # the same for all readers of a text; a failure is not kept, as the computer may have been busy
def _rewritten_apart(content: bytes) -> bytes:
    return remade(f"{__name__}:rewritten", content, seconds=_SECONDS, stays=True)


def safe_pdf(content: bytes) -> bytes:
    """The pages of a PDF from outside, written anew, so that this process may bind them; nothing when it is none."""
    try:
        return _rewritten_apart(content)
    except Perished:
        return b""


def readable(title: str, content: bytes) -> bytes:
    """The same, for what goes with letters. Raises :class:`UnreadableDocument`."""
    if pages := safe_pdf(content):
        return pages
    raise UnreadableDocument(
        N_("“{title}” cannot be put behind the letters: it is no readable PDF. Send it apart."), title=title
    )


def page_count(content: bytes) -> int:
    """How many pages a PDF has that is our own, or written anew."""
    import pypdfium2

    with pdfium, pypdfium2.PdfDocument(content) as document:
        return len(document)


def page_texts(content: bytes, file_name: str) -> list[str]:
    """The text of each page of a PDF from outside, empty for a scan. Raises :class:`UnreadableDocument`."""
    try:
        return list(ask("secretariat.documents.merging:texts", content))
    except Perished:
        raise UnreadableDocument(
            N_("“{name}” is no readable PDF: save it again as a PDF, without a password."), name=file_name
        ) from None


def texts(content: bytes) -> Iterator[str]:
    """In the process apart: the text of the first pages of a PDF, as many as statutes can have."""
    import pypdfium2

    with pypdfium2.PdfDocument(content) as document:
        for at in range(min(len(document), _MOST_PAGES)):
            text = document[at].get_textpage().get_text_range()
            yield text[:_MOST_LETTERS].replace("\ufffe", "").replace("\0", "")  # the mark of a word cut in two


def rewritten(content: bytes) -> Iterator[bytes]:
    """In the process apart: the pages of a PDF from outside, in a file that is whole; what they draw stays unread."""
    import pypdfium2

    made = BytesIO()
    with pypdfium2.PdfDocument.new() as clean:
        with pypdfium2.PdfDocument(content) as document:
            clean.import_pages(document)
        clean.save(made)
    if made.tell() > len(content) + _MOST_GROWTH:
        raise MemoryError
    with pypdfium2.PdfDocument.new() as trial, pypdfium2.PdfDocument(made.getvalue()) as document:
        trial.import_pages(document)  # as the program will
    yield made.getvalue()

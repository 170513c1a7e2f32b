"""Write one document per recipient, into a single PDF or into separate ones."""

from __future__ import annotations

import io
from collections.abc import Callable, Iterable, Sized
from typing import TypeVar

from secretariat.core.progress import Progress
from secretariat.pdf.archive_metadata import build_factur_x_file
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.writer import MAX_FULLY_TAGGED, NothingToPrintError, PdfWriter, create_pdf

T = TypeVar("T")


def build_series_pdfs(
    readers: Iterable[T], make_writer: Callable[[PdfWriter], Callable[[T], int]], *, title: str, author: str
) -> list[bytes]:
    """Return a separate PDF per recipient, as ``write_series`` would draw it. Meant for a few hundred at a time."""
    pdf = PdfWriter(io.BytesIO(), title=title, author=author, is_cut=True)
    write = make_writer(pdf)
    for reader in readers:
        write(reader)
        pdf.end_section()
    return pdf.build_section_files()


def write_series(
    target: Target,
    readers: Iterable[T],
    make_writer: Callable[[PdfWriter], Callable[[T], int]],
    *,
    title: str,
    author: str,
    progress: Progress | None,
    invariant: bool,
    pages_of: Callable[[T, int, int], None] | None,
    factur_x: bytes = b"",
) -> tuple[int, ...]:
    """Write a document per recipient into one PDF, and return their page counts in order.

    Raises ``NothingToPrintError`` or ``PdfWriteError``. Nothing is written after an error or a cancellation.

    Args:
        make_writer: Given the PDF, returns a function that writes one recipient's pages and counts them.
        pages_of: Called for each letter with (recipient, first page from 1, page count).
    """
    total = len(readers) if isinstance(readers, Sized) else 0
    counts: list[int] = []

    with create_pdf(target, title=title, author=author, invariant=invariant, held=build_factur_x_file(factur_x)) as pdf:
        write = make_writer(pdf)
        for reader in readers:
            # In a long series, the later letters get simpler tags.
            if len(counts) == MAX_FULLY_TAGGED:
                pdf.is_brief = True
                write = make_writer(pdf)
            first = pdf.page_count + 1
            counts.append(write(reader))
            pdf.end_section()
            if pages_of is not None:
                pages_of(reader, first, counts[-1])
            if progress is not None:
                progress.update(len(counts), total)
        if not counts:
            raise NothingToPrintError
    return tuple(counts)

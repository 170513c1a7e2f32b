"""Render PDF pages to pixels: in this process for PDFs just generated, otherwise in the sandbox.

See docs/design/sharing.md#sandbox.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, suppress
from typing import Any, NamedTuple

from secretariat.core.progress import Progress
from secretariat.core.sandbox import WorkerDiedError, run_in_sandbox
from secretariat.pdf.atomic_file_output import is_generated_pdf
from secretariat.pdf.enclosures import A4, pdfium_lock

_TIMEOUT_SECONDS = 20
_MAX_SIDE_PIXELS = 7_000
_MAX_SIDE_POINTS = 14_400  # limit of the PDF standard


class RenderedPdfPage(NamedTuple):
    """Hold a rendered page (from 0). ``page_count`` is 0 for an invalid PDF; ``pixels`` (RGBX) is empty on failure."""

    page: int = 0
    page_count: int = 0
    points: tuple[float, float] = A4
    width: int = 0
    height: int = 0
    pixels: bytes = b""


def render_pdf_page(
    content: bytes, page: int, size: float | tuple[float, float], progress: Progress
) -> RenderedPdfPage:
    """Render a PDF page, or the nearest existing one, to pixels. Can be cancelled through ``progress``.

    Args:
        size: Pixels per point, or the (width, height) in pixels to fit the page in.
    """
    if is_generated_pdf(content):
        with pdfium_lock:
            return RenderedPdfPage(*rasterize_page(content, page, size))

    fields: list[Any] = []
    with suppress(WorkerDiedError):  # keep the page count, so that other pages stay reachable
        fields += run_in_sandbox(
            f"{__name__}:rasterize_page",
            content,
            seconds=_TIMEOUT_SECONDS,
            progress=progress,
            keep_alive=True,
            page=page,
            size=size,
        )
    return RenderedPdfPage(*fields)


def rasterize_page(content: bytes, page: int, size: float | tuple[float, float]) -> Iterator[Any]:
    """Render a PDF page, yielding each field of ``RenderedPdfPage`` as soon as it is known.

    The sandbox calls this function by name.
    """
    import pypdfium2

    with pypdfium2.PdfDocument(content) as document:
        page = max(0, min(page, len(document) - 1))
        yield from (page, len(document))
        width, height = points = document.get_page_size(page)
        if not 1 <= min(points) <= max(points) <= _MAX_SIDE_POINTS:
            return

        if isinstance(size, (int, float)):
            scale = size
        else:
            max_width, max_height = size
            scale = max(0.2, min(max_width / width, max_height / height))
        scale = min(scale, _MAX_SIDE_PIXELS / max(points))
        with closing(document[page].render(scale=scale, rev_byteorder=True, prefer_bgrx=True)) as bitmap:
            yield from (points, bitmap.width, bitmap.height, bytes(bitmap.buffer))

"""Pages as pixels: drawn here only of a paper that was just written here, else in the process apart (decision 024)."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, suppress
from typing import Any, NamedTuple

from secretariat.base.apart import Perished, ask
from secretariat.base.progress import Progress
from secretariat.documents.merging import A4, pdfium
from secretariat.documents.target import is_written_here

_SECONDS = 20
_MOST_PIXELS = 7_000  # of one side
_MOST_POINTS = 14_400  # of one side, says the standard


class Rendered(NamedTuple):
    """One ``page`` (from 0) of ``page_count``, 0 for no PDF; it has no ``pixels`` (RGBX) when it cannot be drawn."""

    page: int = 0
    page_count: int = 0
    points: tuple[float, float] = A4
    width: int = 0
    height: int = 0
    pixels: bytes = b""


def rendered(content: bytes, page: int, size: float | tuple[float, float], progress: Progress) -> Rendered:
    """The nearest page there is; ``size`` is pixels per point, or the room that it fits in. Raises ``Cancelled``."""
    if is_written_here(content):
        with pdfium:
            return Rendered(*parts(content, page, size))
    told: list[Any] = []
    with suppress(Perished):  # what came until then lets the other pages be reached
        told += ask(f"{__name__}:parts", content, seconds=_SECONDS, progress=progress, stays=True, page=page, size=size)
    return Rendered(*told)


def parts(content: bytes, page: int, size: float | tuple[float, float]) -> Iterator[Any]:
    """The fields of :class:`Rendered`, each as soon as it is known."""
    import pypdfium2

    with pypdfium2.PdfDocument(content) as document:
        page = max(0, min(page, len(document) - 1))
        yield from (page, len(document))
        width, height = points = document.get_page_size(page)
        if not 1 <= min(points) <= max(points) <= _MOST_POINTS:
            return
        scale = size if isinstance(size, (int, float)) else max(0.2, min(size[0] / width, size[1] / height))
        scale = min(scale, _MOST_PIXELS / max(points))
        with closing(document[page].render(scale=scale, rev_byteorder=True, prefer_bgrx=True)) as bitmap:
            yield from (points, bitmap.width, bitmap.height, bytes(bitmap.buffer))
